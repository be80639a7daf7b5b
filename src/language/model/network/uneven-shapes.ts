import type { Random } from '../../../base/random.ts';
import { EdgeList } from './edges.ts';

/* Random graphs in which each node has its own number of links. */

/** Each node in turn opens so many links, or as many as are still possible. */
export function dial(counts: readonly number[], random: Random): EdgeList {
  const edges = new EdgeList();
  const callers = counts.map((): number[] => []);
  counts.forEach((count, node) => {
    const known = new Set(callers[node]).add(node);
    const goal = Math.min(counts.length, known.size + count);
    while (known.size < goal) {
      const other = random.nextInt(counts.length);
      if (known.has(other)) continue;
      known.add(other);
      callers[other]?.push(node);
      edges.push(node, other);
    }
  });
  return edges;
}

/** After so many ends in a row that a node can't use, it takes the remaining partners in order. */
const maxMisses = 100;

/** Joins random free ends of links. The largest nodes go first, because they need the most different partners. */
export function linkByDegree(degrees: readonly number[], random: Random): EdgeList {
  const edges = new EdgeList();
  const free = [...degrees];
  /** Each node once for each free end. The entries of full nodes are removed when they are drawn. */
  const ends = degrees.flatMap((degree, node) => new Array<number>(degree).fill(node));
  const order = random.shuffle([...degrees.keys()]).sort((a, b) => degrees[b]! - degrees[a]!);
  for (const node of order) {
    const wanted = free[node]!;
    free[node] = 0;
    const partners = drawPartners(wanted, ends, free, random);
    for (let at = 0; partners.size < wanted && at < order.length; at++) if (free[order[at]!]! > 0) partners.add(order[at]!);
    for (const other of partners) {
      free[other]! -= 1;
      edges.push(node, other);
    }
  }
  return edges;
}

function drawPartners(wanted: number, ends: number[], free: readonly number[], random: Random): Set<number> {
  const partners = new Set<number>();
  for (let misses = 0; partners.size < wanted && ends.length > 0 && misses < maxMisses;) {
    const at = random.nextInt(ends.length);
    const other = ends[at]!;
    misses = partners.has(other) ? misses + 1 : 0;
    if (misses > 0) continue;
    ends[at] = ends.at(-1)!;
    ends.pop();
    if (free[other]! > 0) partners.add(other);
  }
  return partners;
}
