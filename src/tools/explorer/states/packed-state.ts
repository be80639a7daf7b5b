/*
 * Compresses a state vector without loss, usually to a few bytes per node. A packed state starts with its size in bytes, followed by each
 * integer in an exponential Golomb code (Teuhola, A compression method for clustered bit-vectors, 1978). A code of order k is the integer
 * plus 2^k, preceded by one zero for each bit that the sum has beyond k + 1. Messages are sorted, so only their differences are stored.
 * High bits come first, and zeros pad the last byte and the first word.
 */

/** The width of the size field. If all its bits are set, the rest of the word holds the size, and the state starts in the next word. */
const sizeBits = 6;
const sizeShift = 32 - sizeBits;
const long = (1 << sizeBits) - 1;
/** The order of the code for node states, for the other slots before the messages, and for the differences between messages. */
const nodeBits = 10;
const otherBits = 2;
const distanceBits = 3;
/** A 32-bit read at a byte offset gives at least this many useful bits. */
const readBits = 25;

/** The part of `StateLayout` that packing needs. */
export interface Layout {
  readonly nodeCount: number;
  readonly head: number;
}

/** A reusable buffer that holds the state that was packed last. */
export class PackedState {
  words = new Int32Array(1 << 8);
  /** In words. */
  size = 0;
  hash = 0;
  private readonly nodeCount: number;
  private readonly head: number;

  constructor({ nodeCount, head }: Layout) {
    this.nodeCount = nodeCount;
    this.head = head;
  }

  pack(vector: Int32Array, length: number): void {
    if (this.words.length < 2 * (length + 2)) this.words = new Int32Array(4 * length);
    const { words, nodeCount, head } = this;
    let to = 0;
    let word = 0;
    /** The number of unused bits in `word`. */
    let free = sizeShift;
    let codeOrder = nodeBits;
    let previous = 0;
    for (let i = 0; i < length; i++) {
      const value = vector[i] as number;
      const code = (value - previous + (1 << codeOrder)) | 0;
      free = (free - 63 + codeOrder + 2 * Math.clz32(code)) | 0;
      for (; free < 0; free += 32) {
        words[to++] = free > -32 ? word | (code >>> -free) : word;
        word = 0;
      }
      word |= code << free;
      if (i >= head) previous = value;
      else codeOrder = orderAfter(i, nodeCount, head);
    }
    words[to] = word;
    this.finish(Math.max(4, 4 * to + 4 - (free >>> 3)));
  }

  private finish(bytes: number): void {
    const { words } = this;
    if (bytes < long) words[0] = (words[0] as number) | (bytes << sizeShift);
    else {
      words.copyWithin(1, 0, (bytes + 3) >>> 2);
      words[0] = (long << sizeShift) | (bytes + 4);
    }
    this.size = wordsOf(words[0] as number);
    this.hash = hashOf(words, this.size);
  }
}

/** Unpacks the state at byte offset `from`, and returns its length. At least four more bytes must follow the state. */
export function unpack(bytes: DataView, from: number, { nodeCount, head }: Layout, into: Int32Array): number {
  const first = bytes.getInt32(from);
  const end = 8 * bytesOf(first);
  let at = first >>> sizeShift === long ? 32 + sizeBits : sizeBits;
  let codeOrder = nodeBits;
  let previous = 0;
  for (let i = 0; ; i++) {
    const word = bytes.getInt32(from + (at >>> 3)) << (at & 7);
    let bits = 2 * Math.clz32(word) + codeOrder + 1;
    if (at + Math.clz32(word) >= end) return i;
    let code = (word >>> (32 - bits)) | 0;
    if (bits > readBits) {
      let zeros = 0;
      while (bitsAt(bytes, from, at + zeros, 1) === 0) zeros++;
      code = bitsAt(bytes, from, at + zeros, zeros + codeOrder + 1);
      bits = 2 * zeros + codeOrder + 1;
    }
    const value = (code - (1 << codeOrder) + previous) | 0;
    into[i] = value;
    at += bits;
    if (i >= head) previous = value;
    else codeOrder = orderAfter(i, nodeCount, head);
  }
}

/** The order of the code for the slot after `at`, where `at` is a slot before the messages. */
function orderAfter(at: number, nodeCount: number, head: number): number {
  return at + 1 < nodeCount ? nodeBits : at + 1 < head ? otherBits : distanceBits;
}

function bitsAt(bytes: DataView, from: number, at: number, count: number): number {
  let bits = 0;
  for (let i = at; i < at + count; i++) bits = (bits << 1) | ((bytes.getUint8(from + (i >>> 3)) >>> (7 - (i & 7))) & 1);
  return bits;
}

/** The size of a packed state, given its first word. */
export function bytesOf(first: number): number {
  const bytes = first >>> sizeShift;
  return bytes === long ? first & ((1 << sizeShift) - 1) : bytes;
}

export function wordsOf(first: number): number {
  return (bytesOf(first) + 3) >>> 2;
}

/** An upper bound on the length of a packed state. Each integer takes at least three bits. */
export function maxLengthOf(words: number): number {
  return 11 * words;
}

export function hashOf(words: Int32Array, size: number): number {
  let hash = size;
  for (let i = 0; i < size; i++) {
    hash = Math.imul(hash ^ (words[i] as number), 0x9e3779b1 | 0);
    hash ^= hash >>> 15;
  }
  hash = Math.imul(hash, 0x85ebca6b | 0);
  return hash ^ (hash >>> 13);
}
