import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { ifDecided } from '../../base/work.ts';
import type { CutBudget } from '../../language/model/budget.ts';
import { listDuctedLinks } from '../../language/model/cut-links.ts';
import { addCarriers } from '../../language/model/network/carriers.ts';
import { nodesOfQuorum } from '../../language/model/quorum-values.ts';
import type { Deployment, FaultModel, System } from '../../language/model/system.ts';
import { graphOf } from '../../theory/graphs/graph.ts';
import { arcsOf } from '../../theory/paths/arcs.ts';
import { Facts } from '../facts/facts.ts';
import { areLinked } from '../facts/links.ts';
import { NodeSubset } from '../facts/node-subset.ts';
import { unplacedNodes } from '../rules/gaps/unplaced-nodes.ts';
import { factsOfNetwork } from '../rules/whole-network.ts';
import {
  type Component,
  type Condition,
  componentAt,
  followLines,
  leaderNeedsOf,
  leavesOf,
  neededBy,
  type ServiceGraph,
} from '../services/graph.ts';
import { reliedOnBy } from '../services/stores.ts';
import { hubsByNode, listDependentNodes } from '../services/stranded.ts';
import { serviceGraphOf } from './service-graph.ts';

const ownNodes = new WeakMemo<ServiceGraph, readonly (readonly number[])[]>();

/** The nodes on which a component depends, directly or not. */
export function nodesBehind(graph: ServiceGraph, component: number): number[] {
  const own = ownNodes.get(graph, () => graph.components.map(({ needs }) => leavesOf(needs).nodes));
  const nodes = new Set<number>();
  for (const each of neededBy(graph, component)) for (const node of own[each] ?? []) nodes.add(node);
  return [...nodes];
}

/** The nodes on which a component depends, and those that it or they wait for in order to restart or to lead. */
export function listAwaitedNodes(graph: ServiceGraph, component: number): number[] {
  const listLines = (part: Component): Condition[] => [...part.needs, ...part.startsAfter, ...leaderNeedsOf(part)];
  return leavesOf(followLines(graph, component, listLines).flatMap((each) => listLines(componentAt(graph, each)))).nodes;
}

/** Whether a component depends on nodes that the outages of a fault model may or may not take down. */
export function needsUnplaced(system: System, graph: ServiceGraph, component: number, model: FaultModel | null): boolean {
  const unplaced = model && unplacedNodes(system, model);
  if (!unplaced?.size) return false;
  const counts = (node: number): boolean =>
    callingNodes(graph).has(node) || !system.workloads.some(({ clients }) => clients.includes(node));
  return listAwaitedNodes(graph, component).some((node) => unplaced.has(node) && counts(node));
}

/** Whether some of these nodes reach each other only through others. */
export function needsRelays(system: System, nodes: readonly number[]): boolean {
  return !system.network.complete && !areLinked(system, NodeSubset.of(nodes.toSorted((a, b) => a - b)));
}

/** Whether failed relays or ducts, or these cuts, may leave two of these nodes working and apart. */
export function mayLoseRelays(
  system: System,
  nodes: readonly number[],
  model: FaultModel | null,
  cuts: readonly CutBudget[] = [],
): boolean {
  if (nodes.length < 2 || (cuts.length === 0 && !needsRelays(system, nodes))) return false;
  const { deployment } = factsOfNetwork(system, null);
  const faults = model && { ...model, cuts, budgets: model.budgets.filter(({ kind }) => kind !== 'partition') };
  const facts = new Facts(system, { ...deployment, members: nodes.toSorted((a, b) => a - b) }, faults);
  return ifDecided(() => facts.figures.get('stays_connected').bound) !== 0;
}

const passable = new WeakMemo<System, Map<number, boolean>>();

/** Whether a route may cross a node if it forwards. None does if its neighbors have cheaper links to each other that can't fail. */
export function canRelay(system: System, node: number): boolean {
  const known = passable.get(system, () => new Map());
  return getOrInsert(known, node, () => isPassable(system, node));
}

