/*
 * Memoizes the steps of single nodes.
 *
 * Running a handler is slow, and a search needs millions of transitions. But a handler reads and writes only its own node, so a step is a
 * function of the node's state and of the action, whatever state the other nodes are in. The cache interns node states and messages as
 * small integers and runs each step once. From then on, a transition is a table lookup: 563,351 states of Paxos take about 2,000 handler
 * runs. Interning the components of a state is the idea of SPIN's collapse compression.
 */
import { grown } from '../../../base/grown.ts';
import { type CallHandle, type Program, RuntimeFailure } from '../../../compiler/program.ts';
import { Links } from '../../../execution/simulator/network/links.ts';
import type { System } from '../../../language/model/system.ts';
import type { AllowedFaults } from '../environment/allowed-faults.ts';
import { CannotExplore } from '../environment/cannot-explore.ts';
import type { Clock } from '../environment/clock.ts';
import { membersOf } from '../environment/explored-code.ts';
import type { FaultEvent } from '../environment/network-faults.ts';
import type { NodeClock } from '../environment/node-clocks.ts';
import { NodeStatus } from '../environment/node-status.ts';
import type { Interner } from '../states/interner.ts';
import { Actions } from './actions.ts';
import { HandlerRunner } from './handler-runner.ts';
import { failureOf } from './host.ts';
import type { LocalQueue } from './local-queue.ts';
import { MessageTable, type UnreadParts } from './messages.ts';
import { NodeStateTable } from './node-states.ts';
import { OutcomeTable } from './outcomes.ts';

export interface CachedStep {
  readonly state: number;
  readonly action: number;
  /** The first of its outcomes. */
  readonly first: number;
}

/** Everything outside a node that its handlers can read. */
interface StepContext {
  readonly moment: number;
  readonly crashed: readonly number[];
}

/** The data that neither handlers nor properties read, by deployment and then by variable or by kind of message. */
export interface UnreadData {
  readonly variables: readonly (readonly boolean[])[];
  readonly messages: readonly (readonly (UnreadParts | null)[])[];
}

/** Thrown when the cache exceeds `maxSize`. */
export class StepCacheFull extends Error {}

const emptyRow = new Int32Array(0);

export class StepCache {
  /** The nodes of the system that run a protocol, ascending. A position in this list is called a node index. */
  readonly nodes: readonly number[];
  readonly actions: Actions;
  readonly messages: MessageTable;
  readonly nodeStates: NodeStateTable;
  readonly outcomes = new OutcomeTable();
  readonly runner: HandlerRunner;
  /** All cached steps, in the order in which they were first needed. */
  readonly entries: CachedStep[] = [];
  /** The limit on `size`. The limit on states is not enough, because a single state of a thousand nodes has a million steps. */
  maxSize = Number.POSITIVE_INFINITY;
  /** Without a clock, restarting a timer changes no state. Liveness still needs to know of it, because it can keep the timer from firing. */
  tracksRestarts = false;

  /** By node state and then by column: the first outcome, or 0. Without contexts, the column is the action. */
  private readonly rows: Int32Array[] = [];
  /** With contexts, each pair of a context and an action gets a column. These two tables map in both directions. */
  private readonly columns: Int32Array[] = [];
  private readonly columnKeys: { readonly action: number; readonly context: number }[] = [];
  private readonly hasContexts: boolean;
  private readonly contexts: StepContext[] = [];
  private readonly contextIds = new Map<string, number>();
  private readonly midStepCrashes = new Map<string, readonly number[]>();
  private readonly jumps = new Map<string, readonly number[]>();
  private readonly faultOutcomes = new Map<string, number>();

  /** `reads`: see `NodeStateTable`. */
  constructor(
    readonly system: System,
    readonly programs: readonly Program[],
    readonly calls: readonly CallHandle[],
    reads: readonly number[],
    private readonly interner: Interner,
    readonly clock: Clock | null,
    faults: AllowedFaults,
    /** Whether handlers read `refusing`. Then a step also depends on which nodes are down. */
    readonly readsRefusing: boolean,
  ) {
    const links = new Links(system);
    this.nodes = membersOf(system);
    this.hasContexts = clock !== null || readsRefusing;
    this.actions = new Actions(programs, system.adversaries.length, calls.length);
    this.messages = new MessageTable(system, programs, this.nodes, interner, clock, faults);
    this.runner = new HandlerRunner(system, programs, calls, this.actions, this.messages, links, clock);
    this.nodeStates = new NodeStateTable(system, programs, this.nodes, reads, interner, this.runner);
  }

  get size(): number {
    return this.nodeStates.count + this.messages.count + this.outcomes.count;
  }

  /** The node of the system that takes the step. */
  nodeOf(outcome: number): number {
    return this.nodeStates.nodeOf(this.outcomes.nextOf(outcome));
  }

