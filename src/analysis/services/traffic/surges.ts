import { WeakMemo } from '../../../base/memo.ts';
import { once } from '../../../theory/probability/counts.ts';
import { chanceBeyond } from '../../../theory/probability/delays.ts';
import type { GraphNode, ServiceGraph } from '../graph.ts';
import { createJamTest } from './congestion.ts';
import type { Station } from './hops.ts';
import { waitAtNode } from './node-waits.ts';
import { isOverloaded } from './pools.ts';
import { type Moment, patienceAt } from './queues.ts';
import { splitRates, visitsOf } from './visits.ts';

/*
 * If requests hold a worker for about as long as others are willing to wait, chance alone jams a node well below 100%. The formulas
 * tell for what share of the time, but not for how long at once.
 */

const notableShare = 0.002;

const known = new WeakMemo<Moment, readonly Station[]>();

/** Nodes on the way of a component's requests that are jammed now and then. */
export function findSurge(graph: ServiceGraph, moment: Moment, component: number): Station | undefined {
  const surging = known.get(moment, () => listSurges(graph, moment));
  return surging.find(({ nodes }) => createJamTest(graph, nodes)(moment.hops.get(component) ?? []));
}

function listSurges(graph: ServiceGraph, { hops }: Moment): Station[] {
  return (graph.traffic?.sources ?? []).flatMap(({ component, timeout }) =>
    [...visitsOf(graph, hops.get(component) ?? []).values()].flatMap(({ station, utilization }) =>
      !isOverloaded(utilization) && isSurging(graph, station, timeout) ? station : [],
    ),
  );
}

function isSurging(graph: ServiceGraph, station: Station, timeout: number | null): boolean {
  if (!station.loads) return false;
  const rates = splitRates(graph, station, station);
  return station.loads.some((load, at) => {
    const node = graph.nodes[station.nodes[at] as number] as GraphNode;
    const { delay } = waitAtNode(node, load, rates[at] as number, { calls: once, share: 1 });
    return chanceBeyond(delay, Math.min(load.timeout, timeout ?? patienceAt(node))) > notableShare;
  });
}
