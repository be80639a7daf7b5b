/*
 * Explicit-state model checking by breadth-first search, as in TLC. The search takes states from the frontier, generates their successors,
 * applies the reductions, and adds the new states to the state set, where their safety is checked. Because it proceeds level by level,
 * the first counterexample is a shortest one.
 *
 * `search` is the main loop. The second half of the class saves checkpoints and spreads the search over several workers. Neither changes
 * the result, because batches depend only on the number of states, and every state gets the id that it would get on one worker.
 */

import type { WorkerCoordinator, WorkerGroup } from '../../../pipeline/workers/exploration/worker-group.ts';
import { DeadlineCheck } from '../liveness/deadline-check.ts';
import { LivenessCheck } from '../liveness/liveness-check.ts';
import { StepCacheFull } from '../nodes/step-cache.ts';
import { Shard, type ShardedSearch } from '../parallel/shard.ts';
import { Reductions } from '../reductions/reductions.ts';
import { hashOf } from '../states/packed-state.ts';
import { inOrder, RecordWriter } from '../states/state-records.ts';
import { StateSet, type StoredState } from '../states/state-set.ts';
import { Changed, SuccessorBuffer } from '../states/successor-buffer.ts';
import { AtomicSteps } from '../transitions/atomic-steps.ts';
import { Shortcuts } from '../transitions/shortcuts.ts';
import { SuccessorGenerator, type SuccessorSink } from '../transitions/successors.ts';
import { stepOf, type TransitionSystem } from '../transitions/transition-system.ts';
import {
  batchesIn,
  CannotResume,
  type CheckpointStore,
  InternLog,
  isCheckpointDue,
  receiveHandover,
  type SearchProgress,
  sendHandover,
} from './checkpoint.ts';
import { Frontier } from './frontier.ts';
import { SafetyCheck } from './safety-check.ts';
import { type Counterexample, ViolationLog } from './violations.ts';

export interface SearchLimits {
  readonly maxStates: number;
  readonly maxBytes: number;
  /** The limit on `StepCache.size`. Each entry takes about a kilobyte. */
  readonly maxCacheSize: number;
  /** How many more states to visit after a reduction is refuted. They fill the step cache, which makes the next pass more accurate. */
  readonly maxStatesAfterRefutation: number;
  /** Polled every few hundred states with the number of states so far. */
  readonly shouldStop: (states: number) => boolean;
  readonly coordinator?: WorkerCoordinator | null;
  /** Below this number of states, the search stays on one worker and expands one state at a time. */
  readonly minParallelStates?: number;
  readonly checkpoints?: CheckpointStore | null;
  /** The violations that were found before the start of this search. */
  readonly earlier?: readonly Counterexample[];
  /** A property whose violation ends the search, even if it is expected. */
  readonly goal?: number | undefined;
}

/**
 * `all`: the state space is exhausted. `settled`: the verdict is known without the rest. The others name the limit that was reached.
 * A pass that refutes a symmetry also ends with `states`, and is discarded.
 */
export type SearchEnding = 'all' | 'settled' | 'states' | 'memory' | 'stopped';

/**
 * Once every expected run is found and no property or `assert` is left to prove, only errors in handlers remain. The search looks for
 * them up to this many states, because such explorations often have no end.
 */
const maxErrorStates = 10_000;
const defaultMinParallelStates = 100_000;
/** A large search expands 1/32 of its states in one batch, up to a limit. */
const batchSizeFor = (states: number): number => Math.min(1 << 17, Math.ceil(states / 32));
/** The typical number of new states per expanded state. */
const branchingFactor = 4;
/** A single worker flushes its successor buffer when it holds this many words. */
const maxBufferedWords = 1 << 17;
const statesPerPoll = 256;

/** Conditions that one worker detects and all workers must act on. */
const Signal = { full: 1, stop: 2, refuted: 4 } as const;

export class BreadthFirstSearch implements SuccessorSink, ShardedSearch {
  readonly successors: SuccessorGenerator;
  readonly violations: ViolationLog;
  frontier = new Frontier();
  /** The depth that was reached before any reduction was refuted. */
  soundDepth = 0;
  maxInFlight = 0;

