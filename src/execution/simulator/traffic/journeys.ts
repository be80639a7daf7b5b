import { type Condition, componentAt, findTrip, type GraphNode, type ServiceGraph } from '../../../analysis/services/graph.ts';
import { calmOf } from '../../../analysis/services/traffic/calm.ts';
import type { Cache, CallHop, Hop, Station } from '../../../analysis/services/traffic/hops.ts';
import { entranceOf } from '../../../analysis/services/traffic/latency.ts';
import { findQueueLimit, timeoutsInQueue } from '../../../analysis/services/traffic/node-waits.ts';
import { isLayered } from '../../../analysis/services/traffic/pools.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { Random } from '../../../base/random.ts';
import type { CallLimits } from '../../../base/traffic.ts';
import { Sampler } from '../../../language/model/random/sampler.ts';
import type { Distribution } from '../../../language/model/values.ts';
import type { Hop as LinkHop } from '../../../theory/paths/paths.ts';
import { HeldWorkers } from './held-workers.ts';
import type { LostMessage } from './lost-messages.ts';
import { drawRank, NodeChoice } from './node-choice.ts';
import { NodeQueue } from './node-queue.ts';
import type { RequestLinks } from './request-links.ts';
import type { RequestRoutes } from './request-routes.ts';
import type { Process, Scheduler, Suspension } from './scheduler.ts';
import type { Slowdowns } from './slowdowns.ts';
import { StatedLoad } from './stated-load.ts';
import type { WorkerLog } from './worker-log.ts';

/** One try of a request. Times are in ns. */
export interface Attempt {
  /** What its workload has called. */
  readonly service: number;
  now: number;
  /** A full queue drops it without an answer, whereas its caller learns of a rejection. */
  failure: 'lost' | 'rejected' | null;
  /** Set if the network has lost one of its messages. */
  lost: LostMessage | null;
  /** The time that it has spent in queues. */
  waited: number;
  longestWait: number;
  readonly timeout: number | null;
  /** False for a retry, and for an attempt that has waited for the end of an outage. */
  readonly isFresh: boolean;
  /** The random numbers that all tries of a request share, because they make the same calls with the same keys. */
  readonly choices: number[];
  chosen: number;
}

/** It yields each time at which it has to go on, and returns the place that it has reached first, or -1. */
export type Journey = Generator<Suspension, number, undefined>;

/** A cache that has started again is warm once it has had no late answer for this many timeouts. */
const timeoutsToRefill = 10;

const noRoute: readonly LinkHop[] = [];

/** Takes attempts from queue to queue. Nodes don't know when a caller has given up, so they do its work all the same. */
export class Journeys {
  readonly queues = new Map<number, NodeQueue>();
  /** For each node of a cache that has started again, when that was, or when it last missed an answer. */
  readonly emptied = new Map<number, number>();
  /** For each service, the last time at which an answer came too late to refill a node of a cache. */
  readonly lateRefills = new Map<number, { readonly node: number; readonly time: number }>();
  /** For each node of a cache, when each key was last fetched. */
  private readonly filled = new Map<number, Map<number, number>>();
  /** The nodes of caches that get no request until a fault. */
  private readonly unused: Set<number>;
  private readonly random: Random;
  private readonly choice: NodeChoice;
  /** For each limit, the calls in progress by their caller. */
  private readonly inProgress = new Map<CallLimits, Map<number, number>>();
  private findRoute: (need: Condition, caller: number) => readonly Hop[] | null = () => null;
  /** The calls that wait for an outage to end. */
  private readonly stalled: (() => void)[] = [];
  private readonly isLayered: boolean;
  private readonly stated = new StatedLoad();
  private readonly samplers = new Map<Distribution, Sampler>();

  /** @param onCall is told whenever a call of one service to another has ended. */
  constructor(
    private readonly graph: ServiceGraph,
    private readonly clock: Scheduler,
    seed: number,
    private readonly end: number,
    private readonly slowdowns: Slowdowns,
    private readonly routes: RequestRoutes | null,
    private readonly links: RequestLinks | null,
    private readonly protocolRates: ReadonlyMap<number, number>,
    private readonly log: WorkerLog | null,
    private readonly onCall: (service: number, start: number, attempt: Attempt) => void,
  ) {
    this.isLayered = isLayered(graph);
    this.unused = new Set(calmOf(graph).idleCaches());
    this.random = new Random(seed, 'requests');
    this.choice = new NodeChoice(graph, this.random, seed);
  }

