import type { Budget, FaultModel } from '../../../language/model/system.ts';

/** The rest of a downtime goal is left for restarts and backlogs. */
const mostShare = 0.75;

/** Whether the faults can take a node away for about as long as a downtime goal allows (ns), or longer. */
export function mayOutlast(model: FaultModel, limit: number): boolean {
  if (model.cuts?.length) return true;
  const inTurn = model.budgets.reduce((sum, budget) => sum + boundAbsence(budget), 0);
  return inTurn > mostShare * limit;
}

/** For how long the faults of a budget can keep nodes away if they come one after another, in ns. */
function boundAbsence(budget: Budget): number {
  switch (budget.kind) {
    // The check of the load judges lost and slow requests, and assumes no switch.
    case 'loss':
    case 'duplicate':
      return 0;
    case 'timing':
      return budget.count * (budget.pause ?? 0);
    case 'partition':
      return budget.for ?? Infinity;
    case 'crash':
    case 'outage':
      return budget.lasts === undefined || budget.loses ? Infinity : budget.count * budget.lasts;
    case 'omission':
    case 'byzantine':
      return Infinity;
  }
}
