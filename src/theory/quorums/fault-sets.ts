import { type Scaled, scaleWeights } from '../../base/exact-weights.ts';
import { numbered } from '../../base/numbered.ts';
import type { Slowness } from '../../base/traffic.ts';
import { ifDecided, OutOfWork, type Work } from '../../base/work.ts';
import { isDomainBudget, needsChoice } from '../../language/model/domains.ts';
import { isStakeBudget, withoutStake } from '../../language/model/stake.ts';
import type { Budget, FaultModel, NodeFault, System } from '../../language/model/system.ts';
import { includesAny } from '../node-lists.ts';
import { FaultSelection, type NodeBudget } from './budget-matroid.ts';
import { domainCases } from './domain-cases.ts';
import { type Weighted, withHeaviestDomains } from './heaviest-domains.ts';
import { spendStake } from './heaviest-stake.ts';
import { type OutageBudget, zoneChoices } from './zone-choices.ts';

/** An admissible set of faults, as sorted node and zone indices. The nodes of a failed zone appear in no other list. */
export interface FaultSet {
  readonly outages: readonly number[];
  readonly crashed: readonly number[];
  readonly omitting: readonly number[];
  readonly byzantine: readonly number[];
  readonly slow: readonly number[];
  /** Set if a timeline says how slow those nodes are, and which external services are slow too. */
  readonly slowness?: readonly Slowness[];
  /** The zones and domains that are Byzantine, omitting or slow as a whole. The lists above have those of their nodes that matter. */
  readonly domains?: readonly DomainFault[];
}

export interface DomainFault {
  readonly kind: NodeFault;
  readonly zone: number;
  /** Index in FaultModel.budgets. */
  readonly budget: number;
}

export type FaultList = Exclude<keyof FaultSet, 'domains' | 'slowness'>;

export const listOf: Readonly<Record<NodeFault, FaultList>> = {
  crash: 'crashed',
  omission: 'omitting',
  byzantine: 'byzantine',
  timing: 'slow',
};

export const noFaults: FaultSet = { outages: [], crashed: [], omitting: [], byzantine: [], slow: [] };

/** The kinds of faults that a query considers. Zone outages count as crashes. */
export type FaultKinds = readonly NodeFault[];

/** The faults that stop a member from responding. A node with a timing fault is only slow and eventually responds. */
export const unresponsive: FaultKinds = ['crash', 'omission', 'byzantine'];

/** The most members or weight that can fail at once, with a fault set that attains it. */
export interface Maximum {
  readonly value: number;
  readonly faults: FaultSet;
  /** Set if other fault sets may take more than `value`, but no more than this. */
  readonly atMost?: number;
}

/** Throws OutOfWork if only bounds are known. */
export function requireExact(found: Maximum): Maximum {
  if (found.atMost !== undefined) throw new OutOfWork(tooManyStakeSets);
  return found;
}

export const tooManyStakeSets = 'too many sets of nodes fit the share of the stake';

/** The work that the sets of a stake budget get once a bound is known. It is enough for all sets of a dozen nodes. */
const stepsForStakeCases = 300_000;

/** The parts of a system that fault sets depend on. */
export interface FaultTopology extends Pick<System, 'zones' | 'network'> {
  readonly nodes: { readonly length: number };
}

/**
 * The fault sets that a fault model admits: every combination within its budgets, all of which may be used at once.
 * This is a fail-prone system in the sense of Malkhi & Reiter (1998). Without a fault model, only the empty set is
 * admissible.
 */
export class FaultFamily {
  readonly nodeCount: number;
  readonly outageBudgets: readonly OutageBudget[];
  private readonly nodeBudgets: readonly NodeBudget[];

  constructor(
    readonly system: FaultTopology,
    readonly model: FaultModel | null,
  ) {
    this.nodeCount = system.nodes.length;
    const nodeBudgets: NodeBudget[] = [];
    const outageBudgets: OutageBudget[] = [];
    model?.budgets.forEach((budget, index) => {
      if (budget.kind === 'outage') {
        const zones = [...new Set(budget.zones)];
        outageBudgets.push({ count: clamp(budget.count, zones.length), zones, index });
      } else if ('countSpan' in budget) {
        nodeBudgets.push({ kind: budget.kind, capacity: clamp(budget.count, budget.nodes.length), nodes: budget.nodes, index });
      }
    });
    this.nodeBudgets = nodeBudgets;
    this.outageBudgets = outageBudgets;
  }

  /**
   * The family of unions of `times` admissible fault sets. It is obtained by multiplying every budget by `times`, since
   * a set within the larger budgets can always be split into that many sets within the original ones.
   */
  scaled(times: number): FaultFamily {
    return times === 1
      ? this
      : new FaultFamily(
          this.system,
          scaleBudgets(this.model, () => times),
        );
  }

