/*
 * The next-state relation. Its semantics is interleaving: each transition is one atomic step of one node, one fault, or the passing of
 * time. A late or lost message needs no transition of its own, because it is simply a message that has not been delivered yet.
 *
 * `expand` lists all kinds of transition. Their order determines the ids of the states, so a change needs an entry in `step-semantics.ts`.
 */
import { NodeStatus } from '../environment/node-status.ts';
import type { Actions } from '../nodes/actions.ts';
import type { MessageTable } from '../nodes/messages.ts';
import type { NodeStateTable } from '../nodes/node-states.ts';
import type { CallAnswer, OutcomeTable } from '../nodes/outcomes.ts';
import type { StepCache } from '../nodes/step-cache.ts';
import type { StateLayout } from '../states/state-vector.ts';
import type { ByzantineMessages } from './byzantine-messages.ts';
import { CrashSteps } from './crash-steps.ts';
import { FaultSteps } from './fault-steps.ts';
import { InitialStates } from './initial-states.ts';
import { MessageLosses } from './message-losses.ts';
import type { Shortcuts } from './shortcuts.ts';
import { type MessageFilter, StateBuilder } from './state-builder.ts';
import { TimeSteps } from './time-steps.ts';
import { isPlain, type TransitionSystem } from './transition-system.ts';

/** Receives the transitions of a state. `stepOf` decodes their labels. */
export interface SuccessorSink {
  /** The buffer is reused after this call. `isVisible` is false if properties can't tell the successor's nodes from those of its parent. */
  onSuccessor(vector: Int32Array, length: number, label: number, isVisible: boolean): void;
  /** A step failed. After a failed `assert`, its successor is reported as well. */
  onFailure(label: number): void;
}

/** The hooks of the reduction that skips deliveries. */
export interface DeliveryFilter {
  /** Whether to skip the message in this slot of the current state. */
  isAsleep(slot: number): boolean;
  /** Announces the next successor. `delivered` is the slot of its message, or -1. An ordered step commutes with no other step. */
  noteStep(current: Int32Array, nodeIndex: number, delivered: number, isOrdered: boolean): void;
}

export class SuccessorGenerator {
  readonly state: StateBuilder;
  readonly initialStates: InitialStates;
  /** The number of transitions so far, including those that the `DeliveryFilter` skipped. */
  transitions = 0;
  /** If it is set, only the nodes with these indexes take steps. */
  persistentSet: ReadonlySet<number> | null = null;
  shortcuts: Shortcuts | null = null;

  private readonly time: TimeSteps;
  private readonly crashSteps: CrashSteps;
  private readonly faultSteps: FaultSteps;
  private readonly losses: MessageLosses | null;
  private readonly layout: StateLayout;
  private readonly cache: StepCache;
  private readonly actions: Actions;
  private readonly messages: MessageTable;
  private readonly nodeStates: NodeStateTable;
  private readonly outcomes: OutcomeTable;
  private readonly isPlain: boolean;
  /** A Byzantine node that can send anything can also behave honestly, so only written adversaries need to take over during a run. */
  private readonly hasTakeovers: boolean;
  private readonly mayStartLate: boolean;
  /** Whether an action can have more than one cache entry, because the node can crash during it or reads `refusing`. */
  private readonly hasStepVariants: boolean;
  /** The step context of the current state, and its crashed nodes if handlers read `refusing`. */
  private context = 0;
  private crashed: readonly number[] = [];
  /** True while the transitions of a sleeping message are counted but not built. */
  private isOnlyCounting = false;
  /** By message, the memoized result of `mayDuplicate`. */
  private readonly duplicable: boolean[] = [];
  private readonly duplicateBuffer = new Int32Array(1);

