import type { System } from '../system.ts';
import { accessOf } from './access.ts';

/** The node groups in which all of these nodes have the same limited uplink. */
export function listGroupUplinks(system: System, nodes: readonly number[]): [group: string, uplink: number][] {
  const { uplink } = accessOf(system);
  return [...Map.groupBy(nodes, (node) => system.nodes[node]!.group)].flatMap(([group, own]): [string, number][] => {
    const first = uplink[own[0]!]!;
    return first < Infinity && own.every((node) => uplink[node] === first) ? [[system.groups[group]!.name, first]] : [];
  });
}
