/** Thrown when a new value needs an id while the interner is frozen. */
export const notInterned = new Error('this value is not interned yet');

/**
 * Controls the interning of node states, messages, histories and so on. Each table assigns its own ids in order of first use, and asks here
 * before it does. A parallel search freezes the interner, so that a new value waits until all workers can give it the same id.
 */
export class Interner {
  isFrozen = false;
  /** The number of values that have been interned in all tables. */
  count = 0;

  /** A table calls this before it interns a new value. */
  admit(): void {
    if (this.isFrozen) throw notInterned;
    this.count += 1;
  }
}