  constructor(
    private readonly model: TransitionSystem,
    private readonly sink: SuccessorSink,
    messageFilter: MessageFilter | null = null,
    private readonly deliveryFilter: DeliveryFilter | null = null,
  ) {
    const { cache, faults } = model;
    this.state = new StateBuilder(model, messageFilter);
    this.initialStates = new InitialStates(model, this.state, (length, isVisible) => this.emit(length, 0, isVisible));
    this.time = new TimeSteps(model, this.state);
    this.crashSteps = new CrashSteps(cache, faults);
    this.faultSteps = new FaultSteps(model, this.state, (event) => {
      this.transitions += 1;
      this.emit(this.state.length, 2 * cache.faultOutcome(event, this.state.moment), false);
    });
    this.losses = model.rules && new MessageLosses(model, model.rules, this.state, (length, label) => this.emit(length, label, true));
    this.layout = model.layout;
    this.cache = cache;
    ({ actions: this.actions, messages: this.messages, nodeStates: this.nodeStates, outcomes: this.outcomes } = cache);
    this.isPlain = isPlain(model);
    this.hasTakeovers = faults.maxByzantine > 0 && !model.byzantineActions.includes(cache.actions.byzantine);
    this.mayStartLate = cache.nodes.some((node) => faults.mayPause([node]));
    this.hasStepVariants = model.midStepStatuses.length > 0 || cache.readsRefusing;
  }

  /** Reports all successors of a state to the sink. Below, `left` is a value of `Budgets` and `history` an id of `ClientHistories`. */
  expand(vector: Int32Array, length: number): void {
    const { cache, layout, state } = this;
    const { budgets, byzantineMessages, clock, constraints, faults, networkFaults, rules } = this.model;
    state.enter(vector, length);
    const left = vector[layout.budgets] as number;
    if (left >= budgets.oneEarlyFault) {
      this.countEarlyFault(left);
      return;
    }
    const history = vector[layout.history] as number;
    state.moment = clock ? (vector[layout.moment] as number) : 0;
    state.faultState = networkFaults ? (vector[layout.faultState] as number) : 0;
    if (cache.readsRefusing) this.crashed = state.crashedNodes();
    this.context = cache.contextOf(state.moment, this.crashed);
    if (networkFaults) this.time.findBlocked(networkFaults);

    // An outage and a node's local events are atomic: nothing else is enabled until they are complete.
    if (this.failingZone >= 0) {
      this.continueOutage(left, history);
      return;
    }
    const isMidStep = rules !== null && rules.dueIn(vector, length) > 0;
    this.shortcuts?.enter(isMidStep);
    if (!isMidStep && constraints?.cutOff(vector.subarray(0, length))) return;
    const busy = this.nodeStates.busyIn(vector);
    if (busy >= 0) {
      this.apply(busy, this.actions.local, -1, -1, left, history);
      return;
    }
    if (!isMidStep && this.mayStartLate && this.startLate(left, history)) return;

    this.deliverMessages(left, history, isMidStep);
    this.losses?.expand(isMidStep);
    if (isMidStep) {
      this.faultSteps.partitionMidStep();
      return;
    }
    if (byzantineMessages) this.deliverForgedMessages(byzantineMessages, left, history);
    if (budgets.hasTimeouts(left)) this.fireTimers(left, history);
    for (let call = 0; call < cache.calls.length; call++) this.makeCall(call, left, history);
    if (faults.hasDowntime) this.crashOrRecover(left, history);
    if (this.hasTakeovers) this.takeOver(left, history);
    else if (byzantineMessages) this.faultSteps.restartLiveness();
    if (networkFaults) {
      const statuses = networkFaults.outages > 0 ? cache.nodes.map((_, at) => this.nodeStates.status[vector[at] as number] as number) : [];
      this.faultSteps.injectFaults(networkFaults.transitions(state.faultState, state.now, statuses));
    }
    const later = clock ? this.time.advance(clock) : -1;
    if (later >= 0) this.emit(later, 0, true);
    // Pauses come last, so that a counterexample without a pause is preferred to an equally short one with a pause.
    if (networkFaults?.pauses) this.faultSteps.injectFaults(this.time.pauseTransitions(networkFaults));
    if (clock?.nodeClocks?.mayJump) this.time.forEachClockJump((outcome, at) => this.jumpClock(outcome, at, left, history));
  }

  private emit(length: number, label: number, isVisible: boolean): void {
    // With such rules, a property can change without a change of the nodes.
    const mayBeVisible = this.model.rules?.restrictsOrder === true && label !== 0 && this.failingZone < 0;
    this.sink.onSuccessor(this.state.next, length, label, isVisible || mayBeVisible);
  }

