import { NodeStatus } from '../environment/node-status.ts';
import type { StateBuilder } from './state-builder.ts';
import { allowsClocks } from './time-steps.ts';
import type { TransitionSystem } from './transition-system.ts';

/** A startup is a list of outcomes: the first step of each node, followed by the choice of omitting nodes if the model has any. */
export interface StartupVisitor {
  /** Ends the enumeration early. */
  isDone?(): boolean;
  /** Called for each prefix of a startup, including prefixes whose last step fails. */
  onStep?(prefix: readonly number[]): void;
  onStartup(startup: readonly number[]): void;
}

/** The initial states. Nodes start one after the other, with every outcome of their random choices, unless a fault comes first. */
export class InitialStates {
  constructor(
    private readonly model: TransitionSystem,
    private readonly state: StateBuilder,
    /** Receives each state that `build` leaves in `state.next`. */
    private readonly emit: (length: number, isVisible: boolean) => void,
  ) {}

  forEachStartup(visitor: StartupVisitor, prefix: readonly number[] = []): void {
    const { cache, layout, networkFaults, startFaults } = this.model;
    if (visitor.isDone?.()) return;
    if (prefix.length === layout.nodeCount + (networkFaults?.initialEvents.length ? 1 : 0)) {
      visitor.onStartup(prefix);
      return;
    }
    const isLast = prefix.length === layout.nodeCount;
    for (const outcome of isLast ? this.omissions() : this.firstSteps(prefix)) {
      const longer = [...prefix, outcome];
      if (!isLast && (startFaults.costsOf(longer).length === 0 || !this.allowsClocks(longer, -1))) continue;
      visitor.onStep?.(longer);
      if (!cache.outcomes.isFatal(outcome)) this.forEachStartup(visitor, longer);
    }
  }

  private *omissions(): Generator<number> {
    for (const event of this.model.networkFaults?.initialEvents ?? []) yield this.model.cache.faultOutcome(event, 0);
  }

  private allowsClocks(starts: readonly number[], faultState: number): boolean {
    const { cache, clock } = this.model;
    return (
      !clock?.nodeClocks ||
      allowsClocks(
        this.model,
        starts.map((start) => cache.outcomes.nextOf(start)),
        faultState,
      )
    );
  }

  private *outcomesOf(state: number, action: number, context: number): Generator<number> {
    const { cache } = this.model;
    for (let outcome = cache.step(state, action, context); outcome !== 0; outcome = cache.outcomes.alternativeOf(outcome)) yield outcome;
  }

  /** The next node starts, turns out to be Byzantine, crashes during its start or before it, or is paused before it. */
  private *firstSteps(prefix: readonly number[]): Generator<number> {
    const { byzantineActions, cache, faults, midStepStatuses, startFaults } = this.model;
    const { actions, nodes, nodeStates, outcomes } = cache;
    const nodeIndex = prefix.length;
    const initial = nodeStates.initial(nodeIndex);
    if (!faults.mayStopReceiving && !startFaults.mayBePaused(prefix)) return yield* this.outcomesOf(initial, actions.start, 0);
    const byzantine = nodes.filter((_, at) => at < nodeIndex && nodeStates.isByzantine(outcomes.nextOf(prefix[at] as number)));
    const firstActions = [actions.start, ...(faults.mayBeByzantine([...byzantine, nodes[nodeIndex] as number]) ? byzantineActions : [])];
    const contexts = startFaults.crashedSetsAt(nodeIndex).map((crashed) => cache.contextOf(0, crashed));
    for (const action of firstActions) {
      // The clock of a node that makes up its messages doesn't matter.
      if (action === actions.byzantine && cache.clock?.nodeClocks) yield* contexts.map((context) => cache.step(initial, action, context));
      else for (const context of contexts) yield* this.outcomesOf(initial, action, context);
    }
    const statuses = nodes.map((_, at) => outcomes.midStepCrashes.get(prefix[at] ?? 0) ?? NodeStatus.up);
    const hasCrashLeft = prefix.filter((outcome) => outcomes.midStepCrashes.has(outcome)).length < faults.crashes;
    for (const status of hasCrashLeft ? midStepStatuses : []) {
      if (!faults.allows(statuses.with(nodeIndex, status), nodeIndex)) continue;
      for (const context of contexts) yield* cache.crashesWithin(initial, actions.start, context, status);
    }
    const early = [
      ...(startFaults.mayBeDown(nodeIndex) ? [actions.crash + NodeStatus.crashed] : []),
      ...(startFaults.mayBePaused(prefix) ? [actions.pause] : []),
    ];
    for (const action of early) {
      // A later start computes the initial values again, so only the outcomes with different clocks matter.
      const all = [...this.outcomesOf(initial, action, cache.contextOf(0, []))];
      yield* cache.clock?.nodeClocks ? all : all.slice(0, 1);
    }
  }

  /**
   * Emits the states after a startup. With `countsEarlyFaults`, each fault before a start delays the state by one level of the search, as
   * any other fault would, so that the first counterexample is still a shortest one.
   */
  build(startup: readonly number[], countsEarlyFaults = true): void {
    const { budgets, cache, clock, layout, networkFaults, startFaults } = this.model;
    const starts = startup.slice(0, layout.nodeCount);
    const early = countsEarlyFaults ? starts.filter((start) => cache.nodeStates.isUnstarted[cache.outcomes.nextOf(start)]).length : 0;
    for (const { crashes, outages } of startFaults.costsOf(starts)) {
      let faultStates = [networkFaults?.initial(cache.outcomes.faultEvents.get(startup[layout.nodeCount] ?? 0), outages) ?? 0];
      // Without a clock, a pause has no length that the state would need to record.
      if (clock && networkFaults) {
        for (const node of startFaults.pausedIn(starts)) {
          faultStates = faultStates.flatMap((id) => networkFaults.pauseTransitions(id, node, 0, clock.end).map(({ next }) => next));
        }
        const crashed = cache.nodes.filter((_, at) => cache.nodeStates.isCrashed(cache.outcomes.nextOf(starts[at] as number)));
        for (const node of crashed) faultStates = faultStates.map((id) => networkFaults.withCrash(id, node, true, 0, clock.end));
      }
      const left = budgets.initial - crashes * budgets.oneCrash + early * budgets.oneEarlyFault;
      for (const faultState of faultStates) if (this.allowsClocks(starts, faultState)) this.buildOne(starts, left, faultState);
    }
  }

  private buildOne(starts: readonly number[], left: number, faultState: number): void {
    const { state } = this;
    const { budgets, cache, layout, networkFaults } = this.model;
    const { outcomes } = cache;
    state.moment = 0;
    state.faultState = faultState;
    state.reserve(layout.head);
    const next = state.next.fill(0, 0, layout.head);
    for (let nodeIndex = 0; nodeIndex < starts.length; nodeIndex++) next[nodeIndex] = outcomes.nextOf(starts[nodeIndex] as number);
    next[layout.budgets] = left;
    if (networkFaults) next[layout.faultState] = faultState;
    const signatures = this.model.byzantineMessages?.signatures;
    if (signatures) next[layout.signatures] = signatures.initial(starts);
    let length = layout.head;
    for (const start of starts) {
      const from = outcomes.sentFrom(start);
      const count = outcomes.sentCount(start);
      if (count > 0) length = state.withSent(length, outcomes.allSent, from, from + count);
    }
    if (state.hasChannels) length = state.compactChannels(-1, length);
    state.markLosable(-1, length);
    length = state.withoutUndeliverable(length);
    state.updateObligations(true, length);
    this.emit(length, left < budgets.oneEarlyFault);
  }
}
