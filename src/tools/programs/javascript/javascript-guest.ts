import type { EventEmitter } from 'node:events';
import { isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { inspect, types } from 'node:util';
import type { Script } from 'node:vm';
import { ProgramFailure } from '../../../execution/simulator/foreign-program.ts';
import type { JavaScriptCode, JavaScriptModule } from '../../../execution/simulator/user-program.ts';
import type { Boot, Guest, World } from '../guest.ts';
import { excerpt } from '../wire.ts';
import { builtinModules, installGlobals } from './environment.ts';
import { type Callback, EventLoop } from './event-loop.ts';
import { scriptOf } from './module-script.ts';
import { takeRejections } from './rejections.ts';
import { placeOf } from './source-places.ts';
import { StandardInput } from './streams.ts';

interface CompiledModule extends JavaScriptModule {
  /** Null if it isn't valid CommonJS, which matters only if it is required. */
  readonly script: Script | null;
}

/** Each start gets a new realm, so that nothing carries over from another node or run. The scripts are compiled once. */
export function javaScriptBoot({ modules }: JavaScriptCode): Boot {
  const compiled = modules.map((module): CompiledModule => {
    try {
      return { ...module, script: scriptOf(module) };
    } catch {
      return { ...module, script: null };
    }
  });
  return (world) => new JavaScriptGuest(compiled, world);
}

class JavaScriptGuest implements Guest {
  private readonly loop: EventLoop;
  private readonly stdin: StandardInput;
  private readonly process: EventEmitter;
  private readonly builtin: (name: string) => unknown;
  private readonly functions: readonly (Callback | undefined)[];
  private readonly loaded: { exports: unknown }[] = [];

  constructor(
    private readonly modules: readonly CompiledModule[],
    world: World,
  ) {
    this.loop = new EventLoop(world);
    this.stdin = new StandardInput(this.loop);
    this.process = installGlobals(this.loop, this.stdin);
    this.builtin = builtinModules(this.loop, this.stdin);
    // Evaluating a script runs the microtasks, which must not happen in the middle of a `require`.
    this.functions = modules.map(({ script }) => script?.runInContext(this.loop.context));
  }

  step(line: string | null): number {
    const { loop } = this;
    if (this.loaded.length === 0) this.runTask(() => this.load(0));
    for (let timer = loop.takeDue(); timer; timer = loop.takeDue()) this.runTask(timer);
    if (line !== null) this.runTask(() => this.stdin.pushLine(line));
    return loop.deadline;
  }

  stop(): void {}

  private runTask(task: () => unknown): void {
    try {
      task();
      this.loop.settle();
    } catch (error) {
      this.handle(error, ['uncaughtException']);
    }
    for (const reason of takeRejections()) this.handle(reason, ['unhandledRejection', 'uncaughtException']);
  }

  /** As in Node, an error ends the program unless it listens to one of these events. */
  private handle(error: unknown, events: readonly string[]): void {
    if (error instanceof ProgramFailure) throw error;
    const event = events.find((each) => this.process.listenerCount(each) > 0);
    if (event === undefined) throw this.failureOf(error, events.length > 1);
    try {
      this.process.emit(event, error);
      this.loop.settle();
    } catch (next) {
      this.handle(next, []);
    }
  }

  private failureOf(error: unknown, isRejection: boolean): ProgramFailure {
    const isError = types.isNativeError(error);
    const place = isError ? placeOf(String(error.stack), this.modules) : undefined;
    const what = isError ? `${error.name}: ${error.message}` : inspect(error, { breakLength: Number.POSITIVE_INFINITY });
    const how = isRejection ? "didn't handle a rejected promise" : 'threw an error';
    return new ProgramFailure('throws', `the program ${how}${place ? ` at ${place}` : ''}: ${excerpt(what.split('\n')[0] ?? '', 200)}`);
  }

  private load(index: number): unknown {
    const known = this.loaded[index];
    if (known) return known.exports;
    const { path, requires } = this.modules[index] as CompiledModule;
    const run = this.functions[index];
    if (run === undefined) throw new ProgramFailure('unsupported', `the program requires \`${path}\`, which isn't valid CommonJS`);
    const module = { exports: new this.loop.global.Object() };
    this.loaded[index] = module;
    const require = (name: string): unknown => (Object.hasOwn(requires, name) ? this.load(requires[name] as number) : this.outside(name));
    const file = posix.resolve('/', path);
    run.call(module.exports, module.exports, Object.assign(require, { main: this.loaded[0] }), module, file, posix.dirname(file));
    return module.exports;
  }

  private outside(name: string): unknown {
    if (!isBuiltin(name)) throw new ProgramFailure('unsupported', `the program requires \`${name}\`, which dsys can't find`);
    const builtin = this.builtin(name.replace(/^node:/, ''));
    if (builtin === undefined) throw new ProgramFailure('unsupported', `the program requires \`${name}\`, which isn't simulated`);
    return builtin;
  }
}
