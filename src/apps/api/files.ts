import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { decodeText } from '../../base/decode-text.ts';
import { shellWord } from '../../base/shell-word.ts';
import { listed } from '../../base/units.ts';
import { isSpecification } from '../../language/frontend/library.ts';
import type { FileSearch } from '../../language/project/find-files.ts';
import { filesBelow, filesMatching, repositoryOf } from '../../language/project/find-files.ts';
import { maxSourceBytes, readAtMost, readSourceFile, standardInput } from '../../language/project/read-file.ts';
import { UsageError } from './exit-code.ts';
import { installed } from './installation.ts';
import { reason } from './reason.ts';

/** The URIs whose content comes from standard input. */
const piped = new Set<string>();

/** Registers standard input (`-`) under a file name, which is used to resolve imports and to locate findings. */
function fromInput(filename = 'stdin.dsys'): string {
  const uri = pathToFileURL(resolve(filename)).href;
  piped.add(uri);
  return uri;
}

/** In-memory texts that were passed to the API instead of files. */
const given = new Map<string, string>();

/** Registers an in-memory text as the content of a file, and returns its URI. */
export function withText(path: string, text: string): string {
  const uri = pathToFileURL(resolve(path)).href;
  if (given.has(uri)) throw new UsageError(`\`${path}\` is given twice; each input needs its own path`);
  // A byte order mark would shift the columns of the first line.
  given.set(uri, text.replace(/^\ufeff/, ''));
  return uri;
}

export const isInput = (uri: string): boolean => piped.has(uri);

/** Expands the command line's files, folders and patterns to a list of distinct URIs in a stable order. */
export function collectFiles(paths: readonly string[], stdinFilename?: string): string[] {
  const found = new Set<string>();
  for (const path of paths) {
    if (path === '-') found.add(fromInput(stdinFilename));
    else
      for (const file of filesAt(shippedFile(path) ?? path, isSpecification, '.dsys files')) found.add(pathToFileURL(resolve(file)).href);
  }
  return [...found];
}

/** The URI for a command that takes exactly one file. */
export function singleFile(path: string, stdinFilename?: string): string {
  if (path === '-') return fromInput(stdinFilename);
  const shipped = shippedFile(path);
  if (shipped) return pathToFileURL(shipped).href;
  if (isFolder(path)) throw new UsageError(`\`${path}\` is a folder; name a file, or run all its scenarios with \`dsys test ${path}\``);
  return pathToFileURL(resolve(path)).href;
}

/** The ready-made system that a path such as `dsys/maelstrom/echo` stands for, unless the user has such a file. */
export function shippedFile(path: string): string | null {
  const [, name] = /^dsys\/maelstrom\/([^/\\]*?)(?:\.dsys)?$/.exec(path) ?? [];
  if (name === undefined || existsSync(path)) return null;
  const folder = installed('library/maelstrom');
  const names = readdirSync(folder).map((file) => basename(file, '.dsys'));
  if (names.includes(name)) return join(folder, `${name}.dsys`);
  throw new UsageError(`there is no \`${path}\`; choose from ${listed(names, names.length)}`);
}

/** The text of a specification that the user has named. It may be a pipe, as in `dsys check <(generate)`. */
export function readNamed(uri: string): string {
  const text = given.get(uri) ?? reading(uri, (source) => decodeText(readAtMost(source, maxSourceBytes)));
  if (!text.startsWith('{"format":"dsys-trace",')) return text;
  const path = displayPath(uri);
  const page = `dsys export html ${shellWord(path)} --out run.html`;
  throw new UsageError(`\`${path}\` is a saved run, and not a .dsys file; to see it, open it in VS Code, or run \`${page}\``);
}

