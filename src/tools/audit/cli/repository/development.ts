import { dirname } from 'node:path';
import { composeReader } from '../../compose/reader.ts';
import type { InputFile } from '../../input.ts';

/* Recognizes the files for development, tests and documentation. `dev` also names real environments, so it only counts for Compose. */

const folders = /(^|\/)(tests|e2e|fixtures|examples|samples)\/|^(docs|hack)\//;
const composeWords = /(^|[/._-])(dev(elopment)?|tests?|testing|e2e|ci|local|debug|examples?)[/._-]/;
const production = /(^|[/._-])(prod(uction)?|staging|live)[/._-]/;

/** Empty if nothing else would be left to judge. Each `path` starts at the folder that the user named, and has slashes. */
export function developmentFiles<File extends InputFile & { readonly path: string }>(files: readonly File[]): readonly File[] {
  // Beside a folder for production, `test` is an environment.
  const parents = new Set(files.flatMap(({ path }) => parentsOf(path, production)));
  const isTest = ({ path }: File): boolean => parentsOf(path, /^test\//).some((parent) => !parents.has(parent));
  const isMarked = (file: File): boolean =>
    !production.test(file.path) &&
    (folders.test(file.path) || isTest(file) || (composeWords.test(file.path) && composeReader.detects(file)));
  const rest = files.filter((file) => file.isNamed || !isMarked(file));
  const hasPlatform = rest.some(isForPlatform);
  if (!hasPlatform && !rest.some(composeReader.detects)) return [];
  const live = new Set(files.flatMap((file) => (production.test(file.path) && composeReader.detects(file) ? dirname(file.path) : [])));
  // Beside manifests or Terraform, a project that builds its own images runs on a developer's machine, unless an override deploys it.
  const buildsLocally = (file: File): boolean =>
    hasPlatform && composeReader.detects(file) && /^[^#\n]*[ {]build:/m.test(file.text) && !live.has(dirname(file.path));
  const isInfrastructure = (file: File): boolean => isForPlatform(file) || composeReader.detects(file);
  const local = files.filter((file) => !file.isNamed && (isMarked(file) || buildsLocally(file)));
  return local.some(isInfrastructure) ? local : [];
}

/** Whether nothing in the path of a file that was left out confirms that nobody deploys it. */
export function isGuessed(path: string): boolean {
  return !folders.test(path) && !composeWords.test(path);
}

/** The parent of each folder in a path that has one of these names. */
function parentsOf(path: string, names: RegExp): readonly string[] {
  return dirname(path)
    .split('/')
    .flatMap((name, at, all) => (names.test(`${name}/`) ? all.slice(0, at).join('/') : []));
}

function isForPlatform({ path, text }: InputFile & { readonly path: string }): boolean {
  return /(\.tf|Chart\.yaml|kustomization\.ya?ml)$/.test(path) || (/^kind:/m.test(text) && /^spec:/m.test(text));
}
