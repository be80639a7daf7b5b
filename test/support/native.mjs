/*
 * Lets tests use the product's files as Node loads them. Vitest's own way looks up an import at each use, which makes tests take
 * up to half as long again. Each process loads this file once.
 */
import { existsSync, readFileSync } from 'node:fs';
import { registerHooks, SourceMap } from 'node:module';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** Where `compile.ts` has left what it made of a file. */
const compiled = (url) => join(process.env.DSYS_TEST_COMPILED, relative(root, fileURLToPath(url)).replace(/ts$/, 'js'));

function load(url, context, next) {
  // The bundler imports these files as text.
  if (url.endsWith('.dsys'))
    return { format: 'module', shortCircuit: true, source: `export default ${JSON.stringify(readFileSync(new URL(url), 'utf8'))}` };
  if (!url.endsWith('.ts')) return next(url, context);
  return { format: 'module', shortCircuit: true, source: readFileSync(compiled(url)) };
}

registerHooks({ load });
const prepare = Error.prepareStackTrace;
Error.prepareStackTrace = (error, frames) =>
  prepare(error, frames).replace(/(file:.*\.ts):(\d+):(\d+)/g, (place, url, line, column) => {
    const map = `${compiled(url)}.map`;
    if (!existsSync(map)) return place;
    const { originalLine, originalColumn } = new SourceMap(JSON.parse(readFileSync(map, 'utf8'))).findEntry(line - 1, column - 1);
    return `${url}:${originalLine + 1}:${originalColumn + 1}`;
  });
