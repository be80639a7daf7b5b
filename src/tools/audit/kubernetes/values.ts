/* Reads values of unknown shape, as they come from JSON or YAML. */

/** The most pods that Kubernetes supports in one cluster. */
export const maxPods: number = 150_000;

export function isScalar(value: unknown): value is string | number | boolean {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
}

/** The items of a list. Anything else has none. */
export function itemsOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** The entries of a mapping. Anything else has none. */
export function entriesOf(value: unknown): readonly (readonly [string, unknown])[] {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? Object.entries(value) : [];
}

/** For a choice among the entries, which must not depend on the order in which they were written. */
export function sortedEntriesOf(value: unknown): readonly (readonly [string, unknown])[] {
  return entriesOf(value).toSorted(([a], [b]) => (a < b ? -1 : 1));
}

/** JSON that is the same for equal values, whatever the order of their keys. */
export function canonicalJson(value: unknown): string | undefined {
  return JSON.stringify(value, (_, part: unknown) => (entriesOf(part).length > 0 ? Object.fromEntries(sortedEntriesOf(part)) : part));
}

/** The value at a path of keys, or undefined. */
export function dig(value: unknown, ...path: readonly (string | number)[]): unknown {
  let inner = value;
  for (const key of path)
    inner = typeof inner === 'object' && inner !== null ? (inner as Record<string | number, unknown>)[key] : undefined;
  return inner;
}

/** A whole number up to the most pods of a cluster, which may be written as text. */
export function wholeOf(value: unknown): number | undefined {
  return /^\d+$/.test(textOf(value)) && Number(value) <= maxPods ? Number(value) : undefined;
}

/** The text of a scalar. Anything else is empty, because converting an object from a file to a string can throw. */
export function textOf(value: unknown): string {
  return isScalar(value) ? String(value) : '';
}
