import { getOrInsert } from '../../base/get-or-insert.ts';
import type { Budget, FaultModel, System } from '../../language/model/system.ts';
import { maxBriefStop } from '../rules/disruptions.ts';
import type { Condition, ServiceGraph, Source } from '../services/graph.ts';
import { findUsers } from '../services/reach.ts';
import { graphIndexOf } from '../services/timeline/scope.ts';
import { busyUtilization, listOwnPools, type PoolCondition, poolsBehind, ratesOf, utilizationOf } from '../services/traffic/pools.ts';
import { takesAway } from './recovery/disasters.ts';

/** The components that rely on nodes which some allowed faults may make busy. It errs on the side of too many, and needs no search. */
export function findBusyComponents(system: System, graph: ServiceGraph, model: FaultModel): ReadonlySet<number> {
  if (!graph.traffic) return new Set();
  const { reliedOn, domainsOfNode } = graphIndexOf(graph);
  const canSplit = !system.network.complete || model.cuts !== undefined || model.budgets.some(({ kind }) => kind === 'partition');
  const counters = model.budgets.filter(takesAway).map((budget) => createLossCounter(budget, domainsOfNode));

  const countLost = (nodes: readonly number[]): number => {
    if (canSplit || nodes.some((node) => graph.nodes[node]?.component !== -1)) return nodes.length;
    return counters.reduce((sum, count) => sum + count(nodes), 0);
  };
  const alwaysHolds = (relief: Condition): boolean => relief.kind === 'node' && countLost([relief.node]) === 0;
  const capacityOf = (node: number): number => graph.nodes[node]?.capacity ?? 0;
  const mayBeBusy = (need: PoolCondition): boolean => {
    const { nodes } = need.pool;
    const working = Math.max(1, nodes.length - countLost(nodes));
    const smallest = nodes.toSorted((a, b) => capacityOf(a) - capacityOf(b)).slice(0, working);
    return utilizationOf(graph, smallest, ratesOf(need, alwaysHolds, working)) > busyUtilization;
  };
  return findUsers(reliedOn, (component) => listOwnPools(graph, component).some(mayBeBusy));
}

/**
 * The services that share nodes with another whose backlog may take over a minute, however much headroom there is. Requests pile up for
 * twice their timeout at most.
 * @param outageOf how long a service can be out, in ns.
 */
export function findServicesBehindBacklogs(graph: ServiceGraph, outageOf: (service: number) => number): ReadonlySet<number> {
  const isLong = (piling: number): boolean => (piling * busyUtilization) / (1 - busyUtilization) > maxBriefStop;
  const mayPileUp = ({ timeout, component }: Source): boolean => isLong(2 * (timeout ?? Infinity)) && isLong(outageOf(component));
  const listNodes = (component: number): number[] => poolsBehind(graph, component).flatMap(({ pool }) => pool.nodes);
  const senders = new Map<number, Set<number>>();
  for (const { component } of graph.traffic?.sources.filter(mayPileUp) ?? [])
    for (const node of listNodes(component)) getOrInsert(senders, node, () => new Set()).add(component);
  const isBehind = (service: number): boolean =>
    listNodes(service).some((node) => (senders.get(node)?.size ?? 0) > Number(senders.get(node)?.has(service) ?? false));
  return new Set(senders.size === 0 ? [] : [...graph.components.keys()].filter(isBehind));
}

/** A bound on how many of some nodes a fault model can take away at once. */
export function boundLosses(graph: ServiceGraph, { budgets }: FaultModel, nodes: readonly number[]): number {
  return budgets.filter(takesAway).reduce((sum, budget) => sum + createLossCounter(budget, graphIndexOf(graph).domainsOfNode)(nodes), 0);
}

/** Bounds how many of some nodes a budget can take away. */
function createLossCounter(
  budget: Extract<Budget, { readonly count: number }>,
  domainsOfNode: readonly (readonly number[])[],
): (nodes: readonly number[]) => number {
  if (budget.kind !== 'outage') {
    const targets = new Set(budget.nodes);
    return (nodes) => Math.min(budget.count, nodes.filter((node) => targets.has(node)).length);
  }
  const zones = new Set(budget.zones);
  return (nodes) => {
    const sizes = new Map<number, number>();
    for (const zone of nodes.flatMap((node) => domainsOfNode[node] ?? [])) {
      if (zones.has(zone)) sizes.set(zone, (sizes.get(zone) ?? 0) + 1);
    }
    const largest = [...sizes.values()].sort((a, b) => b - a).slice(0, budget.count);
    return largest.reduce((sum, size) => sum + size, 0);
  };
}
