// One scenario with every protocol of `run A or B`. It survives JSON.

import type { OverviewCell } from '../../analysis/views/overview/system-overview.ts';
import type { FaultPeriod } from '../../execution/simulator/summary/summary.ts';
import type { ChartSheet, RunChoice } from '../../findings/chart.ts';
import type { Served } from '../../findings/served-rows.ts';
import type { Based } from './basis.ts';

export interface ComparisonView extends Based {
  /** As it is declared. */
  readonly system: string;
  readonly scenario: string;
  readonly protocols: readonly ComparedProtocol[];
  readonly failures: readonly ComparedFailure[];
  /** What ranks the protocols: the largest load that holds, or else the first expectation with a bound. */
  readonly measure: 'load' | { readonly metric: string; readonly best: 'lowest' | 'highest' } | null;
  readonly chart: ChartSheet | null;
  /** Those that the runs behind `served` have in common. */
  readonly faults?: readonly FaultPeriod[];
  /** The table of `dsys run`, whose head comes first. Its last columns are the protocols. */
  readonly table: readonly (readonly string[])[];
  readonly assumed: readonly string[];
  readonly notChecked: readonly string[];
}

export interface ComparedProtocol {
  readonly title: string;
  readonly system: string;
  readonly result: 'holds' | 'breaks' | 'not-checked';
  /** Set if it holds only because the scenario promises nothing. */
  readonly onlyRan?: boolean;
  /** The share of its calls that fail, in the worst run. */
  readonly failedShare: number;
  /** By the `measure`. With `isLeast`, the true value may be higher. */
  readonly figure: { readonly value: number; readonly text: string; readonly isLeast: boolean } | null;
  /** The run that decides. */
  readonly run: RunChoice;
  /** Its calls over time. Absent with `vary`, or without calls. */
  readonly served?: Served;
}

export interface ComparedFailure {
  readonly title: string;
  /** Whether the title names what is lost, rather than a fault. */
  readonly isLoss: boolean;
  /** Whether a fault model allows it. */
  readonly isDeclared: boolean;
  /** The titles of other zones with the same cells. */
  readonly alike: readonly string[];
  /** One for each protocol. */
  readonly cells: readonly Pick<OverviewCell, 'status' | 'text'>[];
}
