import type { Fuel } from './failure.ts';
import { List, Sharing } from './list.ts';

/*
 * A log that is copied after every `sync` takes quadratic time. Appending leaves the old elements alone, so the snapshot only remembers
 * the list and its length, and every other write copies as usual. A copy that only the snapshot needs costs no fuel, so that it
 * makes no difference whether a trace watches the list.
 */

class ListPrefix {
  private readonly length: number;

  constructor(private readonly list: List) {
    this.length = list.items.length;
  }

  toList(): List {
    const { list, length } = this;
    const result = list.items.length === length ? list : new List(list.items.slice(0, length));
    result.shared = Sharing.shared;
    return result;
  }
}

/** What `sync` keeps of a list whose elements never change in place. */
export function syncedList(list: List | null): List | ListPrefix | null {
  if (list === null) return null;
  if (list.shared > Sharing.alone) return list;
  list.shared = Sharing.synced;
  return new ListPrefix(list);
}

/** The list to append to in place of one whose `shared` flag is set. */
export function appendable(list: List, fuel: Fuel): List {
  return list.shared === Sharing.synced ? list : list.copy(fuel);
}

/** A snapshot with plain values. */
export function settledSnapshot(snapshot: readonly unknown[] | null): readonly unknown[] | null {
  if (!snapshot?.some((value) => value instanceof ListPrefix)) return snapshot;
  return snapshot.map((value) => (value instanceof ListPrefix ? value.toList() : value));
}
