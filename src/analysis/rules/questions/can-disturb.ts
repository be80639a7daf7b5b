import { canCutBetween } from '../../../language/model/cut-links.ts';
import { zonesOfBudget } from '../../../language/model/domains.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import { deploymentsBehind } from '../../../language/model/used-deployments.ts';
import { messageLoss } from '../../facts/message-loss.ts';
import { hasDependencies, reaches } from '../gaps/fault-coverage.ts';
import { type Answer, type AskedQuestion, nodesAt } from './answer.ts';

/** `can_disturb(nodes)`: false only if no allowed fault can make a difference to the nodes. */
export function canDisturb(asked: AskedQuestion): Answer {
  const { system, deployment, model } = asked.facts;
  if (messageLoss(asked.facts) > 0) return { value: true };
  if (model === null) return { value: false };
  const behind = deploymentsBehind(system, deployment);
  // The failure of any other node may then take away a dependency.
  if (behind.some((each) => hasDependencies(system, each)) || canChangeRoutes(system, model)) return { value: true };
  const used = behind.filter((each) => each !== deployment);
  const nodes = new Set([...nodesAt(asked, 0), ...used.flatMap(({ members }) => members)]);
  if (model.budgets.some((budget) => reaches(system, budget, nodes))) return { value: true };
  return { value: canCutBetween(system, model, [...new Set([...nodes, ...deployment.members])]) };
}

function canChangeRoutes(system: System, { budgets, cuts }: FaultModel): boolean {
  const { network, nodes, groups, zones } = system;
  if (network.complete) return false;
  if (cuts !== undefined || budgets.flatMap(zonesOfBudget).some((zone) => zones[zone]!.links)) return true;
  const relays = new Set(nodes.flatMap(({ index, group }) => (groups[group]!.attributes.forwards === false ? [] : index)));
  return budgets.some((budget) => reaches(system, budget, relays));
}
