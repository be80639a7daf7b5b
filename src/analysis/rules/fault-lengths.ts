import { findMttr, longestTimeToRepair, timeToRepair } from '../../language/model/crash-lengths.ts';
import type { Budget, FaultModel, System } from '../../language/model/system.ts';
import type { FaultSet } from '../../theory/quorums/fault-sets.ts';

/**
 * The faults of a model that can last longer than `limit`, as permanent ones. Without `for` and `mttr`, a node can stay down for any time.
 * @param system has the repair times. Without it, all crashes and outages are kept.
 */
export function outlasting(system: System | null, model: FaultModel, limit: number): FaultModel {
  const isLong = (length: number | null): boolean => (length ?? Infinity) > limit;
  const budgets = model.budgets.flatMap((budget): Budget | [] => {
    if (budget.kind === 'partition') return isLong(budget.for) ? { ...budget, for: null } : [];
    if (budget.kind === 'timing') return budget.pause !== undefined && isLong(budget.pause) ? { ...budget, kind: 'omission' } : [];
    if (system === null || (budget.kind !== 'crash' && budget.kind !== 'outage')) return budget;
    const staysDown = (target: number): boolean => isLong(timeToRepair(budget, findMttr(system, budget.kind, target)));
    return budget.kind === 'outage'
      ? { ...budget, zones: budget.zones.filter(staysDown) }
      : { ...budget, nodes: budget.nodes.filter(staysDown) };
  });
  return { ...model, budgets };
}

/** How long each fault can last, in ns. */
export function faultLengths(system: System, { budgets }: FaultModel, faults: FaultSet): number[] {
  const silence = (budget: Budget, node: number): number => {
    if ((budget.kind !== 'omission' && budget.kind !== 'timing') || !budget.nodes.includes(node)) return 0;
    return budget.kind === 'omission' ? Infinity : (budget.pause ?? 0);
  };
  return [
    ...faults.outages.map((zone) => longestTimeToRepair(system, budgets, 'outage', zone)),
    ...faults.crashed.map((node) => longestTimeToRepair(system, budgets, 'crash', node)),
    ...faults.omitting.map((node) => Math.max(0, ...budgets.map((budget) => silence(budget, node)))),
    ...faults.byzantine.map(() => Infinity),
  ];
}
