import { WeakMemo } from '../../base/memo.ts';
import type { Work } from '../../base/work.ts';
import { mean, routingCost } from '../../language/model/distributions.ts';
import { identifyLink, keepRows, type LinkId } from '../../language/model/network/link-id.ts';
import type { Network } from '../../language/model/system.ts';

/**
 * The directions of a network's links, numbered by sender, receiver, cost and copy. A complete network has none, and only answers
 * `classOf` and `listNeighbors`.
 */
export class Arcs {
  readonly from: Int32Array;
  readonly to: Int32Array;
  /** The index into the columns of the network. */
  readonly row: Int32Array;
  readonly linkClass: Int32Array;
  /** The metric, or else the typical latency. They are positive integers, so ties are exact. */
  readonly cost: Float64Array;
  /** The mean, in whole ns. */
  readonly latency: Float64Array;
  /** The arcs that leave a node are those from `starts[node]` to `starts[node + 1]`. */
  readonly starts: Int32Array;
  /** The arcs that enter a node are in `entering`, from `enteringStarts[node]` to `enteringStarts[node + 1]`. */
  readonly entering: Int32Array;
  readonly enteringStarts: Int32Array;

  constructor(
    private readonly network: Network,
    readonly nodeCount: number,
  ) {
    const costs = network.classes.map((link) => findCost(link, nodeCount));
    const latencies = listMeanLatencies(network);
    const senderOf = (way: number): number => (way & 1 ? network.to : network.from)[way >> 1]!;
    const byReceiver = sortByNode(listWays(network, costs), nodeCount, (way) => senderOf(way ^ 1));
    const { sorted: ways, starts } = sortByNode(byReceiver.sorted, nodeCount, senderOf);
    this.starts = starts;
    this.from = new Int32Array(ways.length);
    this.to = new Int32Array(ways.length);
    this.row = new Int32Array(ways.length);
    this.linkClass = new Int32Array(ways.length);
    this.cost = new Float64Array(ways.length);
    this.latency = new Float64Array(ways.length);
    this.entering = new Int32Array(ways.length);
    this.enteringStarts = byReceiver.starts;
    const free = byReceiver.starts.slice();
    for (let arc = 0; arc < ways.length; arc++) {
      const way = ways[arc]!;
      const linkClass = network.linkClass[way >> 1]!;
      this.from[arc] = senderOf(way);
      this.to[arc] = senderOf(way ^ 1);
      this.row[arc] = way >> 1;
      this.linkClass[arc] = linkClass;
      this.cost[arc] = costs[linkClass]!;
      this.latency[arc] = latencies[linkClass]!;
      this.entering[free[this.to[arc]!]!++] = arc;
    }
  }

  /** The cheapest arc between two nodes, or -1. */
  find(from: number, to: number): number {
    const end = this.starts[from + 1]!;
    let low = this.starts[from]!;
    for (let high = end; low < high;) {
      const middle = (low + high) >> 1;
      if (this.to[middle]! < to) low = middle + 1;
      else high = middle;
    }
    return low < end && this.to[low] === to ? low : -1;
  }

  /** The cheapest first. */
  listBetween(from: number, to: number): number[] {
    const arcs: number[] = [];
    for (let arc = this.find(from, to); arc >= 0 && arc < this.starts[from + 1]! && this.to[arc] === to; arc++) arcs.push(arc);
    return arcs;
  }

  /** The class of the cheapest direct link, or -1. */
  classOf(from: number, to: number): number {
    const { complete, pairClass, kind, kinds } = this.network;
    if (complete) return pairClass[kind[from]! * kinds + kind[to]!]!;
    const arc = this.find(from, to);
    return arc < 0 ? -1 : this.linkClass[arc]!;
  }

  /** The nodes that a direct link leads to, ascending. */
  listNeighbors(node: number): number[] {
    if (this.network.complete) return Array.from({ length: this.nodeCount - 1 }, (_, at) => (at < node ? at : at + 1));
    const neighbors: number[] = [];
    for (let arc = this.starts[node]!; arc < this.starts[node + 1]!; arc++)
      if (this.to[arc] !== neighbors.at(-1)) neighbors.push(this.to[arc]!);
    return neighbors;
  }

