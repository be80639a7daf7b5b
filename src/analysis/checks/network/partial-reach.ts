import type { Finding } from '../../../findings/finding.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { statesRoutes } from '../../../language/model/needed-routes.ts';
import { networkOf } from '../../../language/model/network/carriers.ts';
import { listRunning } from '../../../language/model/network-goal.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { areConnected } from '../../../theory/graphs/articulation.ts';
import { graphOf } from '../../../theory/graphs/graph.ts';
import { hasHostAmong } from '../../../theory/paths/sides.ts';
import type { SystemUnderCheck } from '../system-check.ts';
import { talks } from './routed-deployments.ts';

/** Hosts can keep two members apart although both reach a third. Only a protocol's requirements can say whether that matters. */
export function partialReach({ system, notChecked }: SystemUnderCheck): Finding[] {
  for (const deployment of listRunning(system).filter((each) => hasPartialReach(system, each))) {
    const text = `whether \`${deployment.called}\` works although some members have only hosts between them`;
    notChecked(gapId('partial-reach'), text, deployment);
  }
  return [];
}

export function hasPartialReach(system: System, deployment: Deployment): boolean {
  const { members, carriers } = deployment;
  const protocol = system.protocols[deployment.protocol]!;
  const network = networkOf(system, deployment);
  if (!hasHostAmong(network, members) || carriers?.hasRouters === false || !talks(protocol) || statesRoutes(protocol)) return false;
  return !areConnected(graphOf(network, system.nodes.length), members);
}
