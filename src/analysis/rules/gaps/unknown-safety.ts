import { lastWhere } from '../../../base/bisect.ts';
import { WeakMemo } from '../../../base/memo.ts';
import type { GivenName } from '../../../language/model/builtins/names.ts';
import type { Deployment, System } from '../../../language/model/system.ts';
import { Facts } from '../../facts/facts.ts';
import { diskLosses } from '../../facts/lost-disks.ts';
import { mentioned } from '../../facts/mentions.ts';
import { evaluateRequirement } from '../evaluate.ts';
import { memberBudget, withBudget } from '../fault-models.ts';

/**
 * Whether members can recover without their durable state while no requirement of the protocol covers that. It is then
 * unknown whether the deployment stays safe.
 */
export function hasUnknownLostDisks(facts: Facts): boolean {
  const protocol = facts.system.protocols[facts.deployment.protocol];
  if (protocol === undefined) return false;
  const names = mentioned(protocol.requirements, 'given');
  const isCovered = diskLosses.some((loss) => names.has(loss)) || mentioned(protocol.requirements, 'intrinsic').has('keeps_disks');
  return !isCovered && facts.lostDisks('wiped').value > 0;
}

/** A safety requirement that mentions one of these names covers Byzantine members, even if no number of them violates it. */
const names: readonly GivenName[] = ['byzantine', 'byzantine_weight', 'faulty'];

const known = new WeakMemo<Deployment, boolean>();

/** Whether a safety requirement is about Byzantine members. Without one, nobody knows what they can do to a deployment. */
export function coversByzantine(system: System, deployment: Deployment): boolean {
  return known.get(deployment, () => isCovered(system, deployment));
}

function isCovered(system: System, deployment: Deployment): boolean {
  const protocol = system.protocols[deployment.protocol];
  const requirements = (protocol?.requirements ?? []).filter(({ kind }) => kind === 'safety');
  const named = mentioned([requirements, protocol?.constants, protocol?.functions], 'given');
  if (requirements.length > 0 && names.some((name) => named.has(name))) return true;
  const most = deployment.members.length;
  const survives = (count: number): boolean => {
    const model = withBudget(null, deployment, memberBudget(system, deployment, 'byzantine', count));
    const facts = new Facts(system, deployment, model, { limit: 200_000 });
    return requirements.every((requirement) => evaluateRequirement(requirement, facts).holds === true);
  };
  return !survives(0) || lastWhere(0, most + 1, survives) < most;
}

/** Whether members can be Byzantine under a fault model while no safety requirement is about that. */
export function hasUnknownByzantine({ system, deployment, family }: Facts): boolean {
  // The figures of a network count Byzantine nodes as lost.
  if (deployment.goal) return false;
  return family.budgetsThatReach(['byzantine'], deployment.members).length > 0 && !coversByzantine(system, deployment);
}
