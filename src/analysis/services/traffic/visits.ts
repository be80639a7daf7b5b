import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { hottestShare, type Pool } from '../../../base/traffic.ts';
import { balancedShares } from '../../../theory/probability/balancing.ts';
import { type Count, compound, countOf, once } from '../../../theory/probability/counts.ts';
import type { ServiceGraph } from '../graph.ts';
import type { Cache, Hop, Station } from './hops.ts';
import { type Rates, utilizationOf } from './pools.ts';
import { averagePasses, type Call, countPasses, type Stage } from './stages.ts';

/** The nodes that a request reaches. Needs on the same nodes share one entry. */
export interface Visit {
  readonly station: Station;
  /** Of the busiest node, from 0 to 1 unless it is overloaded. */
  readonly utilization: number;
  /** What one more request per second adds. */
  readonly perRequest: Rates;
}

export function keyOfStation({ nodes }: Station): string {
  return `${nodes}`;
}

export function hitShareOf({ station, hits, warm }: Cache): number {
  return (hits * warm.length) / station.pool.nodes.length;
}

/** The share of the calls that each working node gets. The first is the busiest. */
export function sharesOf(graph: ServiceGraph, { pool, nodes, slowdowns }: Station): number[] {
  if (pool.routing === 'cache') return nodes.map(() => 1 / (pool.isReplicated ? nodes : pool.nodes).length);
  const { parts } = pool;
  if (parts) return nodes.map((_, at) => Math.ceil(Math.max(0, parts - at) / nodes.length) / parts);
  if (pool.routing !== 'any') {
    const first = pool.keys ? hottestShare(pool.keys, nodes.length) : 1;
    return nodes.map((_, at) => (at === 0 ? first : (1 - first) / (nodes.length - 1)));
  }
  const weights = nodes.map((node) => graph.nodes[node]?.capacity ?? 1);
  if (pool.choices !== undefined)
    return balancedShares(
      weights.map((weight, at) => weight / (slowdowns?.[at] ?? 1)),
      pool.choices,
    );
  const total = weights.reduce((sum, each) => sum + each, 0);
  return weights.map((weight) => weight / total);
}

/** What each working node gets per second. */
export function splitRates(graph: ServiceGraph, station: Station, { shared, pinned }: Rates): number[] {
  const { pool } = station;
  const shares = sharesOf(graph, station);
  if (pool.routing === 'any') return shares.map((share, at) => shared * share + pinned * Number(at === 0));
  const even = sharesOf(graph, { ...station, pool: { ...pool, routing: 'any' } });
  return shares.map((share, at) => shared * even[at]! + pinned * (share / shares[0]!));
}

/** For each node of a station with `loads`. */
export function listUtilizations(graph: ServiceGraph, station: Station, rates: Rates): number[] {
  const split = splitRates(graph, station, rates);
  return (station.loads ?? []).map(({ cores, held }, at) => split[at]! * Math.max(cores.cost, held?.cost ?? 0));
}

/** Of the busiest node of a station, at these rates. */
export function utilizationAt(graph: ServiceGraph, station: Station, rates: Rates): number {
  if (!station.loads) return utilizationOf(graph, station.nodes, rates);
  return listUtilizations(graph, station, rates).reduce((most, each) => Math.max(most, each), 0);
}

const known = new WeakMemo<readonly Hop[], ReadonlyMap<string, Visit>>();

/** By `keyOfStation`, in the order of the first visits. */
export function visitsOf(graph: ServiceGraph, hops: readonly Hop[]): ReadonlyMap<string, Visit> {
  return known.get(hops, () => {
    const { stages, stops } = new CallGraph(graph, hops);
    const means = averagePasses(stages);
    const visits = new Map<string, Visit>();
    for (const { station, key, stage } of stops) visits.set(key, addVisit(graph, visits.get(key), station, means[stage] as number));
    return visits;
  });
}

