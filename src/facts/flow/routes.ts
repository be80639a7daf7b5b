import { mean, median } from '../../model/distributions.ts';
import type { LinkAttributes, Network, System } from '../../model/system.ts';
import { EventHeap } from './event-heap.ts';

/** From one node: mean delay in ns to each other (Infinity for none), and the node before each on the way. */
interface Tree {
  readonly delay: Float64Array;
  readonly before: Int32Array;
}

/** The links from one node to another, in order. */
export interface Way {
  /** Mean one-way delay, ns; Infinity where no way leads. */
  readonly delay: number;
  /** Each as from · nodes + to; none where no way leads. */
  readonly lines: readonly number[];
  /** Of each line, bits per second; null for unlimited. */
  readonly bandwidths: readonly (number | null)[];
}

/** So many ways are kept: among thousands of nodes, most are taken once. */
const mostWays = 20_000;

/** Where messages go: directly where there is a link, else over the path of least mean latency, as the simulator routes them. */
export class Routes {
  private readonly network: Network;
  private readonly nodeCount: number;
  private readonly delays: readonly number[];
  private readonly links: ReadonlyMap<number, number>[] | null;
  private readonly trees = new Map<number, Tree>();
  private readonly ways = new Map<number, Way>();
  /** By node: its links as neighbor and delay, again and again. */
  private readonly outgoing: (readonly number[])[] = [];

  /** @param down by node: 1 for one that relays nothing. */
  constructor(
    { network, nodes, timing }: System,
    private readonly down: Uint8Array,
  ) {
    this.network = network;
    this.nodeCount = nodes.length;
    const bound = timing.delay ?? Number.POSITIVE_INFINITY;
    this.delays = network.classes.map((attributes) => Math.min(bound, typical(attributes)));
    if (network.complete) {
      this.links = null;
      return;
    }
    const links = nodes.map(() => new Map<number, number>());
    const add = (from: number, to: number, linkClass: number): void => {
      const known = links[from]?.get(to);
      if (known === undefined || (this.delays[linkClass] ?? 0) < (this.delays[known] ?? 0)) links[from]?.set(to, linkClass);
    };
    for (let i = 0; i < network.from.length; i++) {
      const from = network.from[i] as number;
      const to = network.to[i] as number;
      const linkClass = network.linkClass[i] as number;
      add(from, to, linkClass);
      if (network.directed[i] !== 1) add(to, from, linkClass);
    }
    this.links = links;
  }

  /** The class of the direct link, -1 for none. */
  classOf(from: number, to: number): number {
    const { network } = this;
    if (this.links !== null) return this.links[from]?.get(to) ?? -1;
    return network.pairClass[(network.kind[from] as number) * network.kinds + (network.kind[to] as number)] ?? -1;
  }

  /** Mean one-way delay, ns; Infinity where no way leads. */
  delay(from: number, to: number): number {
    if (from === to) return 0;
    const direct = this.classOf(from, to);
    return direct >= 0 ? (this.delays[direct] ?? 0) : (this.tree(from).delay[to] as number);
  }

  way(from: number, to: number): Way {
    const pair = from * this.nodeCount + to;
    let way = this.ways.get(pair);
    if (way === undefined) {
      way = this.newWay(from, to);
      if (this.ways.size < mostWays) this.ways.set(pair, way);
    }
    return way;
  }

  /** Visits the links on the way by their two ends, the last one first; none where no way leads. */
  followBack(from: number, to: number, visit: (at: number, via: number) => void): void {
    if (from === to) return;
    if (this.classOf(from, to) >= 0) {
      visit(from, to);
      return;
    }
    const { before, delay } = this.tree(from);
    if (!Number.isFinite(delay[to] as number)) return;
    for (let via = to; via !== from; via = before[via] as number) visit(before[via] as number, via);
  }

  /** Nodes that a direct link leads to, ascending. */
  neighbors(node: number): number[] {
    if (this.links !== null) return [...(this.links[node]?.keys() ?? [])].sort((a, b) => a - b);
    return Array.from({ length: this.nodeCount }, (_, index) => index).filter((other) => other !== node);
  }

  private newWay(from: number, to: number): Way {
    const { network, nodeCount } = this;
    const backwards: number[] = [];
    this.followBack(from, to, (at, via) => backwards.push(at * nodeCount + via));
    const lines = backwards.toReversed();
    const bandwidthOf = (line: number): number | null =>
      network.classes[this.classOf(Math.floor(line / nodeCount), line % nodeCount)]?.bandwidth ?? null;
    return { delay: this.delay(from, to), lines, bandwidths: lines.map(bandwidthOf) };
  }

  private outgoingOf(node: number): readonly number[] {
    const known = this.outgoing[node];
    if (known !== undefined) return known;
    const links: number[] = [];
    this.links?.[node]?.forEach((linkClass, to) => {
      links.push(to, Math.max(1, this.delays[linkClass] ?? 0));
    });
    this.outgoing[node] = links;
    return links;
  }

  /** Dijkstra 1959. */
  private tree(from: number): Tree {
    const known = this.trees.get(from);
    if (known !== undefined) return known;
    const count = this.nodeCount;
    const delay = new Float64Array(count).fill(Number.POSITIVE_INFINITY);
    const before = new Int32Array(count).fill(-1);
    delay[from] = 0;
    const heap = new EventHeap<{ time: number; order: number; node: number }>();
    heap.push({ time: 0, order: from, node: from });
    for (let next = heap.pop(); next !== undefined; next = heap.pop()) {
      if (next.time > (delay[next.node] as number) || (next.node !== from && this.down[next.node] === 1)) continue;
      const links = this.outgoingOf(next.node);
      for (let i = 0; i < links.length; i += 2) {
        const to = links[i] as number;
        const time = next.time + (links[i + 1] as number);
        if (time >= (delay[to] as number)) continue;
        delay[to] = time;
        before[to] = next.node;
        heap.push({ time, order: to, node: to });
      }
    }
    const tree = { delay, before };
    this.trees.set(from, tree);
    return tree;
  }
}

/**
 * How long the lines of a way take to send so many bytes, ns, latencies aside.
 *
 * @param waits by line: how many times as long as it is sent a message waits for others first.
 */
export function sendingTime({ lines, bandwidths }: Way, bytes: number, waits?: ReadonlyMap<number, number>): number {
  let time = 0;
  for (let i = 0; i < lines.length; i++) {
    const bandwidth = bandwidths[i] as number | null;
    if (bandwidth !== null) time += ((8e9 * bytes) / bandwidth) * (1 + (waits?.get(lines[i] as number) ?? 0));
  }
  return time;
}

/** The mean latency, or the median of a tail without a mean; draws below zero count as zero. */
function typical({ latency }: LinkAttributes): number {
  const found = mean(latency);
  return Math.max(0, Number.isFinite(found) ? found : median(latency));
}
