import { counted, formatDuration, listed } from '../../../base/units.ts';
import { latencyOfKm } from '../../../language/model/network/distance.ts';
import type { System, SystemNode } from '../../../language/model/system.ts';

/** How each map was read, and what was estimated. */
export function mapAssumptions(system: System): string[] {
  const { groups, nodes } = system;
  const maps = groups.flatMap(({ map }) => map ?? []);
  const omissions = maps.flatMap(({ path, merged, selfLoops }) => {
    const parts = [
      merged > 0 && `${counted(merged, 'repeated link')} merged`,
      selfLoops > 0 && `${counted(selfLoops, 'self-loop')} dropped`,
    ].filter(Boolean);
    return parts.length === 0 ? [] : [`\`${path}\` is read with ${parts.join(' and ')}`];
  });
  const estimate = `a link without a latency takes ${formatDuration(latencyOfKm(100))} per 100 km`;
  const alike = groups.flatMap(({ map, first, size }) => (map ? alikeNames(nodes.slice(first, first + size)) : []));
  return [...alike, ...describeManagement(system), ...omissions, ...(maps.some(({ isEstimated }) => isEstimated) ? [estimate] : [])];
}

function describeManagement({ nodes, managementNodes }: System): string[] {
  if (!managementNodes) return [];
  const names = listed(managementNodes.map((node) => nodes[node]!.name));
  const rest = managementNodes.length === 1 ? 'has no link in the lab, so it is' : 'have no links in the lab, so they are';
  return [`${names} ${rest} only on the management network, and left out of the network's goals`];
}

/** The first two names that differ only in case, which is a common slip in a spreadsheet. */
function alikeNames(nodes: readonly SystemNode[]): string[] {
  const seen = new Map<string, string>();
  for (const { name } of nodes) {
    const earlier = seen.get(name.toLowerCase());
    if (earlier) return [`\`${earlier}\` and \`${name}\` are different nodes`];
    seen.set(name.toLowerCase(), name);
  }
  return [];
}
