/*
 * Partial-order reduction with persistent sets (Godefroid, Partial-Order Methods for the Verification of Concurrent Systems, 1996, chapter
 * 4). Unlike sleep sets, they remove states. If no other node can give a set of nodes anything new to do before one of them takes a step,
 * the search tries only the steps of that set, and postpones all others.
 *
 * Take any run from such a state. If it has a step of the set, the first one can be moved to the front, and the run still ends in the same
 * state. If it has none, a key step of the set can be put in front of it: one that no property can see. So the search still reaches every
 * view, every history and every step of a node, which means that verdicts and coverage stay the same. Its runs may be longer, though.
 *
 * A key step must also make progress, or the search could go around a cycle and ignore the other nodes forever. It must move its node to a
 * state with a higher id, or keep the state and send only messages with higher ids than the one that it consumes. No cycle consists of
 * such steps. Unlike the usual cycle provisos, this one needs no lookup in the state set, so it gives the same result on every worker.
 *
 * Who sends to whom is taken from the step cache and checked against each new step. The check is complete: up to the first step that
 * contradicts it the reduction is sound, so the search reaches that step.
 */
import type { CachedStep } from '../nodes/step-cache.ts';
import { StateBuilder } from '../transitions/state-builder.ts';
import type { TransitionSystem } from '../transitions/transition-system.ts';
import type { Symmetry } from './symmetry.ts';

export class PersistentSets {
  isRefuted = false;
  /** The numbers of states that this worker has expanded, and of those in which it postponed a delivery. */
  expanded = 0;
  reduced = 0;
  /** By node index, the nodes that were known to send to it when the pass began. */
  private readonly senders: readonly Set<number>[];
  private readonly state: StateBuilder;
  /** By node index, the messages that it can receive in the current state. */
  private deliverable: (number[] | undefined)[] = [];
  /** The FIFO channels with a message that can't be lost. Whatever is sent on them now has to wait behind that message. */
  private readonly occupied = new Set<number>();
  private validated = 0;

  private constructor(
    private readonly model: TransitionSystem,
    private readonly symmetry: Symmetry | null,
  ) {
    this.state = new StateBuilder(model, null);
    this.senders = model.cache.nodes.map(() => new Set());
    this.forEachNewSend((from, to) => this.senders[to]?.add(from));
  }

  /** Null for a model in which nodes affect each other in other ways than by messages, or in which the order of steps matters. */
  static of(model: TransitionSystem, symmetry: Symmetry | null): PersistentSets | null {
    const { cache, clock, faults, networkFaults, obligations } = model;
    const isCoupled = clock || networkFaults || faults.maxByzantine > 0 || cache.runner.dispatcher.isUsed || cache.readsRefusing;
    return isCoupled || obligations || model.rules || model.start ? null : new PersistentSets(model, symmetry);
  }

  /** Checks that the new steps of the cache send only to the expected nodes. */
  validate(): void {
    this.forEachNewSend((from, to) => {
      this.isRefuted ||= !this.senders[to]?.has(from);
    });
  }

  /** The indexes of the nodes whose steps are enough in this state, or null if all steps must be tried. */
  select(vector: Int32Array, length: number): ReadonlySet<number> | null {
    this.expanded += 1;
    if (this.mayHaveFault(vector)) return null;
    const receivers = this.findDeliverable(vector, length);
    let best: ReadonlySet<number> | null = null;
    let fewest = receivers.length;
    for (let i = 0; i < receivers.length && fewest > 1; i++) {
      const nodes = this.closureOf(receivers[i] as number, fewest);
      if (!nodes || !this.isSufficient(nodes)) continue;
      best = nodes;
      fewest = receivers.filter((nodeIndex) => nodes.has(nodeIndex)).length;
    }
    if (best) this.reduced += 1;
    return best;
  }

  /** Crashes, recoveries and late starts are visible, and they change what happens to the messages of other nodes. */
  private mayHaveFault(vector: Int32Array): boolean {
    const { budgets, cache, faults, layout } = this.model;
    const left = vector[layout.budgets] as number;
    if (budgets.mayCrash(left) || left >= budgets.oneEarlyFault) return true;
    return cache.nodes.some((_, nodeIndex) => {
      const state = vector[nodeIndex] as number;
      return cache.nodeStates.isUp(state) ? cache.nodeStates.isUnstarted[state] : faults.recovers(nodeIndex);
    });
  }

