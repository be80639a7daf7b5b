import { sameSpan } from '../base/source.ts';
import type { Finding } from '../findings/finding.ts';
import type { Workspace } from '../language/frontend/workspace.ts';
import type { SystemCode } from '../language/model/system-code.ts';
import { expansionOf, soundSystems } from './check.ts';
import { tryExpansionFixes } from './edited-copies.ts';

/** Tries the fixes that a check of the file has left untried. Maps each such finding to its version with the fixes that pass. */
export function tryWithheldFixes(workspace: Workspace, uri: string, findings: readonly Finding[]): Map<Finding, Finding | undefined> {
  const file = workspace.check(uri);
  const withheld = findings.flatMap((shown) => (shown.untried ? { shown, untried: shown.untried } : []));
  const findExpanded = ({ code, span }: Finding): SystemCode | undefined =>
    soundSystems(file).find((system) => expansionOf(system).findings.some((each) => each.code === code && sameSpan(each.span, span)));
  const results = new Map<Finding, Finding | undefined>();
  for (const [code, group] of Map.groupBy(withheld, ({ untried }) => findExpanded(untried))) {
    const proposed = group.map(({ untried }) => untried);
    const tried = code ? tryExpansionFixes(() => workspace, code, {}, expansionOf(code), proposed) : workspace.tryFixes(file, proposed);
    for (const [at, { shown }] of group.entries()) results.set(shown, tried[at]);
  }
  return results;
}