  copyOf(arc: number): number {
    return this.network.copy?.[this.row[arc]!] ?? 0;
  }

  linkOf(arc: number): LinkId {
    return identifyLink(this.from[arc]!, this.to[arc]!, this.copyOf(arc));
  }

  listDirections([a, b, copy = 0]: LinkId): number[] {
    return [...this.listBetween(a, b), ...this.listBetween(b, a)].filter((arc) => this.copyOf(arc) === copy);
  }
}

const known = new WeakMemo<Int32Array, { readonly classes: Network['classes']; readonly arcs: Arcs }>();

/** Networks that differ only in their hosts share their arcs. */
export function arcsOf(network: Network, nodeCount: number): Arcs {
  return known.get(
    network.linkClass,
    () => ({ classes: network.classes, arcs: new Arcs(network, nodeCount) }),
    ({ classes, arcs }) => classes === network.classes && arcs.nodeCount === nodeCount,
  ).arcs;
}

const maxMesh = 1_000;

/** A network with its links listed. Throws OutOfWork for a large full mesh. */
export function listMesh(network: Network, nodeCount: number, work: Work): Network {
  if (!network.complete) return network;
  work.spend(nodeCount > maxMesh ? Infinity : nodeCount ** 2);
  const { kind, kinds, pairClass } = network;
  const others = Math.max(0, nodeCount - 1);
  const from = new Int32Array(nodeCount * others).map((_, row) => row / others);
  const to = from.map((node, row) => (node + 1 + (row % others)) % nodeCount);
  const linkClass = from.map((node, row) => pairClass[kind[node]! * kinds + kind[to[row]!]!]!);
  return { ...network, complete: false, from, to, linkClass, directed: new Uint8Array(from.length).fill(1) };
}

/** A listed network with only some directions of its links. */
export function keepArcs(network: Network, nodeCount: number, isKept: (from: number, to: number, copy: number) => boolean): Network {
  const arcs = arcsOf(network, nodeCount);
  const { from, to, linkClass, row } = arcs;
  const { line: _, copy, ...rest } = network;
  const columns = { from, to, linkClass, directed: new Uint8Array(row.length).fill(1), ...(copy && { copy: row.map((at) => copy[at]!) }) };
  return keepRows({ ...rest, ...columns }, (arc) => isKept(from[arc]!, to[arc]!, arcs.copyOf(arc)));
}

export function findCost({ metric, latency }: Network['classes'][number], nodeCount: number): number {
  // A larger sum would swallow the cost of a cheap link, and a tie could then close a loop.
  return metric ?? Math.min(Math.floor(Number.MAX_SAFE_INTEGER / nodeCount), routingCost(latency));
}

/** For each class of links, in whole ns, so that sums are exact. */
export function listMeanLatencies({ classes }: Network): number[] {
  return classes.map(({ latency }) => Math.max(0, Math.min(Math.round(mean(latency)), Number.MAX_SAFE_INTEGER)));
}

/** Way 2i is row i as written, and way 2i + 1 leads back. */
function listWays({ directed, linkClass, copy }: Network, costs: readonly number[]): Int32Array {
  const ways = new Int32Array(2 * directed.length);
  let count = 0;
  for (let row = 0; row < directed.length; row++) {
    ways[count++] = 2 * row;
    if (!directed[row]) ways[count++] = 2 * row + 1;
  }
  const costOf = (way: number): number => costs[linkClass[way >> 1]!]!;
  const used = ways.subarray(0, count);
  return copy ? used.sort((a, b) => costOf(a) - costOf(b) || copy[a >> 1]! - copy[b >> 1]!) : used;
}

/** A stable counting sort. */
function sortByNode(items: Int32Array, nodeCount: number, nodeOf: (item: number) => number): { sorted: Int32Array; starts: Int32Array } {
  const starts = new Int32Array(nodeCount + 1);
  for (let at = 0; at < items.length; at++) starts[nodeOf(items[at]!)]!++;
  for (let node = 0; node < nodeCount; node++) starts[node + 1]! += starts[node]!;
  const sorted = new Int32Array(items.length);
  for (let at = items.length - 1; at >= 0; at--) sorted[--starts[nodeOf(items[at]!)]!] = items[at]!;
  return { sorted, starts };
}
