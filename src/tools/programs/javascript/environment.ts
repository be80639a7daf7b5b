/* What a program finds instead of Node: its globals and built-in modules. This makes it repeatable, but is not a sandbox. */
import { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import { posix } from 'node:path';
import util from 'node:util';
import { once } from '../../../base/once.ts';
import { ProgramFailure } from '../../../execution/simulator/foreign-program.ts';
import { epochMs } from '../guest.ts';
import { abortGlobals } from './abort.ts';
import { nodeCrypto, webCrypto } from './crypto.ts';
import type { Callback, EventLoop } from './event-loop.ts';
import { fileSystem } from './file-system.ts';
import { outputStream, type StandardInput, virtualConsole } from './streams.ts';
import { structuredCloneFor } from './structured-clone.ts';
import { highResolutionTime, timerPromises, timers, virtualDate } from './timers.ts';

/** These neither read the outside world nor use the event loop, so programs get the real ones. */
const pureModules: readonly string[] = ['assert', 'assert/strict', 'buffer', 'querystring', 'string_decoder', 'url', 'util/types'];
/** `Buffer` belongs to this realm, so its base classes must too. Otherwise `instanceof Uint8Array` would be false for it. */
const sharedGlobals = { Buffer, Uint8Array, ArrayBuffer, TextEncoder, TextDecoder, URL, URLSearchParams, atob, btoa };

/** Installs the globals, and returns `process`. */
export function installGlobals(loop: EventLoop, stdin: StandardInput): EventEmitter {
  const { global, world } = loop;
  const process = virtualProcess(loop, stdin);
  const timerGlobals = timers(loop);
  global.Math.random = () => world.random();
  Object.assign(global, sharedGlobals, timerGlobals, abortGlobals(timerGlobals.setTimeout), {
    global,
    process,
    console: virtualConsole(loop),
    crypto: webCrypto(loop),
    Date: virtualDate(loop),
    performance: { timeOrigin: epochMs, now: () => world.now() / 1e6 },
    structuredClone: structuredCloneFor(global),
    queueMicrotask: (run: Callback) => void global.Promise.resolve().then(run),
  });
  return process;
}

function virtualProcess(loop: EventLoop, stdin: StandardInput): EventEmitter {
  const { world } = loop;
  return Object.assign(new EventEmitter(), {
    stdin,
    stdout: outputStream(loop, 1, world.stdout),
    stderr: outputStream(loop, 2, world.stderr),
    env: {},
    argv: ['node', 'main'],
    pid: 1,
    platform: 'linux',
    release: { name: 'node' },
    version: 'v20.0.0',
    versions: { node: '20.0.0' },
    cwd: () => '/',
    uptime: () => world.now() / 1e9,
    hrtime: highResolutionTime(loop),
    nextTick: (run: Callback, ...values: unknown[]) => loop.nextTick(() => run(...values)),
    exit(code = 0): never {
      throw new ProgramFailure('throws', `the program exited with code ${code}`);
    },
    [Symbol.toStringTag]: 'process',
  });
}

/** Returns the function that provides a built-in module by its name without `node:`, or undefined if it isn't simulated. */
export function builtinModules(loop: EventLoop, stdin: StandardInput): (name: string) => unknown {
  const { global } = loop;
  const real = (name: string): never => createRequire(process.execPath)(`node:${name}`) as never;
  const readline = (): object => ({ createInterface: () => stdin.readLines() });
  const fs = once(() => fileSystem(loop));
  const modules: Readonly<Record<string, () => unknown>> = {
    ...Object.fromEntries(pureModules.map((name) => [name, () => real(name)])),
    crypto: once(() => nodeCrypto(loop, real('crypto'))),
    events: once(() => events(loop)),
    fs,
    'fs/promises': () => fs().promises,
    os: () => ({ EOL: '\n', tmpdir: () => '/tmp', hostname: () => 'localhost', platform: () => 'linux' }),
    path: () => ({ ...posix, resolve: (...parts: string[]) => posix.resolve('/', ...parts) }),
    perf_hooks: () => ({ performance: global.performance }),
    process: () => global.process,
    readline,
    'readline/promises': readline,
    timers: () => timers(loop),
    'timers/promises': () => timerPromises(loop),
    tty: () => ({ isatty: () => false }),
    util: once(() => utilities(loop)),
  };
  return (name) => (Object.hasOwn(modules, name) ? modules[name]?.() : undefined);
}

function events({ global }: EventLoop): unknown {
  function Emitter(this: EventEmitter, options?: object): void {
    Reflect.apply(EventEmitter, this, [options]);
  }
  Emitter.prototype = EventEmitter.prototype;
  const next = (emitter: EventEmitter, name: string): Promise<unknown[]> =>
    new global.Promise((resolve) => emitter.once(name, (...values) => resolve(values)));
  return Object.assign(Emitter, { EventEmitter: Emitter, once: next });
}

function utilities({ global }: EventLoop): object {
  const promisify = (original: Callback & { [util.promisify.custom]?: Callback }): Callback =>
    original[util.promisify.custom] ??
    function (this: unknown, ...values) {
      return new global.Promise((resolve, reject) => {
        original.call(this, ...values, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
      });
    };
  const { format, inspect, inherits, isDeepStrictEqual, types } = util;
  const deprecate = (original: Callback): Callback => original;
  return { format, inspect, inherits, isDeepStrictEqual, types, TextEncoder, TextDecoder, promisify, deprecate, debuglog: () => () => {} };
}