  reroute(findRoute: (need: Condition, caller: number) => readonly Hop[] | null): void {
    this.findRoute = findRoute;
    for (const wake of this.stalled.splice(0)) wake();
  }

  /** @param caller a node, or -1 for a client that is nowhere. */
  *along(hops: readonly Hop[], attempt: Attempt, caller: number): Journey {
    let entrance = -1;
    const taken: number[] = [];
    for (let at = 0; at < hops.length && !attempt.failure; at++) {
      const hop = hops[at] as Hop;
      const from = entrance < 0 ? caller : entrance;
      const start = attempt.now;
      const holders = taken.length;
      let reached = -1;
      if (hop.kind === 'station') {
        if (hop.pool.choices !== undefined) yield attempt.now;
        const station = this.routes?.narrow(hop, from, attempt.now) ?? hop;
        reached = yield* this.visit(station, this.choice.at(station, this.choose(attempt)), attempt, from, taken);
      } else if (hop.kind === 'service') yield* this.call(hop, attempt, from);
      else if (hop.kind === 'external') {
        const { name, latency } = componentAt(this.graph, hop.component);
        attempt.now = this.slowdowns.endOf(name, attempt.now, this.draw(latency));
      } else reached = yield* this.repeat(hop, attempt, from);
      for (let each = 0; each < holders; each++) this.countWait(taken[each] as number, hop, start, attempt);
      if (at === 0 && entranceOf(hops)) entrance = reached;
    }
    if (taken.length > 0) yield* this.release(taken, attempt);
    return entrance;
  }

  private countWait(node: number, hop: Hop, start: number, { service, now }: Attempt): void {
    const held = this.queues.get(node)?.held;
    if (!held) return;
    addCount(held.waits, hop, now - start);
    this.log?.addWait(node, service, hop, start, now);
  }

  private *repeat(hop: CallHop, attempt: Attempt, caller: number): Journey {
    let reached = -1;
    for (let left = Math.floor(hop.times + this.choose(attempt)); left > 0 && !attempt.failure; left--)
      reached = yield* hop.cache ? this.behind(hop.cache, hop, attempt, caller) : this.callOnce(hop, attempt, caller);
    const isSkipped = hop.isPreferred && attempt.lost && this.routes?.isBrokenByFaults(attempt.lost);
    if (isSkipped || (hop.isOptional && attempt.failure === 'rejected')) Object.assign(attempt, { failure: null, lost: null });
    return reached;
  }

  private callOnce({ hops, limits, outage }: CallHop, attempt: Attempt, caller: number): Journey {
    if (outage) return this.awaitReturn(outage, attempt, caller);
    return limits ? this.callWithin(limits, hops, attempt, caller) : this.along(hops, attempt, caller);
  }

  private *awaitReturn({ need, refuses }: NonNullable<CallHop['outage']>, attempt: Attempt, caller: number): Journey {
    const { clock } = this;
    yield attempt.now;
    while (!refuses && clock.now < this.end && this.findRoute(need, caller) === null)
      yield* clock.waitFor((wake) => this.stalled.push(wake), this.end);
    addWait(attempt, clock.now - attempt.now);
    attempt.now = clock.now;
    const hops = this.findRoute(need, caller);
    if (hops) return yield* this.along(hops, attempt, caller);
    attempt.failure = 'rejected';
    return -1;
  }

  /** The call goes on by itself after its timeout. */
  private *callWithin(limits: CallLimits, hops: readonly Hop[], attempt: Attempt, caller: number): Journey {
    const { clock } = this;
    yield attempt.now;
    const calls = getOrInsert(this.inProgress, limits, () => new Map<number, number>());
    const call: Attempt = { ...attempt, timeout: limits.timeout ?? attempt.timeout };
    attempt.failure = 'rejected';
    if ((calls.get(caller) ?? 0) >= (limits.concurrency ?? Infinity)) return -1;
    const journey = this.along(hops, call, caller);
    let reached = -1;
    function* send(answer: () => void): Process {
      reached = yield* journey;
      yield call.now;
      if (call.failure !== 'lost' || limits.timeout === null) answer();
    }
    addCount(calls, caller, 1);
    const isAnswered = yield* clock.waitFor((answer) => clock.start(send(answer)), clock.now + (limits.timeout ?? Infinity));
    addCount(calls, caller, -1);
    attempt.now = clock.now;
    attempt.lost = call.lost;
    if (isAnswered) Object.assign(attempt, call, { timeout: attempt.timeout });
    return reached;
  }

