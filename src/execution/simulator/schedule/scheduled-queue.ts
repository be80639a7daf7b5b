import { double } from '../../../base/field-layout.ts';
import { grown } from '../../../base/grown.ts';
import type { Random } from '../../../base/random.ts';
import { EventQueue } from '../events/event-queue.ts';
import { Cell, EventCode, type EventStore, type PendingEvents } from '../events/event-store.ts';
import { SlotHeap } from './slot-heap.ts';
import { enlarged } from './slot-pool.ts';
import type { Strategy } from './strategy.ts';

export interface ScheduleRules {
  /** The end of the run in ns. Later messages are never delivered. */
  readonly end: number;
  /** The time from which Δ holds, in ns. */
  readonly gst: number;
  /** Δ, ns; Infinity for none. */
  readonly delayBound: number;
  /** The mean time for delivering all pending messages once, in ns. */
  readonly pace: number;
  readonly anyFifo: boolean;
  /** Whether messages from one node to its neighbor keep their order. */
  isFifo(from: number, to: number): boolean;
}

/** The values of `held` that don't refer to a message. */
enum Held {
  nothing = -1,
  clockTurn = -2,
}

/**
 * The event queue of a run in which a search strategy, rather than latency, decides the order of messages. The strategy
 * holds the pending deliveries. Timers and services keep their times in an ordinary queue, the clock. Faults and calls
 * are in a background queue that the strategy doesn't see, so its choices depend on what nodes do and not on how faults
 * were generated.
 *
 * Time is logical. A delivery advances it by `pace` divided by the number of pending messages, so that a round of
 * messages takes about its usual time. Choosing the clock advances it to the clock's next event, and these events are
 * never late. A message is delivered by its deadline: max(sent, GST) + Δ, or its ordinary arrival time if that is
 * later.
 */
export class ScheduledQueue implements PendingEvents {
  now: number = double;
  readonly readsMessages: boolean;
  private readonly clock = new EventQueue();
  private readonly background = new EventQueue();
  /** The times of the next events of the clock and of the background, or Infinity. */
  private due = Number.POSITIVE_INFINITY;
  private backgroundDue = Number.POSITIVE_INFINITY;
  /** A message that is chosen for an earlier time than this can be delivered immediately, unless there are deadlines. */
  private horizon: number = double;
  /** Whether the clock has anything before the end. */
  private hasClock = false;
  /** The choice that must wait for a background event: a message's slot, or a value of `Held`. */
  private held: number = Held.nothing;
  /** The time of the held choice, in ns. */
  private heldTime: number = double;
  /** Whether there are neither deadlines nor FIFO links. */
  private readonly isFree: boolean;
  private readonly deadlines = new SlotHeap();
  /** The last message in flight on each FIFO link, keyed by `from * nodes + to`, and the successor of each message. */
  private readonly lastOfLine = new Map<number, number>();
  private behind = new Int32Array(1024);
  /** The deadline of each message that waits behind another on a FIFO link. */
  private deadlineBehind = new Float64Array(1024);

  constructor(
    private readonly store: EventStore,
    private readonly strategy: Strategy,
    private readonly rules: ScheduleRules,
    private readonly jitter: Random,
    private readonly nodes: number,
  ) {
    this.now = 0;
    this.horizon = 0;
    this.heldTime = 0;
    this.isFree = rules.delayBound === Number.POSITIVE_INFINITY && !rules.anyFifo;
    this.readsMessages = strategy.readsMessages || rules.anyFifo;
    this.setDue(this.due, this.backgroundDue);
  }

  push(slot: number, time: number): void {
    const { cells } = this.store;
    const at = slot << 3;
    const code = (cells[at + Cell.head] as number) & 15;
    // A message to the node itself is delivered immediately, as in any run.
    if ((code !== EventCode.arrive && code !== EventCode.relay) || cells[at + Cell.hop] === cells[at + Cell.node]) {
      this.pushTimed(slot, code, time);
      return;
    }
    // Every delivery takes time under this queue, so the count of steps within an instant is reset.
    cells[at + Cell.depth] = 0;
    this.pushMessage(slot, time);
  }

  pushMessage(slot: number, time: number): void {
    this.strategy.sent(slot);
    if (this.isFree === true) this.strategy.enable(slot);
    else this.pushBound(slot, time);
  }

  private pushTimed(slot: number, code: EventCode, time: number): void {
    if (code === EventCode.task) {
      this.background.push(slot, time);
      if (time < this.backgroundDue) this.setDue(this.due, time);
    } else {
      this.clock.push(slot, time);
      if (time < this.due) this.setDue(time, this.backgroundDue);
    }
  }

  private setDue(due: number, aside: number): void {
    this.due = due;
    this.backgroundDue = aside;
    this.horizon = Math.min(due, aside, this.rules.end);
    this.hasClock = due <= this.rules.end;
  }

  /** Adds a message that may have a deadline, or may have to wait on a FIFO link. */
  private pushBound(slot: number, time: number): void {
    const { rules } = this;
    const deadline = Math.max(time, Math.max(this.now, rules.gst) + rules.delayBound);
    if (!rules.anyFifo || !this.waitsInLine(slot, deadline)) this.enable(slot, deadline);
  }

