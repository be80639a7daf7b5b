import { parse } from 'yaml';
import type { InputFile } from '../input.ts';
import { fileNameOf, uriNear } from '../input.ts';
import { dig, itemsOf, textOf } from './values.ts';

export const kustomizationNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

/** The fields of a kustomization. Null if it isn't valid YAML. */
export function kustomizationOf(text: string): unknown {
  try {
    return parse(text, { merge: true, logLevel: 'error' }) ?? {};
  } catch {
    return null;
  }
}

/** The URIs of the files that the kustomizations among these files apply as patches. A patch means nothing on its own. */
export function patchesIn(files: readonly InputFile[]): ReadonlySet<string> {
  return new Set(
    files
      .filter(({ uri }) => kustomizationNames.includes(fileNameOf(uri)))
      .flatMap(({ uri, text }) => {
        const fields = kustomizationOf(text);
        return ['patches', 'patchesStrategicMerge', 'patchesJson6902']
          .flatMap((key) => itemsOf(dig(fields, key)))
          .map((patch) => uriNear(uri, textOf(dig(patch, 'path') ?? patch)));
      }),
  );
}

/** Kustomize clones what looks like a repository, even if a folder has that name. */
export function isRemote(entry: string): boolean {
  return /[:@?]|^github\.com/i.test(entry);
}
