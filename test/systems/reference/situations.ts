/*
 * A brute force for whole designs, which knows no twins: every set of faults, who reaches whom while they last, and which needs that
 * meets. It knows quorums, alternatives, `own`, `grace` and the small protocols without their pauses.
 */
import { findLatencies } from '../../theory/paths/brute-force.ts';
import { type Budget, type Cable, type Design, isRouter, type Leaf, type Model, type Need, named, needsOf, nodesOf } from '../design.ts';
import { protocols } from '../protocols.ts';
import { allNodes, listAllowed, long, nodesIn, repairTimeOf } from './disasters.ts';
import type { Range } from './outcomes.ts';
import { listOwned } from './tiers.ts';

export interface Failure {
  readonly name: string;
  readonly lost: readonly (string | Cable)[];
  readonly end: number;
}

/**
 * In the wary reading, only routers relay, and the nodes of a front or a quorum must all reach each other. In the hopeful one, a
 * service's hosts pass on its calls, and one member may gather a quorum. The manual leaves open what lies between.
 */
export type Reading = 'hopeful' | 'wary';

const singleCables = new WeakMap<Design, readonly Cable[]>();

/** Each of several parallel links is an object of its own. */
export function listCables(design: Design): readonly Cable[] {
  if (!singleCables.has(design)) {
    const copies = design.cables!.flatMap((cable) => Array.from({ length: cable.count }, () => ({ ...cable })));
    singleCables.set(design, copies);
  }
  return singleCables.get(design)!;
}

export function lostWith(design: Design, target: string): Failure['lost'] {
  const members = named(design.domains, target)?.members ?? [];
  return [...nodesIn(design, target), ...listCables(design).filter(({ name }) => members.includes(name!))];
}

function listFailures(design: Design, { kind, isOfPlaces, targets, recovers, length }: Budget, waitsForRepairs: boolean): Failure[] {
  if (kind === 'cut')
    return listCables(design)
      .filter(({ name }) => targets.length === 0 || targets.includes(name!))
      .map((cable) => ({ name: `${cable.from} -- ${cable.to}`, lost: [cable], end: Infinity }));
  const isRepaired = kind !== 'omission' && (recovers ?? waitsForRepairs);
  return [...new Set(isOfPlaces ? targets : targets.flatMap((target) => nodesIn(design, target)))].map((name) => ({
    name,
    lost: lostWith(design, name),
    end: length ?? (isRepaired ? repairTimeOf(design, name) : Infinity),
  }));
}

/** Null if there are more than `most`. */
export function listFaultSets(design: Design, { budgets }: Model, most: number, waitsForRepairs = false): Failure[][] | null {
  const choices = budgets.map((budget) => listAllowed(design, budget, listFailures(design, budget, waitsForRepairs), ({ name }) => name));
  if (choices.reduce((product, { length }) => product * length, 1) > most) return null;
  return choices.reduce((sets, own) => sets.flatMap((set) => own.map((more) => [...set, ...more])), [[]]);
}

export class Situation {
  private readonly lost: ReadonlySet<string | Cable>;
  private readonly neighbors = new Map<string, string[]>();
  private readonly routers: ReadonlySet<string>;
  private readonly reached = new Map<string, Set<string>>();
  private readonly working = new Map<string, boolean>();

  /** @param now the seconds since the failures began. */
  constructor(
    private readonly design: Design,
    failures: readonly Failure[],
    private readonly reading: Reading,
    private readonly now = Infinity,
  ) {
    this.lost = new Set(failures.flatMap(({ lost }) => lost));
    this.routers = new Set(design.groups.filter(isRouter).flatMap(nodesOf));
    for (const cable of listCables(design)) {
      const { from, to } = cable;
      if (this.lost.has(cable) || this.lost.has(from) || this.lost.has(to)) continue;
      this.neighbors.set(from, [...(this.neighbors.get(from) ?? []), to]);
      this.neighbors.set(to, [...(this.neighbors.get(to) ?? []), from]);
    }
  }

  /** @param overHosts whether all nodes relay. */
  listReached(from: string, overHosts = false): ReadonlySet<string> {
    const key = `${from} ${overHosts}`;
    if (!this.reached.has(key)) {
      const found = new Set([from]);
      for (const node of found)
        if (node === from || overHosts || this.routers.has(node)) for (const next of this.neighbors.get(node) ?? []) found.add(next);
      this.reached.set(key, found);
    }
    return this.reached.get(key)!;
  }

  /** Its first need must be on one node group. */
  serves(service: string, from: string | null = null, overHosts = false): boolean {
    const [front, ...rest] = needsOf(this.design, service, ['needs']) as [Leaf, ...Need[]];
    const isHopeful = this.reading === 'hopeful';
    const ready = this.listWorking(front.name).filter((node) => rest.every((need) => this.meets(need, node, isHopeful)));
    const isEnough = (nodes: readonly string[]) => this.isEnough(front, nodes, null);
    if (from !== null) return isEnough(this.keepReached(ready, from, overHosts));
    return isHopeful ? ready.some((node) => isEnough(this.keepReached(ready, node, true))) : this.hasClique([], ready, isEnough);
  }

  private keepReached(nodes: readonly string[], from: string, overHosts = false): string[] {
    const reached = this.listReached(from, overHosts);
    return nodes.filter((node) => reached.has(node));
  }

