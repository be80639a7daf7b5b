import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type DeliveryOverride, overridesIn } from '../../../platforms/audit/kubernetes/delivery.ts';
import type { AuditEnvironment } from './audit-environment.ts';

/* Flux and Argo CD can change the manifests of a folder. dsys doesn't apply those changes, so nothing there is said to survive. */

export interface Overridden {
  readonly environments: readonly AuditEnvironment[];
  /** The overrides that concern some of the input. */
  readonly overrides: readonly DeliveryOverride[];
}

export function withOverrides(environments: readonly AuditEnvironment[]): Overridden {
  const all = environments.flatMap(({ files }) => files.flatMap(overridesIn));
  const overrides = new Set<DeliveryOverride>();
  // The root of the repository is unknown if the input is a copy, so any folder with the path counts.
  const isChanged = (folder: string, own?: string): boolean => {
    const slashed = `${folder.replaceAll('\\', '/')}/`;
    const matching = all.filter(({ path, resource }) => resource.uri !== own && (path === '' || slashed.includes(`/${path}/`)));
    for (const each of matching) overrides.add(each);
    return matching.length > 0;
  };
  const split = environments.flatMap((environment): readonly AuditEnvironment[] => {
    const { name, files } = environment;
    const unapplied = new Set([null]);
    if (all.length === 0) return [environment];
    if (name !== null) return [isChanged(resolve(name)) ? { ...environment, unapplied } : environment];
    const changed = files.filter(({ uri, text }) => /\bapiVersion"?\s*:/.test(text) && isChanged(dirname(fileURLToPath(uri)), uri));
    const rest = files.filter((file) => !changed.includes(file));
    return changed.length === 0
      ? [environment]
      : [
          { name, files: rest },
          { name, files: changed, unapplied },
        ];
  });
  return { environments: split, overrides: [...overrides] };
}
