import { DisjointSets } from '../../base/disjoint-sets.ts';
import { Random } from '../../base/random.ts';
import type { Graph } from './graph.ts';
import { pack } from './packed.ts';

/*
 * The largest part of an undirected graph while more and more nodes fail (Albert, Jeong & Barabási 2000). Adding the nodes in reverse
 * gives the whole curve in one pass (Newman & Ziff 2000). Each curve is indexed by the number of failed nodes.
 */

/** Hubs are ranked once, by their neighbors and then by their order. */
export function percolateByHubs(graph: Graph): Float64Array {
  const { out } = graph;
  const sizes = new Float64Array(graph.nodeCount);
  const order = [...out.keys()].sort((a, b) => out[b]!.length - out[a]!.length || a - b);
  addCurve(graph, order, sizes);
  return sizes;
}

/** The mean of the draws. */
export function percolateAtRandom(graph: Graph, draws: number): Float64Array {
  const random = new Random(1, 'percolation');
  const order = [...graph.out.keys()];
  const sums = new Float64Array(graph.nodeCount);
  for (let draw = 0; draw < draws; draw++) addCurve(graph, random.shuffle(order), sums);
  return sums.map((sum) => sum / draws);
}

function addCurve({ out, nodeCount }: Graph, order: readonly number[], sums: Float64Array): void {
  const { starts, ends } = pack(out);
  const sets = new DisjointSets(nodeCount);
  const isUp = new Uint8Array(nodeCount);
  let largest = 1;
  for (let failed = nodeCount - 1; failed >= 0; failed--) {
    const node = order[failed]!;
    isUp[node] = 1;
    for (let arc = starts[node]!; arc < starts[node + 1]!; arc++)
      if (isUp[ends[arc]!]) largest = Math.max(largest, sets.join(ends[arc]!, node));
    sums[failed]! += largest;
  }
}
