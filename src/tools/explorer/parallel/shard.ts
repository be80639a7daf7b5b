/*
 * Parallel breadth-first search with a hash-partitioned state set (Stern and Dill, Parallelizing the Murphi Verifier, 1997). Each state is
 * stored by the worker that its hash selects. Every state also gets the id that it would get on a single worker, so the result doesn't
 * depend on the number of workers. A batch has three phases:
 *
 * 1. The workers expand the batch and sort the successors by owner. With shared memory, they claim chunks as they become idle. Otherwise
 *    each expands the states that it owns.
 * 2. A state whose successors need a new interned value is deferred. All workers then replay all deferred states in the same order, which
 *    gives the new values the same ids everywhere.
 * 3. Each worker inserts the successors that it owns, in the order in which a single worker would have found them.
 */

import type { WorkerGroup } from '../../../pipeline/workers/exploration/worker-group.ts';
import { AscendingColumn } from '../states/columns.ts';
import { type Interner, notInterned } from '../states/interner.ts';
import { hashOf, type Layout } from '../states/packed-state.ts';
import { endOfRecords, inOrder, RecordReader, type RecordWriter } from '../states/state-records.ts';
import { StateSet, type StoredState } from '../states/state-set.ts';
import { type NewStateListener, SuccessorBuffer } from '../states/successor-buffer.ts';
import { FrontierBatch, type StateExpander } from './frontier-batch.ts';

/** The part of the search that a shard calls. */
export interface ShardedSearch {
  readonly successors: { transitions: number };
  /** Adds the successors of a state to `Shard.buffer`. */
  expandState(vector: Int32Array, length: number, sleepSet: number): void;
  /** Expands a state only to intern the values of its successors. */
  replay(vector: Int32Array): void;
}

/** A state whose successors need a value that is not interned yet. */
interface DeferredState {
  readonly state: number;
  readonly vector: Int32Array;
  readonly sleepSet: number;
}

const nothing = new Int32Array(0);
/** The number of deferred states that a worker announces in one exchange. */
const maxDeferredPerRound = 256;
/** The factor by which a shard reserves more than its fair share, to allow for the next batch and for uneven hashing. */
const headroom = 1.1;
/** The number of states that `distribute` sends in one exchange. */
const maxDealtPerRound = 1 << 12;

/** One worker's partition of the state set. Methods that exchange data must be called by all workers together. */
export class Shard {
  /** The number of states on all workers. */
  states = 0;
  private readonly visited: StateSet;
  /** Maps the ids of `visited` to global ids. */
  private readonly globalIds = new AscendingColumn();
  /** The first local state that has not been expanded. */
  private next = 0;
  readonly buffer: SuccessorBuffer;
  private readonly batch: FrontierBatch;
  /** The global id of the batch's first state. */
  private from = 0;
  private deferred: DeferredState[] = [];
  private readonly writers: readonly RecordWriter[];

  /** `expected` is an estimate of the final number of states on all workers. */
  constructor(
    private readonly group: WorkerGroup,
    private readonly interner: Interner,
    private readonly search: ShardedSearch,
    listener: NewStateListener,
    layout: Layout,
    expected: number,
  ) {
    this.visited = new StateSet(layout, expected / group.size);
    this.buffer = new SuccessorBuffer(layout, listener, group.size);
    this.writers = this.buffer.writers;
    this.batch = new FrontierBatch(layout);
  }

  /** Checks that all workers sent the same word. If not, their ids have diverged, and the search would prove nothing. */
  static assertAgreement(gathered: readonly Int32Array[], at: number): void {
    if (gathered.some((each) => each[at] !== gathered[0]?.[at])) throw new Error('the workers that divide an exploration disagree');
  }

  get bytes(): number {
    return this.visited.bytes + this.globalIds.bytes + this.buffer.bytes;
  }

  /** Expands a range of global ids, and inserts the successors. */
  expandBatch(from: number, to: number): void {
    const { group, interner, writers, batch } = this;
    this.from = from;
    this.deferred = [];
    const own = this.listUpTo(to);
    batch.read(group.sharesMemory ? this.allGather(own) : [own]);
    for (const writer of writers) writer.begin();
    interner.isFrozen = true;
    const nextChunk = (chunk: number): number => (group.sharesMemory ? group.claimChunk(batch.chunks) : chunk + 1);
    for (let chunk = nextChunk(-1); chunk < batch.chunks; chunk = nextChunk(chunk)) batch.forEachIn(chunk, this.expandOrDefer);
    for (const writer of writers) writer.beginDeferred();
    this.expandDeferred();
    this.insert(group.exchange(writers.map((writer) => writer.content)));
    interner.isFrozen = false;
  }

