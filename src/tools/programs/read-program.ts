import { createHash } from 'node:crypto';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { basename, dirname, extname, relative, sep } from 'node:path';
import { decodeText } from '../../base/decode-text.ts';
import {
  type JavaScriptCode,
  type JavaScriptModule,
  UnusableProgram,
  type UserProgram,
  type WasiCode,
} from '../../execution/simulator/user-program.ts';
import { scriptOf } from './javascript/module-script.ts';
import { WebAssembly } from './wasi/web-assembly.ts';

const maxMib = 64;
const maxModules = 2_000;
const buildGo = 'build a WASI module, for Go with `GOOS=wasip1 GOARCH=wasm go build -o node.wasm`';

/** Reads a program without running any of it. Throws UnusableProgram, and the errors of the file system. */
export function readProgram(name: string | null, path: string): UserProgram {
  const bytes = readLimited(path);
  const code = bytes.toString('latin1', 0, 4) === '\0asm' ? wasiCode(bytes) : javaScriptCode(path, bytes);
  const hash = createHash('sha256').update(code.kind === 'wasi' ? code.bytes : JSON.stringify(code.modules));
  return { name, hash: hash.digest('hex'), code };
}

function readLimited(path: string): Buffer {
  const stats = statSync(path);
  if (!stats.isFile()) throw new UnusableProgram("isn't a file");
  if (stats.size > maxMib * 2 ** 20) throw new UnusableProgram(`is larger than the limit of ${maxMib} MiB`);
  return readFileSync(path);
}

function wasiCode(bytes: Buffer): WasiCode {
  if (!WebAssembly.validate(bytes)) throw new UnusableProgram(`is damaged, or is a component rather than a module; ${buildGo}`);
  const module = new WebAssembly.Module(bytes);
  const foreign = WebAssembly.Module.imports(module).find((each) => each.module !== 'wasi_snapshot_preview1');
  if (foreign) throw new UnusableProgram(`imports \`${foreign.module}.${foreign.name}\`, which isn't part of WASI preview 1; ${buildGo}`);
  const exported = WebAssembly.Module.exports(module).map(({ name }) => name);
  if (!exported.includes('_start') || !exported.includes('memory'))
    throw new UnusableProgram("doesn't export `_start` and `memory`; build it as a command, not as a library");
  return { kind: 'wasi', bytes };
}

function javaScriptCode(path: string, bytes: Buffer): JavaScriptCode {
  const source = decodeText(bytes);
  if (source.trim() === '') throw new UnusableProgram('is empty');
  if (source.includes('\0')) throw new UnusableProgram(`is a native program, whose clock and network dsys can't control; ${buildGo}`);
  const modules = modulesOf(realpathSync(path));
  try {
    scriptOf(modules[0] as JavaScriptModule);
  } catch (error) {
    throw new UnusableProgram(whyNotJavaScript(path, source, error as Error));
  }
  return { kind: 'javascript', modules };
}

function whyNotJavaScript(path: string, source: string, { message, stack }: Error): string {
  const extension = extname(path).toLowerCase();
  if (!/^(\.[cm]?[jt]s)?$/.test(extension))
    return 'is neither JavaScript nor a WASI module; dsys runs JavaScript, and languages that compile to it or to WASI, such as TypeScript and Go';
  const needsBundler = extension.endsWith('ts') || /^\s*(import|export)\b/m.test(source);
  const bundle = `npx esbuild ${basename(path)} --bundle --platform=node --sourcemap --outfile=node.cjs`;
  if (needsBundler) return `is TypeScript or an ES module; bundle it first: \`${bundle}\``;
  return `has a syntax error in line ${/:(\d+)\n/.exec(stack ?? '')?.[1] ?? 1}: ${message}`;
}

/** The main module and all that it requires by a literal name, so that the hash covers all code that can run. */
function modulesOf(main: string): JavaScriptModule[] {
  const indices = new Map([[main, 0]]);
  const modules: JavaScriptModule[] = [];
  for (const file of indices.keys()) {
    if (indices.size > maxModules) throw new UnusableProgram(`requires more than ${maxModules} modules; bundle it first`);
    const source = decodeText(readLimited(file)).replaceAll('\r\n', '\n');
    const requires: Record<string, number> = {};
    for (const [, , name = ''] of source.matchAll(/\brequire\(\s*(['"`])([^'"`\n]+)\1\s*\)/g)) {
      const required = resolved(file, name);
      if (required === null) continue;
      if (!indices.has(required)) indices.set(required, indices.size);
      requires[name] = indices.get(required) as number;
    }
    modules.push({ path: relative(dirname(main), file).split(sep).join('/'), source, requires, sourceMap: sourceMapOf(file, source) });
  }
  return modules;
}

/** The map that a bundler has put into a module, or beside it. */
function sourceMapOf(file: string, source: string): string | undefined {
  const [, url] = /\n\/\/# sourceMappingURL=(\S+)\s*$/.exec(source) ?? [];
  if (url === undefined) return undefined;
  if (url.startsWith('data:')) return Buffer.from(url.slice(url.indexOf(',') + 1), 'base64').toString();
  const stats = statSync(`${file}.map`, { throwIfNoEntry: false });
  return stats?.isFile() && stats.size <= maxMib * 2 ** 20 ? readFileSync(`${file}.map`, 'utf8') : undefined;
}

/** Null for a module that can't be loaded. That is an error only if the `require` runs, since it may be optional or in a comment. */
function resolved(from: string, name: string): string | null {
  if (isBuiltin(name)) return null;
  try {
    const path = createRequire(from).resolve(name);
    return path.endsWith('.node') ? null : path;
  } catch {
    return null;
  }
}