  /** Once the search is parallel, the states are in `shard`, and this set is empty. */
  private visited: StateSet;
  private shard: Shard | null = null;
  private buffer: SuccessorBuffer;
  private readonly safety: SafetyCheck;
  private readonly liveness: LivenessCheck | DeadlineCheck | null;
  private readonly checksHistory: boolean;
  private unpacked = new Int32Array(256);
  /** True while replaying states only to intern their values, so that ids match those of the first worker or of a checkpoint. */
  private isReplaying = false;
  /** Null if this search can be neither resumed nor joined. */
  private internLog: InternLog | null = null;
  private savedStates = 0;
  /** The number of states when a reduction was refuted. */
  private refutedAt = Number.POSITIVE_INFINITY;
  private nextPoll = 0;

  constructor(
    private readonly model: TransitionSystem,
    private readonly limits: SearchLimits,
    private readonly reductions: Reductions = new Reductions(model),
  ) {
    const { input } = new AtomicSteps(model, this, reductions.deadMessages);
    this.successors = new SuccessorGenerator(model, input, reductions.deadMessages, reductions.sleepSets);
    const { state } = this.successors;
    this.successors.shortcuts = Shortcuts.of(model, state, (length) => this.onSuccessor(state.next, length, 0, true));
    this.visited = new StateSet(model.layout, this.expectedStates);
    this.violations = new ViolationLog(model, reductions, (state) => this.stateOf(state));
    this.safety = new SafetyCheck(model, reductions.symmetry, this.violations);
    this.liveness =
      model.obligations &&
      (model.clock
        ? new DeadlineCheck(model, model.obligations, model.clock, (state, ...rest) => this.violations.report(this.stateOf(state), ...rest))
        : new LivenessCheck(model, model.obligations, (state, ...rest) => this.violations.report(this.stateOf(state), ...rest)));
    this.buffer = new SuccessorBuffer(model.layout, this.safety, 1);
    this.checksHistory = model.properties.checksHistory;
  }

  get states(): number {
    return this.shard?.states ?? this.visited.count;
  }

  run(): SearchEnding {
    const { cache } = this.model;
    let ending: SearchEnding = 'memory';
    cache.maxSize = this.limits.maxCacheSize;
    try {
      ending = this.search();
    } catch (error) {
      if (!(error instanceof StepCacheFull)) throw error;
    } finally {
      cache.maxSize = Number.POSITIVE_INFINITY;
    }
    if (this.shard) this.mergeTotals(this.shard);
    return ending;
  }

  private search(): SearchEnding {
    const { limits, liveness, reductions, violations } = this;
    const { interner, properties } = this.model;
    this.addInitialStates();
    this.frontier.levelEnd = this.states;
    this.resume();
    const { frontier } = this;
    let signals = this.pollSignals();
    // A cache that an earlier pass has filled stops the search before its first state, which must not count as an exhausted state space.
    if (this.states === 0 && signals & Signal.full && !this.isBroken) return 'memory';
    while (frontier.next < this.states) {
      if (frontier.advanceLevel(this.states) && !reductions.isRefuted) this.soundDepth = frontier.depth;
      if (this.isBroken || (properties.areAllWitnessedBy(violations.found) && this.states > maxErrorStates)) return 'settled';
      if (limits.goal !== undefined && violations.has(limits.goal)) return 'settled';
      if (this.states > limits.maxStates || this.states > this.refutedAt + limits.maxStatesAfterRefutation) return 'states';
      if (signals & Signal.full) return 'memory';
      if (signals & Signal.stop) return 'stopped';
      const isLarge = this.states >= (limits.minParallelStates ?? defaultMinParallelStates);
      if (isLarge && !this.shard) this.recruitWorkers();

      const { from, to } = frontier.dequeue(isLarge && !liveness ? batchSizeFor(this.states) : 1);
      if (this.shard) this.shard.expandBatch(from, to);
      else this.expandBatch(from, to);
      reductions.validate();
      signals = this.synchronize(this.pollSignals());

      const interned = interner.count;
      // A refuted symmetry invalidates this pass, and building a trace can refute it too. `refinement.ts` then discards the
      // result, whatever its ending, and starts again.
      if (!reductions.symmetry?.refutedSwap) this.safety.reportPending();
      if (reductions.symmetry?.refutedSwap) return 'states';
      // Replaying the log would not repeat the values that were interned while building a trace.
      if (interner.count > interned) this.internLog = null;
      this.internLog?.endBatch();
      this.saveCheckpoint();
      // With liveness, a batch is a single state, so `unpacked` still holds the state that was just expanded.
      // If a message that matters was dropped, a state can look quiescent although it is not.
      if (liveness && !reductions.isRefuted) liveness.checkQuiescence(from, this.unpacked, this.successors.state.length);
    }
    const shouldStop = (): boolean => limits.shouldStop(this.states);
    if (!reductions.isRefuted && liveness?.checkCycles(this.visited, reductions.deadMessages, shouldStop) === false) return 'stopped';
    return this.isBroken ? 'settled' : 'all';
  }

