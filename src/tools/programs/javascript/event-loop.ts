import { type Context, constants, createContext, Script } from 'node:vm';
import type { World } from '../guest.ts';

export type Callback = (...values: unknown[]) => unknown;

/** With `afterEvaluate`, evaluating any script runs the context's microtasks. */
const drain = new Script('');
/** The time that `setImmediate` and asynchronous file operations take. Without any, a program that polls would stop the clock. */
export const immediateNs: number = 20_000;

/** A timer with the methods of Node's `Timeout`. */
export class Timer {
  due = 0;

  constructor(
    private readonly loop: EventLoop,
    readonly id: number,
    readonly run: () => void,
    readonly delay: number,
    readonly repeats: boolean,
  ) {}

  refresh(): this {
    this.loop.schedule(this);
    return this;
  }

  close(): this {
    this.loop.cancel(this);
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  [Symbol.toPrimitive](): number {
    return this.id;
  }
}

/**
 * The event loop of one program: a new realm with its own microtask queue, and timers on the virtual clock.
 *
 * V8 queues a promise's reaction in the realm of its handler. So code out here must create promises with `global.Promise`, and must never
 * pass its own functions to `then`: they would run only after the simulation.
 */
export class EventLoop {
  // Without DONT_CONTEXTIFY, each use of a global goes through a slow interceptor.
  readonly context: Context = createContext(constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' });
  readonly global: typeof globalThis = globalOf.runInContext(this.context);
  /** The latest first. Among timers that are due together, the one that was set first is last. */
  private readonly timers: Timer[] = [];
  private readonly ticks: (() => void)[] = [];
  private lastId = 0;

  constructor(readonly world: World) {}

  get deadline(): number {
    return this.timers.at(-1)?.due ?? Number.POSITIVE_INFINITY;
  }

  after(delay: number, run: () => void, repeats = false): Timer {
    return new Timer(this, ++this.lastId, run, delay, repeats).refresh();
  }

  /** A promise for the result of `run`, which is called after the delay. */
  later<Result>(delay: number, run: () => Result): Promise<Result> {
    return new this.global.Promise((resolve, reject) => {
      this.after(delay, () => {
        try {
          resolve(run());
        } catch (error) {
          reject(error);
        }
      });
    });
  }

  schedule(timer: Timer): void {
    if (timer.due > 0) this.cancel(timer);
    timer.due = this.world.now() + timer.delay;
    this.timers.splice(this.firstAtOrBefore(timer.due), 0, timer);
  }

  /** Takes a timer or its id, and ignores anything else. */
  cancel(given: unknown): void {
    const { timers } = this;
    const at = given instanceof Timer ? timers.indexOf(given, this.firstAtOrBefore(given.due)) : timers.findIndex(({ id }) => id === given);
    if (at >= 0) timers.splice(at, 1);
  }

  nextTick(run: () => void): void {
    this.ticks.push(run);
  }

  /** Removes the next timer that is due, and returns its callback. */
  takeDue(): (() => void) | undefined {
    if (this.deadline > this.world.now()) return undefined;
    const timer = this.timers.pop() as Timer;
    timer.due = 0;
    if (timer.repeats) this.schedule(timer);
    return timer.run;
  }

  /** Runs the callbacks of `process.nextTick` and of promises, until none is left. */
  settle(): void {
    do {
      while (this.ticks.length > 0) this.ticks.shift()?.();
      drain.runInContext(this.context);
    } while (this.ticks.length > 0);
  }

  private firstAtOrBefore(time: number): number {
    let [low, high] = [0, this.timers.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.timers[middle] as Timer).due > time) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

const globalOf = new Script('globalThis');
