import type { InputFile } from '../input.ts';
import { hasDeliveryObjects } from '../unread.ts';
import { below, type Field, listAt, ManifestError, type Resource, resourcesOf } from './documents.ts';
import { entriesOf, itemsOf, textOf } from './values.ts';

/** An object of Flux or Argo CD that changes the manifests in a folder of the repository before it applies them. */
export interface DeliveryOverride {
  readonly resource: Resource;
  /** From the root of the repository, without `./` and a final slash. It is empty for the root, and if a template computes it. */
  readonly path: string;
}

/** The fields that can change replicas, placement or settings. Those for images, names and labels are left out. */
const argoFields = ['replicas', 'patches', 'components'];
const fluxFields = ['patches', 'patchesStrategicMerge', 'patchesJson6902', 'components'];
const helmFields = ['values', 'valuesObject', 'valueFiles', 'parameters', 'fileParameters'];

export function overridesIn({ uri, text }: InputFile): readonly DeliveryOverride[] {
  if (!hasDeliveryObjects(text)) return [];
  try {
    return resourcesOf(uri, text).flatMap((resource) => changedSources(resource).map((source) => ({ resource, path: pathOf(source) })));
  } catch (error) {
    // The reader reports the invalid file.
    if (error instanceof ManifestError) return [];
    throw error;
  }
}

function changedSources(resource: Resource): readonly Field[] {
  const version = textOf(resource.get('apiVersion'));
  const isSet = (value: unknown): boolean =>
    itemsOf(value).length + entriesOf(value).length + (typeof value === 'string' ? value.length : 0) > 0;
  if (version.startsWith('kustomize.toolkit.fluxcd.io/'))
    return fluxFields.some((field) => isSet(resource.get('spec', field))) ? [below(resource, 'spec')] : [];
  if (!version.startsWith('argoproj.io/')) return [];
  const spec = resource.kind === 'ApplicationSet' ? below(resource, 'spec', 'template', 'spec') : below(resource, 'spec');
  return [below(spec, 'source'), ...listAt(spec, 'sources')].filter(
    ({ get }) =>
      get('chart') === undefined &&
      (argoFields.some((field) => isSet(get('kustomize', field))) ||
        helmFields.some((field) => isSet(get('helm', field))) ||
        isSet(get('plugin'))),
  );
}

function pathOf(source: Field): string {
  const path = textOf(source.get('path'));
  return path.includes('{{') ? '' : path.replace(/^\.?(\/|$)|\/+$/g, '');
}
