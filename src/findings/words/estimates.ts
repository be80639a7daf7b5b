import { counted, formatNumber, formatRatio, roundTo, type Unit } from '../../base/units.ts';
import type { FigureSummary } from '../figure-summary.ts';

export interface Scale {
  readonly symbol: string;
  /** In the unit of the model. */
  readonly size: number;
}

function listSteps(symbols: readonly string[]): Scale[] {
  return symbols.map((symbol, at) => ({ symbol, size: 1_000 ** at }));
}

const scales: Readonly<Record<Unit, readonly Scale[]>> = {
  duration: listSteps(['ns', 'us', 'ms', 's']),
  rate: listSteps(['/s']),
  size: listSteps(['B', 'KB', 'MB', 'GB', 'TB']),
  bandwidth: listSteps(['bps', 'kbps', 'Mbps', 'Gbps', 'Tbps']),
  ratio: [{ symbol: '%', size: 0.01 }],
  number: listSteps(['']),
};

/** The largest unit of which a value has at least one. */
export function chooseScale(value: number, unit: Unit): Scale {
  const fitting = scales[unit].findLast(({ size }) => size <= Math.abs(value));
  return fitting ?? scales[unit].at(unit === 'duration' && value === 0 ? -1 : 0)!;
}

/** `277 ± 35ms`, `0.95 (0.75 to 1)`, or `never in 2 of 6 runs, else 12s`. */
export function describeEstimate({ value, margin, interval, meanOfOthers, unit, runs, missing, infinite }: FigureSummary): string {
  if (value !== null && interval) return `${formatNumber(value)} (${interval.map((bound) => roundTo(bound, 2)).join(' to ')})`;
  if (value !== null) return formatEstimate(value, margin, unit);
  const lacks = [infinite > 0 && `${unit === 'duration' ? 'never' : 'infinite'} in ${infinite}`, missing > 0 && `no value in ${missing}`];
  const others = meanOfOthers === undefined ? '' : `, else ${formatEstimate(meanOfOthers, null, unit)}`;
  return `${lacks.filter(Boolean).join(', ')} of ${counted(runs, 'run')}${others}`;
}

/** How the figures come from these seeds, as sentences. */
export function describeMethod(figures: readonly FigureSummary[], seeds: string): string {
  const percentiles = figures.filter(({ isPercentile }) => isPercentile).length;
  if (percentiles > 0 && percentiles === figures.length) return `Percentiles over ${seeds}.`;
  return `Means of ${seeds}, with 95% intervals.${percentiles > 0 ? ' A percentile of time_to is over the seeds instead.' : ''}`;
}

/** The interval keeps two digits if it starts with 1 to 3, and else one. Whole units are never rounded away. */
function formatEstimate(value: number, margin: number | null, unit: Unit): string {
  const { size, symbol } = chooseScale(value, unit);
  if (margin === null) return unit === 'ratio' ? formatRatio(value) : `${formatNumber(value / size)}${symbol}`;
  if (margin <= 1e-9 * Math.abs(value)) return `${formatNumber(value / size)} ± 0${symbol}`;
  const [digits = 0, exponent = 0] = (margin / size).toExponential().split('e').map(Number);
  const decimals = Math.min(20, Math.max(0, (digits < 4 ? 1 : 0) - exponent));
  return `${(value / size).toFixed(decimals)} ± ${(margin / size).toFixed(decimals)}${symbol}`;
}
