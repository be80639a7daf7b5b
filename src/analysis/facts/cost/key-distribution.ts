import { pow } from '../../../base/exact-math.ts';
import { WeakMemo } from '../../../base/memo.ts';
import type { Generator } from '../../../language/model/workload.ts';

/** Consecutive keys. */
export interface KeyRange {
  readonly first: number;
  readonly count: number;
}

/** The keys that a generator draws. None is more popular than the one before it. */
export class KeyDistribution implements KeyRange {
  private readonly ranges: readonly KeyRange[];
  private readonly total: number;

  constructor(
    readonly first: number,
    readonly count: number,
    /** The exponent of Zipf's law, or 0 if all keys are equally likely. */
    private readonly skew: number,
  ) {
    this.ranges = skew === 0 ? [{ first, count }] : commonRanges([this]);
    this.total = this.ranges.reduce((sum, range) => sum + range.count * this.popularity(range), 0);
  }

  /** The probability of each key in a range, which must lie wholly inside or outside the distribution. */
  probability(range: KeyRange): number {
    return range.first < this.first || range.first >= this.first + this.count ? 0 : this.popularity(range) / this.total;
  }

  /** The key at which the cumulative probability reaches `share`. */
  quantile(share: number): number {
    let left = share;
    for (const range of this.ranges) {
      const each = this.probability(range);
      if (left < each * range.count) return range.first + Math.floor(left / each);
      left -= each * range.count;
    }
    return this.first + this.count - 1;
  }

  private popularity({ first, count }: KeyRange): number {
    return this.skew === 0 ? 1 : pow(first + (count + 1) / 2, -this.skew);
  }
}

const distributions = new WeakMemo<Generator, KeyDistribution | null>();

/** Null for `unique` and for constants. */
export function keysOf(generator: Generator): KeyDistribution | null {
  return distributions.get(generator, () => {
    if (generator.kind === 'data') return keysOf(generator.of);
    if (generator.kind === 'zipf') return new KeyDistribution(0, generator.keys, generator.s);
    if (generator.kind === 'uniform_key') return new KeyDistribution(0, generator.keys, 0);
    return generator.kind === 'uniform_range' ? new KeyDistribution(generator.min, Math.floor(generator.max - generator.min) + 1, 0) : null;
  });
}

/** Divides keys into a few hundred ranges, within each of which every distribution is nearly flat. */
export function commonRanges(all: readonly KeyRange[]): KeyRange[] {
  const borders = new Set(all.flatMap(({ first, count }) => [first, first + count]));
  const end = Math.max(0, ...all.map(({ first, count }) => (first === 0 ? count : 0)));
  for (let key = 1; key < end; key += Math.ceil(key / 24)) borders.add(key);
  const sorted = [...borders].sort((a, b) => a - b);
  return sorted.slice(0, -1).map((first, i) => ({ first, count: (sorted[i + 1] as number) - first }));
}
