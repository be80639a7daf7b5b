import type { Fact, FactOf, Whereabouts } from '../../../findings/explanation/explanation.ts';
import type { Servers } from '../../../findings/explanation/load-facts.ts';
import { foldNodeNames, listNodeNames } from '../chain-facts.ts';
import { componentAt, componentsIn, leavesOf, type ServiceGraph } from '../graph.ts';
import type { Hop, Station } from './hops.ts';
import type { Jam } from './queues.ts';

export function nameServers(graph: ServiceGraph, { pool, nodes, pinned, slowdowns }: Station): Servers & Whereabouts {
  const isOne = slowdowns && pool.choices === undefined;
  const shown = nodes.some((node) => !pool.nodes.includes(node)) ? nodes : pool.nodes;
  const named = isOne ? nodes.slice(0, 1) : shown;
  const isOfBusiest = !isOne && pinned > 0 && nodes.length > 1 && pool.routing !== 'cache';
  return { names: foldNodeNames(graph, named), isOfBusiest, nodes: listNodeNames(graph, named) };
}

/** All workers of a station, if they spend time waiting. */
export function countWaitingWorkers({ loads = [], slowdowns }: Station): number {
  const isWaiting = !slowdowns && loads.some(({ cores, held }) => held && held.cost > 1.01 * cores.cost);
  return isWaiting ? loads.reduce((sum, { held }) => sum + (held?.workers ?? 0), 0) : 0;
}

/** What the workers of an overloaded station wait for. Null if they don't wait. */
export function explainWorkers(graph: ServiceGraph, station: Station, utilization: number): FactOf<'workers'> | null {
  const workers = countWaitingWorkers(station);
  if (workers === 0) return null;
  const slowest = station.loads?.find((load) => load.awaited)?.awaited;
  const awaited = slowest ? nameHop(graph, slowest) : [];
  return { kind: 'workers', ...nameServers(graph, station), workers, awaited, needed: utilization > 1e3 ? null : utilization * workers };
}

/** Why a jam doesn't end. */
export function explainJam(graph: ServiceGraph, { station, utilization, cause }: Jam): Fact {
  const servers = nameServers(graph, station);
  const waiting = explainWorkers(graph, station, utilization);
  if (waiting && (waiting.needed === null || cause.kind === 'overload')) return waiting;
  if (cause.kind === 'retries') return { kind: 'storm', ...servers, utilization, recoversBelow: cause.recoversBelow };
  if (cause.kind === 'cold') return { kind: 'cold-cache', ...servers, utilization };
  return { kind: cause.kind === 'backlog' ? 'backlog' : 'busy', ...servers, utilization };
}

export function nameHop(graph: ServiceGraph, hop: Hop): string[] {
  if (hop.kind === 'station') return foldNodeNames(graph, hop.pool.nodes);
  if (hop.kind !== 'calls') return [componentAt(graph, hop.component).name];
  if (!hop.outage) return hop.hops.flatMap((each) => nameHop(graph, each));
  const components = componentsIn(graph, [hop.outage.need]).map((each) => componentAt(graph, each).name);
  return components.length > 0 ? components : foldNodeNames(graph, [...leavesOf([hop.outage.need]).nodes]);
}
