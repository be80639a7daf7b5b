import { existsSync, realpathSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { readData } from '../../../../apps/api/files.ts';
import { EncodingError } from '../../../../base/decode-text.ts';
import { isRemote, kustomizationNames, kustomizationOf } from '../../kubernetes/kustomization.ts';
import { dig, entriesOf, itemsOf, textOf } from '../../kubernetes/values.ts';

/* Finds out what a Kustomize overlay is made of, and whether building it could download something or run a plugin. It applies nothing. */

export interface Overlay {
  /** The real paths of the folders with its bases and components. */
  readonly bases: Set<string>;
  /** The real paths of its manifests, each with the namespace that it gets, which may be empty. */
  readonly manifests: Map<string, string>;
  /** The real paths of its kustomizations and of all files that they mention, the outermost first. */
  readonly files: Set<string>;
  /** The fields of its kustomizations that do more than list files. */
  readonly changes: Set<string>;
  /** The names of the workloads that it patches or scales. Null stands for any. */
  readonly targets: Set<string | null>;
  /** Why it must not be built, as clauses. */
  readonly refusals: string[];
  readonly isComponent: boolean;
}

const listing = ['apiVersion', 'kind', 'metadata', 'resources', 'bases', 'sortOptions', 'buildMetadata'];
/** These leave replicas, placement and budgets alone, so the manifests are worth auditing without them. */
const mildFields = [
  'namespace',
  'images',
  'labels',
  'commonLabels',
  'commonAnnotations',
  'configMapGenerator',
  'secretGenerator',
  'generatorOptions',
];
const plugins = ['generators', 'transformers', 'validators'];
const known = [
  ...listing,
  ...mildFields,
  ...plugins,
  ...'components patches patchesStrategicMerge patchesJson6902 replicas replacements vars namePrefix nameSuffix configurations crds openapi'.split(
    ' ',
  ),
];
/** Kustomize loads nothing from these fields. */
const dataFields = /^(metadata|literals|annotations|commonAnnotations|patch)$/;
const download = 'it refers to something that would be downloaded';

export function kustomizationIn(folder: string): string | undefined {
  return kustomizationNames.map((name) => join(folder, name)).find((path) => existsSync(path));
}

export function overlayAt(folder: string): Overlay {
  const isComponent = dig(kustomizationOf(textAt(kustomizationIn(folder)) ?? ''), 'kind') === 'Component';
  const overlay: Overlay = {
    bases: new Set(),
    manifests: new Map(),
    files: new Set(),
    changes: new Set(),
    targets: new Set(),
    refusals: [],
    isComponent,
  };
  visit(realpathSync(folder), overlay);
  if (overlay.refusals.length > 0) overlay.targets.add(null);
  return overlay;
}

function visit(folder: string, overlay: Overlay, outerNamespace: string = ''): void {
  const { bases, manifests, files, changes, refusals } = overlay;
  const own = kustomizationIn(folder);
  if (own) files.add(own);
  const text = textAt(own);
  const fields = text === undefined ? null : kustomizationOf(text);
  const strings = stringsIn(fields);
  if (fields === null || strings === null || isAmbiguous(text)) {
    refusals.push('one of its kustomizations is missing or invalid');
    return;
  }
  const existing = (path: string): string | undefined =>
    existsSync(resolve(folder, path)) ? realpathSync(resolve(folder, path)) : undefined;
  const entries = (keys: readonly string[]): readonly string[] => keys.flatMap((key) => itemsOf(dig(fields, key))).map(textOf);
  for (const [key] of entriesOf(fields)) {
    if (!listing.includes(key)) changes.add(key);
    for (const target of targetsOf(key, dig(fields, key), folder)) overlay.targets.add(target);
    if (!known.includes(key)) refusals.push(`its field \`${key}\` may need a plugin or a download`);
  }
  if (strings.some(isUrl)) refusals.push(download);
  for (const path of strings.flatMap((each) => existing(each.slice(each.indexOf('=') + 1)) ?? [])) files.add(path);
  if (entries(plugins).some((entry) => isRemote(entry) || !isBuiltIn(textAt(existing(entry))))) refusals.push('it may need a plugin');
  const namespace = outerNamespace || textOf(dig(fields, 'namespace'));
  for (const entry of entries(['resources', 'bases', 'components'])) {
    const path = existing(entry);
    if (isRemote(entry)) refusals.push(download);
    else if (path === undefined) refusals.push(`\`${entry}\` doesn't exist`);
    else if (!statSync(path).isDirectory()) manifests.set(path, namespace);
    else if (!bases.has(path)) {
      bases.add(path);
      visit(path, overlay, namespace);
    }
  }
}

/** The workloads that a field of a kustomization may change. A change to another object, such as a budget, may concern any. */
function targetsOf(key: string, value: unknown, folder: string): readonly (string | null)[] {
  if (key === 'commonAnnotations' && entriesOf(value).some(([name]) => name.startsWith('dsys-'))) return [null];
  if ([...listing, ...mildFields, 'components', 'namePrefix', 'nameSuffix'].includes(key)) return [];
  if (key === 'replicas') return itemsOf(value).map((each) => textOf(dig(each, 'name')));
  if (!key.startsWith('patches')) return [null];
  const nameOf = (object: unknown): string | null => {
    const name = textOf(dig(object, 'name') ?? dig(object, 'metadata', 'name'));
    return /^(Deployment|StatefulSet)$/.test(textOf(dig(object, 'kind'))) && /^[\w-]+$/.test(name) ? name : null;
  };
  return itemsOf(value).flatMap((patch) => {
    if (dig(patch, 'target')) return [nameOf(dig(patch, 'target'))];
    const source = textOf(dig(patch, 'patch') ?? dig(patch, 'path') ?? patch);
    const text = textAt(resolve(folder, source)) ?? source;
    return parseAllDocuments(text).map(({ range: [start, end] }) => nameOf(kustomizationOf(text.slice(start, end))));
  });
}

function isUrl(text: string): boolean {
  return /^([^=\n]*=)?\s*https?:/i.test(text);
}

/** Whether Kustomize's parser may see other fields than ours, because of merge keys or the line breaks of YAML 1.1. */
function isAmbiguous(text: string = ''): boolean {
  return /<<["']?\s*:|[\u0085\u2028\u2029]/.test(text);
}

/** Whether a file only configures Kustomize's own transformers, with local files. */
function isBuiltIn(text: string | undefined): boolean {
  if (text === undefined || isAmbiguous(text)) return false;
  return parseAllDocuments(text).every(({ range: [start, end] }) => {
    const fields = kustomizationOf(text.slice(start, end));
    return (
      dig(fields, 'apiVersion') === 'builtin' &&
      /Transformer$/.test(textOf(dig(fields, 'kind'))) &&
      stringsIn(fields)?.some(isUrl) === false
    );
  });
}

/** The texts that may name a file. Null if some can't be seen, because they are encoded or nested too deeply. */
function stringsIn(value: unknown, around: readonly unknown[] = []): readonly string[] | null {
  if (typeof value !== 'object' || value === null) return [textOf(value)];
  if (around.length > 20 || around.includes(value) || (!Array.isArray(value) && Symbol.iterator in value)) return null;
  const inner = Object.entries(value).map(([key, item]) => (dataFields.test(key) ? [] : stringsIn(item, [...around, value])));
  return inner.includes(null) ? null : inner.flatMap((each) => each ?? []);
}

/** The text of a regular file. Undefined if there is none, or if it can't be read. A wrong encoding is a usage error. */
export function textAt(path: string | undefined): string | undefined {
  try {
    return path !== undefined && statSync(path).isFile() ? readData(path).text : undefined;
  } catch (error) {
    if ((error as Error).cause instanceof EncodingError) throw error;
    return undefined;
  }
}
