import { componentOf, serviceGraphOf } from '../../analysis/needs/service-graph.ts';
import { scopeOf } from '../../analysis/services/timeline/scope.ts';
import { mostRequests, needsRequests, requestRateOf } from '../../execution/simulator/traffic/requests.ts';
import { capacityOfNode } from '../../language/model/capacity.ts';
import type { System } from '../../language/model/system.ts';

/** The calls of operations that a replay can afford. They cost far more than requests, and pile up in a protocol that has stopped. */
const maxCalls = 30_000;

/** Per second, for a client that calls again as soon as it has its answer. */
const usualRate = 100;

/** For how many ns the workloads can call operations. */
export function findAffordableTime({ workloads }: System): number {
  const rates = workloads.flatMap(({ clients, calls }) =>
    calls.map(({ rate, limit }) => (limit === null ? clients.length * (rate ?? usualRate) : 0)),
  );
  return (maxCalls * 1e9) / rates.reduce((sum, rate) => sum + rate, 0);
}

/** Whether requests or calls reach any node that a component relies on. */
export function isReachedByWorkloads(system: System, component: number): boolean {
  const graph = serviceGraphOf(system);
  if (needsRequests(graph, { kind: 'downtime', service: component })) return true;
  const called = system.workloads.flatMap(({ calls }) => calls.map(({ deployment }) => componentOf(system, { index: deployment })));
  if (called.length === 0) return false;
  const { nodes } = scopeOf(graph, [], [component]);
  return [...scopeOf(graph, [], called).nodes.keys()].some((node) => nodes.has(node));
}

export function canAffordWorkloads(system: System, duration: number): boolean {
  return requestRateOf(serviceGraphOf(system)) * (duration / 1e9) <= mostRequests && duration <= findAffordableTime(system);
}

/** Probes are calls too. Together with the workloads, they could overload nodes that can serve those. */
export function fitsProbes(system: System, component: number): boolean {
  return [...scopeOf(serviceGraphOf(system), [], [component]).nodes.keys()].every((node) => capacityOfNode(system, node) === 0);
}
