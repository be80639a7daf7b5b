import type { Pool } from '../../../base/traffic.ts';
import { pinParts } from '../../../base/traffic.ts';
import type { System } from '../../../language/model/system.ts';
import type { ServiceGraph, Source } from '../graph.ts';
import type { Hop } from './hops.ts';
import { isLayered, utilizationOf } from './pools.ts';
import { findSuccess } from './timeouts.ts';
import { countCalls, sharesOf, visitsOf } from './visits.ts';

/** Below this, a queue is short whatever the arrivals. */
const lightUtilization = 0.25;

/** Whether a quorum stays lightly loaded even if every attempt goes to all its nodes, and they are as slow as they can be. */
export function isLightAnyway(system: System, graph: ServiceGraph, pool: Pool): boolean {
  // The needs of its nodes would get more calls too.
  if (pool.doubt !== 'quorum' || system.dependencies.length > 0) return false;
  const rate = [pool.shared, pinParts(pool, 1)]
    .flatMap(({ least, extra }) => [least, ...extra])
    .reduce((sum, each) => sum + Math.max(0, each), 0);
  const factors = system.faultModels.flatMap(({ budgets }) => budgets.flatMap((budget) => ('factor' in budget ? budget.factor : [])));
  return (
    utilizationOf(graph, pool.nodes, { shared: 0, pinned: rate * countMostAttempts(system.traffic) * Math.max(1, ...factors) }) <=
    lightUtilization
  );
}

/**
 * The figures send a call of a quorum to one of its nodes. If it goes to all of them, their load and the chance that one fails an attempt
 * are at most this many times as high. Infinite if nothing bounds that.
 */
export function boundFanOut(graph: ServiceGraph, hops: readonly Hop[]): number {
  if (isLayered(graph) || graph.nodes.some(({ component }) => component >= 0)) return Infinity;
  const calls = countCalls(graph, hops);
  const quorums = [...visitsOf(graph, hops)].filter(([, { station }]) => station.pool.doubt === 'quorum');
  return quorums.reduce((product, [key, { station }]) => {
    const times = Math.max(1, Math.ceil(calls.get(key)?.mean ?? 1));
    return product / Math.min(1, ...sharesOf(graph, station)) ** times;
  }, 1);
}

/** An upper bound on the share of attempts that time out if all retries come, and each waits for all nodes of its quorums. */
export function boundQuorumTimeouts(graph: ServiceGraph, hops: readonly Hop[], { timeout, clients }: Source, slowdown: number = 1): number {
  const fanOut = boundFanOut(graph, hops);
  if (timeout === null || fanOut === Infinity) return 1;
  const factor = fanOut * slowdown * countMostAttempts(graph.traffic?.sources);
  return fanOut * (1 - findSuccess(graph, hops, { timeout: timeout / slowdown, clients }, factor));
}

function countMostAttempts(callers: readonly { readonly retries: number }[] = []): number {
  return 1 + Math.max(0, ...callers.map(({ retries }) => retries));
}
