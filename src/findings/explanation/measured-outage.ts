import type { Fact } from './explanation.ts';

/** The longest outage that `downtime` has measured in a run. Times are in ns. It is stored in campaigns, so its facts have no spans. */
export interface MeasuredOutage {
  readonly from: number;
  readonly to: number;
  /** Whether it goes on at the end of the run. */
  readonly isUnfinished: boolean;
  /** Set if only this node's calls are known to have failed for so long. */
  readonly caller?: string;
  /** Its main cause. Empty for an operation, of which only the calls are known. */
  readonly facts: readonly Fact[];
  /** Set if that cause doesn't explain all of it. */
  readonly extent?: 'mostly' | 'partly';
  /** How much of it comes from times that the file declares. */
  readonly declared?: number;
  /** Another cause, which prolongs it. */
  readonly later?: { readonly from: number; readonly facts: readonly Fact[] };
}
