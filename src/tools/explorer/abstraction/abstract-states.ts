import { Column } from '../states/columns.ts';

/** The abstract states of a search. Each is a row of integers, of which the first `keyLength` identify it. */
export class AbstractStates {
  count = 0;
  private readonly rows = new Column();
  /** An open-addressing hash table of pairs: a state plus one, or 0 for an empty slot, and the hash of its key. */
  private slots = new Int32Array(2 << 10);

  constructor(
    private readonly keyLength: number,
    private readonly rowLength: number,
  ) {}

  get bytes(): number {
    return this.rows.bytes + this.slots.byteLength;
  }

  get(state: number, column: number): number {
    return this.rows.get(state * this.rowLength + column);
  }

  set(state: number, column: number, value: number): void {
    this.rows.set(state * this.rowLength + column, value);
  }

  /** The state with the same key as this row. If there is none, the row is added. */
  intern(row: Int32Array): number {
    const { slots } = this;
    let hash = 0;
    for (let column = 0; column < this.keyLength; column++) {
      hash = Math.imul(hash + (row[column] as number), 0x2c1b3c6d);
      hash ^= hash >>> 15;
    }
    let at = this.wrap(2 * hash);
    for (; slots[at] !== 0; at = this.wrap(at + 2)) {
      const state = (slots[at] as number) - 1;
      if (slots[at + 1] === hash && this.hasKey(state, row)) return state;
    }
    for (let column = 0; column < this.rowLength; column++) this.set(this.count, column, row[column] as number);
    slots[at] = ++this.count;
    slots[at + 1] = hash;
    if (3 * this.count > slots.length) this.enlarge();
    return this.count - 1;
  }

  private wrap(at: number): number {
    return at & (this.slots.length - 1);
  }

  private hasKey(state: number, row: Int32Array): boolean {
    for (let column = 0; column < this.keyLength; column++) if (this.get(state, column) !== row[column]) return false;
    return true;
  }

  private enlarge(): void {
    const old = this.slots;
    this.slots = new Int32Array(2 * old.length);
    for (let from = 0; from < old.length; from += 2) {
      if (old[from] === 0) continue;
      let at = this.wrap(2 * (old[from + 1] as number));
      while (this.slots[at] !== 0) at = this.wrap(at + 2);
      this.slots[at] = old[from] as number;
      this.slots[at + 1] = old[from + 1] as number;
    }
  }
}
