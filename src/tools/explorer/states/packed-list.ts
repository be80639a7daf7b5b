import { Column } from './columns.ts';
import { bytesOf, type Layout, unpack } from './packed-state.ts';

/** The index has one address for each group of 16 states. A group never crosses a block boundary. */
export enum Group {
  bits = 4,
  size = 1 << bits,
}
enum Block {
  /** The number of address bits for a word within a block. */
  bits = 18,
  bytes = 4 << bits,
  /** Spare bytes after the last state, because reads and writes use whole words. */
  padding = 4,
}
/** The limit follows from the 32-bit word address of a group. */
export const maxListBytes = 4 * 2 ** 32;

/** An append-only list of packed states, with no padding between the states of a group. */
export class PackedList {
  count = 0;
  private readonly blocks: DataView[] = [];
  private blockBytes = 0;
  /** The last block, followed by its size, the offset of its last group, and the offset for the next state. */
  private block = new DataView(new ArrayBuffer(0));
  private capacity = 0;
  private groupAt = 0;
  private top = 0;
  private readonly groups = new Column();
  /** The state that was looked up last, and its location. */
  private cursor = -1;
  private cursorBlock = this.block;
  private cursorByte = 0;

  constructor(private readonly layout: Layout) {}

  get bytes(): number {
    return this.blockBytes + this.groups.bytes;
  }

  /** Returns the id of the new state. */
  push(words: Int32Array, from: number): number {
    const bytes = bytesOf(words[from] as number);
    const state = this.count++;
    const isFirst = (state & (Group.size - 1)) === 0;
    if (isFirst) {
      this.top = (this.top + 3) & ~3;
      this.groupAt = this.top;
    }
    const isFull = this.groupAt >= Block.bytes || this.top + bytes + Block.padding > this.capacity;
    if (isFull) this.moveGroup(bytes);
    if (isFirst || isFull) this.groups.set(state >>> Group.bits, ((this.blocks.length - 1) << Block.bits) | (this.groupAt >>> 2));
    const { block, top } = this;
    for (let i = 0; 4 * i < bytes; i++) block.setInt32(top + 4 * i, words[from + i] as number);
    this.top = top + bytes;
    return state;
  }

  /** The id of a packed state, or -1 if it is not in this group. */
  findIn(group: number, words: Int32Array, from: number): number {
    const address = this.groups.get(group);
    const block = this.blocks[address >>> Block.bits] as DataView;
    const wanted = words[from] as number;
    const end = Math.min(this.count, (group + 1) << Group.bits);
    for (let state = group << Group.bits, at = byteIn(address); state < end; state++) {
      const first = block.getInt32(at);
      const bytes = bytesOf(first);
      if (first === wanted) {
        let i = 1;
        while (4 * i < bytes && wordAt(block, at, bytes, i) === words[from + i]) i++;
        if (4 * i >= bytes) return state;
      }
      at += bytes;
    }
    return -1;
  }

  /** Unpacks a state and returns its length. */
  read(state: number, into: Int32Array): number {
    this.seek(state);
    return unpack(this.cursorBlock, this.cursorByte, this.layout, into);
  }

  /** Copies a state without unpacking it, and returns its number of words. */
  copy(state: number, into: Int32Array): number {
    this.seek(state);
    const { cursorBlock, cursorByte } = this;
    const bytes = bytesOf(cursorBlock.getInt32(cursorByte));
    let i = 0;
    for (; 4 * i < bytes; i++) into[i] = wordAt(cursorBlock, cursorByte, bytes, i);
    return i;
  }

  /** Moves the cursor. Sequential access is fastest. */
  private seek(state: number): void {
    let { cursor, cursorByte } = this;
    if (cursor > state || cursor >> Group.bits !== state >> Group.bits) {
      const address = this.groups.get(state >>> Group.bits);
      this.cursorBlock = this.blocks[address >>> Block.bits] as DataView<ArrayBuffer>;
      cursor = state & -Group.size;
      cursorByte = byteIn(address);
    }
    for (; cursor < state; cursor++) cursorByte += bytesOf(this.cursorBlock.getInt32(cursorByte));
    this.cursor = state;
    this.cursorByte = cursorByte;
  }

  /** Moves the last group to a new block that has room for `bytes` more. */
  private moveGroup(bytes: number): void {
    const group = new Uint8Array(this.block.buffer).subarray(this.groupAt, this.top);
    const block = new Uint8Array(Math.max(Block.bytes, 2 * (group.length + bytes + Block.padding)));
    block.set(group);
    this.block = new DataView(block.buffer);
    this.blocks.push(this.block);
    this.capacity = block.length;
    this.blockBytes += block.length;
    this.groupAt = 0;
    this.top = group.length;
    this.cursor = -1;
  }
}

function byteIn(address: number): number {
  return (address << 2) & (Block.bytes - 1);
}

/** Reads one word of the state at `at`, and masks out the bytes that belong to the next state. */
function wordAt(block: DataView, at: number, bytes: number, word: number): number {
  const others = 4 * word + 4 - bytes;
  return block.getInt32(at + 4 * word) & (-1 << (8 * (others & ~(others >> 31))));
}
