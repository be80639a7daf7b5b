/*
 * Keeps slow nodes within the `timing` budgets. States don't record which nodes are slow. Instead, a node counts as slow while a message
 * that it has sent or relayed is late, and time can't pass if that takes too many nodes. This covers every run with a fixed set of slow
 * nodes, and those in which another node becomes slow after the late messages have arrived.
 */
import type { TimingFault } from '../environment/allowed-faults.ts';
import type { TransitionSystem } from './transition-system.ts';

/** The messages of a state that only a slow node can keep in flight beyond `time` (ns). */
function lateAfter({ cache, layout, networkFaults }: TransitionSystem, vector: Int32Array, time: number): readonly number[] {
  const { messages, nodes, nodeStates } = cache;
  const late: number[] = [];
  for (let slot = layout.head; slot < vector.length; slot++) {
    const message = vector[slot] as number;
    const onTime = messages.onTime[message] as number;
    if (onTime > time || onTime === messages.latest[message] || messages.mayBeLost[message]) continue;
    const isAwaited =
      nodeStates.isUp(vector[messages.receiver[message] as number] as number) &&
      !networkFaults?.isPaused(vector[layout.faultState] as number, messages.receiverNode(message));
    if (isAwaited && !nodeStates.isByzantine(vector[nodes.indexOf(messages.sender[message] as number)] as number)) late.push(message);
  }
  return late;
}

/** The time in ns at which more nodes would be slow than the budgets allow, unless a message arrives. Infinite if that is after `until`. */
export function slowDeadline(model: TransitionSystem, vector: Int32Array, until: number): number {
  const { cache, faults, layout } = model;
  const { onTime, sender } = cache.messages;
  const late = faults.limitsSlowNodes ? lateAfter(model, vector, until) : [];
  const active = late.length === 0 ? [] : pausesAndSkews(model, vector, vector[layout.faultState] ?? -1);
  for (const message of late.toSorted((a, b) => (onTime[a] as number) - (onTime[b] as number))) {
    const from = sender[message] as number;
    active.push({ kind: 'slow', nodes: [from, ...cache.messages.wayOf(message).relays] });
    if (!faults.allowsTiming(active)) return onTime[message] as number;
  }
  return Number.POSITIVE_INFINITY;
}

/** The wrong clocks among these node states, and the pauses of a fault state (-1 for none). */
export function pausesAndSkews({ cache, networkFaults }: TransitionSystem, states: ArrayLike<number>, faultState: number): TimingFault[] {
  const active: TimingFault[] = [];
  for (const [nodeIndex, node] of cache.nodes.entries()) {
    const offset = cache.nodeStates.nodeClock[states[nodeIndex] ?? -1]?.offset ?? 0;
    if (offset !== 0) active.push({ kind: 'skew', nodes: [node], offset });
    if (faultState >= 0 && networkFaults?.isPaused(faultState, node)) active.push({ kind: 'pause', nodes: [node] });
  }
  return active;
}

/** The messages that slow nodes delay in a run through these states. If `property` has a deadline, the run lasts until then. */
export function lateMessagesIn(model: TransitionSystem, chain: readonly Int32Array[], property: number): readonly number[] {
  const { clock, layout, obligations } = model;
  if (!clock) return [];
  return chain.flatMap((vector, at) => {
    const moment = vector[layout.moment] as number;
    const next = chain[at + 1];
    if (next) return next[layout.moment] === moment ? [] : lateAfter(model, vector, clock.timeOf(moment));
    const missed = obligations?.of(vector[layout.obligations] as number).find((each) => each.property === property);
    return lateAfter(model, vector, missed?.deadline ?? -1);
  });
}
