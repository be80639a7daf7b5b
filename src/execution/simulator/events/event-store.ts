import { grown } from '../../../base/grown.ts';
import type { Broadcast } from '../network/broadcasts.ts';
import { EventQueue } from './event-queue.ts';

/**
 * Events are stored in columns: eight integers per event, which fit one cache line, and a reference to the payload.
 * Slots are reused, so a run allocates nothing per event. The slots of a `Broadcast` use neither cells nor payloads.
 */
export enum Cell {
  /** EventCode | category << 4 | deployment << 8. */
  head = 0,
  /** The node at which it happens. */
  node = 1,
  /** Messages: the original sender. */
  sender = 2,
  /** Messages: message or operation; timers: the timer. */
  index = 3,
  /** Messages: the id by which a trace links the send to the arrival. Timers: the generation. */
  number = 4,
  /** How many events have led up to it within one instant. */
  depth = 5,
  /** Messages: the node of the last hop. Service: the node's epoch. */
  hop = 6,
  /** Messages: the final receiver. */
  target = 7,
}

export enum EventCode {
  /** A message arrives at its receiver. */
  arrive = 0,
  /** A node has finished the service of a message. */
  served = 1,
  timer = 2,
  /** A message arrives at a relay on its way. */
  relay = 3,
  /** Anything rare: the payload is a `Task`. */
  task = 4,
  /** Added to `arrive` or `relay` until the message has passed the uplink and the downlink. */
  download = 8,
}

/** The kind of a message: a protocol message, a client's call, or the answer to a call. */
export enum Category {
  protocol = 0,
  request = 1,
  answer = 2,
}

/** Something that happens once at its time: a fault, the next call of a client, the end of a wait. */
export interface Task {
  run(): void;
}

/** The queue of pending events. It is ordered by time, or by a search strategy (see `ScheduledQueue`). */
export interface PendingEvents {
  /** The time of the event that was popped last, in ns. */
  readonly now: number;
  /** Whether the queue reads the cells of pushed messages. If so, broadcasts can't be shared, because they have no cells. */
  readonly readsMessages: boolean;
  /** Adds an event; `time` is not before `now`. */
  push(slot: number, time: number): void;
  /** Like `push`, for a message that arrives at another node after `now`. This is the common case, and saves the queue a test. */
  pushMessage(slot: number, time: number): void;
  /** The next event, or -1 when there is none; `now` becomes its time. */
  pop(): number;
}

export class EventStore {
  /** Chosen once, before the first event. */
  queue: PendingEvents = new EventQueue();
  cells = new Int32Array(8 * 128);
  /** Payload of a message, CallHandle of a request, answer, or Task. */
  payloads: unknown[] = Array.from({ length: 128 }, () => null);
  /** The next message in a node's queue, by slot; used only while the event is not in the calendar. */
  waiting = new Int32Array(128);
  /** Events that are alive: in the calendar or in a node's queue. */
  live = 0;
  /** The head of the free list, or -1. The list is linked through `Cell.target`. */
  private free = -1;
  /** Slots from here on were never used. */
  private used = 0;
  /** For each group of eight slots, the broadcast that owns it, or null if the slots have cells. */
  private broadcasts: (Broadcast | null)[] = Array.from({ length: 128 >> 3 }, () => null);

  constructor() {
    // V8 must see `payloads` change before it optimizes code that takes it for a constant.
    this.renew();
  }

  /** Allocates a slot. Its cells are not cleared. */
  take(): number {
    const slot = this.free;
    this.live += 1;
    if (slot < 0) return this.unused(1);
    this.free = this.cells[(slot << 3) + Cell.target] as number;
    return slot;
  }

  /** Permanently reserves `count` consecutive slots for a broadcast, and returns the first. */
  reserve(broadcast: Broadcast, count: number): number {
    this.unused(-this.used & 7);
    const first = this.unused((count + 7) & ~7);
    this.broadcasts.fill(broadcast, first >> 3, this.used >> 3);
    return first;
  }

  /** The broadcast of which a slot is a message; null for an event with cells. */
  broadcastOf(slot: number): Broadcast | null {
    return this.broadcasts[slot >> 3] as Broadcast | null;
  }

  /** Allocates `count` slots that were never used, and returns the first. */
  private unused(count: number): number {
    const first = this.used;
    this.used = first + count;
    while (this.used > this.payloads.length) this.grow();
    return first;
  }

  /** Writes a message that is still at its sender into a slot. `head` is encoded as in `Cell`. */
  write(slot: number, head: number, from: number, to: number, index: number, number: number, payload: unknown): void {
    const { cells } = this;
    const at = slot << 3;
    // Without `| 0`, V8 first treats each value as a double.
    cells[at | Cell.head] = head | 0;
    cells[at | Cell.node] = to | 0;
    cells[at | Cell.sender] = from | 0;
    cells[at | Cell.index] = index | 0;
    cells[at | Cell.number] = number | 0;
    cells[at | Cell.depth] = 0;
    cells[at | Cell.hop] = from | 0;
    cells[at | Cell.target] = to | 0;
    this.payloads[slot] = payload;
  }

  /** Allocates a copy of an event. */
  copy(slot: number): number {
    const copy = this.take();
    // Taking a slot may move the cells.
    this.cells.copyWithin(copy << 3, slot << 3, (slot + 1) << 3);
    this.payloads[copy] = this.payloads[slot];
    return copy;
  }

  release(slot: number): void {
    this.payloads[slot] = null;
    this.cells[(slot << 3) + Cell.target] = this.free;
    this.free = slot;
    this.live -= 1;
  }

  /**
   * Copies a small payload array, to keep it in the young generation. The garbage collector's write barrier records
   * each young object that is stored in an old array, which costs more than a copy every few thousand events.
   */
  renew(): void {
    if (this.payloads.length <= 4096) this.payloads = this.payloads.slice();
  }

  private grow(): void {
    const length = this.payloads.length * 2;
    this.cells = grown(this.cells, 8 * length);
    this.waiting = grown(this.waiting, length);
    for (let at = this.payloads.length; at < length; at += 1) this.payloads.push(null);
    while (this.broadcasts.length < length >> 3) this.broadcasts.push(null);
  }
}
