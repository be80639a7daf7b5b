/* Works out from the arguments of `dsys diff` which files belong to the old version and to the new one. */

import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { inBoth, type Versions } from '../../../base/versions.ts';
import { isSpecification } from '../../../language/frontend/library.ts';
import { nodeLibrary } from '../../../language/frontend/node-library.ts';
import { Workspace } from '../../../language/frontend/workspace.ts';
import { type Config, ConfigError, Configs, configName } from '../../../language/project/config.ts';
import { repositoryOf } from '../../../language/project/find-files.ts';
import { canonicalUri } from '../../../language/project/read-file.ts';
import type { Project } from '../../../pipeline/diff/projects.ts';
import { usageErrorOf } from '../../api/configuration.ts';
import { UsageError } from '../../api/exit-code.ts';
import { installed, pages } from '../../api/installation.ts';
import { reason } from '../../api/reason.ts';
import { Commit, commitOf, mergeBase, repositoryRoot } from './git.ts';
import { disk, slashed, type Tree, treeOf, uriOf } from './trees.ts';

/** One version of a file that isn't a specification. */
export interface OtherFile {
  readonly uri: string;
  /** The same for the same file in both versions. */
  readonly path: string;
  readonly text: string;
  /** Reads a file that this one refers to, such as `.env`. */
  readonly readOther?: (uri: string) => string | undefined;
}

/** Which files belong to `Version.skipped`. */
export interface SkipRules {
  /** Whether to read a file of this name. */
  maySkip(name: string): boolean;
  isSkipped(path: string, file: OtherFile): boolean;
}

export interface Version extends Project {
  /** What the user called it. */
  readonly name: string;
  /** The files that may be input for `dsys audit`. */
  readonly data: readonly OtherFile[];
  /** The listings and plans in text files that weren't named. They may be outdated, so they aren't compared. Also the files in unread formats. */
  readonly skipped: readonly OtherFile[];
  /** The URIs of the files that the command line names. */
  readonly named: readonly string[];
  /** The compared folders, and those of the named files. */
  readonly folders: readonly string[];
  /** The absolute paths of the environments in `dsys.json`, by their names. */
  readonly environments: ReadonlyMap<string, readonly string[]>;
  readonly tree: Tree;
  /** The name that an absolute path has in both versions. */
  pathOf(file: string): string;
}

interface Source {
  readonly name: string;
  readonly tree: Tree;
  readonly configIn: (folder: string) => Config | null;
}

const library = nodeLibrary(installed('package.json'));
/** Both versions import the same library, so its files are checked once. */
const libraryFiles = new Workspace({ readText: () => undefined, library });

export function versionsOf([first = '', ...rest]: readonly string[], rules: SkipRules | undefined): Versions<Version> {
  const [second] = rest;
  if (second === undefined || rest.length > 1 || !existsSync(first)) return revisionVersions(first, rest, rules);
  if (repositoryOf(resolve('.')) !== null && commitOf(first) !== null)
    throw new UsageError(`\`${first}\` is both a path and a revision; write \`./${first}\` or \`${first}^0\``);
  if (!existsSync(second)) throw new UsageError(`can't read \`${second}\`: no such file or folder`);
  const paths = { old: resolve(first), now: resolve(second) };
  const isFolder = disk.kindOf(paths.old) === 'folder';
  if (isFolder !== (disk.kindOf(paths.now) === 'folder')) throw new UsageError('name two files or two folders, not one of each');
  if (!isFolder && isSpecification(first) !== isSpecification(second)) throw new UsageError('only one of the two files is a .dsys file');
  return inBoth({ old: first, now: second }, (name) => {
    const path = resolve(name);
    const source = sourceOf(name, disk);
    // A `dsys.json` in the folder says which files count, as it does for a command that runs there.
    const roots = isFolder && source.configIn(path)?.folder === path ? defaultPaths(source, path) : [path];
    return versionOf(source, roots, isFolder ? [] : roots, (file) => (isFolder ? slashed(relative(path, file)) : second), rules);
  });
}

