import { DisjointSets } from '../../base/disjoint-sets.ts';
import type { Packed } from './packed.ts';

/** For each node, a node that stands for its component, or -1 if it is down. */
export function labelUndirectedParts(links: Packed, down: Uint8Array): Int32Array {
  const { starts, ends } = links;
  const count = starts.length - 1;
  const labels = new Int32Array(count).fill(-1);
  const root = down.indexOf(0);
  if (root < 0) return labels;
  const isReached = reachMost(links, down, root);
  const sets = new DisjointSets(count);
  for (let node = 0; node < count; node++) {
    if (isReached[node]! | down[node]!) continue;
    for (let arc = starts[node]!; arc < starts[node + 1]!; arc++) {
      const other = ends[arc]!;
      if (!down[other]) sets.join(node, isReached[other] ? root : other);
    }
  }
  const usual = sets.find(root);
  for (let node = 0; node < count; node++) if (!down[node]) labels[node] = isReached[node] ? usual : sets.find(node);
  return labels;
}

/**
 * Marks some nodes that the root reaches, and nearly all in a well-linked network. After a short search, each node only has to find one
 * marked neighbor, which reads few links, and those in order.
 */
function reachMost({ starts, ends }: Packed, down: Uint8Array, root: number): Uint8Array {
  const count = starts.length - 1;
  const isReached = new Uint8Array(count);
  const queue = [root];
  isReached[root] = 1;
  for (let head = 0; head < queue.length && queue.length < count / 8; head++) {
    for (let arc = starts[queue[head]!]!; arc < starts[queue[head]! + 1]!; arc++) {
      const other = ends[arc]!;
      if (isReached[other]! | down[other]!) continue;
      isReached[other] = 1;
      queue.push(other);
    }
  }
  for (let sweep = 0; sweep < 2; sweep++) sweepOnce(starts, ends, down, isReached);
  return isReached;
}

function sweepOnce(starts: Int32Array, ends: Int32Array, down: Uint8Array, isReached: Uint8Array): void {
  for (let node = 0; node < isReached.length; node++) {
    if (isReached[node]! | down[node]!) continue;
    let found = 0;
    for (let arc = starts[node]!, end = starts[node + 1]!; arc < end && found === 0; arc++) found = isReached[ends[arc]!]!;
    isReached[node] = found;
  }
}
