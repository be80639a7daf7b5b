import { cpSync, existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { stringify } from 'yaml';
import type { Delivery, HelmOverrides } from '../../kubernetes/delivery.ts';
import { ManifestError, resourcesOf } from '../../kubernetes/documents.ts';
import { kustomizationOf } from '../../kubernetes/kustomization.ts';
import { dig, entriesOf, itemsOf, textOf, wholeOf } from '../../kubernetes/values.ts';
import { type DeliveredFolder, deliveredEntries, existsWithin } from './delivered-folders.ts';
import { kustomizationIn, overlayAt, textAt } from './overlays.ts';
import { type Rendering, renderChart, renderOverlay } from './render.ts';

/* Applies the changes that an object of Flux or Argo CD makes to a folder. */

/** `obstacle` is a clause that says why dsys doesn't try. */
export type DeliveryRendering = Rendering | { readonly obstacle: string };

const leaves: DeliveryRendering = { obstacle: 'it refers to a file that is missing or outside the repository' };
const scalableKinds = /^(Deployment|StatefulSet|ReplicaSet|ReplicationController)$/;

/** Undefined if that takes a program, and `mayRun` isn't set. */
export function renderDelivery(
  { kustomize, helm, obstacle, defaultNamespace }: Delivery,
  place: DeliveredFolder,
  mayRun: boolean,
): DeliveryRendering | undefined {
  if (obstacle !== undefined) return { obstacle };
  if (!mayRun) return kustomize && !helm ? scaled(kustomize, place) : undefined;
  return helm && existsSync(join(place.folder, 'Chart.yaml'))
    ? withValues(helm, place, defaultNamespace)
    : withKustomization(kustomize ?? {}, place);
}

/** Replica counts need no program, if the folder only lists manifests. */
function scaled(
  { replicas = [], ...others }: NonNullable<Delivery['kustomize']>,
  { root, folder }: DeliveredFolder,
): Rendering | undefined {
  const { manifests, changes, refusals } = overlayAt(folder);
  if (Object.keys(others).length + changes.size + refusals.length > 0 || ![...manifests.keys()].every((path) => existsWithin(path, root)))
    return undefined;
  const counts = new Map(replicas.map((each) => [textOf(dig(each, 'name')), wholeOf(dig(each, 'count'))]));
  const texts = [...manifests.keys()].map(textAt);
  if ([...counts.values(), ...texts].includes(undefined)) return undefined;
  try {
    const objects = texts
      .flatMap((text = '') => resourcesOf('', text))
      .map(({ kind, name, get }) => {
        const count = scalableKinds.test(kind) ? counts.get(name) : undefined;
        return count === undefined ? get() : { ...(get() as object), spec: { ...(get('spec') as object), replicas: count } };
      });
    return { text: objects.map((object) => stringify(object, { aliasDuplicateObjects: false })).join('---\n') };
  } catch (error) {
    // The folder is then audited as it is, which reports the invalid file.
    if (error instanceof ManifestError) return undefined;
    throw error;
  }
}

export function valueFilesOf(files: readonly string[], { root, folder }: DeliveredFolder): readonly string[] {
  return files.map((file) => join(file.startsWith('/') ? root : folder, file));
}

function withValues({ release, files, values, parameters }: HelmOverrides, place: DeliveredFolder, namespace?: string): DeliveryRendering {
  const { root, folder } = place;
  const paths = valueFilesOf(files, place);
  if (!paths.every((path) => existsWithin(path, root))) return leaves;
  const settings = parameters.map(({ name, value, isString }) => {
    const escaped = /^\{.*\}$/s.test(value) ? value : value.replace(/(?<!\\),/g, '\\,');
    return `--set${isString ? '-string' : ''}=${name}=${escaped}`;
  });
  return renderChart(folder, values, release, [
    `--namespace=${namespace || 'default'}`,
    ...paths.map((path) => `--values=${path}`),
    ...settings,
  ]);
}

/** Flux and Argo CD edit the folder's own kustomization, which decides the order of the changes. So dsys edits a copy. */
function withKustomization(lists: NonNullable<Delivery['kustomize']>, place: DeliveredFolder): DeliveryRendering {
  const [root, folder] = [realpathSync(place.root), realpathSync(place.folder)];
  const own = kustomizationIn(folder);
  const fields = own
    ? kustomizationOf(textAt(own) ?? '')
    : { resources: deliveredEntries({ root, folder }).map((path) => relative(folder, path)) };
  const entries = [...itemsOf(lists.components), ...(own ? [] : itemsOf(dig(fields, 'resources')))].map((entry) =>
    join(folder, textOf(entry)),
  );
  if (!entries.every((path) => existsWithin(path, root))) return leaves;
  const folders = [...(own ? [folder] : []), ...entries.filter((path) => statSync(path).isDirectory())];
  const overlays = folders.map(overlayAt);
  const [refusal] = overlays.flatMap(({ refusals }) => refusals);
  if (refusal) return { obstacle: refusal };
  const patches = itemsOf(lists.patches).flatMap((patch) => (dig(patch, 'path') ? join(folder, textOf(dig(patch, 'path'))) : []));
  const needed = [...entries, ...patches, ...overlays.flatMap(({ files }) => [...files])];
  const files = needed.filter((path) => existsSync(path) && statSync(path).isFile());
  if (!files.every((path) => existsWithin(path, root))) return leaves;
  const copy = realpathSync(mkdtempSync(join(tmpdir(), 'dsys-delivery-')));
  try {
    const inCopy = (path: string): string => join(copy, relative(root, path));
    for (const path of files) cpSync(path, inCopy(path), { dereference: true });
    mkdirSync(inCopy(folder), { recursive: true });
    const edited = inCopy(own ?? join(folder, 'kustomization.yaml'));
    rmSync(edited, { force: true });
    writeFileSync(edited, stringify({ ...Object.fromEntries(entriesOf(fields)), ...appended(fields, lists) }));
    const [obstacle] = overlayAt(inCopy(folder)).refusals;
    return obstacle ? { obstacle } : renderOverlay(inCopy(folder));
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

/** A count replaces that of the same workload. In Flux's older fields, a patch is an object rather than a text. */
function appended(fields: unknown, lists: NonNullable<Delivery['kustomize']>): object {
  const written = (name: string, item: unknown): unknown => {
    if (name === 'replicas') return { name: dig(item, 'name'), count: wholeOf(dig(item, 'count')) ?? dig(item, 'count') };
    if (name === 'patchesJson6902') return { target: dig(item, 'target'), patch: JSON.stringify(dig(item, 'patch')) };
    return name === 'patchesStrategicMerge' ? stringify(item) : item;
  };
  return Object.fromEntries(
    Object.entries(lists).map(([name, items]) => {
      const isReplaced = (old: unknown): boolean => name === 'replicas' && items.some((item) => dig(item, 'name') === dig(old, 'name'));
      return [name, [...itemsOf(dig(fields, name)).filter((old) => !isReplaced(old)), ...items.map((item) => written(name, item))]];
    }),
  );
}
