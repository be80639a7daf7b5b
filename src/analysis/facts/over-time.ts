import { isRolling } from '../../language/model/budget.ts';
import type { Budget, FaultModel } from '../../language/model/system.ts';

/** The fault model for nodes that fail at any time during a run. After a node or zone recovers another can fail, so eventually all can. */
export function overTime(model: FaultModel | null): FaultModel | null {
  return model && { ...model, budgets: model.budgets.map(spentAgain) };
}

/** Like `overTime`, for the nodes that can be down or stale at the same time. A rolling restart leaves none behind. */
export function behindAtOnce(model: FaultModel | null): FaultModel | null {
  return model && { ...model, budgets: model.budgets.map((budget) => (isRolling(budget) ? budget : spentAgain(budget))) };
}

function spentAgain(budget: Budget): Budget {
  if (budget.kind === 'outage') return budget.recovers ? { ...budget, count: budget.zones.length } : budget;
  if (!('countSpan' in budget)) return budget;
  // Omission and timing faults always end by themselves.
  const ends = budget.kind === 'omission' || budget.kind === 'timing' || (budget.kind === 'crash' && budget.recovers);
  if (!ends || budget.count === 0) return budget;
  const { whole: _, stake: _stake, ...ofNodes } = budget;
  return { ...ofNodes, count: budget.nodes.length };
}
