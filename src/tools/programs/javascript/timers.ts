import { promisify } from 'node:util';
import { epochMs } from '../guest.ts';
import type { Signal } from './abort.ts';
import { type Callback, type EventLoop, immediateNs } from './event-loop.ts';

/** As in Node, a delay that isn't between 1 ms and 24.8 days is 1 ms. */
function nanoseconds(milliseconds: unknown): number {
  const delay = Number(milliseconds);
  return (delay >= 1 && delay < 2 ** 31 ? Math.trunc(delay) : 1) * 1e6;
}

/** `node:timers/promises` */
export function timerPromises(loop: EventLoop): Record<'setTimeout' | 'setImmediate', Callback> {
  return {
    setTimeout: (delay, value, options) =>
      new loop.global.Promise((resolve, reject) => {
        const { signal } = (options ?? {}) as { signal?: Signal };
        const abort = (): void => reject(new DOMException('The operation was aborted', 'AbortError'));
        if (signal?.aborted) abort();
        signal?.addEventListener('abort', abort);
        loop.after(nanoseconds(delay), () => resolve(value));
      }),
    setImmediate: (value) => loop.later(immediateNs, () => value),
  };
}

/** `node:timers` */
export function timers(loop: EventLoop): Record<'setTimeout', (run: Callback, delay: unknown) => unknown> & Record<string, unknown> {
  const promises = timerPromises(loop);
  const clear = (timer: unknown): void => loop.cancel(timer);
  const setTimeout = (run: Callback, delay: unknown, ...values: unknown[]): unknown => loop.after(nanoseconds(delay), () => run(...values));
  const setImmediate = (run: Callback, ...values: unknown[]): unknown => loop.after(immediateNs, () => run(...values));
  return {
    setTimeout: Object.assign(setTimeout, { [promisify.custom]: promises.setTimeout }),
    setImmediate: Object.assign(setImmediate, { [promisify.custom]: promises.setImmediate }),
    setInterval: (run: Callback, delay: unknown, ...values: unknown[]) => loop.after(nanoseconds(delay), () => run(...values), true),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  };
}

/** `Date` on the virtual clock. */
export function virtualDate({ global, world }: EventLoop): DateConstructor {
  const RealDate = global.Date;
  const now = (): number => epochMs + Math.floor(world.wall() / 1e6);
  RealDate.now = now;
  return new Proxy(RealDate, {
    construct: (target, values, subclass) => Reflect.construct(target, values.length > 0 ? values : [now()], subclass),
    apply: () => new RealDate(now()).toString(),
  });
}

/** `process.hrtime` */
export function highResolutionTime({ world }: EventLoop): object {
  const hrtime = ([seconds = 0, rest = 0]: readonly number[] = []): number[] => {
    const elapsed = world.now() - seconds * 1e9 - rest;
    return [Math.floor(elapsed / 1e9), elapsed % 1e9];
  };
  return Object.assign(hrtime, { bigint: () => BigInt(world.now()) });
}
