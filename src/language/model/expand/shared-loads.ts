import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import { hottestShare, type Load, type LoadDoubt, type Pool, unluckyShare } from '../../../base/traffic.ts';
import { capacityOfNode } from '../capacity.ts';
import { allNeeds, type Need, type Service } from '../service.ts';
import { hasLoadGoals } from '../service-goal.ts';
import type { System } from '../system.ts';
import type { TrafficSource } from '../traffic.ts';
import { type Fallback, Flow, type Flowing, isPoolNeed, type PoolNeed, type Threshold, type Use } from './flow.ts';
import { carries, type Demand, guard } from './load-levels.ts';
import { constantRate, productOf, type Rate, substituted, sumOf, variablesOf, withoutRelief } from './rates.ts';

/* Adds up the loads on the same nodes, and lets each need on them hold only while they can carry the sum. */

type Loaded = Pick<System, 'services' | 'dependencies'>;

export function withSharedLoads(system: Flowing, sources: readonly TrafficSource[], hasStandbys: boolean): Loaded {
  const { services, dependencies } = system;
  const lines = [...services.flatMap(({ needs, prefers }) => [...needs, ...prefers]), ...dependencies.flatMap(({ needs }) => needs)];
  if (sources.length === 0 && !allNeeds(lines).some(isPoolNeed)) return { services, dependencies };
  const flow = new Flow(system, sources);
  const hasFigures = sources.length > 0 || services.some(hasLoadGoals);
  const loads = new SharedLoads(system, flow, hasStandbys, hasFigures);
  const shared = (needs: readonly Need[]): Need[] => needs.map((line) => loads.rewritten(line));
  return {
    services: flow.services.map((each) => ({ ...each, needs: shared(each.needs), prefers: shared(each.prefers) })),
    dependencies: flow.dependencies.map((each) => ({ ...each, needs: shared(each.needs) })),
  };
}

/** The load on some nodes: what they share, and what the busiest gets on top. */
interface Total {
  readonly shared: Rate;
  readonly pinned: Rate;
  readonly parted: readonly { readonly parts: number; readonly rate: Rate }[];
  readonly doubt: LoadDoubt | undefined;
}

/** The first choices of a need: what it asks for besides capacity, and its pools. */
interface FirstChoices {
  readonly plain: readonly Need[];
  readonly pools: readonly PoolNeed[];
}

/** Queues of random arrivals grow without end at exactly 100%, whereas a stated rate fits an equal capacity. */
const saturation = 1 + 1e-6;

/** An unknown hash can overload a shard that is expected to have this utilization. */
const riskyUtilization = 0.9;

/** Among more needs whose alternatives load each other's nodes, one that falls back counts as all of them doing so. */
const mostConnected = 8;

/**
 * The load of other lines depends on which of their alternatives are in use. A line keeps to its first items if all connected lines
 * can do so, or if those items would carry even their heaviest load. Asking the items themselves would make cycles of needs.
 */
class SharedLoads {
  private readonly poolsOn = new Map<number, PoolNeed[]>();
  private readonly totals = new Map<string, Total>();
  private readonly sized = new Map<string, Demand & { readonly of: readonly Need[] }>();
  private readonly guards = new Map<number, Need>();
  private readonly entangled = new Map<number, boolean>();
  private readonly firsts = new Map<Threshold, FirstChoices>();

  /** @param hasFigures whether pools stay marked, so that timelines can say what they carry. */
  constructor(
    private readonly system: Flowing,
    private readonly flow: Flow,
    private readonly hasStandbys: boolean,
    private readonly hasFigures: boolean,
  ) {
    for (const need of flow.uses.keys()) for (const node of need.pool.nodes) getOrInsert(this.poolsOn, node, () => []).push(need);
  }