  /** The only transition of an initial state that `InitialStates.build` has delayed. */
  private countEarlyFault(left: number): void {
    const { state } = this;
    const { oneEarlyFault } = this.model.budgets;
    state.copy()[this.layout.budgets] = left - oneEarlyFault;
    this.deliveryFilter?.noteStep(state.current, 0, -1, true);
    this.emit(state.length, 0, left < 2 * oneEarlyFault);
  }

  /** Starts the nodes that were paused before their start. With a clock, the start follows the pause at once, and this returns true. */
  private startLate(left: number, history: number): boolean {
    for (let nodeIndex = 0; nodeIndex < this.layout.nodeCount; nodeIndex++) {
      if (!this.nodeStates.isDelayed(this.stateOf(nodeIndex)) || this.time.isPaused(nodeIndex)) continue;
      this.apply(nodeIndex, this.actions.start, -1, -1, left, history);
      if (this.model.clock) return true;
    }
    return false;
  }

  private deliverMessages(left: number, history: number, onlyDue: boolean): void {
    const { deliveryFilter, messages, state, time } = this;
    const { current, length } = state;
    const { budgets, clock } = this.model;
    const isUrgent = clock !== null && time.hasUrgentStep();
    const hasDuplicateLeft = budgets.mayDuplicate(left);
    for (let slot = this.layout.head, previous = -1; slot < length; slot++) {
      const message = current[slot] as number;
      if (message === previous) continue;
      previous = message;
      const receiver = messages.receiver[message] as number;
      if (!this.isListening(receiver) || (onlyDue && !this.model.rules?.isDue(current, message))) continue;
      if (!this.isPlain && ((isUrgent && messages.isUnderway(message)) || !state.isNextOnChannel(message) || time.mustWait(message)))
        continue;
      const action = this.actions.firstMessage + message;
      this.isOnlyCounting = deliveryFilter?.isAsleep(slot) === true;
      this.apply(receiver, action, slot, -1, left, history);
      if (hasDuplicateLeft && this.mayDuplicate(message)) {
        this.apply(receiver, action, slot, messages.duplicateOf(message), left - budgets.oneDuplicate, history);
      }
    }
    this.isOnlyCounting = false;
  }

  private mayDuplicate(message: number): boolean {
    const { duplicable, messages } = this;
    duplicable[message] ??= messages.duplicateOf(message) !== message && this.model.faults.mayDuplicate(messages.wayOf(message));
    return duplicable[message];
  }

  /** A forged message is never in flight. It can arrive at any time, because the Byzantine node could have sent it at any time. */
  private deliverForgedMessages(forged: ByzantineMessages, left: number, history: number): void {
    const { cache, nodeStates } = this;
    const { nodeCount } = this.layout;
    const seen = forged.signatures ? (this.state.current[this.layout.signatures] as number) : 0;
    const dependsOnContext = cache.clock !== null || cache.readsRefusing;
    for (let from = 0; from < nodeCount; from++) {
      if (nodeStates.status[this.stateOf(from)] !== NodeStatus.byzantine) continue;
      for (let to = 0; to < nodeCount; to++) {
        const receiverState = this.stateOf(to);
        if (!this.isListening(to) || nodeStates.isByzantine(receiverState)) continue;
        if (this.state.now < (this.messages.minimumLatencies?.between(cache.nodes[from] as number, cache.nodes[to] as number) ?? 0))
          continue;
        const isFiltered = forged.signatures !== null && !dependsOnContext;
        for (const message of isFiltered ? forged.effectiveFor(receiverState, from, seen) : forged.between(from, to, seen)) {
          if (dependsOnContext || isFiltered || !cache.ignores(receiverState, message))
            this.apply(to, this.actions.firstMessage + message, -1, -1, left, history);
        }
      }
    }
  }

  /** With a clock, the timers that are due can fire. Without one, every armed timer can. */
  private fireTimers(left: number, history: number): void {
    const { actions } = this;
    const { now } = this.state;
    const { budgets } = this.model;
    for (let nodeIndex = 0; nodeIndex < this.layout.nodeCount; nodeIndex++) {
      if (this.time.isPaused(nodeIndex)) continue;
      for (const timer of this.nodeStates.timers[this.stateOf(nodeIndex)] as readonly number[]) {
        const action = actions.timeoutOf(timer);
        if (actions.dueOf(timer) > now || !budgets.mayFire(left, action)) continue;
        this.apply(nodeIndex, action, -1, -1, budgets.afterTimeout(left, action), history);
      }
    }
  }

