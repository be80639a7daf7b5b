import { scaleThreshold, scaleWeights } from '../../base/exact-weights.ts';
import { formatRatio } from '../../base/units.ts';
import type { Budget, NodeBudget, StakeLimit } from './budget.ts';

/*
 * A budget such as `byzantine 30% of stake` allows every set of nodes that holds at most this share. Unlike the sets of other budgets,
 * these form no matroid, so a search either uses a bound or tries the largest sets one by one.
 */

/** A budget that allows some sets of `count` nodes, but not all. */
export type StakeBudget = NodeBudget & { readonly stake: StakeLimit };

export function isStakeBudget(budget: Budget): budget is StakeBudget {
  return 'stake' in budget && budget.stake?.isEven === false;
}

/** The fields of a budget that lets this share of the stake of `holders` fail. */
export function limitByStake(
  nodes: readonly { readonly weight: number }[],
  holders: readonly number[],
  share: number,
): Pick<StakeBudget, 'nodes' | 'count' | 'stake'> {
  const stakes = toWholeNumbers(holders.map((node) => nodes[node]!.weight));
  const held = nodes.map(() => 0);
  for (const [at, node] of holders.entries()) held[node] = stakes[at]!;
  const limit = Math.max(0, -scaleThreshold(-share * sum(stakes), 0));
  const fitting = holders.filter((node) => held[node]! <= limit);
  const ascending = fitting.map((node) => held[node]!).sort((a, b) => a - b);
  const count = countWithin(ascending, limit);
  const isEven = sum(ascending.slice(ascending.length - count)) <= limit;
  return { nodes: fitting, count, stake: { share, holders, held, limit, sets: 1, isEven } };
}

/** The largest number of nodes of which any fit. */
export function countAlwaysFitting({ holders, held, limit }: StakeLimit): number {
  const descending = holders.map((node) => held[node]!).sort((a, b) => b - a);
  return countWithin(descending, limit);
}

/** How many of the first stakes fit together. */
function countWithin(stakes: readonly number[], limit: number): number {
  let total = 0;
  for (const [count, stake] of stakes.entries()) {
    total += stake;
    if (total > limit) return count;
  }
  return stakes.length;
}

/** Stakes with too many digits to add exactly keep 15 of them. */
function toWholeNumbers(stakes: readonly number[]): readonly number[] {
  const total = sum(stakes);
  return scaleWeights(stakes)?.weights ?? stakes.map((stake) => Math.floor((stake / total) * 1e15));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}

/** Whether these distinct nodes together hold no more than a budget allows. It is true for budgets that aren't about stake. */
export function fitsStake({ stake }: Pick<NodeBudget, 'stake'>, nodes: readonly number[]): boolean {
  return stake === undefined || sum(nodes.map((node) => stake.held[node]!)) <= stake.limit;
}

/** Spends a budget on the candidates in their order, and skips those that no longer fit. */
export function takeFitting(budget: Pick<NodeBudget, 'count' | 'stake'>, candidates: readonly number[]): number[] {
  if (budget.stake === undefined) return candidates.slice(0, budget.count);
  const taken: number[] = [];
  for (const node of candidates) {
    if (taken.length < budget.count && fitsStake(budget, [...taken, node])) taken.push(node);
  }
  return taken;
}

/** The ordinary budget that remains once its nodes are chosen: all of them can fail. */
export function withChosenNodes({ stake: _, ...budget }: NodeBudget, chosen: readonly number[]): NodeBudget {
  return { ...budget, nodes: chosen.toSorted((a, b) => a - b), count: Math.min(budget.count, chosen.length) };
}

/** An ordinary budget that allows at least as much: any `count` of the nodes. */
export function withoutStake(budget: Budget): Budget {
  return isStakeBudget(budget) ? withChosenNodes(budget, budget.nodes) : budget;
}

/**
 * The stake of a budget under another numbering of the nodes.
 * @param toOld for each node in the new numbering, its index in the present one, or -1.
 */
export function renumberStake({ stake }: NodeBudget, toOld: () => readonly number[]): Pick<NodeBudget, 'stake'> {
  if (stake === undefined) return {};
  const old = toOld();
  const wereHolders = new Set(stake.holders);
  const holders = [...old.keys()].filter((node) => wereHolders.has(old[node]!));
  return { stake: { ...stake, holders, held: old.map((node) => stake.held[node] ?? 0) } };
}

/** The nodes that a budget treats alike, because they hold the same stake. Empty unless it is a `StakeBudget`. */
export function groupByStake(budget: Budget): number[][] {
  return isStakeBudget(budget) ? [...Map.groupBy(budget.nodes, (node) => budget.stake.held[node]).values()] : [];
}

/** A cache key for what the stake adds to the count of a budget, as far as it concerns these nodes. */
export function keyOfStake(budget: Budget, nodes: readonly number[]): string {
  if (!isStakeBudget(budget)) return '';
  const { held, limit, sets } = budget.stake;
  return ` within ${sets} times ${limit} of ${nodes.map((node) => held[node])}`;
}

/** "30% of the stake". */
export function describeStake({ share }: StakeLimit): string {
  return `${formatRatio(share)} of the stake`;
}