  rewritten(need: Need): Need {
    if (need.kind !== 'atleast') return need;
    if (!isPoolNeed(need)) return { ...need, of: need.of.map((part) => this.rewritten(part)) };
    if (!this.isSized(need)) return need;
    const { nodes, routing, rate, keys } = need.pool;
    const key = `${nodes} ${routing} ${deploymentOf(need)} ${[...this.useOf(need).given]}`;
    const { of, shared, pinned, parted } = getOrInsert(this.sized, key, () => {
      const demand = this.demandOf(need, () => undefined);
      return { ...demand, of: [this.carries(need, demand), ...(demand.reliefs.length > 0 ? [guard(0, demand.reliefs)] : [])] };
    });
    const [written] = need.of as [Need];
    // A stated rate has no requests whose waits could be followed.
    const hasWorkers = rate !== undefined && nodes.some((node) => this.system.groups[this.system.nodes[node]!.group]!.attributes.workers);
    if (rate !== undefined && !this.hasFigures && !hasWorkers) return of[0] as Need;
    const busiest = pinned.least / capacityOfNode(this.system, nodes[0] ?? -1);
    const luck = keys ? hottestShare(keys, nodes.length) / unluckyShare(keys, nodes.length) : 1;
    const isRisky = routing === 'key' && nodes.length > 1 && busiest > Math.min(riskyUtilization, luck) && busiest < 1;
    const doubt = this.totalOf(need).doubt ?? (isRisky ? 'hash' : undefined) ?? (hasWorkers ? 'stated' : this.doubtOfOperations(need));
    const isFallback = [...this.useOf(need).given.values()].includes(1);
    const pool = {
      ...need.pool,
      shared,
      pinned,
      ...(isFallback && { isFallback }),
      ...(parted.length > 0 && { parted }),
      ...(doubt && { doubt }),
    };
    return { kind: 'atleast', count: 1 + of.length, of: [written, ...of], pool };
  }

  private doubtOfOperations({ pool }: PoolNeed): LoadDoubt | undefined {
    return pool.rate === undefined && pool.nodes.some((node) => this.calledMembers().has(node)) ? 'operations' : undefined;
  }

  private readonly calledMembers = once((): ReadonlySet<number> => {
    const { workloads, deployments } = this.system;
    return new Set(workloads.flatMap(({ calls }) => calls.flatMap(({ deployment }) => deployments[deployment]?.members ?? [])));
  });

  private isSized({ pool }: PoolNeed): boolean {
    return pool.nodes.every((node) => capacityOfNode(this.system, node) > 0);
  }

  private useOf(need: PoolNeed): Use {
    return this.flow.uses.get(need) as Use;
  }

  /** Everything that loads one of the nodes of a need counts in full. */
  private totalOf({ pool: { nodes } }: PoolNeed): Total {
    return getOrInsert(this.totals, `${nodes}`, () => {
      const beside = [...new Set(nodes.flatMap((node) => this.poolsOn.get(node) ?? []))];
      const rateOf = (need: PoolNeed): Rate =>
        productOf(this.useOf(need).rate, constantRate(shareOf(need.pool) * (need.pool.work?.weight ?? 1)));
      const byParts = [...Map.groupBy(beside, ({ pool }) => pool.parts)];
      return {
        shared: sumOf(beside.filter(({ pool }) => pool.routing === 'any').map(rateOf)),
        pinned: sumOf(beside.filter(({ pool }) => pool.routing !== 'any' && pool.routing !== 'parts').map(rateOf)),
        parted: byParts.flatMap(([parts, needs]) => (parts ? { parts, rate: sumOf(needs.map(rateOf)) } : [])),
        doubt: beside.map((need) => this.useOf(need).doubt).find(Boolean),
      };
    });
  }

  /** The terms of the load while a need is in use. */
  private termsOf(need: PoolNeed, ofFallbacks: (variable: number) => 0 | 1 | undefined): [shared: Rate, pinned: Rate, ...parted: Rate[]] {
    const { given } = this.useOf(need);
    const { shared, pinned, parted } = this.totalOf(need);
    const settled = (rate: Rate): Rate => {
      const growing = withoutRelief(substituted(rate, (variable) => given.get(variable)));
      return substituted(growing, (variable) => (this.flow.fallbacks.has(variable) ? ofFallbacks(variable) : undefined));
    };
    return [settled(shared), settled(pinned), ...parted.map(({ rate }) => settled(rate))];
  }

  private demandOf(need: PoolNeed, ofFallbacks: (variable: number) => 0 | 1 | undefined): Demand {
    const [shared, pinned, ...ofParts] = this.termsOf(need, ofFallbacks);
    const terms = [...new Set([shared, pinned, ...ofParts].flatMap((rate) => [...rate.keys()]))].filter((term) => term !== '');
    const loadOf = (rate: Rate): Load => ({ least: rate.get('') ?? 0, extra: terms.map((term) => rate.get(term) ?? 0) });
    const reliefs = terms.map((term): Need => {
      const of = variablesOf(term).map((variable) => this.guardOf(variable));
      return of.length === 1 ? (of[0] as Need) : { kind: 'atleast', count: 1, of };
    });
    const parted = this.totalOf(need).parted.map(({ parts }, at) => ({ parts, ...loadOf(ofParts[at] as Rate) }));
    return { nodes: need.pool.nodes, deployment: deploymentOf(need), shared: loadOf(shared), pinned: loadOf(pinned), parted, reliefs };
  }

