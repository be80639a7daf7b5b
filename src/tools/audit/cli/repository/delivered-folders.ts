import { existsSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import ignore from 'ignore';
import picomatch from 'picomatch';
import { trackedButIgnored } from '../../../../apps/cli/tracked-files.ts';
import { filesBelow, repositoryOf } from '../../../../language/project/find-files.ts';
import { readGitFile } from '../../../../language/project/read-file.ts';
import type { Delivery } from '../../kubernetes/delivery.ts';
import { textAt } from './overlays.ts';

/* Finds the folder and the files that an object of Flux or Argo CD deploys. */

export interface DeliveredFolder {
  /** What the object's paths start from. Nothing outside it is read. */
  readonly root: string;
  readonly folder: string;
}

export function isWithin(path: string, folder: string): boolean {
  return join(path, sep).startsWith(join(folder, sep));
}

/** Whether a path exists, and stays inside a folder even through links. */
export function existsWithin(path: string, folder: string): boolean {
  return existsSync(path) && isWithin(realpathSync(path), realpathSync(folder));
}

/**
 * The input may be a copy of a repository inside another folder, so if the boundary lacks the path, the nearest folder that has it counts.
 * @param boundaryOf the outermost folder that may be read from a given one.
 */
export function deliveredFolder(
  { resource, path, repository }: Delivery,
  boundaryOf: (folder: string) => string,
): DeliveredFolder | undefined {
  if (!resource.uri.startsWith('file:') || path === '') return undefined;
  const home = dirname(fileURLToPath(resource.uri));
  const boundary = boundaryOf(home);
  const names = relative(boundary, home).split(sep);
  const roots = [boundary, ...names.map((_, at) => join(boundary, ...names.slice(0, at + 1))).reverse()];
  const root = roots.find((each) => existsWithin(join(each, path), each) && statSync(join(each, path)).isDirectory());
  return root === undefined || isOtherRepository(repository, root) ? undefined : { root, folder: join(root, path) };
}

/** Forks and mirrors have other addresses, so only the last name counts. */
function isOtherRepository(address: string | undefined, root: string): boolean {
  if (!address || repositoryOf(root) !== root) return false;
  const nameOf = (url: string): string => (/([^/:]+?)(\.git)?\/*$/.exec(url)?.[1] ?? '').toLowerCase();
  const remotes = [...readGitFile(join(root, '.git', 'config')).matchAll(/^\s*url\s*=\s*(\S+)/gm)];
  return remotes.length > 0 && !remotes.some(([, url = '']) => nameOf(url) === nameOf(address));
}

/** What is deployed from a folder without a kustomization. Flux takes all manifests below it, and the subfolders that have one. */
export function deliveredEntries({ root, folder }: DeliveredFolder, directory?: Delivery['directory']): readonly string[] {
  const names = directory ? /\.(ya?ml|json)$/ : /\.ya?ml$/;
  const wanted = (name: string): boolean => names.test(name);
  const found = [...filesBelow(folder, { wanted, unreadable: () => undefined }), ...trackedButIgnored(folder, wanted)];
  const all = [...new Set(found)].filter((path) => existsWithin(path, root));
  if (directory)
    return all.filter(
      (path) => isChosen(relative(folder, path).replaceAll(sep, '/'), directory) && !textAt(path)?.includes('+argocd:skip-file-rendering'),
    );
  const files = all.filter((path) => !isSourceIgnored(path, root));
  const overlays = files.flatMap((path) => (/^kustomization\./.test(basename(path)) ? dirname(path) : []));
  const outermost = (path: string): string =>
    overlays.filter((each) => isWithin(path, each)).sort((a, b) => a.length - b.length)[0] ?? path;
  return [...new Set(files.map(outermost))];
}

/** In Argo CD's patterns, a `*` also matches slashes. */
function isChosen(path: string, { recurses, include, exclude }: NonNullable<Delivery['directory']>): boolean {
  const matches = (pattern: string): boolean => pattern !== '' && picomatch.isMatch(path, pattern, { bash: true });
  return (recurses || !path.includes('/')) && !matches(exclude) && (include === '' || matches(include));
}

function isSourceIgnored(path: string, root: string, folder: string = dirname(path)): boolean {
  const rules = ignore({ ignorecase: false }).add(textAt(join(folder, '.sourceignore')) ?? '');
  const { ignored, unignored } = rules.test(relative(folder, path).replaceAll(sep, '/'));
  return ignored || (!unignored && folder.length > root.length && isSourceIgnored(path, root, dirname(folder)));
}
