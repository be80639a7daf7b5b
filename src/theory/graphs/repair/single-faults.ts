import { Heap } from '../../../base/heap.ts';
import { mark } from '../../node-marks.ts';
import type { Link } from '../edge-connectivity.ts';
import { type Graph, graphWith, labelParts } from '../graph.ts';
import { LowPoints } from '../low-points.ts';

/*
 * The fewest new links with which the members of an undirected graph survive any one failure. A leaf is a smallest set of members
 * that one failure cuts off. Each leaf needs a link, and a node that leaves d pieces needs d − 1, so max(⌈leaves / 2⌉, d − 1) links are
 * necessary. They are also enough (Eswaran & Tarjan 1976; Hsu & Ramachandran 1993).
 */

type CanFail = (node: number) => boolean;

/** If the members are apart to begin with, their parts are chained first, and fewer links may exist. */
export function augmentAgainstOne(graph: Graph, members: readonly number[], canFail: CanFail): Link[] {
  const isMember = mark(members, graph.nodeCount);
  const parts = findLeaves(graph, isMember, canFail);
  const chain = parts.slice(1).map((ends, at): Link => [parts[at]!.at(-1)!, ends[0]!]);
  if (chain.length > 0) return [...chain, ...augmentAgainstOne(addLinks(graph, chain), members, canFail)];
  if (findCutNode(graph, isMember, canFail) === undefined) return [];
  const leaves = parts[0]!;
  const half = Math.floor(leaves.length / 2);
  const opposite = leaves.slice(half).map((leaf, at): Link => [leaves[at]!, leaf]);
  // Only a node with at most half of the leaves in each branch can still split the members.
  const center = findCutNode(addLinks(graph, opposite), isMember, canFail);
  if (center === undefined) return opposite;
  const labels = labelParts(graph, mark([center], graph.nodeCount));
  return joinBranches([...Map.groupBy(leaves, (leaf) => labels[leaf]).values()]);
}

function findCutNode(graph: Graph, isMember: Uint8Array, canFail: CanFail): number | undefined {
  const forest = new LowPoints(graph, isMember);
  return forest.order.find((node) => canFail(node) && forest.countCutOff(node) > 0);
}

function addLinks({ out }: Graph, links: readonly Link[]): Graph {
  const targets = [...out];
  for (const [from, to] of links) {
    targets[from] = [...targets[from]!, to];
    targets[to] = [...targets[to]!, from];
  }
  return graphWith(targets);
}

/** For each part, a member of each leaf in depth-first order. A part without leaves lists all its members. */
function findLeaves(graph: Graph, isMember: Uint8Array, canFail: CanFail): number[][] {
  // A search can't see the leaf that it starts in, so the second one starts in a known leaf.
  const roots = listLeavesBelow(new LowPoints(graph, isMember), isMember, canFail);
  const forest = new LowPoints(graph, isMember, undefined, roots);
  const rootOf = (node: number): number => forest.root[node]!;
  const leaves = Map.groupBy(listLeavesBelow(forest, isMember, canFail), rootOf);
  const members = forest.order.filter((node) => isMember[node]);
  return [...Map.groupBy(members, rootOf)].map(([root, all]) => (leaves.has(root) ? [root, ...leaves.get(root)!] : all));
}

function listLeavesBelow(forest: LowPoints, isMember: Uint8Array, canFail: CanFail): number[] {
  const hasLeaf = new Uint8Array(isMember.length);
  const leaves: number[] = [];
  let nextMember = -1;
  for (const node of forest.order.toReversed()) {
    const above = forest.parent[node]!;
    if (isMember[node]) nextMember = node;
    const isLeaf = !hasLeaf[node] && forest.hangs(node) && canFail(above);
    if (isLeaf) leaves.push(nextMember);
    if (above >= 0 && (isLeaf || hasLeaf[node])) hasLeaf[above] = 1;
  }
  return leaves.reverse();
}

/** Links every leaf to another branch, so that all branches hang together. */
function joinBranches(branches: readonly number[][]): Link[] {
  const leaves = branches.reduce((sum, { length }) => sum + length, 0);
  const spare = 2 * Math.max(branches.length - 1, Math.ceil(leaves / 2)) - leaves;
  const ends = branches.toSorted((a, b) => a.length - b.length).map((own, at) => (at < spare ? [...own, own[0]!] : [...own]));
  ends.sort((a, b) => b.length - a.length);
  const joined = new Heap<number[]>((a, b) => a.length > b.length);
  const links: Link[] = [];
  const linkToLargest = (branch: number[]): void => {
    const largest = joined.pop()!;
    links.push([largest.pop()!, branch.pop()!]);
    joined.push(largest);
    joined.push(branch);
  };
  joined.push(ends[0]!);
  for (const branch of ends.slice(1)) linkToLargest(branch);
  while (joined.peek()!.length > 0) linkToLargest(joined.pop()!);
  return links;
}
