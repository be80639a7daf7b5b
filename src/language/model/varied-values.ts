import type { Value } from './values.ts';

/** More cells in the grid of a scenario's `vary` lines would take too long to run. */
export const maxVariedValues: number = 1_000;

/** The items of a list or set after `vary … in`, or the whole numbers of a range. Null if there are too many. */
export function listVariedValues(value: Value | undefined): readonly Value[] | null {
  if (countVariedValues(value) > maxVariedValues) return null;
  if (typeof value !== 'object' || value === null) return [];
  if (value.kind === 'range') return Array.from({ length: countVariedValues(value) }, (_, at) => value.min + at);
  return value.kind === 'list' || value.kind === 'set' ? value.items : [];
}

export function countVariedValues(value: Value | undefined): number {
  if (typeof value !== 'object' || value === null) return 0;
  if (value.kind === 'range') return Math.max(0, value.max - value.min + 1);
  return value.kind === 'list' || value.kind === 'set' ? value.items.length : 0;
}

/** Each way to take one item from every list. The first list changes slowest. */
export function listCombinations<Item>(lists: readonly (readonly Item[])[]): Item[][] {
  return lists.reduce<Item[][]>((earlier, list) => earlier.flatMap((start) => list.map((item) => [...start, item])), [[]]);
}
