import { WeakMemo } from '../../../base/memo.ts';
import { strongComponents } from '../../../base/strong-components.ts';
import { chanceBeyond, truncateDelay } from '../../../theory/probability/delays.ts';
import { serviceOf } from '../../../theory/probability/queueing.ts';
import type { Trip } from '../graph.ts';
import { type Condition, componentAt, componentsIn, type Detours, type GraphNode, type ServiceGraph, type Source } from '../graph.ts';
import { linesOf, servingNodesOf, standbysOf, storeOf } from '../stores.ts';
import type { Hop } from './hops.ts';
import { findDetours, latencyOf } from './latency.ts';
import { busyUtilization, isAtCapacity, isLayered, type PoolCondition, poolsBehind } from './pools.ts';
import { bottleneckOf, visitsOf } from './visits.ts';

/*
 * Whether most requests of a source time out. By Markov's inequality, that takes a mean of half the timeout, so a rough bound on the
 * mean spares nearly all systems the exact distribution.
 */

/** The formulas give a node at exactly its capacity an endless wait, so what else delays requests is judged at this share of it. */
const justBelowCapacity = 0.95;

/** Fewer timeouts are left to goals for latency. */
export const notableTimeouts: number = 0.05;

/** A service that fails this share of its requests is down. */
export const mostRequests: number = 0.5;

export function isTimingOut(graph: ServiceGraph, source: Source, hops: readonly Hop[]): boolean {
  const { timeout, clients } = source;
  if (isRefined(graph, hops)) {
    const factor = isAtCapacity(bottleneckOf(graph, hops)?.utilization ?? 0) ? justBelowCapacity : 1;
    return findSuccess(graph, hops, source, factor) < mostRequests;
  }
  if (timeout === null || hops.length === 0) return false;
  const utilization = bottleneckOf(graph, hops)?.utilization ?? 0;
  // An overload is a jam.
  if (utilization >= 1 || !mayTimeOut(graph, source, utilization, findDetours(graph, hops))) return false;
  const { delay } = latencyOf(graph, hops, clients);
  return 2 * delay.mean > timeout && chanceBeyond(delay, timeout) > mostRequests;
}

/** Whether requests can fail, or take longer than the graph says. */
export function isRefined(graph: ServiceGraph, hops: readonly Hop[]): boolean {
  return isLayered(graph) || visitsOf(graph, hops).values().next().value?.station.loads !== undefined;
}

/** The share of attempts that get their answer in time. */
export function findSuccess(
  graph: ServiceGraph,
  hops: readonly Hop[],
  { timeout, clients }: Pick<Source, 'timeout' | 'clients'>,
  factor: number = 1,
): number {
  const { reply } = latencyOf(graph, hops, clients, factor);
  return timeout === null ? reply.success : reply.success * truncateDelay(reply.delay, timeout)[0];
}

/** Whether most attempts are in time if a rough estimate is too high by its whole error. */
export function mayBeInTime(graph: ServiceGraph, hops: readonly Hop[], { timeout, clients }: Source): boolean {
  const { error } = latencyOf(graph, hops, clients);
  if (error === 1 || timeout === null) return false;
  return findSuccess(graph, hops, { timeout: error < Infinity ? error * timeout : null, clients }) > 1 - mostRequests;
}

/** On any of its routes, while no node is busier than this. */
export function mayTimeOut(graph: ServiceGraph, { component, timeout }: Source, utilization: number, detours?: Detours): boolean {
  if (timeout === null) return false;
  const times = bounds.get(detours ?? graph, () => boundTimes(graph, 2 * measureSlowestTrip(graph, detours)));
  return 2 * (times[component] ?? Infinity) > timeout * (1 - utilization);
}

/** Whether it may if each way of a call takes this many ns, while its nodes are busy. */
export function mayTimeOutOnDetours(graph: ServiceGraph, { component, timeout }: Source, trip: number): boolean {
  return timeout !== null && !(boundOnDetours(graph, component, trip) <= timeout);
}

/**
 * Whether such calls may keep more than a tenth of a node's workers waiting. By Little's law, their number is at most the rate times the
 * time of a request, even if one node gets all of them. The calls of other components have routes of their own.
 */
