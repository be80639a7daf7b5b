import type { MessageRules } from '../properties/exploration-rules.ts';
import type { StateBuilder } from './state-builder.ts';
import { isPlain, type TransitionSystem } from './transition-system.ts';

/** A longer chain of instant messages is left to `AtomicSteps`, which also reports a chain that never ends. */
const maxChain = 8;

/**
 * A fast path for models in the style of TLA+. Most of their steps are spontaneous actions, whose instant messages leave no choice, and
 * which often change nothing or the same as another action. Such a step is first followed through the step cache, and its successor is only
 * built if it may be new. That loses labels and edges, so traces and fair cycles always take the general path.
 */
export class Shortcuts {
  /** The new node states of the current step, in order. Only the first `changeCount` are in use. */
  private readonly changes = new Int32Array(maxChain);
  private changeCount = 0;
  /** Counts the expanded states. By node state, `lastReached` has the last of them in which some step changed nothing but that node. */
  private expansion = 0;
  private readonly lastReached: number[] = [];
  private isMidStep = false;

  private constructor(
    private readonly model: TransitionSystem,
    private readonly rules: MessageRules,
    private readonly state: StateBuilder,
    /** Receives each successor, which is in `state.next`. */
    private readonly emit: (length: number) => void,
  ) {}

  /** Null if a reduction needs to see each step, or if more than deliveries can happen within a step: local events or a late start. */
  static of(model: TransitionSystem, state: StateBuilder, emit: (length: number) => void): Shortcuts | null {
    const { cache, faults, rules } = model;
    if (!rules?.restrictsOrder || !isPlain(model) || cache.runner.dispatcher.isUsed) return null;
    return cache.nodes.some((node) => faults.mayPause([node])) ? null : new Shortcuts(model, rules, state, emit);
  }

  /** Announces the next state to be expanded. */
  enter(isMidStep: boolean): void {
    this.isMidStep = isMidStep;
    this.expansion += 1;
  }

  /** Returns false if the outcome needs the general path. The arguments are those of `SuccessorGenerator.apply`. */
  take(outcome: number, nodeIndex: number, slot: number, left: number, history: number): boolean {
    const last = this.isMidStep ? 0 : this.follow(outcome, nodeIndex, left);
    if (last === 0) return false;
    const { cache, layout } = this.model;
    const { current } = this.state;
    const changesOnlyNodes =
      slot < 0 && cache.outcomes.sentCount(last) === 0 && left === current[layout.budgets] && history === current[layout.history];
    if (changesOnlyNodes && (this.changeCount === 0 || (this.changeCount === 1 && this.isRepeated(this.changes[0] as number)))) return true;
    this.build(last, slot, left, history);
    return true;
  }

  /** Fills `changes`, and returns the last outcome of the atomic step. Returns 0 if there is a choice, an answer or a failure on the way. */
  private follow(first: number, firstNode: number, left: number): number {
    const { actions, messages, outcomes } = this.model.cache;
    let before = this.state.current[firstNode] as number;
    this.changeCount = 0;
    for (let outcome = first, count = 0; count < maxChain && outcomes.isSilent(outcome); count++) {
      if (outcomes.nextOf(outcome) !== before) this.changes[this.changeCount++] = outcomes.nextOf(outcome);
      if (!this.sendsInstant(outcome)) return outcome;
      const message = outcomes.allSent[outcomes.sentFrom(outcome)] as number;
      if (outcomes.sentCount(outcome) > 1 || messages.mayBeLost[message] || this.model.budgets.mayDuplicate(left)) return 0;
      before = this.stateOf(messages.receiver[message] as number);
      outcome = this.model.cache.step(before, actions.firstMessage + message, 0);
      if (outcomes.alternativeOf(outcome) !== 0) return 0;
    }
    return 0;
  }

  private sendsInstant(outcome: number): boolean {
    const { outcomes } = this.model.cache;
    const from = outcomes.sentFrom(outcome);
    for (let i = outcomes.sentCount(outcome) - 1; i >= 0; i--) if (this.rules.isInstant(outcomes.allSent[from + i] as number)) return true;
    return false;
  }

  /** The state of a node after the `changes` so far. */
  private stateOf(nodeIndex: number): number {
    const { changes } = this;
    const { nodeStates } = this.model.cache;
    for (let i = this.changeCount - 1; i >= 0; i--)
      if (nodeStates.nodeIndex[changes[i] as number] === nodeIndex) return changes[i] as number;
    return this.state.current[nodeIndex] as number;
  }

  private isRepeated(nodeState: number): boolean {
    const { lastReached } = this;
    while (lastReached.length <= nodeState) lastReached.push(0);
    if (lastReached[nodeState] === this.expansion) return true;
    lastReached[nodeState] = this.expansion;
    return false;
  }

  private build(last: number, slot: number, left: number, history: number): void {
    const { changes, state } = this;
    const { cache, layout } = this.model;
    const { nodeStates, outcomes } = cache;
    const first = this.changeCount > 0 ? (changes[0] as number) : (state.current[0] as number);
    let length = state.withNodeState(nodeStates.nodeIndex[first] as number, first, slot);
    for (let i = 1; i < this.changeCount; i++) {
      const after = changes[i] as number;
      length = state.changeNode(state.next, length, nodeStates.nodeIndex[after] as number, after, -1);
    }
    const from = outcomes.sentFrom(last);
    if (outcomes.sentCount(last) > 0) length = state.withSent(length, outcomes.allSent, from, from + outcomes.sentCount(last));
    state.next[layout.budgets] = left;
    state.next[layout.history] = history;
    this.emit(length);
  }
}