  private makeCall(call: number, left: number, history: number): void {
    const { model, state } = this;
    const histories = model.histories.afterAttempt(history, call, state.moment, state.now);
    for (let i = 0; i < histories.length; i++) {
      for (const target of model.callTargets[call] as readonly number[]) {
        const isForged =
          this.nodeStates.status[this.stateOf(target)] === NodeStatus.byzantine && (this.cache.runner.forgedAnswers[call]?.length ?? 0) > 0;
        if (this.isListening(target) || isForged) this.apply(target, this.actions.firstCall + call, -1, -1, left, histories[i] as number);
        if (model.obligations) this.faultSteps.loseCall(call, target, histories[i] as number);
      }
    }
  }

  private crashOrRecover(left: number, history: number): void {
    const { budgets } = this.model;
    const mayCrash = budgets.mayCrash(left);
    for (const { nodeIndex, action } of this.crashSteps.enabledIn(this.state.current)) {
      if (action === this.actions.recover) this.apply(nodeIndex, action, -1, -1, left, history);
      else if (mayCrash) this.apply(nodeIndex, action, -1, -1, left - budgets.oneCrash, history);
    }
  }

  /** A written adversary takes over an honest node. */
  private takeOver(left: number, history: number): void {
    const { cache, model, nodeStates } = this;
    const byzantine = cache.nodes.filter((_, nodeIndex) => nodeStates.isByzantine(this.stateOf(nodeIndex)));
    for (const [nodeIndex, node] of cache.nodes.entries()) {
      const isPaused = this.time.isPaused(nodeIndex) || nodeStates.isDelayed(this.stateOf(nodeIndex));
      if (byzantine.includes(node) || isPaused || !model.faults.mayBeByzantine([...byzantine, node])) continue;
      for (const action of model.byzantineActions) this.apply(nodeIndex, action, -1, -1, left, history);
    }
  }

  /** Crashes the next node of the failing zone. */
  private continueOutage(left: number, history: number): void {
    const { cache, state } = this;
    const zone = cache.system.zones[this.failingZone]?.nodes ?? [];
    const up = cache.nodes.flatMap((node, nodeIndex) =>
      this.nodeStates.isUp(this.stateOf(nodeIndex)) && zone.includes(node) ? [nodeIndex] : [],
    );
    if (up.length <= 1) state.faultState = this.model.networkFaults?.afterOutage(state.faultState) ?? 0;
    this.apply(up[0] as number, this.actions.crash + NodeStatus.crashed, -1, -1, left, history);
  }

  private jumpClock(outcome: number, nodeIndex: number, left: number, history: number): void {
    this.transitions += 1;
    this.build(outcome, nodeIndex, this.actions.pause, -1, -1, left, history);
  }

  private stateOf(nodeIndex: number): number {
    return this.state.current[nodeIndex] as number;
  }

  /** Whether a node can handle a message or a call now. */
  private isListening(nodeIndex: number): boolean {
    const nodeState = this.stateOf(nodeIndex);
    return (
      this.nodeStates.isUp(nodeState) && !(this.mayStartLate && (this.time.isBlocked(nodeIndex) || this.nodeStates.isUnstarted[nodeState]))
    );
  }

  /** The zone that still has nodes to crash, or -1. */
  private get failingZone(): number {
    return this.model.networkFaults?.failingZoneIn(this.state.faultState) ?? -1;
  }

  /**
   * Applies an action to a node, with all of its outcomes. `slot` holds the delivered message, and `duplicate` is the copy that stays in
   * flight; both are -1 if there is none. `left` and `history` already account for the action.
   */
  private apply(nodeIndex: number, action: number, slot: number, duplicate: number, left: number, history: number): void {
    if (this.persistentSet?.has(nodeIndex) === false) return;
    if (this.hasStepVariants) this.applyVariants(nodeIndex, action, slot, duplicate, left, history);
    else this.applyIn(this.context, nodeIndex, action, slot, duplicate, left, history);
  }

