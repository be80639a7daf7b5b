import { type Distribution, scaleDistribution } from '../../../base/distribution.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { type Delay, drawn, noDelay } from '../../../theory/probability/delays.ts';
import { erlangB } from '../../../theory/probability/erlang.ts';
import { type ServiceTime, serviceOf } from '../../../theory/probability/queueing.ts';
import { chainReplies, timeOutReply, timeReply } from '../../../theory/probability/replies.ts';
import type { ServiceGraph } from '../graph.ts';
import { listSources } from '../timeline/scope.ts';
import type { State } from '../timeline/state.ts';
import type { Entry } from './flows.ts';
import { type Arrivals, type CallerRates, Flows } from './flows.ts';
import type { CallHop, Hop, Hops, NodeLoad, Servicing, Station } from './hops.ts';
import { emptyCall, holdsWorkers } from './hops.ts';
import { type ChangeHops, KnownRoutes } from './known-routes.ts';
import { latencyOf } from './latency.ts';
import { endlessWait, findWork, waitFor } from './node-waits.ts';
import { isLayered } from './pools.ts';
import { Senders, sumStatedRates } from './senders.ts';
import { splitRates } from './visits.ts';
import { withStations } from './with-stations.ts';

/*
 * Solves a layered queueing network. A worker is held for its own work and for the calls that follow, whose times depend on the
 * queues of their nodes. Those depend on what the limits of their callers let through, so the figures are found by iteration.
 */

const knownRoutes = new WeakMemo<ServiceGraph, KnownRoutes>();

/** Each group of nodes with workers can be a layer, and takes a round. Limits take up to this many more. */
const roundsForLimits = 60;
const precision = 1e-3;

/** The formulas take all waits to be independent. They are off by up to `roughError` once a callee's own exceeds this share of its work. */
const notableWait = 0.05;
const roughError = 3;

const keepHops: ChangeHops = (hops) => hops;

/** Where the requests of a moment go, with what they cost each node. */
export class LoadedHops {
  /** The requests that a need keeps waiting. */
  readonly stuck: readonly Entry[] = [];
  private readonly load: ChangeHops = keepHops;
  private readonly known = new Map<number, readonly Hop[] | null>();

  constructor(
    { scope, incident }: State,
    private readonly routes: Hops,
    skipsAbsentCalls: boolean = false,
  ) {
    const { graph } = scope;
    const hasLayers = isLayered(graph) || incident.slowness !== undefined;
    if (!hasLayers && !skipsAbsentCalls) return;
    const entries = listSources(scope).flatMap((source) => {
      const hops = routes.of(source.component) ?? routes.listStuck(source.component);
      return hops ? { source, hops } : [];
    });
    const rerate = skipsAbsentCalls ? new Senders(graph, entries).dropAbsentCalls : keepHops;
    const rated = entries.map(({ source, hops }) => ({ source, hops: rerate(hops) }));
    const solve = hasLayers
      ? knownRoutes.get(graph, () => new KnownRoutes()).solve(rated, (interned) => solveLayers(graph, interned))
      : keepHops;
    this.load = (hops) => solve(rerate(hops));
    this.stuck = entries.flatMap(({ source, hops }) => (routes.of(source.component) ? [] : { source, hops: this.load(hops) }));
  }

  of(component: number): readonly Hop[] | null {
    return getOrInsert(this.known, component, () => {
      const hops = this.routes.of(component);
      return hops && this.load(hops);
    });
  }
}

function solveLayers(graph: ServiceGraph, entries: readonly Entry[]): ChangeHops {
  const offered = new Flows(graph, entries);
  const stations = [...new Set([...offered.byNode.values()].flat().map(({ station }) => station))];
  const rejections = new Rejections(graph);
  let round: Round | null = null;
  let before: number[] = [];
  const layers = new Set(stations.flatMap((station) => (holdsWorkers(graph, station) ? station.pool.nodes[0] : []))).size;
  for (let left = layers + (offered.byLimit.size > 0 ? roundsForLimits : 0); ; left--) {
    const shares = new Map(rejections.shares);
    const flows = shares.size === 0 ? offered : new Flows(graph, entries, shares);
    const next: Round = new Round(graph, offered, flows, shares, round?.load ?? null);
    const costs = stations.flatMap((station) => next.loadStation(station).loads?.map(({ held }) => held?.cost ?? 0) ?? []);
    const isSteady = costs.every((cost, at) => Math.abs(cost - (before[at] ?? 0)) <= precision * cost);
    if ((!rejections.adjust(flows, next.load) && isSteady) || left === 0) return next.load;
    [round, before] = [next, costs];
  }
}

