/*
 * Proves safety by over-approximating the messages in flight. Most states of a protocol such as Raft differ only in which old messages are
 * still in flight. This search merges them into one abstract state that has all of their messages.
 *
 * It is sound because no message has to arrive: a state with more messages can take every step of a state with fewer, and reaches the
 * same node states and client history. By induction, every reachable state is included in an abstract one, whichever states are merged.
 * The converse is false, so a violation here is only a suspicion. To keep false suspicions rare, states are merged only if their messages
 * can take each node to the same next states. That keeps a vote for one candidate apart from a vote for another, for example.
 */
import { failuresIn } from '../nodes/host.ts';
import { StepCacheFull } from '../nodes/step-cache.ts';
import type { Violation } from '../properties/properties.ts';
import { unreadDataOf } from '../reductions/unread-data.ts';
import type { SearchEnding, SearchLimits } from '../search/bfs.ts';
import { SuccessorGenerator, type SuccessorSink } from '../transitions/successors.ts';
import { stepOf, type TransitionSystem } from '../transitions/transition-system.ts';
import { AbstractStates } from './abstract-states.ts';
import { MessageBag, maxMessages, StoredBags, unbounded } from './message-bags.ts';
import { Reactions } from './reactions.ts';

export type AbstractLimits = Pick<SearchLimits, 'maxStates' | 'maxBytes' | 'maxCacheSize' | 'shouldStop'>;

export interface AbstractResult {
  /** It is `settled` as soon as a violation is suspected that the exploration doesn't expect. */
  readonly ending: SearchEnding;
  /** The properties that an abstract state violates. -1 stands for a failed step that no property expects. */
  readonly suspected: readonly number[];
  readonly states: number;
  readonly transitions: number;
}

const statesPerPoll = 256;
/** Beyond this, the position of a stored bag would not fit into an integer of its row. */
const maxBytes = 2 ** 32;

export class AbstractSearch implements SuccessorSink {
  private readonly suspected = new Set<number>();
  private readonly successors: SuccessorGenerator;
  /** A row has the head of a state vector, a mask of next states for each node, and last the position of the stored bag. */
  private readonly states: AbstractStates;
  private readonly bags = new StoredBags();
  private readonly bagColumn: number;
  private readonly reactions: Reactions;
  /** The state that is being expanded. Its vector has only the messages whose delivery has an effect. */
  private readonly vector: Int32Array;
  private readonly bag = new MessageBag();
  private readonly masks: Int32Array;
  /** The messages to each node, as linked lists that end with -1: the first by node index, and the next by message. */
  private readonly firstTo: Int32Array;
  private readonly nextTo = new Int16Array(maxMessages);
  private readonly successor: Int32Array;
  /** The number of states that have been expanded, and those of them that have gained messages since. */
  private expanded = 0;
  private readonly outdated = new Set<number>();
  private isInconclusive = false;

  constructor(
    private readonly model: TransitionSystem,
    private readonly limits: AbstractLimits,
  ) {
    const { head, nodeCount } = model.layout;
    this.bagColumn = head + nodeCount;
    this.states = new AbstractStates(this.bagColumn, this.bagColumn + 1);
    this.reactions = new Reactions(model.cache);
    this.vector = new Int32Array(head + maxMessages).fill(-1);
    this.masks = new Int32Array(nodeCount);
    this.firstTo = new Int32Array(nodeCount).fill(-1);
    this.successor = new Int32Array(this.bagColumn + 1);
    this.successors = new SuccessorGenerator(model, this);
  }

  run(): AbstractResult {
    const { cache } = this.model;
    const unread = unreadDataOf(this.model);
    if (unread) cache.mergeUnread(unread);
    cache.maxSize = this.limits.maxCacheSize;
    let ending: SearchEnding = 'memory';
    try {
      ending = this.search();
    } catch (error) {
      if (!(error instanceof StepCacheFull)) throw error;
    }
    return { ending, suspected: [...this.suspected], states: this.states.count, transitions: this.successors.transitions };
  }

  private search(): SearchEnding {
    const { bags, limits, outdated, states } = this;
    const { initialStates } = this.successors;
    initialStates.forEachStartup({ onStartup: (startup) => initialStates.build(startup, false) });
    for (let round = 0; ; round++) {
      // A bag can't hold the higher ids, so nothing that the last expansion found can be trusted.
      if (this.model.cache.messages.count > maxMessages) return 'memory';
      if (this.isInconclusive) return 'settled';
      if (this.expanded === states.count && outdated.size === 0) return 'all';
      if (states.count > limits.maxStates) return 'states';
      if (round % statesPerPoll === 0) {
        if (states.bytes + bags.bytes > Math.min(limits.maxBytes, maxBytes)) return 'memory';
        if (limits.shouldStop(states.count)) return 'stopped';
      }
      // Outdated states go first, because their successors would otherwise be expanded twice too.
      const state = outdated.size > 0 ? (outdated.values().next().value as number) : this.expanded++;
      outdated.delete(state);
      this.expand(state);
    }
  }