  private applyIn(
    context: number,
    nodeIndex: number,
    action: number,
    slot: number,
    duplicate: number,
    left: number,
    history: number,
  ): void {
    const { outcomes } = this;
    for (
      let outcome = this.cache.step(this.stateOf(nodeIndex), action, context);
      outcome !== 0;
      outcome = outcomes.alternativeOf(outcome)
    ) {
      this.transitions += 1;
      if (this.isOnlyCounting || (duplicate < 0 && this.shortcuts?.take(outcome, nodeIndex, slot, left, history))) continue;
      this.build(outcome, nodeIndex, action, slot, duplicate, left, history);
    }
  }

  /** Applies an action in each possible context, and then with a crash in the middle of the step. */
  private applyVariants(nodeIndex: number, action: number, slot: number, duplicate: number, left: number, history: number): void {
    const { actions } = this;
    const { budgets, midStepStatuses } = this.model;
    const contexts = this.crashed.length === 0 ? [this.context] : this.contextsOf(nodeIndex);
    for (const context of contexts) this.applyIn(context, nodeIndex, action, slot, duplicate, left, history);
    if (!budgets.mayCrash(left) || actions.isCrash(action) || (action >= actions.byzantine && action < actions.firstCall)) return;
    for (const status of midStepStatuses) {
      if (!this.crashSteps.allowsMidStep(this.state.current, nodeIndex, status)) continue;
      for (const context of contexts) {
        for (const outcome of this.cache.crashesWithin(this.stateOf(nodeIndex), action, context, status)) {
          this.transitions += 1;
          if (!this.isOnlyCounting)
            this.build(outcome, nodeIndex, actions.crash + status, slot, duplicate, left - budgets.oneCrash, history);
        }
      }
    }
  }

  /** A partition can hide a crash from a node, so there is one context for each set of crashes that the node may see. */
  private contextsOf(nodeIndex: number): readonly number[] {
    const { cache, state } = this;
    const { clock, faults, networkFaults } = this.model;
    const node = cache.nodes[nodeIndex] as number;
    // Without a clock, the network may split at any time.
    const mayBeHidden = (other: number): boolean =>
      clock ? networkFaults?.separates(state.faultState, node, other) === true : faults.hasPartitions;
    // A recovering node is already up when its handler runs.
    const others = this.crashed.filter((other) => other !== node);
    const visibleSets = others.reduce<readonly (readonly number[])[]>(
      (sets, other) => [...sets.map((set) => [...set, other]), ...(mayBeHidden(other) ? sets : [])],
      [[]],
    );
    return visibleSets.map((set) => cache.contextOf(state.moment, set));
  }

  /** Builds and emits the successor for one outcome. */
  private build(outcome: number, nodeIndex: number, action: number, slot: number, duplicate: number, left: number, history: number): void {
    const { layout, nodeStates, outcomes, state } = this;
    const label = 2 * outcome + (duplicate < 0 ? 0 : 1);
    if (outcomes.isFailing(outcome)) {
      this.sink.onFailure(label);
      if (outcomes.isFatal(outcome)) return;
    }
    const before = this.stateOf(nodeIndex);
    const after = outcomes.nextOf(outcome);
    const length = this.buildNodesAndMessages(outcome, nodeIndex, slot, duplicate);
    const { current, next } = state;
    next[layout.budgets] = left;
    const isVisible = after !== before && nodeStates.view[after] !== nodeStates.view[before];
    if (!this.isPlain) {
      // Properties are not checked in the intermediate states of an outage, so its last crash stands for all of them.
      const isInOutage = (this.model.networkFaults?.failingZoneIn(current[layout.faultState] as number) ?? -1) >= 0;
      const isChecked = isInOutage ? this.failingZone < 0 : isVisible;
      this.emit(this.buildOtherSlots(length, outcome, nodeIndex, action, slot, history), label, isChecked);
      return;
    }
    const isAnswering = outcomes.isAnswering(outcome);
    next[layout.history] = isAnswering
      ? this.model.histories.afterReplies(history, outcomes.answers[outcome] as readonly CallAnswer[])
      : history;
    this.deliveryFilter?.noteStep(current, nodeIndex, slot, isAnswering || history !== current[layout.history]);
    this.emit(state.withoutUndeliverable(length), label, isVisible);
  }