  /** The first outcome of an action in a node state; `OutcomeTable.alternativeOf` leads to the others. `context` is from `contextOf`. */
  step(state: number, action: number, context: number): number {
    const canonical = this.canonicalAction(action);
    const column = this.hasContexts ? this.columnOf(canonical, context) : canonical;
    const row = this.rows[state] ?? emptyRow;
    const known = column < row.length ? (row[column] as number) : 0;
    return known !== 0 ? known : this.fill(state, column);
  }

  /** The id of a `StepContext`. Unless handlers read `refusing`, it is the moment itself. */
  contextOf(moment: number, crashed: readonly number[]): number {
    if (!this.readsRefusing) return moment;
    const key = `${moment} ${crashed}`;
    let id = this.contextIds.get(key);
    if (id === undefined) {
      this.interner.admit();
      id = this.contexts.push({ moment, crashed }) - 1;
      this.contextIds.set(key, id);
    }
    return id;
  }

  /** An outcome that stands for a fault event in a trace. It changes no node. */
  faultOutcome(event: FaultEvent, moment: number): number {
    const key = `${moment} ${JSON.stringify(event)}`;
    const known = this.faultOutcomes.get(key);
    if (known !== undefined) return known;
    this.interner.admit();
    const noEffects = { next: this.nodeStates.initial(0), emitted: emptyRow, sent: emptyRow, answers: [], failure: null, sends: 0 };
    const outcome = this.outcomes.add(noEffects, null, this.actions.pause, moment);
    this.faultOutcomes.set(key, outcome);
    this.outcomes.faultEvents.set(outcome, event);
    return outcome;
  }

  /** The outcomes in which the clock of a node jumps. They run no handler, and appear in traces as fault events. */
  clockJumps(state: number, moment: number): readonly number[] {
    const { nodeStates, outcomes } = this;
    const [node, before] = [nodeStates.nodeOf(state), nodeStates.nodeClock[state] as NodeClock];
    const clocks = this.clock?.nodeClocks?.afterJump(node, before) ?? [];
    if (clocks.length === 0 || nodeStates.status[state] === NodeStatus.byzantine) return [];
    const key = `${state} ${moment}`;
    const known = this.jumps.get(key);
    if (known) return known;
    this.interner.admit();
    const found = clocks.map((after) => {
      const effects = { next: nodeStates.withClock(state, after), emitted: emptyRow, sent: emptyRow, answers: [], failure: null, sends: 0 };
      const outcome = outcomes.add(effects, null, this.actions.pause, moment);
      outcomes.faultEvents.set(outcome, { kind: 'skew', node, offset: after.offset - before.offset });
      return outcome;
    });
    this.jumps.set(key, found);
    return found;
  }

  /** From now on, node states and messages that differ only in unread data are merged. Returns whether that made the cache start empty. */
  mergeUnread({ variables, messages }: UnreadData): boolean {
    const mergesStates = variables.flat().includes(true);
    if (mergesStates) this.nodeStates.mergeUnread(variables);
    if (!this.messages.mergeUnread(messages) && !mergesStates) return false;
    this.truncate(0);
    return true;
  }

  /** Drops all entries but the first `count`, such as those that were run only to test a symmetry that turned out to be false. */
  truncate(count: number): void {
    for (const { state, action } of this.entries.splice(count)) this.rows[state]?.fill(0, action, action + 1);
    this.midStepCrashes.clear();
  }

  /** Whether delivering a message in this node state would have no effect. The delivery is hypothetical, so it is not cached. */
  ignores(state: number, message: number): boolean {
    if (!this.nodeStates.isUp(state) || this.nodeStates.isUnstarted[state]) return true;
    const action = this.actions.firstMessage + this.messages.contentOf(message);
    const row = this.rows[state] ?? emptyRow;
    const known = action < row.length ? (row[action] as number) : 0;
    return known === 0 ? this.probe(state, action) : this.outcomes.areNoOps(known, state) && !this.outcomes.restarts.has(known);
  }

  /**
   * The outcomes in which the node crashes into `status` after some of the step's sends and syncs. Most such crashes are equivalent
   * to a crash after the whole step whose last messages are lost. This returns only the others, which miss a `sync` or local events.
   */
  crashesWithin(state: number, anyAction: number, context: number, status: number): readonly number[] {
    const action = this.canonicalAction(anyAction);
    const key = `${state} ${action} ${context} ${status}`;
    const known = this.midStepCrashes.get(key);
    if (known) return known;
    this.interner.admit();
    const { choices, effects } = this.runner;
    const found: number[] = [];
    this.midStepCrashes.set(key, found);
    for (let isCut = true; isCut;) {
      effects.crashPoint = effects.crashPoint === Number.POSITIVE_INFINITY ? 1 : effects.crashPoint + 1;
      isCut = false;
      choices.reset();
      do {
        choices.begin();
        const outcome = this.runAndCrash(state, action, context, status);
        isCut ||= effects.isCut;
        if (outcome !== 0) found.push(outcome);
      } while (choices.next());
    }
    effects.crashPoint = Number.POSITIVE_INFINITY;
    for (const first of found) this.entries.push({ state, action, first });
    return found;
  }

