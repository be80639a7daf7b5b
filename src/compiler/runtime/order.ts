/** Up to this many pending additions are inserted one by one. More are sorted and merged. */
const maxSingleInserts = 8;
/** The maximum number of additions that `begins` leaves pending. */
const maxPending = 64;

/** The elements of a set or the keys of a map in sorted order. Additions and removals are buffered and applied lazily. */
export class Order<T> {
  /** Whether a caller may still be iterating over the list, in which case the next change must copy it first. */
  private lent = false;
  private added: T[] = [];
  /** The positions in `list` of the pending removals, which precede all pending additions. */
  private removed: number[] = [];
  /** The first `behind` pending additions are known to sort after `bound`. */
  private behind = 0;
  private bound: T | null = null;

  constructor(
    private list: T[],
    private readonly compare: (a: T, b: T) => number,
  ) {}

  /** The sorted items, as a snapshot that later changes don't affect. */
  items(): readonly T[] {
    const list = this.peek();
    this.lent = true;
    return list;
  }

  /** The sorted items, valid only until the next change. */
  peek(): readonly T[] {
    if (this.removed.length > 0) this.compact();
    const { added } = this;
    if (added.length > 0) {
      this.own();
      if (added.length > maxSingleInserts) this.merge();
      else for (const item of added) this.list.splice(this.lowerBound(item), 0, item);
      this.added = [];
      this.behind = 0;
    }
    return this.list;
  }

  /** Whether the first items are identical to every `stride`th entry of the non-empty `parts`. Additions that sort later stay pending. */
  begins(parts: readonly unknown[], stride: number): boolean {
    if (this.added.length > maxPending || this.removed.length > 0) this.peek();
    const { added } = this;
    // One of the items may have been removed and added again, so a mismatch is only final after merging.
    if (!this.listBegins(parts, stride)) {
      if (added.length === 0) return false;
      this.peek();
      return this.listBegins(parts, stride);
    }
    const bound = parts[parts.length - stride] as T;
    if (bound !== this.bound) {
      this.bound = bound;
      this.behind = 0;
    }
    for (; this.behind < added.length; this.behind++) if (this.compare(added[this.behind] as T, bound) < 0) return false;
    return true;
  }

  private listBegins(parts: readonly unknown[], stride: number): boolean {
    const { list } = this;
    for (let i = 0, at = 0; i < parts.length; i += stride, at++) if (list[at] !== parts[i]) return false;
    return true;
  }

  /** `item` must not be present yet. */
  add(item: T): void {
    this.added.push(item);
  }

  /** `item` must be present. */
  remove(item: T): void {
    if (this.added.length > 0) this.peek();
    this.removed.push(this.lowerBound(item));
  }

  copy(): Order<T> {
    const copy = new Order<T>(this.items() as T[], this.compare);
    copy.lent = true;
    return copy;
  }

  /** Applies all pending removals, so that each element moves only once. */
  private compact(): void {
    this.own();
    const { list } = this;
    const removed = this.removed.sort((a, b) => a - b);
    let to = removed[0] as number;
    for (let from = to, next = 0; from < list.length; from++) {
      if (next < removed.length && from === removed[next]) next++;
      else list[to++] = list[from] as T;
    }
    list.length = to;
    this.removed = [];
  }

  /** Merges all pending additions from back to front, so that each element moves only once. */
  private merge(): void {
    const { list } = this;
    const added = this.added.sort(this.compare);
    let from = list.length;
    for (const item of added) list.push(item);
    let to = list.length;
    for (let i = added.length - 1; i >= 0; i--) {
      const item = added[i] as T;
      const place = this.lowerBound(item, from);
      while (from > place) list[--to] = list[--from] as T;
      list[--to] = item;
    }
  }

  private own(): void {
    if (!this.lent) return;
    this.list = this.list.slice();
    this.lent = false;
  }

  /** Binary search for the first of the first `count` elements that is not less than `item`. */
  private lowerBound(item: T, count = this.list.length): number {
    const { list, compare } = this;
    let low = count;
    if (low > 0 && compare(list[low - 1] as T, item) < 0) return low;
    let from = 0;
    while (from < low) {
      const middle = (from + low) >> 1;
      if (compare(list[middle] as T, item) < 0) from = middle + 1;
      else low = middle;
    }
    return low;
  }
}
