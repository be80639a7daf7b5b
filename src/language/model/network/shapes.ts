import { DisjointSets } from '../../../base/disjoint-sets.ts';
import { ln } from '../../../base/exact-math.ts';
import type { Random } from '../../../base/random.ts';
import { EdgeList } from './edges.ts';
import { LinkSet } from './link-set.ts';

/**
 * Each shape returns undirected edges between the positions 0..n−1, which the caller maps to nodes. No shape has
 * duplicate edges or self-loops. Random shapes depend only on the random stream that is passed in.
 */

export function mesh(n: number): EdgeList {
  const edges = new EdgeList((n * (n - 1)) / 2);
  for (let i = 0; i < n; i++) for (let j = i + 1; j < n; j++) edges.push(i, j);
  return edges;
}

export function line(n: number): EdgeList {
  const edges = new EdgeList(n);
  for (let i = 0; i + 1 < n; i++) edges.push(i, i + 1);
  return edges;
}

/** A line whose ends are linked. A ring of two nodes has a single edge. */
export function ring(n: number): EdgeList {
  const edges = line(n);
  if (n > 2) edges.push(n - 1, 0);
  return edges;
}

/** A tree in level order: the parent of node i is ⌊(i − 1) / fanout⌋. */
export function tree(n: number, fanout: number): EdgeList {
  const edges = new EdgeList(n);
  for (let i = 1; i < n; i++) edges.push(Math.floor((i - 1) / fanout), i);
  return edges;
}

/** Rows of `columns` nodes, each linked to its right and lower neighbor; the last row may be shorter. */
export function grid(n: number, columns: number): EdgeList {
  const edges = new EdgeList(2 * n);
  for (let i = 0; i < n; i++) {
    if ((i + 1) % columns !== 0 && i + 1 < n) edges.push(i, i + 1);
    if (i + columns < n) edges.push(i, i + columns);
  }
  return edges;
}

/** Positions that differ in one bit; n must be a power of two. */
export function hypercube(n: number): EdgeList {
  const edges = new EdgeList(n * 4);
  for (let bit = 1; bit < n; bit *= 2) {
    for (let i = 0; i < n; i++) if ((Math.floor(i / bit) & 1) === 0) edges.push(i, i + bit);
  }
  return edges;
}

/** Swaps are drawn ahead, so that the processor can wait for the memory of several at once. */
const swapsPerBatch = 512;

/**
 * A random regular graph: every node has `degree` links (one has one less when n · degree is odd), and the graph is
 * connected if degree ≥ 2. A circulant graph is mixed by random swaps of two edges' ends, which keep all degrees
 * (the switch chain, Cooper, Dyer & Greenhill 2007), and components are then joined by further swaps.
 */
export function randomRegular(n: number, degree: number, stream: Random): EdgeList {
  const edges = circulant(n, degree);
  const links = new LinkSet(n, edges);
  // A few swaps per edge mix well in practice, although the proven bounds require far more.
  const swaps = new Int32Array(3 * swapsPerBatch);
  for (let left = edges.length * 4; left > 0; left -= swapsPerBatch) {
    const batch = swaps.subarray(0, 3 * left);
    drawSwaps(batch, edges.length, stream);
    swapEnds(edges, links, batch);
  }
  if (degree >= 2) joinComponents(n, edges, links, stream);
  return edges;
}

/**
 * Watts & Strogatz 1998: a ring where each node is linked to `neighbors` / 2 on either side, each edge's far end moved
 * to a random node with probability `rewire`. `neighbors` is even and below n. It may fall apart for large `rewire`.
 */
export function smallWorld(n: number, neighbors: number, rewire: number, stream: Random): EdgeList {
  const edges = circulant(n, neighbors);
  const links = new LinkSet(n, edges);
  for (let i = 0; i < edges.length; i++) {
    if (!stream.chance(rewire)) continue;
    const from = edges.from(i);
    // Limit the attempts, because a node that is already linked to all others has no free target.
    for (let attempt = 0; attempt < 32; attempt++) {
      const to = stream.nextInt(n);
      if (to === from || links.has(from, to)) continue;
      links.toggle(from, edges.to(i));
      links.toggle(from, to);
      edges.set(i, from, to);
      break;
    }
  }
  return edges;
}

