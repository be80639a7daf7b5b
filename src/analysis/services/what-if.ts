import { WeakMemo } from '../../base/memo.ts';
import { strongComponents } from '../../base/strong-components.ts';
import { anyRate } from '../../base/traffic.ts';
import { marked } from '../../theory/node-marks.ts';
import type { DuctedGraph } from '../../theory/paths/ducted-graph.ts';
import { markLive } from '../../theory/paths/ducted-graph.ts';
import { listSides } from '../../theory/paths/sides.ts';
import {
  activeParts,
  type Condition,
  componentAt,
  componentsIn,
  directNeedsOf,
  type Failures,
  hasWorkingSite,
  isMet,
  isUseOf,
  leaderNeedsOf,
  leavesOf,
  type ServiceGraph,
  switchesOf,
  type Threshold,
} from './graph.ts';
import { RestartRules } from './restarts.ts';
import { listStranded } from './stranded.ts';
import { findShift, isPool, type PoolCondition, ratesOf, type Shift, utilizationOf } from './traffic/pools.ts';

/** Why one component is down. */
export type Reason =
  /** It is one of the failures. */
  | { readonly kind: 'failed' }
  /** It needs `component`, which is down. `among` is set if that is one of several alternatives, of which too few are left. */
  | { readonly kind: 'needs'; readonly component: number; readonly among: Shortfall | null }
  /** Too few of these nodes are left. With `isWeighted`, the numbers are weights. */
  | ({ readonly kind: 'nodes'; readonly nodes: readonly number[]; readonly isWeighted: boolean; readonly load?: Load } & Shortfall);

/** The rate that nodes must serve, and the capacity of those that are left, per second. */
export interface Load {
  readonly rate: number;
  readonly capacity: number;
  /** If requests cause the load: the utilization without faults, and whether the rates are those of the busiest node. */
  readonly usual?: number;
  readonly isOfBusiest?: boolean;
  readonly shift?: Shift | undefined;
}

export interface Shortfall {
  readonly needed: number;
  readonly left: number;
  readonly total: number;
}

export interface Link {
  readonly component: number;
  readonly reason: Reason;
}

export interface ComponentState {
  readonly name: string;
  /** `degraded`: it is up, but something that it or one of its needs prefers is down. */
  readonly state: 'up' | 'degraded' | 'down';
  /** From this component to the root cause. Empty if it is up. */
  readonly chain: readonly Link[];
  /** How long it pauses while failovers run, in ns (99th percentile). It is 0 if it doesn't pause, or if it is down. */
  readonly pause: number;
  /** Whether it is up again once everything has been repaired, without a person stepping in. */
  readonly comesBack: boolean;
  /** If it doesn't come back: components of which each waits for the next one, and the last for the first. */
  readonly cycle: readonly number[];
}

/**
 * The state of every component, by its index in the graph, while these failures last.
 * @param pauseOf how long these failures pause a deployment, in ns. It gets the index of the deployment in the system.
 */
export function statesAfter(graph: ServiceGraph, failures: Failures, pauseOf: (deployment: number) => number): ComponentState[] {
  const outage = new Outage(graph, failures);
  const pauses = outage.pauses(pauseOf);
  const degraded = outage.degraded();
  return graph.components.map(({ name }, index) => ({
    name,
    state: !outage.isUp(index) ? 'down' : degraded.has(index) ? 'degraded' : 'up',
    chain: outage.isUp(index) ? (degraded.get(index) ?? []) : outage.chainOf(index),
    pause: pauses[index] as number,
    comesBack: outage.comesBack(index),
    cycle: outage.cycleOf(index),
  }));
}

/** Only the largest sides of a split network are tried. */
const maxSides = 50;

/** Its `hosts` pass nothing on for anybody. */
export interface SplitNetwork extends DuctedGraph {
  /** All nodes but the routers. Absent if every node forwards. */
  readonly allHosts?: DuctedGraph['hosts'];
}

/**
 * As `statesAfter`, on a network that the failures may split. A component then works if it does on one of the sides, without the nodes
 * that can't reach their own needs.
 */
