import { grown } from '../../../base/grown.ts';
import { NodeStatus } from '../environment/node-status.ts';
import type { Way } from '../environment/ways.ts';
import type { MessageTable } from '../nodes/messages.ts';
import type { NodeStateTable } from '../nodes/node-states.ts';
import type { TransitionSystem } from './transition-system.ts';

/** The hook of the reduction that drops messages. */
export interface MessageFilter {
  isDead(receiverState: number, message: number): boolean;
}

/**
 * Builds a successor in a reused buffer, so that a transition allocates nothing. Most of the work is on the messages in flight. A method
 * that adds or removes messages takes the length of `next` so far, and returns the new length.
 */
export class StateBuilder {
  /** The state that is being expanded is the first `length` integers of `current`. It is never modified. */
  current: Int32Array = new Int32Array(0);
  length = 0;
  /** The current moment of the `Clock`. */
  moment = 0;
  next = new Int32Array(256);
  /** The `NetworkFaults` state of the successor. */
  faultState = 0;
  readonly hasChannels: boolean;

  private readonly messages: MessageTable;
  private readonly nodeStates: NodeStateTable;
  private readonly nodeCount: number;
  private readonly head: number;
  /** A buffer for the messages of a step that pass the filter. */
  private kept = new Int32Array(256);
  /** By node index, whether the node can recover from a crash. */
  private readonly recovers: readonly boolean[];
  /** Whether messages to a node that is down for good must be removed here. Usually the filter removes them. */
  private readonly mayBeUndeliverable: boolean;

  constructor(
    private readonly model: TransitionSystem,
    private readonly filter: MessageFilter | null,
  ) {
    const { cache, faults, layout } = model;
    this.messages = cache.messages;
    this.nodeStates = cache.nodeStates;
    this.nodeCount = layout.nodeCount;
    this.head = layout.head;
    this.hasChannels = faults.hasFifoLinks;
    this.mayBeUndeliverable = faults.mayStopReceiving && (filter === null || this.hasChannels || model.rules !== null);
    this.recovers = cache.nodes.map((_, nodeIndex) => faults.recovers(nodeIndex));
  }

  /** The current time in ns, or 0 without a clock. */
  get now(): number {
    return this.model.clock?.timeOf(this.moment) ?? 0;
  }

  /** The nodes of the system that are down in the current state. */
  crashedNodes(): readonly number[] {
    const statuses = this.nodeStates.crashStatusesIn(this.current);
    return this.model.cache.nodes.filter((_, nodeIndex) => statuses[nodeIndex] !== NodeStatus.up);
  }

  enter(vector: Int32Array, length: number): void {
    this.reserve(length);
    this.current = vector;
    this.length = length;
  }

  reserve(length: number): void {
    if (length + 1 < this.next.length) return;
    this.next = grown(this.next, 2 * (length + 1));
    this.kept = new Int32Array(this.next.length);
  }

  /** Whether a successor equals the state that is being expanded. */
  isCurrent(vector: Int32Array, length: number): boolean {
    const { current } = this;
    if (length !== this.length) return false;
    for (let i = 0; i < length; i++) if (vector[i] !== current[i]) return false;
    return true;
  }

  /** Starts a successor as a copy of the current state. */
  copy(): Int32Array {
    const { current, next, length } = this;
    for (let i = 0; i < length; i++) next[i] = current[i] as number;
    return next;
  }

  /**
   * Starts a successor in which one node has a new state, and the message in slot `delivered` is gone (-1 for none). Only messages to
   * that node can have become dead. The slots between the nodes and the messages are left to the caller.
   */
  withNodeState(nodeIndex: number, state: number, delivered: number): number {
    const { current, next, nodeCount } = this;
    for (let i = 0; i < nodeCount; i++) next[i] = current[i] as number;
    return this.changeNode(current, this.length, nodeIndex, state, delivered);
  }

  /** Changes one node of the successor, and takes the messages from `source`, which is the current state or the successor itself. */
  changeNode(source: Int32Array, length: number, nodeIndex: number, state: number, delivered: number): number {
    const { next, head, filter } = this;
    const { receiver } = this.messages;
    const changed = filter === null || state === source[nodeIndex] ? -1 : nodeIndex;
    next[nodeIndex] = state;
    let end = head;
    for (let i = head; i < length; i++) {
      const message = source[i] as number;
      if (i === delivered || (changed >= 0 && receiver[message] === changed && this.isDead(filter as MessageFilter, message, state)))
        continue;
      next[end++] = message;
    }
    return end;
  }

