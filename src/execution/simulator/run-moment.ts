// How far a run has come, and what it has measured so far. It is plain data of a bounded size. Times are in ns.

import type { Served } from '../../findings/served-rows.ts';
import type { FaultPeriod } from './summary/summary.ts';

export interface RunMoment {
  readonly now: number;
  readonly duration: number;
  /** Set if workloads call services. `now` is the clock of those requests while they are sent. */
  readonly requests?: 'later' | 'sending' | undefined;
  /** Whether this is the second run of a seed, which measures the goals. */
  readonly isForGoals?: boolean;
  /** Those that have happened, and those that are planned. */
  readonly faults: readonly FaultPeriod[];
  /** Missing without calls. Its rows list no callers. */
  readonly served?: Served | undefined;
}
