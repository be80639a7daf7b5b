import type { Work } from '../../base/work.ts';
import type { Packed } from './packed.ts';

/**
 * Finds disjoint paths from a node in one breadth-first search, in which each neighbor claims a region until it meets a target. It can
 * miss paths that a maximum flow finds, but in a well-connected graph it rarely does, and it is many times faster.
 */
export class GreedyFan {
  /** For each node, the neighbor of the source whose region it is in, or -1. */
  private readonly region: Int32Array;

  constructor(
    private readonly arcs: Packed,
    private readonly hosts?: Uint8Array,
  ) {
    this.region = new Int32Array(arcs.starts.length).fill(-1);
  }

  /** One path can end in each target. */
  hasPaths(source: number, isTarget: Uint8Array, wanted: number, work: Work): boolean {
    const { region } = this;
    const { starts, ends } = this.arcs;
    const arrived = new Set<number>();
    const queue = [source];
    region[source] = source;
    for (let head = 0; head < queue.length && arrived.size < wanted; head++) {
      const node = queue[head]!;
      if (arrived.has(region[node]!)) continue;
      for (let arc = starts[node]!; arc < starts[node + 1]!; arc++) {
        const to = ends[arc]!;
        if (region[to]! >= 0) continue;
        const own = head === 0 ? to : region[node]!;
        if (isTarget[to]) arrived.add(own);
        if (this.hosts?.[to]) continue;
        region[to] = own;
        queue.push(to);
        if (isTarget[to] && head > 0) break;
      }
    }
    for (const node of queue) region[node] = -1;
    work.spend(2 * queue.length);
    return arrived.size >= wanted;
  }
}
