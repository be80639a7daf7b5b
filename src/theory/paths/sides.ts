import { getOrInsert } from '../../base/get-or-insert.ts';
import { once } from '../../base/once.ts';
import { ifDecided, Work } from '../../base/work.ts';
import { type Graph, graphWith, labelParts, reach, traversalCost, without } from '../graphs/graph.ts';
import { complement, marked } from '../node-marks.ts';

/*
 * Who reaches whom. With hosts, that isn't transitive: a host can reach two nodes that can't reach each other. A side is a largest set
 * of nodes that all reach each other, so sides can overlap.
 */

/** Nodes that reach the same nodes, and each other. */
interface Twins {
  readonly nodes: readonly number[];
  /** The others that they reach in both directions. */
  peers(): ReadonlySet<Twins>;
  /** The groups with the same number reach each other too. */
  readonly hub: number;
}

/** The work of one operation on a set. */
const stepsPerPeer = 10;
export const maxSideSteps = 500_000;
/** With more groups of twins, those steps are rarely enough. */
const maxTwins = 100;

/**
 * The sides of the live nodes `among` some. Each is sorted, and they are ordered by their first nodes. There can be exponentially many.
 * With `work`, this then throws OutOfWork. Without it, it settles for the neighbors of each connected set of carriers.
 */
export function listSides(graph: Graph, live: Uint8Array, among?: readonly number[], work?: Work): number[][] {
  const nodes = among ? among.filter((node) => live[node]).sort((a, b) => a - b) : marked(live);
  if (graph.complete || nodes.length === 0) return nodes.length === 0 ? [] : [nodes];
  const labels = labelSides(graph, complement(live), nodes);
  if (labels) return [...Map.groupBy(nodes, (node) => labels[node]).values()];
  const groups = groupTwins(graph, live, nodes, work);
  if (areAllPeers(groups)) return [nodes];
  const steps = groups.length > maxTwins ? 0 : maxSideSteps;
  const cliques = work ? listCliques(groups, work) : ifDecided(() => listCliques(groups, new Work(steps)));
  return Array.from(cliques ?? Map.groupBy(groups, ({ hub }) => hub).values(), listNodes).sort((a, b) => a[0]! - b[0]!);
}

/** The sides of some nodes, from a test of which two are linked. Throws OutOfWork. */
export function listSidesBy(
  nodes: readonly number[],
  areLinked: (a: number, b: number) => boolean,
  carriers?: ReadonlySet<number>,
): number[][] {
  const graph = graphWith(nodes.map((a) => [...nodes.keys()].filter((at) => areLinked(a, nodes[at]!))));
  const hosts = Uint8Array.from(nodes, (node) => Number(!carriers?.has(node)));
  const work = new Work(maxSideSteps + nodes.length ** 3);
  return listSides({ ...graph, hosts }, new Uint8Array(nodes.length).fill(1), undefined, work).map((side) => side.map((at) => nodes[at]!));
}

export function isOneSide(graph: Graph, live: Uint8Array, among: readonly number[]): boolean {
  const nodes = among.filter((node) => live[node]);
  return areAllPeers(groupTwins(graph, live, nodes));
}

const areAllPeers = (groups: readonly Twins[]): boolean => groups.every(({ peers }) => peers().size === groups.length - 1);

/** For each of these nodes that is up, a node that stands for its side, in linear time. Null if sides may overlap. */
export function labelSides(graph: Graph, down: Uint8Array, nodes: readonly number[]): Int32Array | null {
  const parts = labelParts(graph, down);
  if (!hasHostAmong(graph, nodes)) return parts;
  if (graph.directed) return null;
  return attachHosts(
    graph,
    parts,
    nodes.filter((node) => !down[node]),
  );
}

/** Each node joins its largest part. That is right if all nodes of a part, and all linked hosts, make the same choice. */
function attachHosts(graph: Graph, parts: Int32Array, live: readonly number[]): Int32Array | null {
  const listEntries = (node: number): readonly number[] => (parts[node]! >= 0 ? [node] : graph.out[node]!);
  const sizes = new Int32Array(graph.nodeCount);
  for (const node of live) for (const entry of listEntries(node)) if (parts[entry]! >= 0) sizes[parts[entry]!]!++;
  const labels = new Int32Array(graph.nodeCount).fill(-1);
  const choices = labels.slice();
  for (const node of live) {
    let own = node;
    for (const entry of listEntries(node)) if (parts[entry]! >= 0 && sizes[parts[entry]!]! > sizes[own]!) own = parts[entry]!;
    labels[node] = own;
    for (const entry of listEntries(node)) {
      const part = parts[entry]!;
      const other = part >= 0 ? choices[part]! : labels[entry]!;
      if (other >= 0 && other !== own) return null;
      if (part >= 0) choices[part] = own;
    }
  }
  return labels;
}

