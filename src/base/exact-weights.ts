/**
 * Exact arithmetic on decimal weights. Weights are scaled to integers before they are added or compared, so that
 * floating-point rounding can't change whether weights such as 0.1 and 0.2 meet a threshold of 0.3.
 */
interface Decimal {
  readonly digits: bigint;
  /** The value is digits · 10^exponent. */
  readonly exponent: number;
}

function decimal(value: number): Decimal {
  const match = /^(-?)(\d+)(?:\.(\d+))?(?:e([+-]\d+))?$/.exec(String(value));
  if (match === null) return { digits: 0n, exponent: 0 };
  const fraction = match[3] ?? '';
  const digits = BigInt((match[2] as string) + fraction) * (match[1] === '-' ? -1n : 1n);
  return { digits, exponent: Number(match[4] ?? 0) - fraction.length };
}

/** Weights as safe integers, all multiplied by 10^`places`. */
export interface Scaled {
  readonly weights: readonly number[];
  readonly places: number;
}

/** Scales decimals to integers. Returns null if their sum isn't a safe integer. Negative weights count as 0. */
export function scaleWeights(values: readonly number[]): Scaled | null {
  if (values.every((value) => Number.isSafeInteger(value) && value >= 0)) {
    return Number.isSafeInteger(values.reduce((sum, value) => sum + value, 0)) ? { weights: values, places: 0 } : null;
  }
  const decimals = values.map((value) => decimal(Math.max(0, value)));
  const places = Math.max(0, ...decimals.map(({ exponent }) => -exponent));
  let total = 0n;
  const weights: number[] = [];
  for (const { digits, exponent } of decimals) {
    const scaled = digits * 10n ** BigInt(exponent + places);
    total += scaled;
    weights.push(Number(scaled));
  }
  return total <= BigInt(Number.MAX_SAFE_INTEGER) ? { weights, places } : null;
}

/**
 * The smallest integer that is at least `threshold` · 10^`places`. Thresholds are often computed (as 2/3 of a sum,
 * say), so a value within rounding error of an integer is treated as that integer.
 */
export function scaleThreshold(threshold: number, places: number): number {
  const scaled = threshold * 10 ** places;
  const nearest = Math.round(scaled);
  if (Math.abs(scaled - nearest) <= Math.max(1, Math.abs(scaled)) * 1e-12) return nearest;
  return Math.ceil(scaled);
}

/** A share of some nodes, or of their weight if there are `weights`, which has one for each node of the system. */
export interface ShareRule {
  readonly share: number;
  readonly weights?: readonly number[];
}

export interface Fraction {
  readonly numerator: bigint;
  readonly denominator: bigint;
}

/** Exact for up to 12 decimals. Any other share, such as 5/6, becomes a little smaller, so that rounding up never gives one too many. */
export function toFraction(share: number): Fraction {
  let numerator = BigInt(Math.round(share * 1e15));
  let denominator = 10n ** 15n;
  if (numerator % 1000n !== 0n) return { numerator: numerator - 1n, denominator };
  for (; denominator > 1n && numerator % 10n === 0n; denominator /= 10n) numerator /= 10n;
  return { numerator, denominator };
}

/** The smallest whole number that is at least this share of a whole total. */
export function countAtLeast(share: number, total: number): number {
  const { numerator, denominator } = toFraction(share);
  return Number((numerator * BigInt(total) + denominator - 1n) / denominator);
}

/** The threshold that some of the weights reach exactly if they are at least this share of all. */
export function weighShare(share: number, weights: readonly number[]): number {
  const scaled = scaleWeights(weights);
  const total = (scaled?.weights ?? weights).reduce((sum, weight) => sum + weight, 0);
  return scaled ? countAtLeast(share, total) / 10 ** scaled.places : share * total;
}
