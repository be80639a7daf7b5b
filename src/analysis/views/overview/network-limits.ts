import { conjuncts } from '../../../language/model/conjuncts.ts';
import { selectNetworkNodes } from '../../../language/model/management-nodes.ts';
import type { System } from '../../../language/model/system.ts';
import { Facts } from '../../facts/facts.ts';
import { findLimit } from '../../harms/clauses.ts';

/** The limits that the goals for all nodes put on a figure under a fault model, or with null under all of them. */
export function listLimits(system: System, figure: 'link_utilization' | 'connected_share', model: string | null): number[] {
  return system.deployments.flatMap((deployment) => {
    const { goal, members, protocol } = deployment;
    const applies = goal && (goal.faultModel === null || goal.faultModel === model || system.faultModels.length === 1);
    if (!applies || members.length < selectNetworkNodes(system).length) return [];
    const parts = system.protocols[protocol]!.requirements.flatMap(({ condition }) => conjuncts(condition));
    return parts.flatMap((part) => {
      if (figure === 'connected_share' && part.kind === 'given' && part.name === 'stays_connected') return 1;
      return findLimit(part, figure, new Facts(system, deployment, null)) ?? [];
    });
  });
}