  private canonicalAction(action: number): number {
    const { firstMessage } = this.actions;
    return action < firstMessage ? action : firstMessage + this.messages.contentOf(action - firstMessage);
  }

  private columnOf(action: number, context: number): number {
    let row = this.columns[context];
    if (row === undefined || action >= row.length) {
      row = grown(row ?? emptyRow, Math.max(action + 32, 2 * (row?.length ?? 0)), -1);
      this.columns[context] = row;
    }
    if ((row[action] as number) < 0) row[action] = this.columnKeys.push({ action, context }) - 1;
    return row[action] as number;
  }

  /** Handles a cache miss: runs the step once for each combination of its random choices. */
  private fill(state: number, column: number): number {
    if (this.size > this.maxSize) throw new StepCacheFull();
    this.interner.admit();
    const { choices } = this.runner;
    const { action, context } = (this.hasContexts && this.columnKeys[column]) || { action: column, context: 0 };
    let first = 0;
    let last = 0;
    choices.reset();
    do {
      choices.begin();
      const outcome = this.run(state, action, context, first);
      if (outcome === 0) continue;
      if (first === 0) first = outcome;
      else this.outcomes.setAlternative(last, outcome);
      last = outcome;
    } while (choices.next());
    let row = this.rows[state] ?? emptyRow;
    if (column >= row.length) {
      row = grown(row, Math.max(column + 16, this.actions.firstMessage + 32, row.length * 2));
      this.rows[state] = row;
    }
    row[column] = first;
    this.entries.push({ state, action: column, first });
    return first;
  }

  /** Runs a step with the current choices. Returns the new outcome, or 0 if the list from `first` already has an equal one. */
  private run(state: number, action: number, context: number, first: number): number {
    const { actions, nodeStates, outcomes, runner } = this;
    const { choices, effects } = runner;
    const moment = this.enterContext(context);
    const nodeIndex = nodeStates.nodeIndex[state] as number;
    const node = nodeStates.nodeOf(state);
    const isInitial = state === nodeStates.initial(nodeIndex);
    const before = nodeStates.behavior[state] as number;
    const behavior = action > actions.byzantine && action < actions.firstCall ? action - actions.byzantine : before;
    const isTakeover = behavior !== before && !isInitial;
    const instances = behavior === before ? nodeStates.load(state) : runner.instancesOf(node, behavior);
    this.beginStep(state);
    let status = nodeStates.status[state] as number;
    try {
      if (isTakeover) runner.takeOver(node, nodeStates.load(state), behavior, status === NodeStatus.up);
      else status = runner.run(instances, behavior, this.handlerOf(state, action), status);
    } catch (error) {
      effects.failure = failureOf(error, runner.deploymentOf(action));
    }
    if (choices.unsupported !== null) throw new CannotExplore(choices.unsupported);
    const staysUnstarted =
      (isInitial || nodeStates.isUnstarted[state]) && (isTakeover || action === actions.pause || actions.isCrash(action));
    const next = nodeStates.intern(nodeIndex, status, behavior, staysUnstarted ? 'unstarted' : 'started');
    const emitted = this.messages.inSendOrder(effects.sent);
    const sent = this.representativesOf(emitted);
    const answers = effects.answers.map(({ call, value }) => ({ call: call.id, value }));
    const { failure, sends, syncs } = effects;
    if (answers.length === 0 && failure === null) {
      for (let known = first; known !== 0; known = outcomes.alternativeOf(known)) {
        const isSame = outcomes.nextOf(known) === next && !outcomes.isFailing(known) && !outcomes.isAnswering(known);
        if (!isSame || !areEqual(outcomes.sentOf(known), sent)) continue;
        this.noteRestarts(known, action);
        return 0;
      }
    }
    const draws = status === NodeStatus.byzantine ? null : choices.draws;
    return this.annotate(outcomes.add({ next, emitted, sent, answers, failure, sends, syncs }, draws, action, moment), state, action);
  }