  private *release(nodes: readonly number[], attempt: Attempt): Process {
    yield attempt.now;
    for (const node of nodes) {
      const held = this.queues.get(node)?.held;
      held?.release();
      if (held) this.log?.addRelease(node, attempt.service, attempt.now);
      addCount(this.choice.connections, node, -1);
    }
  }

  /** One of the requests that a need states by their rate. It holds no worker, so it only waits for a core. */
  load(station: Station, now: number, timeout: number | null): void {
    if (this.stated.takeCredit(station.pool)) return;
    const queue = this.queueOf(station.nodes[this.choice.at(station, this.random.nextFloat())] ?? -1);
    const wait = queue?.waitAt(now, timeout) ?? 0;
    if (wait <= timeoutsInQueue * (timeout ?? Infinity)) queue?.serve(now + queue.waitForCore(now));
  }

  private *call({ component, hops }: Hop & { readonly kind: 'service' }, attempt: Attempt, caller: number): Journey {
    const start = attempt.now;
    yield* this.along(hops, attempt, caller);
    this.onCall(component, start, attempt);
    return -1;
  }

  private *behind({ station, hits, isAwaited }: Cache, hop: CallHop, attempt: Attempt, caller: number): Journey {
    const { timeout } = attempt;
    const key = this.choose(attempt);
    const at = this.choice.at(station, key);
    const isHit = this.choose(attempt) < hits;
    const node = station.nodes[at] ?? -1;
    const taken: number[] = [];
    if (node >= 0) yield* this.visit(station, at, attempt, caller, taken);
    if (taken.length > 0) yield* this.release(taken, attempt);
    const start = attempt.now;
    if (this.unused.delete(node)) this.emptied.set(node, start);
    const isEmpty = (each: number): boolean => start < (this.emptied.get(each) ?? -Infinity) + timeoutsToRefill * (timeout ?? 0);
    const holders = station.pool.isReplicated ? station.pool.nodes : [node];
    const keys = isAwaited && entranceOf(hop.hops)?.pool.keys;
    if (keys && node >= 0 && isHit) return yield* this.fill(holders, drawRank(keys, key), hop, attempt, caller);
    const isCold = !keys && holders.every(isEmpty);
    if (node >= 0 && !isCold && isHit) return -1;
    yield* this.callOnce(hop, attempt, caller);
    const isLate = !isAwaited && (attempt.failure || attempt.now - start > (timeout ?? Infinity));
    if (isCold && isLate && node >= 0) this.lateRefills.set(attempt.service, { node, time: Math.min(start, this.end) });
    if (isCold && (isLate || node < 0)) for (const holder of holders) this.emptied.set(holder, start);
    return -1;
  }

  /** Each key is missing from a cache that has started again until a call has fetched it. */
  private *fill(holders: readonly number[], rank: number, hop: CallHop, attempt: Attempt, caller: number): Journey {
    const emptied = Math.min(...holders.map((node) => this.emptied.get(node) ?? -Infinity));
    const filled = getOrInsert(this.filled, holders[0] as number, () => new Map<number, number>());
    if (emptied <= (filled.get(rank) ?? -Infinity)) return -1;
    yield* this.callOnce(hop, attempt, caller);
    yield attempt.now;
    if (!attempt.failure) filled.set(rank, attempt.now);
    return -1;
  }

