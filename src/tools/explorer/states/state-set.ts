/*
 * The set of visited states. It corresponds to TLC's fingerprint set, but stores complete states rather than hashes, so there are no
 * collisions and a proof is exact.
 *
 * Memory limits the size of a search, so states are compressed (`packed-state.ts`) and appended to a list, where their position is their
 * id. An open-addressing hash table points to the group of 16 states that contains each one. Together, that takes 20 to 30 bytes for a
 * typical state. Each state also records its parent, from which a counterexample can be reconstructed.
 */
import { AscendingColumn, FrontierColumn } from './columns.ts';
import { Group, PackedList } from './packed-list.ts';
import { hashOf, type Layout, maxLengthOf, type PackedState, wordsOf } from './packed-state.ts';
import type { RecordReader, RecordWriter } from './state-records.ts';

/** The maximum load factor. It is higher for a table that is not expected to grow again. */
const maxLoad = 0.75;
const maxFinalLoad = 0.9;
/** The table quadruples when it is full. From `largeTableSlots` on, it only doubles. */
const initialSlots = 1 << 14;
const largeTableSlots = 1 << 24;
/** The table consists of pieces, so that it can grow without a second copy in memory. */
enum Piece {
  size = 1 << 20,
}
/** The number of slots that are prefetched together. */
export const prefetchBatchSize = 128;

export interface StoredState {
  /** The state from which it was first reached, or -1 for an initial state. */
  readonly parent: number;
  readonly vector: Int32Array;
}

/** Receives a packed state, its number of words, and its id. */
export type PackedStateVisitor = (words: Int32Array, size: number, state: number) => void;

export class StateSet {
  private readonly list: PackedList;
  /** Each state's parent plus one. */
  private readonly parents = new AscendingColumn();
  /** The sleep sets of the states in the frontier. */
  readonly sleepSets = new FrontierColumn();
  /**
   * A slot holds the state's group plus one, or 0 if it is empty. The bits that group numbers don't need yet hold a tag of the state, so
   * that a lookup rarely scans the wrong group.
   */
  private readonly table = [new Int32Array(initialSlots)];
  private slots = initialSlots;
  private pieces = 1;
  private slotMask = initialSlots - 1;
  private maxCount = initialSlots * maxLoad;
  private groupMask = (initialSlots >>> Group.bits) - 1;
  /** The size of the largest packed state. */
  private maxWords = 1;
  /** Keeps the reads of `prefetch` from being optimized away. */
  prefetched = 0;

  /** `expected` is an estimate of the final number of states, which determines the last size of the table. */
  constructor(
    layout: Layout,
    private readonly expected: number = Number.POSITIVE_INFINITY,
  ) {
    this.list = new PackedList(layout);
  }

  get count(): number {
    return this.list.count;
  }

  /** An upper bound on the length of any stored state. */
  get maxLength(): number {
    return maxLengthOf(this.maxWords);
  }

  /** Loads the slots of some hashes into the CPU cache. In a loop that does nothing else, the cache misses overlap. */
  prefetch(hashes: Int32Array, count: number): void {
    const { slotMask } = this;
    let prefetched = 0;
    for (let i = 0; i < count; i++) {
      const hash = hashes[i] as number;
      prefetched ^= this.pieceOf(hash)[hash & slotMask] as number;
    }
    this.prefetched = prefetched & 1;
  }

  /** Adds a packed state. Returns its id, or -1 if it is already in the set. */
  add(words: Int32Array, from: number, hash: number, parent: number): number {
    const size = wordsOf(words[from] as number);
    const tag = this.tagOf(words, from, size);
    if (this.find(words, from, hash, tag) >= 0) return -1;
    const state = this.list.push(words, from);
    this.insertSlot(hash, tag, state);
    this.parents.push(parent + 1);
    if (size > this.maxWords) this.maxWords = size;
    if (state >= this.maxCount) this.enlarge(state + 1);
    return state;
  }

  /** Writes a state from `forEachPacked` as a record for `restore`. `globalId` is its id among the states of all workers. */
  write(into: RecordWriter, globalId: number, state: number, words: Int32Array, hash: number): void {
    into.add(globalId, this.parentOf(state), words, hash, this.sleepSets.get(state));
  }

  /** Adds a state from `write`. Its sleep set is restored too, because that affects which states follow once a reduction is refuted. */
  restore({ words, position, hash, meta, sleepSet }: RecordReader): void {
    this.sleepSets.set(this.add(words, position, hash, meta), sleepSet);
  }

