import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Finding, Fix } from '../../findings/finding.ts';
import { amendFinding } from '../../findings/finding.ts';
import type { FixTrials } from '../fixes/fixes.ts';
import { acceptanceOfFinding } from '../rules/accept.ts';
import type { Scorecard } from './scorecard.ts';

/** A search for quick fixes. It runs after the check, and amends its findings. */
export type Remedy = (trials: FixTrials) => void;

export type FixSearch = (trials: FixTrials) => readonly Fix[];

/** Returns the finding without fixes, and writes it again once the search has found some. */
export type WithFixes = (search: FixSearch, write: (fixes: readonly Fix[]) => Finding) => Finding;

/** The findings about one system, and the remedies that they ask for. */
export class CheckFindings {
  /** As they were first written. */
  readonly findings: Finding[] = [];
  readonly remedies: Remedy[] = [];
  private readonly amended = new Map<Finding, Finding>();
  private readonly collectors = new Map<object, object>();

  constructor(readonly card: Scorecard) {}

  /** The one instance of something that collects the misses of several subjects, to find their common causes and fixes. */
  use<Collector extends object>(collector: new (report: CheckFindings) => Collector): Collector {
    return getOrInsert(this.collectors, collector, () => new collector(this)) as Collector;
  }

  readonly current = (finding: Finding): Finding => this.amended.get(finding) ?? finding;

  amend(finding: Finding, changes: Partial<Finding>): void {
    this.amended.set(finding, amendFinding(this.current(finding), changes));
  }

  share(finding: Finding, { sharedCause }: Finding): void {
    this.amend(finding, { sharedCause: sharedCause as string });
  }

  isAccepted(finding: Finding): boolean {
    return acceptanceOfFinding(this.card.acceptances, finding).isAccepted;
  }

  /** @param budget the searches with the same name share a budget. */
  fixing(budget: string): WithFixes {
    return (search, write) => {
      const finding = write([]);
      this.remedies.push((trials) => {
        const fixes = search(trials.withBudget(budget));
        if (fixes.length === 0) return;
        const { help, isHelpInFixes } = write(fixes);
        this.amend(finding, { fixes, help, isHelpInFixes });
      });
      return finding;
    };
  }
}