export function statesAcross(
  graph: ServiceGraph,
  network: SplitNetwork | null,
  failures: Failures,
  pauseOf: (deployment: number) => number,
): ComponentState[] {
  const whole = statesAfter(graph, failures, pauseOf);
  if (network === null) return whole;
  const gone = [...(failures.nodes ?? []), ...(failures.domains ?? []).flatMap((domain) => graph.domains[domain]?.nodes ?? [])];
  const live = markLive(network, gone, failures.domains ?? []);
  const sides = listSides(network, live, [...graph.nodes.keys()]);
  const reach = { links: { ...network, hosts: network.allHosts }, idle: network.hosts, live };
  const stranded = network.allHosts ? listStranded(graph, reach, new Outage(graph, failures)) : [];
  if (sides.length <= 1 && stranded.length === 0) return whole;
  const seen = sides
    .map((side) => side.filter((node) => !stranded.includes(node)))
    .sort((a, b) => b.length - a.length)
    .slice(0, maxSides)
    .map((side) => {
      const inside = new Set(side);
      return statesAfter(graph, { ...failures, nodes: [...graph.nodes.keys()].filter((node) => !inside.has(node)) }, pauseOf);
    });
  return whole.map((connected, index) => {
    const states = seen.map((all) => all[index] as ComponentState);
    const best = states.find(({ state }) => state === 'up') ?? states.find(({ state }) => state === 'degraded') ?? states[0];
    return connected.state === 'down' || best === undefined
      ? connected
      : { ...best, comesBack: connected.comesBack, cycle: connected.cycle };
  });
}

/**
 * Whether a component can't start when everything is down: it waits for a cycle, or its needs can never be met. A node group is also
 * stuck if its nodes can't start.
 */
export function isStuckAtColdStart(graph: ServiceGraph, component: number): boolean {
  const outage = coldStartOf(graph);
  const { kind, startsAfter } = componentAt(graph, component);
  return !outage.comesBack(component) || (kind === 'group' && startsAfter.some((item) => !outage.holdsAfterRepair(item)));
}

/** The order in which components can start when everything is down, as stages whose members can start together. */
export function startOrder({ components, nodes }: ServiceGraph): number[][] {
  const started = new Set([-1]);
  const isReady = (condition: Condition): boolean =>
    isMet(
      condition,
      (node) => started.has(nodes[node]?.component ?? -1),
      (component) => started.has(component),
    );
  for (const stages: number[][] = []; ;) {
    const stage = components.flatMap(({ needs, startsAfter }, index) =>
      !started.has(index) && needs.every(isReady) && startsAfter.every(isReady) ? index : [],
    );
    if (stage.length === 0) return stages;
    for (const index of stage) started.add(index);
    stages.push(stage);
  }
}

const coldStarts = new WeakMemo<ServiceGraph, Outage>();

/** The outage of everything. */
export function coldStartOf(graph: ServiceGraph): Outage {
  return coldStarts.get(graph, () => new Outage(graph, { nodes: [...graph.nodes.keys()], components: [...graph.components.keys()] }));
}

/** What a fault model can take down. */
export interface PossibleFailures {
  readonly domains: readonly number[];
  canFail(condition: Condition): boolean;
}

/** The positions of the parts that meet a threshold soonest, in the order of their times. Null if all of them aren't enough. */
export function soonestParts({ count, weights }: Threshold, times: readonly number[]): number[] | null {
  const timeAt = (at: number): number => times[at] as number;
  const taken: number[] = [];
  let missing = count;
  for (const at of [...times.keys()].sort((a, b) => Number(timeAt(a) > timeAt(b)) - Number(timeAt(a) < timeAt(b)))) {
    if (missing > 0) taken.push(at);
    missing -= weights?.[at] ?? 1;
  }
  return missing > 0 ? null : taken;
}

function timeToMeet(threshold: Threshold, times: readonly number[]): number {
  return times[soonestParts(threshold, times)?.at(-1) ?? -1] ?? 0;
}

const orders = new WeakMemo<ServiceGraph, readonly number[]>();

/** All components, each after those that it needs, as far as cycles allow. */
export function neededFirst(graph: ServiceGraph): readonly number[] {
  return orders.get(graph, () => {
    const direct = directNeedsOf(graph);
    return [...strongComponents(direct.keys(), (component) => direct[component] ?? [])].flatMap((cycle) => cycle.reverse());
  });
}

const servingOrders = new WeakMemo<ServiceGraph, readonly (readonly number[])[]>();

/** The cycles of components, each after those that it or a leader in it needs. */
function servingOrder(graph: ServiceGraph): readonly (readonly number[])[] {
  return servingOrders.get(graph, () => {
    const direct = directNeedsOf(graph);
    const ofLeaders = (component: number): number[] => componentsIn(graph, leaderNeedsOf(componentAt(graph, component)));
    return [...strongComponents(direct.keys(), (component) => [...(direct[component] ?? []), ...ofLeaders(component)])];
  });
}

