import type { FactOf } from '../../findings/explanation/explanation.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';

/** Names the nodes outside the first of several disjoint parts. Empty for a single part. */
export function explainParts(system: System, parts: readonly (readonly number[])[]): FactOf<'split'>[] {
  if (parts.length < 2) return [];
  const names = nodeNames(system, parts.slice(1).flat());
  return [{ kind: 'split', sizes: parts.map(({ length }) => length), names, nodes: names }];
}
