import type * as ast from '../../generated/ast.ts';
import { placeOf, textOf } from '../../syntax.ts';
import { NODE, NODES } from '../../types/type.ts';
import type { ParameterKind } from './parameters.ts';
import type { TreeMaker } from './trees.ts';

/** The line that stands for a parameter while its part is checked on its own. Values become constants elsewhere. */
export function makePlaceholder(parameter: ast.Parameter, takes: ParameterKind, trees: TreeMaker): ast.SystemMember {
  const { name } = parameter;
  const line = (type: ast.SystemMember['$type'], fields: object): ast.SystemMember => trees.makeLike(type, parameter, { name, ...fields });
  const allNodes = (): ast.Expression => trees.name('nodes', parameter);
  if (takes.kind === 'faults') return line('FaultModel', { budgets: [] });
  if (takes.kind === 'service') return line('External', {});
  if (takes.kind === 'deployment') {
    const run = line('Run', { protocol: parameter.type.name, alternatives: [], roles: [], nodes: allNodes() });
    const { from, to } = placeOf(parameter.type);
    placeOf(run).noteProperty('protocol', from, to);
    return run;
  }
  if (takes.kind !== 'nodes') return line('Zone', { zones: [], others: [] });
  if (takes.type === NODE) return line('NodeGroup', {});
  return takes.type === NODES ? line('NodeGroup', { size: trees.number(1, parameter) }) : line('Quorum', { value: allNodes() });
}

/** A part can count zones, as in `outage any zone`, even if it is given none. No expression can spell this one's name. */
export function makeUnnamedZone(part: ast.Part, trees: TreeMaker): ast.Zone {
  return trees.make('Zone', part, textOf(part), { name: `${part.name}.zone`, zones: [], others: [] });
}
