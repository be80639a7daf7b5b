import type { Arcs } from '../../../theory/paths/arcs.ts';
import type { RouteFaults } from './route-state.ts';

/**
 * Whether each of these nodes surely reaches all others, in a network in which every node relays. Two walks from one of them tell, whereas
 * their routes would take a search for each.
 */
export function areConnected(arcs: Arcs, faults: RouteFaults, nodes: readonly number[]): boolean {
  const [root] = nodes;
  if (root === undefined || faults.unnoticed.size > 0) return false;
  return [true, false].every((isOutward) => {
    const reached = walk(arcs, faults, root, isOutward);
    return nodes.every((node) => reached[node] === Mark.reached);
  });
}

enum Mark {
  unseen = 0,
  reached = 1,
  down = 2,
}

function walk(arcs: Arcs, { down, cut }: RouteFaults, root: number, isOutward: boolean): Uint8Array {
  const [starts, ends] = isOutward ? [arcs.starts, arcs.to] : [arcs.enteringStarts, arcs.from];
  const marks = new Uint8Array(arcs.nodeCount);
  marks[root] = Mark.reached;
  for (const node of down) marks[node] = Mark.down;
  const pending = [root];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    for (let at = starts[node]!; at < starts[node + 1]!; at++) {
      const arc = isOutward ? at : arcs.entering[at]!;
      if (marks[ends[arc]!] !== Mark.unseen || cut.has(arc)) continue;
      marks[ends[arc]!] = Mark.reached;
      pending.push(ends[arc]!);
    }
  }
  return marks;
}