function isPassable({ network, nodes, zones, faultModels }: System, node: number): boolean {
  const graph = graphOf(network, nodes.length);
  const arcs = arcsOf(network, nodes.length);
  const canLoseLinks = faultModels.some(({ cuts }) => cuts) || zones.some(({ links }) => links);
  const findCost = (from: number, to: number): number => arcs.cost[arcs.find(from, to)] ?? Infinity;
  const mayPass = (from: number, to: number): boolean =>
    from !== to && (canLoseLinks || findCost(from, node) + findCost(node, to) <= findCost(from, to));
  return graph.in[node]!.some((from) => graph.out[node]!.some((to) => mayPass(from, to)));
}

/** False if these nodes only ever use their direct links. It needs no search. */
export function mayChangeRoutes(system: System, ends: readonly number[], model: FaultModel): boolean {
  const { complete, isMultipath = false } = system.network;
  if (complete || ends.length < 2) return false;
  return isMultipath || model.cuts !== undefined || listDuctedLinks(system, model).length > 0 || needsRelays(system, ends);
}

const callers = new WeakMemo<ServiceGraph, ReadonlySet<number>>();

/**
 * The nodes that a `needs` line names. They must reach the other needs directly. The links between other nodes, and those within a
 * node group, matter only to the protocols that run there.
 */
export function callingNodes(graph: ServiceGraph): ReadonlySet<number> {
  const named = ({ kind, needs, members }: Component): number[] =>
    leavesOf(needs).nodes.filter((node) => kind !== 'deployment' || !members.includes(node));
  return callers.get(graph, () => new Set([...graph.components.flatMap(named), ...hubsByNode(graph).keys()]));
}

const hopeful = new WeakMemo<System, System>();

/**
 * The system in which every node forwards that may get something done for another: those that call, and the carriers of deployments.
 * What is apart there is apart for certain, whereas routers alone show what is surely connected.
 */
export function addCallers(system: System, graph: ServiceGraph): System {
  if (!system.network.hosts) return system;
  return hopeful.get(system, () => {
    const carriers = system.deployments.flatMap((deployment) => deployment.carriers?.nodes ?? []);
    return { ...system, network: addCarriers(system.network, [...callingNodes(graph), ...listDependentNodes(graph), ...carriers]) };
  });
}

const reachedComponents = new WeakMemo<ServiceGraph, ReadonlySet<number>>();

/** The services, and everything that they rely on. */
export function reachedByServices(graph: ServiceGraph): ReadonlySet<number> {
  return reachedComponents.get(graph, () =>
    reliedOnBy(
      graph,
      graph.components.flatMap(({ kind }, at) => (kind === 'service' || kind === 'external' ? at : [])),
    ),
  );
}

/** The node groups with needs of their own that hold some members of a deployment. One that holds all takes the deployment with it. */
export function memberGroupsOf(graph: ServiceGraph, deployment: number): number[] {
  const groups = new Set(componentAt(graph, deployment).members.map((node) => graph.nodes[node]?.component ?? -1));
  return groups.size < 2 ? [] : [...groups].filter((group) => group >= 0 && componentAt(graph, group).needs.length > 0);
}

const shapes = new WeakMemo<System, boolean>();

/** Whether some nodes that components need reach each other only through others. Any node can then matter. */
export function isShaped(system: System): boolean {
  return shapes.get(system, () => {
    const needed = serviceGraphOf(system).components.flatMap(({ kind, index, needs, prefers }) =>
      kind === 'deployment' ? nodesOf(system.deployments[index] as Deployment, needs) : leavesOf([...needs, ...prefers]).nodes,
    );
    return needsRelays(system, [...new Set([...needed, ...listDependentNodes(serviceGraphOf(system))])]);
  });
}

/** The nodes that the requirements of a deployment can be about, ascending. */
export function nodesOf({ members, quorums, sharding }: Deployment, needs: readonly Condition[]): number[] {
  const inQuorums = quorums.flatMap(({ system }) => (system ? nodesOfQuorum(system) : []));
  return [...new Set([...members, ...(sharding?.nodes ?? []), ...inQuorums, ...leavesOf(needs).nodes])].sort((a, b) => a - b);
}