/**
 * One set of failures and its consequences. What keeps working is the greatest fixed point: components whose needs aren't met are
 * removed until none is left to remove. What comes back after the repair is the least fixed point above it.
 */
export class Outage {
  private readonly failedNodes: Uint8Array;
  private readonly failed: ReadonlySet<number>;
  private readonly failedDomains: readonly number[];
  /** The step at which each component went down, or Infinity. A reason names only earlier steps, so chains have no cycles. */
  private readonly downAt: number[];
  /** Chains share their ends, so each component is explained once. */
  private readonly links: (Link | undefined)[];
  private isBack: ((condition: Condition) => boolean) | undefined;

  constructor(
    private readonly graph: ServiceGraph,
    { nodes = [], domains = [], components = [] }: Failures,
  ) {
    this.failedNodes = new Uint8Array(graph.nodes.length);
    for (const node of nodes) this.failedNodes[node] = 1;
    for (const domain of domains) for (const node of graph.domains[domain]?.nodes ?? []) this.failedNodes[node] = 1;
    this.failedDomains = domains;
    const homeless =
      domains.length === 0 ? [] : [...graph.components.keys()].filter((index) => !hasWorkingSite(componentAt(graph, index).sites, domains));
    this.failed = new Set([...components, ...homeless]);
    this.links = new Array(graph.components.length);
    this.downAt = graph.components.map((_, index) => (this.failed.has(index) ? 0 : Number.POSITIVE_INFINITY));
    const order = neededFirst(graph);
    for (let step = 1, before = 0; step !== before;) {
      before = step;
      for (const index of order) {
        if (this.isUp(index) && !componentAt(graph, index).needs.every(this.holds)) this.downAt[index] = step++;
      }
    }
  }

  readonly isUp = (component: number): boolean => component < 0 || this.downAt[component] === Number.POSITIVE_INFINITY;

  readonly isNodeUp = (node: number): boolean => this.failedNodes[node] === 0 && this.isUp(this.groupOf(node));

  readonly holds = (condition: Condition): boolean => isMet(condition, this.isNodeUp, this.isUp);

  private groupOf(node: number): number {
    return this.graph.nodes[node]?.component ?? -1;
  }

  /** From a component that is down to the root cause. */
  chainOf(first: number): Link[] {
    const chain: Link[] = [];
    for (let component = first; component >= 0;) {
      const link = this.links[component] ?? this.explain(component);
      chain.push(link);
      component = link.reason.kind === 'needs' ? link.reason.component : -1;
    }
    return chain;
  }

  private explain(component: number): Link {
    const step = this.downAt[component] as number;
    const { needs } = componentAt(this.graph, component);
    const wasUp = (other: number): boolean => other < 0 || (this.downAt[other] as number) >= step;
    const reason: Reason = this.failed.has(component)
      ? { kind: 'failed' }
      : this.reasonOf({ kind: 'atleast', count: needs.length, of: needs }, wasUp);
    const link = { component, reason };
    this.links[component] = link;
    return link;
  }

