import { type Statistic, statistics } from '../../../language/model/builtins/metrics.ts';

/** A statistic of sorted values, or null if there are none. Quantiles use the nearest rank, so they are measured values. */
export function statistic(ascending: Float64Array, kind: Statistic, weights?: Float64Array): number | null {
  if (ascending.length === 0) return null;
  const { share } = statistics[kind];
  if (weights) return weighStatistic(ascending, share, weights);
  if (share === null) return ascending.reduce((sum, value) => sum + value, 0) / ascending.length;
  // The epsilon keeps a product such as 0.9 × 10 from being rounded up to the next rank.
  const rank = Math.max(1, Math.ceil(share * ascending.length - 1e-9));
  return ascending[Math.min(rank, ascending.length) - 1] as number;
}

function weighStatistic(ascending: Float64Array, share: number | null, weights: Float64Array): number {
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  if (share === null) return ascending.reduce((sum, value, at) => sum + value * weights[at]!, 0) / total;
  let at = 0;
  for (let seen = weights[0]!; seen < share * total - 1e-9; seen += weights[at]!) at++;
  return ascending[at]!;
}