function addVisit(graph: ServiceGraph, earlier: Visit | undefined, station: Station, calls: number): Visit {
  const { routing, work } = station.pool;
  const times = calls * (work?.weight ?? 1);
  const perRequest = { shared: earlier?.perRequest.shared ?? 0, pinned: earlier?.perRequest.pinned ?? 0 };
  if (routing !== 'any') perRequest.pinned += times * (sharesOf(graph, station)[0] ?? 0);
  else perRequest.shared += times;
  const utilization = utilizationAt(graph, station, station);
  // Keys make the figure an estimate, whichever need comes first.
  const rank = (each: Station, load: number): number => load * (each.pool.keys ? 1 + 1e-9 : 1);
  return earlier && rank(earlier.station, earlier.utilization) >= rank(station, utilization)
    ? { ...earlier, perRequest }
    : { station, utilization, perRequest };
}

/** The number of calls that one request makes to the nodes of each visit. */
export function countCalls(graph: ServiceGraph, hops: readonly Hop[]): ReadonlyMap<string, Count> {
  const { stages, ends } = new CallGraph(graph, hops);
  const counts = countPasses(stages);
  return new Map(Array.from(ends, ([key, stage]) => [key, counts[stage] as Count]));
}

/** The mean number of calls that one request makes to each need that states a rate. */
export function countStatedCalls(graph: ServiceGraph, hops: readonly Hop[]): Map<Pool, number> {
  const { stages, stops } = new CallGraph(graph, hops);
  const means = averagePasses(stages);
  const calls = new Map<Pool, number>();
  for (const { station, stage } of stops) {
    if (station.pool.rate !== undefined) calls.set(station.pool, (calls.get(station.pool) ?? 0) + (means[stage] as number));
  }
  return calls;
}

/** Some hops as stages. The hops of a service are one stage, however many paths lead to them. */
class CallGraph {
  readonly stages: Stage[] = [];
  /** The stations with working nodes, in the order of the first visits. */
  readonly stops: { readonly station: Station; readonly key: string; readonly stage: number }[] = [];
  /** By `keyOfStation`, a stage that all stations on these nodes call. */
  readonly ends = new Map<string, number>();
  private readonly lists = new Map<readonly Hop[], number>();

  constructor(
    private readonly graph: ServiceGraph,
    hops: readonly Hop[],
  ) {
    this.addHops(hops);
  }

  private addHops(hops: readonly Hop[]): number {
    const earlier = this.lists.get(hops);
    if (earlier !== undefined) return earlier;
    const calls: Call[] = [];
    for (const hop of hops) {
      if (hop.kind === 'station') calls.push({ stage: this.addStation(hop), times: once });
      if (hop.kind === 'service') calls.push({ stage: this.addHops(hop.hops), times: once });
      if (hop.kind !== 'calls') continue;
      const times = countOf(hop.times);
      if (hop.cache) calls.push({ stage: this.addStation(hop.cache.station), times });
      const misses = hop.cache ? countOf(1 - hitShareOf(hop.cache)) : once;
      calls.push({ stage: this.addHops(hop.hops), times: compound(times, misses) });
    }
    const stage = this.addStage(calls);
    this.lists.set(hops, stage);
    return stage;
  }

  private addStation(station: Station): number {
    if (station.nodes.length === 0) return this.addStage([]);
    const key = keyOfStation(station);
    const end = getOrInsert(this.ends, key, () => this.addStage([]));
    const own = this.addStage([{ stage: end, times: once }]);
    this.stops.push({ station, key, stage: own });
    if (station.behind.every(({ length }) => length === 0)) return own;
    const shares = sharesOf(this.graph, station);
    const ofNodes = station.behind.map((hops, at) => ({ stage: this.addHops(hops), times: countOf(shares[at] ?? 0) }));
    const behind = this.addStage(ofNodes, true);
    return this.addStage([own, behind].map((stage) => ({ stage, times: once })));
  }

  private addStage(calls: readonly Call[], isChoice: boolean = false): number {
    return this.stages.push({ calls, isChoice }) - 1;
  }
}

/** The utilization that this many more requests per second add. */
export function addedBy(graph: ServiceGraph, { station, perRequest }: Visit, rate: number): number {
  return rate * utilizationAt(graph, station, perRequest);
}

/** Null if no node says what it can serve. */
export function bottleneckOf(graph: ServiceGraph, hops: readonly Hop[]): Visit | null {
  const loaded = [...visitsOf(graph, hops).values()].filter(({ utilization }) => utilization > 0);
  return loaded.reduce<Visit | null>((most, each) => (each.utilization > (most?.utilization ?? 0) ? each : most), null);
}
