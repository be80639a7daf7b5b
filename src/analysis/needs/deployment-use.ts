import type { System } from '../../language/model/system.ts';
import type { ServiceGraph } from '../services/graph.ts';
import { Outage } from '../services/what-if.ts';
import { reachedByServices } from './needed-nodes.ts';
import { componentOf } from './service-graph.ts';

/**
 * Who notices that a deployment's dependencies stop it. `essential`: a service stops too. `spare`: only services use it, and they can do
 * without it. `own`: it has users whom no service stands for.
 */
export function findUse(system: System, graph: ServiceGraph, component: number): 'essential' | 'spare' | 'own' {
  if (!reachedByServices(graph).has(component)) return 'own';
  const outage = new Outage(graph, { components: [component] });
  if (system.services.some(({ index }) => !outage.isUp(index))) return 'essential';
  const isCalled = system.workloads.some(({ calls }) =>
    calls.some(({ deployment }) => componentOf(system, { index: deployment }) === component),
  );
  return isCalled ? 'own' : 'spare';
}
