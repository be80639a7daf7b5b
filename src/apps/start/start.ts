/*
 * Starts one of the programs in the bundle. V8 spends a quarter of a short command's time compiling the same functions,
 * so the first process saves a code cache for later ones. Everything here is CommonJS, because Node takes 10 ms per
 * thread to set up its ES module loader.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cachedDataVersionTag } from 'node:v8';
import { Script } from 'node:vm';
import { CodeCache } from './code-cache.ts';

type Bundle = typeof import('./parts.ts');
type Part = keyof Bundle['parts'];

let loaded: Bundle | undefined;

/** @param name the bundle's content-hashed file name, in the same folder as this file. */
export async function start(part: Part, name: string): Promise<void> {
  if (loaded) return void (await loaded.parts[part]());
  const path = join(__dirname, name);
  // The tag stands for V8's version and flags. The editor has other flags than a command, and V8 rejects the other's cache.
  const cacheOf = (each: string): CodeCache => new CodeCache(`${name}-${each}-${cachedDataVersionTag()}-${process.arch}`);
  // `check` is short and the most frequent command, so it has its own, smaller cache.
  const cache = cacheOf(part === 'cli' && process.argv[2] === 'check' ? 'check' : part);
  // A short command ends its analysis worker before that can save a cache, so the worker falls back to the command's
  // cache.
  const script = scriptOf(path, (spare) => cache.read(spare) ?? (part === 'analysis' ? cacheOf('cli').read(spare) : undefined));
  loaded = exportsOf(script, path);
  process.once('exit', () => cache.save(script));
  // All output has been written by then. Exiting explicitly skips Node's slow release of its memory.
  if (part === 'cli') process.once('beforeExit', () => process.exit());
  await loaded.parts[part]();
  if (part !== 'analysis') return;
  // The analysis worker is terminated without an `exit` event, so it saves its cache after its first task.
  const { parentPort } = await import('node:worker_threads');
  parentPort?.once('message', () => setImmediate(() => cache.save(script)));
}

/** Loads the bundle into another program. It goes without the cache, which needs a hook at the exit of the process. */
export function load(name: string): Bundle {
  const path = join(__dirname, name);
  return exportsOf(
    scriptOf(path, () => undefined),
    path,
  );
}

/** Evaluates the bundle, which `scripts/build.mjs` has wrapped in a function. */
function exportsOf(script: Script, path: string): Bundle {
  const bundle = { exports: {} };
  script.runInThisContext()(bundle, require, pathToFileURL(path).href);
  return bundle.exports as Bundle;
}

function scriptOf(path: string, compiled: (spare: Buffer) => Buffer | undefined): Script {
  const bytes = readFileSync(path);
  const source = bytes.toString();
  return new Script(source, { filename: path, cachedData: compiled(bytes) });
}
