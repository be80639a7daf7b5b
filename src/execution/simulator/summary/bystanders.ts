// Tells the faults that can have harmed a service or deployment from those that only happened at the same time.

import { needsRelays } from '../../../analysis/needs/needed-nodes.ts';
import { componentAt, leavesOf, type ServiceGraph } from '../../../analysis/services/graph.ts';
import { linesOf, reliedOnBy } from '../../../analysis/services/stores.ts';
import type { System } from '../../../language/model/system.ts';
import type { InjectedFault } from './fault-periods.ts';

/** Leaves out the faults that only hit nodes on which neither the component nor its callers rely. */
export function faultsBehind(
  system: System,
  graph: ServiceGraph | null,
  component: number,
  faults: readonly InjectedFault[],
  callers: Iterable<number> = listClients(graph, component),
): readonly InjectedFault[] {
  if (graph === null || faults.length === 0) return faults;
  const parts = [...reliedOnBy(graph, [component])];
  // A domain can take down an external service or a backup, which has no nodes.
  const isPlaced =
    parts.some((part) => componentAt(graph, part).sites?.length) || graph.copies?.some(({ original }) => parts.includes(original));
  const nodes = new Set([
    ...callers,
    ...parts.flatMap((part) => [...componentAt(graph, part).members, ...leavesOf(linesOf(graph, part)).nodes]),
  ]);
  if (needsRelays(system, [...nodes])) return faults;
  return faults.filter((fault) => fault.nodes.length === 0 || (fault.isOutage && isPlaced) || fault.nodes.some((node) => nodes.has(node)));
}

function listClients(graph: ServiceGraph | null, service: number): number[] {
  return (graph?.traffic?.sources ?? []).flatMap(({ component, clients }) => (component === service ? clients : []));
}
