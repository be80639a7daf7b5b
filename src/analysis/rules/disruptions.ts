import type { Budget } from '../../language/model/budget.ts';
import type { FaultModel } from '../../language/model/system.ts';
import { longestPartition } from '../facts/longest-partition.ts';

/** The time during which a partition or a pause lasts. */
export interface Disruption {
  readonly model: FaultModel;
  /** The same fault model, with the partitions or pauses as permanent faults. */
  readonly frozen: FaultModel;
  /** The budgets that cause it. */
  readonly causes: readonly Budget[];
  /** In ns; null for a partition that never heals. */
  readonly length: number | null;
}

/** A stop of up to a minute is comparable to a failover. The summary mentions it, but it isn't a finding. */
export const maxBriefStop = 60e9;

/** The disruptions of a fault model, the longest first. Each includes the longer ones, which can last all through it. */
export function disruptionsOf(model: FaultModel): Disruption[] {
  if (!model.budgets.some(({ kind }) => kind === 'partition' || kind === 'timing')) return [];
  const lengthOf = (budget: Budget): number => {
    if (budget.kind === 'partition') return longestPartition({ model }) ?? Number.POSITIVE_INFINITY;
    return budget.kind === 'timing' && budget.count > 0 ? (budget.pause ?? 0) : 0;
  };
  const lengths = [...new Set(model.budgets.map(lengthOf))].filter((length) => length > 0).sort((a, b) => b - a);
  return lengths.map((length) => {
    const causes = model.budgets.filter((budget) => lengthOf(budget) >= length);
    const budgets = model.budgets.map((budget): Budget => {
      if (!causes.includes(budget)) return budget;
      if (budget.kind === 'partition') return { ...budget, for: null };
      return budget.kind === 'timing' ? { ...budget, kind: 'crash' } : budget;
    });
    return { model, frozen: { ...model, budgets }, causes, length: Number.isFinite(length) ? length : null };
  });
}
