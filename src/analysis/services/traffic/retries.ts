import { chanceBeyond } from '../../../theory/probability/delays.ts';
import type { ServiceGraph, Source } from '../graph.ts';
import type { Hop } from './hops.ts';
import { Latency } from './latency.ts';
import { addedBy, type Visit, visitsOf } from './visits.ts';

/*
 * Retries add load, and load causes timeouts. The rate of attempts x solves x = λ(1 + q + … + qʳ), where q is the share that times out
 * at x. A system with a good and a bad solution is metastable (Bronson et al., HotOS 2021; Huang et al., OSDI 2022).
 */

export interface Attempts {
  /** Per second. */
  readonly rate: number;
  /** The share of them that times out. */
  readonly late: number;
}

const mostRounds = 40;

/** The solution that the attempts settle at, from the declared rate or from a stall in which all of them have timed out. */
export function settledAttempts(graph: ServiceGraph, hops: readonly Hop[], source: Source, from: 'calm' | 'stall'): Attempts {
  const rateAt = (late: number): number =>
    source.rate * (late === 1 ? source.retries + 1 : (1 - late ** (source.retries + 1)) / (1 - late));
  let rate = rateAt(from === 'calm' ? 0 : 1);
  for (let round = 1; ; round++) {
    const late = lateShareAt(graph, hops, source, rate);
    if (Math.abs(rateAt(late) - rate) < 1e-3 * rate || round === mostRounds) return { rate, late };
    rate = rateAt(late);
  }
}

function lateShareAt(graph: ServiceGraph, hops: readonly Hop[], source: Source, rate: number): number {
  const { timeout, clients } = source;
  if (timeout === null) return 0;
  const added = rate - source.rate;
  if (busiestWith(graph, hops, added).utilization >= 1) return 1;
  return chanceBeyond(new Latency(graph, hops, clients, { added }).delay, timeout);
}

export function isStorm({ late }: Attempts): boolean {
  return late > 0.5;
}

/** The visit that is busiest with this many more requests per second, and its utilization then. */
export function busiestWith(
  graph: ServiceGraph,
  hops: readonly Hop[],
  added: number,
): { readonly visit: Visit | null; readonly utilization: number } {
  let busiest: { readonly visit: Visit | null; readonly utilization: number } = { visit: null, utilization: 0 };
  for (const visit of visitsOf(graph, hops).values()) {
    const utilization = visit.utilization + addedBy(graph, visit, added);
    if (utilization > busiest.utilization) busiest = { visit, utilization };
  }
  return busiest;
}

/** The rate of a source below which all of its retries fit, so that a storm ends. */
export function recoveryRateOf(graph: ServiceGraph, hops: readonly Hop[], { rate, retries }: Source): number {
  const rooms = [...visitsOf(graph, hops).values()].map((visit) => rate + (1 - visit.utilization) / addedBy(graph, visit, 1));
  return Math.max(0, Math.min(...rooms.filter((room) => !Number.isNaN(room))) / (retries + 1));
}
