import { Random } from '../../base/random.ts';
import type { Work } from '../../base/work.ts';
import { complement, mark, marked } from '../node-marks.ts';
import { hasHostAmong, listSides } from '../paths/sides.ts';
import { totalPaths } from './all-paths.ts';
import { GreedyFan } from './fan.ts';
import { type Graph, labelParts, reach } from './graph.ts';
import { FlowNetwork } from './max-flow.ts';
import { pack } from './packed.ts';

export interface Connectivity {
  /** The vertex connectivity κ among the members. It is n − 1 if all members are directly linked. */
  readonly value: number;
  /** A minimum vertex cut. It is empty if the members are already disconnected or can't be separated. */
  readonly cut: readonly number[];
  /** The remaining members on each side of the cut. It is empty if no set of nodes separates the members. */
  readonly sides: readonly (readonly number[])[];
}

/**
 * Computes the vertex connectivity among the members: the fewest nodes (members or relays) whose removal disconnects
 * two members. By Menger's theorem (1927), this is the least number of disjoint paths between two non-adjacent members.
 * If all members are adjacent, it is n − 1 by convention.
 *
 * The result is exact. The search starts with the neighbors of a member of minimum degree and looks for smaller
 * cuts.
 */
export function connectivity(graph: Graph, members: readonly number[], work: Work): Connectivity {
  let best: readonly number[] | null = null;
  for (const member of graph.complete ? [] : members) {
    for (const near of graph.directed ? [graph.out[member]!, graph.in[member]!] : [graph.out[member]!]) {
      const relays = graph.hosts ? near.filter((node) => !graph.hosts![node]) : near;
      if (best !== null && relays.length >= best.length) continue;
      if (members.some((other) => other !== member && !near.includes(other))) best = relays;
    }
  }
  if (best === null) return { value: Math.max(0, members.length - 1), cut: [], sides: [] };
  for (;;) {
    const smaller = cutBelow(graph, members, best.length, work);
    if (smaller === null) return { value: best.length, cut: best, sides: sidesOf(graph, members, best) };
    best = smaller;
  }
}

/** Whether no set of fewer than `wanted` nodes separates two members. */
export function decideConnectivity(graph: Graph, members: readonly number[], wanted: number, work: Work): boolean {
  return graph.complete || cutBelow(graph, members, wanted, work) === null;
}

/** Finds a cut of fewer than `wanted` nodes, all of them `removable`, that disconnects two other members. Null if there is none. */
export function removableCut(
  graph: Graph,
  members: readonly number[],
  wanted: number,
  removable: Uint8Array,
  work: Work,
): readonly number[] | null {
  return graph.complete || isHeldTogether(graph, members, removable) ? null : cutBelow(graph, members, wanted, work, removable);
}

/** Whether the relays that can't be removed have one part that reaches every member, and that every member reaches. */
function isHeldTogether(graph: Graph, members: readonly number[], removable: Uint8Array): boolean {
  const isFirm = (node: number): boolean => !removable[node] && !graph.hosts?.[node];
  const anchor = members.find(isFirm);
  if (anchor === undefined) return false;
  const labels = labelParts(graph, removable);
  const isInPart = (node: number): boolean => isFirm(node) && labels[node] === labels[anchor];
  return members.every((node) => isInPart(node) || (graph.out[node]!.some(isInPart) && graph.in[node]!.some(isInPart)));
}

/**
 * Finds a cut of fewer than `wanted` nodes that separates two members, or null if there is none. Even's algorithm
 * (1975) grows a set of members that no such cut separates. The first `wanted` members are tested pairwise. Each
 * further member joins if it has `wanted` disjoint paths to the set (and from it, in a directed graph). Having that
 * many neighbors in the set is enough.
 */
function cutBelow(graph: Graph, members: readonly number[], wanted: number, work: Work, removable?: Uint8Array): readonly number[] | null {
  if (wanted <= 0 || members.length <= 1) return null;
  if (hasHostAmong(graph, members)) return cutAmongHosts(graph, members, wanted, work, removable);
  const order = byCloseness(graph, members);
  const core = order.slice(0, wanted);
  const pairs = new DisjointPaths(graph, removable);
  for (const [i, a] of core.entries()) {
    for (const b of core.slice(i + 1)) {
      const cut = pairs.cutBetween(a, b, wanted, work) ?? (graph.directed ? pairs.cutBetween(b, a, wanted, work) : null);
      if (cut !== null) return cut;
    }
  }
  const fans = createFans(graph, removable);
  const join = (node: number): void => {
    for (const fan of fans) fan.makeTarget(node);
  };
  core.forEach(join);
  for (const node of order.slice(wanted)) {
    for (const fan of fans) {
      const cut = fan.cutFromTargets(node, wanted, work);
      if (cut !== null) return cut;
    }
    join(node);
  }
  return null;
}

/**
 * Two members that reach the same host needn't reach each other. So those that `inseparable` doesn't vouch for are tested pairwise,
 * two of each kind of host.
 */