  private expand(state: number): void {
    const { bag, firstTo, masks, nextTo, reactions, states, vector } = this;
    const { receiver } = this.model.cache.messages;
    let length = this.model.layout.head;
    for (let slot = 0; slot < length; slot++) vector[slot] = states.get(state, slot);
    this.bags.read(states.get(state, this.bagColumn), bag);
    masks.fill(0);
    firstTo.fill(-1);
    for (let at = 0; at < bag.length; at++) {
      const message = bag.messages[at] as number;
      const nodeIndex = receiver[message] as number;
      const reaction = reactions.of(vector[nodeIndex] as number, message);
      nextTo[message] = firstTo[nodeIndex] as number;
      firstTo[nodeIndex] = message;
      if (reaction > 0) {
        vector[length++] = message;
        masks[nodeIndex] = (masks[nodeIndex] as number) | reaction;
      }
      // Such a delivery leads back to this abstract state, so it can be repeated without end.
      if (reaction < 0) for (const reply of reactions.repliesOf(reaction)) bag.set(reply, unbounded);
    }
    this.successors.expand(vector, length);
  }

  /** Only the head of a successor is used. Its messages follow from the step, because the generator sees only a part of the bag. */
  onSuccessor(vector: Int32Array, length: number, label: number, isVisible: boolean): void {
    const { bag, successor } = this;
    const { actions, outcomes } = this.model.cache;
    const { head } = this.model.layout;
    const { outcome, leavesCopy } = stepOf(label);
    const firstNew = bag.length;
    for (let slot = 0; slot < head; slot++) successor[slot] = vector[slot] as number;
    if (label === 0) for (let slot = head; slot < length; slot++) bag.change(vector[slot] as number, 1);
    const from = outcomes.sentFrom(outcome);
    for (let at = from; at < from + outcomes.sentCount(outcome); at++) bag.change(outcomes.allSent[at] as number, 1);
    const delivered = (outcomes.action[outcome] as number) - actions.firstMessage;
    if (delivered >= 0 && !leavesCopy) bag.change(delivered, -1);
    this.updateMasks(firstNew);
    this.store(isVisible);
    bag.undo();
  }

  onFailure(label: number): void {
    const { cache, properties } = this.model;
    for (const failure of failuresIn(cache.outcomes.failures[stepOf(label).outcome])) this.suspect(properties.expecting(failure));
  }

  /** A node that hasn't changed keeps its mask, except for the messages from `firstNew` on, which the step has sent. */
  private updateMasks(firstNew: number): void {
    const { bag, firstTo, masks, nextTo, reactions, successor, vector } = this;
    const { head, nodeCount } = this.model.layout;
    const { receiver } = this.model.cache.messages;
    for (let nodeIndex = 0; nodeIndex < nodeCount; nodeIndex++) {
      const state = successor[nodeIndex] as number;
      let mask = masks[nodeIndex] as number;
      if (state !== vector[nodeIndex]) {
        mask = 0;
        for (let message = firstTo[nodeIndex] as number; message >= 0; message = nextTo[message] as number)
          if (bag.counts[message] !== 0) mask |= Math.max(0, reactions.of(state, message));
      }
      successor[head + nodeIndex] = mask;
    }
    for (let at = firstNew; at < bag.length; at++) {
      const message = bag.messages[at] as number;
      const nodeIndex = receiver[message] as number;
      const reaction = reactions.of(successor[nodeIndex] as number, message);
      successor[head + nodeIndex] = (successor[head + nodeIndex] as number) | Math.max(0, reaction);
    }
  }

  /** Adds the successor, or merges it into the state with the same key. */
  private store(isVisible: boolean): void {
    const { bag, bagColumn, bags, states, successor } = this;
    const { cache, histories, layout, properties } = this.model;
    const next = states.count;
    const state = states.intern(successor);
    if (state === next) {
      states.set(state, bagColumn, bags.add(bag));
      if (isVisible) this.suspectAll(properties.checkNodes(cache, this.model.rules ? successor.subarray(0, layout.head) : successor, 0));
      this.suspectAll(properties.checkHistory(histories, successor[layout.history] as number));
      return;
    }
    const position = states.get(state, bagColumn);
    if (bags.includes(position, bag)) return;
    states.set(state, bagColumn, bags.join(position, bag));
    if (state < this.expanded) this.outdated.add(state);
  }

  private suspectAll(violations: readonly Violation[]): void {
    for (const { property } of violations) this.suspect(property);
  }

  private suspect(property: number): void {
    this.suspected.add(property);
    this.isInconclusive ||= !this.model.properties.all[property]?.shouldBreak;
  }
}