  private addInitialStates(): void {
    const { initialStates } = this.successors;
    this.violations.found.push(...(this.limits.earlier ?? []));
    const vectors = this.model.start?.vectors;
    if (vectors) {
      for (const vector of vectors) this.onSuccessor(vector.slice(), vector.length, 0, true);
      this.flush(-1);
      this.safety.reportPending();
      return;
    }
    initialStates.forEachStartup({
      isDone: () => this.visited.count > this.limits.maxStates || this.isFull,
      onStep: (prefix) => this.safety.checkStartup(prefix),
      onStartup: (startup) => {
        this.reductions.validate();
        initialStates.build(startup);
        this.flush(-1);
        this.safety.reportPending();
      },
    });
  }

  /** Expands a range of states on a single worker. */
  private expandBatch(from: number, to: number): void {
    const { buffer, visited } = this;
    const { interner } = this.model;
    const writer = buffer.writers[0] as RecordWriter;
    try {
      for (let state = from; state < to; state++) {
        const interned = interner.count;
        if (visited.maxLength > this.unpacked.length) this.unpacked = new Int32Array(2 * visited.maxLength);
        const length = visited.read(state, this.unpacked);
        buffer.beginParent(state - from);
        this.expandState(this.unpacked, length, visited.sleepSets.get(state));
        if (interner.count > interned) this.internLog?.record(this.unpacked.subarray(0, length));
        if (writer.size > maxBufferedWords) this.flush(from);
      }
    } finally {
      this.flush(from);
    }
    visited.sleepSets.releaseBefore(to);
  }

  expandState(vector: Int32Array, length: number, sleepSet: number): void {
    if (this.reductions.sleepSets) this.reductions.sleepSets.current = sleepSet;
    this.successors.persistentSet = this.reductions.persistentSets?.select(vector, length) ?? null;
    this.successors.expand(vector, length);
  }

  onSuccessor(vector: Int32Array, length: number, _label: number, isVisible: boolean): void {
    const { buffer } = this;
    const { head, history } = this.model.layout;
    const { sleepSets, symmetry } = this.reductions;
    // Spontaneous actions often change nothing, and this comparison is much cheaper than a lookup.
    if (this.successors.state.isCurrent(vector, length)) return;
    symmetry?.canonicalize(vector, length, head);
    if (this.isReplaying) return;
    if (length - head > this.maxInFlight) this.maxInFlight = length - head;
    const { state } = this.successors;
    // Initial states have no parent, so `state` is still empty.
    const hasNewHistory = this.checksHistory && (state.length === 0 || vector[history] !== state.current[history]);
    const mayBeNew = buffer.add(vector, length, (isVisible ? Changed.nodes : 0) | (hasNewHistory ? Changed.history : 0));
    if (mayBeNew && sleepSets) buffer.setSleepSet(sleepSets.ofSuccessor(state, length, symmetry));
  }

  onFailure(label: number): void {
    if (!this.isReplaying) this.buffer.addFailure(stepOf(label).outcome);
  }

  /** Moves the buffered successors into the state set. `from` is the first state of the batch. */
  private flush(from: number): void {
    const writer = this.buffer.writers[0] as RecordWriter;
    this.buffer.flush(this.visited, [writer.records], from);
    writer.begin();
  }

