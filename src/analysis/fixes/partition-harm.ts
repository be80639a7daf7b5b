import { ifDecided } from '../../base/work.ts';
import type { OutcomeName } from '../../findings/outcomes.ts';
import type { Requirement } from '../../language/model/code.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import type { DeploymentRules } from '../engine/index.ts';
import { placementRule, shardingOf } from '../facts/shards/partitions.ts';
import { listViolatingClasses } from '../rules/violating-classes.ts';

/** Whether each partition still has as many copies. Copies that couldn't be placed don't count. */
export function keepsCopies(original: System, before: Deployment, tried: System, after: Deployment): boolean {
  return copiesOf(tried, after) >= copiesOf(original, before);
}

function copiesOf(system: System, { sharding }: Deployment): number {
  if (sharding === undefined) return 0;
  return sharding.assignment?.reduce((fewest, { length }) => Math.min(fewest, length), Infinity) ?? placementRule(system, sharding).size;
}

/** Whether a requirement that is still violated after a change is violated for no greater share of the partitions. */
export function keepsShares(requirement: Requirement, before: DeploymentRules, after: DeploymentRules): boolean {
  if (shardingOf(after.facts.deployment) === undefined) return true;
  const shareIn = ({ facts }: DeploymentRules): number =>
    listViolatingClasses(requirement, facts).reduce((sum, { share }) => sum + share, 0);
  return ifDecided(() => shareIn(after) <= shareIn(before) + 1e-9) ?? false;
}

/** Whether a risk is one that any second copy brings: a read can then go to a copy that is behind or ahead. */
export function comesWithReplication(before: Deployment, after: Deployment, outcomes: readonly OutcomeName[]): boolean {
  const isFirstReplica = before.sharding?.replicas.length === 1 && (after.sharding?.replicas.length ?? 0) > 1;
  return isFirstReplica && outcomes.length > 0 && outcomes.every((name) => name === 'stale_reads' || name === 'dirty_reads');
}
