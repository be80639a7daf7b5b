// Values in one line, and where two of them differ.

import { counted } from '../../../../base/units.ts';
import type { ValueBranch, ValueTree } from '../../../../base/value-tree.ts';

const brackets: Readonly<Record<ValueBranch['kind'], readonly [string, string]>> = {
  record: ['(', ')'],
  list: ['[', ']'],
  set: ['{', '}'],
  map: ['{', '}'],
};

/** The whole value if it is short. Otherwise, collections are counted, and the rest ends with an ellipsis. */
export function summarize(value: ValueTree, maxLength: number): string {
  const whole = writeOut(value, maxLength);
  if (whole.length <= maxLength) return whole;
  if (typeof value === 'string') return `${value.slice(0, maxLength - 1)}…`;
  if (value.kind !== 'record') return counted(value.items.length, 'item');
  const brief = enclose(
    value,
    value.items.map((item) => summarize(item, 12)),
  );
  return summarize(brief, maxLength);
}

/** Stops once the text is longer than `enough`. */
function writeOut(value: ValueTree, enough: number): string {
  if (typeof value === 'string') return value;
  const items: string[] = [];
  let left = enough;
  for (const item of value.items) {
    if (left < 0) break;
    items.push(writeOut(item, left));
    left -= (items.at(-1) as string).length + 2;
  }
  return enclose(value, items);
}

function enclose({ kind, name, keys }: ValueBranch, items: readonly string[]): string {
  const [open, close] = brackets[kind];
  return `${name}${open}${items.map((item, at) => (at < keys.length ? `${keys[at]}: ${item}` : item)).join(', ')}${close}`;
}

/** The parts of a value by their keys. The items of a set have no position, so they are their own keys. */
export function partsOf(value: ValueTree | undefined): Map<string, ValueTree> {
  if (value === undefined || typeof value === 'string') return new Map();
  const keyOf = (item: ValueTree, at: number): string => (value.kind === 'set' ? writeOut(item, Infinity) : (value.keys[at] ?? `[${at}]`));
  return new Map(value.items.map((item, at) => [keyOf(item, at), item]));
}

export function isSame(a: ValueTree | undefined, b: ValueTree | undefined): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a.name !== b.name || a.items.length !== b.items.length) return false;
  return a.items.every((item, at) => a.keys[at] === b.keys[at] && isSame(item, b.items[at]));
}

export interface Difference {
  /** The way to the parts that differ, such as `requests[0]`. */
  readonly path: string;
  readonly rows: readonly { readonly key: string; readonly values: readonly (ValueTree | undefined)[]; readonly differs: boolean }[];
}

/** Descends to the innermost parts in which some values first differ. */
export function findDifference(values: readonly (ValueTree | undefined)[], path = ''): Difference {
  const parts = values.map(partsOf);
  const keys = [...new Set(parts.flatMap((each) => [...each.keys()]))];
  const isComparable = values.every((value) => typeof value === 'object' && value.kind !== 'set');
  if (!isComparable) return { path, rows: [{ key: '', values, differs: true }] };
  const rows = keys.map((key) => {
    const own = parts.map((each) => each.get(key));
    return { key, values: own, differs: own.some((value) => !isSame(value, own[0])) };
  });
  const first = rows.find(({ differs }) => differs);
  if (!first?.values.every((value) => typeof value === 'object' && value.kind !== 'set')) return { path, rows };
  return findDifference(first.values, path === '' || first.key.startsWith('[') ? path + first.key : `${path}.${first.key}`);
}
