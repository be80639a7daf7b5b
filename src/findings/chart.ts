/* Line charts as data. They survive JSON. */

import type { Unit } from '../base/units.ts';

/** Charts that share a legend. */
export interface ChartSheet {
  readonly title: string;
  /** How to read them. */
  readonly notes: readonly string[];
  readonly series: readonly ChartSeries[];
  readonly charts: readonly LineChart[];
}

export interface ChartSeries {
  readonly name: string;
  /** What the legend adds to the name. */
  readonly remark?: string | undefined;
  /** Series with the same number share their color. */
  readonly color: number;
  /** Likewise, their symbol and dashes. */
  readonly style: number;
}

export interface LineChart {
  readonly x: ChartAxis;
  readonly y: ChartAxis;
  /** Those of one series are joined in this order, unless x has names. */
  readonly points: readonly ChartPoint[];
  readonly rules: readonly { readonly axis: 'x' | 'y'; readonly value: number; readonly label: string }[];
  /** Set for a curve that was calculated, whose points get no symbols. */
  readonly isSmooth?: true;
}

export interface ChartAxis {
  readonly label: string;
  readonly unit: Unit;
  readonly scale: 'linear' | 'log' | 'names';
  readonly ticks?: readonly number[] | undefined;
  /** Higher values are cut off. */
  readonly max?: number;
}

export interface ChartPoint {
  /** Index in the sheet's series. */
  readonly series: number;
  readonly x: number | string;
  /** Null if there is no value. */
  readonly y: number | null;
  readonly interval?: readonly [number, number] | undefined;
  readonly tip?: string;
  /** Set if a run fails there. */
  readonly isHollow?: boolean;
  /** Set for a point that stands out. */
  readonly label?: string | undefined;
  readonly run?: RunChoice & { readonly system: string };
}

/** What it takes to repeat one run of a scenario. */
export interface RunChoice {
  readonly seed: number;
  readonly variant: string | undefined;
  /** Set if it has another order of messages than the scenario. */
  readonly schedule?: string | undefined;
}
