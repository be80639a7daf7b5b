import { findReachable } from '../../base/reachable.ts';
import type { System } from '../../language/model/system.ts';
import { componentAt, componentsIn, type ServiceGraph } from '../services/graph.ts';
import { linesOf, standbysOf } from '../services/stores.ts';
import { Outage } from '../services/what-if.ts';
import { reachedByServices } from './needed-nodes.ts';
import { componentOf } from './service-graph.ts';

/**
 * Who notices that a deployment's dependencies stop it. `essential`: a service stops too. `spare`: the services that name it can do
 * without it. `own`: it has users whom no service stands for.
 */
export function findUse(system: System, graph: ServiceGraph, component: number): 'essential' | 'spare' | 'own' {
  if (!reachedByServices(graph).has(component)) return 'own';
  const outage = new Outage(graph, { components: [component] });
  if (system.services.some(({ index }) => !outage.isUp(index))) return 'essential';
  return !isCalled(system, component) && listChoices(graph).has(component) ? 'spare' : 'own';
}

/** Whether a workload calls this service, or an operation of this deployment. */
export function isCalled(system: System, component: number): boolean {
  const { traffic = [], workloads } = system;
  if (traffic.some(({ callee }) => callee.kind === 'service' && callee.service === component)) return true;
  return workloads.some(({ calls }) => calls.some(({ deployment }) => componentOf(system, { index: deployment }) === component));
}

/** What the lines of services name, with its standbys and what its protocols use. A `dependencies` line speaks for no service. */
function listChoices(graph: ServiceGraph): Set<number> {
  const named = graph.components.flatMap(({ kind }, at) => (kind === 'service' ? componentsIn(graph, linesOf(graph, at)) : []));
  return findReachable(named, (each) => [...componentAt(graph, each).uses, ...standbysOf(graph, each)]);
}
