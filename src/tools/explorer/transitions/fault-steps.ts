import type { CallHandle } from '../../../compiler/program.ts';
import type { FaultEvent, FaultTransition } from '../environment/network-faults.ts';
import type { StateBuilder } from './state-builder.ts';
import type { TransitionSystem } from './transition-system.ts';

/** The faults that run no handler, and leave every node state as it is. */
export class FaultSteps {
  constructor(
    private readonly model: TransitionSystem,
    private readonly state: StateBuilder,
    /** Receives each successor, which is in `state.next` and has the length of the current state. */
    private readonly emit: (event: FaultEvent) => void,
  ) {}

  /** Partitions, outages and pauses begin or end. */
  injectFaults(transitions: readonly FaultTransition[]): void {
    const { state } = this;
    const { histories, layout, properties } = this.model;
    const { faultState, length, moment } = state;
    for (const transition of transitions) {
      const next = state.copy();
      state.faultState = transition.next;
      next[layout.faultState] = transition.next;
      if (properties.countsFromFaults) next[layout.lastFault] = moment;
      if (transition.event.kind === 'partition')
        next[layout.history] = histories.answersLost(next[layout.history] as number, -1, state.now);
      state.markLosable(-1, length);
      state.updateObligations(true, length);
      this.emit(transition.event);
    }
    state.faultState = faultState;
  }

  /**
   * A partition in the middle of an atomic step has the same effect as one just before it. Nothing comes before the nodes' starts, so
   * these transitions are needed if a start sends an instant message.
   */
  partitionMidStep(): void {
    const { cache, networkFaults, rules } = this.model;
    if (!networkFaults?.partitions) return;
    const { outcomes } = cache;
    if (![...outcomes.initialSteps].some((start) => outcomes.sentOf(start).some((message) => rules?.isInstant(message)))) return;
    this.injectFaults(networkFaults.transitions(this.state.faultState, 0, []).filter(({ event }) => event.kind === 'partition'));
  }

  /** A call that never reaches its node. Only liveness needs this transition, because fairness would otherwise force the call to arrive. */
  loseCall(call: number, target: number, history: number): void {
    const { state } = this;
    const { cache, faults, layout, networkFaults } = this.model;
    const { client, operation, deployment } = cache.calls[call] as CallHandle;
    const node = cache.nodes[target] as number;
    const isDown = [target, cache.nodes.indexOf(client)].some((end) => end >= 0 && !cache.nodeStates.isUp(state.current[end] as number));
    const way = faults.ways.find(client, node);
    const isLost = faults.mayBeLost(way) || faults.mayFailUnseen(client) || state.relaysMayLose(state.current, way, -1);
    // A call is never in flight, so a relay that would crash while forwarding it is modeled as having crashed before.
    const isRelayDown = way.relays.some((relay) => state.crashedNodes().includes(relay));
    if (!isDown && !isLost && !isRelayDown && !networkFaults?.losesClientMessage(state.faultState, client, node)) return;
    state.copy()[layout.history] = history;
    const name = cache.programs[deployment ?? 0]?.operations[operation]?.name ?? '';
    this.emit({ kind: 'lost call', client, node, operation: name });
  }

  /**
   * A node that is Byzantine from the start also stands for one that turns Byzantine now, except that liveness counts from the last fault.
   * That matters only if an `eventually` has been met and is false again.
   */
  restartLiveness(): void {
    const { state } = this;
    const { cache, layout, obligations } = this.model;
    if (!obligations) return;
    const node = cache.nodes.find((_, nodeIndex) => cache.nodeStates.isByzantine(state.current[nodeIndex] as number));
    if (node === undefined) return;
    const open = obligations.of(state.current[layout.obligations] as number);
    const next = state.copy();
    state.updateObligations(true, state.length);
    if (obligations.of(next[layout.obligations] as number).every(({ key }) => open.some((each) => each.key === key))) return;
    if (this.model.clock && this.model.properties.countsFromFaults) next[layout.lastFault] = state.moment;
    this.emit({ kind: 'byzantine', node });
  }
}
