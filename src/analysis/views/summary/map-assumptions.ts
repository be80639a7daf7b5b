import { counted, formatDuration, listed } from '../../../base/units.ts';
import { latencyOfKm } from '../../../language/model/network/distance.ts';
import type { System } from '../../../language/model/system.ts';

/** How each map was read, and what was estimated. */
export function mapAssumptions(system: System): string[] {
  const maps = system.groups.flatMap(({ map }) => map ?? []);
  const omissions = maps.flatMap(({ path, merged, selfLoops }) => {
    const parts = [
      merged > 0 && `${counted(merged, 'repeated link')} merged`,
      selfLoops > 0 && `${counted(selfLoops, 'self-loop')} dropped`,
    ].filter(Boolean);
    return parts.length === 0 ? [] : [`\`${path}\` is read with ${parts.join(' and ')}`];
  });
  const estimate = `a link without a latency takes ${formatDuration(latencyOfKm(100))} per 100 km`;
  return [...describeManagement(system), ...omissions, ...(maps.some(({ isEstimated }) => isEstimated) ? [estimate] : [])];
}

function describeManagement({ nodes, managementNodes }: System): string[] {
  if (!managementNodes) return [];
  const names = listed(managementNodes.map((node) => nodes[node]!.name));
  const rest = managementNodes.length === 1 ? 'has no link in the lab, so it is' : 'have no links in the lab, so they are';
  return [`${names} ${rest} only on the management network, and left out of the network's goals`];
}
