import { existsSync, mkdirSync, readFileSync, realpathSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import picomatch from 'picomatch';
import { decodeText } from '../../../base/decode-text.ts';
import { filesBelow, filesMatching } from '../../../language/project/find-files.ts';
import { readSourceFile } from '../../../language/project/read-file.ts';
import { UsageError } from '../../api/exit-code.ts';
import { readData } from '../../api/files.ts';
import { reason } from '../../api/reason.ts';
import { trackedButIgnored } from '../tracked-files.ts';
import type { Commit } from './git.ts';

/** The files of one version: those on disk, or those of a commit. Paths are absolute. */
export interface Tree {
  kindOf(path: string): 'file' | 'folder' | null;
  /** The wanted files in a folder, or those that match a pattern. */
  find(path: string, wanted: (name: string) => boolean): readonly string[];
  /** A file that dsys looks for by itself, such as an import. Undefined if it doesn't exist. */
  readSource(path: string): string | undefined;
  /** A file that was named or found. */
  readInput(path: string): string;
  /** With all links resolved. */
  realPath(path: string): string;
  /** For files that aren't on disk: writes them into an empty folder, and returns the root and its copy. */
  copyInto?(folder: string): { readonly root: string; readonly copy: string };
}

export const uriOf = (path: string): string => pathToFileURL(path).href;
export const slashed = (path: string): string => path.split(sep).join('/');

/** Whether a file makes its folder a chart or an overlay. */
export function isMark(path: string): boolean {
  return /^(Chart\.yaml|kustomization\.ya?ml|Kustomization)$/.test(basename(path));
}

function unreadable(folder: string, error: unknown): never {
  throw new UsageError(`can't read \`${relative('.', folder)}\`: ${reason(error)}`);
}

export const disk: Tree = {
  kindOf: (path) => (!existsSync(path) ? null : statSync(path).isDirectory() ? 'folder' : 'file'),
  find: (path, wanted) =>
    existsSync(path)
      ? [...new Set([...filesBelow(path, { wanted, unreadable }), ...trackedButIgnored(path, wanted)])]
      : (filesMatching(path, { wanted, unreadable }) ?? []),
  realPath: (path) => (existsSync(path) ? realpathSync(path) : path),
  readSource: readSourceFile,
  readInput: (path) => readData(path).text,
};

/** Files outside the repository have no history, so they are read from disk. */
export function treeOf(commit: Commit, revision: string): Tree {
  const readSource = (path: string): string | undefined => {
    const real = commit.realPath(path);
    if (!commit.contains(real)) return disk.readSource(real);
    const submodule = commit.absentSubmoduleOf(real);
    if (submodule) throw new UsageError(`the submodule \`${relative('.', submodule)}\` isn't checked out`);
    const bytes = commit.bytesOf(real);
    if (bytes === undefined && basename(path) !== 'dsys.json' && commit.ignores(real))
      throw new UsageError(
        `\`${revision}\` needs \`${relative('.', path)}\`, which git ignores; generate both versions, and compare the two folders`,
      );
    return bytes && decodeText(bytes);
  };
  const kindOf: Tree['kindOf'] = (path) => {
    const real = commit.realPath(path);
    return commit.contains(real) ? commit.kindOf(real) : disk.kindOf(real);
  };
  return {
    kindOf,
    realPath: (path) => (commit.contains(commit.realPath(path)) ? commit.realPath(path) : disk.realPath(commit.realPath(path))),
    copyInto: (folder) => ({ root: commit.root, copy: copyOf(commit, folder) }),
    readSource,
    readInput: (path) => {
      try {
        return (readSource(path) ?? '').replace(/\r\n?/g, '\n');
      } catch (error) {
        if (error instanceof UsageError) throw error;
        throw new UsageError(`can't read \`${relative('.', path)}\` in \`${revision}\`: ${reason(error)}`);
      }
    },
    find(path, wanted) {
      const { base, glob } = kindOf(path) === null ? picomatch.scan(slashed(path)) : { base: path, glob: '' };
      const folder = commit.realPath(resolve(base));
      if (!commit.contains(folder)) return disk.find(path, wanted);
      const matches = glob === '' ? () => true : picomatch(glob);
      const files = commit.filesBelow(folder).filter((file) => {
        const names = relative(folder, file).split(sep);
        const isSkipped = names.some((name) => name.startsWith('.') || name === 'node_modules');
        return (
          !isSkipped &&
          wanted(basename(file)) &&
          kindOf(file) === 'file' &&
          names.some((_, at) => matches(names.slice(0, at + 1).join('/')))
        );
      });
      commit.load(files);
      return files.map((file) => resolve(base, relative(folder, file)));
    },
  };
}

/** Copies what charts and overlays may use, but no links that leave the repository. Unlike a checkout, this runs no filters or hooks. */
function copyOf(commit: Commit, folder: string): string {
  const copy = join(folder, basename(commit.root));
  const inCopy = (path: string): string => join(copy, relative(commit.root, path));
  const all = commit.filesBelow(commit.root);
  const marked = all.filter(isMark).map((file) => dirname(file) + sep);
  const links = all.filter((file) => commit.realPath(file) !== file);
  const needed = [...marked, ...links, ...links.map((file) => commit.realPath(file))];
  const files = all.filter((file) => /\.(ya?ml|json|sourceignore)$/i.test(file) || needed.some((path) => file.startsWith(path)));
  commit.load(files);
  for (const file of files) {
    const real = commit.realPath(file);
    if (!commit.contains(real)) continue;
    mkdirSync(dirname(inCopy(file)), { recursive: true });
    if (real === file) writeFileSync(inCopy(file), commit.bytesOf(file) ?? '');
    else symlinkSync(inCopy(real), inCopy(file));
  }
  // Argo CD's sources are compared with the repository's remotes.
  const config = join(commit.root, '.git', 'config');
  const remotes = existsSync(config) ? readFileSync(config, 'utf8').match(/^\s*url\s*=.*/gm) : null;
  mkdirSync(dirname(inCopy(config)), { recursive: true });
  writeFileSync(inCopy(config), (remotes ?? []).map((line) => `url = ${/[^/:\s]*\/*$/.exec(line.trim())}`).join('\n'));
  return copy;
}
