import type { System } from './system.ts';
import type { SystemCode } from './system-code.ts';
import { markUsedNodes } from './used-nodes.ts';

/* A lab's nodes without links, such as dashboards, are only on its management network. They are no part of the network that it models. */

export function withManagementNodes(system: System, code: SystemCode): System {
  const unlinked = code.groups.flatMap(({ map }, group) => map?.unlinked?.map((position) => system.groups[group]!.first + position) ?? []);
  if (unlinked.length === 0) return system;
  const counts = markUsedNodes(system);
  for (const { carriers } of system.deployments) for (const node of carriers?.nodes ?? []) counts[node] = 1;
  const { from, to, line } = system.network;
  // The only links that the map gives these nodes lead from a sidecar to its container, and then both count or neither does.
  for (let row = 0; row < from.length; row++) if (line![row]! < code.links.length) counts[from[row]!] = counts[to[row]!] = 1;
  for (let row = 0; row < from.length; row++) counts[to[row]!] ||= counts[from[row]!]!;
  for (let row = 0; row < from.length; row++) counts[from[row]!] ||= counts[to[row]!]!;
  const managementNodes = unlinked.filter((node) => !counts[node]);
  return managementNodes.length === 0 ? system : { ...system, managementNodes };
}

/** The nodes that a figure of the network is about. A management node counts only in a set that picks it from its group. */
export function selectNetworkNodes(system: System, nodes: readonly number[] = [...system.nodes.keys()]): readonly number[] {
  if (!system.managementNodes) return nodes;
  const byGroup = Map.groupBy(nodes, (node) => system.nodes[node]!.group);
  const isWhole = (group: number): boolean => byGroup.get(group)?.length === system.groups[group]!.size;
  const left = new Set(system.managementNodes.filter((node) => isWhole(system.nodes[node]!.group)));
  return nodes.filter((node) => !left.has(node));
}
