/*
 * Lets tests use the product's files as Node loads them. Vitest's own way looks up an import at each use, which makes tests take
 * up to half as long again. Each process loads this file once, and Node loads it once more for its hook.
 */
import { existsSync, readFileSync } from 'node:fs';
import { register, SourceMap } from 'node:module';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** Where `compile.ts` has left what it made of a file. */
const compiled = (url) => join(process.env.DSYS_TEST_COMPILED, relative(root, fileURLToPath(url)).replace(/ts$/, 'js'));

export async function load(url, context, next) {
  // The bundler imports these files as text.
  if (url.endsWith('.dsys'))
    return { format: 'module', shortCircuit: true, source: `export default ${JSON.stringify(readFileSync(new URL(url), 'utf8'))}` };
  if (!url.endsWith('.ts')) return next(url, context);
  return { format: 'module', shortCircuit: true, source: readFileSync(compiled(url)) };
}

if (isMainThread) {
  register(import.meta.url);
  const prepare = Error.prepareStackTrace;
  Error.prepareStackTrace = (error, frames) =>
    prepare(error, frames).replace(/(file:.*\.ts):(\d+):(\d+)/g, (place, url, line, column) => {
      const map = `${compiled(url)}.map`;
      if (!existsSync(map)) return place;
      const { originalLine, originalColumn } = new SourceMap(JSON.parse(readFileSync(map, 'utf8'))).findEntry(line - 1, column - 1);
      return `${url}:${originalLine + 1}:${originalColumn + 1}`;
    });
}
