/* Turns budgets for groups into shares of their stake. */
import { type Budget, type Design, named } from './design.ts';
import type { Dice } from './dice.ts';

export function addStake(dice: Dice, design: Design): Design {
  const sizeOf = (name: string): number => named(design.groups, name)?.size ?? Number.NaN;
  const toShare = (budget: Budget): Budget => {
    const size = budget.targets.reduce((sum, name) => sum + sizeOf(name), 0);
    const isOfGroups = (budget.kind === 'crash' || budget.kind === 'byzantine') && !budget.isOfPlaces && size >= 2 && size <= 6;
    return isOfGroups ? { ...budget, count: size - 1, stake: dice.pick([34, 40, 50, 60]) } : budget;
  };
  const models = design.models.map((model) => ({ ...model, budgets: model.budgets.map(toShare) }));
  const holders = models.flatMap(({ budgets }) => budgets.flatMap(({ stake, targets }) => (stake ? targets : [])));
  const groups = design.groups.map((group) => (holders.includes(group.name) ? { ...group, weight: group.weight ?? 2 } : group));
  return { ...design, groups, models };
}
