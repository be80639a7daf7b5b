// One scenario with every protocol of `run A or B`. It survives JSON.

import type { OverviewCell } from '../../analysis/views/overview/system-overview.ts';
import type { Served } from '../../base/served-rows.ts';
import type { Unit } from '../../base/units.ts';
import type { FaultPeriod } from '../../execution/simulator/summary/summary.ts';
import type { Based } from './basis.ts';

export interface ComparisonView extends Based {
  /** As it is declared. */
  readonly system: string;
  readonly scenario: string;
  readonly protocols: readonly ComparedProtocol[];
  readonly failures: readonly ComparedFailure[];
  /** What ranks the protocols: the largest load that holds, or else the first expectation with a bound. */
  readonly measure: 'load' | { readonly metric: string; readonly best: 'lowest' | 'highest' } | null;
  readonly chart: LoadChart | null;
  /** Those that the runs behind `served` have in common. */
  readonly faults?: readonly FaultPeriod[];
  /** The table of `dsys run`, whose head comes first. */
  readonly table: readonly (readonly string[])[];
  readonly assumed: readonly string[];
  readonly notChecked: readonly string[];
}

export interface ComparedProtocol {
  readonly title: string;
  readonly system: string;
  readonly result: 'holds' | 'breaks' | 'not-checked';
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

/** The first measured expectation of some searches, by load. */
export interface LoadChart {
  readonly title: string;
  readonly constant: string;
  readonly metric: string;
  readonly unit: Unit;
  /** Null if the bound depends on the load. */
  readonly goal: number | null;
  readonly curves: readonly LoadCurve[];
}

export interface LoadCurve {
  readonly title: string;
  /** These three are those of its `LoadSearchReport`. */
  readonly holdsUpTo: number | null;
  readonly isOpen: boolean;
  readonly limitedBy: readonly string[] | null;
  /** By ascending rate, without the runs that measured nothing. */
  readonly points: readonly LoadPoint[];
}

export interface LoadPoint {
  readonly rate: number;
  /** Null for never. */
  readonly value: number | null;
  readonly run: RunChoice;
  /** Whether the search ended the run early. */
  readonly isPartial?: boolean;
}

/** What it takes to repeat one run of a scenario. */
export interface RunChoice {
  readonly seed: number;
  readonly variant: string | undefined;
}
