import { WeakMemo } from '../../../base/memo.ts';
import { patienceAt } from '../../../base/traffic.ts';
import { once } from '../../../theory/probability/counts.ts';
import { chanceBeyond } from '../../../theory/probability/delays.ts';
import { waitOfQueue } from '../../../theory/probability/erlang.ts';
import { serviceOf } from '../../../theory/probability/queueing.ts';
import type { GraphNode, ServiceGraph } from '../graph.ts';
import { createJamTest } from './congestion.ts';
import type { Station } from './hops.ts';
import { findVariation, findWork, waitAtNode } from './node-waits.ts';
import { busyUtilization, isAtCapacity, isOverloaded, statedPools } from './pools.ts';
import type { Moment } from './queues.ts';
import { mostRequests } from './timeouts.ts';
import { splitRates, type Visit, visitsOf } from './visits.ts';

/*
 * If requests hold a worker for about as long as others are willing to wait, chance alone jams a node well below 100%. The formulas
 * tell for what share of the time, but not for how long at once.
 */

const notableShare = 0.002;

const known = new WeakMemo<Moment, readonly Station[]>();

/** Nodes on the way of a component's requests that are jammed now and then. */
export function findSurge(graph: ServiceGraph, moment: Moment, component: number): Station | undefined {
  const surging = known.get(moment, () => listSurges(graph, moment));
  return surging.find(({ nodes }) => createJamTest(graph, nodes)(moment.hops.get(component) ?? []));
}

function listSurges(graph: ServiceGraph, { hops }: Moment): Station[] {
  const listOf = (component: number, timeout: number | null): Station[] =>
    [...visitsOf(graph, hops.get(component) ?? []).values()].flatMap((visit) => (isSurging(graph, visit, timeout) ? visit.station : []));
  const sources = graph.traffic?.sources ?? [];
  const ofWorkloads = sources.flatMap(({ component, timeout }) => listOf(component, timeout));
  if (statedPools(graph).length === 0) return ofWorkloads;
  // Runs send a stated rate as requests too.
  const visits = [...hops.values()].flatMap((each) => [...visitsOf(graph, each ?? []).values()]);
  const stated = visits.filter((visit) => visit.station.pool.rate !== undefined && isNearlyFull(graph, visit, null));
  return [...ofWorkloads, ...stated.map(({ station }) => station)];
}

function isSurging(graph: ServiceGraph, visit: Visit, timeout: number | null): boolean {
  const { station, utilization } = visit;
  if (!station.loads) return isNearlyFull(graph, visit, timeout);
  if (isOverloaded(utilization)) return false;
  const rates = splitRates(graph, station, station);
  return station.loads.some((load, at) => {
    const node = graph.nodes[station.nodes[at] as number] as GraphNode;
    const { delay } = waitAtNode(node, load, rates[at] as number, { calls: once, share: 1 });
    return chanceBeyond(delay, Math.min(load.timeout, timeout ?? patienceAt(node))) > notableShare;
  });
}

function isNearlyFull(graph: ServiceGraph, { station, utilization }: Visit, timeout: number | null): boolean {
  if (utilization <= busyUtilization || isOverloaded(utilization)) return false;
  if (isAtCapacity(utilization)) return true;
  const node = graph.nodes[station.nodes[0] as number] as GraphNode;
  const { capacity = Infinity, workers = 1 } = node;
  const wait = waitOfQueue(utilization * capacity, capacity, workers, findVariation(serviceOf(findWork(node))), { calls: once, share: 1 });
  return chanceBeyond(wait, timeout ?? patienceAt(node)) > mostRequests;
}
