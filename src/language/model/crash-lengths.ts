import type { Budget, System } from './system.ts';

export type StopBudget = Extract<Budget, { readonly recovers: boolean }>;

/** The `mttr` of a node or a zone in ns, or null if it has none. */
export function findMttr({ nodes, groups, zones }: System, kind: Budget['kind'], target: number): number | null {
  return (kind === 'outage' ? zones[target] : groups[nodes[target]?.group ?? -1]?.attributes)?.mttr ?? null;
}

/** The time until a crash or an outage of this budget is repaired, in ns. Without `for` and `mttr`, that can take any time. */
export function timeToRepair({ isPermanent, lasts }: StopBudget, mttr: number | null): number {
  return isPermanent ? Infinity : (lasts ?? mttr ?? Infinity);
}

/** The budgets that can crash a node, or take a zone down. */
export function listStopBudgets(budgets: readonly Budget[], kind: 'crash' | 'outage', target: number): StopBudget[] {
  return budgets.filter((budget): budget is StopBudget => {
    if (budget.kind === 'outage') return kind === 'outage' && budget.count > 0 && budget.zones.includes(target);
    return budget.kind === 'crash' && kind === 'crash' && budget.count > 0 && budget.nodes.includes(target);
  });
}

/** The longest time to repair a node or a zone under any of these budgets, in ns. */
export function longestTimeToRepair(system: System, budgets: readonly Budget[], kind: 'crash' | 'outage', target: number): number {
  const mttr = findMttr(system, kind, target);
  const statesEnd = budgets.some((budget) => 'lasts' in budget || 'isPermanent' in budget);
  const times = statesEnd ? listStopBudgets(budgets, kind, target).map((budget) => timeToRepair(budget, mttr)) : [];
  return times.length > 0 ? Math.max(...times) : (mttr ?? Infinity);
}

/** The time within which all of these budgets end a fault by their `for`, in ns. An `mttr` is only a mean, so it sets no such limit. */
export function limitOfCrashes(budgets: readonly StopBudget[]): number {
  return budgets.length === 0 ? Infinity : Math.max(...budgets.map(({ lasts = Infinity }) => lasts));
}
