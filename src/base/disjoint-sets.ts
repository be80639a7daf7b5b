/** Union-find with path halving and union by size. */
export class DisjointSets {
  /** The parent of each item, or minus the size of its set if it is the root. */
  private readonly parents: Int32Array;

  constructor(count: number) {
    this.parents = new Int32Array(count).fill(-1);
  }

  find(item: number): number {
    const { parents } = this;
    let at = item;
    for (let parent = parents[at]!; parent >= 0; parent = parents[at]!) {
      const above = parents[parent]!;
      if (above < 0) return parent;
      parents[at] = above;
      at = above;
    }
    return at;
  }

  /** Returns the size of the joined set. */
  join(one: number, other: number): number {
    const { parents } = this;
    const first = this.find(one);
    const second = this.find(other);
    if (first === second) return -parents[first]!;
    const size = -parents[first]! - parents[second]!;
    const larger = parents[first]! <= parents[second]! ? first : second;
    parents[first + second - larger] = larger;
    parents[larger] = -size;
    return size;
  }
}

/** The same for items that aren't indices. Only the given items can be joined, and any other one is alone in its set. */
export class DisjointItems<Item> {
  private readonly indices: ReadonlyMap<Item, number>;
  private readonly sets: DisjointSets;

  constructor(private readonly items: readonly Item[]) {
    this.indices = new Map(items.map((item, index) => [item, index]));
    this.sets = new DisjointSets(items.length);
  }

  find(item: Item): Item {
    const index = this.indices.get(item);
    return index === undefined ? item : this.items[this.sets.find(index)]!;
  }

  join(one: Item, other: Item): void {
    this.sets.join(this.indices.get(one)!, this.indices.get(other)!);
  }
}
