import type { Span } from '../../base/source.ts';
import { RuntimeFailure } from '../program.ts';
import type { Fuel } from './failure.ts';
import { charge, emptyFailure, indexFailure } from './failure.ts';

/**
 * The values of the `shared` flag. Generated code contains these numbers as literals. `watched` means that only a trace
 * holds a second reference, to detect changes. Copying a watched collection costs no fuel, so tracing doesn't affect a
 * run. `synced` means that only the snapshot of a `sync` holds the list (see synced-list.ts).
 */
export const Sharing = { synced: -1, alone: 0, watched: 1, shared: 2 } as const;

/**
 * A copy-on-write list. Compiled code sets `shared` when the value gets a second owner, and copies a shared value
 * before writing to it. The flag is never cleared. A copy starts unshared, and `copyMarking` passes the original's flag
 * on to the elements.
 */
export class List {
  shared: number = Sharing.alone;
  constructor(readonly items: unknown[]) {}

  copy(fuel: Fuel): List {
    if (this.shared === Sharing.shared) fuel.fuel -= this.items.length >> 3;
    return new List(this.items.slice());
  }

  /** Copies a list whose elements have their own `shared` flag. */
  copyMarking(fuel: Fuel): List {
    for (const item of this.items) lend(item, this.shared);
    return this.copy(fuel);
  }
}

/** Anything with a `shared` flag: List, the sets, the maps, records that are written in place. */
export interface Shareable {
  shared: number;
}

/** Raises the `shared` flag of a value to at least `held`. Does nothing for null. */
export function lend(value: unknown, held: number): void {
  if (value === null || !((value as Shareable).shared < held)) return;
  raisedFlags?.push([value as Shareable, (value as Shareable).shared]);
  (value as Shareable).shared = held;
}

/** During `withoutMarks`, the values whose flags were raised, with their earlier flags. */
let raisedFlags: [Shareable, number][] | null = null;

/** Runs the code of a property and takes back its marks, which would cost later steps fuel. It must keep no run-time value. */
export function withoutMarks<Result>(observe: () => Result): Result {
  const raised: [Shareable, number][] = [];
  raisedFlags = raised;
  try {
    return observe();
  } finally {
    raisedFlags = null;
    for (const [value, flag] of raised.reverse()) value.shared = flag;
  }
}

export function markElements(list: List): List {
  for (const item of list.items) lend(item, Sharing.shared);
  return list;
}

/** A list that starts out shared: a constant of the program. */
export function constantList(items: unknown[]): List {
  const list = new List(items);
  list.shared = Sharing.shared;
  return list;
}

export function concatenate(a: List, b: List, fuel: Fuel, span: Span): List {
  charge(fuel, a.items.length + b.items.length, span);
  bounded(a.items.length + b.items.length, span);
  return new List(a.items.concat(b.items));
}

/** The maximum length of a list. Much longer arrays would crash the JavaScript engine, and the whole process with it. */
const maxListSize = 10_000_000;

function bounded(size: number, span: Span): void {
  if (size > maxListSize) throw new RuntimeFailure(`a list may hold ${maxListSize} elements, and this would be ${size}`, span, 'limit');
}

export function append(a: List, item: unknown, fuel: Fuel, span: Span): List {
  charge(fuel, a.items.length + 1, span);
  const items = a.items.slice();
  items.push(item);
  return new List(items);
}

/** Appends an item in place. */
export function push(a: List, item: unknown, span: Span): void {
  bounded(a.items.push(item), span);
}

/** Appends all items of `b` in place. `b` may be the same list as `a`. */
export function extend(a: List, b: List, fuel: Fuel, span: Span): void {
  const count = b.items.length;
  charge(fuel, count, span);
  bounded(a.items.length + count, span);
  for (let i = 0; i < count; i++) a.items.push(b.items[i]);
}

export function at(items: readonly unknown[], index: number, span: Span): unknown {
  return index >= 0 && index < items.length ? items[index] : indexFailure(index, items.length, span);
}

export function first(list: List, span: Span): unknown {
  return list.items.length > 0 ? list.items[0] : emptyFailure('first', span);
}

export function last(list: List, span: Span): unknown {
  return list.items.length > 0 ? list.items[list.items.length - 1] : emptyFailure('last', span);
}

export function take(list: List, count: number, fuel: Fuel, span: Span): List {
  const items = list.items.slice(0, Math.max(0, count));
  charge(fuel, items.length, span);
  return new List(items);
}

export function drop(list: List, count: number, fuel: Fuel, span: Span): List {
  const items = list.items.slice(Math.max(0, count));
  charge(fuel, items.length, span);
  return new List(items);
}

/** Implements `list[a..b]`, which includes both ends. An empty range gives an empty list. */
export function slice(list: List, from: number, to: number, fuel: Fuel, span: Span): List {
  if (to < from) return new List([]);
  if (from < 0 || from >= list.items.length) return indexFailure(from, list.items.length, span);
  if (to >= list.items.length) return indexFailure(to, list.items.length, span);
  charge(fuel, to - from + 1, span);
  return new List(list.items.slice(from, to + 1));
}

export function reversed(list: List, fuel: Fuel, span: Span): List {
  charge(fuel, list.items.length, span);
  return new List(list.items.slice().reverse());
}