  /** Fills `deliverable` and `occupied`, and returns the nodes that can receive a message, ascending. */
  private findDeliverable(vector: Int32Array, length: number): readonly number[] {
    const { cache, layout } = this.model;
    const { channel, mayBeLost, receiver } = cache.messages;
    const receivers: number[] = [];
    this.state.enter(vector, length);
    this.deliverable = [];
    this.occupied.clear();
    for (let slot = layout.head; slot < length; slot++) {
      const message = vector[slot] as number;
      const to = receiver[message] as number;
      if (channel[message] !== -1 && !mayBeLost[message]) this.occupied.add(channel[message] as number);
      if (!cache.nodeStates.isUp(vector[to] as number) || !this.state.isNextOnChannel(message)) continue;
      this.deliverable[to] ??= [];
      if (this.deliverable[to].push(message) === 1) receivers.push(to);
    }
    return receivers.sort((a, b) => a - b);
  }

  /** A node and all that can give it a new message, directly or not. Null if `limit` or more of them can receive a message now. */
  private closureOf(first: number, limit: number): ReadonlySet<number> | null {
    const { messages, nodeStates, nodes: all } = this.model.cache;
    const nodes = new Set([first]);
    let receivers = 1;
    for (const to of nodes) {
      for (const from of this.senders[to] as Set<number>) {
        if (nodes.has(from) || !nodeStates.isUp(this.state.current[from] as number)) continue;
        if (this.occupied.has(messages.channelBetween(all[from] as number, to))) continue;
        nodes.add(from);
        if (this.deliverable[from] && ++receivers >= limit) return null;
      }
    }
    return nodes;
  }

  /** Whether the nodes have a key step, and none of their steps involves a client. All calls and answers change the same history. */
  private isSufficient(nodes: ReadonlySet<number>): boolean {
    const { budgets, cache, callTargets, histories, layout } = this.model;
    const { actions, nodeStates, outcomes } = cache;
    const { current } = this.state;
    const history = current[layout.history] as number;
    if (callTargets.some((targets, call) => histories.hasAttemptLeft(history, call) && targets.some((to) => nodes.has(to)))) return false;
    const mayFire = budgets.hasTimeouts(current[layout.budgets] as number);
    let hasKeyStep = false;
    for (const nodeIndex of nodes) {
      const state = current[nodeIndex] as number;
      const timeouts = mayFire ? (nodeStates.timers[state] as readonly number[]).map((timer) => actions.timeoutOf(timer)) : [];
      const deliveries = (this.deliverable[nodeIndex] ?? []).map((message) => actions.firstMessage + message);
      for (const action of [...deliveries, ...timeouts]) {
        for (let outcome = cache.step(state, action, 0); outcome !== 0; outcome = outcomes.alternativeOf(outcome)) {
          if (outcomes.isAnswering(outcome)) return false;
          // A timeout is no key step, because it could use up the budget that another node needs.
          hasKeyStep ||= action >= actions.firstMessage && this.isKeyStep(state, action - actions.firstMessage, outcome);
        }
      }
    }
    return hasKeyStep;
  }

  /** Whether a delivery is invisible and makes progress. Under symmetry, the least id in an orbit stands for all of its members. */
  private isKeyStep(state: number, message: number, outcome: number): boolean {
    const { messages, nodeStates, outcomes } = this.model.cache;
    const next = outcomes.nextOf(outcome);
    if (outcomes.isFatal(outcome) || nodeStates.view[next] !== nodeStates.view[state]) return false;
    const stateRank = (each: number): number => this.symmetry?.stateOrbits.leastOf(each) ?? each;
    const messageRank = (each: number): number => {
      const content = messages.contentOf(each);
      return this.symmetry?.messageOrbits.leastOf(content) ?? content;
    };
    if (next !== state) return stateRank(next) > stateRank(state);
    return outcomes.sentOf(outcome).every((sent) => messageRank(sent) > messageRank(message));
  }

  private forEachNewSend(visit: (from: number, to: number) => void): void {
    const { entries, messages, nodeStates, outcomes } = this.model.cache;
    for (; this.validated < entries.length; this.validated++) {
      const { state, first } = entries[this.validated] as CachedStep;
      for (let outcome = first; outcome !== 0; outcome = outcomes.alternativeOf(outcome)) {
        for (const sent of outcomes.sentOf(outcome)) visit(nodeStates.nodeIndex[state] as number, messages.receiver[sent] as number);
      }
    }
  }
}
