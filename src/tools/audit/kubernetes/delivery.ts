import type { InputFile } from '../input.ts';
import { hasDeliveryObjects } from '../unread.ts';
import { below, type Field, listAt, type Resource } from './documents.ts';
import { kustomizationOf } from './kustomization.ts';
import { objectsOf } from './objects.ts';
import { dig, entriesOf, itemsOf, textOf } from './values.ts';

/* What the objects of Flux and Argo CD deploy from a git repository, and how they change it. */

export interface Delivery {
  readonly resource: Resource;
  /** From the root of the repository, without `./` and a final slash. It is empty for the root, and if a template computes it. */
  readonly path: string;
  /** The address of the repository, if the object has it. */
  readonly repository: string | undefined;
  /** Empty for the cluster in which the object is. */
  readonly cluster: string;
  /** The namespace that it gives to all objects, and that for objects without one. Empty or absent if it has none. */
  readonly namespace?: string;
  readonly defaultNamespace?: string;
  /** For Argo CD: the source as it is written, and which files of a plain folder count. */
  readonly source?: unknown;
  readonly directory?: { readonly recurses: boolean; readonly include: string; readonly exclude: string };
  /** For Flux: the field with its variables. */
  readonly postBuild?: unknown;
  /** The lists that it appends to the folder's kustomization. */
  readonly kustomize?: Readonly<Record<string, readonly unknown[]>> | undefined;
  readonly helm?: HelmOverrides | undefined;
  /** Why dsys can't reproduce its changes, as a clause. */
  readonly obstacle?: string | undefined;
}

/** Later ones win: the files in their order, then the values, then the parameters. */
export interface HelmOverrides {
  readonly release: string;
  /** Relative to the chart, or with a leading slash to the repository. */
  readonly files: readonly string[];
  /** As YAML. */
  readonly values: string;
  readonly parameters: readonly { readonly name: string; readonly value: string; readonly isString: boolean }[];
}

/** The fields that can change replicas, placement or settings. Those for images, names and labels are left out. */
const argoFields = ['replicas', 'patches', 'components'];
const fluxFields = ['patches', 'patchesStrategicMerge', 'patchesJson6902', 'components'];

export function deliveriesIn(file: InputFile): readonly Delivery[] {
  return hasDeliveryObjects(file.text) ? objectsOf([file]).resources.flatMap(deliveriesOf) : [];
}

/** What Argo CD makes of a source once it sees the folder, whose `.argocd-source.yaml` files have these texts. */
export function withOverrides(delivery: Delivery, texts: readonly string[], isChart: boolean): Delivery {
  const { resource, source } = delivery;
  if (!source) return delivery;
  const merged = texts.map(kustomizationOf).filter(isSet).reduce(patched, source);
  return argoSource(resource, { ...resource, get: (...path) => dig(merged, ...path) }, isChart);
}

function patched(value: unknown, patch: unknown): unknown {
  if (entriesOf(patch).length === 0) return patch;
  return Object.fromEntries([...entriesOf(value), ...entriesOf(patch).map(([key, item]) => [key, patched(dig(value, key), item)])]);
}

/** A variable stays if its value may come from a ConfigMap or Secret. */
export function withVariables(text: string, { postBuild }: Delivery): string {
  const values = new Map(entriesOf(dig(postBuild, 'substitute')));
  if (values.size === 0) return text;
  const replaced = (whole: string, name: string, otherwise: string = whole): string =>
    textOf(values.get(name)) || (isSet(dig(postBuild, 'substituteFrom')) ? whole : otherwise);
  const objects = text.split(/^(?=---)/m);
  return objects
    .map((each) =>
      /fluxcd\.io\/substitute: "?disabled/.test(each) ? each : each.replace(/(?<!\$)\$\{(\w+)(?::?[=-]([^${}]*))?\}/g, replaced),
    )
    .join('');
}

export function changesManifests({ kustomize, helm, obstacle }: Delivery): boolean {
  return (kustomize ?? helm ?? obstacle) !== undefined;
}

/** The same for an object in all environments. */
export function deliveryKey({ kind, namespace, name }: Resource): string {
  return `${namespace ?? ''}/${kind}/${name}`;
}

/** Whether all that an object deploys comes from paths in a git repository. */
export function hasOnlyPaths(resource: Resource): boolean {
  return !sourcesOf(resource).some(isChartRepository);
}

function deliveriesOf(resource: Resource): readonly Delivery[] {
  const version = textOf(resource.get('apiVersion'));
  if (version.startsWith('kustomize.toolkit.fluxcd.io/')) return fluxKustomization(resource);
  if (version.startsWith('helm.toolkit.fluxcd.io/')) return helmRelease(resource);
  if (!version.startsWith('argoproj.io/')) return [];
  const sources = sourcesOf(resource).filter((source) => source.get('path') !== undefined && !isChartRepository(source));
  return sources.map((source) => argoSource(resource, source));
}

function fluxKustomization(resource: Resource): readonly Delivery[] {
  const spec = below(resource, 'spec');
  const kustomize = listsOf(spec, fluxFields);
  const isFromGit = (spec.get('sourceRef', 'kind') ?? 'GitRepository') === 'GitRepository';
  // An artifact is often built from the same repository, so its patches may still concern a local folder.
  if (!isFromGit && !kustomize) return [];
  const obstacle = isFromGit ? undefined : "its source isn't a git repository";
  const target = { cluster: fluxClusterOf(spec), namespace: textOf(spec.get('targetNamespace')), postBuild: spec.get('postBuild') };
  return [{ resource, path: pathOf(spec.get('path')), repository: undefined, kustomize, obstacle, ...target }];
}

