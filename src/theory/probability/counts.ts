/** A random number N of events, by its first two factorial moments. */
export interface Count {
  readonly mean: number;
  /** The mean of N(N − 1), which counts the ordered pairs of events. */
  readonly pairs: number;
}

export const once: Count = { mean: 1, pairs: 0 };

/** The fraction of `times` is the chance of one more. */
export function countOf(times: number): Count {
  const whole = Math.floor(times);
  return times === 1 ? once : { mean: times, pairs: whole * (2 * times - whole - 1) };
}

/** The sum of two independent counts. */
export function plus(first: Count, second: Count): Count {
  return { mean: first.mean + second.mean, pairs: first.pairs + second.pairs + 2 * first.mean * second.mean };
}

/** The sum of two counts that are never both above 0. */
export function either(first: Count, second: Count): Count {
  return { mean: first.mean + second.mean, pairs: first.pairs + second.pairs };
}

/** The sum of a random number of independent counts. */
export function compound(times: Count, each: Count): Count {
  if (times === once || each === once) return times === once ? each : times;
  return { mean: times.mean * each.mean, pairs: times.mean * each.pairs + times.pairs * each.mean ** 2 };
}
