import { WeakMemo } from '../../base/memo.ts';
import { selectHubs } from './amounts.ts';
import { PairTable } from './network/edges.ts';
import type { Network, System } from './system.ts';

const known = new WeakMemo<Network, Int32Array>();

/** For each node, how many others it has a link with, in either direction. */
export function countNeighbors(network: Network, nodeCount: number): Int32Array {
  if (network.complete) return new Int32Array(nodeCount).fill(nodeCount - 1);
  return known.get(network, () => {
    const degrees = new Int32Array(nodeCount);
    const seen = new PairTable(nodeCount, network.from.length);
    network.from.forEach((from, link) => {
      const low = Math.min(from, network.to[link]!);
      const high = Math.max(from, network.to[link]!);
      if (low === high || seen.get(low, high) >= 0) return;
      seen.set(low, high, link);
      degrees[low]!++;
      degrees[high]!++;
    });
    return degrees;
  });
}

/** A sentence names so many nodes one by one. */
const maxListed = 5;

/** Whether they are what `hubs` selects from their groups, and each has more neighbors than most nodes there. */
export function areHubs({ network, nodes }: System, chosen: readonly number[]): boolean {
  if (chosen.length <= maxListed || network.complete) return false;
  const degrees = countNeighbors(network, nodes.length);
  const groups = new Set(chosen.map((node) => nodes[node]!.group));
  const peers = [...nodes.keys()].filter((node) => groups.has(nodes[node]!.group));
  const hubs = new Set(selectHubs(peers, chosen.length, degrees));
  const median = Int32Array.from(peers, (node) => degrees[node]!).sort()[peers.length >> 1]!;
  return chosen.every((node) => hubs.has(node) && degrees[node]! > median);
}
