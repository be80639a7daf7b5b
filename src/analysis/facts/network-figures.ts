import { Memo } from '../../base/memo.ts';
import { counted } from '../../base/units.ts';
import { OutOfWork, Work } from '../../base/work.ts';
import { Fingerprint } from '../../language/model/fingerprint.ts';
import type { NetworkFigure } from '../../language/model/network-goal.ts';
import type { System } from '../../language/model/system.ts';
import type { Value } from '../../language/model/values.ts';
import { byCloseness } from '../../theory/graphs/connectivity.ts';
import { applyDamage, type Damage } from '../../theory/graphs/faults/fallible-graph.ts';
import { type FigureRange, findFigure, type Sample } from '../../theory/graphs/faults/figures.ts';
import { graphOf } from '../../theory/graphs/graph.ts';
import { listMeanLatencies } from '../../theory/paths/arcs.ts';
import { listSides } from '../../theory/paths/sides.ts';
import { noFaults } from '../../theory/quorums/fault-sets.ts';
import type { Facts } from './facts.ts';
import { classesFingerprint } from './links.ts';

/** The worst that the faults are known to do to one figure of a network. */
export interface NetworkHarm extends FigureRange {
  readonly figure: NetworkFigure;
  /** The members on each side, if the damage is a partition. */
  readonly sides?: readonly (readonly number[])[];
}

const known = new Memo<FigureRange>(20_000);

/** A first look takes at most this many steps, whatever the effort, because bounds decide most goals. */
const firstLimit = 3_000_000;

/** In a network of up to this many nodes, a second look is cheap enough for a number that decides nothing. */
const fewNodes = 300;

/** The figures of one deployment under one fault model. */
export class NetworkFigures {
  private readonly found = new Map<NetworkFigure, NetworkHarm>();
  private readonly deepened = new Set<NetworkFigure>();

  constructor(private readonly facts: Facts) {}

  /** Throws OutOfWork. */
  get(figure: NetworkFigure): NetworkHarm {
    const work = this.facts.work();
    const harm = this.found.get(figure) ?? this.search(figure, work.again(Math.min(1, firstLimit / work.limit)));
    const doubt = harm.value < Infinity && (findLossDoubt(this.facts) ?? (figure === 'worst_latency' && findLatencyDoubt(this.facts)));
    if (doubt) throw new OutOfWork(doubt);
    return harm;
  }

  /** Searches again with all the work that there is. False if that can't narrow the range. */
  deepen(figure: NetworkFigure): boolean {
    const first = this.get(figure);
    if (first.value === first.bound || this.deepened.has(figure)) return false;
    this.deepened.add(figure);
    this.search(figure, this.facts.work(5), first.sample);
    return true;
  }

  /** Undefined for a distance in a split network. Throws OutOfWork if only a range is known. */
  valueOf(figure: NetworkFigure): Value | undefined {
    if (this.facts.system.nodes.length <= fewNodes && !this.get(figure).sample) this.deepen(figure);
    const { value, bound } = this.get(figure);
    if (value !== bound) throw new OutOfWork('the search hit its work limit');
    return toValue(figure, value);
  }

  private search(figure: NetworkFigure, work: Work, earlier?: Sample): NetworkHarm {
    const { facts } = this;
    const question = { figure, family: facts.family, members: facts.deployment.members, seed: facts.system.seed };
    const key = `${figure} ${work.limit} ${earlier?.isExact} ${fingerprint(facts, figure)}`;
    const harm = partition(facts, figure) ?? { figure, ...known.get(key, () => findFigure(question, work, earlier)) };
    this.found.set(figure, harm);
    return harm;
  }
}

export function toValue(figure: NetworkFigure, amount: number): Value | undefined {
  if (figure === 'stays_connected') return amount === 0;
  return amount === Infinity ? undefined : amount;
}

export function isSplit({ figure, value }: Pick<NetworkHarm, 'figure' | 'value'>): boolean {
  return figure === 'connected_share' ? value < 1 : value === Infinity;
}

/** The surviving members that still reach each other, ordered by their first ones. */
export function listSidesAfter(
  { carried, deployment }: Facts,
  damage: Damage & Pick<NetworkHarm, 'sides'>,
): readonly (readonly number[])[] {
  if (damage.sides) return damage.sides;
  const { graph, live } = applyDamage(carried, damage, new Work());
  return listSides(graph, live, deployment.members);
}

/** A protocol may wait for a partition to heal, but the goal of a system is about every moment. */
function partition({ system, deployment, model }: Facts, figure: NetworkFigure): NetworkHarm | null {
  if (!deployment.goal || !model?.budgets.some(({ kind }) => kind === 'partition')) return null;
  const { network, nodes } = system;
  const members = network.complete ? deployment.members : byCloseness(graphOf(network, nodes.length), deployment.members);
  const half = Math.ceil(members.length / 2);
  const sides = [members.slice(0, half), members.slice(half)].map((side) => side.sort((a, b) => a - b));
  const range = figure === 'connected_share' ? { value: half / members.length, bound: 0 } : { value: Infinity, bound: Infinity };
  return { figure, ...range, sides, faults: noFaults, cut: [], pair: null };
}

export function countUnmeasuredLinks({ groups, network }: System): number {
  const unmeasured = new Set(groups.flatMap(({ map }) => map?.unmeasuredClasses ?? []));
  return unmeasured.size === 0 ? 0 : network.linkClass.filter((each) => unmeasured.has(each)).length;
}

export function findLossDoubt({ system, deployment, model }: Facts): string | null {
  if (!deployment.goal) return null;
  return doubtLinks(system, model?.budgets.some((budget) => budget.kind === 'loss' && budget.probability >= 1) ?? false);
}

/** @param losesAll whether a fault makes some links lose every message. */
export function doubtLinks(system: System, losesAll: boolean): string | null {
  return losesAll || system.network.classes.some(({ loss }) => loss >= 1) ? 'some links can lose every message' : null;
}

export function findLatencyDoubt({ system, model }: Pick<Facts, 'system' | 'model'>): string | null {
  const unmeasured = countUnmeasuredLinks(system);
  if (unmeasured > 0) return `the map has no latency or length for ${counted(unmeasured, 'link')}`;
  const canSlow = model?.budgets.some((budget) => budget.kind === 'timing' && budget.count > 0 && (budget.factor > 1 || budget.pause));
  return canSlow ? "`worst_latency` doesn't include slow nodes" : null;
}

/** As text, the members and budgets of a large network would take megabytes. */
function fingerprint(facts: Facts, figure: NetworkFigure): string {
  const { system, deployment, model } = facts;
  const isTimed = figure === 'worst_latency';
  const print = isTimed ? classesFingerprint(system.network) : new Fingerprint();
  const latencies = isTimed ? listMeanLatencies(system.network) : [];
  const risks = model?.budgets.map((budget) => 'risk' in budget && budget.risk);
  const cuts = model?.cuts?.map(({ count, nodes, links, risk }) => [count, nodes, links, risk]);
  const text = facts.content + JSON.stringify([system.seed, deployment.members, risks, cuts, latencies]);
  for (let at = 0; at < text.length; at++) print.word(text.charCodeAt(at));
  return `${facts.networkContent} ${print.text}`;
}
