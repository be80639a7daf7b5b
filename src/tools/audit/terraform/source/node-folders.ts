import { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { getOrInsert } from '../../../../base/get-or-insert.ts';
import { once } from '../../../../base/once.ts';
import type { HclParser } from '../hcl/syntax.ts';
import { type TerraformFolders, terraformNames } from './folders.ts';

/* Only entry points that run on Node use this. */

/** `scripts/build.mjs` puts the parser into files of its own beside the bundle, so that other commands don't pay for it. */
export const bundledHclParser = once((): Promise<HclParser> => {
  const { hclParser } = createRequire(import.meta.url)('./hcl.cjs') as typeof import('../hcl/parser.ts');
  const bytesOf = (name: string): Uint8Array => readFileSync(new URL(name, import.meta.url));
  return hclParser(bytesOf('web-tree-sitter.wasm'), bytesOf('tree-sitter-hcl.wasm'));
});

/** A tree of files with absolute paths. */
export interface FileAccess {
  /** The paths of the entries of a folder. Empty if there is none. */
  list(folder: string): readonly string[];
  /** With all links resolved. */
  realPath(path: string): string;
  read(path: string): string | undefined;
}

export function diskAccess(read: FileAccess['read']): FileAccess {
  return {
    list: (folder) => orElse(() => readdirSync(folder).map((name) => join(folder, name)), []),
    realPath: (path) => orElse(() => realpathSync(path), path),
    read,
  };
}

/** @param boundaries the folders outside of which nothing is read, not even through a link. */
export function foldersWithin(boundaries: readonly string[], { list, realPath, read }: FileAccess, parse: HclParser): TerraformFolders {
  const prefixes = [...new Set(boundaries)].map((path) => join(realPath(path), sep));
  const isInside = (path: string): boolean => prefixes.some((prefix) => join(realPath(path), sep).startsWith(prefix));
  // Many root modules can call the same module.
  const parsed = new Map<string, ReturnType<HclParser>>();
  return {
    parse: (file) => getOrInsert(parsed, file.uri, () => parse(file)),
    filesIn(uri) {
      const folder = orElse(() => fileURLToPath(uri), undefined);
      if (folder === undefined || !isInside(folder)) return 'outside';
      // Terraform skips hidden files.
      const paths = list(folder).filter((path) => terraformNames.test(path) && !/[/\\]\.(?!auto\.)[^/\\]*$/.test(path));
      return paths.toSorted().map((path) => ({ uri: pathToFileURL(path).href, text: isInside(path) ? read(path) : undefined }));
    },
  };
}

function orElse<Result>(compute: () => Result, otherwise: Result): Result {
  try {
    return compute();
  } catch {
    return otherwise;
  }
}