function helmRelease(resource: Resource): readonly Delivery[] {
  const [spec, chart] = [below(resource, 'spec'), below(resource, 'spec', 'chart', 'spec')];
  if (chart.get('sourceRef', 'kind') !== 'GitRepository') return [];
  const path = pathOf(chart.get('chart'));
  const files = [chart.get('valuesFile') ?? [], ...itemsOf(chart.get('valuesFiles'))].flat().map((file) => `/${pathOf(file)}`);
  const release = textOf(spec.get('releaseName')) || [spec.get('targetNamespace') ?? [], resource.name].flat().map(textOf).join('-');
  const helm = { release, files, values: JSON.stringify(spec.get('values') ?? {}), parameters: [] };
  const unread = ['valuesFrom', 'postRenderers'].find((field) => isSet(spec.get(field)));
  // Flux replaces the chart's values with these files, whereas Helm's command line adds to them.
  const dropsDefaults = files.length > 0 && !files.some((file) => pathOf(file) === pathOf(`${path}/values.yaml`));
  const obstacle = unread ? `it has \`${unread}\`` : dropsDefaults ? "its `valuesFiles` leave out the chart's own values" : undefined;
  const defaultNamespace = textOf(spec.get('targetNamespace') ?? resource.namespace);
  return [{ resource, path, repository: undefined, helm, obstacle, cluster: fluxClusterOf(spec), defaultNamespace }];
}

function fluxClusterOf(spec: Field): string {
  return JSON.stringify(spec.get('kubeConfig')) ?? '';
}

function specOf(resource: Resource): Field {
  return resource.kind === 'ApplicationSet' ? below(resource, 'spec', 'template', 'spec') : below(resource, 'spec');
}

function sourcesOf(resource: Resource): readonly Field[] {
  const spec = specOf(resource);
  const several = listAt(spec, 'sources');
  return several.length > 0 ? several : [below(spec, 'source')];
}

function isChartRepository({ get }: Field): boolean {
  return get('chart') !== undefined || textOf(get('repoURL')).startsWith('oci:');
}

function argoSource(resource: Resource, source: Field, isChart: boolean = false): Delivery {
  const kustomize = listsOf(below(source, 'kustomize'), argoFields);
  const hasValues = ['values', 'valuesObject', 'valueFiles', 'parameters'].some((field) => isSet(source.get('helm', field)));
  const helm = hasValues || (isChart && resource.kind === 'Application') ? argoHelm(resource, below(source, 'helm')) : undefined;
  const [destination, directory] = [below(specOf(resource), 'destination'), below(source, 'directory')];
  const found = {
    resource,
    path: pathOf(source.get('path')),
    repository: textOf(source.get('repoURL')),
    kustomize,
    helm,
    source: source.get(),
    cluster: textOf(destination.get('server') || destination.get('name')).replace(
      /^(in-cluster|https:\/\/kubernetes\.default\.svc.*)$/,
      '',
    ),
    namespace: textOf(source.get('kustomize', 'namespace')),
    defaultNamespace: textOf(destination.get('namespace')).replace(/.*\{\{.*/, ''),
    directory: {
      recurses: directory.get('recurse') === true,
      include: textOf(directory.get('include')),
      exclude: textOf(directory.get('exclude')),
    },
  };
  if (source.get('plugin') !== undefined) return { ...found, obstacle: 'it needs a plugin' };
  if (isSet(source.get('helm', 'fileParameters'))) return { ...found, obstacle: 'it has `fileParameters`' };
  if (resource.kind === 'ApplicationSet' && changesManifests(found)) return { ...found, obstacle: 'its generators fill in a template' };
  const isComputed = helm?.files.some((file) => /[$*?[:]/.test(file)) || helm?.parameters.some(({ value }) => value.includes('$ARGOCD_'));
  return isComputed ? { ...found, obstacle: 'its values come from a pattern, a variable or a URL' } : found;
}

/** `valuesObject` replaces `values`. A file that starts with `$NAME` is in the repository of another source. */
function argoHelm(resource: Resource, helm: Field): HelmOverrides {
  const references = sourcesOf(resource).flatMap(({ get }) => (get('ref') === undefined ? [] : `$${textOf(get('ref'))}/`));
  const fileOf = (file: string): string => {
    const reference = references.find((each) => file.startsWith(each));
    return reference ? file.slice(reference.length - 1) : file;
  };
  return {
    release: textOf(helm.get('releaseName')) || resource.name,
    files: itemsOf(helm.get('valueFiles')).map(textOf).map(fileOf),
    values: isSet(helm.get('valuesObject')) ? JSON.stringify(helm.get('valuesObject')) : textOf(helm.get('values')),
    parameters: listAt(helm, 'parameters').map(({ get }) => ({
      name: textOf(get('name')),
      value: textOf(get('value')),
      isString: get('forceString') === true,
    })),
  };
}

function listsOf(field: Field, names: readonly string[]): Delivery['kustomize'] {
  const lists = names.map((name) => [name, itemsOf(field.get(name))] as const).filter(([, items]) => items.length > 0);
  return lists.length === 0 ? undefined : Object.fromEntries(lists);
}

function isSet(value: unknown): boolean {
  return itemsOf(value).length + entriesOf(value).length + (typeof value === 'string' ? value.length : 0) > 0;
}

function pathOf(value: unknown): string {
  const path = textOf(value);
  return path.includes('{{') ? '' : path.replace(/^\.?(\/|$)|\/+$/g, '');
}