  private buildNodesAndMessages(outcome: number, nodeIndex: number, slot: number, duplicate: number): number {
    const { outcomes, state } = this;
    let length = state.withNodeState(nodeIndex, outcomes.nextOf(outcome), slot);
    const count = outcomes.sentCount(outcome);
    if (count > 0) {
      const from = state.hasChannels ? 0 : outcomes.sentFrom(outcome);
      length = state.withSent(length, state.hasChannels ? state.enqueued(outcomes.sentOf(outcome)) : outcomes.allSent, from, from + count);
    }
    if (duplicate < 0) return length;
    this.duplicateBuffer[0] = duplicate;
    return state.withSent(length, this.duplicateBuffer, 0, 1);
  }

  /** The slow path, which also updates FIFO channels, retrying clients, obligations, time and faults. Returns the new length. */
  private buildOtherSlots(merged: number, outcome: number, nodeIndex: number, action: number, slot: number, history: number): number {
    const { actions, layout, nodeStates, outcomes, state, time } = this;
    const { current, next, moment, faultState } = state;
    const { clock, networkFaults, properties } = this.model;
    const node = this.cache.nodes[nodeIndex] as number;
    const delivered = slot < 0 ? -1 : (current[slot] as number);
    const goesDown = nodeStates.isUp(this.stateOf(nodeIndex)) && !nodeStates.isUp(outcomes.nextOf(outcome));
    let length = time.withoutExpired(goesDown ? nodeIndex : -1, delivered, merged);
    if (state.hasChannels) length = state.compactChannels(delivered, length);
    next[layout.history] = this.historyAfter(history, outcomes.answers[outcome] as readonly CallAnswer[], node, goesDown);
    const isFault = action >= actions.crash && action < actions.firstCall && action !== actions.local;
    if (clock) {
      next[layout.moment] = moment;
      next[layout.lastFault] = isFault && properties.countsFromFaults ? moment : (current[layout.lastFault] as number);
    }
    if (networkFaults)
      next[layout.faultState] = goesDown && time.isPaused(nodeIndex) ? networkFaults.resumed(faultState, node) : faultState;
    if (isFault) this.trackCrash(outcome, nodeIndex, action);
    if (layout.signatures >= 0)
      next[layout.signatures] = this.model.byzantineMessages?.signatures?.after(current[layout.signatures] as number, outcome) ?? 0;
    // With a clock, the outcome of a crash in the middle of a step already says exactly which messages left.
    const isExact = clock !== null && outcomes.midStepCrashes.has(outcome);
    state.markLosable(actions.isCrash(action) && !isExact ? nodeIndex : -1, length);
    length = state.withoutUndeliverable(length);
    state.updateObligations(isFault, length);
    return length;
  }

  /** Starts or ends the time that a `for` gives a crashed node. */
  private trackCrash(outcome: number, nodeIndex: number, action: number): void {
    const { layout, nodeStates, state } = this;
    const { cache, clock, networkFaults } = this.model;
    if (!clock || !networkFaults) return;
    const isDown = nodeStates.isCrashed(this.outcomes.nextOf(outcome));
    if (isDown && !this.actions.isCrash(action)) return;
    const faultState = state.next[layout.faultState] as number;
    state.next[layout.faultState] = networkFaults.withCrash(faultState, cache.nodes[nodeIndex] as number, isDown, state.now, clock.end);
  }

  /** The client history after a node's answers. If the node crashes, its answers in flight may be lost. */
  private historyAfter(history: number, answers: readonly CallAnswer[], node: number, goesDown: boolean): number {
    const { faults, histories, networkFaults } = this.model;
    const answered = answers.length > 0 ? histories.afterReplies(history, answers) : history;
    if (!histories.retries || (answers.length === 0 && !goesDown)) return answered;
    const { faultState, now } = this.state;
    const clients = answers.map(({ call }) => this.cache.calls[call]?.client ?? -1);
    const mayBeLost = clients.some(
      (client) => faults.mayBeLost(faults.ways.find(node, client)) || networkFaults?.losesClientMessage(faultState, node, client),
    );
    const sent = histories.answersSent(answered, answers, node, now, mayBeLost);
    return goesDown ? histories.answersLost(sent, node, now) : sent;
  }
}
