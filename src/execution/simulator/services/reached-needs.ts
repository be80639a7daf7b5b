import { type Component, type Condition, leavesOf, type ServiceGraph } from '../../../analysis/services/graph.ts';
import { connectPairs, hubsByNode, listDependentNodes, listStranded } from '../../../analysis/services/stranded.ts';
import { findFront } from '../../../analysis/services/support.ts';
import { Outage } from '../../../analysis/services/what-if.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { findReachable } from '../../../base/reachable.ts';

/* With hosts, a run judges each need from the node that has it, as the checks do. */

interface Calls {
  readonly from: ReadonlySet<number>;
  readonly to: ReadonlySet<number>;
}

const knownCalls = new WeakMemo<ServiceGraph, readonly Calls[]>();

/** Whether one of two nodes is at the front of a service or is a member of a deployment, whose lines lead to the other. */
export function callEachOther(graph: ServiceGraph, a: number, b: number): boolean {
  // The nodes of a quorum with hubs stay on one side, where those that miss a hub are stranded.
  if (hubsByNode(graph).has(a) && hubsByNode(graph).has(b)) return false;
  return knownCalls.get(graph, listCalls).some(({ from, to }) => (from.has(a) && to.has(b)) || (from.has(b) && to.has(a)));
}

function listCalls(graph: ServiceGraph): Calls[] {
  return graph.components.flatMap(({ kind, needs, startsAfter }): Calls | [] => {
    if (kind === 'group') return [];
    const front = findFront(needs);
    const from = front ? new Set(leavesOf([front]).nodes) : listNodesBehind(graph, needs);
    return { from, to: listNodesBehind(graph, [...needs, ...startsAfter]) };
  });
}

/** The nodes that these items name, directly or through the needs of components. */
function listNodesBehind({ components }: ServiceGraph, items: readonly Condition[]): Set<number> {
  const reached = findReachable(leavesOf(items).components, (each) => leavesOf(components[each]!.needs).components);
  return new Set(leavesOf([...items, ...[...reached].flatMap((each) => components[each]!.needs)]).nodes);
}

/** The nodes that a `starts_after` line names. */
export function listAwaitedNodes({ components }: ServiceGraph): Set<number> {
  return new Set(components.flatMap(({ startsAfter }) => leavesOf(startsAfter).nodes));
}

/** The members of the deployments that node groups need, or that anything awaits. They may have links to nobody but their callers. */
export function listCalledMembers({ components }: ServiceGraph): Set<number> {
  const called = components.flatMap(
    ({ kind, needs, startsAfter }) => leavesOf([...(kind === 'group' ? needs : []), ...startsAfter]).components,
  );
  return new Set(called.flatMap((each) => (components[each]!.kind === 'deployment' ? components[each]!.members : [])));
}

interface Connections {
  isMutual(a: number, b: number): boolean;
  /** The hosts that may pass on the calls of their own services. */
  readonly forwarders: ReadonlySet<number>;
  /** Whether a node has stopped in this run, so that it also has to reach the `starts_after` items of its group. */
  hasStopped(node: number): boolean;
}

const restartGraphs = new WeakMemo<ServiceGraph, ServiceGraph | null>();

/** The graph in which node groups need their `starts_after` items. Null if none has any. */
function addGroupStarts(graph: ServiceGraph): ServiceGraph | null {
  const waits = ({ kind, startsAfter }: Component): boolean => kind === 'group' && startsAfter.length > 0;
  if (!graph.components.some(waits)) return null;
  const components = graph.components.map((each) => (waits(each) ? { ...each, needs: [...each.needs, ...each.startsAfter] } : each));
  return { ...graph, components };
}

/**
 * The sides without the nodes that can't reach their needs although that side has them. The timeline of a side deals with the needs that
 * it lacks. Sides overlap, so a node can be stranded on one and work on another.
 */
export function removeStranded(
  graph: ServiceGraph,
  sides: readonly (readonly number[])[],
  domains: readonly number[],
  { isMutual, forwarders, hasStopped }: Connections,
): readonly (readonly number[])[] {
  const atRestart = restartGraphs.get(graph, addGroupStarts);
  if (listDependentNodes(atRestart ?? graph).length === 0) return sides;
  const nodes = [...graph.nodes.keys()];
  const reach = connectPairs(nodes.length, sides.flat(), isMutual, forwarders);
  return sides.map((side) => {
    const inside = new Set(side);
    const failures = { nodes: nodes.filter((node) => !inside.has(node)), domains };
    const listIn = (judged: ServiceGraph): number[] => listStranded(judged, reach, new Outage(judged, failures));
    const stranded = [...listIn(graph), ...(atRestart && side.some(hasStopped) ? listIn(atRestart).filter(hasStopped) : [])];
    return side.filter((node) => !stranded.includes(node));
  });
}
