/* Tells which message has led to the running step, and where that message has spent its time. Times are in ns. */

import { lastWhere } from '../../../base/bisect.ts';
import { Cell } from '../events/event-store.ts';
import type { Kernel } from '../kernel.ts';

/** A message from another node that triggered a step, or the step that set its timer. */
export interface Delivery {
  readonly sender: number;
  readonly sentAt: number;
  /** How long lines with a bandwidth have held it up. */
  readonly inLines: number;
  readonly arrivedAt: number;
}

interface Passage {
  readonly message: number;
  inLines: number;
  arrivedAt: number | null;
}

/** Only a run that is repeated to explain a spread has one. It changes nothing. */
export class HopLog {
  private node: number = -1;
  private cause: Delivery | null = null;
  /** For each step that has sent anything, the id of its first message and its time. */
  private readonly firstMessages: number[] = [0];
  private readonly times: number[] = [0];
  /** By slot, because the copies of a message share its id. */
  private readonly passages: Map<number, Passage> = new Map();
  /** By deployment, and the timer's place there. */
  private readonly timers: Map<number, Delivery | null>[];

  constructor(private readonly kernel: Kernel) {
    this.timers = kernel.hosts.map(() => new Map());
  }

  findCause(node: number): Delivery | null {
    return node === this.node ? this.cause : null;
  }

  /** A step starts. Without arguments, no message has led to it. */
  begin(node: number = -1, cause: Delivery | null = null): void {
    const { firstMessages, times, kernel } = this;
    const { numbers } = kernel.network;
    if (firstMessages.at(-1) !== numbers) firstMessages.push(numbers);
    times[firstMessages.length - 1] = kernel.now;
    this.node = node;
    this.cause = cause;
  }

  delivered(slot: number, message: number, sender: number, node: number): void {
    const { firstMessages, times, kernel } = this;
    const known = this.passages.get(slot);
    const passage = known?.message === message ? known : undefined;
    const sentAt = times[lastWhere(0, firstMessages.length, (at) => firstMessages[at]! <= message)]!;
    const delivery = { sender, sentAt, inLines: passage?.inLines ?? 0, arrivedAt: passage?.arrivedAt ?? kernel.now };
    this.passages.delete(slot);
    this.begin(node, sender === node ? null : delivery);
  }

  timerSet(deployment: number, place: number, node: number): void {
    this.timers[deployment]!.set(place, this.findCause(node));
  }

  timerFired(deployment: number, place: number, node: number): void {
    this.begin(node, this.timers[deployment]!.get(place));
  }

  heldByLine(slot: number, time: number): void {
    this.passageOf(slot).inLines += time;
  }

  /** The message has reached its receiver, which may be busy or paused. */
  arrived(slot: number): void {
    this.passageOf(slot).arrivedAt ??= this.kernel.now;
  }

  private passageOf(slot: number): Passage {
    const message = this.kernel.store.cells[(slot << 3) + Cell.number] as number;
    const known = this.passages.get(slot);
    if (known?.message === message) return known;
    const passage: Passage = { message, inLines: 0, arrivedAt: null };
    this.passages.set(slot, passage);
    return passage;
  }
}