  /** Lists the local states of the batch. */
  private listUpTo(to: number): Int32Array {
    const { from, next, globalIds, visited, batch } = this;
    this.next = this.ownFrom(to);
    batch.begin(to - from);
    visited.forEachPacked(next, this.next, (words, size, own) =>
      batch.add(globalIds.get(own) - from, visited.sleepSets.get(own), words, size),
    );
    visited.sleepSets.releaseBefore(this.next);
    return batch.end();
  }

  private readonly expandOrDefer: StateExpander = (offset, vector, length, sleepSet) => {
    const state = this.from + offset;
    if (!this.tryExpand(state, vector, length, sleepSet)) this.deferred.push({ state, vector: vector.slice(0, length), sleepSet });
  };

  /** Distributes the states that the first worker has found alone. The other workers pass null. */
  distribute(found: StateSet | null): void {
    const { writers } = this;
    const states = this.allGather(Int32Array.of(found?.count ?? 0)).reduce((most, [count = 0]) => Math.max(most, count), 0);
    for (let from = 0; from < states; from += maxDealtPerRound) {
      for (const writer of writers) writer.begin();
      found?.forEachPacked(from, Math.min(states, from + maxDealtPerRound), (words, size, state) => {
        const hash = hashOf(words, size);
        found.write(writers[this.buffer.ownerOf(hash)] as RecordWriter, state, state, words, hash);
      });
      this.restore(inOrder(this.group.exchange(writers.map(({ content }) => content))));
    }
    this.states = states;
  }

  /** Writes the local states from global id `from` on, for a checkpoint. */
  write(from: number, into: RecordWriter): void {
    const { visited, globalIds } = this;
    visited.forEachPacked(this.ownFrom(from), visited.count, (words, size, own) => {
      visited.write(into, globalIds.get(own), own, words, hashOf(words, size));
    });
  }

  /** Inserts the records that this worker owns. They must be ordered by global id. */
  restore(saved: Iterable<RecordReader>): void {
    const { visited, globalIds } = this;
    for (const record of saved) {
      this.states = record.offset + 1;
      if (this.buffer.ownerOf(record.hash) !== this.group.index) continue;
      globalIds.push(record.offset);
      visited.restore(record);
    }
  }

  /** Continues at global id `next`, after all workers have restored their states. */
  resume(next: number): void {
    this.next = this.ownFrom(next);
    this.visited.sleepSets.releaseBefore(this.next);
    Shard.assertAgreement(this.allGather(Int32Array.of(this.states)), 0);
  }

  /** Sends each worker's content to the first worker. */
  gather(content: Int32Array): readonly Int32Array[] {
    return this.group.exchange(this.writers.map((_, to) => (to === 0 ? content : nothing)));
  }

