import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import type { Arcs } from './arcs.ts';
import type { RoutingState } from './route-tree.ts';

/** With fewer arcs for each node, looking for spare relays costs more than it saves. */
const denseDegree = 32;

const knownTwins = new WeakMemo<Arcs, Int32Array>();

/**
 * Marks relays that have the same arcs as one with a lower number. No path through them is cheaper, and none wins a tie, so searches can
 * pass them by. A mesh of many hosts in few places then has one relay for each place. The state must not change afterwards.
 */
export function markSpareRelays(state: RoutingState): RoutingState {
  const { arcs, cost, blocked } = state;
  if (cost.length < denseDegree * arcs.nodeCount) return state;
  const twins = knownTwins.get(arcs, () => findTwins(arcs));
  const differs = blocked.slice();
  for (let arc = cost.indexOf(Infinity); arc >= 0; arc = cost.indexOf(Infinity, arc + 1)) {
    differs[arcs.from[arc]!] = 1;
    differs[arcs.to[arc]!] = 1;
  }
  const spare = new Uint8Array(arcs.nodeCount);
  const hasRelay = new Uint8Array(arcs.nodeCount);
  for (const [node, twin] of twins.entries()) {
    if (differs[node]) continue;
    spare[node] = hasRelay[twin]!;
    hasRelay[twin] = 1;
  }
  return { ...state, spare };
}

/** For each node, an earlier one with the same arcs, or itself. It tries only the first whose arcs cost the same in all. */
function findTwins(arcs: Arcs): Int32Array {
  const { starts, enteringStarts, entering, from, to, cost } = arcs;
  const leaving = new Int32Array(cost.length).map((_, arc) => arc);
  const agree = (a: number, b: number, bounds: Int32Array, order: Int32Array, ends: Int32Array): boolean => {
    const ofA = order.subarray(bounds[a], bounds[a + 1]).filter((arc) => ends[arc] !== b);
    const ofB = order.subarray(bounds[b], bounds[b + 1]).filter((arc) => ends[arc] !== a);
    return ofA.length === ofB.length && ofA.every((arc, at) => ends[arc] === ends[ofB[at]!] && cost[arc] === cost[ofB[at]!]);
  };
  const firstByCost = new Map<number, number>();
  return new Int32Array(arcs.nodeCount).map((_, node) => {
    const total = cost.subarray(starts[node], starts[node + 1]).reduce((sum, each) => sum + each, 0);
    const first = getOrInsert(firstByCost, total, () => node);
    return agree(first, node, starts, leaving, to) && agree(first, node, enteringStarts, entering, from) ? first : node;
  });
}
