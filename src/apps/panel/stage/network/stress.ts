// Stress majorization (Gansner, Koren and North, Graph Drawing 2004): distances in the picture approach those in the graph, so a
// grid comes out as a grid and a tree as a tree.

import type { Point } from '../geometry.ts';

/** Large graphs get fewer rounds, so that the work stays below this many pairs. */
const maxPairs = 12_000_000;
const maxRounds = 200;

/** A link has a length of about 1. */
export function layOutByStress(neighbors: readonly (readonly number[])[]): Point[] {
  const count = neighbors.length;
  const hops = countHops(neighbors);
  const xs = projectOnPivots(hops, []);
  const ys = projectOnPivots(hops, xs);
  const rounds = Math.min(maxRounds, Math.ceil(maxPairs / count ** 2));
  for (let round = 0; round < rounds; round++) {
    for (const [node, own] of hops.entries()) relax(node, own, xs, ys);
  }
  return xs.map((x, node) => ({ x, y: ys[node] as number }));
}

/** Nodes without a path between them count as a little farther apart than any others. */
function countHops(neighbors: readonly (readonly number[])[]): Int32Array[] {
  let farthest = 1;
  const all = neighbors.map((_, source) => {
    const hops = new Int32Array(neighbors.length).fill(-1);
    hops[source] = 0;
    const queue = [source];
    for (const node of queue) {
      for (const next of neighbors[node] ?? []) {
        if (hops[next] !== -1) continue;
        hops[next] = (hops[node] as number) + 1;
        farthest = Math.max(farthest, hops[next]);
        queue.push(next);
      }
    }
    return hops;
  });
  return all.map((hops) => hops.map((each) => (each < 0 ? Math.ceil(farthest * 0.75) + 1 : each)));
}

/** A first coordinate for each node, along the two nodes that `earlier` explains least (FastMap: Faloutsos and Lin, SIGMOD 1995). */
function projectOnPivots(hops: readonly Int32Array[], earlier: readonly number[]): number[] {
  const squared = (a: number, b: number): number =>
    Math.max(0, (hops[a]?.[b] as number) ** 2 - ((earlier[a] ?? 0) - (earlier[b] ?? 0)) ** 2);
  const farthestFrom = (node: number): number =>
    hops.reduce((best, _, other) => (squared(node, other) > squared(node, best) ? other : best), 0);
  const first = farthestFrom(0);
  const second = farthestFrom(first);
  const length = Math.sqrt(squared(first, second)) || 1;
  // Nodes that start in one place would never part.
  const nudge = (node: number): number => 0.3 * Math.sin(2.4 * node + earlier.length);
  return hops.map((_, node) => (squared(first, node) - squared(second, node)) / (2 * length) + nudge(node));
}

/** Moves a node to the weighted mean of the places that the others want it in. */
function relax(node: number, hops: Int32Array, xs: number[], ys: number[]): void {
  let x = 0;
  let y = 0;
  let weights = 0;
  for (let other = 0; other < hops.length; other++) {
    if (other === node) continue;
    const wanted = hops[other] as number;
    const dx = (xs[node] as number) - (xs[other] as number);
    const dy = (ys[node] as number) - (ys[other] as number);
    const stretch = wanted / (Math.sqrt(dx * dx + dy * dy) || 1);
    const weight = 1 / (wanted * wanted);
    x += weight * ((xs[other] as number) + dx * stretch);
    y += weight * ((ys[other] as number) + dy * stretch);
    weights += weight;
  }
  xs[node] = x / weights;
  ys[node] = y / weights;
}