  /** Explains a condition that doesn't hold. */
  private reasonOf(condition: Condition, isUp: (component: number) => boolean): Reason {
    if (condition.kind === 'component') return { kind: 'needs', component: condition.component, among: null };
    const { count, of, weights } = condition.kind === 'node' ? { count: 1, of: [condition], weights: undefined } : condition;
    const isAlive = (node: number): boolean => this.failedNodes[node] === 0;
    const holds = (part: Condition): boolean => isMet(part, (node) => isAlive(node) && isUp(this.groupOf(node)), isUp);
    const weightOf = (test: (part: Condition) => boolean): number =>
      of.reduce((sum, part, at) => (test(part) ? sum + (weights?.[at] ?? 1) : sum), 0);
    const lacking = of.filter((part) => !holds(part));
    const shortfall = { needed: count, left: weightOf(holds), total: weightOf(() => true) };
    if (isPool(condition) && !lacking.includes(of[0] as Condition)) return this.overloadOf(condition, holds);
    // Of several lost alternatives, the one that lacks the fewest needs is the easiest to save.
    const unmet = (part: Condition): number =>
      part.kind === 'component' ? componentAt(this.graph, part.component).needs.filter((need) => !holds(need)).length : 1;
    const [nearest] = count < shortfall.total ? lacking.toSorted((a, b) => Math.max(1, unmet(a)) - Math.max(1, unmet(b))) : lacking;
    // A lack of capacity, or the last resort of a failover, explains more than the item that it was meant to replace.
    const overloaded = count === 1 ? lacking.find((part) => part.kind === 'atleast' && part.rate !== undefined) : undefined;
    const first = condition.kind === 'atleast' && condition.failover ? lacking.at(-1) : (overloaded ?? nearest);
    const rate = condition.kind === 'atleast' ? condition.rate : undefined;
    const isOneGroup = new Set(of.map((part) => (part.kind === 'node' ? this.graph.nodes[part.node]?.group : null))).size === 1;
    const isOverNodes = of.every(({ kind }) => kind === 'node') && (count !== shortfall.total || isOneGroup || rate !== undefined);
    if (first !== undefined && !isOverNodes) {
      const reason = this.reasonOf(first, isUp);
      return reason.kind === 'needs' && count !== shortfall.total ? { ...reason, among: shortfall } : reason;
    }
    const { nodes } = leavesOf(of);
    const left = weightOf((part) => isMet(part, isAlive, isUp));
    const capacity = nodes.reduce((sum, node) => sum + (isAlive(node) ? (this.graph.nodes[node]?.capacity ?? 0) : 0), 0);
    const load = rate !== undefined && rate > anyRate && { load: { rate, capacity } };
    const isWeighted = weights?.some((weight) => weight !== 1) ?? false;
    if (left < count) return { kind: 'nodes', nodes, isWeighted, ...shortfall, left, ...load };
    const groups = nodes.map((node) => this.groupOf(node));
    // Nodes with needs of their own fail one by one, so their number matters.
    const areAlternatives = !isWeighted && count < shortfall.total && new Set(groups).size === nodes.length;
    return { kind: 'needs', component: groups.find((group) => !isUp(group)) as number, among: areAlternatives ? shortfall : null };
  }

  /** With a share for each node, only the busiest counts. */
  private overloadOf(need: PoolCondition, holds: (condition: Condition) => boolean): Reason {
    const { graph } = this;
    const { nodes } = need.pool;
    const working = nodes.filter((node) => holds({ kind: 'node', node }));
    const rates = ratesOf(need, holds, working.length);
    const capacities = working.map((node) => graph.nodes[node]?.capacity ?? 0);
    const isOfBusiest = rates.pinned > 0 && nodes.length > 1 && working.length > 0;
    const capacity = isOfBusiest ? Math.min(...capacities) : capacities.reduce((sum, each) => sum + each, 0);
    const usual = utilizationOf(
      graph,
      nodes,
      ratesOf(need, () => true),
    );
    const load = { rate: capacity * utilizationOf(graph, working, rates), capacity, usual, isOfBusiest, shift: findShift(need, holds) };
    return { kind: 'nodes', nodes: [...nodes], isWeighted: false, needed: nodes.length, left: working.length, total: nodes.length, load };
  }

  /** The components that are up but degraded, with the chain to the cause. */
  degraded(): Map<number, Link[]> {
    const chains = new Map<number, Link[]>();
    if (this.graph.components.every(({ prefers }) => prefers.length === 0)) return chains;
    const holdsFully = (condition: Condition): boolean =>
      isMet(condition, this.isNodeUp, (other) => this.isUp(other) && !chains.has(other));
    for (let before = -1; before !== chains.size;) {
      before = chains.size;
      for (const component of neededFirst(this.graph)) {
        if (!this.isUp(component) || chains.has(component)) continue;
        const { needs, prefers } = componentAt(this.graph, component);
        const lacking = [...prefers, ...needs].find((condition) => !holdsFully(condition));
        if (lacking === undefined) continue;
        const reason = this.reasonOf(lacking, (other) => this.isUp(other) && !chains.has(other));
        const rest = reason.kind === 'needs' ? (chains.get(reason.component) ?? this.chainOf(reason.component)) : [];
        chains.set(component, [{ component, reason }, ...rest]);
      }
    }
    return chains;
  }

  /** The pause that a component has of its own accord. */
  ownPause(component: number, pauseOf: (deployment: number) => number, failedDomains: readonly number[] = this.failedDomains): number {
    const { kind, index, sites, failover = 0 } = componentAt(this.graph, component);
    if (!this.isUp(component)) return 0;
    if (kind === 'deployment') return pauseOf(index);
    return sites?.some((site) => !hasWorkingSite([site], failedDomains)) ? failover : 0;
  }

