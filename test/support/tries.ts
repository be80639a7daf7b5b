/*
 * How many generated cases a test tries. The suites try the same tenth of them on every commit. The soak tries the full
 * number with new seeds, and finds its test files by their use of this module.
 */

export const isSoak = Boolean(process.env.SOAK);

/** Set in `npm run test:slow` without `--all`, which runs a fixed sample of the longest tests. */
export const isSample = Boolean(process.env.SAMPLE);

/** A fifth of a number of cases in the sample. The same goes for the least number of hits that a test asks of them. */
export function scaleToSample(count: number): number {
  return isSample ? Math.ceil(count / 5) : count;
}

/** 0 stands for the fixed cases. */
const chosenSeed = Number(process.env.SEED ?? 0);
if (!Number.isSafeInteger(chosenSeed) || chosenSeed < 0) throw new Error(`SEED must be a whole number, not "${process.env.SEED}".`);

/** The seed for fast-check and other generators. */
export const generatorSeed = chosenSeed || 20261127;

/** How many of `all` cases are tried: outside the soak a tenth, but never fewer than `least`. */
export function tries(all: number, least = 20): number {
  return isSoak ? all : Math.min(all, Math.max(least, Math.ceil(all / 10)));
}

/** Consecutive numbers for generated cases. They start at 0, or at SEED. */
export function numbersOf(all: number, least = 20): number[] {
  return Array.from({ length: tries(all, least) }, (_, at) => chosenSeed + at);
}

/** Consecutive seeds. They start at 1, or after SEED. */
export function seedsOf(all: number, least = 20): number[] {
  return numbersOf(all, least).map((number) => number + 1);
}

/** Parameters for fast-check. */
export function casesOf(all: number, least = 20): { numRuns: number } {
  return { numRuns: tries(all, least) };
}

/**
 * The items to try, spread evenly over the list so that every folder or kind is represented. SEED decides where they start, so
 * that a soak that runs out of time doesn't always miss the same ones.
 */
export function someOf<Item>(items: readonly Item[], least = 20): Item[] {
  const count = tries(items.length, least);
  const indexOf = (at: number): number => (chosenSeed + Math.floor((at * items.length) / count)) % items.length;
  return Array.from({ length: count }, (_, at) => items[indexOf(at)] as Item);
}

/** All items, starting where SEED decides. */
export function allOf<Item>(items: readonly Item[]): Item[] {
  return someOf(items, items.length);
}

/** The seed for a generator of a test's own: `fixed` in the suites, and moved by SEED. */
export function seedFrom(fixed: number): number {
  return fixed + chosenSeed;
}

/** Parameters for four times as many further cases. A share that the first ones miss, perhaps by bad luck, is judged on all. */
export function moreCasesThan({ numRuns }: { numRuns: number }): { numRuns: number; seed: number } {
  return { numRuns: 4 * numRuns, seed: generatorSeed + 1 };
}
