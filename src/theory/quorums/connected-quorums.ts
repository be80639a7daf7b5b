import { uniqueBy } from '../../base/unique-by.ts';
import { OutOfWork, type Work } from '../../base/work.ts';
import { type Graph, reach } from '../graphs/graph.ts';
import { mark } from '../node-marks.ts';
import { hasHostAmong, listSides, listViews } from '../paths/sides.ts';

/** Finds a quorum among the marked nodes, if possible without those to avoid. */
export type PickQuorum = (inside: Uint8Array, avoid?: Uint8Array) => readonly number[] | null;

/**
 * Searches for faults that leave no connected quorum. A quorum surely works if its members all reach each other, and surely doesn't if
 * no member reaches one. In between, it depends on who leads, and this throws OutOfWork.
 * @param search gets a function that finds a connected quorum among live nodes, with the relays that it needs.
 */
export function searchConnected<Found>(
  graph: Graph,
  members: readonly number[],
  work: Work,
  pick: PickQuorum,
  search: (quorum: PickQuorum) => Found | null,
): Found | null {
  const apart = search((live, avoid) => {
    for (const side of listSides(graph, live, members, work)) {
      const quorum = pick(mark(side, live.length), avoid);
      if (quorum) return addRelays(graph, live, listRoots(graph, quorum), quorum);
    }
    return null;
  });
  if (apart === null || !hasHostAmong(graph, members)) return apart;
  const unreached = search((live, avoid) => {
    for (const { node, reached } of listViews(graph, live, members, work)) {
      const quorum = pick(mark(reached, live.length), avoid);
      if (quorum) return addRelays(graph, live, [node], quorum);
    }
    return null;
  });
  if (unreached === null) throw new OutOfWork('hosts keep some of its nodes apart, although one of them reaches enough others');
  return unreached;
}

/** The live members that reach every hub, and the hubs. Null if a hub is down. */
export function listSpokes(graph: Graph, live: Uint8Array, members: readonly number[], hubs: readonly number[]): number[] | null {
  if (hubs.some((hub) => !live[hub])) return null;
  const directions = graph.directed ? (['out', 'in'] as const) : (['out'] as const);
  const views = hubs.flatMap((hub) => directions.map((direction) => reach(graph, hub, live, direction).seen));
  return members.filter((node) => hubs.includes(node) || views.every((seen) => seen[node]));
}

/** Finds a quorum whose nodes each reach all hubs, with the relays that they need. */
export function pickAroundHubs(graph: Graph, members: readonly number[], hubs: readonly number[], pick: PickQuorum): PickQuorum {
  return (live, avoid) => {
    const spokes = listSpokes(graph, live, members, hubs);
    const quorum = spokes && pick(mark(spokes, live.length), avoid);
    return quorum && addRelays(graph, live, hubs, quorum);
  };
}

/** The members whose paths to the others connect them all. One that forwards is enough, or else one of the hosts with the same links. */
function listRoots(graph: Graph, quorum: readonly number[]): number[] {
  const carrier = quorum.find((node) => !graph.hosts?.[node]);
  return carrier === undefined ? uniqueBy(quorum, (node) => `${graph.out[node]}/${graph.in[node]}`) : [carrier];
}

/** Adds the roots, and the nodes on the shortest paths between them and the quorum. */
function addRelays(graph: Graph, live: Uint8Array, roots: readonly number[], quorum: readonly number[]): number[] {
  const needed = new Set([...quorum, ...roots]);
  for (const root of graph.complete ? [] : roots) {
    for (const direction of graph.directed ? (['out', 'in'] as const) : (['out'] as const)) {
      const { from } = reach(graph, root, live, direction);
      for (const node of quorum) for (let at = node; at >= 0; at = from[at]!) needed.add(at);
    }
  }
  return [...needed].sort((a, b) => a - b);
}
