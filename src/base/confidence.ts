import { exp, ln, pow } from './exact-math.ts';

/** Bounds of a probability. */
export interface Interval {
  readonly low: number;
  readonly high: number;
}

/**
 * The exact confidence interval of Clopper & Pearson (1934) for the probability of an event that occurred in `seen` of
 * `trials` independent trials. It contains the true value with probability at least `confidence` (0 < confidence < 1),
 * and the remaining probability is split equally between the two tails. With no trials, it is 0 to 1.
 *
 * If the event never occurred, the upper bound is 1 − ((1 − confidence)/2)^(1/trials), about 3.7 / trials for 95 %.
 * (The "rule of three" of Hanley & Lippman-Hand 1983 is one-sided.) Only exactly rounded operations are used, so that
 * every engine gives the same digits.
 */
export function clopperPearson(seen: number, trials: number, confidence: number): Interval {
  const tail = (1 - confidence) / 2;
  if (trials === 0) return { low: 0, high: 1 };
  // With k of n seen: P(X >= k) = I_p(k, n − k + 1) and P(X <= k) = 1 − I_p(k + 1, n − k).
  const low = seen === 0 ? 0 : seen === trials ? pow(tail, 1 / trials) : quantile(seen, trials - seen + 1, tail);
  const high = seen === trials ? 1 : seen === 0 ? 1 - pow(tail, 1 / trials) : quantile(seen + 1, trials - seen, 1 - tail);
  return { low, high };
}

/**
 * Half the width of the confidence interval for the mean of two or more independent values, by Student's t.
 * @param squares the sum of their squared deviations from that mean.
 */
export function studentMargin(count: number, squares: number, confidence: number): number {
  const freedom = count - 1;
  // P(|T| < t) = I_x(1/2, ν/2) for x = t² / (ν + t²).
  const x = quantile(0.5, freedom / 2, confidence);
  return Math.sqrt((freedom * x) / (1 - x)) * Math.sqrt(squares / freedom / count);
}

/** The x with I_x(a, b) = share, by bisection. */
function quantile(a: number, b: number, share: number): number {
  let low = 0;
  let high = 1;
  while (high - low > 1e-12 * high) {
    const middle = (low + high) / 2;
    if (middle === low || middle === high) break;
    if (regularizedBeta(middle, a, b) < share) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

/** I_x(a, b), the regularized incomplete beta function, for a, b > 0 and 0 < x < 1: DLMF 8.17.22, by Lentz's method. */
export function regularizedBeta(x: number, a: number, b: number): number {
  // The continued fraction converges quickly left of the mean. To the right, use the symmetry I_x(a, b) = 1 −
  // I_(1−x)(b, a).
  if (x > (a + 1) / (a + b + 2)) return 1 - regularizedBeta(1 - x, b, a);
  const front = exp(a * ln(x) + b * ln(1 - x) + lnGamma(a + b) - lnGamma(a) - lnGamma(b)) / a;
  const tiny = 1e-300;
  const kept = (value: number): number => (Math.abs(value) < tiny ? tiny : value);
  let c = 1;
  let d = 1 / kept(1 - ((a + b) * x) / (a + 1));
  let fraction = d;
  for (let m = 1; m <= 10_000; m += 1) {
    const even = (m * (b - m) * x) / ((a + 2 * m - 1) * (a + 2 * m));
    d = 1 / kept(1 + even * d);
    c = kept(1 + even / c);
    fraction *= d * c;
    const odd = (-(a + m) * (a + b + m) * x) / ((a + 2 * m) * (a + 2 * m + 1));
    d = 1 / kept(1 + odd * d);
    c = kept(1 + odd / c);
    fraction *= d * c;
    if (Math.abs(d * c - 1) < 1e-15) break;
  }
  return front * fraction;
}

/** ln Γ(x) for x > 0, by Stirling's series (DLMF 5.11.1). The argument is shifted up until six terms give full precision. */
function lnGamma(x: number): number {
  let shift = 1;
  let z = x;
  while (z < 12) {
    shift *= z;
    z += 1;
  }
  const r = 1 / (z * z);
  const series = (1 / 12 - r * (1 / 360 - r * (1 / 1260 - r * (1 / 1680 - r * (1 / 1188 - r * (691 / 360360)))))) / z;
  return (z - 0.5) * ln(z) - z + 0.9189385332046727 + series - ln(shift);
}