  private stateOf(state: number): StoredState {
    const { shard, visited } = this;
    return shard ? shard.stateOf(state) : { parent: visited.parentOf(state), vector: visited.vectorOf(state) };
  }

  private pollSignals(): number {
    const signals = (this.reductions.isRefuted ? Signal.refuted : 0) | (this.isFull ? Signal.full : 0);
    if (this.frontier.next < this.nextPoll) return signals;
    this.nextPoll = this.frontier.next + statesPerPoll;
    return this.limits.shouldStop(this.states) ? signals | Signal.stop : signals;
  }

  private get isFull(): boolean {
    return (this.shard ?? this.visited).bytes > this.limits.maxBytes || this.model.cache.size > this.limits.maxCacheSize;
  }

  private get isBroken(): boolean {
    return this.model.properties.isBrokenBy(this.violations.found);
  }

  /** An estimate for sizing the state set. The last batch can exceed the limit. */
  private get expectedStates(): number {
    return this.limits.maxStates + branchingFactor * batchSizeFor(this.limits.maxStates);
  }

  /** A checksum for the interned ids. If two workers differ in it, or a resumed search and its checkpoint, their ids are incompatible. */
  private get idCount(): number {
    return this.model.cache.size + this.model.histories.size;
  }

  // Checkpoints

  /** Saves the states since the last checkpoint, if there are enough of them. */
  private saveCheckpoint(): void {
    const { internLog, savedStates, shard, states, visited } = this;
    const { checkpoints, coordinator } = this.limits;
    // A search that has found a violation may hold a failure, whose source position would be stale after an edit of comments.
    if (!internLog || !checkpoints || this.isBroken || !isCheckpointDue(checkpoints, savedStates, states)) return;
    const records = new RecordWriter();
    if (shard) shard.write(savedStates, records);
    else if (checkpoints.writes) {
      visited.forEachPacked(savedStates, states, (words, size, state) => visited.write(records, state, state, words, hashOf(words, size)));
    }
    this.savedStates = states;
    const progress = this.progress();
    const streams = shard?.gather(records.content).map((stream) => stream.slice()) ?? [records.content];
    const newEntries = internLog.takeNew(!coordinator || shard !== null);
    if (checkpoints.writes) checkpoints.write({ progress, internLog: newEntries, states: streams });
  }

  private progress(): SearchProgress {
    const { frontier, maxInFlight, reductions, shard, soundDepth } = this;
    const { undecided, undecidedAt } = this.model.properties;
    const { transitions } = this.successors;
    const dropped = reductions.deadMessages?.droppedPairs ?? [];
    return {
      state: frontier.next,
      levelEnd: frontier.levelEnd,
      depth: frontier.depth,
      soundDepth,
      found: this.violations.found,
      flying: shard ? Math.max(...shard.allGather(Int32Array.of(maxInFlight)).flatMap((each) => [...each])) : maxInFlight,
      transitions: shard?.sum(transitions) ?? transitions,
      staleSince: reductions.isRefuted ? this.refutedAt : null,
      undecided: Array.from(undecided, (reason) => reason ?? null),
      undecidedAt: Array.from(undecidedAt, (history) => history ?? null),
      left: shard?.gather(Int32Array.from(dropped)).flatMap((pairs) => [...pairs]) ?? dropped,
      numbers: this.idCount,
    };
  }

  /** Catches up with a search that is already in progress, either on the first worker or in checkpoints. */
  private resume(): void {
    const { coordinator, checkpoints } = this.limits;
    const saved = this.liveness ? null : (checkpoints?.begin() ?? null);
    const group = coordinator?.begin(saved !== null) ?? null;
    if (this.liveness || !(coordinator || checkpoints)) return;
    const internLog = new InternLog();
    this.internLog = internLog;
    const shard = group && this.shardFor(group);
    const handover = shard && receiveHandover(shard);
    let last: SearchProgress | null = null;
    for (const checkpoint of handover ? [handover] : (saved ?? [])) {
      for (const batch of batchesIn(checkpoint.internLog)) {
        for (const vector of batch) this.replay(vector);
        this.reductions.validate();
        internLog.endBatch();
      }
      if (shard) shard.restore(inOrder(checkpoint.states));
      else for (const record of inOrder(checkpoint.states)) this.visited.restore(record);
      last = checkpoint.progress;
    }
    if (!last) return;
    internLog.takeNew(!coordinator || shard !== null);
    if (shard) {
      if (handover) shard.distribute(null);
      this.join(shard);
    }
    this.restoreProgress(last);
    this.savedStates = handover?.saved ?? this.states;
    if (shard) shard.resume(last.state);
    else this.visited.sleepSets.releaseBefore(last.state);
    if (group && group.index > 0) this.successors.transitions = 0;
  }

