import { WeakMemo } from '../../base/memo.ts';
import type { GoalOwner } from '../../language/model/service.ts';
import { findDowntimeLimit } from '../../language/model/service-goal.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import { Outage } from '../services/what-if.ts';
import { isCalled } from './deployment-use.ts';
import { listOwners, ownerAt } from './goal-owners.ts';
import { judgedByGoals } from './judged-by-goals.ts';
import { serviceGraphOf } from './service-graph.ts';

const withGoals = new WeakMemo<System, readonly GoalOwner[]>();

/**
 * Whether a goal or a `survives` line says how long a service or deployment may be down under a fault model. Otherwise, the limit is a
 * minute. The goal of another one counts if that one can't do without it, unless it has callers of its own. Throws OutOfWork.
 */
export function hasStatedOutages(system: System, component: number, { name: model }: FaultModel): boolean {
  const owner = ownerAt(system, component);
  if (findDowntimeLimit(owner, model) !== null || judgedByGoals(system).has(owner.name)) return true;
  const limited = withGoals
    .get(system, () => listOwners(system).filter(({ goals }) => goals.length > 0))
    .filter((other) => findDowntimeLimit(other, model) !== null);
  if (limited.length === 0 || isCalled(system, component)) return false;
  const outage = new Outage(serviceGraphOf(system), { components: [component] });
  return limited.some(({ index }) => !outage.isUp(index));
}

/** A stop of over a minute that ends by itself is an error, unless a goal decides whether it is too long. Throws OutOfWork. */
export function rateLongStop(system: System, component: number, model: FaultModel): 'error' | 'warning' {
  return hasStatedOutages(system, component, model) ? 'warning' : 'error';
}
