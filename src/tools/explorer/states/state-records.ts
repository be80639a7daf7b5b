/*
 * A flat format for packed states on their way into a state set. It is used for buffered successors, for the exchange between workers, and
 * for checkpoints. In the last case, a record's `offset` is the id of the state, and its `meta` is the parent.
 */
import { grown } from '../../../base/grown.ts';
import { wordsOf } from './packed-state.ts';

/** The words of a record. `offset` identifies the parent within its batch; `SuccessorBuffer` defines `meta`. */
enum Field {
  offset,
  meta,
  hash,
  sleepSet,
  state,
}
/** Takes the place of the state in the record of a failed step. */
export const noState = Int32Array.of(1 << 26);
/** The size of a writer's table of recent records. */
enum Recent {
  bits = 11,
}
/** The `offset` of a reader that has passed the last record. */
export const endOfRecords = 0x7fff_ffff;

/** Collects the records for one worker. They are ordered by parent, and followed by the records of deferred parents. */
export class RecordWriter {
  private words = new Int32Array(1 << 12);
  private top = 1;
  private marked = 1;
  /**
   * A direct-mapped cache of recent records, with two words each: the hash, and the position plus `passed`. It filters out most duplicates
   * cheaply, because a state that is found again was usually found a moment ago.
   */
  private readonly recent = new Int32Array(2 << Recent.bits);
  private passed = 0;
  /** Entries of `recent` that point before this position are stale. */
  private first = 1;
  /** The position of the last record. */
  private last = 0;

  get content(): Int32Array {
    return this.words.subarray(0, this.top);
  }
  /** Reads all records, for a worker that sends them to itself. */
  get records(): RecordReader {
    return new RecordReader(this.words, 1, this.top);
  }
  /** In words. */
  get size(): number {
    return this.top;
  }
  get byteLength(): number {
    return this.words.byteLength;
  }
  begin(): void {
    this.passed += this.top;
    this.top = 1;
    this.first = 1;
    if (this.passed < 1 << 29) return;
    this.passed = 0;
    this.recent.fill(0);
  }
  /** Starts the section for deferred parents. The first word of the buffer stores its position. */
  beginDeferred(): void {
    this.words[0] = this.top - 1;
    this.first = this.top;
  }
  mark(): void {
    this.marked = this.top;
  }
  rollBack(): void {
    for (const taken = new RecordReader(this.words, this.marked, this.top); taken.offset < endOfRecords; taken.skip()) {
      this.recent[slotOf(taken.hash) + 1] = 0;
    }
    this.top = this.marked;
  }

  /**
   * Writes a record unless an equal state was written recently, and returns whether it did. Only the first occurrence of a state matters.
   */
  addNew(offset: number, meta: number, state: Int32Array, hash: number): boolean {
    const { recent } = this;
    const slot = slotOf(hash);
    if (recent[slot] === hash && this.isEqual((recent[slot + 1] as number) - this.passed, state)) return false;
    recent[slot] = hash;
    recent[slot + 1] = this.passed + this.top;
    this.add(offset, meta, state, hash);
    return true;
  }

  add(offset: number, meta: number, state: Int32Array, hash: number, sleepSet: number = 0): void {
    const size = wordsOf(state[0] as number);
    const end = this.top + Field.state + size;
    if (end > this.words.length) this.words = grown(this.words, 2 * end);
    const { words, top } = this;
    words[top + Field.offset] = offset;
    words[top + Field.meta] = meta;
    words[top + Field.hash] = hash;
    words[top + Field.sleepSet] = sleepSet;
    for (let i = 0; i < size; i++) words[top + Field.state + i] = state[i] as number;
    this.last = top;
    this.top = end;
  }

  /** Sets the sleep set of the last record. */
  setSleepSet(sleepSet: number): void {
    this.words[this.last + Field.sleepSet] = sleepSet;
  }

  private isEqual(record: number, state: Int32Array): boolean {
    if (record < this.first) return false;
    const { words } = this;
    // The first word includes the size, so states of different sizes differ in it.
    const size = wordsOf(state[0] as number);
    for (let i = 0; i < size; i++) if (words[record + Field.state + i] !== state[i]) return false;
    return true;
  }
}

const slotOf = (hash: number): number => 2 * (hash >>> (32 - Recent.bits));

/** A cursor over a sequence of records. */
export class RecordReader {
  /** It is `endOfRecords` after the last record. */
  offset = 0;
  /** The position up to which `peekHashes` has read. */
  private peeked = 0;

  constructor(
    readonly words: Int32Array,
    private at: number,
    private readonly end: number,
  ) {
    this.readOffset();
  }

  get meta(): number {
    return this.words[this.at + Field.meta] as number;
  }
  get hash(): number {
    return this.words[this.at + Field.hash] as number;
  }
  get sleepSet(): number {
    return this.words[this.at + Field.sleepSet] as number;
  }
  /** The index of the packed state in `words`. */
  get position(): number {
    return this.at + Field.state;
  }
  get hasState(): boolean {
    return this.words[this.position] !== noState[0];
  }

  skip(): void {
    this.at = this.nextRecord(this.at);
    this.readOffset();
  }

  /** Copies the next hashes for prefetching, unless an earlier call covered them, and returns their number. */
  peekHashes(hashes: Int32Array): number {
    if (this.at < this.peeked) return 0;
    const { words, end } = this;
    let count = 0;
    let { at } = this;
    for (; at < end && count < hashes.length; at = this.nextRecord(at)) hashes[count++] = words[at + Field.hash] as number;
    this.peeked = at;
    return count;
  }

  private nextRecord(at: number): number {
    return at + Field.state + wordsOf(this.words[at + Field.state] as number);
  }

  private readOffset(): void {
    this.offset = this.at < this.end ? (this.words[this.at + Field.offset] as number) : endOfRecords;
  }
}

/** The stream whose next record has the lowest offset. */
export function firstOf(streams: readonly RecordReader[]): RecordReader {
  let first = streams[0] as RecordReader;
  for (let i = 1; i < streams.length; i++) if ((streams[i] as RecordReader).offset < first.offset) first = streams[i] as RecordReader;
  return first;
}

/** Merges several streams by offset. */
export function* inOrder(parts: readonly Int32Array[]): Generator<RecordReader> {
  const streams = parts.map((part) => new RecordReader(part, 1, part.length));
  while (streams.length > 0) {
    const first = firstOf(streams);
    if (first.offset === endOfRecords) return;
    yield first;
    first.skip();
  }
}
