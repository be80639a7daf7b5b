import type { Exploration } from '../../../language/model/exploration.ts';
import type { System, Timing } from '../../../language/model/system.ts';
import type { Interner } from '../states/interner.ts';
import { budgetsOf, canDrawTimes } from './explored-code.ts';
import { NodeClocks } from './node-clocks.ts';

/** How long before a timer the clock also stops, in ns. It leaves room for a replay, which orders steps by moving them a nanosecond. */
const timerLead: number = 1000;

/**
 * The discrete time of an exploration with a `duration`. Times are in ns. Each time that occurs is interned, and its id is called a moment.
 * `transitions/time-steps.ts` decides when time can pass.
 */
export class Clock {
  /** Whether a timer that is due after the end stays armed. Liveness must know that its node will still do something. */
  keepsLateTimers = false;
  /** The time of the step whose handler is running. */
  now = 0;
  private readonly times: number[] = [0];
  private readonly moments = new Map<number, number>([[0, 0]]);

  constructor(
    readonly end: number,
    readonly step: number,
    /** Time also stops at the multiples of this step, so that a finer search includes the runs of the coarse one. */
    private readonly coarseStep: number,
    private readonly timing: Timing,
    private readonly interner: Interner,
    /** Whether handlers read the clock. */
    readonly isRead: boolean,
    /** Whether more than the latencies of messages decides when a handler runs: calls, faults, random delays or the time before GST. */
    readonly hasFreeEvents: boolean,
    /** Null if the clocks of all nodes are correct. */
    readonly nodeClocks: NodeClocks | null,
  ) {}

  /** Null without a `duration`. `finer` is a shorter step that is used in addition to the exploration's own. */
  static of(system: System, exploration: Exploration, interner: Interner, isRead: boolean, finer: number | null): Clock | null {
    const { duration, step } = exploration;
    if (duration === null) return null;
    const own = step ?? Math.ceil(duration / 10);
    const hasFreeEvents =
      exploration.calls.length + budgetsOf(system, exploration).length + (system.timing.gst ?? 0) > 0 || canDrawTimes(system, exploration);
    const clock = new Clock(
      duration,
      finer ?? own,
      own,
      system.timing,
      interner,
      isRead,
      hasFreeEvents,
      NodeClocks.of(system, exploration),
    );
    clock.keepsLateTimers = exploration.liveness;
    return clock;
  }

  timeOf(moment: number): number {
    return this.times[moment] as number;
  }

  momentOf(time: number): number {
    let moment = this.moments.get(time);
    if (moment === undefined) {
      this.interner.admit();
      moment = this.times.length;
      this.times.push(time);
      this.moments.set(time, moment);
    }
    return moment;
  }

  /** The delivery deadline of a message that may take `links` times the delay of one link. */
  latestAfter(sentAt: number, links: number): number {
    const { delay, model } = this.timing;
    if (model === 'asynchronous' || delay === null) return Number.POSITIVE_INFINITY;
    return Math.max(sentAt, this.gst) + delay * links;
  }

  /** A shorter step that lets messages arrive between their sending and their deadline. Null if the current step already does. */
  get finerStep(): number | null {
    const { delay, model } = this.timing;
    return model === 'asynchronous' || delay === null || delay <= 0 || delay >= this.step ? null : delay;
  }

  /** The longest time between two stops of the clock. */
  get spacing(): number {
    return this.isRead ? Math.ceil(this.step / 2) : this.step;
  }

  /** The latest time that a run has reached. */
  get latest(): number {
    return this.times.reduce((latest, time) => Math.max(latest, time));
  }

  /** The global stabilization time of partial synchrony. */
  get gst(): number {
    return this.timing.gst ?? 0;
  }

  /**
   * The next time at which the clock stops. If handlers read it, it also stops halfway between two steps. Otherwise `now > until` would
   * rarely be seen before the timer that ends at `until` has fired, because both tend to fall on a step.
   */
  nextStep(time: number): number {
    return Math.min(this.next(time, this.step), this.next(time, this.coarseStep));
  }

  /**
   * The next stop on the way to a timer. A message that is sent when a timer is due arrives after it, so a handler that waits for its
   * clock to pass some value needs a last moment at which its messages can still overtake the timer.
   */
  nextStopFor(due: number, time: number): number {
    return this.isRead && due <= this.end && time < due - timerLead ? due - timerLead : due;
  }

  private next(time: number, step: number): number {
    const last = Math.floor(time / step) * step;
    const half = last + Math.ceil(step / 2);
    return this.isRead && time < half ? half : last + step;
  }
}