  private restoreProgress(last: SearchProgress): void {
    const { undecided, undecidedAt } = this.model.properties;
    if (last.numbers !== this.idCount) {
      throw new CannotResume('replaying the saved steps gives different states with this dsys', 'Finish it with the dsys that saved it');
    }
    this.frontier = new Frontier(last.state, last.levelEnd, last.depth);
    this.soundDepth = last.soundDepth;
    this.maxInFlight = last.flying;
    this.successors.transitions = last.transitions;
    this.refutedAt = last.staleSince ?? Number.POSITIVE_INFINITY;
    this.violations.found = [...last.found];
    this.safety.skip(last.found);
    for (const [property, reason] of last.undecided.entries()) undecided[property] = reason ?? undefined;
    for (const [property, history] of last.undecidedAt.entries()) undecidedAt[property] = history ?? undefined;
    this.reductions.deadMessages?.restore(last.left, last.staleSince !== null);
  }

  replay(vector: Int32Array): void {
    const { transitions } = this.successors;
    this.isReplaying = true;
    this.expandState(vector, vector.length, 0);
    this.isReplaying = false;
    this.successors.transitions = transitions;
    this.internLog?.record(vector);
  }

  // Parallel search

  /** Distributes the states over the workers that are waiting, if there are any. */
  private recruitWorkers(): void {
    const { internLog, limits, visited } = this;
    const group = internLog && limits.coordinator?.recruit(visited.bytes > limits.maxBytes / 2);
    if (!group) return;
    const shard = this.shardFor(group);
    sendHandover(shard, { progress: this.progress(), saved: this.savedStates, internLog: internLog.all });
    shard.distribute(visited);
    shard.resume(this.frontier.next);
    this.join(shard);
  }

  private shardFor(group: WorkerGroup): Shard {
    return new Shard(group, this.model.interner, this, this.safety, this.model.layout, this.expectedStates);
  }

  private join(shard: Shard): void {
    this.shard = shard;
    this.buffer = shard.buffer;
    this.visited = new StateSet(this.model.layout);
    // A worker that threw `StepCacheFull` would leave the others waiting, so they all stop together on `Signal.full` instead.
    this.model.cache.maxSize = Number.POSITIVE_INFINITY;
  }

  /** Exchanges signals and pending violations with the other workers, and returns the signals of all of them. */
  private synchronize(own: number): number {
    const { reductions, safety, shard } = this;
    let signals = own;
    if (shard) {
      const gathered = shard.allGather(Int32Array.from([own, this.idCount, ...safety.encodePending()]));
      Shard.assertAgreement(gathered, 1);
      safety.mergePending(gathered.map((words) => words.subarray(2)));
      signals = gathered.reduce((all, [each = 0]) => all | each, 0);
      if (reductions.deadMessages && signals & Signal.refuted) reductions.deadMessages.isRefuted = true;
    }
    if (reductions.isRefuted) this.refutedAt = Math.min(this.refutedAt, this.states);
    return signals;
  }

  /** Combines the counts and the undecided histories of all workers. */
  private mergeTotals(shard: Shard): void {
    const { histories, properties } = this.model;
    this.successors.transitions = shard.sum(this.successors.transitions);
    const gathered = shard.allGather(Int32Array.from([this.maxInFlight, ...properties.undecidedAt.filter((id) => id !== undefined)]));
    this.maxInFlight = Math.max(...gathered.map(([inFlight = 0]) => inFlight));
    for (const history of gathered.flatMap((words) => [...words.subarray(1)])) properties.checkHistory(histories, history);
  }
}