/** For the live nodes `among` some: all of them that a node reaches in both directions, without repeating equal ones. */
export function listViews(
  graph: Graph,
  live: Uint8Array,
  among: readonly number[],
  work: Work,
): { readonly node: number; readonly reached: number[] }[] {
  const nodes = among.filter((node) => live[node]);
  return groupTwins(graph, live, nodes, work).map((own) => ({ node: own.nodes[0]!, reached: listNodes([own, ...own.peers()]) }));
}

/** The largest first, and each node only in its first. */
export function separateSides(sides: readonly (readonly number[])[]): number[][] {
  const seen = new Set<number>();
  const apart = sides.toSorted((a, b) => b.length - a.length).map((side) => side.filter((node) => !seen.has(node) && seen.add(node)));
  return apart.filter(({ length }) => length > 0);
}

/** If not, reach among these nodes is transitive. */
export function hasHostAmong({ hosts }: Pick<Graph, 'hosts'>, nodes: readonly number[]): boolean {
  return hosts !== undefined && nodes.some((node) => hosts[node]);
}

/** Hosts that aren't members are of no use to them. If those are all, this leaves an ordinary graph, with its faster searches. */
export function dropIdleHosts(graph: Graph, members: readonly number[]): Graph {
  return graph.hosts && !hasHostAmong(graph, members) ? { ...without(graph, graph.hosts), hosts: undefined } : graph;
}

const listNodes = (groups: readonly Twins[]): number[] => groups.flatMap(({ nodes }) => nodes).sort((a, b) => a - b);

function groupTwins(graph: Graph, live: Uint8Array, nodes: readonly number[], work?: Work): Twins[] {
  work?.spend(stepsPerPeer * traversalCost(graph));
  const labels = labelParts(graph, complement(live));
  const isWanted = new Set(nodes);
  const listParts = (node: number): number[] =>
    [...new Set((labels[node]! >= 0 ? [node] : graph.out[node]!).map((each) => labels[each]!))]
      .filter((label) => label >= 0)
      .sort((a, b) => a - b);
  const partsOf = new Map(nodes.map((node) => [node, listParts(node)]));
  const shareCarriers = (a: number, b: number): boolean => partsOf.get(a)!.some((label) => partsOf.get(b)!.includes(label));
  const listOtherPeers = (node: number): number[] => graph.out[node]!.filter((other) => isWanted.has(other) && !shareCarriers(node, other));
  const describe = (node: number): string => {
    const parts = partsOf.get(node)!;
    if (graph.directed) return labels[node]! >= 0 ? `${parts}` : `host ${node}`;
    const others = listOtherPeers(node);
    return parts.length > 0 && others.length === 0 ? `${parts}` : `${parts}/${[node, ...others].sort((a, b) => a - b)}`;
  };
  const classes = [...Map.groupBy(nodes, describe).values()];
  const attached = new Map<number, number[]>();
  for (const [first] of classes) for (const label of partsOf.get(first!)!) getOrInsert(attached, label, () => []).push(first!);
  const listPeers = (node: number): number[] => {
    if (!graph.directed) return [...partsOf.get(node)!.flatMap((label) => attached.get(label)!), ...listOtherPeers(node)];
    work?.spend(2 * traversalCost(graph));
    const [there, back] = [reach(graph, node, live).seen, reach(graph, node, live, 'in').seen];
    return nodes.filter((other) => there[other] && back[other]);
  };
  const groupOf = new Map<number, Twins>();
  return classes.map((same) => {
    const node = same[0]!;
    const [hub = -1 - node] = graph.directed
      ? []
      : partsOf.get(node)!.toSorted((a, b) => attached.get(b)!.length - attached.get(a)!.length);
    const peers = once(() => {
      const reached = listPeers(node).map((peer) => groupOf.get(peer)!);
      work?.spend(stepsPerPeer * reached.length);
      return new Set(reached.filter((other) => other.nodes !== same));
    });
    const group: Twins = { nodes: same, peers, hub };
    for (const each of same) groupOf.set(each, group);
    return group;
  });
}

/** The maximal cliques (Bron & Kerbosch 1973). Throws OutOfWork. */
function listCliques(groups: readonly Twins[], work: Work): (readonly Twins[])[] {
  const cliques: (readonly Twins[])[] = [];
  const extend = (clique: readonly Twins[], open: Set<Twins>, done: Set<Twins>): void => {
    if (open.size + done.size === 0) cliques.push(clique);
    const [pivot] = done.size > 0 ? done : open;
    for (const next of open) {
      if (pivot?.peers().has(next)) continue;
      work.spend(stepsPerPeer * (next.peers().size + clique.length));
      const narrow = (some: ReadonlySet<Twins>): Set<Twins> => new Set([...next.peers()].filter((peer) => some.has(peer)));
      extend([...clique, next], narrow(open), narrow(done));
      open.delete(next);
      done.add(next);
    }
  };
  extend([], new Set(groups), new Set());
  return cliques;
}
