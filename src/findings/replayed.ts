import type { Unit } from '../base/units.ts';
import type { Explanation } from './explanation/explanation.ts';
import type { MeasuredOutage } from './explanation/measured-outage.ts';

/** What the verdicts of a worker and the editor's view of them have in common. */
export interface Judged {
  readonly kind: 'expectation' | 'invariant' | 'eventually' | 'leads_to' | 'always' | 'when' | 'run';
  readonly text: string;
  readonly detail: string;
  readonly passed: boolean;
  readonly deployment?: number;
  readonly property?: string;
  readonly notChecked?: string | undefined;
  readonly measured?: readonly { readonly text: string; readonly value: number | null; readonly unit: Unit }[];
  readonly outage?: MeasuredOutage | undefined;
  /** Set on the property whose violation has been traced. */
  readonly explanation?: Explanation;
  readonly seed: number | null;
  readonly rate?: { readonly runs: number; readonly seen: number };
}

/** What the runs of a replay have shown. */
export interface Replayed<Shown extends Judged = Judged> {
  /** `harm`: they show it. `no-harm`: they don't, which doesn't rule it out. `not-checked`: they couldn't measure it. */
  readonly outcome: 'harm' | 'no-harm' | 'not-checked';
  /** The verdict that says so. Null if the runs have none that could show the harm. */
  readonly verdict: Shown | null;
  /** Set if the runs, or the check of their history, haven't come to an end. */
  readonly isAborted?: boolean | undefined;
  /** Why it is not checked, if the verdict doesn't say. */
  readonly obstacle?:
    | 'no-faults'
    | 'no-invariant'
    | 'few-correct-members'
    | 'no-stores'
    | 'no-failing-server'
    | 'uncounted-copies'
    | 'brief-phase';
}
