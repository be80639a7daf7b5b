import type { CopyName } from '../base/copy-names.ts';
import type { FindingCode } from './finding.ts';
import type { OutcomeName } from './outcomes.ts';

/**
 * What one subject promises. A goal for load is named by its metric, and one that only runs judge by its text. The `rest` of a system
 * is whatever is open or broken, and belongs to no other promise.
 */
export interface Promised {
  readonly subject: string;
  readonly kind: 'safe' | 'runs' | 'served' | 'properties' | 'downtime' | 'availability' | 'cut-off' | 'load' | 'measured' | 'rest';
  readonly detail?: string;
}

/** What the calculation says about a promise. */
export interface ScoredCell extends Promised {
  /** Null without faults. Absent if it is about all fault models together. */
  readonly faultModel?: string | null;
  readonly verdict: 'holds' | 'open' | 'breaks';
}

/** A promise is `withdrawn` by an `accept`, a `survives` line or `dsys.json`. It is `at-risk` if a warning or a `risks` line limits it. */
export type PromiseCell =
  | { readonly mark: 'breaks' | 'at-risk' | 'withdrawn' }
  | { readonly mark: 'holds'; readonly isByRuns: boolean }
  /** The reasons are items that were not checked, as `identifyGap` names them. */
  | { readonly mark: 'open'; readonly reasons: readonly string[] };

/** The reason of a cell whose subject shares a need with one that a run has stopped. Only the first such stop is reported. */
export const doubtedByRun: string = 'doubted-by-run';

/** What the marks of a row don't say. */
export interface RowFigures {
  /** The longest failover among the faults that it survives, in ns. Unless `isKnown`, it can take longer. */
  readonly pause?: { readonly least: number; readonly isKnown: boolean };
  /** The external services of which a single outage stops it. */
  readonly externals?: readonly string[];
  /** The most that it is down in a year, in ns. */
  readonly yearlyDowntime?: number;
}

export interface PromiseRow extends Promised, RowFigures {
  /** One for each fault model, or a single one for all together. Null where nothing is promised. */
  readonly cells: readonly (PromiseCell | null)[];
}

/** The promises of a system by its fault models. */
export interface PromiseTable {
  readonly system: string;
  readonly faultModels: readonly string[];
  readonly rows: readonly PromiseRow[];
  /** The copies of parts, whose equal rows are shown as one. */
  readonly copies?: readonly CopyName[];
}

/** These findings are about a goal, even if they name an outcome. */
export const kindsOfCodes: Readonly<Partial<Record<FindingCode, Promised['kind']>>> = {
  DS3903: 'availability',
  DS3904: 'downtime',
  DS3907: 'load',
  DS3911: 'cut-off',
};

export function kindOfOutcome(outcome: OutcomeName): Promised['kind'] {
  return outcome === 'stops' ? 'runs' : 'safe';
}
