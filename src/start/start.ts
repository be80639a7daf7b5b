/*
 * Starts a part of the bundle. A quarter of what a short command takes is V8 compiling the same functions each time, so
 * the first process leaves what it has compiled to the next ones. All of this is CommonJS: Node takes 10 ms to set up its
 * loader for ES modules, in every thread.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Script } from 'node:vm';
import { defaultLimits } from '../pipeline/api.ts';
import type { EarlyThread } from '../pipeline/early-thread.ts';
import { optimize } from '../pipeline/optimizing.ts';
import { Compiled } from './compiled.ts';
import type { parts } from './parts.ts';

type Part = keyof typeof parts;

type Bundle = { readonly parts: typeof parts };
let loaded: Bundle | undefined;

/** `name` is the bundle, which is called by its contents and stands beside this file. */
export async function start(part: Part, name: string): Promise<void> {
  if (loaded) return void (await loaded.parts[part]());
  const early = part === 'cli' ? await firstWorker(process.argv.slice(2)) : undefined;
  const path = join(__dirname, name);
  const keptOf = (each: Part): Compiled =>
    new Compiled(join(__dirname, '../cache', `${name}-${each}-${process.versions.v8}-${process.arch}`));
  const kept = keptOf(part);
  // A short command ends its analyst before that can keep anything: what the command has compiled serves it too.
  const script = new Script(readFileSync(path, 'latin1'), {
    filename: path,
    cachedData: kept.read() ?? (part === 'analysis' ? keptOf('cli').read() : undefined),
  });
  const module = { exports: {} as Bundle };
  script.runInThisContext()(require, module, pathToFileURL(path).href);
  loaded = module.exports;
  process.once('exit', () => {
    optimize('own');
    kept.keep(script, part === 'cli' ? process.argv.join(' ') : undefined);
  });
  await loaded.parts[part](early);
  if (part !== 'analysis') return;
  // An analyst is ended from outside and has no last moment: the end of its first task does.
  const { parentPort } = await import('node:worker_threads');
  parentPort?.once('message', () => setImmediate(() => kept.keep(script)));
}

/** Commands that simulate wait for their first worker, which takes longer to start than they do: it begins before all else. */
async function firstWorker([command = '', ...rest]: readonly string[]): Promise<EarlyThread | undefined> {
  // With `--watch`, other processes do the work.
  if (!['run', 'test', 'explore'].includes(command) || rest.includes('--watch') || rest.includes('-w')) return undefined;
  const { startEarly } = await import('../pipeline/early-thread.ts');
  return startEarly(join(__dirname, '../worker/worker.cjs'), defaultLimits.memoryMb);
}
