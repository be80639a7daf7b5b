import type { Work } from '../../base/work.ts';
import { isStakeBudget, type StakeBudget, withChosenNodes } from '../../language/model/stake.ts';
import type { Budget } from '../../language/model/system.ts';
import { type Item, maxPackingSteps, type Packing, pack } from './knapsack.ts';

/** Budgets without a limit on stake that take much weight, and the most that any choice of nodes can add to that of the others. */
export interface StakeSpending {
  readonly budgets: readonly Budget[];
  readonly atMost: number;
}

/**
 * Spends each of some stake budgets on the heaviest nodes that haven't failed yet. What the budgets can take together is at most the
 * sum of what each can take alone.
 *
 * @param weightOf whole numbers, for the nodes that matter.
 * @param gone the nodes that the other budgets take.
 */
export function spendStake(
  budgets: readonly Budget[],
  isSpent: (budget: Budget) => boolean,
  weightOf: ReadonlyMap<number, number>,
  gone: readonly number[],
  work: Work,
): StakeSpending {
  const failed = new Set(gone);
  let atMost = 0;
  const spend = (budget: StakeBudget): Budget => {
    const { held, limit, sets } = budget.stake;
    const items = budget.nodes.map((node): Item => ({ node, cost: held[node]!, value: weightOf.get(node) ?? 0 }));
    const packAmong = (some: readonly Item[], room: number = limit): Packing => {
      work.spend(Math.min(maxPackingSteps, 2 ** some.length) + 20 * some.length);
      return pack(some, room);
    };
    const alone = packAmong(items);
    atMost += Math.min(sets * alone.atMost, sets > 1 ? packAmong(items, sets * limit).atMost : Infinity);
    const chosen: number[] = [];
    for (let set = 0; set < sets; set++) {
      const isFree = alone.nodes.every((node) => !failed.has(node));
      const { nodes } = isFree ? alone : packAmong(items.filter(({ node }) => !failed.has(node)));
      for (const node of nodes) failed.add(node);
      chosen.push(...nodes);
    }
    return withChosenNodes(budget, chosen);
  };
  return { budgets: budgets.map((budget) => (isStakeBudget(budget) && isSpent(budget) ? spend(budget) : budget)), atMost };
}
