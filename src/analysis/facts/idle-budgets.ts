import type { Budget, CutBudget } from '../../language/model/budget.ts';
import { countLinksAmong } from '../../language/model/cut-links.ts';
import { isEmptyZone } from '../../language/model/domains.ts';
import type { FaultModel, System } from '../../language/model/system.ts';
import { countedZones } from './surroundings.ts';

/** The budgets that allow some faults, but select nothing that could have them. */
export function listIdleBudgets(system: System, model: FaultModel): (Budget | CutBudget)[] {
  return [...model.budgets.filter((budget) => isIdle(system, budget)), ...listIdleCuts(system, model)];
}

export function listIdleCuts(system: System, { cuts = [] }: FaultModel): CutBudget[] {
  return cuts.filter(({ count, nodes }) => count > 0 && countLinksAmong(system.network, nodes) === 0);
}

/** Whether the failure of a zone takes nothing away. */
export function isIdleZone(system: System, index: number): boolean {
  const zone = system.zones[index];
  return zone !== undefined && isEmptyZone(system, zone) && !system.deployments.some((each) => countedZones(system, each).includes(index));
}

function isIdle(system: System, budget: Budget): boolean {
  if (!('count' in budget) || 'externals' in budget) return false;
  const whole = budget.kind === 'outage' ? budget : budget.whole;
  if (whole) return whole.count > 0 && whole.zones.every((zone) => isIdleZone(system, zone));
  return budget.count > 0 && 'nodes' in budget && budget.nodes.length === 0;
}
