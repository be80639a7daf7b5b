import type { Unit } from '../base/units.ts';

/** One figure of a scenario over all its seeds. */
export interface FigureSummary {
  readonly text: string;
  readonly unit: Unit;
  /** Whether a `measure` line has it, rather than only an expectation. */
  readonly isMeasure: boolean;
  readonly runs: number;
  /** The number of runs without a value. */
  readonly missing: number;
  /** The number of runs with an infinite one. */
  readonly infinite: number;
  /** The mean, or for a percentile of `time_to` that percentile. Null if a run lacks a finite value. */
  readonly value: number | null;
  /** Half the width of the mean's 95% interval. */
  readonly margin: number | null;
  /** In place of a margin, for an event that each run has at most once: the 95% interval of its probability. */
  readonly interval?: readonly [low: number, high: number];
  /** Set if the value is a percentile over the runs. */
  readonly isPercentile?: true;
  /** If only some runs have a finite value, their mean. */
  readonly meanOfOthers?: number;
  /** The limit that an expectation sets. */
  readonly goal: number | null;
  readonly worstSeed: number;
  /** Why the first of the `missing` runs has no value. */
  readonly doubt?: string;
}

/** The value that one `vary` line has in a cell of a grid. */
export interface Coordinate {
  readonly constant: string;
  /** `50ms` */
  readonly text: string;
  /** Null if the constant is no number. */
  readonly value: number | null;
  readonly unit: Unit;
}

/** `size = 7, delay = 50ms` */
export function describeCell(cell: readonly Coordinate[]): string {
  return cell.map(({ constant, text }) => `${constant} = ${text}`).join(', ');
}