  reserve(count: number): void {
    const room = Math.min(count, this.expected);
    if (room > this.maxCount) this.enlarge(room);
  }

  /** The id of a state that is in the set. */
  idOf({ words, size, hash }: PackedState): number {
    return this.find(words, 0, hash, this.tagOf(words, 0, size));
  }

  /** Unpacks a state into a buffer and returns its length. */
  read(state: number, into: Int32Array): number {
    return this.list.read(state, into);
  }

  /** Unpacks a state into a new vector. */
  vectorOf(state: number): Int32Array {
    const vector = new Int32Array(this.maxLength);
    return vector.slice(0, this.read(state, vector));
  }

  /** Visits a range of states without unpacking them. */
  forEachPacked(from: number, to: number, visitor: PackedStateVisitor): void {
    const words = new Int32Array(this.maxWords);
    for (let state = from; state < to; state++) visitor(words, this.list.copy(state, words), state);
  }

  parentOf(state: number): number {
    return this.parents.get(state) - 1;
  }

  get bytes(): number {
    return 4 * this.slots + this.list.bytes + this.parents.bytes + this.sleepSets.bytes;
  }

  /** The tag is independent of the hash, because a large table uses most bits of the hash to choose the slot. */
  private tagOf(words: Int32Array, from: number, size: number): number {
    return Math.imul((words[from] as number) + Math.imul(words[from + size - 1] as number, 0x2c1b3c6d), 0x297a2d39) & ~this.groupMask;
  }

  /** Returns -1 if the state is not in the set. */
  private find(words: Int32Array, from: number, hash: number, tag: number): number {
    const { groupMask } = this;
    const piece = this.pieceOf(hash);
    const mask = this.slotMask;
    for (let at = hash & mask; piece[at] !== 0; at = (at + 1) & mask) {
      const group = (piece[at] as number) ^ tag;
      const state = (group & ~groupMask) === 0 ? this.list.findIn(group - 1, words, from) : -1;
      if (state >= 0) return state;
    }
    return -1;
  }

  private insertSlot(hash: number, tag: number, state: number): void {
    const piece = this.pieceOf(hash);
    const mask = this.slotMask;
    let at = hash & mask;
    while (piece[at] !== 0) at = (at + 1) & mask;
    piece[at] = tag | ((state >>> Group.bits) + 1);
  }

  private pieceOf(hash: number): Int32Array {
    return this.table[Math.imul(Math.imul(hash, 0x5bd1e995) >>> 16, this.pieces) >>> 16] as Int32Array;
  }

  private enlarge(count: number): void {
    const { list, table } = this;
    let { slots } = this;
    do slots *= slots < largeTableSlots ? 4 : 2;
    while (count > slots * maxLoad);
    const last = Piece.size * Math.ceil(this.expected / maxFinalLoad / Piece.size);
    const isLast = count <= this.expected && last <= slots;
    this.slots = isLast ? last : slots;
    this.maxCount = Math.floor(this.slots * (isLast ? maxFinalLoad : maxLoad));
    this.pieces = Math.ceil(this.slots / Piece.size);
    this.slotMask = Math.min(this.slots, Piece.size) - 1;
    this.groupMask = -1 >>> Math.clz32((this.maxCount >>> Group.bits) + 1);
    if ((table[0] as Int32Array).length <= this.slotMask) table.length = 0;
    for (const piece of table) piece.fill(0);
    while (table.length < this.pieces) table.push(new Int32Array(this.slotMask + 1));
    const words = new Int32Array(this.maxWords);
    const hashes = new Int32Array(prefetchBatchSize);
    const tags = new Int32Array(prefetchBatchSize);
    for (let first = 0; first < list.count; first += prefetchBatchSize) this.rehash(first, words, hashes, tags);
  }

  private rehash(first: number, words: Int32Array, hashes: Int32Array, tags: Int32Array): void {
    const count = Math.min(hashes.length, this.count - first);
    for (let i = 0; i < count; i++) {
      const size = this.list.copy(first + i, words);
      hashes[i] = hashOf(words, size);
      tags[i] = this.tagOf(words, 0, size);
    }
    this.prefetch(hashes, count);
    for (let i = 0; i < count; i++) this.insertSlot(hashes[i] as number, tags[i] as number, first + i);
  }
}
