/*
 * How much of the generated cases a test tries. The full suite tries them all. The quick suite tries one tenth of the same
 * cases, so a case that passes in the full suite never fails by chance. `scripts/test.mjs` lets the commit choose the
 * tenth, and TENTH=n repeats it.
 */

export const isFullSuite = Boolean(process.env.DSYS_TEST_ALL);

/** From 0 to 9. */
export const tenth = isFullSuite ? 0 : Number(process.env.TENTH ?? 0);

/** How many of `all` cases are tried: in the quick suite a tenth, but never fewer than `least`. */
export function tries(all: number, least = 20): number {
  return isFullSuite ? all : Math.min(all, Math.max(least, Math.ceil(all / 10)));
}

/** The index of the first of `count` consecutive cases. Over the ten tenths, these ranges cover all cases. */
export function firstTry(all: number, count: number): number {
  return Math.min(all - count, Math.floor((tenth * all) / 10));
}

/** The numbers to try, out of 0 to `all` - 1. */
export function numbersOf(all: number, least = 20): number[] {
  const count = tries(all, least);
  return Array.from({ length: count }, (_, at) => firstTry(all, count) + at);
}

/** The seeds to try, out of 1 to `all`. */
export function seedsOf(all: number, least = 20): number[] {
  return numbersOf(all, least).map((number) => number + 1);
}

/** Parameters for fast-check, which skips as many cases as `path` says. */
export function casesOf(all: number, least = 20): { numRuns: number; path: string } {
  const numRuns = tries(all, least);
  return { numRuns, path: String(firstTry(all, numRuns)) };
}

/** The items to try, spread evenly over the list so that every folder or kind is represented. */
export function someOf<Item>(items: readonly Item[], least = 20): Item[] {
  const count = tries(items.length, least);
  const stride = items.length / count;
  const chosen = new Set(Array.from({ length: count }, (_, at) => Math.floor((at + tenth / 10) * stride + 1e-9)));
  return items.filter((_, at) => chosen.has(at));
}
