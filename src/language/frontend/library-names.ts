import { PRODUCTS_PATH } from './library.ts';

/** A declaration that a library file exports. */
export interface LibraryName {
  readonly kind: 'protocol' | 'product' | 'specification' | 'adversary' | 'part';
  readonly name: string;
  /** The import path, such as `dsys/consensus/raft`. */
  readonly path: string;
  /** The first sentence of its comment. */
  readonly summary: string;
  /** The whole comment, without its stars. */
  readonly documentation: string;
}

/** Finds a file's exports with a regular expression, so that the user doesn't have to wait for the library to be parsed. */
export function namesIn(path: string, text: string): LibraryName[] {
  const declared = /(?:\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\s*)?^(protocol|product|specification|adversary|part) (\w+)/gm;
  return [...text.matchAll(declared)].map(([, comment = '', kind, name]) => ({
    kind: kind as LibraryName['kind'],
    name: name as string,
    path: kind === 'product' ? PRODUCTS_PATH : path,
    documentation: comment.replace(/^[ \t]*\* ?/gm, '').trim(),
    summary: /^.*?\.(?=\s|$)/s.exec(comment.replace(/\s*\n\s*\*? ?/g, ' ').trim())?.[0] ?? '',
  }));
}
