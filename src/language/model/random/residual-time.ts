/**
 * A renewal process that is observed at a random moment. That moment falls into a
 * period with a probability proportional to the period's length, and uniformly within it. The time that remains
 * therefore has the density P(X > t) / E[X]. Like `Sampler`, this file clamps periods at zero and uses only exact math.
 */
import { exp, normalTail } from '../../../base/exact-math.ts';
import type { Random } from '../../../base/random.ts';
import { mean } from '../distributions.ts';
import type { Distribution } from '../values.ts';
import { indexBelow, Sampler } from './sampler.ts';

type Normal = Extract<Distribution, { kind: 'normal' }>;

/** Draws the time until the current period ends. A distribution without a mean has no steady state, so its period is new. */
export function drawResidualTime(distribution: Distribution, random: Random): number {
  const length = meanPeriod(distribution);
  if (length === 0) return 0;
  if (length === Infinity) return new Sampler(distribution).draw(random);
  switch (distribution.kind) {
    case 'constant':
      return distribution.value * random.nextFloat();
    case 'exponential':
      return new Sampler(distribution).draw(random);
    case 'normal':
      return invertNormalExcess(distribution, length * (1 - random.nextFloat()));
    case 'uniform': {
      const least = Math.max(0, distribution.min);
      const squares = distribution.max * distribution.max - least * least;
      return Math.sqrt(least * least + squares * random.nextFloat()) * random.nextFloat();
    }
    case 'lognormal': {
      const median = distribution.median * exp(distribution.sigma * distribution.sigma);
      return new Sampler({ ...distribution, median }).draw(random) * random.nextFloat();
    }
    case 'pareto':
      return new Sampler({ ...distribution, shape: distribution.shape - 1 }).draw(random) * random.nextFloat();
    case 'empirical': {
      const lengths = distribution.values.map((value) => Math.max(0, value));
      return (lengths[indexBelow(lengths.length, random.nextFloat(), lengths)] as number) * random.nextFloat();
    }
  }
}

/** The mean of the periods that a `Sampler` draws. */
export function meanPeriod(distribution: Distribution): number {
  switch (distribution.kind) {
    case 'normal':
      return normalExcess(distribution, 0);
    case 'lognormal':
      return distribution.median * exp((distribution.sigma * distribution.sigma) / 2);
    case 'uniform': {
      const { min, max } = distribution;
      if (max <= 0) return 0;
      return min < 0 ? (max * max) / (2 * (max - min)) : mean(distribution);
    }
    case 'empirical':
      return mean({ ...distribution, values: distribution.values.map((value) => Math.max(0, value)) });
    default:
      return Math.max(0, mean(distribution));
  }
}

/** E[max(X − time, 0)], which is E[X] times the probability that more than `time` remains. */
function normalExcess({ mean: center, sd }: Normal, time: number): number {
  if (sd === 0) return Math.max(0, center - time);
  const z = (time - center) / sd;
  return sd * (exp(-0.5 * z * z) / Math.sqrt(2 * Math.PI) - z * normalTail(z));
}

/** The time with this `normalExcess`, by bisection. A uniform draw has too few bits to reach 10 deviations. */
function invertNormalExcess(normal: Normal, excess: number): number {
  let low = 0;
  let high = Math.max(0, normal.mean) + 10 * normal.sd;
  for (let bit = 0; bit < 53; bit += 1) {
    const middle = (low + high) / 2;
    if (normalExcess(normal, middle) > excess) low = middle;
    else high = middle;
  }
  return low;
}
