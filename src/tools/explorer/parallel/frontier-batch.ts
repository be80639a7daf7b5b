import { grown } from '../../../base/grown.ts';
import { sleepSetBits } from '../states/columns.ts';
import { type Layout, maxLengthOf, unpack, wordsOf } from '../states/packed-state.ts';

/** A worker claims 512 states at a time. Adjacent states share many successors, so it pays to expand them on the same worker. */
const chunkBits = 9;

/** `offset` is the position of the state in its batch. */
export type StateExpander = (offset: number, vector: Int32Array, length: number, sleepSet: number) => void;

/**
 * A slice of the frontier, divided into chunks that any worker can expand. Each worker writes a list of the states that it owns. The list
 * starts with the position of each chunk and the end of the last one. For each state, it then has one word with the offset and the sleep
 * set, followed by the packed state.
 */
export class FrontierBatch {
  chunks = 0;
  private words = new Int32Array(1 << 12);
  private bytes = new DataView(this.words.buffer);
  private top = 0;
  /** The number of chunks whose position has been written. */
  private begun = 0;
  private lists: readonly Int32Array[] = [];
  private views: readonly DataView[] = [];
  /** For each state of the current chunk, the list that has it and its position there. Position 0 means that no list has it. */
  private readonly owners = new Int32Array(1 << chunkBits);
  private readonly positions = new Int32Array(1 << chunkBits);
  private vector = new Int32Array(256);

  constructor(private readonly layout: Layout) {}

  /** Starts this worker's list for a batch of the given size. */
  begin(states: number): void {
    this.chunks = Math.ceil(states / 2 ** chunkBits);
    this.top = this.chunks + 1;
    this.begun = 0;
  }

  /** Appends a packed state of `size` words. Offsets must ascend. */
  add(offset: number, sleepSet: number, state: Int32Array, size: number): void {
    // `unpack` reads past the end of the last state.
    const end = this.top + size + 2;
    if (end > this.words.length) {
      this.words = grown(this.words, 2 * end);
      this.bytes = new DataView(this.words.buffer);
    }
    const { words, bytes, top } = this;
    while (this.begun <= offset >>> chunkBits) words[this.begun++] = top;
    words[top] = (offset << sleepSetBits) | sleepSet;
    for (let i = 0; i < size; i++) bytes.setInt32(4 * (top + 1 + i), state[i] as number);
    this.top = top + 1 + size;
  }

  /** Completes and returns this worker's list. */
  end(): Int32Array {
    this.words.fill(this.top, this.begun, this.chunks + 1);
    return this.words.subarray(0, this.top + 1);
  }

  /** Sets the lists that `forEachIn` reads. */
  read(lists: readonly Int32Array[]): void {
    this.lists = lists;
    this.views = lists.map(({ buffer, byteOffset, byteLength }) => new DataView(buffer, byteOffset, byteLength));
  }

  /** Unpacks the states of a chunk in order. */
  forEachIn(chunk: number, expand: StateExpander): void {
    const { lists, owners, positions, views } = this;
    positions.fill(0);
    for (let owner = 0; owner < lists.length; owner++) this.locate(chunk, owner);
    for (let i = 0; i < positions.length; i++) {
      const at = positions[i] as number;
      if (at === 0) continue;
      const owner = owners[i] as number;
      const view = views[owner] as DataView;
      const maxLength = maxLengthOf(wordsOf(view.getInt32(4 * at + 4)));
      if (maxLength > this.vector.length) this.vector = new Int32Array(2 * maxLength);
      const length = unpack(view, 4 * at + 4, this.layout, this.vector);
      expand((chunk << chunkBits) + i, this.vector, length, ((lists[owner] as Int32Array)[at] as number) & ((1 << sleepSetBits) - 1));
    }
  }

  private locate(chunk: number, owner: number): void {
    const list = this.lists[owner] as Int32Array;
    const view = this.views[owner] as DataView;
    for (let at = list[chunk] as number, end = list[chunk + 1] as number; at < end; at += 1 + wordsOf(view.getInt32(4 * at + 4))) {
      const i = ((list[at] as number) >>> sleepSetBits) - (chunk << chunkBits);
      this.owners[i] = owner;
      this.positions[i] = at;
    }
  }
}
