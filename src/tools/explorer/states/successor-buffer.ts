import { grown } from '../../../base/grown.ts';
import { type Layout, PackedState } from './packed-state.ts';
import { endOfRecords, firstOf, noState, type RecordReader, RecordWriter } from './state-records.ts';
import { prefetchBatchSize, type StateSet } from './state-set.ts';

/** The parts of a state that a step has changed. Only the properties of those parts need to be checked. */
export enum Changed {
  nodes = 1,
  history = 2,
}
/** A record's `meta` holds its position among its parent's successors, followed by the `Changed` flags. */
enum Meta {
  changedBits = 2,
}

/** Receives the new states and failed steps of a batch. `order` is the position among the parent's successors. */
export interface NewStateListener {
  /** Called only for states with some `Changed` flag. */
  onNewState(parent: number, order: number, vector: Int32Array, length: number, changed: number): void;
  onFailedStep(parent: number, order: number, outcome: number): void;
}

/**
 * Collects the successors of a batch, with one writer for each worker that owns some of them, and then inserts them together. Lookups in a
 * large hash table are dominated by cache misses, which are much cheaper when they overlap.
 */
export class SuccessorBuffer {
  readonly writers: readonly RecordWriter[];
  private readonly packed: PackedState;
  /** The writer that received the last state. */
  private writer: RecordWriter;
  /** The offset of the current parent in its batch, and the number of its successors so far. */
  private offset = 0;
  private order = 0;
  private readonly hashes = new Int32Array(prefetchBatchSize);
  private vector = new Int32Array(256);
  /** The offset and order of each state that was new in the last flush. `keysEnd` is the number of words in use. */
  private keys = new Int32Array(1 << 10);
  private keysEnd = 0;

  constructor(
    layout: Layout,
    private readonly listener: NewStateListener,
    workers: number,
  ) {
    this.packed = new PackedState(layout);
    this.writers = Array.from({ length: workers }, () => new RecordWriter());
    this.writer = this.writers[0] as RecordWriter;
  }

  get bytes(): number {
    return this.writers.reduce((sum, { byteLength }) => sum + byteLength, 0);
  }

  /** Pairs of offset and order for the states that were new in the last flush. */
  get origins(): Int32Array {
    return this.keys.subarray(0, this.keysEnd);
  }

  /** The index of the worker that stores a state. */
  ownerOf(hash: number): number {
    return ((Math.imul(hash, 0x2c1b3c6d) >>> 17) * this.writers.length) >>> 15;
  }

  /** Starts the successors of the state with this offset in the batch. */
  beginParent(offset: number): void {
    this.offset = offset;
    this.order = 0;
  }

  /** Adds a successor. Returns false if it is known to be a duplicate. */
  add(vector: Int32Array, length: number, changed: number): boolean {
    const { packed } = this;
    packed.pack(vector, length);
    const { words, hash } = packed;
    const writer = this.writers[this.ownerOf(hash)] as RecordWriter;
    this.writer = writer;
    return writer.addNew(this.offset, (this.order++ << Meta.changedBits) | changed, words, hash);
  }

  /** Sets the sleep set of the last successor. */
  setSleepSet(sleepSet: number): void {
    this.writer.setSleepSet(sleepSet);
  }

  /** Adds a failed step. Its record holds the outcome in place of the hash. */
  addFailure(outcome: number): void {
    (this.writers[0] as RecordWriter).add(this.offset, this.order++ << Meta.changedBits, noState, outcome);
  }

  /** Inserts the records in the order in which a single worker would have found them. `from` is the first state of the batch. */
  flush(visited: StateSet, streams: readonly RecordReader[], from: number): void {
    this.keysEnd = 0;
    for (let stream = firstOf(streams); stream.offset < endOfRecords; stream = firstOf(streams)) {
      for (const { offset } = stream; stream.offset === offset; stream.skip()) {
        const peeked = stream.peekHashes(this.hashes);
        if (peeked > 1) visited.prefetch(this.hashes, peeked);
        if (stream.hasState) this.insert(visited, stream, from + offset);
        else this.listener.onFailedStep(from + offset, stream.meta >>> Meta.changedBits, stream.hash);
      }
    }
  }

  private insert(visited: StateSet, record: RecordReader, parent: number): void {
    const state = visited.add(record.words, record.position, record.hash, parent);
    if (state < 0) return;
    const { meta } = record;
    visited.sleepSets.set(state, record.sleepSet);
    if (this.keysEnd === this.keys.length) this.keys = grown(this.keys, 2 * this.keysEnd);
    this.keys[this.keysEnd++] = record.offset;
    this.keys[this.keysEnd++] = meta >>> Meta.changedBits;
    const changed = meta & (Changed.nodes | Changed.history);
    if (changed === 0) return;
    if (visited.maxLength > this.vector.length) this.vector = new Int32Array(2 * visited.maxLength);
    this.listener.onNewState(parent, meta >>> Meta.changedBits, this.vector, visited.read(state, this.vector), changed);
  }
}