  /** @param taken gets the node if the request has to release it. */
  private *visit(station: Station, at: number, attempt: Attempt, caller: number, taken: number[]): Journey {
    const [node, place] = [station.nodes[at] as number, station.places[at] as number];
    const queue = this.queueOf(node);
    const route = this.travel(attempt, caller, place, noRoute);
    if (route === null) return place;
    if (queue) {
      if (this.isLayered) addCount(this.choice.connections, node, 1);
      yield attempt.now;
      const { work } = station.pool;
      this.stated.countCall(station.pool, attempt);
      const figures = this.graph.nodes[node];
      const limit = findQueueLimit(figures, attempt.timeout);
      const expected = queue.waitAt(attempt.now, attempt.timeout);
      const isAdmitted = queue.held ? yield* queue.held.take(limit) : expected <= limit;
      if (queue.held) this.log?.addArrival(node, attempt.service, attempt.now, this.clock.now, isAdmitted);
      const wait = queue.held ? this.clock.now - attempt.now + queue.waitForCore(this.clock.now) : expected;
      addWait(attempt, wait);
      if (figures?.queue) queue.countAdmission(isAdmitted, attempt.now);
      if (isAdmitted) attempt.now += wait + queue.serve(attempt.now + wait, work && this.findSampler(work.cpu));
      else {
        attempt.failure = figures?.queue ? 'rejected' : 'lost';
        attempt.now += figures?.queue ?? 0;
      }
      if (this.isLayered && isAdmitted) taken.push(node);
      if (this.isLayered && !isAdmitted) addCount(this.choice.connections, node, -1);
    }
    const hops = station.behind[at];
    if (hops?.length) yield* this.along(hops, attempt, place);
    this.travel(attempt, place, caller, route);
    return place;
  }

  /** Null for a node that takes no time. */
  private queueOf(node: number): NodeQueue | null {
    const figures: GraphNode | undefined = this.graph.nodes[node];
    if (!figures?.capacity) return null;
    return this.queues.get(node) ?? this.addQueue(node, figures);
  }

  /** Apart from `queueOf`, which would otherwise allocate the context of a closure for each visit. */
  private addQueue(node: number, figures: GraphNode): NodeQueue {
    const endOf = (start: number, work: number): number => this.slowdowns.endOf(node, start, work);
    const held = figures.heldWorkers ? new HeldWorkers(figures.heldWorkers, this.clock, this.end) : null;
    const queue = new NodeQueue(figures, this.random, this.end, endOf, held, this.protocolRates.get(node) ?? 0);
    this.queues.set(node, queue);
    return queue;
  }

  private choose(attempt: Attempt): number {
    const { choices } = attempt;
    if (attempt.chosen === choices.length) choices.push(this.random.nextFloat());
    return choices[attempt.chosen++] as number;
  }

  /**
   * Returns the listed links that the attempt has taken, or null if it doesn't arrive.
   * @param call for an answer, the links of its call.
   */
  private travel(attempt: Attempt, from: number, to: number, call: readonly LinkHop[]): readonly LinkHop[] | null {
    const { routes, links, graph } = this;
    const route = routes?.covers(from, to) ? routes.send(from, to, attempt.now, call) : null;
    if (route && 'kind' in route) return lose(attempt, route);
    const trip = routes && route ? routes.listLatencies(route) : findTrip(graph, from, to);
    if (trip === null) return lose(attempt, { kind: 'unrouted', from, to });
    const delay = links === null ? 0 : links.cross(from, to, route, attempt.now);
    if (typeof delay !== 'number') return lose(attempt, delay);
    for (let at = 0; at < trip.length; at++)
      attempt.now += this.draw(trip[at]) * (at === 0 ? this.slowdowns.factorAt(from, attempt.now) : 1);
    attempt.now += delay;
    return route ?? noRoute;
  }

  private findSampler(delay: Distribution): Sampler {
    return getOrInsert(this.samplers, delay, () => new Sampler(delay));
  }

  private draw(delay: Distribution | undefined): number {
    return delay ? this.findSampler(delay).draw(this.random) : 0;
  }
}

/** A caller without a timeout learns at once that its call has failed. */
function lose(attempt: Attempt, lost: LostMessage): null {
  attempt.failure = attempt.timeout === null ? 'rejected' : 'lost';
  attempt.lost ??= lost;
  return null;
}

function addWait(attempt: Attempt, wait: number): void {
  attempt.waited += wait;
  attempt.longestWait = Math.max(attempt.longestWait, wait);
}

function addCount<Key>(counts: Map<Key, number>, key: Key, added: number): void {
  counts.set(key, (counts.get(key) ?? 0) + added);
}
