import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { isDomain } from '../../../language/model/domains.ts';
import { zonesAround } from '../../../language/model/placement.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { withoutVirtual } from '../../../language/model/virtual-nodes.ts';

const known = new WeakMemo<System, Map<FaultModel, ReadonlySet<number>>>();

/** The nodes that no outage of a fault model reaches, only because they have no zone, or a zone that contains the failing ones. */
export function unplacedNodes(system: System, model: FaultModel): ReadonlySet<number> {
  const { nodes, zones } = system;
  const byModel = known.get(system, () => new Map());
  return getOrInsert(byModel, model, () => {
    const listedZones = model.budgets.flatMap((budget) => (budget.kind === 'outage' && budget.count > 0 ? budget.zones : []));
    const failing = new Set(listedZones.filter((zone) => !isDomain(zones[zone])));
    if (failing.size === 0) return new Set<number>();
    const outer = new Set([-1]);
    for (const zone of failing) for (let at = zones[zone]?.parent ?? -1; at >= 0; at = zones[at]?.parent ?? -1) outer.add(at);
    const around = zonesAround(nodes, zones);
    const unplaced = nodes.flatMap(({ index, zone }) => (outer.has(zone) && !around(index).some((each) => failing.has(each)) ? index : []));
    return new Set(withoutVirtual(system, unplaced));
  });
}

export function isUnplaced(system: System, node: number): boolean {
  return system.faultModels.some((model) => unplacedNodes(system, model).has(node));
}

/** Clients that take part in a protocol need no placement. */
export function unplacedMembers(system: System): number[] {
  const clients = new Set(system.workloads.flatMap((workload) => workload.clients));
  return system.deployments.flatMap(({ members }) => members).filter((node) => !clients.has(node) && isUnplaced(system, node));
}