function cutAmongHosts(graph: Graph, members: readonly number[], wanted: number, work: Work, removable?: Uint8Array): number[] | null {
  const kinds = Map.groupBy(members, (node) => (graph.hosts![node] ? `${graph.out[node]}/${graph.in[node]}` : node));
  const examples = [...kinds.values()].flatMap((same) => same.slice(0, 2));
  const safe = new Set(inseparable(graph, wanted, work, removable));
  const pairs = new DisjointPaths(graph, removable);
  for (const a of examples.filter((node) => !safe.has(node))) {
    work.spend(examples.length);
    for (const b of examples.filter((node) => node > a || safe.has(node))) {
      const cut = pairs.cutBetween(a, b, wanted, work) ?? (graph.directed ? pairs.cutBetween(b, a, wanted, work) : null);
      if (cut !== null) return cut;
    }
  }
  return null;
}

function createFans(graph: Graph, removable?: Uint8Array): DisjointPaths[] {
  const directions = graph.directed ? [graph, { ...graph, out: graph.in, in: graph.out }] : [graph];
  return directions.map((each) => new DisjointPaths(each, removable));
}

/** The number of starting points from which `inseparable` tries to grow a set. */
const maxSeeds = 3;

/**
 * Finds a large set of nodes whose survivors stay connected after the removal of any fewer than `wanted` nodes. The set
 * isn't necessarily the largest, and is empty if none was found.
 */
export function inseparable(graph: Graph, wanted: number, work: Work, removable?: Uint8Array): number[] {
  const isWide = (node: number): boolean =>
    (graph.out[node]?.length ?? 0) >= wanted && (!graph.directed || (graph.in[node]?.length ?? 0) >= wanted);
  const wide = Array.from({ length: graph.nodeCount }, (_, node) => node).filter(isWide);
  let candidates = wide;
  let best: number[] = [];
  for (let seed = 0; seed < maxSeeds && candidates.length >= Math.max(1, wanted); seed++) {
    const grown = growFrom(graph, byCloseness(graph, candidates), wanted, work, removable);
    if (grown.length > best.length) best = grown;
    const taken = new Set(grown);
    candidates = candidates.filter((node) => !taken.has(node));
    if (best.length * 2 > wide.length) break;
  }
  return best;
}

/** Like `cutBelow`, but skips a node that can be cut off instead of stopping. */
function growFrom(graph: Graph, order: readonly number[], wanted: number, work: Work, removable?: Uint8Array): number[] {
  const pairs = new DisjointPaths(graph, removable);
  const apart = (a: number, b: number): boolean =>
    pairs.cutBetween(a, b, wanted, work) !== null || (graph.directed && pairs.cutBetween(b, a, wanted, work) !== null);
  const set: number[] = [];
  const rest: number[] = [];
  const hosts = order.filter((node) => graph.hosts?.[node]);
  for (const node of order.filter((each) => !graph.hosts?.[each])) {
    if (set.length < wanted && set.every((other) => !apart(node, other))) set.push(node);
    else rest.push(node);
  }
  if (set.length < wanted && !removable) return set;
  const fans = createFans(graph, removable);
  const join = (node: number): void => {
    for (const fan of fans) fan.makeTarget(node);
  };
  set.forEach(join);
  for (const node of rest) {
    if (!fans.every((fan) => fan.reachesTargets(node, wanted, work))) continue;
    join(node);
    set.push(node);
  }
  return [...set, ...hosts.filter((node) => fans.every((fan) => fan.reachesTargets(node, wanted, work)))];
}

/** More members are scattered instead. In a ring, each one would otherwise need a path all the way around. */
const maxSmall = 1_000;

/** Sorts the members by distance from the member of highest degree, so that the first ones tend to be neighbors. */
export function byCloseness(graph: Graph, members: readonly number[]): number[] {
  const degree = (node: number): number => graph.out[node]?.length ?? 0;
  if (members.length > maxSmall) return new Random(1, 'order').shuffle([...members]).sort((a, b) => degree(b) - degree(a));
  const first = members.reduce((best, node) => (degree(node) > degree(best) ? node : best));
  const { distance } = reach(graph, first, new Uint8Array(graph.nodeCount).fill(1));
  const far = (node: number): number => ((distance[node] as number) < 0 ? graph.nodeCount : (distance[node] as number));
  return [...members].sort((a, b) => far(a) - far(b) || degree(b) - degree(a) || a - b);
}

/** Groups the members into connected components after removing the `cut`, ordered by their first members. */
export function sidesOf(graph: Graph, members: readonly number[], cut: readonly number[]): number[][] {
  return listSides(graph, complement(mark(cut, graph.nodeCount)), members);
}

/**
 * Counts vertex-disjoint paths by max-flow with node splitting: node v receives at vertex 2v and sends from vertex 2v +
 * 1. A host has capacity 0, and a removable node 1. Other nodes and links have unlimited capacity.
 */
