import type { Budget, FaultModel } from '../model/system.ts';

/** Who may have failed by the end of a run: once a node or zone is back, another can fail, and in the end all have. */
export function overTime(model: FaultModel | null): FaultModel | null {
  return model && { ...model, budgets: model.budgets.map(spentAgain) };
}

function spentAgain(budget: Budget): Budget {
  if (budget.kind === 'outage') return budget.recovers ? { ...budget, count: budget.zones.length } : budget;
  if (!('countSpan' in budget)) return budget;
  // Who drops messages or is slow gets over it by itself.
  const ends = budget.kind === 'omission' || budget.kind === 'timing' || (budget.kind === 'crash' && budget.recovers);
  return ends && budget.count > 0 ? { ...budget, count: budget.nodes.length } : budget;
}