  /** Makes a message deliverable. A message that waits on a FIFO link is not enabled yet, whatever its deadline. */
  private enable(slot: number, deadline: number): void {
    if (deadline !== Number.POSITIVE_INFINITY) this.deadlines.add(slot, deadline);
    this.strategy.enable(slot);
  }

  pop(): number {
    const { strategy } = this;
    // This is `popBound` for the common case, without deadlines and without an event that is due now.
    if (this.isFree === false || this.held !== Held.nothing || strategy.size === 0 || this.horizon <= this.now) return this.popBound();
    const chosen = strategy.pick(this.hasClock);
    const time = chosen < 0 ? this.due : this.afterDelivery();
    if (time >= this.horizon) return this.popChosen(chosen, time, Number.POSITIVE_INFINITY);
    this.now = time;
    strategy.delivered(chosen);
    return chosen;
  }

  private popBound(): number {
    const { due, strategy } = this;
    // If there is no choice to make, no random number is drawn.
    if (this.held !== Held.nothing || strategy.size === 0 || due <= this.now) return this.popWithoutChoice();
    // The next event and its time are chosen without regard to the background queue.
    const latest = this.deadlines.size > 0 ? this.deadlines.firstKey : Number.POSITIVE_INFINITY;
    const chosen = strategy.pick(due <= latest && due <= this.rules.end);
    return this.popChosen(chosen, chosen < 0 ? due : this.afterDelivery(), latest);
  }

  /** `time` is the time of the chosen event, and `latest` is the earliest deadline. */
  private popChosen(chosen: number, time: number, latest: number): number {
    const { due } = this;
    if (time < due && time < this.backgroundDue && time <= latest) return this.deliver(chosen, time);
    if (chosen < 0 || (due <= time && due <= latest)) this.hold(Held.clockTurn, due);
    else if (time > latest) this.hold(this.deadlines.first, Math.max(latest, this.now));
    else this.hold(chosen, time);
    return this.popWithoutChoice();
  }

  private popWithoutChoice(): number {
    const { due, backgroundDue: aside, held, heldTime } = this;
    if (held === Held.nothing) return aside <= due ? this.aside(aside) : this.tick(due);
    // The background event comes first, and it may set a timer that precedes the chosen event.
    if (aside <= heldTime && aside <= due) return this.aside(aside);
    if (held !== Held.clockTurn && due < heldTime) return this.tick(due);
    this.held = Held.nothing;
    return held === Held.clockTurn ? this.tick(due) : this.deliver(held, heldTime);
  }

  private hold(what: number, time: number): void {
    this.held = what;
    this.heldTime = time;
  }

  private aside(time: number): number {
    const slot = this.background.pop();
    this.setDue(this.due, this.background.nextTime());
    if (slot >= 0) this.now = Math.max(this.now, time);
    return slot;
  }

  private tick(due: number): number {
    const slot = this.clock.pop();
    this.setDue(this.clock.nextTime(), this.backgroundDue);
    if (slot >= 0) {
      this.now = due;
      this.strategy.ticked();
    }
    return slot;
  }

  private deliver(slot: number, time: number): number {
    if (time > this.rules.end) return -1;
    this.now = time;
    this.strategy.delivered(slot);
    if (this.isFree === false) this.unbind(slot);
    return slot;
  }

  private unbind(slot: number): void {
    if (this.deadlines.size > 0) this.deadlines.remove(slot);
    if (this.lastOfLine.size > 0) this.leaveLine(slot);
  }

  /** The time at which a delivery that starts now ends. It takes at least 1 ns. */
  private afterDelivery(): number {
    const mean = this.rules.pace / this.strategy.size;
    return this.now + 1 + Math.floor(this.strategy.jitters === true ? (mean * this.jitter.nextUint32()) / 2_147_483_648 : mean);
  }

  /** Queues a message behind earlier ones on its FIFO link. Returns whether it has to wait. */
  private waitsInLine(slot: number, deadline: number): boolean {
    const { cells } = this.store;
    const from = cells[(slot << 3) + Cell.hop] as number;
    const to = cells[(slot << 3) + Cell.node] as number;
    if (!this.rules.isFifo(from, to)) return false;
    if (slot >= this.behind.length) {
      this.behind = enlarged(this.behind, slot + 1);
      this.deadlineBehind = grown(this.deadlineBehind, this.behind.length);
    }
    this.behind[slot] = -1;
    this.deadlineBehind[slot] = deadline;
    const line = from * this.nodes + to;
    const last = this.lastOfLine.get(line);
    this.lastOfLine.set(line, slot);
    if (last === undefined) return false;
    this.behind[last] = slot;
    return true;
  }

  private leaveLine(slot: number): void {
    const { cells } = this.store;
    const from = cells[(slot << 3) + Cell.hop] as number;
    const to = cells[(slot << 3) + Cell.node] as number;
    if (!this.rules.isFifo(from, to)) return;
    const next = this.behind[slot] as number;
    if (next < 0) this.lastOfLine.delete(from * this.nodes + to);
    else this.enable(next, this.deadlineBehind[next] as number);
  }
}