/** The share of calls that each limit rejects. Fewer calls are answered sooner, so a step is halved whenever it overshoots. */
class Rejections {
  readonly shares = new Map<CallHop, number>();
  private readonly steps = new Map<CallHop, number>();

  constructor(private readonly graph: ServiceGraph) {}

  /** Returns whether any has changed. */
  adjust({ byLimit }: Flows, load: ChangeHops): boolean {
    let hasChanged = false;
    for (const [hop, callers] of byLimit) {
      const share = this.shares.get(hop) ?? 0;
      const gap = this.findShare(hop, callers, load) - share;
      const last = this.steps.get(hop) ?? 1;
      const longest = gap * last < 0 ? -last / 2 : last;
      const step = Math.abs(gap) < Math.abs(longest) ? gap : longest;
      this.steps.set(hop, longest);
      this.shares.set(hop, share + step);
      hasChanged ||= Math.abs(step) > precision * Math.min(share, 1 - share) + 1e-12;
    }
    return hasChanged;
  }

  private findShare({ hops, limits }: CallHop, callers: CallerRates, load: ChangeHops): number {
    const { reply } = latencyOf(this.graph, load(hops), [...callers.keys()]);
    const { mean } = bound(timeReply(limits?.timeout ? timeOutReply(reply, limits.timeout) : reply));
    const rates = [...callers.values()];
    return sum(rates.map((rate) => rate * erlangB(limits?.concurrency ?? 1, (rate * mean) / 1e9))) / (sum(rates) || 1);
  }
}

/** The load of each node, given the times that the round before has found for its callees. */
class Round {
  readonly load: ChangeHops;
  private readonly known = new Map<Station, Station>();

  constructor(
    private readonly graph: ServiceGraph,
    private readonly offered: Flows,
    private readonly flows: Flows,
    rejected: ReadonlyMap<CallHop, number>,
    private readonly earlier: ChangeHops | null,
  ) {
    this.load = withStations(
      (station) => this.loadStation(station),
      (hop) => rejected.get(hop),
    );
  }

  loadStation(station: Station): Station {
    return getOrInsert(this.known, station, () => {
      const share = station.slowdowns ? this.findArrivingShare(station) : 1;
      const rates = { shared: share * station.shared, pinned: share * station.pinned };
      return { ...station, ...rates, loads: splitRates(this.graph, station, rates).map((rate, at) => this.loadNode(station, at, rate)) };
    });
  }

  /** The rates of a station also count calls that never arrive, and a slowdown must not multiply those. */
  private findArrivingShare(station: Station): number {
    if (sumStatedRates(this.graph, station) > 0) return 1;
    const shares = splitRates(this.graph, station, station).map((rate, at) => this.countOffered(station.nodes[at]!) / rate || 0);
    return Math.min(1, Math.max(...shares));
  }

  /** In usual requests per second. */
  private countOffered(node: number, counts: (each: Arrivals) => boolean = () => true): number {
    const offered = this.offered.byNode.get(node) ?? [];
    return sum(offered.filter(counts).map(({ rate, station }) => rate * (station.pool.work?.weight ?? 1)));
  }

