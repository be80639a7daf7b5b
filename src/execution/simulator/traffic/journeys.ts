import { componentAt, type GraphNode, linkBetween, type ServiceGraph } from '../../../analysis/services/graph.ts';
import { calmOf } from '../../../analysis/services/traffic/calm.ts';
import { timeoutsInQueue } from '../../../analysis/services/traffic/congestion.ts';
import type { Cache, Hop, Station } from '../../../analysis/services/traffic/hops.ts';
import { entranceOf } from '../../../analysis/services/traffic/latency.ts';
import { getOrInsert } from '../../../base/get-or-insert.ts';
import { Random } from '../../../base/random.ts';
import { Sampler } from '../../../language/model/random/sampler.ts';
import type { Distribution } from '../../../language/model/values.ts';
import { NodeChoice } from './node-choice.ts';
import { NodeQueue } from './node-queue.ts';

/** One try of a request. Times are in ns. */
export interface Attempt {
  now: number;
  /** Whether a full queue has dropped it. */
  isLost: boolean;
  readonly timeout: number | null;
}

/** It yields each time at which it has to go on, and returns the node that it has reached first, or -1. */
export type Journey = Generator<number, number, undefined>;

/** A cache that has started again is warm once it has had no late answer for this many timeouts. */
const timeoutsToRefill = 10;

/** Takes attempts from queue to queue. Nodes don't know when a caller has given up, so they do its work all the same. */
export class Journeys {
  readonly queues = new Map<number, NodeQueue>();
  /** For each node of a cache that has started again, when that was, or when it last missed an answer. */
  readonly emptied = new Map<number, number>();
  /** The nodes of caches that get no request until a fault. */
  private readonly unused: Set<number>;
  private readonly random: Random;
  private readonly choice: NodeChoice;
  private readonly samplers = new Map<Distribution, Sampler>();

  constructor(
    private readonly graph: ServiceGraph,
    seed: number,
    private readonly end: number,
  ) {
    this.unused = new Set(calmOf(graph).idleCaches());
    this.random = new Random(seed, 'requests');
    this.choice = new NodeChoice(graph, this.random, seed);
  }

  /** @param caller a node, or -1 for a client that is nowhere. */
  *along(hops: readonly Hop[], attempt: Attempt, caller: number): Journey {
    let entrance = -1;
    for (let at = 0; at < hops.length && !attempt.isLost; at++) {
      const hop = hops[at] as Hop;
      const from = entrance < 0 ? caller : entrance;
      let reached = -1;
      if (hop.kind === 'station') reached = yield* this.visit(hop, this.choice.at(hop), attempt, from);
      else if (hop.kind === 'service') yield* this.along(hop.hops, attempt, from);
      else if (hop.kind === 'external') attempt.now += this.draw(componentAt(this.graph, hop.component).latency);
      else {
        for (let left = Math.floor(hop.times + this.random.nextFloat()); left > 0 && !attempt.isLost; left--)
          reached = yield* hop.cache ? this.behind(hop.cache, hop.hops, attempt, from) : this.along(hop.hops, attempt, from);
      }
      if (at === 0 && entranceOf(hops)) entrance = reached;
    }
    return entrance;
  }

  /** One of the requests that a need states by their rate. */
  load(station: Station, now: number, timeout: number | null): void {
    const queue = this.queueOf(station.nodes[this.choice.at(station)] ?? -1);
    const wait = queue?.waitAt(now, timeout) ?? 0;
    if (wait <= timeoutsInQueue * (timeout ?? Infinity)) queue?.serve(now + wait, true);
  }

  private *behind({ station, hits }: Cache, hops: readonly Hop[], attempt: Attempt, caller: number): Journey {
    const { timeout } = attempt;
    const at = this.choice.at(station);
    const node = at < station.nodes.length ? yield* this.visit(station, at, attempt, caller) : -1;
    const start = attempt.now;
    if (this.unused.delete(node)) this.emptied.set(node, start);
    const isCold = start < (this.emptied.get(node) ?? -Infinity) + timeoutsToRefill * (timeout ?? 0);
    if (node >= 0 && !isCold && this.random.chance(hits)) return -1;
    yield* this.along(hops, attempt, caller);
    if (isCold && (attempt.isLost || attempt.now - start > (timeout ?? Infinity))) this.emptied.set(node, start);
    return -1;
  }

  private *visit(station: Station, at: number, attempt: Attempt, caller: number): Journey {
    const node = station.nodes[at] as number;
    const queue = this.queueOf(node);
    attempt.now += this.draw(linkBetween(this.graph, caller, node));
    if (queue) {
      yield attempt.now;
      const wait = queue.waitAt(attempt.now, attempt.timeout);
      attempt.isLost = wait > timeoutsInQueue * (attempt.timeout ?? Infinity);
      if (!attempt.isLost) attempt.now += wait + queue.serve(attempt.now + wait, station.pool.rate === undefined);
    }
    const hops = station.behind[at] ?? [];
    if (hops.length > 0) yield* this.along(hops, attempt, node);
    attempt.now += this.draw(linkBetween(this.graph, node, caller));
    return node;
  }

  /** Null for a node that takes no time. */
  private queueOf(node: number): NodeQueue | null {
    const figures: GraphNode | undefined = this.graph.nodes[node];
    return figures?.capacity ? getOrInsert(this.queues, node, () => new NodeQueue(figures, this.random, this.end)) : null;
  }

  private draw(delay: Distribution | 'relayed' | null | undefined): number {
    return delay && delay !== 'relayed' ? getOrInsert(this.samplers, delay, () => new Sampler(delay)).draw(this.random) : 0;
  }
}
