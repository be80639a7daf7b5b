import { budgetChoices, maxBudgetChoices, type NodeBudget } from '../../../language/model/domains.ts';
import type { Zone } from '../../../language/model/system.ts';
import { CannotExplore } from './cannot-explore.ts';

/** The ordinary budgets that remain for each choice of faulty domains. Faults are allowed if they fit into one of the lists. */
export function budgetCases(zones: readonly Zone[], budgets: readonly NodeBudget[]): (readonly NodeBudget[])[] {
  const cases: (readonly NodeBudget[])[] = [];
  const nodes = budgets.flatMap((budget) => budget.nodes);
  for (const choice of budgetChoices(zones, budgets, nodes)) {
    if (cases.length === maxBudgetChoices) throw new CannotExplore('domains or stake can fail in too many ways to try them all');
    cases.push(choice.budgets as readonly NodeBudget[]);
  }
  return cases;
}
