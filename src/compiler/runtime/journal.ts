/** Changes that a journal remembers. A power of two. */
const kept = 64;

/** The elements of a set, or the keys of a map, that were added, removed or given a value lately. */
export class Journal {
  /** Changes so far. */
  count = 0;
  private readonly keys: unknown[] = [];

  note(key: unknown): void {
    this.keys[this.count % kept] = key;
    this.count += 1;
  }

  /** Adds the keys of the changes after the first `count` to `into`; false where they are too many to remember. */
  since(count: number, into: unknown[]): boolean {
    if (this.count - count > kept) return false;
    for (let change = count; change < this.count; change += 1) into.push(this.keys[change % kept]);
    return true;
  }
}

/** A set or map that notes its changes from the moment at which it is given a journal. A copy has none. */
export interface Journaled {
  journal: Journal | null;
}