  /** Runs a step that is cut off at `StepEffects.crashPoint`. Returns 0 unless `crashesWithin` needs the outcome. */
  private runAndCrash(state: number, action: number, context: number, status: number): number {
    const { nodeStates, outcomes, runner } = this;
    const { effects } = runner;
    const moment = this.enterContext(context);
    const behavior = nodeStates.behavior[state] as number;
    const instances = nodeStates.load(state);
    this.beginStep(state);
    try {
      runner.run(instances, behavior, this.handlerOf(state, action), NodeStatus.up);
    } catch (error) {
      // The same step without the crash reports this error.
      if (error instanceof RuntimeFailure) return 0;
      throw error;
    }
    const { isCut, sends, syncs, endsAtSync, missesSync } = effects;
    const losesQueue = effects.localQueue.queue.length > 0;
    // A crash that keeps unsynced writes treats the handler's writes as atomic, so a `sync` is no crash point for it.
    if (!isCut || !(status === NodeStatus.lostUnsynced ? missesSync || losesQueue : losesQueue && !endsAtSync)) return 0;
    const answers = effects.answers.map(({ call, value }) => ({ call: call.id, value }));
    const emitted = this.messages.inSendOrder(effects.sent);
    // The handler ran to its end, but its later sends and syncs were suppressed, so the crash can be applied now.
    runner.run(instances, 0, this.actions.crash + status, NodeStatus.up);
    const next = nodeStates.intern(nodeStates.nodeIndex[state] as number, status, behavior);
    const outcome = outcomes.add(
      { next, emitted, sent: this.representativesOf(emitted), answers, failure: null, sends, syncs },
      runner.choices.draws,
      action,
      moment,
    );
    outcomes.midStepCrashes.set(outcome, status);
    if (endsAtSync) outcomes.endsAtSync.add(outcome);
    return this.annotate(outcome, state, action);
  }

  private representativesOf(emitted: Int32Array): Int32Array {
    return emitted.length === 0 ? emitted : emitted.map((message) => this.messages.representativeOf(message)).sort();
  }

  /** Whether a delivery has no effect, whatever its random choices are. */
  private probe(state: number, action: number): boolean {
    const { messages, nodeStates, runner } = this;
    const { choices, effects } = runner;
    choices.reset();
    messages.isProbing = true;
    try {
      do {
        choices.begin();
        this.beginStep(state);
        runner.run(nodeStates.load(state), nodeStates.behavior[state] as number, action, NodeStatus.up);
        if (choices.unsupported !== null || effects.failure !== null || effects.sent.length > 0 || effects.answers.length > 0) return false;
        if (!nodeStates.isUnchanged(state) || (this.tracksRestarts && effects.started.length > 0)) return false;
      } while (choices.next());
      return true;
    } catch (error) {
      if (error instanceof RuntimeFailure || error instanceof CannotExplore) return false;
      throw error;
    } finally {
      messages.isProbing = false;
      choices.unsupported = null;
    }
  }

  private noteRestarts(outcome: number, action: number): void {
    if (!this.tracksRestarts) return;
    const { restarts } = this.outcomes;
    const timers = this.runner.effects.started.filter((timer) => timer !== action);
    if (timers.length > 0) restarts.set(outcome, [...new Set([...(restarts.get(outcome) ?? []), ...timers])]);
  }

  /** Records the details that only fairness, traces and reports need. */
  private annotate(outcome: number, state: number, action: number): number {
    const { nodeStates, outcomes, runner } = this;
    this.noteRestarts(outcome, action);
    if (runner.effects.crashed.length > 0) outcomes.refusing.set(outcome, runner.effects.crashed);
    if (action === this.actions.local) outcomes.localSteps.set(outcome, runner.localStep);
    if (state === nodeStates.initial(nodeStates.nodeIndex[state] as number)) outcomes.initialSteps.add(outcome);
    return outcome;
  }

  /** Sets the values of `now` and `refusing` for the handlers, and returns the moment. */
  private enterContext(context: number): number {
    const { moment, crashed } = this.readsRefusing ? (this.contexts[context] as StepContext) : { moment: context, crashed: [] };
    if (this.clock) this.clock.now = this.clock.timeOf(moment);
    this.runner.effects.crashed = crashed;
    return moment;
  }

  private beginStep(state: number): void {
    const { nodeStates, runner } = this;
    runner.begin(nodeStates.timers[state] as readonly number[], nodeStates.localQueue[state] as LocalQueue);
    const clocks = this.clock?.nodeClocks;
    if (!clocks) return;
    // The first step of a node chooses its clock, because `on start` already depends on it.
    runner.effects.nodeClock =
      state === nodeStates.initial(nodeStates.nodeIndex[state] as number)
        ? runner.choices.pickFirst(clocks.initial(nodeStates.nodeOf(state)))
        : (nodeStates.nodeClock[state] as NodeClock);
  }

  /** A node that never started runs `on start` when it recovers. */
  private handlerOf(state: number, action: number): number {
    return action === this.actions.recover && this.nodeStates.isUnstarted[state] ? this.actions.start : action;
  }
}

function areEqual(a: Int32Array, b: Int32Array): boolean {
  return a.length === b.length && a.every((value, i) => value === b[i]);
}
