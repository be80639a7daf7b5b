import { combinations } from '../../base/combinations.ts';
import { listed, pluralOf } from '../../base/units.ts';
import type { Budget, NodeBudget } from './budget.ts';
import { isStakeBudget, withChosenNodes } from './stake.ts';
import { listStakeChoices } from './stake-choices.ts';
import type { System, Zone } from './system.ts';

/*
 * A `domain` is stored in `System.zones`, after the zones and without a parent, so that outages treat both alike. No node has it as
 * its `zone`, and it can overlap any other.
 *
 * The outage of an external service and a `corrupt` fault are the outages of domains without nodes, which come last. So budgets, searches
 * and scenarios need no further kind of fault.
 */

export type { NodeBudget };

/** A budget that counts whole zones or domains rather than nodes. */
export type DomainBudget = NodeBudget & Required<Pick<NodeBudget, 'whole'>>;

export function isDomainBudget(budget: Budget): budget is DomainBudget {
  return 'whole' in budget && budget.whole !== undefined;
}

/** The zones and domains that a budget lets fail as a whole. */
export function zonesOfBudget(budget: Budget): readonly number[] {
  return budget.kind === 'outage' ? budget.zones : isDomainBudget(budget) ? budget.whole.zones : [];
}

export function isDomain(zone: Zone | undefined): boolean {
  return zone?.domainKind !== undefined;
}

/** The noun for a zone or a domain: "zone", "domain", "operator". */
export function zoneNoun(zone: Zone | undefined): string {
  return zone?.domainKind ?? 'zone';
}

/** The noun that fits all of these: the one that they share, or else "domain". */
export function sharedNoun({ zones }: Pick<System, 'zones'>, indices: readonly number[]): string {
  const [first = 'zone', ...others] = indices.map((zone) => zoneNoun(zones[zone]));
  return others.every((noun) => noun === first) ? first : 'domain';
}

/** "zone `a`", "operators `acme` and `bolt`". */
export function zonesPhrase(system: Pick<System, 'zones'>, indices: readonly number[]): string {
  const noun = sharedNoun(system, indices);
  return `${indices.length === 1 ? noun : pluralOf(noun)} ${listed(indices.map((zone) => system.zones[zone]?.name ?? ''))}`;
}

/** Whether a zone is `outer` or is nested in it. A domain contains another, or a zone, if it has all of its nodes. */
export function isZoneWithin(zones: readonly Zone[], inner: number, outer: number): boolean {
  if (zones[inner]?.fault || zones[outer]?.fault) return inner === outer;
  const held = new Set(zones[outer]?.links?.map(String));
  if (zones[inner]?.links?.some((link) => !held.has(`${link}`))) return false;
  if (isDomain(zones[inner]) || isDomain(zones[outer])) {
    const around = new Set(zones[outer]?.nodes);
    return zones[inner]?.nodes.every((node) => around.has(node)) ?? false;
  }
  for (let at = inner; at >= 0; at = zones[at]?.parent ?? -1) if (at === outer) return true;
  return false;
}

/** The ordinary budget that remains once its domains are chosen: all of their nodes can fail. */
export function withChosenDomains(zones: readonly Zone[], { whole: _, ...budget }: DomainBudget, chosen: readonly number[]): NodeBudget {
  const inside = new Set(chosen.flatMap((zone) => zones[zone]?.nodes ?? []));
  const nodes = budget.nodes.filter((node) => inside.has(node));
  return { ...budget, nodes, count: Math.min(budget.count, nodes.length) };
}

/** Whether the count of a budget is only a bound, so that a search has to choose its domains or nodes first. */
export function needsChoice(budget: Budget): boolean {
  return isDomainBudget(budget) || isStakeBudget(budget);
}

/** One way to spend the budgets that count domains or stake. Both lists are indexed like the budgets, and `chosen` has the domains. */
export interface BudgetChoice {
  readonly budgets: readonly Budget[];
  readonly chosen: readonly (readonly number[])[];
}

/** Every way to spend the budgets in full on `nodes` or the domains that contain one, those with the most of them first. */
export function* budgetChoices(zones: readonly Zone[], budgets: readonly Budget[], nodes: readonly number[]): Generator<BudgetChoice> {
  const at = budgets.findIndex(needsChoice);
  const budget = budgets[at];
  if (budget !== undefined && isStakeBudget(budget)) {
    const candidates = [...new Set(budget.nodes).intersection(new Set(nodes))];
    for (const sets of listStakeChoices(budget, candidates))
      yield* budgetChoices(zones, budgets.with(at, withChosenNodes(budget, sets.flat())), nodes);
    return;
  }
  if (budget === undefined || !isDomainBudget(budget)) {
    yield { budgets, chosen: budgets.map(() => []) };
    return;
  }
  const relevant = new Set(nodes);
  const candidates = budget.whole.zones
    .map((zone) => ({ zone, size: zones[zone]?.nodes.filter((node) => relevant.has(node)).length ?? 0 }))
    .filter(({ size }) => size > 0)
    .sort((a, b) => b.size - a.size)
    .map(({ zone }) => zone);
  for (const own of combinations(candidates, Math.min(budget.whole.count, candidates.length))) {
    for (const rest of budgetChoices(zones, budgets.with(at, withChosenDomains(zones, budget, own)), nodes)) {
      yield { budgets: rest.budgets, chosen: rest.chosen.with(at, own) };
    }
  }
}

/** Searches through `budgetChoices` stop after this many. */
export const maxBudgetChoices = 5_000;

/** The fault action that fails a zone or domain. */
export function outageAction({ name, fault }: Pick<Zone, 'name' | 'fault'>): string {
  return fault?.kind === 'corruption' ? `corrupt(${fault.name})` : `outage(${name})`;
}

/** Whether nothing is in a zone or domain, not even a backup or an external service. */
export function isEmptyZone({ zones, services, backups = [] }: System, { index, nodes, links, fault, covers = [] }: Zone): boolean {
  if (nodes.length > 0 || links || fault) return false;
  const places = [...backups, ...services.flatMap(({ external }) => external ?? [])].flatMap(({ place }) => place ?? []);
  const isNested = (place: number): boolean =>
    !isDomain(zones[place]) && !isDomain(zones[index]) && (isZoneWithin(zones, place, index) || isZoneWithin(zones, index, place));
  return !places.some((place) => place === index || covers.includes(place) || zones[place]?.covers?.includes(index) || isNested(place));
}
