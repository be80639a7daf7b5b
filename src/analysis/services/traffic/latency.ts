import { scaleDistribution } from '../../../base/distribution.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { Memo, WeakMemo } from '../../../base/memo.ts';
import { type Recursion, runRecursion } from '../../../base/recursion.ts';
import { type Count, once } from '../../../theory/probability/counts.ts';
import type { Distribution } from '../../../theory/probability/delays.ts';
import { type Delay, drawn, inTurn, mixed } from '../../../theory/probability/delays.ts';
import { type Revisits, waitOfQueue } from '../../../theory/probability/erlang.ts';
import {
  chainReplies,
  chooseReply,
  failAfter,
  instantReply,
  mixReplies,
  type Reply,
  repeatReply,
  succeedAfter,
  timeOutReply,
  timeReply,
} from '../../../theory/probability/replies.ts';
import { componentAt, type Detours, findTrip, type GraphNode, type ServiceGraph } from '../graph.ts';
import type { Hop, Station } from './hops.ts';
import { endlessWait, findVariation, findWork, waitAtNode } from './node-waits.ts';
import { countCalls, hitShareOf, keyOfStation, sharesOf, splitRates, visitsOf } from './visits.ts';

/** A part of a request's time that is unknown, and counts as 0. */
export type Untimed =
  /** These nodes have no `cpu`, no route leads to them, or they exchange the messages of a protocol over links with a declared latency. */
  | { readonly kind: 'cpu' | 'link' | 'protocol'; readonly nodes: readonly number[]; readonly deployment?: number | undefined }
  /** An external service without a `latency`. */
  | { readonly kind: 'external'; readonly component: number };

/** Nodes that are interchangeable for the latency, with their share of the calls. */
type Callers = readonly (readonly [share: number, node: number])[];

const latencies = new WeakMemo<readonly Hop[], Memo<Latency>>();

/** @param factor on all traffic. */
export function latencyOf(graph: ServiceGraph, hops: readonly Hop[], clients: readonly number[], factor: number = 1): Latency {
  // Clients with the same links share an answer. Otherwise, each node with workers would visit all the nodes that it calls.
  const kinds = clients.map((client) => listKinds(graph, hops)[client] ?? -1);
  return latencies.get(hops, () => new Memo()).get(`${factor} ${kinds}`, () => new Latency(graph, hops, clients, factor));
}

/** All stations of one moment have the same. */
export function findDetours(graph: ServiceGraph, hops: readonly Hop[]): Detours | undefined {
  return graph.traffic?.hasRoutes && visitsOf(graph, hops).values().next().value?.station.detours;
}

function listKinds(graph: ServiceGraph, hops: readonly Hop[]): readonly number[] {
  return (findDetours(graph, hops) ?? graph.traffic)?.kinds ?? [];
}

/** The time of one request. Needs are called in order, by the nodes of the first one. */
class Latency {
  readonly reply: Reply;
  /** Of a request that succeeds. */
  readonly delay: Delay;
  /** By what factor its figures can be wrong. */
  error = 1;
  readonly untimed: Untimed[] = [];
  /** Whether every queue has exponential service times, so that the mean is exact. */
  isExact = true;
  /** The largest squared coefficient of variation of the work at any node. */
  variation = 0;
  private readonly known = new Map<readonly Hop[], Map<string, Reply>>();
  private readonly draws = new Map<Distribution, Delay>();
  private readonly calls: ReadonlyMap<string, Count>;
  private readonly kinds: readonly number[];

  constructor(
    private readonly graph: ServiceGraph,
    hops: readonly Hop[],
    clients: readonly number[],
    private readonly factor: number,
  ) {
    this.calls = countCalls(graph, hops);
    this.kinds = listKinds(graph, hops);
    this.reply = this.of(
      hops,
      this.alike(
        clients,
        clients.map(() => 1 / clients.length),
      ),
    );
    this.delay = this.reply.delay;
  }

  private of(hops: readonly Hop[], callers: Callers): Reply {
    return hops.length === 0 ? instantReply : runRecursion(this.ofList(hops, callers));
  }

  private *ofList(hops: readonly Hop[], callers: Callers): Recursion<Reply> {
    const known = getOrInsert(this.known, hops, () => new Map());
    const key = `${callers}`;
    const earlier = known.get(key);
    if (earlier) return earlier;
    const entrance = entranceOf(hops);
    const inside = entrance ? this.alike(entrance.places, sharesOf(this.graph, entrance)) : callers;
    const parts: Reply[] = [];
    for (const hop of hops) parts.push(yield this.ofHop(hop, parts.length === 0 ? callers : inside));
    const reply = chainReplies(parts);
    known.set(key, reply);
    return reply;
  }

  private *ofHop(hop: Hop, callers: Callers): Recursion<Reply> {
    if (hop.kind === 'station') return this.ofStation(hop, callers);
    if (hop.kind === 'service') return yield this.ofList(hop.hops, callers);
    if (hop.kind === 'external') {
      const { latency } = componentAt(this.graph, hop.component);
      if (latency === undefined) this.untimed.push(hop);
      return latency ? succeedAfter(this.drawOf(latency, hop.slowdown)) : instantReply;
    }
    const { times, cache, hops, limits, rejected = 0, isOptional, outage } = hop;
    if (outage) return failAfter(outage.refuses ? 0 : endlessWait);
    const answer = yield this.ofList(hops, callers);
    const admitted = limits?.timeout ? timeOutReply(answer, limits.timeout) : answer;
    const call = rejected > 0 ? chooseReply(rejected, failAfter(0), admitted) : admitted;
    this.isExact &&= limits === undefined;
    if (isOptional) return succeedAfter(timeReply(call));
    if (cache === null) return repeatReply(times, call);
    return repeatReply(
      times,
      chainReplies([this.ofStation(cache.station, callers), chooseReply(1 - hitShareOf(cache), call, instantReply)]),
    );
  }

