import type { Finding } from '../../../base/finding.ts';
import { type GapId, gapId } from '../../../base/gap-names.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { listed } from '../../../base/units.ts';
import type { Service } from '../../../language/model/service.ts';
import { acceptanceOfFinding } from '../../assess/accept.ts';
import type { Assessment } from '../../assess/assessment.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import type { Verdict } from './service-verdict.ts';
import type { StopReport } from './stop-findings.ts';

/** Without `trials`, findings get no fixes. */
export type ServicesUnderCheck = Omit<SystemUnderCheck, 'trials'> & Partial<Pick<SystemUnderCheck, 'trials'>>;

/** A service under one fault model. */
export interface Case {
  readonly assessment: Assessment;
  /** The report of a stop that doesn't end by itself. */
  readonly stop: StopReport | null;
  readonly survives: Verdict;
}

/** Collects the findings and gaps of all services, and links those with one cause. */
export class ServiceReport {
  readonly findings: Finding[] = [];
  /** The findings that have been replaced by a copy with a `sharedCause`, notes or fixes. */
  private readonly amended = new Map<Finding, Finding>();
  /** The services for which something wasn't checked, by what that is and why. */
  private readonly gaps = new Map<string, { readonly gap: GapId; readonly text: (names: string) => string; readonly names: string[] }>();

  constructor(private readonly checked: ServicesUnderCheck) {}

  current(finding: Finding): Finding {
    return this.amended.get(finding) ?? finding;
  }

  amend(finding: Finding, changes: Partial<Finding>): void {
    this.amended.set(finding, { ...this.current(finding), ...changes });
  }

  share(finding: Finding, { sharedCause }: Finding): void {
    this.amend(finding, { sharedCause: sharedCause as string });
  }

  /** Reports a missed goal as a note on the stop that causes it. If the stop is accepted, the goal keeps its own finding. */
  followsFrom(cause: StopReport | null | undefined, missed: Finding, note: string): void {
    if (!cause || acceptanceOfFinding(this.checked.code.acceptances, cause.finding).isAccepted) return;
    const { notes = [], sharedCause } = this.current(cause.finding);
    this.amend(cause.finding, { notes: [...new Set([...notes, note])] });
    this.amend(missed, { sharedCause: sharedCause as string, sharedRank: -2 });
  }

  gap({ name }: Service, gap: GapId, text: (names: string) => string): void {
    const { names } = getOrInsert(this.gaps, text(''), () => ({ gap, text, names: [] }));
    if (names.at(-1) !== name) names.push(name);
  }

  /** Records a gap that more effort may close. */
  leaveOpen(service: Service, gap: GapId, text: (names: string) => string): void {
    this.checked.leaveOpen();
    this.gap(service, gap, text);
  }

  /** Reports each gap once, with all its services. */
  flushGaps(): void {
    for (const { gap, text, names } of this.gaps.values()) {
      this.checked.notChecked(gapId(gap.name, [...names, ...gap.subjects]), text(listed(names, 10)));
    }
  }
}
