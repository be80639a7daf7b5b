import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { kustomizationNames, patchesIn } from '../../kubernetes/kustomization.ts';
import type { Overlay } from './overlays.ts';
import { kustomizationIn, overlayAt, textAt } from './overlays.ts';

/* Sorts the files of a repository into Helm charts, Kustomize overlays and the rest. */

export interface RepositoryLayout {
  /** With the files of values to render. Null stands for the defaults. */
  readonly charts: readonly { readonly folder: string; readonly values: readonly (string | null)[] }[];
  /** By their folders. An overlay that is only the base of another isn't among them, unless the user named it. */
  readonly overlays: ReadonlyMap<string, Overlay>;
  readonly loose: readonly string[];
}

/** All paths are absolute. A named file is audited as it is, unless it is a patch, or stands for its chart or overlay. */
export function repositoryLayout(paths: readonly string[], named: ReadonlySet<string>): RepositoryLayout {
  const folders = paths.filter((path) => basename(path) === 'Chart.yaml').map(dirname);
  const isInChart = (path: string): boolean =>
    folders.some(
      (folder) =>
        path.startsWith(folder + sep) &&
        /^((templates|charts|crds|ci|tests)[/\\]|values[^/\\]*$|Chart\.yaml$)/.test(relative(folder, path)),
    );
  const charts = folders
    .filter((folder) => !isInChart(folder) && !/^type: *["']?library/m.test(textAt(join(folder, 'Chart.yaml')) ?? ''))
    .map((folder) => ({
      folder,
      values: [null, ...paths.filter((path) => dirname(path) === folder && /^values[-._].+\.ya?ml$/.test(basename(path)))],
    }));
  const rest = paths.filter((path) => !isInChart(path) || (named.has(path) && basename(path) !== 'Chart.yaml'));
  const marks = new Set(rest.filter((path) => kustomizationNames.includes(basename(path)) || (named.has(path) && isPatch(path))));
  const all = [...new Set([...marks].map(dirname))].map((folder) => [folder, overlayAt(folder)] as const);
  // Overlays that are their own base are invalid, and must not go unnoticed.
  const bases = new Set(all.flatMap(([folder, { bases }]) => (bases.has(realpathSync(folder)) ? [] : [...bases])));
  const owned = new Set(all.flatMap(([, { files }]) => [...files]));
  return {
    charts,
    overlays: new Map(all.filter(([folder, { isComponent }]) => named.has(folder) || (!isComponent && !bases.has(realpathSync(folder))))),
    loose: rest.filter((path) => !marks.has(path) && (named.has(path) || !existsSync(path) || !owned.has(realpathSync(path)))),
  };
}

/** For rendering, a file of values that was passed without its chart stands for that one environment. */
export function withLooseValues({ charts, overlays, loose }: RepositoryLayout): RepositoryLayout {
  const values = loose.filter((path) => /^values.*\.ya?ml$/.test(basename(path)) && existsSync(join(dirname(path), 'Chart.yaml')));
  return {
    charts: [...charts, ...values.map((path) => ({ folder: dirname(path), values: [path] }))],
    overlays,
    loose: loose.filter((path) => !values.includes(path)),
  };
}

function isPatch(path: string): boolean {
  const beside = kustomizationIn(dirname(path));
  return beside !== undefined && patchesIn([{ uri: pathToFileURL(beside).href, text: textAt(beside) ?? '' }]).has(pathToFileURL(path).href);
}
