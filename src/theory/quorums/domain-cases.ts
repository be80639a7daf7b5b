import { numbered } from '../../base/numbered.ts';
import type { Work } from '../../base/work.ts';
import { isDomainBudget, type NodeBudget, needsChoice, withChosenDomains } from '../../language/model/domains.ts';
import { groupByStake, isStakeBudget, withChosenNodes } from '../../language/model/stake.ts';
import { listStakeChoices } from '../../language/model/stake-choices.ts';
import type { Budget, NodeFault, Zone } from '../../language/model/system.ts';
import { zoneChoices } from './zone-choices.ts';

/**
 * Replaces each budget of these kinds that counts domains or stake by an ordinary one, in every way that can be the worst case. A fault set
 * is admissible if one of the cases admits it.
 *
 * @param classOf the classes of nodes that are interchangeable for the query, with -1 for irrelevant nodes.
 */
export function* domainCases(
  zones: readonly Zone[],
  budgets: readonly Budget[],
  kinds: readonly NodeFault[],
  classOf: Int32Array,
  work: Work,
): Generator<readonly Budget[]> {
  work.spend(50 + 20 * classOf.length);
  const index = budgets.findIndex((budget) => needsChoice(budget) && kinds.some((kind) => kind === budget.kind));
  const budget = budgets[index] as NodeBudget | undefined;
  if (budget === undefined) {
    yield budgets;
    return;
  }
  // Two domains or nodes are only interchangeable if no other budget tells their nodes apart.
  const labels = Array.from(classOf, String);
  const sets = budgets.flatMap((other) => (other === budget ? [] : nodeSetsOf(zones, other)));
  sets.forEach((set, at) => {
    for (const node of set) labels[node] += `,${at}`;
  });
  const classes = new Map<string, number>();
  const joint = new Int32Array(classOf.length).fill(-1);
  for (const node of budget.nodes) if ((classOf[node] ?? -1) >= 0) joint[node] = numbered(classes, labels[node] as string);
  for (const chosen of listChosen(zones, budget, index, joint, work)) {
    yield* domainCases(zones, budgets.with(index, chosen), kinds, classOf, work);
  }
}

function* listChosen(zones: readonly Zone[], budget: NodeBudget, index: number, classOf: Int32Array, work: Work): Generator<Budget> {
  if (isDomainBudget(budget)) {
    for (const chosen of zoneChoices(zones, [{ ...budget.whole, index }], classOf, work)) yield withChosenDomains(zones, budget, chosen);
  }
  if (!isStakeBudget(budget)) return;
  const candidates = budget.nodes.filter((node) => classOf[node]! >= 0);
  for (const sets of listStakeChoices(budget, candidates, (node) => classOf[node]!)) yield withChosenNodes(budget, sets.flat());
}

/** The sets of nodes that a budget distinguishes. */
function nodeSetsOf(zones: readonly Zone[], budget: Budget): (readonly number[])[] {
  const nodesOf = (zone: number): readonly number[] => zones[zone]?.nodes ?? [];
  if (budget.kind === 'outage') return budget.zones.map(nodesOf);
  return 'countSpan' in budget ? [budget.nodes, ...groupByStake(budget), ...(budget.whole?.zones.map(nodesOf) ?? [])] : [];
}
