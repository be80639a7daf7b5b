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
  if (all.length === 0) return { environments, overrides: [] };
  const overrides = new Set<DeliveryOverride>();
  // The root of the repository is unknown if the input is a copy, so any folder with the path counts.
  const isChanged = (folder: string, own?: string): boolean => {
    const slashed = `${folder.replaceAll('\\', '/')}/`;
    const matching = all.filter(({ path, resource }) => resource.uri !== own && (path === '' || slashed.includes(`/${path}/`)));
    for (const each of matching) overrides.add(each);
    return matching.length > 0;
  };
  const marked = environments.map((environment): AuditEnvironment => {
    const { name, files, unapplied = new Set<string>() } = environment;
    const manifests = name === null ? files.filter(({ text }) => /\bapiVersion"?\s*:/.test(text)) : [];
    const changed = manifests.filter(({ uri }) => isChanged(dirname(fileURLToPath(uri)), uri));
    // Without targets, the findings stay and only the claims go.
    return changed.length > 0 || (name !== null && isChanged(resolve(name))) ? { ...environment, unapplied } : environment;
  });
  return { environments: marked, overrides: [...overrides] };
}