  /**
   * The pause of each component. Failovers run side by side, except that a deployment can't fail over while a need of it pauses.
   * @param possible further failures. The result is then an upper bound for all of their combinations that a component survives.
   */
  pauses(pauseOf: (deployment: number) => number, possible?: PossibleFailures): number[] {
    const { graph } = this;
    const pauses = graph.components.map(() => 0);
    const own = graph.components.map((_, at) => this.ownPause(at, pauseOf, possible?.domains));
    if (own.every((time) => time === 0) && switchesOf(graph).length === 0) return pauses;
    const waitFor = (condition: Condition): number => {
      if (condition.kind === 'component') return this.isUp(condition.component) ? (pauses[condition.component] as number) : Infinity;
      if (condition.kind === 'node') return this.isNodeUp(condition.node) ? (pauses[this.groupOf(condition.node)] ?? 0) : Infinity;
      const waits = condition.of.map(waitFor);
      const { failover, grace } = condition;
      if (grace !== undefined) return Math.max(0, (waits[0] ?? 0) - grace);
      if (!failover && waits.every((wait) => wait === 0)) return 0;
      const isChoice = failover !== undefined || condition.count !== waits.length;
      const sure =
        possible && isChoice ? condition.of.map((part, at) => (possible.canFail(part) ? Infinity : (waits[at] as number))) : waits;
      const slowest = waits.reduce((most, wait) => (wait < Infinity ? Math.max(most, wait) : most), 0);
      const soonest = this.holds(condition) ? Math.min(timeToMeet(condition, sure), slowest) : Infinity;
      if (!failover) return soonest;
      const withoutSwitch = sure.slice(0, activeParts(condition).length).reduce((most, wait) => Math.max(most, wait));
      return Math.min(withoutSwitch, Math.max(failover.after, soonest));
    };
    const finite = (wait: number): number => (wait < Infinity ? wait : 0);
    const waitsOf = (component: number): number => {
      const each = componentAt(graph, component);
      // The failover of a used deployment is a part of the user's own, but the time for which it waits for its needs isn't.
      const ofUsed = each.uses.map((used) => (this.isUp(used) ? (pauses[used] as number) - (own[used] as number) : 0));
      const lines = [...each.needs.filter((need) => !isUseOf(each.uses, need)), ...leaderNeedsOf(each)];
      return Math.max(0, ...ofUsed, ...lines.map((need) => finite(waitFor(need))));
    };
    for (const cycle of servingOrder(graph)) {
      const members = cycle.filter(this.isUp);
      // The parts of a cycle wait for each other, and so for the longest pause that reaches any of them.
      const outside = members.length > 1 ? Math.max(...members.map(waitsOf)) + Math.max(...members.map((each) => own[each] as number)) : 0;
      for (const component of members) pauses[component] = outside || (own[component] as number) + waitsOf(component);
    }
    return pauses;
  }

  comesBack(component: number): boolean {
    return this.isUp(component) || this.holdsAfterRepair({ kind: 'component', component });
  }

  holdsAfterRepair(condition: Condition): boolean {
    this.isBack ??= this.repair();
    return this.isBack(condition);
  }

  private repair(): (condition: Condition) => boolean {
    const down = neededFirst(this.graph).filter((component) => !this.isUp(component));
    const rules = new RestartRules(this.graph, marked(this.failedNodes), down);
    return rules.holdsIn(rules.afterRepair(rules.allStopped(), new Set()));
  }

  /** The cycle for which a component waits after the repair. Empty if it comes back, or if its needs can never be met. */
  cycleOf(first: number): number[] {
    const path = this.waitsOf(first);
    return path.slice(path.indexOf(path.at(-1) ?? -1), -1);
  }

  /** From a component to its cycle and once around it, so that the last entry repeats an earlier one. Empty without a cycle. */
  waitsOf(first: number): number[] {
    if (this.comesBack(first)) return [];
    const blockers = (condition: Condition): number[] => {
      if (this.holdsAfterRepair(condition)) return [];
      if (condition.kind === 'atleast') return condition.of.flatMap(blockers);
      return [condition.kind === 'node' ? this.groupOf(condition.node) : condition.component];
    };
    const path: number[] = [];
    for (let at: number | undefined = first; at !== undefined;) {
      if (path.includes(at)) return [...path, at];
      path.push(at);
      const { needs, startsAfter } = componentAt(this.graph, at);
      [at] = [...needs, ...startsAfter].flatMap(blockers);
    }
    return [];
  }
}