  /** @param rate what the needs say that it gets, which includes stated rates and callers that are down. */
  private loadNode({ nodes, slowdowns, pool }: Station, at: number, rate: number): NodeLoad {
    const node = this.graph.nodes[nodes[at]!]!;
    const { workers = 1, capacity = Infinity, heldWorkers } = node;
    const arrivals = this.flows.byNode.get(nodes[at]!) ?? [];
    const timeWork = (own?: Distribution): ServiceTime => serviceOf(scaleDistribution(findWork(node, own), slowdowns?.[at] ?? 1));
    const serve = (
      count: number,
      timeCalls: (each: Arrivals) => ServiceTime,
      counts: (each: Arrivals) => boolean = () => true,
    ): Servicing => {
      const counted = this.countOffered(nodes[at]!, counts);
      const times = arrivals
        .filter(counts)
        .map((each) => [each.rate, addTimes(timeWork(each.station.pool.work?.cpu), timeCalls(each))] as const);
      const parts = [...times, [Math.max(0, rate - counted), timeWork()] as const].filter(([own]) => own > 0);
      const total = sum(parts.map(([own]) => own));
      const average = (moment: keyof ServiceTime): number => sum(parts.map(([own, time]) => (own / total) * time[moment]));
      const [mean, secondMoment] = [average('mean'), average('secondMoment')];
      const busy = (total * mean) / 1e9;
      return { workers: count, mean, secondMoment, cost: rate > 0 ? busy / count / rate : 0 };
    };
    const own = serve(workers, () => noDelay);
    // A node has a whole number of workers, but its capacity is exact.
    const stretch = (workers * 1e9) / capacity / serviceOf(findWork(node)).mean || 0;
    const cores = { workers, cost: stretch * own.cost, mean: stretch * own.mean, secondMoment: stretch ** 2 * own.secondMoment };
    const ofRouting = slowdowns ? Infinity : roughError;
    const error = pool.choices === undefined || nodes.length === 1 ? 1 : ofRouting;
    const timeout = Math.min(...arrivals.map((each) => each.timeout));
    if (heldWorkers === undefined) return { cores, timeout, error };
    // Only workers queue for the cores. By Little's law, a wait and the work together take at most the cores' time for all of them.
    const longestWait = (heldWorkers / workers) * cores.mean - own.mean;
    const forCore = workers < heldWorkers ? bound(waitFor(cores, rate), longestWait) : noDelay;
    const reserved = sum(arrivals.flatMap(({ later }) => later.map((hop) => this.findLimit(hop, nodes[at]!))));
    const hold = (each: Arrivals, later: readonly Hop[]): ServiceTime => addTimes(forCore, this.timeCalls(each, later));
    const holdUnlimited = (each: Arrivals): ServiceTime =>
      hold(
        each,
        each.later.filter((hop) => this.findLimit(hop, nodes[at]!) === 0),
      );
    const held = serve(heldWorkers, (each) => hold(each, each.later));
    return {
      cores,
      timeout,
      held,
      isLeaf: !arrivals.some((each) => makesCalls(each, each.later)),
      awaited: held.cost * rate >= 1 ? this.findAwaited(arrivals) : undefined,
      ...(reserved > 0 && reserved < heldWorkers && { unlimited: serve(heldWorkers - reserved, holdUnlimited) }),
      error: Math.max(
        error,
        forCore.mean > notableWait * cores.mean || arrivals.some((each) => this.hasQueuesBehind(each)) ? roughError : 1,
      ),
    };
  }

  private findAwaited(arrivals: readonly Arrivals[]): Hop | undefined {
    const { graph, earlier } = this;
    if (earlier === null) return undefined;
    const waits = arrivals.flatMap(({ station, at, later, rate }) =>
      [...station.behind[at]!, ...later].map((hop) => {
        const { reply } = latencyOf(graph, earlier([hop]), [station.places[at]!]);
        return { hop, time: rate * bound(timeReply(reply)).mean };
      }),
    );
    return waits.sort((a, b) => b.time - a.time)[0]?.hop;
  }

  /** How many workers of a node a call can take, or 0 without a limit. */
  private findLimit(hop: Hop | undefined, node: number): number {
    if (hop?.kind !== 'calls') return 0;
    if (hop.isOptional) return hop.hops.length === 1 ? this.findLimit(hop.hops[0], node) : 0;
    return (this.flows.byLimit.get(hop)?.has(node) && hop.limits?.concurrency) || 0;
  }

  private timeCalls(arrivals: Arrivals, later: readonly Hop[], factor: number = 1): Delay {
    const { graph, earlier } = this;
    const { station, at } = arrivals;
    if (earlier === null || !makesCalls(arrivals, later)) return noDelay;
    const replies = [station.behind[at]!, later].map((hops) => latencyOf(graph, earlier(hops), [station.places[at]!], factor).reply);
    return bound(timeReply(chainReplies(replies)));
  }

  private hasQueuesBehind(arrivals: Arrivals): boolean {
    return this.timeCalls(arrivals, arrivals.later).mean > (1 + notableWait) * this.timeCalls(arrivals, arrivals.later, 0).mean;
  }
}

function makesCalls({ station, at }: Arrivals, later: readonly Hop[]): boolean {
  return station.behind[at]!.length > 0 || later.some((hop) => hop !== emptyCall);
}

function addTimes(first: ServiceTime, second: ServiceTime): ServiceTime {
  return { mean: first.mean + second.mean, secondMoment: first.secondMoment + 2 * first.mean * second.mean + second.secondMoment };
}

function bound(delay: Delay, longest: number = endlessWait): Delay {
  return delay.mean <= longest ? delay : drawn({ kind: 'constant', value: longest });
}

function sum(values: readonly number[]): number {
  return values.reduce((total, each) => total + each, 0);
}
