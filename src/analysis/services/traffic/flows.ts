import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { type Recursion, runRecursion } from '../../../base/recursion.ts';
import type { ServiceGraph, Source } from '../graph.ts';
import { type CallHop, emptyCall, type Hop, type Station } from './hops.ts';
import { entranceOf } from './latency.ts';
import { isLayered } from './pools.ts';
import { hitShareOf, sharesOf } from './visits.ts';

/* Follows the requests of one moment to the nodes and limits that they reach. Rates are per second. */

export interface Entry {
  readonly source: Source;
  readonly hops: readonly Hop[];
}

/** The calls of one need to one node. */
export interface Arrivals {
  readonly station: Station;
  /** The index of the node in the station. */
  readonly at: number;
  readonly rate: number;
  /** What its request calls afterwards. */
  readonly later: readonly Hop[];
  readonly isEntrance: boolean;
  /** The shortest timeout of the needs on its way, in ns. */
  readonly timeout: number;
}

/** By the place of the calling node, which is -1 for clients that are nowhere. */
export type CallerRates = Map<number, number>;

const laterHops = new WeakMemo<readonly Hop[], readonly (readonly Hop[])[]>();

export class Flows {
  readonly byNode: Map<number, Arrivals[]> = new Map();
  readonly byLimit: Map<CallHop, CallerRates> = new Map();
  private readonly timeouts = new Map<readonly Hop[], number>();
  private readonly inflows = new Map<readonly Hop[], CallerRates>();

  /** @param rejected the share of calls that each limit keeps from its item. */
  constructor(
    private readonly graph: ServiceGraph,
    entries: readonly Entry[],
    private readonly rejected: ReadonlyMap<CallHop, number> = new Map(),
  ) {
    for (const { source, hops } of entries) {
      const clients = source.clients.length > 0 ? source.clients : [-1];
      addRates(this.inflows, hops, new Map(clients.map((client) => [client, source.rate])), 1 / clients.length);
    }
    for (const hops of sortCallersFirst(entries)) this.pass(hops);
  }

  private pass(hops: readonly Hop[]): void {
    let callers: CallerRates = this.inflows.get(hops) ?? new Map();
    const rate = [...callers.values()].reduce((sum, each) => sum + each, 0);
    if (rate === 0) return;
    // The empty call keeps the next hop from counting as an entrance.
    const later = laterHops.get(hops, () => hops.map((_, at) => [emptyCall, ...hops.slice(at + 1)]));
    const timeout = this.timeouts.get(hops) ?? Infinity;
    for (const [at, hop] of hops.entries()) {
      const own = (hop.kind === 'calls' && hop.limits?.timeout) || Infinity;
      for (const inner of listInner(hop)) this.timeouts.set(inner, Math.min(timeout, own, this.timeouts.get(inner) ?? Infinity));
      if (hop.kind === 'station') this.arrive(hop, rate, { later: later[at]!, isEntrance: at === 0, timeout });
      if (hop.kind === 'service') addRates(this.inflows, hop.hops, callers, 1);
      if (hop.kind === 'calls') this.call(hop, callers, rate, timeout);
      const entrance = at === 0 && entranceOf(hops);
      if (entrance) callers = new Map(sharesOf(this.graph, entrance).map((share, node) => [entrance.places[node]!, share * rate]));
    }
  }

  private call(hop: CallHop, callers: CallerRates, rate: number, timeout: number): void {
    const { times, cache, limits, hops } = hop;
    if (cache) this.arrive(cache.station, times * rate, { later: [], isEntrance: false, timeout });
    const calls = times * (cache ? 1 - hitShareOf(cache) : 1);
    if (limits?.concurrency) addRates(this.byLimit, hop, callers, calls);
    addRates(this.inflows, hops, callers, calls * (1 - (this.rejected.get(hop) ?? 0)));
  }

  private arrive(station: Station, total: number, way: Pick<Arrivals, 'later' | 'isEntrance' | 'timeout'>): void {
    for (const [at, share] of sharesOf(this.graph, station).entries()) {
      const rate = share * total;
      getOrInsert(this.byNode, station.nodes[at]!, () => []).push({ station, at, rate, ...way });
      addRates(this.inflows, station.behind[at]!, new Map([[station.places[at]!, rate]]), 1);
    }
  }
}

function addRates<Key>(all: Map<Key, CallerRates>, key: Key, added: CallerRates, factor: number): void {
  const rates = getOrInsert(all, key, (): CallerRates => new Map());
  for (const [caller, rate] of added) rates.set(caller, (rates.get(caller) ?? 0) + factor * rate);
}

/** All lists of hops that the requests can reach. */
function sortCallersFirst(entries: readonly Pick<Entry, 'hops'>[]): (readonly Hop[])[] {
  const sorted = new Set<readonly Hop[]>();
  function* visit(hops: readonly Hop[]): Recursion<void> {
    if (sorted.has(hops)) return;
    for (const inner of hops.flatMap(listInner)) yield visit(inner);
    sorted.add(hops);
  }
  for (const { hops } of entries) runRecursion(visit(hops));
  return [...sorted].reverse();
}

function listInner(hop: Hop): readonly (readonly Hop[])[] {
  if (hop.kind === 'external') return [];
  if (hop.kind === 'station') return hop.behind;
  return [hop.hops, ...((hop.kind === 'calls' && hop.cache?.station.behind) || [])];
}

/** Whether these hops have caches, and workers wait for the misses of all. */
export function isRefillAwaited(graph: ServiceGraph, hops: readonly Hop[]): boolean {
  const calls = isLayered(graph) ? listCachedCalls(hops) : [];
  return calls.length > 0 && calls.every(({ cache }) => cache?.isAwaited);
}

export function listCachedCalls(hops: readonly Hop[]): CallHop[] {
  return sortCallersFirst([{ hops }])
    .flat()
    .filter((hop): hop is CallHop => hop.kind === 'calls' && hop.cache !== null);
}
