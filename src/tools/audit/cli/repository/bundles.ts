import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { filesBelow } from '../../../../language/project/find-files.ts';
import type { InputFile } from '../../input.ts';
import type { Delivery } from '../../kubernetes/delivery.ts';
import type { AuditEnvironment } from './audit-environment.ts';
import { kustomizationIn, overlayAt, textAt } from './overlays.ts';
import { type Rendering, renderChart, renderedSuffix, renderOverlay } from './render.ts';

/** The manifests of one chart, overlay or folder. */
export interface Bundle extends AuditEnvironment {
  readonly name: string;
  /** The paths of the files that it is made from, with those that override others first. */
  readonly inputs: readonly string[];
  readonly gap?: RenderingGap | undefined;
}

/** What wasn't rendered. Without one of the two clauses, `--render` would do it. */
export interface RenderingGap {
  readonly of: 'chart' | 'overlay' | Delivery;
  readonly uri: string;
  /** Why dsys doesn't try, or why the attempt failed. */
  readonly obstacle?: string | undefined;
  readonly failure?: string;
  /** Whether it failed for lack of remote charts, which a revision never has. */
  readonly lacksCharts?: true;
  /** Whether Kustomize needs Helm to build it. */
  readonly needsHelm?: boolean;
}

export interface BundleOptions {
  /** Whether Helm and Kustomize may be run. */
  readonly mayRun: boolean;
  /** Empty if the file can't be read. */
  read(path: string): readonly InputFile[];
  nameOf(path: string): string;
  /** The outermost folder that a file in this one may refer to. */
  boundaryOf(folder: string): string;
}

const uriOf = (path: string): string => pathToFileURL(path).href;

/** Without rendering, it has the overlay's manifests as they are. */
export function overlayBundle(folder: string, { mayRun, read, nameOf }: BundleOptions): Bundle {
  const {
    manifests,
    files: inputs,
    changes,
    targets,
    refusals: [obstacle],
  } = overlayAt(folder);
  const own = kustomizationIn(folder) ?? folder;
  const source = {
    name: nameOf(folder),
    inputs: [...inputs],
    gap: { of: 'overlay', uri: uriOf(own), obstacle, needsHelm: changes.has('helmCharts') },
  } as const;
  if (mayRun && !obstacle) return renderedBundle(source, own, renderOverlay(folder));
  const files = [...manifests].flatMap(([path, namespace]) =>
    read(path).map((file) => (namespace ? { ...file, namespaceOf: () => namespace } : file)),
  );
  return changes.size > 0 || obstacle ? { ...source, files, unapplied: targets } : { ...source, files, gap: undefined };
}

/** @param values null for the defaults. */
export function chartBundle(folder: string, values: string | null, { mayRun, nameOf }: BundleOptions): Bundle {
  const own = join(folder, 'Chart.yaml');
  const source = { inputs: [...(values ? [values] : []), ...chartInputs(folder)], gap: { of: 'chart', uri: uriOf(own) } } as const;
  if (!mayRun) return { ...source, name: nameOf(folder), files: [] };
  return renderedBundle({ ...source, name: nameOf(values ?? folder) }, values ?? own, renderChart(folder, values ? textAt(values) : ''));
}

/** @param path names the imaginary file with the output. */
export function renderedBundle(
  { name, inputs, gap }: Pick<Bundle, 'name' | 'inputs'> & { readonly gap: RenderingGap },
  path: string,
  result: Rendering | { readonly obstacle?: string },
): Bundle {
  if (!('text' in result)) return { name, inputs, files: [], gap: { ...gap, ...result } };
  return { name, inputs, files: [{ uri: uriOf(path + renderedSuffix), text: result.text, origins: inputs.map(uriOf) }] };
}

/** The files that say nothing about a chart's output, and the values of other environments. */
const besideChart = /\.(md|gotmpl|lock)$|(NOTES\.txt|LICENSE)$|^(ci|tests?|docs|examples)[/\\]|^[^/\\]*values[^/\\]*$/;

/** With those of its local dependencies. */
function chartInputs(chart: string): readonly string[] {
  const folders = new Set([chart]);
  for (const folder of folders) {
    const paths = [...(textAt(join(folder, 'Chart.yaml')) ?? '').matchAll(/file:\/\/([^\s"',}]+)/g)].map(([, path = '']) =>
      resolve(folder, path),
    );
    for (const path of paths) if (existsSync(join(path, 'Chart.yaml'))) folders.add(path);
  }
  return [...folders].flatMap((folder) => [
    join(folder, 'values.yaml'),
    ...[...filesBelow(folder, { wanted: () => true, unreadable: () => undefined })].filter(
      (path) => !besideChart.test(relative(folder, path)),
    ),
  ]);
}
