import { isLibraryUri, LIBRARY_SCHEME } from '../../base/source.ts';
import { isDataFile } from '../../readers/maps/formats.ts';

export { isLibraryUri, LIBRARY_SCHEME };

/**
 * The standard protocols, written in dsys and shipped with the tool. `import … from "dsys/consensus/raft"` names the file
 * `library/consensus/raft.dsys`, whose URI is `dsys-library:/consensus/raft.dsys` whatever the tool runs on.
 */
export interface Library {
  /** Lists paths without their extension, such as `consensus/raft`. */
  list(): readonly string[];
  read(path: string): string | undefined;
}

const PREFIX = 'dsys/';

/** The import path of all products. It isn't a file: each imported name is looked up in the files of `library/products`. */
export const PRODUCTS_PATH = 'dsys/products';

/** The path with which users import from a library file, such as `dsys/consensus/raft`. */
export function publicPath(path: string): string {
  return (PREFIX + path).startsWith(`${PRODUCTS_PATH}/`) ? PRODUCTS_PATH : PREFIX + path;
}

/** The library files that declare products. */
export function productPaths(library: Library): string[] {
  return library.list().filter((path) => publicPath(path) === PRODUCTS_PATH);
}

/** The library file of each product, by name. It only scans the texts, so that unused products are never parsed. */
export function productFiles(library: Library): ReadonlyMap<string, string> {
  const paths = productPaths(library);
  return new Map(
    paths.flatMap((path) => [...(library.read(path) ?? '').matchAll(/^product (\w+)/gm)].map(([, name = '']) => [name, libraryUri(path)])),
  );
}

export const emptyLibrary: Library = { list: () => [], read: () => undefined };

export function libraryUri(path: string): string {
  return `${LIBRARY_SCHEME}/${path}.dsys`;
}

/** `consensus/raft` of `dsys-library:/consensus/raft.dsys`. */
export function libraryPath(uri: string): string {
  return uri.slice(LIBRARY_SCHEME.length + 1).replace(/\.dsys$/, '');
}

/** Whether a file name has the extension `.dsys`, ignoring case. */
export function isSpecification(name: string): boolean {
  return /\.dsys$/i.test(name);
}

/** Resolves an import to a URI. Returns undefined if the path is neither relative nor in the library. */
export function resolveImport(from: string, path: string): string | undefined {
  if (path.startsWith(PREFIX)) return libraryUri(path.slice(PREFIX.length).replace(/\.dsys$/, ''));
  if (!path.startsWith('./') && !path.startsWith('../')) return undefined;
  try {
    const escaped = escapedPath(path);
    return new URL(isSpecification(path) ? escaped : `${escaped}.dsys`, from).href;
  } catch {
    return undefined;
  }
}

/** The extensions with which spreadsheets save a table as text. */
const tableExtensions: readonly string[] = ['csv', 'tsv', 'txt'];

export function isTable(path: string): boolean {
  return tableExtensions.includes(path.slice(path.lastIndexOf('.') + 1).toLowerCase());
}

/** The URI of the file that `latencies` or `node … from` names. Undefined unless it is the relative path of a table or map. */
export function resolveTable(from: string, path: string): string | undefined {
  if (!isDataFile(path) || /^([/\\]|\w+:)/.test(path)) return undefined;
  try {
    return new URL(`./${escapedPath(path)}`, from).href;
  } catch {
    return undefined;
  }
}

/** In a URL, these characters would start an escape, a query or a fragment, or be dropped. */
function escapedPath(path: string): string {
  return path.replace(/[%?#\t\n\r]/g, encodeURIComponent);
}

/** The path with which the file `from` would import the file `to`. */
export function importPath(from: string, to: string): string {
  if (isLibraryUri(to) && !isLibraryUri(from)) return publicPath(libraryPath(to));
  const here = from.split('/').slice(0, -1);
  const there = to.split('/');
  let common = 0;
  while (common < here.length && common < there.length - 1 && here[common] === there[common]) common++;
  const up = here.length - common;
  const path = `${up === 0 ? './' : '../'.repeat(up)}${there.slice(common).join('/')}`;
  return decodeURIComponent(path.replace(/\.dsys$/, ''));
}