  /** Splits a fault set of the family with budgets multiplied by `times` into at most `times` non-empty admissible sets of this family. */
  deal(times: number, outages: readonly number[], selection: FaultSelection): FaultSet[] {
    const zones = new FaultSelection(
      this.outageBudgets.map(({ count, zones, index }) => ({ kind: 'crash', capacity: times * count, nodes: zones, index })),
      this.system.zones.length,
    );
    zones.admits(outages, true);
    const small = new Map(this.nodeBudgets.map(({ index, capacity }) => [index, capacity]));
    const down = this.nodesOf(outages);
    const failed = selection.shares((index) => small.get(index) ?? 0);
    const out = zones.shares((index) => this.outageBudgets.find((budget) => budget.index === index)?.count ?? 0);
    return Array.from({ length: Math.max(failed.length, out.length) }, (_, at) => {
      const nodes = (failed[at] ?? []).filter((node) => !down[node]);
      return faultSetOf(out[at] ?? [], nodes, selection);
    }).filter((set) => Object.values(set).some((touched) => touched.length > 0));
  }

  /** Whether a budget of these kinds counts whole domains or stake. */
  hasCases(kinds: FaultKinds): boolean {
    return this.model?.budgets.some((budget) => needsChoice(budget) && isOfKinds(budget, kinds)) ?? false;
  }

  /** A family that admits at least as much, because its stake budgets only count nodes. Null if it has none of these kinds. */
  ignoringStake(kinds: FaultKinds): FaultFamily | null {
    const { system, model } = this;
    if (!model?.budgets.some((budget) => isStakeBudget(budget) && isOfKinds(budget, kinds))) return null;
    return new FaultFamily(system, { ...model, budgets: model.budgets.map(withoutStake) });
  }

  /** A part of this family that takes much weight, and a bound on what any part takes. Null without stake budgets of these kinds. */
  boundByStake(
    kinds: FaultKinds,
    { nodes, weights }: Weighted,
    work: Work,
  ): { readonly heavy: FaultFamily; readonly atMost: number } | null {
    const { system, model } = this;
    const isSpent = (budget: Budget): boolean => isStakeBudget(budget) && isOfKinds(budget, kinds);
    if (!model?.budgets.some(isSpent)) return null;
    const weightOf = new Map<number, number>();
    for (const [at, node] of nodes.entries()) weightOf.set(node, (weightOf.get(node) ?? 0) + weights[at]!);
    const others = new FaultFamily(system, { ...model, budgets: model.budgets.filter((budget) => !isSpent(budget)) });
    const byNode = Array.from({ length: this.nodeCount }, (_, node) => weightOf.get(node) ?? 0);
    const { value, faults } = others.maximum(kinds, [...weightOf.keys()], work, byNode);
    const { budgets, atMost } = spendStake(model.budgets, isSpent, weightOf, goneNodes(system, faults), work);
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    return { heavy: new FaultFamily(system, { ...model, budgets }), atMost: Math.min(total, value + atMost) };
  }

  /**
   * Families without budgets that count domains or stake, which together admit the worst fault sets of these kinds.
   * @param classOf as for `outageChoices`. By default, all nodes are distinct.
   */
  *cases(kinds: FaultKinds, work: Work, classOf?: Int32Array): Generator<FaultFamily> {
    const { system, model } = this;
    if (model === null || !this.hasCases(kinds)) {
      yield this;
      return;
    }
    const classes = classOf ?? Int32Array.from({ length: this.nodeCount }, (_, node) => node);
    for (const budgets of domainCases(system.zones, model.budgets, kinds, classes, work))
      yield new FaultFamily(system, { ...model, budgets });
  }

  /** The part of this family that can take the most weight, if it is found without a search. See `withHeaviestDomains`. */
  heaviestCase(kinds: FaultKinds, weighted: Weighted): FaultFamily | null {
    const { system, model } = this;
    const budgets = model && withHeaviestDomains(system.zones, model.budgets, kinds, weighted);
    return budgets && new FaultFamily(system, { ...model, budgets });
  }

  /** The first result that a search finds in any of the `cases`. */
  findInCases<T>(kinds: FaultKinds, work: Work, search: (family: FaultFamily) => T | null, classOf?: Int32Array): T | null {
    if (this.ignoringStake(kinds)?.findInCases(kinds, work, search, classOf) === null) return null;
    for (const family of this.cases(kinds, work, classOf)) {
      const found = search(family);
      if (found !== null) return found;
    }
    return null;
  }

  /** An empty set of faulty nodes, constrained by the node budgets of these kinds. It admits too much if `hasCases`: use `cases`. */
  newSelection(kinds: FaultKinds): FaultSelection {
    return new FaultSelection(
      this.nodeBudgets.filter((budget) => kinds.includes(budget.kind)),
      this.nodeCount,
    );
  }