export function mayHoldWorkers(graph: ServiceGraph, component: number, trip: number): boolean {
  const listHolding = (each: number): PoolCondition[] =>
    poolsBehind(graph, each).filter(({ pool }) => pool.nodes.some((node) => graph.nodes[node]!.heldWorkers));
  const holding = listHolding(component);
  if (holding.length === 0) return false;
  const sources = graph.traffic!.sources.filter((source) => listHolding(source.component).length > 0);
  if (sources.some((source) => source.component !== component)) return true;
  const rate = sources.reduce((sum, { rate, retries }) => sum + rate * (1 + retries), 0);
  const fewest = Math.min(...holding.flatMap(({ pool }) => pool.nodes.map((node) => graph.nodes[node]!.heldWorkers ?? Infinity)));
  const waiting = (holding.length * rate * boundOnDetours(graph, component, trip)) / 1e9;
  return !(waiting <= fewest * (1 - busyUtilization));
}

/** Waiting for one of mostly idle workers adds at most a ninth. */
function boundOnDetours(graph: ServiceGraph, component: number, trip: number): number {
  // Only nodes have queues.
  const queued = boundTimes(graph, 0, 1 / (1 - busyUtilization))[component] ?? Infinity;
  const time = boundTimes(graph, 2 * trip)[component]! + 2 * queued;
  return isLayered(graph) ? time / busyUtilization : time;
}

/** The mean, in ns. */
export function measureTrip(trip: Trip): number {
  return trip?.reduce((sum, latency) => sum + serviceOf(latency).mean, 0) ?? 0;
}

const slowestTrips = new WeakMemo<ServiceGraph, number>();

function measureSlowestTrip(graph: ServiceGraph, detours?: Detours): number {
  const measureSlowest = (trips: readonly Trip[]): number => trips.reduce((most, trip) => Math.max(most, measureTrip(trip)), 0);
  const usual = slowestTrips.get(graph, ({ traffic }) => measureSlowest(traffic?.links.flat() ?? []));
  return Math.max(usual, measureSlowest([...(detours?.trips.values() ?? [])].flatMap((row) => [...row.values()])));
}

const bounds = new WeakMemo<ServiceGraph | Detours, readonly number[]>();

/** For each component, the time of a request that uses all alternatives and standbys, if nodes take `stretch` times their work. */
function boundTimes(graph: ServiceGraph, roundTrip: number, stretch: number = 1): number[] {
  const times = graph.components.map(() => Infinity);
  const boundNode = (node: number): number => {
    const { cpu, capacity = Infinity, component } = graph.nodes[node] as GraphNode;
    const { mean, secondMoment } = cpu ? serviceOf(cpu) : { mean: 0, secondMoment: 0 };
    // A heavy tail lengthens the waits.
    return stretch * Math.max(mean, 1e9 / capacity) * Math.max(1, secondMoment / (2 * mean ** 2) || 1) + (times[component] ?? 0);
  };
  const boundAll = (lines: readonly Condition[]): number => lines.reduce((sum, line) => sum + bound(line), 0);
  const bound = (need: Condition): number => {
    if (need.kind !== 'atleast') return need.kind === 'node' ? 0 : (times[need.component] as number);
    if (need.isGuard || need.calls?.times === 0) return 0;
    if (!need.pool) return (need.calls?.times ?? 1) * boundAll(need.of);
    const spare = standbysOf(graph, storeOf(graph, need.of[0] as Condition)).flatMap((standby) => servingNodesOf(graph, standby));
    return (
      roundTrip + bound(need.of[0] as Condition) + [...need.pool.nodes, ...spare].reduce((most, node) => Math.max(most, boundNode(node)), 0)
    );
  };
  const listCallees = (each: number): number[] => [...componentsIn(graph, linesOf(graph, each)), ...standbysOf(graph, each)];
  for (const component of [...strongComponents(graph.components.keys(), listCallees)].flat()) {
    const { needs, prefers, latency } = componentAt(graph, component);
    const own = (latency ? serviceOf(latency).mean : 0) + boundAll([...needs, ...prefers]);
    times[component] = Math.max(own, ...standbysOf(graph, component).map((standby) => times[standby] as number));
  }
  return times;
}
