import { OutOfWork, Work } from '../../base/work.ts';
import { budgetChoices, isDomainBudget, maxBudgetChoices, withChosenDomains } from '../../language/model/domains.ts';
import { isStakeBudget, type StakeBudget, withChosenNodes } from '../../language/model/stake.ts';
import { listStakeChoices } from '../../language/model/stake-choices.ts';
import type { Budget, FaultModel, NodeFault } from '../../language/model/system.ts';
import {
  type DomainFault,
  FaultFamily,
  type FaultKinds,
  type FaultSet,
  type FaultTopology,
  listOf,
  noFaults,
  scaleBudgets,
  tooManyStakeSets,
} from './fault-sets.ts';

/** Adds to an admissible fault set the domains that its node faults need, so that a message can name them. */
export function withDomains(system: FaultTopology, model: FaultModel | null, faults: FaultSet): FaultSet {
  if (!model?.budgets.some(isDomainBudget)) return faults;
  const { domains: _, ...nodeFaults } = faults;
  const domains = (['byzantine', 'omission', 'timing'] as const).flatMap((kind) =>
    domainsBehind(system, model, kind, faults[listOf[kind]]),
  );
  return domains.length === 0 ? nodeFaults : { ...nodeFaults, domains };
}

function domainsBehind(system: FaultTopology, model: FaultModel, kind: NodeFault, nodes: readonly number[]): DomainFault[] {
  const own = model.budgets.flatMap((budget, index) => (budget.kind === kind ? [{ budget, index }] : []));
  const budgets = own.map(({ budget }) => budget);
  if (nodes.length === 0 || !budgets.some(isDomainBudget)) return [];
  const admits = (domains: readonly DomainFault[], spent: readonly Budget[]): boolean => {
    const chosen = own.map(({ budget, index }, at) => {
      const zones = domains.filter((domain) => domain.budget === index).map(({ zone }) => zone);
      return isDomainBudget(budget) ? withChosenDomains(system.zones, budget, zones) : spent[at]!;
    });
    return new FaultFamily(system, { ...model, budgets: chosen }).newSelection([kind]).admits(nodes);
  };
  let tried = 0;
  for (const { chosen, budgets: spent } of budgetChoices(system.zones, budgets, nodes)) {
    if (++tried > maxBudgetChoices) break;
    let needed = own.flatMap(({ index }, at) => (chosen[at] ?? []).map((zone) => ({ kind, zone, budget: index })));
    if (!admits(needed, spent)) continue;
    for (const domain of needed.toReversed()) {
      const fewer = needed.filter((other) => other !== domain);
      if (admits(fewer, spent)) needed = fewer;
    }
    return needed.sort((a, b) => a.zone - b.zone);
  }
  return [];
}

/**
 * Splits a union of at most `times` admissible fault sets into those sets. Throws OutOfWork.
 * @param timesOf how many of the sets may use a budget.
 */
export function splitFaults(
  family: FaultFamily,
  times: number,
  kinds: FaultKinds,
  union: FaultSet,
  timesOf: (budget: Budget) => number = () => times,
): FaultSet[] {
  const { system } = family;
  const scaled = scaleBudgets(family.model, timesOf);
  const ofStake = scaled?.budgets.findIndex((budget) => isStakeBudget(budget) && kinds.includes(budget.kind)) ?? -1;
  if (ofStake >= 0) return splitByStake(family, ofStake, times, kinds, union, timesOf);
  const left = new Set([...union.crashed, ...union.omitting, ...union.byzantine, ...union.slow]);
  const { domains = [] } = withDomains(system, scaled, union);
  const taken = domains.map(({ kind, zone }) =>
    union[listOf[kind]].filter((node) => system.zones[zone]?.nodes.includes(node) && left.delete(node)),
  );
  const ofNodes = scaleBudgets(scaled, (budget) => (isDomainBudget(budget) && domains.length > 0 ? 0 : 1));
  const selection = new FaultFamily(system, ofNodes).newSelection(kinds);
  selection.admits([...left], true);
  const sets = family.deal(times, union.outages, selection);
  domains.forEach((domain, at) => {
    const budget = family.model?.budgets[domain.budget];
    const earlier = domains.slice(0, at).filter((other) => other.budget === domain.budget).length;
    const place = Math.floor(earlier / (budget && isDomainBudget(budget) ? budget.whole.count : 1));
    const set = sets[place] ?? noFaults;
    const nodes = [...set[listOf[domain.kind]], ...(taken[at] ?? [])].sort((a, b) => a - b);
    sets[place] = { ...set, [listOf[domain.kind]]: nodes, domains: [...(set.domains ?? []), domain] };
  });
  return sets;
}

/** Dividing nodes among several shares of the stake is bin packing, so the search gives up early. */
const maxStakeSplits = 200;

/** Spends the stake budget at an index in such a way that the other budgets cover the rest. */
function splitByStake(
  { system, model }: FaultFamily,
  index: number,
  times: number,
  kinds: FaultKinds,
  union: FaultSet,
  timesOf: (budget: Budget) => number,
): FaultSet[] {
  const budget = scaleBudgets(model, timesOf)!.budgets[index] as StakeBudget;
  const list = listOf[budget.kind];
  const others = { ...model!, budgets: model!.budgets.with(index, withChosenNodes(budget, [])) };
  const larger = new FaultFamily(system, scaleBudgets(others, timesOf));
  const candidates = union[list].filter((node) => budget.nodes.includes(node));
  for (const shares of listStakeChoices(budget, candidates).take(maxStakeSplits)) {
    const rest = { ...union, [list]: union[list].filter((node) => !shares.some((share) => share.includes(node))) };
    const left = [...rest.crashed, ...rest.omitting, ...rest.byzantine, ...rest.slow];
    if (!larger.cases(kinds, new Work()).some((each) => each.newSelection(kinds).admits(left))) continue;
    const sets = splitFaults(new FaultFamily(system, others), times, kinds, rest, timesOf);
    for (const [at, share] of shares.filter(({ length }) => length > 0).entries()) {
      const set = sets[at] ?? noFaults;
      sets[at] = { ...set, [list]: [...set[list], ...share].sort((a, b) => a - b) };
    }
    return sets;
  }
  throw new OutOfWork(tooManyStakeSets);
}
