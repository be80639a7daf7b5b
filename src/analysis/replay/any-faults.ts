import { isSlowdown } from '../../language/model/budget.ts';
import { takeFitting } from '../../language/model/stake.ts';
import type { Budget, FaultModel, System } from '../../language/model/system.ts';
import { type FaultSet, noFaults } from '../../theory/quorums/fault-sets.ts';
import type { FaultWitness } from '../engine/index.ts';

/** If no faults are worse than others, each budget is spent on its first targets. */
export function anyFaults({ zones }: System, { budgets }: FaultModel): FaultWitness {
  const targetsOf = (budget: Budget): readonly number[] => {
    if (budget.kind === 'outage') return budget.zones.slice(0, budget.count);
    if (!('side' in budget)) return [];
    const inside = budget.whole?.zones.slice(0, budget.whole.count).flatMap((zone) => zones[zone]?.nodes ?? []);
    const candidates = budget.nodes.filter((node) => inside?.includes(node) ?? true);
    return takeFitting(budget, candidates);
  };
  const spent = (kind: Budget['kind']): number[] => [...new Set(budgets.filter((budget) => budget.kind === kind).flatMap(targetsOf))];
  const slowness = budgets
    .filter(isSlowdown)
    .flatMap(({ externals, factor, for: heals = null }) =>
      externals ? { nodes: [], externals: externals.names.slice(0, externals.count), factor, heals } : [],
    );
  const faults: FaultSet = {
    ...noFaults,
    ...(slowness.length > 0 && { slowness }),
    outages: spent('outage'),
    crashed: spent('crash'),
    omitting: spent('omission'),
    byzantine: spent('byzantine'),
    slow: spent('timing'),
  };
  return { faults, sides: budgets.some(({ kind }) => kind === 'partition') ? [[0]] : [] };
}
