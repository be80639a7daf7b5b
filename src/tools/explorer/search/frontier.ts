/**
 * The frontier of the breadth-first search, which TLC calls the state queue. States get consecutive ids as they are found, so the queue
 * needs no storage of its own: it is the range of ids from `next` to the end of the state set.
 */
export class Frontier {
  constructor(
    /** The first state that has not been expanded. */
    public next = 0,
    /** The first state of the next level. */
    public levelEnd = 0,
    /** The level of `next`. All runs of up to this many steps have been tried. */
    public depth = 0,
  ) {}

  /** Moves on to the next level if this one is complete, and returns whether it did. `stateCount` is the size of the state set. */
  advanceLevel(stateCount: number): boolean {
    if (this.next < this.levelEnd) return false;
    this.levelEnd = stateCount;
    this.depth += 1;
    return true;
  }

  /** Dequeues up to `count` states of the current level, as a range of ids. */
  dequeue(count: number): { readonly from: number; readonly to: number } {
    const from = this.next;
    this.next = Math.min(this.levelEnd, from + count);
    return { from, to: this.next };
  }
}