  /** The local id of the first state whose global id is at least `state`. */
  private ownFrom(state: number): number {
    let low = 0;
    for (let high = this.visited.count; low < high;) {
      const middle = (low + high) >>> 1;
      if (this.globalIds.get(middle) < state) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Fetches a state from the worker that owns it. */
  stateOf(state: number): StoredState {
    const { visited, globalIds } = this;
    const own = this.ownFrom(state);
    const isHere = own < visited.count && globalIds.get(own) === state;
    const gathered = isHere ? Int32Array.of(visited.parentOf(own), ...this.visited.vectorOf(own)) : nothing;
    const [parent = 0, ...vector] = this.allGather(gathered).find(({ length }) => length > 0) ?? nothing;
    return { parent, vector: Int32Array.from(vector) };
  }

  /** Sends each worker's content to all workers. */
  allGather(content: Int32Array): readonly Int32Array[] {
    return this.group.exchange(this.writers.map(() => content));
  }

  /** Sums a count over all workers. */
  sum(count: number): number {
    const words = new Int32Array(new Float64Array([count]).buffer);
    return this.allGather(words).reduce((sum, each) => sum + (new Float64Array(Int32Array.from(each).buffer)[0] as number), 0);
  }

  /** Returns false, and buffers nothing, if a successor needs a value that is not interned. */
  private tryExpand(state: number, vector: Int32Array, length: number, sleepSet: number): boolean {
    const { writers, search } = this;
    const { transitions } = search.successors;
    for (let i = 0; i < writers.length; i++) (writers[i] as RecordWriter).mark();
    this.buffer.beginParent(state - this.from);
    try {
      search.expandState(vector, length, sleepSet);
      return true;
    } catch (failure) {
      if (failure !== notInterned) throw failure;
      for (const writer of writers) writer.rollBack();
      search.successors.transitions = transitions;
      return false;
    }
  }

  /** All workers replay all deferred states in order, and then each worker expands the ones that it deferred. */
  private expandDeferred(): void {
    const { interner, search, deferred } = this;
    for (let at = 0, isMore = true; isMore;) {
      const some = deferred.slice(at, at + maxDeferredPerRound);
      const gathered = this.allGather(
        Int32Array.from([
          at + some.length < deferred.length ? (some.at(-1) as DeferredState).state : endOfRecords,
          ...some.flatMap(({ state, vector }) => [state, vector.length, ...vector]),
        ]),
      );
      // A worker that has more to announce may still have a state right after its last one, so this round stops there.
      const last = gathered.reduce((least, each) => Math.min(least, each[0] as number), endOfRecords);
      isMore = last < endOfRecords;
      const states = gathered.flatMap(statesOf).filter(({ state }) => state <= last);
      interner.isFrozen = false;
      for (const { vector } of states.sort((a, b) => a.state - b.state)) search.replay(vector);
      interner.isFrozen = true;
      for (const { state, vector, sleepSet } of some.filter(({ state }) => state <= last)) {
        if (!this.tryExpand(state, vector, vector.length, sleepSet)) throw notInterned;
        at += 1;
      }
    }
  }

  /** Inserts the records that this worker owns, in the order in which a single worker would have found them. */
  private insert(parts: readonly Int32Array[]): void {
    const streams = parts.flatMap((part) => {
      const end = 1 + (part[0] as number);
      return [new RecordReader(part, 1, end), new RecordReader(part, end, part.length)];
    });
    this.buffer.flush(
      this.visited,
      streams.filter(({ offset }, at) => at === 0 || offset < endOfRecords),
      this.from,
    );
    this.assignIds(this.buffer.origins);
  }

  /** Computes the global ids of the new local states from their rank among the new states of all workers. */
  private assignIds(keys: Int32Array): void {
    const gathered = this.allGather(keys);
    const before = new Int32Array(keys.length >> 1);
    for (const [worker, others] of gathered.entries()) if (worker !== this.group.index) countBefore(keys, others, before);
    for (let own = 0; own < before.length; own++) this.globalIds.push(this.states + own + (before[own] as number));
    for (const { length } of gathered) this.states += length >> 1;
    // All workers grow their tables in the same batch, because the others would have to wait for each one anyway.
    this.visited.reserve(Math.ceil((this.states / this.group.size) * headroom));
  }
}

/**
 * For each pair in `keys`, adds the number of smaller pairs in `others` to `counts`. Both lists are sorted. The loop has no branches,
 * because they would be unpredictable.
 */
function countBefore(keys: Int32Array, others: Int32Array, counts: Int32Array): void {
  let own = 0;
  let other = 0;
  while (own < keys.length && other < others.length) {
    const byOrder = ((others[other + 1] as number) - (keys[own + 1] as number)) >> 31;
    const isLess = ((others[other] as number) - (keys[own] as number) + byOrder) >> 31;
    counts[own >> 1] = (counts[own >> 1] as number) + ((other >> 1) & ~isLess);
    other += 2 & isLess;
    own += 2 & ~isLess;
  }
  for (; own < keys.length; own += 2) counts[own >> 1] = (counts[own >> 1] as number) + (other >> 1);
}

/** Decodes the deferred states that a worker has announced. */
function statesOf(gathered: Int32Array): readonly { readonly state: number; readonly vector: Int32Array }[] {
  const states: { readonly state: number; readonly vector: Int32Array }[] = [];
  for (let at = 1; at < gathered.length; at += 2 + (gathered[at + 1] as number)) {
    states.push({ state: gathered[at] as number, vector: gathered.slice(at + 2, at + 2 + (gathered[at + 1] as number)) });
  }
  return states;
}
