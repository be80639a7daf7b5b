import { existsSync, lstatSync, readdirSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import picomatch from 'picomatch';
import { isSpecialFile, readGitFile } from './read-file.ts';

export interface FileSearch {
  wanted(name: string): boolean;
  /** Called when a folder can't be read. It may throw. */
  unreadable(folder: string, error: unknown): void;
  /** Whether files that git ignores are left out. Default: yes. */
  readonly respectsGit?: boolean;
}

/** The patterns of a `.gitignore` file, and its folder. */
interface Rules {
  readonly folder: string;
  readonly patterns: Ignore;
}

/**
 * The files below a folder, sorted by name. Skips `node_modules`, hidden entries, symbolic links to folders (so cycles
 * are harmless), pipes, devices and files that git ignores. If the given folder is itself ignored, it is still
 * searched.
 */
export function filesBelow(given: string, search: FileSearch): Generator<string> {
  const folder = resolve(given);
  const around = search.respectsGit === false ? [] : rulesAround(folder);
  return walk(folder, isIgnored(around, folder, true) ? [] : around, search);
}

function* walk(folder: string, outer: readonly Rules[], search: FileSearch): Generator<string> {
  let names: string[];
  try {
    names = readdirSync(folder).sort();
  } catch (error) {
    search.unreadable(folder, error);
    return;
  }
  const rules = search.respectsGit !== false && names.includes('.gitignore') ? [...outer, ...rulesIn(folder)] : outer;
  for (const name of names) {
    if (name.startsWith('.') || name === 'node_modules') continue;
    const path = join(folder, name);
    const isFolder = lstatSync(path).isDirectory();
    if ((!isFolder && !search.wanted(name)) || isIgnored(rules, path, isFolder)) continue;
    if (isFolder) yield* walk(path, rules, search);
    else if (!isSpecialFile(path)) yield path;
  }
}

/** Expands a glob pattern such as `systems/**\/*.dsys`. A matching folder contributes all of its files. Null if it isn't a pattern. */
export function filesMatching(pattern: string, search: FileSearch): string[] | null {
  const { base, glob, isGlob } = picomatch.scan(slashed(pattern));
  if (!isGlob) return null;
  const folder = resolve(base);
  if (!existsSync(folder)) return [];
  const matches = picomatch(glob);
  return [...filesBelow(folder, search)].filter((path) => {
    const names = slashed(relative(folder, path)).split('/');
    return names.some((_, index) => matches(names.slice(0, index + 1).join('/')));
  });
}

/** The folder that is searched for a path or a glob pattern, or null if the path is a file. */
export function searchedFolder(path: string): string | null {
  if (existsSync(path)) return lstatSync(path).isDirectory() ? resolve(path) : null;
  const { base, isGlob } = picomatch.scan(slashed(path));
  return isGlob ? resolve(base) : null;
}

/** The root of the git repository that contains a path, or null if there is none. */
export function repositoryOf(path: string): string | null {
  for (let folder = path; ; folder = dirname(folder)) {
    if (existsSync(join(folder, '.git'))) return folder;
    if (folder === dirname(folder)) return null;
  }
}

/** The ignore rules of a folder's ancestors, from the repository's root down. */
function rulesAround(folder: string): Rules[] {
  const root = repositoryOf(folder);
  if (root === null || root === folder) return [];
  const parent = dirname(folder);
  return [...(parent === root ? [] : rulesAround(parent)), ...rulesIn(parent)];
}

function rulesIn(folder: string): Rules[] {
  return [{ folder, patterns: ignore({ ignorecase: false }).add(readGitFile(join(folder, '.gitignore'))) }];
}

/** The innermost `.gitignore` that matches a path decides. */
function isIgnored(rules: readonly Rules[], path: string, isFolder: boolean): boolean {
  for (const { folder, patterns } of [...rules].reverse()) {
    const { ignored, unignored } = patterns.test(slashed(relative(folder, path)) + (isFolder ? '/' : ''));
    if (ignored || unignored) return ignored;
  }
  return false;
}

const slashed = (path: string): string => (sep === '/' ? path : path.split(sep).join('/'));
