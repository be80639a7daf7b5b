import { WeakMemo } from '../../../base/memo.ts';
import { hottestShare } from '../../../base/traffic.ts';
import { type Count, compound, countOf, either, once, plus } from '../../../theory/probability/counts.ts';
import type { ServiceGraph } from '../graph.ts';
import type { Cache, Hop, Station } from './hops.ts';
import { type Rates, utilizationOf } from './pools.ts';

/** The nodes that a request reaches. Needs on the same nodes share one entry. */
export interface Visit {
  readonly station: Station;
  /** Of the busiest node, from 0 to 1 unless it is overloaded. */
  readonly utilization: number;
  /** What one more request per second adds. */
  readonly perRequest: Rates;
  readonly calls: Count;
}

export function keyOfStation({ nodes }: Station): string {
  return `${nodes}`;
}

export function hitShareOf({ station, hits, warm }: Cache): number {
  return (hits * warm.length) / station.pool.nodes.length;
}

/** The share of the calls that each working node gets. The first is the busiest. */
export function sharesOf(graph: ServiceGraph, { pool, nodes }: Station): number[] {
  if (pool.routing === 'cache') return nodes.map(() => 1 / pool.nodes.length);
  if (pool.routing !== 'any') {
    const first = pool.keys ? hottestShare(pool.keys, nodes.length) : 1;
    return nodes.map((_, at) => (at === 0 ? first : (1 - first) / (nodes.length - 1)));
  }
  const weights = nodes.map((node) => graph.nodes[node]?.capacity ?? 1);
  const total = weights.reduce((sum, each) => sum + each, 0);
  return weights.map((weight) => weight / total);
}

const none: ReadonlyMap<string, Visit> = new Map();

const known = new WeakMemo<readonly Hop[], ReadonlyMap<string, Visit>>();

/** By `keyOfStation`, in the order of the first visits. */
export function visitsOf(graph: ServiceGraph, hops: readonly Hop[]): ReadonlyMap<string, Visit> {
  return known.get(hops, () => {
    const visits = new Map<string, Visit>();
    const addStation = (station: Station, times: Count): void => {
      const shares = sharesOf(graph, station);
      const { routing, rate } = station.pool;
      const own = routing === 'any' ? { shared: rate === undefined ? 1 : 0, pinned: 0 } : { shared: 0, pinned: shares[0] ?? 0 };
      const visit = { station, utilization: utilizationOf(graph, station.nodes, station), perRequest: own, calls: once };
      const ofCall = new Map<string, Visit>(station.nodes.length > 0 ? [[keyOfStation(station), visit]] : []);
      const behind = new Map<string, Visit>();
      for (const [at, inner] of station.behind.entries()) add(behind, innerOf(inner), countOf(shares[at] ?? 0), either);
      add(ofCall, behind, once);
      add(visits, ofCall, times);
    };
    const innerOf = (inner: readonly Hop[]): ReadonlyMap<string, Visit> => (inner.length > 0 ? visitsOf(graph, inner) : none);
    for (const hop of hops) {
      if (hop.kind === 'station') addStation(hop, once);
      if (hop.kind === 'service') add(visits, innerOf(hop.hops), once);
      if (hop.kind !== 'calls') continue;
      if (hop.cache) addStation(hop.cache.station, countOf(hop.times));
      add(visits, innerOf(hop.hops), compound(countOf(hop.times), countOf(1 - (hop.cache ? hitShareOf(hop.cache) : 0))));
    }
    return visits;
  });
}

function add(visits: Map<string, Visit>, more: ReadonlyMap<string, Visit>, times: Count, combine: typeof plus = plus): void {
  for (const [key, visit] of more) {
    const earlier = visits.get(key);
    if (earlier === undefined && times === once) {
      visits.set(key, visit);
      continue;
    }
    const { shared = 0, pinned = 0 } = earlier?.perRequest ?? {};
    const { station, utilization } = earlier && earlier.utilization >= visit.utilization ? earlier : visit;
    const perRequest = { shared: shared + times.mean * visit.perRequest.shared, pinned: pinned + times.mean * visit.perRequest.pinned };
    const calls = compound(times, visit.calls);
    visits.set(key, { station, utilization, perRequest, calls: earlier ? combine(earlier.calls, calls) : calls });
  }
}

/** The utilization that this many more requests per second add. */
export function addedBy(graph: ServiceGraph, { station, perRequest }: Visit, rate: number): number {
  return rate * utilizationOf(graph, station.nodes, perRequest);
}

/** Null if no node says what it can serve. */
export function bottleneckOf(graph: ServiceGraph, hops: readonly Hop[]): Visit | null {
  const loaded = [...visitsOf(graph, hops).values()].filter(({ utilization }) => utilization > 0);
  return loaded.reduce<Visit | null>((most, each) => (each.utilization > (most?.utilization ?? 0) ? each : most), null);
}
