import type { Fact } from '../../findings/explanation/explanation.ts';
import type { System } from '../../language/model/system.ts';
import { nodeNames } from '../../language/model/text/node-names.ts';
import { Paths } from '../../theory/paths/paths.ts';
import { separateSides } from '../../theory/paths/sides.ts';
import { goneNodes } from '../../theory/quorums/fault-sets.ts';
import type { Breach } from '../engine/index.ts';
import { groupAndNodeNames } from '../wording/names.ts';

/** Names two sides, and the failed node on the usual route between them. Null if the breach is of another kind. */
export function explainLostRelay(system: System, { how, sides, faults }: Breach): Fact[] | null {
  const { network } = system;
  const [larger = [], smaller = [], ...others] = separateSides(sides);
  const [start, end] = [smaller[0], larger[0]];
  if (how !== 'apart' || start === undefined || end === undefined || others.length > 0) return null;
  const failed = new Set([...goneNodes(system, faults), ...faults.byzantine, ...faults.omitting]);
  const hop = new Paths(network, system.nodes.length, {}).findRoute(start, end)?.find(({ to }) => failed.has(to));
  if (!hop) return null;
  const ends = [hop.from, hop.to];
  const link = network.from.findIndex((from, at) => ends.includes(from) && ends.includes(network.to[at]!));
  const span = network.lines?.[network.line?.[link] ?? -1]?.span;
  const [from = '', to = '', relay = ''] = nodeNames(system, [start, end, hop.to]);
  return [
    { kind: 'no-path', from: groupAndNodeNames(system, smaller), to: groupAndNodeNames(system, larger), nodes: nodeNames(system, smaller) },
    { kind: 'lost-relay', from, to, relay, nodes: [relay], span },
  ];
}