  private carries({ pool }: PoolNeed, demand: Demand): Need {
    const factor = this.hasFigures && this.poolsOn.get(pool.nodes[0] ?? -1)?.some((each) => !this.useOf(each).isStated) ? saturation : 1;
    const scaled = ({ least, extra }: Load): Load => ({ least: least * factor, extra: extra.map((each) => each * factor) });
    const parted = demand.parted.map((load) => ({ ...load, ...scaled(load) }));
    const need = carries(
      this.system,
      { ...demand, shared: scaled(demand.shared), pinned: scaled(demand.pinned), parted },
      this.hasStandbys,
    );
    if (pool.routing !== 'cache') return need;
    // A cache without a working node carries nothing.
    const fits = demand.pinned.least * factor < capacityOfNode(this.system, pool.nodes[0] ?? -1);
    return fits ? guard(0, []) : need;
  }

  /** Holds while a variable is 0. */
  private guardOf(variable: number): Need {
    const fallback = this.flow.fallbacks.get(variable);
    const deployment = variable - this.system.nodes.length;
    if (fallback === undefined)
      return deployment < 0 ? { kind: 'nodes', quorum: { kind: 'node', node: variable } } : { kind: 'deployment', deployment };
    return getOrInsert(this.guards, variable, () => {
      const { choice, item } = fallback;
      const connected = this.connectedTo(choice);
      const usual = this.allHold(
        connected.map((each) => this.firstOf(each)),
        0,
      );
      if (connected.length > mostConnected || (connected.length === 1 && item === choice.count)) return usual;
      const earlier = choice.of.slice(0, item).map((part) => this.allHold([this.firstChoicesOf([part])], 1));
      return guard(1, [usual, guard(choice.count, earlier)]);
    });
  }

  private allHold(choices: readonly FirstChoices[], fallbacks: 0 | 1): Need {
    const pools = [...new Set(choices.flatMap((each) => each.pools))];
    const parts = [
      ...new Set(choices.flatMap(({ plain }) => plain)),
      ...pools.map((need) =>
        this.carries(
          need,
          this.demandOf(need, () => fallbacks),
        ),
      ),
    ];
    return guard(parts.length, parts);
  }

  private connectedTo(choice: Threshold): Threshold[] {
    const found = new Set([choice]);
    for (const each of found)
      for (const need of this.firstOf(each).pools) for (const other of this.fallbacksOn(need)) found.add(other.choice);
    return [...found];
  }

  private fallbacksOn(need: PoolNeed): Fallback[] {
    const terms = this.termsOf(need, () => undefined).flatMap((rate) => [...rate.keys()]);
    return terms.flatMap(variablesOf).flatMap((variable) => this.flow.fallbacks.get(variable) ?? []);
  }

  private firstOf(choice: Threshold): FirstChoices {
    return getOrInsert(this.firsts, choice, () => this.firstChoicesOf(choice.of.slice(0, choice.count)));
  }

  private firstChoicesOf(items: readonly Need[]): FirstChoices {
    const [plain, pools] = [[] as Need[], [] as PoolNeed[]];
    const open = new Set(items);
    const services = new Set<number>();
    for (const need of open) {
      if (isPoolNeed(need)) {
        if (need.pool.rate === undefined) plain.push(need.of[0] as Need);
        if (this.isSized(need)) pools.push(need);
      } else if (!allNeeds([need]).some((part) => isPoolNeed(part) || (part.kind === 'service' && this.isEntangled(part.service)))) {
        plain.push(need);
      } else if (need.kind === 'atleast') {
        for (const part of need.of.slice(0, need.count)) open.add(part);
      } else if (need.kind === 'service' && services.size < services.add(need.service).size) {
        for (const line of (this.flow.services[need.service] as Service).needs) open.add(line);
      }
    }
    return { plain, pools };
  }

  /** Whether a service needs a pool whose load depends on a fallback. */
  private isEntangled(service: number): boolean {
    const known = this.entangled.get(service);
    if (known !== undefined) return known;
    this.entangled.set(service, false);
    const isEntangled = allNeeds((this.flow.services[service] as Service).needs).some((need) =>
      isPoolNeed(need) ? this.fallbacksOn(need).length > 0 : need.kind === 'service' && this.isEntangled(need.service),
    );
    this.entangled.set(service, isEntangled);
    return isEntangled;
  }
}

function deploymentOf({ of: [written] }: PoolNeed): number | undefined {
  return written?.kind === 'deployment' ? written.deployment : undefined;
}

/** The share of a need's calls that its busiest node gets, or 1 if the working nodes share them. */
function shareOf({ nodes, routing, keys }: Pool): number {
  if (routing === 'cache') return 1 / nodes.length;
  return keys ? hottestShare(keys, nodes.length) : 1;
}