  private ofStation(station: Station, callers: Callers): Reply {
    const { graph } = this;
    const { pool, nodes, places, behind, deployment } = station;
    const shares = sharesOf(graph, station);
    const rates = splitRates(graph, station, { shared: this.factor * station.shared, pinned: this.factor * station.pinned });
    const lacksCpu = pool.routing !== 'cache' && nodes.some((node) => !graph.nodes[node]?.cpu);
    if (lacksCpu) this.untimed.push({ kind: 'cpu', nodes: pool.nodes, deployment });
    if (deployment !== undefined && this.hasSlowLinks(nodes)) this.untimed.push({ kind: 'protocol', nodes: pool.nodes, deployment });
    const classes = [
      ...Map.groupBy(
        nodes.keys(),
        (at) =>
          `${this.classOf(station, at)} ${rates[at]} ${station.slowdowns?.[at]} ${station.loads?.[at]?.held?.cost} ${station.loads?.[at]?.cores.cost}`,
      ).values(),
    ];
    const calls = this.calls.get(keyOfStation(station)) ?? once;
    const visits = classes.map((same): [number, Reply] => {
      const at = same[0] as number;
      const place = places[at] as number;
      const trip = mixed(callers.flatMap((caller) => this.listTrips(caller, station, at)));
      const stay = this.atNode(station, at, rates[at] as number, { calls, share: shares[at] as number });
      const visit = chainReplies([succeedAfter(trip), stay, this.of(behind[at] ?? [], [[1, place]])]);
      return [same.length * (shares[at] as number), visit];
    });
    return mixReplies([...visits, [Math.max(0, 1 - visits.reduce((sum, [share]) => sum + share, 1e-12)), instantReply]]);
  }

  private atNode(station: Station, at: number, rate: number, revisits: Revisits): Reply {
    const node = this.graph.nodes[station.nodes[at] as number] as GraphNode;
    const { capacity, workers = 1 } = node;
    if (capacity === undefined) return instantReply;
    const work = findWork(node, station.pool.work?.cpu);
    const own = this.drawOf(work, station.slowdowns?.[at] ?? 1);
    const load = station.loads?.[at];
    const variation = findVariation(load?.held ?? load?.cores ?? own);
    this.isExact &&= work.kind === 'exponential' && load === undefined;
    this.variation = Math.max(this.variation, variation);
    if (load === undefined) return succeedAfter(inTurn([waitOfQueue(rate, capacity, workers, variation, revisits), own]));
    this.error = Math.max(this.error, load.error);
    return chainReplies([waitAtNode(node, load, rate, revisits), succeedAfter(own)]);
  }

  /** Over listed links, a caller may be one of the nodes of its own kind, and call itself. */
  private listTrips([share, caller]: Callers[number], station: Station, at: number): [number, Delay][] {
    const { kinds } = this;
    const measure = (to: number): Delay => this.roundTrip(caller, to, station, station.slowdowns?.[at]);
    const place = station.places[at]!;
    if (!this.graph.traffic?.hasRoutes || kinds[caller] !== kinds[place]) return [[share, measure(place)]];
    const twins = station.places.filter((each) => kinds[each] === kinds[place]);
    return twins.map((twin) => [share / twins.length, measure(twin)]);
  }

  private roundTrip(from: number, to: number, { pool, detours }: Station, slowdown: number = 1): Delay {
    const trips = [findTrip(this.graph, from, to, detours), findTrip(this.graph, to, from, detours)];
    if (trips.includes(null)) this.untimed.push({ kind: 'link', nodes: pool.nodes });
    const [there, back] = trips;
    return inTurn([
      ...(there ?? []).map((latency) => this.drawOf(latency, 1)),
      ...(back ?? []).map((latency, at) => this.drawOf(latency, at === 0 ? slowdown : 1)),
    ]);
  }

  private hasSlowLinks([first = -1, ...others]: readonly number[]): boolean {
    return others.some((node) => findTrip(this.graph, first, node)?.length !== 0);
  }

  private drawOf(distribution: Distribution, slowdown: number): Delay {
    if (slowdown !== 1) return drawn(scaleDistribution(distribution, slowdown));
    return getOrInsert(this.draws, distribution, () => drawn(distribution));
  }

  private classOf({ nodes, places }: Station, at: number): string {
    return `${this.graph.nodes[nodes[at] as number]?.group} ${this.kinds[places[at] as number]}`;
  }

  private alike(nodes: readonly number[], shares: readonly number[]): Callers {
    const classes = [...Map.groupBy(nodes.keys(), (at) => this.kinds[nodes[at] as number]).values()];
    return classes.map((same) => [same.reduce((sum, at) => sum + (shares[at] as number), 0), nodes[same[0] as number] as number]);
  }
}

/** The first nodes that a request reaches, unless they are behind a cache or belong to another service. */
export function entranceOf([first]: readonly Hop[]): Station | null {
  if (first?.kind === 'calls') return first.cache ? null : entranceOf(first.hops);
  return first?.kind === 'station' ? first : null;
}