class DisjointPaths {
  private built: FlowNetwork | null = null;
  /** Null in a small graph, where flows are cheap. */
  private readonly fan: GreedyFan | null;
  private readonly through: number[] = [];
  private readonly toSink: number[] = [];
  private readonly isTarget: Uint8Array;
  private readonly sink: number;
  private readonly next: Graph['out'];
  private readonly previous: Graph['in'];
  private readonly hosts: Graph['hosts'];

  constructor(
    { out: next, in: previous, hosts }: Graph,
    private readonly removable?: Uint8Array,
  ) {
    this.next = next;
    this.previous = previous;
    this.hosts = hosts;
    this.fan = next.length > maxSmall ? new GreedyFan(pack(next), hosts) : null;
    this.sink = 2 * next.length;
    this.isTarget = new Uint8Array(next.length);
  }

  /** The flow network is built lazily. It would be largest for dense meshes, where counting neighbors answers every query. */
  private get flow(): FlowNetwork {
    if (this.built !== null) return this.built;
    const { next } = this;
    const flow = new FlowNetwork(
      this.sink + 1,
      next.reduce((arcs, targets) => arcs + 2 + targets.length, 0),
    );
    next.forEach((targets, node) => {
      this.through.push(flow.addArc(2 * node, 2 * node + 1, this.capacityOf(node)));
      this.toSink.push(flow.addArc(2 * node, this.sink, 0));
      for (const to of targets) flow.addArc(2 * node + 1, 2 * to, next.length + 1);
    });
    this.built = flow;
    for (const node of marked(this.isTarget)) this.makeTarget(node);
    return flow;
  }

  private capacityOf(node: number): number {
    if (this.hosts?.[node]) return 0;
    return this.removable === undefined || this.removable[node] ? 1 : this.next.length + 1;
  }

  /** Finds a cut of fewer than `wanted` nodes between two nodes. Null if there is none or they are adjacent. */
  cutBetween(from: number, to: number, wanted: number, work: Work): number[] | null {
    if (this.next[from]?.includes(to) || this.fan?.hasPaths(from, this.markLastRelays(to), wanted, work)) return null;
    if (this.flow.maximum(2 * from + 1, 2 * to, wanted, work) >= wanted) return null;
    return this.cut(from, work);
  }

  private markLastRelays(to: number): Uint8Array {
    const relays = this.previous[to]!.filter((node) => !this.hosts?.[node]);
    return mark(relays, this.next.length);
  }

  /** Connects a node to the sink, so that paths end there from now on. */
  makeTarget(node: number): void {
    this.isTarget[node] = 1;
    if (this.built === null) return;
    this.flow.setCapacity(this.through[node] as number, 0);
    this.flow.setCapacity(this.toSink[node] as number, this.capacityOf(node));
  }

  /** Finds a cut of fewer than `wanted` nodes (which may include targets) between a node and the targets. Null if there is none. */
  cutFromTargets(node: number, wanted: number, work: Work): number[] | null {
    return this.reachesTargets(node, wanted, work) ? null : this.cut(node, work);
  }

  /** Whether a node has `wanted` disjoint paths to the targets. */
  reachesTargets(node: number, wanted: number, work: Work): boolean {
    let near = 0;
    for (const other of this.next[node] ?? []) near += (this.isTarget[other] as number) * this.capacityOf(other);
    if (near >= wanted || this.fan?.hasPaths(node, this.isTarget, wanted, work)) return true;
    return this.flow.maximum(2 * node + 1, this.sink, wanted, work) >= wanted;
  }

  /** Reads the minimum cut off a maximum flow: the nodes whose entry is reachable in the residual graph but whose exit isn't. */
  private cut(from: number, work: Work): number[] {
    const near = this.flow.reachable(2 * from + 1, work);
    return this.next
      .map((_, node) => node)
      .filter((node) => node !== from && !this.hosts?.[node] && near[2 * node] === 1 && near[2 * node + 1] === 0);
  }
}

/** The greatest distance between two members in hops. Null if some member can't reach another. */
export function diameter(graph: Graph, members: readonly number[], work: Work): number | null {
  if (members.length <= 1) return 0;
  if (graph.complete) return 1;
  if (sidesOf(graph, members, []).length > 1) return null;
  return totalPaths(graph, members, mark(members, graph.nodeCount), new Uint8Array(graph.nodeCount), work).longest;
}

/**
 * An upper bound on the fault diameter that needs no search. After f of n nodes fail in a graph of connectivity κ, κ −
 * f disjoint paths share the n − f − 2 other nodes, so two members are at most ⌊(n − f − 2) / (κ − f)⌋ + 1 hops apart
 * (Menger 1927; Chung & Garey 1984). Returns null if κ ≤ f, since the graph may then be disconnected.
 */
export function worstDiameterBound(nodes: number, connectivity: number, failures: number): number | null {
  if (connectivity <= failures) return null;
  return Math.max(1, Math.floor((nodes - failures - 2) / (connectivity - failures)) + 1);
}
