import type { System } from '../../language/model/system.ts';
import { buildDuctedGraph } from '../../theory/paths/ducted-graph.ts';
import { type FaultSet, goneNodes, noFaults } from '../../theory/quorums/fault-sets.ts';
import { longestPause } from '../facts/pause-times.ts';
import { withUsedDeployments } from '../facts/pauses.ts';
import type { Failures } from '../services/graph.ts';
import { type ComponentState, statesAcross } from '../services/what-if.ts';
import { addCallers } from './needed-nodes.ts';
import { serviceGraphOf } from './service-graph.ts';

/**
 * The state of every service and deployment while these nodes, zones and external services are down, with the chain of reasons and
 * the pause. The result is indexed like the components of `serviceGraphOf(system)`, so it starts with `system.services`.
 */
export function whatIf(system: System, failures: Failures): ComponentState[] {
  const graph = serviceGraphOf(system);
  const silent = (failures.domains ?? []).flatMap((domain) => graph.domains[domain]?.nodes ?? []);
  const faults: FaultSet = { ...noFaults, crashed: failures.nodes ?? [], omitting: silent };
  return statesAcross(
    graph,
    system.network.complete ? null : { ...buildDuctedGraph(addCallers(system, graph)), allHosts: system.network.hosts },
    failures,
    pausesAfter(system, faults),
  );
}

/** How long these faults pause each deployment, in ns, by its index in the system. */
export function pausesAfter(system: System, faults: FaultSet): (deployment: number) => number {
  const gone = new Set(goneNodes(system, faults));
  return (index) => {
    const own = system.deployments.slice(index, index + 1);
    // Most deployments have no node among the faults, and evaluating their pauses would dominate the time.
    const isHit = withUsedDeployments(system, own).some(({ members }) => members.some((node) => gone.has(node)));
    return isHit ? longestPause(system, own, faults).time : 0;
  };
}

/** What is down during these faults. */
export function failuresIn(system: System, faults: FaultSet): Failures {
  return { nodes: goneNodes(system, faults), domains: faults.outages };
}
