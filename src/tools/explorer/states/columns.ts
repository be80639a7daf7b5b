const columnBits = 16;
const columnSize = 1 << columnBits;
/** The width of a value in a `FrontierColumn`, which limits a sleep set to the first eight messages of a state. */
export const sleepSetBits = 8;
const markBits = 6;

/** An integer for each state. It is stored in blocks, so that growing copies nothing. */
export class Column {
  private readonly blocks: Int32Array[] = [];

  get(at: number): number {
    return (this.blocks[at >>> columnBits] as Int32Array)[at & (columnSize - 1)] as number;
  }
  set(at: number, value: number): void {
    if (at >>> columnBits === this.blocks.length) this.blocks.push(new Int32Array(columnSize));
    (this.blocks[at >>> columnBits] as Int32Array)[at & (columnSize - 1)] = value;
  }
  get bytes(): number {
    return this.blocks.length << (columnBits + 2);
  }
}

/** A byte for each state of the frontier. The memory of expanded states is released. */
export class FrontierColumn {
  private readonly blocks: (Uint8Array | undefined)[] = [];
  private first = 0;

  get(at: number): number {
    return this.blocks[at >>> columnBits]?.[at & (columnSize - 1)] ?? 0;
  }
  set(at: number, value: number): void {
    let block = this.blocks[at >>> columnBits];
    if (!block) {
      block = new Uint8Array(columnSize);
      this.blocks[at >>> columnBits] = block;
    }
    block[at & (columnSize - 1)] = value;
  }
  /** After this call, the values before `at` may read as 0. */
  releaseBefore(at: number): void {
    for (; this.first < at >>> columnBits; this.first++) this.blocks[this.first] = undefined;
  }
  get bytes(): number {
    return (this.blocks.length - this.first) << columnBits;
  }
}

/**
 * A non-decreasing sequence of non-negative integers, with the gaps in unary code: each value is a one bit that follows as many zero bits
 * as it exceeds its predecessor. The parents of a breadth-first search take about two bits each this way.
 */
export class AscendingColumn {
  private length = 0;
  /** The position of the last one bit. */
  private last = -1;
  private readonly blocks: Int32Array[] = [];
  /** The bit position of every 64th value. */
  private readonly marks = new Column();
  /** The index that was read last, and its bit position. */
  private cursor = -1;
  private cursorBit = 0;

  push(value: number): void {
    const bitPosition = value + this.length;
    if (bitPosition <= this.last) throw new RangeError(`${value} is less than the number before`);
    const word = bitPosition >>> 5;
    while (word >>> columnBits >= this.blocks.length) this.blocks.push(new Int32Array(columnSize));
    const block = this.blocks[word >>> columnBits] as Int32Array;
    block[word & (columnSize - 1)] = (block[word & (columnSize - 1)] as number) | (1 << bitPosition);
    if ((this.length >>> markBits) << markBits === this.length) this.marks.set(this.length >>> markBits, bitPosition);
    this.length += 1;
    this.last = bitPosition;
  }
  /** Sequential reads are fastest, because they continue from the cursor. */
  get(at: number): number {
    const mark = (at >>> markBits) << markBits;
    if (this.cursor > at || this.cursor < mark) {
      this.cursor = mark;
      this.cursorBit = this.marks.get(at >>> markBits) >>> 0;
    }
    for (; this.cursor < at; this.cursor++) this.cursorBit = this.nextBit(this.cursorBit);
    return this.cursorBit - at;
  }
  get bytes(): number {
    return this.marks.bytes + (this.blocks.length << (columnBits + 2));
  }

  /** The position of the next one bit. */
  private nextBit(bitPosition: number): number {
    let word = (bitPosition + 1) >>> 5;
    let bits = this.wordAt(word) & (-1 << (bitPosition + 1));
    while (bits === 0) {
      word += 1;
      bits = this.wordAt(word);
    }
    return 32 * word + 31 - Math.clz32(bits & -bits);
  }

  private wordAt(word: number): number {
    return (this.blocks[word >>> columnBits] as Int32Array)[word & (columnSize - 1)] as number;
  }
}