  /** The indices in `FaultModel.budgets` of the budgets that can affect `members` with one of these kinds of faults. */
  budgetsThatReach(kinds: FaultKinds, members: readonly number[]): number[] {
    const inside = new Set(members);
    const reach = this.nodeBudgets
      .filter((budget) => budget.capacity > 0 && kinds.includes(budget.kind) && includesAny(budget.nodes, inside))
      .map((budget) => budget.index);
    if (kinds.includes('crash')) {
      for (const budget of this.outageBudgets) {
        if (budget.count > 0 && budget.zones.some((zone) => includesAny(this.system.zones[zone]?.nodes ?? [], inside))) {
          reach.push(budget.index);
        }
      }
    }
    return reach.sort((a, b) => a - b);
  }

  /**
   * Enumerates the choices of outages that can be the worst case, as zone indices, and skips dominated choices.
   * `classOf` gives the classes of nodes that are interchangeable for the query, with -1 for irrelevant nodes.
   */
  *outageChoices(kinds: FaultKinds, classOf: Int32Array, selection: FaultSelection, work: Work): Generator<readonly number[]> {
    if (!kinds.includes('crash') || this.outageBudgets.length === 0) {
      yield [];
      return;
    }
    const classes = new Map<string, number>();
    const joint = classOf.map((of, node) => (of < 0 ? -1 : numbered(classes, `${of}/${selection.type[node]}`)));
    yield* zoneChoices(this.system.zones, this.outageBudgets, joint, work);
  }

  /** Marks the nodes that are in any of these zones. */
  nodesOf(zones: readonly number[]): Uint8Array {
    const marked = new Uint8Array(this.nodeCount);
    for (const zone of zones) for (const node of this.system.zones[zone]?.nodes ?? []) marked[node] = 1;
    return marked;
  }

  /** Combines outages and faulty nodes into a fault set. */
  faultSet(outages: readonly number[], selection: FaultSelection): FaultSet {
    const down = this.nodesOf(outages);
    const failed = selection.nodes.filter((node) => !down[node]).sort((a, b) => a - b);
    const zones = outages.toSorted((a, b) => a - b);
    return faultSetOf(zones, failed, selection);
  }

  /**
   * The exact maximum number (or total weight) of members that can have one of these kinds of faults at once, and a
   * fault set that attains it. A member of a failed zone is counted only once. `weights` is indexed by node.
   */
  maximum(kinds: FaultKinds, members: readonly number[], work: Work, weights?: readonly number[]): Maximum {
    return requireExact(this.boundMaximum(kinds, members, work, weights));
  }

  /** Like `maximum`, but if a stake budget has too many sets to try, it returns the heaviest that it has found, and a bound. */
  boundMaximum(kinds: FaultKinds, members: readonly number[], work: Work, weights?: readonly number[]): Maximum {
    const scaled = scaleWeights(members.map((node) => weights?.[node] ?? 1));
    if (scaled === null) throw new OutOfWork('the weights are too large to add exactly');
    const bound = this.boundByStake(kinds, { nodes: members, weights: scaled.weights }, work);
    if (bound === null) return this.searchMaximum(kinds, members, scaled, work, weights);
    const found = bound.heavy.maximum(kinds, members, work, weights);
    const atMost = bound.atMost / 10 ** scaled.places;
    if (found.value >= atMost) return found;
    const hasOutages = kinds.includes('crash') && this.outageBudgets.length > 0;
    const better = ifDecided(() =>
      hasOutages
        ? this.boundAfterOutages(kinds, members, scaled, work.again(), weights)
        : work.attempt(stepsForStakeCases, (own) => this.searchMaximum(kinds, members, scaled, own, weights)),
    );
    return better ?? { ...found, atMost };
  }

  /** A stake budget needn't pay for the nodes of failed zones, so the bound is closer for each choice of zones alone. */
  private boundAfterOutages(
    kinds: FaultKinds,
    members: readonly number[],
    scaled: Scaled,
    work: Work,
    weights?: readonly number[],
  ): Maximum {
    const { system, model } = this;
    const ofNodes = new FaultFamily(system, { ...model!, budgets: model!.budgets.filter(({ kind }) => kind !== 'outage') });
    const classOf = new Int32Array(this.nodeCount).fill(-1);
    for (const node of members) classOf[node] = node;
    const unit = 10 ** scaled.places;
    let best: Maximum = { value: 0, faults: noFaults };
    let atMost = 0;
    for (const outages of this.outageChoices(kinds, classOf, this.newSelection(kinds), work)) {
      const down = this.nodesOf(outages);
      const lost = members.reduce((sum, node, at) => sum + down[node]! * scaled.weights[at]!, 0);
      const up = members.filter((node) => !down[node]);
      const rest = ofNodes.boundMaximum(kinds, up, work, weights);
      const withLost = (value: number): number => (lost + Math.round(value * unit)) / unit;
      atMost = Math.max(atMost, withLost(rest.atMost ?? rest.value));
      if (withLost(rest.value) <= best.value) continue;
      best = { value: withLost(rest.value), faults: { ...rest.faults, outages: outages.toSorted((a, b) => a - b) } };
    }
    return atMost > best.value ? { ...best, atMost } : best;
  }

