import { counted } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { deploymentEnvironment } from '../../../language/model/environment.ts';
import type { Deployment, FaultModel, System } from '../../../language/model/system.ts';
import { Facts } from '../../facts/facts.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { deploymentName, faultPhrase } from '../../wording/words.ts';
import { waitsForMembers } from '../lint/crashed-members.ts';
import { sizeReached } from '../lint/thresholds.ts';
import type { SystemUnderCheck } from '../system-check.ts';

/**
 * DS3805: an `eventually` that needs more members than are left after the crashes that a fault model allows. Faults after which
 * nodes come back don't count: the time of an `eventually` starts after the last of them.
 */
export function waitsForCrashed({ system, effort, shouldStop }: SystemUnderCheck): Finding[] {
  return system.deployments.flatMap((deployment) => {
    const protocol = system.protocols[deployment.protocol];
    if (protocol === undefined) return [];
    return waitsForMembers(protocol).flatMap((wait) => {
      const { members } = deployment;
      const needed = wait.count
        ? sizeReached({ ...wait.count, beside: 0 }, members.length, deploymentEnvironment(system, deployment))
        : members.length;
      if (needed === null) return [];
      for (const model of system.faultModels) {
        const down = new Facts(system, deployment, forGood(model), { effort, shouldStop }).quantity('faulty');
        if (down === undefined || members.length - down.value >= needed) continue;
        return [finding(wait, needed, down.value, faultPhrase(system, down.faults), system, deployment, model)];
      }
      return [];
    });
  });
}

/** The fault model restricted to crashes and outages from which nodes don't recover. */
function forGood(model: FaultModel): FaultModel {
  return { ...model, budgets: model.budgets.filter((budget) => (budget.kind === 'crash' || budget.kind === 'outage') && !budget.recovers) };
}

function finding(
  { property, part, domain, count, lost }: ReturnType<typeof waitsForMembers>[number],
  needed: number,
  down: number,
  faults: string,
  system: System,
  deployment: Deployment,
  model: FaultModel,
): Finding {
  const up = deployment.members.length - down;
  return {
    code: 'DS3805',
    severity: 'warning',
    span: deployment.nameSpan,
    message: `\`${property.name}\` ${lost ? "can't" : 'may never'} become true if ${faults}: it needs ${counted(needed, 'member')} of ${deploymentName(system, deployment)}, and ${up} ${up === 1 ? 'is' : 'are'} left (fault model \`${model.name}\`).`,
    why: `A crashed node stays in \`members\`, and without \`for\` or \`recovers: true\` it never comes back.${lost ? '' : ' It can crash before it has done what the property waits for.'}`,
    help: count === null ? 'Use `correct`: the members that are up and not Byzantine.' : 'Count only `correct` members.',
    labels: [{ span: part.span, message: `\`${asWritten(part).slice(0, 80)}\`` }],
    fixes: domain ? [{ title: 'Use `correct` instead of `members`', edits: [{ span: domain.span, text: 'correct' }] }] : [],
    numbers: { needed, up, down },
  };
}
