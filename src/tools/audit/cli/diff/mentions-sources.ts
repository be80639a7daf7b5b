import type { Version } from '../../../../apps/cli/diff/versions.ts';
import type { Versions } from '../../../../base/versions.ts';

/** A quick test for models that are tied to their infrastructure. */
export function mentionsSources({ old, now }: Versions<Version>): boolean {
  return [old, now].some(({ files, workspace }) => files.some(({ uri }) => /\bsource\s*:/.test(workspace.text(uri) ?? '')));
}
