/*
 * Partial-order reduction with sleep sets (Godefroid, Partial-Order Methods for the Verification of Concurrent Systems, 1996, chapter 5).
 *
 * Deliveries to two different nodes commute. If delivery A was expanded before step B, then A sleeps in the state that B leads to: the
 * result of B then A is also the result of A then B, which the search reaches first. Sleep sets save transitions but no states. Every
 * state is still found, and from the same parent, so no result depends on them.
 */

import { sleepSetBits } from '../states/columns.ts';
import type { StateBuilder } from '../transitions/state-builder.ts';
import type { DeliveryFilter } from '../transitions/successors.ts';
import { isPlain, type TransitionSystem } from '../transitions/transition-system.ts';
import type { Symmetry } from './symmetry.ts';

/** Larger than every message id. Steps other than deliveries are expanded after all deliveries. */
const afterAllMessages = 2 ** 30 - 1;

export class SleepSets implements DeliveryFilter {
  /** The sleep set of the state that is being expanded, with one bit for each of its first `sleepSetBits` messages. */
  current = 0;
  /** The node of the latest step. */
  private nodeIndex = 0;
  /** Messages with a lower id were expanded before the latest step. It is -1 if that step commutes with nothing. */
  private expandedBelow = -1;
  private readonly head: number;

  private constructor(private readonly model: TransitionSystem) {
    this.head = model.layout.head;
  }

  /** Null for a model in which the steps of different nodes may not commute. */
  static of(model: TransitionSystem): SleepSets | null {
    if (model.rules?.restrictsOrder) return null;
    return isPlain(model) && !model.cache.runner.dispatcher.isUsed && !model.cache.readsRefusing ? new SleepSets(model) : null;
  }

  isAsleep(slot: number): boolean {
    const bit = slot - this.head;
    return bit < sleepSetBits && ((this.current >>> bit) & 1) === 1;
  }

  noteStep(current: Int32Array, nodeIndex: number, delivered: number, isOrdered: boolean): void {
    // A recovery frees the crash budget, so a node can now crash in the middle of a delivery where it could not before.
    const enablesCrash = this.model.midStepStatuses.length > 0 && !this.model.cache.nodeStates.isUp(current[nodeIndex] as number);
    this.nodeIndex = nodeIndex;
    this.expandedBelow = isOrdered || enablesCrash ? -1 : delivered < 0 ? afterAllMessages : (current[delivered] as number);
  }

  /** The sleep set of the successor in `state.next`, which `symmetry` has already canonicalized. */
  ofSuccessor(state: StateBuilder, length: number, symmetry: Symmetry | null): number {
    const { expandedBelow, head, nodeIndex } = this;
    if (expandedBelow < 0) return 0;
    const { current, next } = state;
    const { receiver } = this.model.cache.messages;
    const end = Math.min(length, head + sleepSetBits);
    let sleepSet = 0;
    let slot = head;
    for (let i = head, inherited = this.current; i < state.length; i++, inherited >>= 1) {
      const message = current[i] as number;
      if (message >= expandedBelow && inherited === 0) break;
      if ((message >= expandedBelow && (inherited & 1) === 0) || receiver[message] === nodeIndex) continue;
      const image = symmetry ? symmetry.imageOf(message) : message;
      // Both states list their messages in the same order, unless nodes were renamed.
      if (symmetry) slot = head;
      while (slot < end && (next[slot] as number) < image) slot++;
      if (slot < end && next[slot] === image) sleepSet |= 1 << (slot - head);
    }
    return sleepSet;
  }
}