/**
 * Barabási & Albert 1999: starts from a full mesh of `attach` + 1 nodes; each further node is linked to `attach`
 * different ones, drawn in proportion to their degrees. Connected.
 */
export function scaleFree(n: number, attach: number, stream: Random): EdgeList {
  const edges = mesh(Math.min(n, attach + 1));
  const ends: number[] = [];
  edges.forEach((a, b) => {
    ends.push(a, b);
  });
  for (let i = attach + 1; i < n; i++) {
    const chosen = new Set<number>();
    while (chosen.size < attach) chosen.add(ends[stream.nextInt(ends.length)] as number);
    for (const j of chosen) {
      edges.push(j, i);
      ends.push(j, i);
    }
  }
  return edges;
}

/** G(n, p): links each pair with this probability. It draws the geometric number of pairs to skip, so the time is linear in the links. */
export function erdosRenyi(n: number, probability: number, stream: Random): EdgeList {
  if (probability >= 1) return mesh(n);
  const edges = new EdgeList();
  const logOfMiss = ln(1 - probability);
  for (let a = -1, b = 1; b < n && logOfMiss < 0;) {
    a += 1 + Math.floor(ln(1 - stream.nextFloat()) / logOfMiss);
    while (a >= b && b < n) a -= b++;
    if (b < n) edges.push(a, b);
  }
  return edges;
}

/** Links each node to the nodes at distance 1..degree/2, and for an odd degree also to the opposite node. */
function circulant(n: number, degree: number): EdgeList {
  const edges = new EdgeList((n * degree) / 2 + 1);
  for (let distance = 1; distance <= Math.floor(degree / 2); distance++) {
    // With an even number of nodes, the edge between opposite nodes would otherwise be added twice.
    const last = 2 * distance === n ? n / 2 : n;
    for (let i = 0; i < last; i++) edges.push(i, (i + distance) % n);
  }
  if (degree % 2 === 1) {
    const half = Math.floor(n / 2);
    for (let i = 0; i < half; i++) edges.push(i, i + half);
  }
  return edges;
}

/** A swap is three numbers: two edges, and the side of the second that gets linked to the start of the first. */
function drawSwaps(swaps: Int32Array, edgeCount: number, stream: Random): void {
  for (let at = 0; at < swaps.length; at += 3) {
    swaps[at] = stream.nextInt(edgeCount);
    swaps[at + 1] = stream.nextInt(edgeCount);
    swaps[at + 2] = ~stream.nextInt32() >>> 31;
  }
}

/** Each swap replaces the edges ab and cd by ac and bd, unless that would create a duplicate edge or a self-loop. */
function swapEnds(edges: EdgeList, links: LinkSet, swaps: Int32Array): void {
  for (let at = 0; at < swaps.length; at += 3) {
    const first = swaps[at] as number;
    const second = swaps[at + 1] as number;
    const side = swaps[at + 2] as number;
    const a = edges.end(first, 0);
    const b = edges.end(first, 1);
    const c = edges.end(second, side);
    const d = edges.end(second, side ^ 1);
    if (a === c || b === d || a === d || b === c || !links.swap(a, b, c, d)) continue;
    edges.set(first, a, c);
    edges.set(second, b, d);
  }
}

/** Swaps edges between components until the graph is connected. A swap of two bridges joins nothing, so it may take more rounds. */
function joinComponents(n: number, edges: EdgeList, links: LinkSet, stream: Random): void {
  for (let round = 0; round < 4 * n; round++) {
    const component = components(n, edges);
    const first = stream.nextInt(edges.length);
    const home = component[edges.from(first)] as number;
    const others: number[] = [];
    for (let i = 0; i < edges.length; i++) if (component[edges.from(i)] !== home) others.push(i);
    if (others.length === 0) return;
    swapEnds(edges, links, Int32Array.of(first, others[stream.nextInt(others.length)] as number, 0));
  }
}

/** Labels each node with the smallest node of its connected component. Edges count as undirected. */
export function components(n: number, edges: EdgeList): Int32Array {
  const sets = new DisjointSets(n);
  edges.forEach((a, b) => {
    sets.join(a, b);
  });
  const smallest = new Int32Array(n);
  for (let node = n - 1; node >= 0; node--) smallest[sets.find(node)] = node;
  return smallest.map((_, node) => smallest[sets.find(node)]!);
}
