import { getOrInsert } from '../../../base/get-or-insert.ts';
import { counted, pluralOf } from '../../../base/units.ts';
import { linksAmong } from '../../../language/model/cut-links.ts';
import { sharedNoun, zoneNoun, zonesOfBudget } from '../../../language/model/domains.ts';
import { spellLink } from '../../../language/model/network/link-names.ts';
import { takeFitting } from '../../../language/model/stake.ts';
import type { Budget, FaultModel, System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { isVirtual } from '../../../language/model/virtual-nodes.ts';
import { listOf, noFaults } from '../../../theory/quorums/fault-sets.ts';
import type { FaultWitness } from '../../engine/index.ts';
import { boundReroute } from '../../facts/links.ts';
import { judgedByGoals } from '../../needs/judged-by-goals.ts';
import { modelOf, nodeBudget } from '../../rules/fault-models.ts';
import { targetsOf } from '../../rules/gaps/fault-coverage.ts';
import type { ServiceGraph } from '../../services/graph.ts';
import { leavesOf } from '../../services/graph.ts';
import { groupsAndNodes } from '../../wording/names.ts';
import { budgetPhrase } from '../summary/survived.ts';
import type { ConcreteFailure } from './system-overview.ts';

/** A part of a declared fault model. Whatever holds under the whole model also holds under the part. */
export interface FaultCase {
  /** Null if no fault model allows these faults. */
  readonly declared: FaultModel | null;
  readonly model: FaultModel;
}

export interface ColumnPlan {
  readonly id: string;
  readonly title: string;
  readonly cases: FaultCase[];
}

/** With more zones in the fault models, each model has one column for the worst of its zones. */
const maxZoneColumns = 5;

type Outage = Budget & { readonly kind: 'outage' };

/**
 * The columns of the failure table: single zones, single nodes, each fault budget that allows more than that, and each fault model
 * with several budgets.
 */
export function columnsOf(system: System, { components }: ServiceGraph): ColumnPlan[] {
  if (components.length === 0) return [];
  const nodes = [...new Set(components.flatMap(({ members, needs, prefers }) => [...members, ...leavesOf([...needs, ...prefers]).nodes]))];
  // Goals are for whole fault models.
  if (judgedByGoals(system).size > 0 || components.length === system.deployments.filter(({ goal }) => goal).length) {
    return system.faultModels.map((model) => ({
      id: `model:${model.name}`,
      title: `\`${model.name}\``,
      cases: [{ declared: model, model }],
    }));
  }
  const columns = new Map<string, ColumnPlan>();
  const add = (id: string, title: string, declared: FaultModel | null, model: FaultModel): void => {
    getOrInsert(columns, id, () => ({ id, title, cases: [] })).cases.push({ declared, model });
  };
  const addPart = (id: string, title: string, declared: FaultModel | null, budget: Budget): void => {
    add(id, title, declared, modelOf(declared ?? system, [budget], declared?.name));
  };
  const sites = new Set(components.flatMap((each) => each.sites?.flat() ?? []));
  const holdsMore = (zone: number): boolean => sites.has(zone) || system.zones[zone]?.links !== undefined;
  const budgets = system.faultModels.flatMap((model) =>
    model.budgets
      .filter((budget) => targetsOf(system, budget)?.length !== 0 || zonesOfBudget(budget).some(holdsMore))
      .map((budget) => ({ model, budget })),
  );
  const outages = budgets.flatMap(({ model, budget }) => (budget.kind === 'outage' ? [{ model, budget }] : []));
  const zones = new Set(outages.flatMap(({ budget }) => budget.zones));
  for (const { model, budget } of outages) {
    const noun = sharedNoun(system, budget.zones);
    if (zones.size > maxZoneColumns) {
      const isShared = outages.some((other) => other.model !== model && sharedNoun(system, other.budget.zones) === noun);
      const which = `${noun}${isShared ? ` of \`${model.name}\`` : ''}${lossOf(budget)}`;
      addPart(`zones:${which.replaceAll('`', '')}`, `any one ${which}`, model, { ...budget, count: 1 });
    }
    for (const zone of zones.size > maxZoneColumns ? [] : budget.zones) {
      const { name = '', fault } = system.zones[zone] ?? {};
      const title = fault ? `\`${name}\`` : `${zoneNoun(system.zones[zone])} \`${name}\`${lossOf(budget)}`;
      addPart(`zone:${name}${lossOf(budget)}`, title, model, { ...budget, count: 1, zones: [zone] });
    }
  }

  const crashes = budgets.flatMap(({ model, budget }) =>
    budget.kind === 'crash' || budget.kind === 'outage' || budget.kind === 'byzantine' ? [{ model, budget }] : [],
  );
  const planned = new Set(crashes.flatMap(({ budget }) => targetsOf(system, budget) ?? []));
  const unplanned = nodes.filter((node) => !planned.has(node) && !isVirtual(system, node));
  const some = nodes.filter((node) => planned.has(node));
  const groups = Map.groupBy(some, (node) => system.groups[system.nodes[node]?.group ?? -1]);
  const lead = [...groups].some(([group, { length }]) => length > 3 && length !== group?.size) ? 'one of' : 'a node of';
  const title = unplanned.length === 0 ? 'any one node' : `${lead} ${groupsAndNodes(system, some)}`;
  for (const { model, budget } of some.length === 0 ? [] : crashes) {
    const crash = oneCrash(budget, targetsOf(system, budget) ?? [], budget.kind !== 'byzantine' && budget.recovers);
    addPart('node', title, model, { ...crash, ...(budget.lasts && { lasts: budget.lasts }), ...(budget.isRolling && { isRolling: true }) });
  }

  for (const { model, budget } of budgets) {
    const own = budgetTitle(system, budget, nodes);
    if (own !== null) addPart(`faults:${own.replaceAll('`', '')}`, own, model, budget);
  }
  for (const model of system.faultModels) {
    const breaksRoutes = some.length === 0 && boundReroute(system) > 0 && model.budgets.some(({ kind }) => kind === 'crash');
    if (model.budgets.length > 1 || model.cuts || breaksRoutes) add(`model:${model.name}`, `all of \`${model.name}\``, model, model);
  }
  if (unplanned.length > 0) {
    const [id, words] = some.length === 0 ? ['node', 'any one node'] : ['other-node', 'any other node'];
    addPart(id, words, null, oneCrash(system, unplanned, false));
  }
  return [...columns.values()];
}

function oneCrash(place: Pick<Budget, 'span'>, nodes: readonly number[], recovers: boolean): Budget {
  return nodeBudget(
    place,
    'crash',
    [...new Set(nodes)].sort((a, b) => a - b),
    1,
    recovers,
  );
}

function lossOf({ loses }: Pick<Outage, 'loses'>): string {
  return loses === 'all' ? ' with disk loss' : loses === 'unsynced' ? ' with power loss' : '';
}

/** Null if the columns for single zones and nodes already show everything that the budget allows. */
function budgetTitle(system: System, budget: Budget, nodes: readonly number[]): string | null {
  if (budget.kind === 'partition') return budget.for === null ? 'a lasting partition' : 'a partition';
  if (budget.kind === 'outage') {
    const count = Math.min(budget.count, budget.zones.length);
    return count === 1 ? null : `any ${count} ${pluralOf(sharedNoun(system, budget.zones))}${lossOf(budget)}`;
  }
  if (budget.kind === 'crash' && !budget.whole && !budget.stake) {
    if (budget.count === 1 && budget.loses === undefined) return null;
    const inside = new Set(budget.nodes);
    const where = nodes.every((node) => inside.has(node)) ? '' : ` in ${groupsAndNodes(system, budget.nodes)}`;
    return `${counted(budget.count, 'crash', 'crashes')}${where}${lossOf(budget)}`;
  }
  return budgetPhrase(system, budget, nodes, true);
}

/** The witness by name. Without one, it is a typical failure of `members`. */
export function concreteFailure(
  system: System,
  { declared, model }: FaultCase,
  members: readonly number[],
  witness: FaultWitness | null,
): ConcreteFailure {
  const isEmpty = witness === null || (Object.values(witness.faults).every((list) => list.length === 0) && !witness.sides?.length);
  const {
    faults,
    sides = [],
    cut = [],
  } = witness === null || (isEmpty && !witness.cut?.length) ? typicalFaults(system, model, members) : witness;
  const names = (nodes: readonly number[]): string[] => nodeNames(system, nodes);
  const share = (kind: 'loss' | 'duplicate'): number =>
    Math.max(0, ...model.budgets.map((budget) => (budget.kind === kind ? budget.probability : 0)));
  return {
    zones: faults.outages.map((zone) => system.zones[zone]?.name ?? ''),
    crashed: names(faults.crashed),
    byzantine: names(faults.byzantine),
    omitting: names(faults.omitting),
    slow: [...names(faults.slow), ...(faults.slowness ?? []).flatMap(({ externals }) => externals)],
    sides: sides.map(names),
    cut: cut.map((link) => spellLink(system, link)),
    loses: model.budgets.flatMap((budget) => ('loses' in budget && budget.loses) || [])[0] ?? null,
    loss: share('loss'),
    duplicate: share('duplicate'),
    faultModel: declared?.name ?? null,
  };
}

/** Spends every budget on `members`, as far as it reaches them. */
export function typicalFaults(system: System, { budgets, cuts = [] }: FaultModel, members: readonly number[]): FaultWitness {
  const own = new Set(members);
  const taken = new Set<number>();
  const nodesOf = (zones: readonly number[]): number[] => zones.flatMap((zone) => system.zones[zone]?.nodes ?? []);
  const first = (items: readonly number[], count: number, hits: (item: number) => boolean): number[] =>
    items.toSorted((a, b) => Number(hits(b)) - Number(hits(a))).slice(0, count);
  const firstZones = ({ zones, count }: Pick<Outage, 'zones' | 'count'>): number[] =>
    first(zones, count, (zone) => nodesOf([zone]).some((node) => own.has(node)));
  let faults = noFaults;
  for (const budget of budgets) {
    if (budget.kind === 'outage') {
      faults = { ...faults, outages: [...faults.outages, ...firstZones(budget)] };
      for (const node of nodesOf(faults.outages)) taken.add(node);
    } else if ('countSpan' in budget) {
      const whole = budget.whole && new Set(nodesOf(firstZones(budget.whole)));
      const free = budget.nodes.filter((node) => !taken.has(node) && (whole?.has(node) ?? true));
      const ownFirst = first(free, free.length, (node) => own.has(node));
      const chosen = takeFitting(budget, ownFirst);
      for (const node of chosen) taken.add(node);
      faults = { ...faults, [listOf[budget.kind]]: [...faults[listOf[budget.kind]], ...chosen] };
    }
  }
  const alone = budgets.some(({ kind }) => kind === 'partition') ? members.find((node) => !taken.has(node)) : undefined;
  const sides = alone === undefined ? [] : [[alone], [...system.nodes.keys()].filter((node) => node !== alone)];
  return {
    faults,
    sides,
    cut: cuts
      .slice(0, 1)
      .flatMap(({ nodes, links }) => (links ?? linksAmong(system, system.network.complete ? nodes.slice(0, 2) : nodes)).slice(0, 1)),
  };
}