/** Turns any failure to read a file or standard input into a usage error. */
function reading(uri: string, read: (source: string | typeof standardInput) => string): string {
  try {
    return read(piped.has(uri) ? standardInput : fileURLToPath(uri));
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`can't read ${piped.has(uri) ? 'standard input' : `\`${displayPath(uri)}\``}: ${reason(error)}`, { cause: error });
  }
}

/** The maximum size of a data file, such as a log or a manifest, in MiB. */
const maxDataMib = 64;

/** Reads another tool's data file. `shown` is its name for messages. */
export function readData(path: string): { readonly uri: string; readonly text: string; readonly shown: string } {
  if (path !== '-' && isFolder(path)) throw new UsageError(`\`${path}\` is a folder; name its files`);
  const uri = singleFile(path, 'standard input');
  const shown = displayPath(uri);
  const limit = maxDataMib * 2 ** 20;
  const text = reading(uri, (source) => {
    const size = source === standardInput ? 0 : statSync(source).size;
    if (size > limit) throw new UsageError(`\`${shown}\` is ${Math.ceil(size / 2 ** 20)} MiB; the limit is ${maxDataMib} MiB`);
    // The size of a pipe or a device is known only by reading it.
    const bytes = readAtMost(source, limit + 1);
    if (bytes.length <= limit) return decodeText(bytes);
    throw new UsageError(`${piped.has(uri) ? shown : `\`${shown}\``} is larger than the limit of ${maxDataMib} MiB`);
  });
  return { uri, text: text.replace(/\r\n?/g, '\n'), shown };
}

/** Expands paths to data files, selecting the files in folders by `names`. `what` describes them in messages. */
export function collectData(paths: readonly string[], names: RegExp, what: string, skip?: FileSearch['unreadable']): readonly string[] {
  return paths.flatMap((path) => (path === '-' ? [path] : filesAt(path, (name) => names.test(name), what, skip)));
}

/** Expands a file, folder or pattern to the `wanted` files. `what` describes them in messages. */
function filesAt(
  path: string,
  wanted: (name: string) => boolean,
  what: string,
  skip: FileSearch['unreadable'] = unreadable,
): readonly string[] {
  const search = { wanted, unreadable: skip };
  const matching = existsSync(path) ? null : filesMatching(path, search);
  if (matching?.length === 0) throw new UsageError(`\`${path}\` matches no ${what}`);
  if (matching) return matching;
  if (!isFolder(path)) return [path];
  const files = [...filesBelow(path, search)];
  if (files.length > 0) return files;
  const [ignored] = filesBelow(path, { ...search, respectsGit: false });
  throw new UsageError(
    `\`${path}\` contains no ${what}${ignored === undefined ? '' : " that git doesn't ignore; name the files to include them"}`,
  );
}

function unreadable(folder: string, error: unknown): never {
  throw new UsageError(`can't read \`${displayPath(pathToFileURL(folder).href)}\`: ${reason(error)}`);
}

/** Reads an imported file for the workspace. */
export function readImported(uri: string): string | undefined | { error: string } {
  if (!uri.startsWith('file:')) return undefined;
  try {
    return readSourceFile(fileURLToPath(uri));
  } catch (error) {
    return { error: reason(error) };
  }
}

/** A file's path for messages, which is relative if the file is inside the working directory. */
export function displayPath(uri: string): string {
  if (!uri.startsWith('file:')) return uri;
  const path = fileURLToPath(uri);
  const below = relative(process.cwd(), path);
  const shown = below.startsWith('..') || isAbsolute(below) || below === '' ? path : below;
  return sep === '/' ? shown : shown.split(sep).join('/');
}

/** A file's real path relative to the root of its repository, with `/`. Outside a repository, the working directory is the root. */
export function repositoryPath(uri: string): string | null {
  if (!uri.startsWith('file:')) return null;
  const path = existsSync(fileURLToPath(uri)) ? realpathSync(fileURLToPath(uri)) : fileURLToPath(uri);
  const below = relative(repositoryOf(dirname(path)) ?? process.cwd(), path);
  return below.startsWith('..') || isAbsolute(below) ? null : below.split(sep).join('/');
}

export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch (error) {
    throw new UsageError(`can't read \`${path}\`: ${reason(error)}`);
  }
}
