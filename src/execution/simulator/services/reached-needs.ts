import { leavesOf, type ServiceGraph } from '../../../analysis/services/graph.ts';
import { connectPairs, hubsByNode, listDependentNodes, listStranded } from '../../../analysis/services/stranded.ts';
import { findFront } from '../../../analysis/services/support.ts';
import { Outage } from '../../../analysis/services/what-if.ts';
import { WeakMemo } from '../../../base/memo.ts';

/* With hosts, a run judges each need from the node that has it, as the checks do. */

interface Calls {
  readonly from: ReadonlySet<number>;
  readonly to: ReadonlySet<number>;
}

const knownCalls = new WeakMemo<ServiceGraph, readonly Calls[]>();

/** Whether one of two nodes is at the front of a service or is a member of a deployment, whose needs lead to the other. */
export function callEachOther(graph: ServiceGraph, a: number, b: number): boolean {
  // The nodes of a quorum with hubs stay on one side, where those that miss a hub are stranded.
  if (hubsByNode(graph).has(a) && hubsByNode(graph).has(b)) return false;
  return knownCalls.get(graph, listCalls).some(({ from, to }) => (from.has(a) && to.has(b)) || (from.has(b) && to.has(a)));
}

function listCalls({ components }: ServiceGraph): Calls[] {
  return components.flatMap(({ kind, needs }, index): Calls | [] => {
    if (kind === 'group') return [];
    const reached = new Set([index]);
    for (const each of reached) for (const next of leavesOf(components[each]!.needs).components) reached.add(next);
    const to = new Set([...reached].flatMap((each) => leavesOf(components[each]!.needs).nodes));
    const front = findFront(needs);
    return { from: front ? new Set(leavesOf([front]).nodes) : to, to };
  });
}

/** The members of the deployments that node groups need. They may have links to nobody but the nodes of those groups. */
export function listCalledMembers({ components }: ServiceGraph): Set<number> {
  const needed = components.flatMap(({ kind, needs }) => (kind === 'group' ? leavesOf(needs).components : []));
  return new Set(needed.flatMap((each) => (components[each]!.kind === 'deployment' ? components[each]!.members : [])));
}

interface Connections {
  isMutual(a: number, b: number): boolean;
  /** The hosts that may pass on the calls of their own services. */
  readonly forwarders: ReadonlySet<number>;
}

/**
 * The sides without the nodes that can't reach their needs although that side has them. The timeline of a side deals with the needs that
 * it lacks. Sides overlap, so a node can be stranded on one and work on another.
 */
export function removeStranded(
  graph: ServiceGraph,
  sides: readonly (readonly number[])[],
  domains: readonly number[],
  { isMutual, forwarders }: Connections,
): readonly (readonly number[])[] {
  if (listDependentNodes(graph).length === 0) return sides;
  const nodes = [...graph.nodes.keys()];
  const reach = connectPairs(nodes.length, sides.flat(), isMutual, forwarders);
  return sides.map((side) => {
    const inside = new Set(side);
    const stranded = listStranded(graph, reach, new Outage(graph, { nodes: nodes.filter((node) => !inside.has(node)), domains }));
    return side.filter((node) => !stranded.includes(node));
  });
}