  /** Merges a sorted range of `sent` into the messages in flight, except for dead messages. */
  withSent(length: number, sent: Int32Array, from: number, end: number): number {
    this.reserve(length + end - from);
    const { next, head, filter } = this;
    let count = end - from;
    let first = from;
    let added = sent;
    if (filter !== null) {
      added = this.kept;
      first = 0;
      count = 0;
      for (let i = from; i < end; i++) {
        const message = sent[i] as number;
        if (!this.isDead(filter, message, next[this.messages.receiver[message] as number] as number)) added[count++] = message;
      }
    }
    let old = length - 1;
    for (let left = count; left > 0; left--) {
      const message = added[first + left - 1] as number;
      for (; old >= head && (next[old] as number) > message; old--) next[old + left] = next[old] as number;
      next[old + left] = message;
    }
    return length + count;
  }

  /** Removes the messages to nodes that will never receive again. */
  withoutUndeliverable(length: number): number {
    if (!this.mayBeUndeliverable) return length;
    const { messages, nodeStates, next, head, recovers } = this;
    let end = head;
    for (let i = head; i < length; i++) {
      const message = next[i] as number;
      const receiver = messages.receiver[message] as number;
      const status = nodeStates.status[next[receiver] as number];
      if (status === NodeStatus.up || (recovers[receiver] && status !== NodeStatus.byzantine) || this.model.rules?.isObserved(message))
        next[end++] = message;
    }
    return end;
  }

  /** A message on a FIFO channel is never dropped, because it holds back the messages after it. */
  private isDead(filter: MessageFilter, message: number, receiverState: number): boolean {
    if (this.model.rules?.isTracked(message)) return false;
    return (!this.hasChannels || this.messages.channel[message] === -1) && filter.isDead(receiverState, message);
  }

  /** Sets the obligations of the successor, unless it is in the middle of a step. Liveness counts from the last fault on, so that `resets` them. */
  updateObligations(resets: boolean, length: number): void {
    const { layout, obligations, rules } = this.model;
    if (!obligations) return;
    const before = resets ? obligations.initialAt(this.now) : (this.current[layout.obligations] as number);
    this.next[layout.obligations] = rules?.dueIn(this.next, length) ? before : obligations.after(before, this.next, this.now);
  }

  /** Whether a message's deadline has passed. It then waits at a node that is or was paused. */
  isOverdue(message: number): boolean {
    return (this.messages.latest[message] as number) < this.now;
  }

  /** Marks the messages that may be lost after this step. `crashed` is the index of a node that crashes in it, or -1. */
  markLosable(crashed: number, length: number): void {
    const { messages, next, head, model } = this;
    // In an untimed safety check, any message may stay in flight forever, so loss matters only to later messages on a FIFO channel.
    const lossMatters = model.clock !== null || model.obligations !== null || model.rules?.hasInstant || model.rules?.readsMessages;
    if (!lossMatters && !this.hasChannels) return;
    if (!model.networkFaults && !model.faults.hasDowntime && !model.faults.hasByzantineRelays) return;
    let isChanged = false;
    for (let i = head; i < length; i++) {
      const message = next[i] as number;
      if ((messages.mayBeLost[message] && !messages.isCut[message]) || (!lossMatters && messages.channel[message] === -1)) continue;
      const marked = this.afterFaults(message, crashed);
      isChanged ||= marked !== message;
      next[i] = marked;
    }
    if (isChanged) next.subarray(head, length).sort();
  }

  /** The variant of a message under the successor's faults. It is the message itself if they add no way to lose it. */
  private afterFaults(message: number, crashed: number): number {
    const { messages, next, model } = this;
    const from = messages.sender[message] as number;
    const to = messages.receiverNode(message);
    const senderCrashes = crashed >= 0 && from === model.cache.nodes[crashed];
    // This is the sender's second crash. Messages that it sent between the two can arrive even if this one was lost.
    if (senderCrashes && messages.isCut[message]) return messages.losable(message);
    if (this.isOverdue(message)) return message;
    // A message can reach its receiver during the downtime, even if the receiver is back before the deadline.
    if (!this.nodeStates.isUp(next[messages.receiver[message] as number] as number)) return messages.losable(message);
    if (model.networkFaults?.loses(this.faultState, from, to) || this.relaysMayLose(next, messages.wayOf(message), crashed))
      return messages.losable(message);
    // A crash cuts off the sends that are in progress. With a clock, those are the sends of this moment; without one, any of them.
    if (!senderCrashes || (model.clock && !messages.isFresh[message])) return message;
    return messages.channel[message] === -1 ? messages.losable(message) : messages.cutOff(message);
  }

