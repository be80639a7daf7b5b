/** Gives each pair of integers an id, starting at 1. */
export class PairInterner {
  private count = 0;
  /** An open-addressing hash table of triples: the pair and its id. Id 0 marks an empty slot. */
  private slots = new Int32Array(3 * 256);
  private shift = 24;

  intern(first: number, second: number): number {
    const { slots } = this;
    const at = this.find(first, second);
    const known = slots[at + 2] as number;
    if (known !== 0) return known;
    this.count += 1;
    this.store(at, first, second, this.count);
    if (6 * this.count > slots.length) this.enlarge();
    return this.count;
  }

  private find(first: number, second: number): number {
    const { slots } = this;
    let at = 3 * (Math.imul(Math.imul(first, 0x2c1b3c6d) + second, 0x297a2d39) >>> this.shift);
    while (slots[at + 2] !== 0 && (slots[at] !== first || slots[at + 1] !== second)) at = at + 3 < slots.length ? at + 3 : 0;
    return at;
  }

  private enlarge(): void {
    const { slots } = this;
    this.slots = new Int32Array(2 * slots.length);
    this.shift -= 1;
    for (let at = 0; at < slots.length; at += 3) {
      const first = slots[at] as number;
      const second = slots[at + 1] as number;
      if (slots[at + 2] !== 0) this.store(this.find(first, second), first, second, slots[at + 2] as number);
    }
  }

  private store(at: number, first: number, second: number, id: number): void {
    const { slots } = this;
    slots[at] = first;
    slots[at + 1] = second;
    slots[at + 2] = id;
  }
}
