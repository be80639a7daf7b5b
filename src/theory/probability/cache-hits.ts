import { exp, ln } from '../../base/exact-math.ts';

/** Keys that are equally popular. The rates are per key and second. */
export interface KeyClass {
  readonly count: number;
  readonly reads: number;
  readonly invalidations: number;
}

/**
 * The hit probability of each class of keys in an LRU cache with Poisson reads, in the steady state. A key is evicted
 * after going unread for a characteristic time, which is the same for all keys and just fills the cache (Che, Tung &
 * Wang 2002). It also leaves `ttl` seconds after it was fetched, or when it is invalidated.
 */
export function hitProbabilities(classes: readonly KeyClass[], size: number, ttl: number): number[] {
  const hitsWith = (idle: number): number[] => classes.map((each) => hitProbability(each, idle, ttl));
  // Poisson reads see time averages, so a key is cached as often as it is hit.
  const filled = (idle: number): number => classes.reduce((sum, each) => sum + each.count * hitProbability(each, idle, ttl), 0);
  let [low, high] = [ln(1e-9), ln(1e12)];
  for (let step = 0; step < 24; step++) {
    const middle = (low + high) / 2;
    if (filled(exp(middle)) > size) high = middle;
    else low = middle;
  }
  return hitsWith(exp(low));
}

/** Each miss starts a stay in the cache, during which all reads hit. */
function hitProbability({ reads, invalidations }: KeyClass, idle: number, ttl: number): number {
  if (reads === 0) return 0;
  // Under LRU alone, a stay lasts (e^(λT) − 1)/λ on average. The part beyond T is taken to be exponential.
  const extension = Math.max(0, grown(Math.min(reads * idle, 100)) / reads - idle);
  const extended = reads * idle > 100 ? ttl : idle + cutOff(extension, ttl - idle);
  const stay = ttl <= idle ? ttl : extended;
  const hits = reads * (invalidations === 0 ? stay : cutOff(1 / invalidations, stay));
  return Number.isFinite(hits) ? hits / (1 + hits) : 1;
}

/** The mean of an exponential time that is cut off at `most`. */
function cutOff(mean: number, most: number): number {
  return mean === 0 ? 0 : -mean * grown(-Math.min(most / mean, 100));
}

/** e^x − 1, which keeps its precision near 0. */
function grown(x: number): number {
  return Math.abs(x) < 1e-5 ? x + (x * x) / 2 : exp(x) - 1;
}
