import type { System } from '../../../language/model/system.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { componentAt, leavesOf, neededBy, type ServiceGraph } from '../../services/graph.ts';

/** The names of the deployments that a service doesn't need, although it needs their nodes. */
export function bypassedBy(system: System, graph: ServiceGraph, service: number): string[] {
  const needed = new Set(neededBy(graph, service));
  const parts = [...needed].map((index) => componentAt(graph, index));
  const nodes = new Set(leavesOf(parts.flatMap(({ kind, needs }) => (kind === 'deployment' ? [] : needs))).nodes);
  return graph.components
    .filter(({ members }, index) => isRunning(system, index) && !needed.has(index) && members.some((node) => nodes.has(node)))
    .map(({ name }) => name);
}

export function isRunning(system: System, component: number): boolean {
  const deployment = deploymentAt(system, component);
  return Boolean(deployment && !deployment.goal);
}
