import { EventQueue } from './event-queue.ts';

/**
 * The events of a run as columns: eight integers an event in one cache line, and a reference to a payload. Slots are
 * used again, so a run allocates nothing per event.
 */
export enum Cell {
  /** EventCode | category << 4 | deployment << 8. */
  head = 0,
  /** The node at which it happens. */
  node = 1,
  /** Messages: who sent it first. */
  sender = 2,
  /** Messages: message or operation; timers: the timer. */
  index = 3,
  /** Messages: number of the message, by which a trace joins sending and arrival. Timers: generation. */
  number = 4,
  /** Message delays on the causal path up to here (lower 16 bits), steps within one instant (upper 15). */
  depth = 5,
  /** Messages: the node of the last hop. Service: the node's epoch. */
  hop = 6,
  /** Messages: for whom it is. */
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
}

/** What a message is: of the protocol, a client's call, or the answer to one. */
export enum Category {
  protocol = 0,
  request = 1,
  answer = 2,
}

/** Something that happens once at its time: a fault, the next call of a client, the end of a wait. */
export interface Task {
  run(): void;
}

/** What is pending: by time, or as a strategy chooses (schedule/scheduled-queue.ts). */
export interface PendingEvents {
  /** ns: time of the event that was popped last. */
  readonly now: number;
  /** Adds an event; `time` is not before `now`. */
  push(slot: number, time: number): void;
  /** The same for a message that arrives at another node later than `now`: most events, and the queue needn't find that out. */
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
  /** The slot that was released last, -1 for none; its `Cell.target` is the one released before. */
  private free = -1;

  /** A slot for a new event; its cells hold rubbish. */
  take(): number {
    const slot = this.free;
    this.live += 1;
    if (slot < 0) return this.unused();
    this.free = this.cells[(slot << 3) + Cell.target] as number;
    return slot;
  }

  /** Where none is free, all slots so far are alive: the next one. */
  private unused(): number {
    if (this.live > this.payloads.length) this.grow();
    return this.live - 1;
  }

  /** A slot for an event that is like another. */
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
   * Moves the payloads, where they are few, to a new array. The garbage collector takes note of each young object that an old
   * array gets, which costs more than to copy the array every few thousand events.
   */
  renew(): void {
    if (this.payloads.length <= 4096) this.payloads = this.payloads.slice();
  }

  private grow(): void {
    const length = this.payloads.length * 2;
    this.cells = enlarged(this.cells, 8 * length);
    this.waiting = enlarged(this.waiting, length);
    for (let at = this.payloads.length; at < length; at += 1) this.payloads.push(null);
  }
}

function enlarged(from: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const to = new Int32Array(length);
  to.set(from);
  return to;
}
