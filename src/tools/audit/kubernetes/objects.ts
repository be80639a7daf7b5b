import { WeakMemo } from '../../../base/memo.ts';
import { counted } from '../../../base/units.ts';
import { ConflictError, InputError, type InputFile } from '../input.ts';
import { annotationMistakes } from './annotations.ts';
import { ManifestError, type Resource, resourcesOf } from './documents.ts';
import { kustomizationOf } from './kustomization.ts';
import { operatorOf } from './operators.ts';
import { canonicalJson, dig } from './values.ts';

/** The objects of all files as one set, because they refer to each other across files. */
export interface Objects {
  readonly resources: readonly Resource[];
  /** Invalid files, invalid annotations and conflicts between objects. */
  readonly errors: readonly InputError[];
  /** The URIs of files without any object of Kubernetes. */
  readonly foreign: readonly string[];
}

const parsed = new WeakMemo<InputFile, readonly Resource[]>();

export function objectsOf(files: readonly InputFile[]): Objects {
  const errors: InputError[] = [];
  const foreign: string[] = [];
  const all = files.flatMap((file) => {
    const { uri, text, namespaceOf } = file;
    try {
      const resources = parsed.get(file, () => resourcesOf(uri, text));
      if (resources.length === 0 && !/\bkind"?: *"?\w*List\b/.test(text)) foreign.push(uri);
      return resources.map((each) => ({ ...each, namespace: namespaceOf?.(each.namespace) ?? each.namespace }));
    } catch (error) {
      if (!(error instanceof ManifestError)) throw error;
      if (/\b(kind|apiVersion)"?\s*:|\0/.test(text) && !isOtherList(text)) errors.push(new InputError(error.message, uri, error.line));
      else foreign.push(uri);
      return [];
    }
  });
  const texts = new Map(files.map(({ uri, text }) => [uri, text]));
  const lineOf = ({ uri, at }: Resource, ...path: readonly string[]): number =>
    (texts.get(uri) as string).slice(0, at('metadata', ...path).start).split('\n').length;
  const { kept, conflicts } = distinct(all);
  for (const resource of kept) {
    for (const [name, problem] of annotationMistakes(resource)) {
      errors.push(new InputError(`the annotation \`${name}\` ${problem}`, resource.uri, lineOf(resource, 'annotations', name)));
    }
  }
  const [first, ...more] = conflicts;
  if (first) {
    const [known, other] = first;
    const others = more.length === 0 ? '' : `, as do ${counted(more.length, 'other object')}`;
    const message = `${other.kind} \`${other.name}\` differs from that in ${known.uri}:${lineOf(known, 'name')}${others}; pass one environment at a time, such as what \`kustomize build\` prints`;
    errors.push(new ConflictError(message, other.uri, lineOf(other, 'name')));
  }
  return { resources: kept, errors, foreign };
}

/** A list of something else than objects, such as Kustomize's replacements, which only mention kinds. */
function isOtherList(text: string): boolean {
  const items = kustomizationOf(text);
  return Array.isArray(items) && !items.some((item) => dig(item, 'kind'));
}

/** The items that define a workload or budget which another of them defines too. */
export function rivalsAmong<Item>(items: readonly Item[], filesOf: (item: Item) => readonly InputFile[]): readonly Item[] {
  if (items.length < 2) return [];
  const isJudged = (each: Resource): boolean => !isListed(each) && (judged.test(each.kind) || operatorOf(each) !== undefined);
  const all = items.flatMap((item) =>
    objectsOf(filesOf(item))
      .resources.filter(isJudged)
      .map((each) => ({ item, id: idOf(each) })),
  );
  return [...Map.groupBy(all, ({ id }) => id).values()].flatMap((same) => (same.length > 1 ? same.map(({ item }) => item) : []));
}

function isListed(resource: Resource): boolean {
  return resource.get('metadata', 'uid') !== undefined;
}

function idOf({ kind, namespace, name }: Resource): string {
  return `${kind} ${namespace ?? 'default'} ${name}`;
}

/** The kinds whose conflicts are errors. */
const judged = /^(StatefulSet|Deployment|ReplicaSet|PodDisruptionBudget)$/;

/** Deduplicates objects, preferring a manifest to a listing from the cluster. Also returns the objects whose manifests conflict. */
function distinct(resources: readonly Resource[]): {
  readonly kept: readonly Resource[];
  readonly conflicts: readonly (readonly [Resource, Resource])[];
} {
  const kept = new Map<string, Resource>();
  const conflicts: (readonly [Resource, Resource])[] = [];
  for (const [at, resource] of resources.entries()) {
    const { kind, name } = resource;
    const id = name === '' ? String(at) : idOf(resource);
    const known = kept.get(id);
    if (!known || (isListed(known) && !isListed(resource))) kept.set(id, resource);
    else if (!isListed(resource) && canonicalJson(known.get()) !== canonicalJson(resource.get())) {
      if (judged.test(kind) || (operatorOf(resource) !== undefined && operatorOf(resource) === operatorOf(known)))
        conflicts.push([known, resource]);
      // Custom resources of different API groups can share a kind.
      else if (resource.get('apiVersion') !== known.get('apiVersion')) kept.set(String(at), resource);
    }
  }
  return { kept: [...kept.values()], conflicts };
}
