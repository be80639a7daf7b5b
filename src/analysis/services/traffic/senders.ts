import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import type { Pool } from '../../../base/traffic.ts';
import type { ServiceGraph, Source } from '../graph.ts';
import type { Entry } from './flows.ts';
import type { Station } from './hops.ts';
import type { ChangeHops } from './known-routes.ts';
import { type Rates, statedPools } from './pools.ts';
import { countStatedCalls, keyOfStation, sharesOf, utilizationAt, type Visit, visitsOf } from './visits.ts';
import { withStations } from './with-stations.ts';

type Use = readonly [source: Source, visit: Visit];

/** Absent calls matter if they add this much to a utilization. */
const notableLoad = 0.001;

/** Who sends calls to which nodes at one moment. The rates of stations also count callers that are down, and idle alternatives. */
export class Senders {
  private readonly uses: readonly Use[];
  private readonly usesByNode = new Map<number, Use[]>();
  private readonly callsByStation = new Map<string, readonly (readonly [Source, Rates])[]>();

  constructor(
    private readonly graph: ServiceGraph,
    private readonly entries: readonly Entry[],
  ) {
    this.uses = entries.flatMap(({ source, hops }) => [...visitsOf(graph, hops).values()].map((visit): Use => [source, visit]));
    for (const use of this.uses) for (const node of use[1].station.nodes) getOrInsert(this.usesByNode, node, () => []).push(use);
  }

  readonly dropAbsentCalls: ChangeHops = withStations((station) => ({ ...station, ...this.countArriving(station) }));

  hasAbsentCalls(): boolean {
    return this.uses.some(
      ([, { station, utilization }]) => utilization - utilizationAt(this.graph, station, this.countArriving(station)) > notableLoad,
    );
  }

  /** What a station gets if the sources have these rates. */
  sumRates(station: Station, rateOf: (source: Source) => number): Rates {
    const calls = getOrInsert(this.callsByStation, keyOfStation(station), () => this.listCalls(station));
    const sum = (part: keyof Rates): number => calls.reduce((total, [source, perRequest]) => total + rateOf(source) * perRequest[part], 0);
    return { shared: sum('shared'), pinned: sum('pinned') };
  }

  private countArriving(station: Station): Rates {
    const { shared, pinned } = this.sumRates(station, ({ rate }) => rate);
    const withStated = listStatedPools(this.graph, station).reduce((sum, pool) => sum + this.countUnsent(pool), shared);
    return { shared: Math.min(station.shared, withStated), pinned: Math.min(station.pinned, pinned) };
  }

  /** The part of a stated rate that no workload sends. */
  private countUnsent(pool: Pool): number {
    const sent = this.statedCalls().reduce((sum, [source, calls]) => sum + source.rate * (calls.get(pool) ?? 0), 0);
    return Math.max(0, (pool.rate ?? 0) - sent);
  }

  private readonly statedCalls = once((): (readonly [Source, ReadonlyMap<Pool, number>])[] =>
    this.entries.map(({ source, hops }) => [source, countStatedCalls(this.graph, hops)]),
  );

  /** A need that has other nodes too sends only a part of its calls here. */
  private listCalls({ nodes }: Station): [Source, Rates][] {
    const own = new Set(nodes);
    const uses = new Set(nodes.flatMap((node) => this.usesByNode.get(node) ?? []));
    return [...uses].map(([source, { station, perRequest }]) => {
      if (station.nodes.every((node) => own.has(node))) return [source, perRequest];
      const share = sharesOf(this.graph, station).reduce((sum, each, at) => (own.has(station.nodes[at] as number) ? sum + each : sum), 0);
      return [source, { ...perRequest, shared: share * perRequest.shared }];
    });
  }
}

/** The rates that `serving` needs state for the nodes of a station. */
export function sumStatedRates(graph: ServiceGraph, station: Station): number {
  return listStatedPools(graph, station).reduce((sum, { rate = 0 }) => sum + rate, 0);
}

function listStatedPools(graph: ServiceGraph, { pool, mergedNodes = pool.nodes }: Station): Pool[] {
  return statedPools(graph).filter(({ nodes }) => nodes.some((node) => mergedNodes.includes(node)));
}