  private hasClique(chosen: readonly string[], among: readonly string[], isEnough: (nodes: readonly string[]) => boolean): boolean {
    if (isEnough(chosen)) return true;
    return among.some((node, at) => this.hasClique([...chosen, node], this.keepReached(among.slice(at + 1), node), isEnough));
  }

  private listWorking(group: string): string[] {
    return nodesIn(this.design, group).filter((node) => {
      if (!this.working.has(node))
        this.working.set(node, !this.lost.has(node) && needsOf(this.design, group, ['needs']).every((need) => this.meets(need, node)));
      return this.working.get(node);
    });
  }

  private meets(need: Need, from: string, overHosts = false): boolean {
    if (need.kind === 'grace' && this.now < need.lasts) return true;
    if ('of' in need) return need.of.filter((item) => this.meets(item, from, overHosts)).length >= (need.kind === 'some' ? need.count : 1);
    if (need.kind !== 'part') return this.isEnough(need, this.keepReached(this.listWorking(need.name), from, overHosts), from);
    const deployment = named(this.design.deployments, need.name);
    if (!deployment) return this.serves(need.name, from, overHosts);
    const members = this.listWorking(deployment.group);
    const isQuorum = ({ length }: readonly string[]) =>
      length >= protocols[deployment.protocol].quorum(nodesIn(this.design, deployment.group).length);
    return this.keepReached(members, from, overHosts).some((member) => {
      const others = this.keepReached(members, member).filter((other) => other !== member);
      return this.reading === 'hopeful' ? isQuorum([member, ...others]) : this.hasClique([member], others, isQuorum);
    });
  }

  private isEnough(leaf: Leaf, nodes: readonly string[], owner: string | null): boolean {
    const whole = nodesIn(this.design, leaf.name);
    const all = leaf.owner ? listOwned(nodesIn(this.design, leaf.owner), owner!, whole) : whole;
    const count = all.filter((node) => nodes.includes(node)).length;
    switch (leaf.kind) {
      case 'all':
        return count === all.length;
      case 'majority':
        return 2 * count > all.length;
      case 'atleast':
        return count >= leaf.count;
      case 'weighted':
        return count + (nodes.includes(whole[0]!) ? (named(this.design.groups, leaf.name)!.weight ?? 1) - 1 : 0) >= leaf.count;
      default:
        return count > 0;
    }
  }
}

/** The seconds for which a service lacks its needs. */
export function measureOutage(design: Design, service: string, failures: readonly Failure[], reading: Reading): number {
  const graces = needsOf(design, service, ['needs']).flatMap((need) => (need.kind === 'grace' ? need.lasts : []));
  const times = [...new Set([0, ...graces, ...failures.map(({ end }) => end), Infinity])].sort((a, b) => a - b);
  const isUpAt = (now: number) => {
    const lasting = failures.filter(({ end }) => end > now);
    return new Situation(design, lasting, reading, now).serves(service);
  };
  return times.slice(0, -1).reduce((sum, now, at) => sum + (isUpAt(now) ? 0 : times[at + 1]! - now), 0);
}

/** The share of time for which a service lacks its needs, summed over all states of the nodes, zones and ducts. */
export function sumDowntime(design: Design, service: string): Range {
  const places = [...design.zones, ...design.domains];
  const fallible = [...places, ...design.groups.flatMap((group) => nodesOf(group).map((name) => ({ name, rates: group.rates })))];
  const singles = fallible.flatMap(({ name, rates }) =>
    rates ? { name, lost: lostWith(design, name), end: long, share: rates.mttr / (rates.mtbf + rates.mttr) } : [],
  );
  // No further failure brings a service back, and a node fails only once.
  const sumFrom = (at: number, failed: readonly Failure[], reading: Reading): number => {
    const single = singles[at];
    if (single === undefined) return 0;
    const spared = sumFrom(at + 1, failed, reading);
    if (single.lost.every((each) => failed.some(({ lost }) => lost.includes(each)))) return spared;
    const more = [...failed, single];
    const hit = new Situation(design, more, reading).serves(service) ? sumFrom(at + 1, more, reading) : 1;
    return single.share * hit + (1 - single.share) * spared;
  };
  const sum = (reading: Reading) => (new Situation(design, [], reading).serves(service) ? sumFrom(0, [], reading) : 1);
  return { low: sum('hopeful'), high: sum('wary') };
}

/** The ms of a call and its answer between two working nodes. */
export function measureRoundTrips(design: Design, failures: readonly Failure[]): (from: string, to: string) => number {
  const lost = new Set(failures.flatMap((failure) => failure.lost));
  const nodes = allNodes(design);
  const indexOf = (node: string) => nodes.indexOf(node);
  const ways = listCables(design)
    .filter((cable) => ![cable, cable.from, cable.to].some((part) => lost.has(part)))
    .flatMap((cable) => [cable, { ...cable, from: cable.to, to: cable.from }])
    .map(({ from, to, ms }) => ({ from: indexOf(from), to: indexOf(to), cost: ms, latency: ms }));
  const hosts = design.groups.filter((group) => !isRouter(group)).flatMap(nodesOf);
  const times = findLatencies(nodes.length, ways, hosts.map(indexOf), false);
  return (from, to) => times[indexOf(from)]![indexOf(to)]! + times[indexOf(to)]![indexOf(from)]!;
}
