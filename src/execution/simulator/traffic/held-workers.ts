import type { Hop } from '../../../analysis/services/traffic/hops.ts';
import type { Scheduler, Suspension } from './scheduler.ts';

interface Waiter {
  readonly since: number;
  /** It returns false if the request has just given up, and is null after that. */
  admit: (() => boolean) | null;
  next: Waiter | null;
}

/** The workers of a node that requests keep for as long as they like. Times are in ns. */
export class HeldWorkers {
  /** The time for which they have been taken before the end of the run. */
  busy: number = 0;
  taken: number = 0;
  /** The time that they have spent waiting for each later hop of their requests. */
  readonly waits = new Map<Hop, number>();
  private first: Waiter | null = null;
  private last: Waiter | null = null;

  constructor(
    readonly count: number,
    private readonly clock: Scheduler,
    private readonly end: number,
  ) {}

  /** How long the first in line has waited. */
  get longestWait(): number {
    while (this.first?.admit === null) this.first = this.first.next;
    return this.first ? this.clock.now - this.first.since : 0;
  }

  /** Returns false if none is free within the limit. */
  *take(limit: number): Generator<Suspension, boolean, undefined> {
    const { clock } = this;
    if (this.taken < this.count) {
      this.change(1);
      return true;
    }
    const waiter: Waiter = { since: clock.now, admit: null, next: null };
    if (this.last) this.last.next = waiter;
    this.first ??= waiter;
    this.last = waiter;
    const isAdmitted = yield* clock.waitFor((admit) => Object.assign(waiter, { admit }), clock.now + limit);
    waiter.admit = null;
    return isAdmitted;
  }

  release(): void {
    while (this.first) {
      const { admit, next } = this.first;
      this.first = next;
      if (admit?.()) return;
    }
    this.change(-1);
  }

  private change(workers: number): void {
    this.taken += workers;
    this.busy += workers * Math.max(0, this.end - this.clock.now);
  }
}