  /**
   * Whether the relays between two nodes may lose a message in a state: one of them has just `crashed` (a node index, or -1), is
   * Byzantine or is across a partition, or no route is left.
   */
  relaysMayLose(vector: Int32Array, way: Way, crashed: number): boolean {
    const { cache, faults, networkFaults } = this.model;
    const { from, relays } = way;
    if (relays.length === 0) return false;
    const statusOf = (node: number): number => this.nodeStates.status[vector[cache.nodes.indexOf(node)] ?? -1] ?? NodeStatus.up;
    // A relay that runs no protocol can be on either side of a partition.
    const isAcross = (node: number): boolean =>
      networkFaults !== null &&
      (cache.nodes.includes(node) ? networkFaults.separates(this.faultState, from, node) : networkFaults.isSplit(this.faultState));
    if (relays.some((node) => node === cache.nodes[crashed] || statusOf(node) === NodeStatus.byzantine || isAcross(node))) return true;
    const down = relays.filter((node) => statusOf(node) !== NodeStatus.up);
    return down.length > 0 && !faults.ways.survives(way, down);
  }

  /** Whether a message can be the next to arrive on its FIFO channel, which means that all messages ahead of it can be lost. */
  isNextOnChannel(message: number): boolean {
    const { current, head, length } = this;
    const { channel, position, isCut, mayBeLost } = this.messages;
    if (position[message] === 0) return true;
    for (let i = head; i < length; i++) {
      const other = current[i] as number;
      const isAhead = channel[other] === channel[message] && (position[other] as number) < (position[message] as number);
      if (isAhead && (!mayBeLost[other] || (isCut[other] && isCut[message]))) return false;
    }
    return true;
  }

  /** Positions the messages of a step after those that are already on their FIFO channels. */
  enqueued(sent: Int32Array): Int32Array {
    const { messages, current, head, length } = this;
    const { channel, position } = messages;
    return sent
      .map((message) => {
        let last = -1;
        if (channel[message] === -1) return message;
        for (let i = head; i < length; i++) {
          const other = current[i] as number;
          if (channel[other] === channel[message]) last = Math.max(last, position[other] as number);
        }
        return messages.atPosition(message, last + 1 + (position[message] as number));
      })
      .sort();
  }

  /** Renumbers each FIFO channel from 0. The messages that were ahead of the `delivered` message (-1 for none) are lost. */
  compactChannels(delivered: number, length: number): number {
    const { messages, next, head } = this;
    const { channel, position } = messages;
    /** The other channels have only position 0. */
    let queues: Set<number> | null = null;
    let end = head;
    for (let i = head; i < length; i++) {
      const message = next[i] as number;
      const sharesChannel = delivered >= 0 && channel[message] !== -1 && channel[message] === channel[delivered];
      if (sharesChannel && (position[message] as number) < (position[delivered] as number)) continue;
      next[end++] = message;
      if (position[message] !== 0) queues = (queues ?? new Set<number>()).add(channel[message] as number);
    }
    if (queues === null) return end;
    const queued: number[] = [];
    let at = head;
    for (let i = head; i < end; i++) {
      const message = next[i] as number;
      if (queues.has(channel[message] as number)) queued.push(message);
      else next[at++] = message;
    }
    queued.sort((a, b) => (channel[a] as number) - (channel[b] as number) || (position[a] as number) - (position[b] as number));
    let first = 0;
    let ahead = 0;
    for (const [i, message] of queued.entries()) {
      const previous = queued[Math.max(0, i - 1)] as number;
      if (channel[message] !== channel[previous]) first = i;
      if (first === i || position[message] !== position[previous]) ahead = i - first;
      next[at++] = messages.atPosition(message, ahead);
    }
    next.subarray(head, end).sort();
    return end;
  }
}