  private searchMaximum(kinds: FaultKinds, members: readonly number[], scaled: Scaled, work: Work, weights?: readonly number[]): Maximum {
    const heaviest = weights && this.heaviestCase(kinds, { nodes: members, weights: scaled.weights });
    if (heaviest) return heaviest.maximum(kinds, members, work, weights);
    const weight = new Float64Array(this.nodeCount);
    members.forEach((node, i) => {
      weight[node] = scaled.weights[i] as number;
    });
    const classes = new Map<number, number>();
    const classOf = new Int32Array(this.nodeCount).fill(-1);
    for (const node of members) classOf[node] = numbered(classes, weight[node] as number);
    if (this.hasCases(kinds)) {
      const maxima = Array.from(this.cases(kinds, work, classOf), (family) => family.maximum(kinds, members, work, weights));
      return maxima.reduce((most, each) => (each.value > most.value ? each : most));
    }
    const selection = this.newSelection(kinds);
    let best = -1;
    let faults = noFaults;
    for (const outages of this.outageChoices(kinds, classOf, selection, work)) {
      work.spend(members.length + 10);
      const down = this.nodesOf(outages);
      let value = 0;
      for (const node of members) if (down[node]) value += weight[node] as number;
      selection.selectHeaviest(
        members.filter((node) => !down[node]),
        (node) => weight[node] as number,
      );
      for (const node of selection.nodes) value += weight[node] as number;
      if (value <= best) continue;
      best = value;
      let needed = outages;
      for (const zone of outages) if (!this.isNeeded(zone, needed, members)) needed = needed.filter((other) => other !== zone);
      faults = this.faultSet(needed, selection);
    }
    return { value: Math.max(0, best) / 10 ** scaled.places, faults };
  }

  /** Whether a zone takes down a member that no other chosen zone does. Of nested zones, the outermost is kept. */
  private isNeeded(zone: number, chosen: readonly number[], members: readonly number[]): boolean {
    const own = new Set(this.system.zones[zone]?.nodes);
    const others = this.nodesOf(
      chosen.filter((other) => other !== zone && (!this.contains(zone, other) || (this.contains(other, zone) && other < zone))),
    );
    return members.some((node) => own.has(node) && !others[node]);
  }

  private contains(outer: number, inner: number): boolean {
    const nodes = new Set(this.system.zones[outer]?.nodes);
    return this.system.zones[inner]?.nodes.every((node) => nodes.has(node)) ?? false;
  }
}

/** Multiplies each budget of a fault model by a factor. The budgets keep their indices, by which other code refers to them. */
export function scaleBudgets(model: FaultModel | null, timesOf: (budget: Budget) => number): FaultModel | null {
  const larger = (budget: Budget): Budget => {
    if (!('countSpan' in budget)) return budget;
    const count = timesOf(budget) * Math.floor(budget.count);
    if (isStakeBudget(budget)) return { ...budget, count, stake: { ...budget.stake, sets: timesOf(budget) * budget.stake.sets } };
    return isDomainBudget(budget)
      ? { ...budget, count, whole: { ...budget.whole, count: timesOf(budget) * budget.whole.count } }
      : { ...budget, count };
  };
  return model && { ...model, budgets: model.budgets.map(larger) };
}

/** All nodes that a fault set makes unresponsive, which excludes slow nodes. */
export function goneNodes(system: FaultTopology, faults: FaultSet): number[] {
  const gone = new Set<number>([...faults.crashed, ...faults.omitting, ...faults.byzantine]);
  for (const zone of faults.outages) for (const node of system.zones[zone]?.nodes ?? []) gone.add(node);
  return [...gone].sort((a, b) => a - b);
}

function isOfKinds(budget: Budget, kinds: FaultKinds): boolean {
  return kinds.some((kind) => kind === budget.kind);
}

function clamp(count: number, most: number): number {
  return Math.max(0, Math.min(Math.floor(count), most));
}

function faultSetOf(outages: readonly number[], nodes: readonly number[], selection: FaultSelection): FaultSet {
  const of = (kind: NodeFault): number[] => nodes.filter((node) => selection.kindOf(node) === kind);
  return { outages, crashed: of('crash'), omitting: of('omission'), byzantine: of('byzantine'), slow: of('timing') };
}

export function hasFaults(faults: FaultSet): boolean {
  return Object.values(faults).some((nodes) => nodes.length > 0);
}
