import type { Value } from './values.ts';

/** More values in one `vary` would take too long to run. */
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