/** `main`, `main..topic`, or `main...` for the commit at which the current branch left `main`. */
function revisionVersions(range: string, paths: readonly string[], rules: SkipRules | undefined): Versions<Version> {
  const [, from = range, dots, to = ''] = /^(.+?)(\.{2,3})(?![./\\])(.*)$/s.exec(range) ?? [];
  const hint = existsSync(range) ? '; to compare files or folders, name exactly two' : '';
  if (hint !== '' && repositoryOf(resolve('.')) === null) throw new UsageError(`\`${range}\` is no git revision${hint}`);
  const root = repositoryRoot();
  const resolved = (revision: string): string => {
    const commit = commitOf(revision);
    if (commit === null)
      throw new UsageError(`\`${revision}\` is ${hint === '' ? 'neither a file, a folder nor a' : 'no'} git revision${hint}`);
    return commit;
  };
  const base = dots === '...' ? mergeBase(resolved(from), resolved(to || 'HEAD')) : resolved(from);
  const sources = {
    old: sourceOf(from, treeOf(new Commit(root, base), from), true),
    now: to === '' ? sourceOf('the working tree', disk) : sourceOf(to, treeOf(new Commit(root, resolved(to)), to)),
  };
  const given = paths.map((path) => resolve(path));
  const outside = given.find((path) => relative(root, path).startsWith('..'));
  if (outside !== undefined) throw new UsageError(`\`${outside}\` is outside the repository`);
  const missing = given.find((path) =>
    [sources.old, sources.now].every(({ tree }) => filesAt(tree, [path]).length + skippedAt(tree, [path], String, rules).length === 0),
  );
  if (missing !== undefined) throw new UsageError(`\`${relative('.', missing) || '.'}\` has nothing to compare in either version`);
  return inBoth(sources, (source) => {
    const roots = given.length > 0 ? given : defaultPaths(source, resolve('.'));
    const named = given.filter((path) => source.tree.kindOf(path) === 'file');
    return versionOf(source, roots, named, (file) => slashed(relative('.', file)), rules);
  });
}

/** @param isPast whether the user can't edit this version, so that a broken `dsys.json` in it must not block the commit that repairs it. */
function sourceOf(name: string, tree: Tree, isPast = false): Source {
  const configs = new Configs(() => pages.codes(), {
    parent: (folder) => (dirname(folder) === folder ? undefined : dirname(folder)),
    file: (folder) => join(folder, configName),
    read: tree.readSource,
  });
  const configIn = (folder: string): Config | null => {
    try {
      return configs.of(folder);
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      if (isPast) return null;
      throw usageErrorOf(error);
    }
  };
  return { name, tree, configIn };
}

function defaultPaths({ configIn }: Source, folder: string): readonly string[] {
  const config = configIn(folder);
  return config?.paths?.map((path) => resolve(config.folder, path)) ?? [folder];
}

function filesAt(tree: Tree, paths: readonly string[]): string[] {
  const isWanted = (name: string): boolean => isSpecification(name) || (/\.(ya?ml|json)$/i.test(name) && name !== configName);
  return [...new Set(paths.flatMap((path) => (tree.kindOf(path) === 'file' ? [path] : tree.find(path, isWanted))))];
}

function skippedAt(tree: Tree, roots: readonly string[], pathOf: (file: string) => string, rules: SkipRules | undefined): OtherFile[] {
  if (!rules) return [];
  const folders = roots.filter((root) => tree.kindOf(root) !== 'file');
  const found = folders.flatMap((folder) => tree.find(folder, rules.maySkip));
  const unnamed = found.filter((path) => !roots.includes(path));
  return unnamed.flatMap((path) => {
    try {
      const file: OtherFile = { uri: uriOf(path), path: pathOf(path), text: tree.readInput(path) };
      return rules.isSkipped(path, file) ? [file] : [];
    } catch {
      // Nobody asked for this file, so it must not fail the comparison if it is too large or unreadable.
      return [];
    }
  });
}

function versionOf(
  { name, tree, configIn }: Source,
  roots: readonly string[],
  named: readonly string[],
  pathOf: (file: string) => string,
  rules: SkipRules | undefined,
): Version {
  const readText = (uri: string): string | undefined | { readonly error: string } => {
    try {
      return uri.startsWith('file:') ? tree.readSource(fileURLToPath(uri)) : undefined;
    } catch (error) {
      if (error instanceof UsageError) throw error;
      return { error: reason(error) };
    }
  };
  const readOther = (uri: string): string | undefined => {
    const text = readText(uri);
    return typeof text === 'string' ? text : undefined;
  };
  const workspace = new Workspace({ readText, canonicalUri, library }, libraryFiles);
  const files = filesAt(tree, roots);
  const specifications = files.filter((file) => isSpecification(basename(file)));
  for (const file of specifications) workspace.setText(uriOf(file), tree.readInput(file));
  const configs = new Set(specifications.flatMap((file) => configIn(dirname(file)) ?? []));
  const environments = [...configs].flatMap(({ folder, environments: own = {} }) =>
    Object.entries(own).map(([each, paths]) => [each, paths.map((path) => resolve(folder, path))] as const),
  );
  return {
    name,
    folders: roots.map((root) => (tree.kindOf(root) === 'folder' ? root : dirname(root))),
    environments: new Map(environments),
    workspace,
    files: specifications.map((file) => ({ uri: uriOf(file), path: pathOf(file), settings: configIn(dirname(file)) ?? {} })),
    data: files
      .filter((file) => !isSpecification(basename(file)))
      .map((file) => ({ uri: uriOf(file), path: pathOf(file), text: tree.readInput(file), readOther })),
    skipped: skippedAt(tree, roots, pathOf, rules),
    named: named.map(uriOf),
    tree,
    pathOf,
  };
}
