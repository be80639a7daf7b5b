import { getOrInsert } from '../../../base/get-or-insert.ts';
import type { Slowness } from '../../../base/traffic.ts';
import {
  activeParts,
  type Component,
  type Condition,
  componentAt,
  type Detours,
  isUseOf,
  leavesOf,
  type Restore,
  type ServiceGraph,
  type Threshold,
} from '../graph.ts';
import { needOn, type Route, storesServing } from '../stores.ts';
import type { Incident } from './incident.ts';
import type { Scope } from './scope.ts';

/** A failover, or the election after an outage. */
export interface PendingPause {
  readonly kind: 'failover' | 'restart';
  readonly length: number;
}

/** What a run has measured at one moment. */
export interface Observation {
  /** The deployments that don't answer. */
  readonly silent: ReadonlySet<number>;
  /** The needs of those that do, whatever their nodes say. */
  readonly met: ReadonlySet<Condition>;
}

/** What is up, but answers too late. It keeps its load, and nothing stops or is replaced because of it. */
export interface Congested {
  /** The nodes that get more than they can serve, or whose backlog outlasts the timeout. */
  readonly jammed: ReadonlySet<number>;
  /** The components whose requests run into such nodes, or mostly take longer than their timeout. */
  readonly timingOut: ReadonlySet<number>;
}

export const uncongested: Congested = { jammed: new Set(), timingOut: new Set() };

/** Everything that a timeline remembers from one moment to the next. What works at a moment follows from it, through a `View`. */
export class State {
  now = 0;
  /** What has stopped and not started again. */
  readonly stoppedNodes = new Set<number>();
  readonly stopped = new Set<number>();
  /** The pauses that components have yet to finish. */
  readonly pauses = new Map<number, PendingPause>();
  /** The `leader needs` that count, because a member that has them may lead. */
  readonly leaderNeeds = new Map<number, readonly Condition[]>();
  /** The parts that a `failover(…)` has switched to. */
  readonly active = new Map<Threshold, readonly Condition[]>();
  readonly expiredGraces = new Set<Threshold>();
  /** The route that has replaced each store. There is no way back, because the original lacks the newer writes. */
  readonly moved = new Map<number, Route>();
  congested: Congested = uncongested;
  /** Null unless the timeline follows a run. */
  observed: Observation | null = null;

  /** @param isTolerated whether a deployment rides out the outages of one that it uses. */
  constructor(
    readonly scope: Scope,
    public incident: Incident,
    readonly isTolerated: (user: number, used: number) => boolean,
  ) {}

  isReachable(node: number): boolean {
    return (this.incident.unreachable.get(node) ?? 0) <= this.now;
  }

  get detours(): Detours | undefined {
    return this.incident.routes?.find(({ until }) => this.now < until)?.detours;
  }

  /** All that requests depend on, besides detours and what lacks a need. Null once anything has been switched, replaced or slowed. */
  describeRoutes(): string | null {
    const { incident, leaderNeeds, observed } = this;
    if (this.active.size + this.moved.size + this.expiredGraces.size + leaderNeeds.size > 0 || observed || incident.slowness) return null;
    const unreachable = [...incident.unreachable.keys()].filter((node) => !this.isReachable(node));
    const refusing = [...incident.nodes.keys()].filter((node) => this.scope.graph.nodes[node]?.refuses);
    return `${[...this.stoppedNodes]}|${unreachable}|${refusing}|${[...this.stopped]}|${[...this.pauses].map(([each, { kind }]) => `${each}${kind}`)}`;
  }

  /** How many times as long a node takes now, or the external service with this name. */
  findSlowdown(target: number | string): number {
    const isHit = ({ nodes, externals, heals }: Slowness): boolean =>
      this.now < (heals ?? Infinity) && (typeof target === 'number' ? nodes.includes(target) : externals.includes(target));
    return this.incident.slowness?.find(isHit)?.factor ?? 1;
  }

  /** The rate that promotions have added to a store. */
  addedLoadOn(standby: number, loads: Scope['loads'] = this.scope.loads): number {
    let sum = 0;
    for (const [store, { host }] of this.moved) if (host === standby && store !== standby) sum += loads.get(store) ?? 0;
    return sum;
  }
}

/**
 * How much a view asks of a component. `running`: it hasn't stopped. `reachable`: its needs also answer, so at most a failover is
 * missing. `flowing`: requests get through. `serving`: they are also answered in time.
 */
export type Level = 'running' | 'reachable' | 'flowing' | 'serving';

const noComponents: ReadonlySet<number> = new Set();

/** What works in a state, at one level. It is the greatest fixed point, so a cycle works unless something outside it is missing. */
export class View {
  /** The components that lack a need, or have stopped. */
  readonly lacking: Set<number>;
  private readonly congested: Congested;
  private readonly countsPauses: boolean;
  private readonly asked: Restore[] = [];
  /** Many needs share a guard. */
  private guards: Map<Condition, boolean> | undefined;

  /** @param unpaused components whose own pauses don't count. */
  constructor(
    private readonly state: State,
    private readonly level: Level,
    private readonly unpaused: ReadonlySet<number> = noComponents,
  ) {
    this.congested = level === 'serving' ? state.congested : uncongested;
    this.countsPauses = level === 'serving' || level === 'flowing';
    const lacking = new Set(state.stopped);
    this.lacking = lacking;
    for (let before = -1; before < lacking.size;) {
      before = lacking.size;
      for (const component of state.scope.components) {
        if (lacking.has(component) || this.hasNeeds(component)) continue;
        lacking.add(component);
        this.guards?.clear();
      }
    }
  }

  isUp(component: number): boolean {
    if (this.lacking.has(component) || this.congested.timingOut.has(component)) return false;
    if (!this.countsPauses || this.unpaused.has(component)) return true;
    return !this.state.pauses.has(component) && !this.state.observed?.silent.has(component);
  }

  isNodeUp(node: number): boolean {
    const { state } = this;
    if (state.stoppedNodes.has(node) || (this.level !== 'running' && !state.isReachable(node))) return false;
    if (this.congested !== uncongested && this.congested.jammed.has(node)) return false;
    const group = state.scope.graph.nodes[node]?.component ?? -1;
    return group < 0 || this.isUp(group);
  }

  readonly holds = (condition: Condition): boolean => {
    const { moved, scope, observed } = this.state;
    if (observed?.met.has(condition) && !this.hasJam(condition)) return true;
    if (condition.kind === 'atleast' && condition.isGuard && this.asked.length === 0 && !scope.storeOfNeed.has(condition)) {
      this.guards ??= new Map();
      return getOrInsert(this.guards, condition, () => this.holdsInPlace(condition));
    }
    const route = moved.size === 0 ? undefined : moved.get(scope.storeOfNeed.get(condition) ?? -1);
    return route ? this.holdsAfter(route, condition) : this.holdsInPlace(condition);
  };

  /** Whether a need on a store would be met if a route replaced the store now. */
  wouldHold(store: number, route: Route, need: Condition): boolean {
    const { graph, loads } = this.state.scope;
    // A need for capacity names only the nodes of a deployment.
    if (!route.restore && componentAt(graph, route.host).kind === 'deployment' && !this.isUp(route.host)) return false;
    return this.holdsAfter(route, need, loads.get(store));
  }

  /** Whether a need of a deployment is met. The failover of a deployment that it uses is a part of its own. */
  holdsFor(user: number, need: Condition): boolean {
    const { state } = this;
    if (this.holds(need)) return true;
    if (this.level === 'running' || !isUseOf(componentAt(state.scope.graph, user).uses, need)) return false;
    const [first] = need.kind === 'atleast' ? need.of : [need];
    const used = first?.kind === 'component' ? first.component : -1;
    if (state.stopped.has(used) || state.moved.has(used)) return false;
    if (this.countsPauses && state.pauses.get(user)?.kind === 'restart') return false;
    return state.isTolerated(user, used) || (!this.lacking.has(used) && state.pauses.get(used)?.kind === 'failover');
  }

  /** Probes don't wait in the queues of requests, so their answers say nothing about jammed nodes. */
  private hasJam(condition: Condition): boolean {
    const { jammed } = this.congested;
    return jammed.size > 0 && leavesOf([condition]).nodes.some((node) => jammed.has(node));
  }

  private hasNeeds(index: number): boolean {
    const { needs, uses }: Component = componentAt(this.state.scope.graph, index);
    if (!needs.every(uses.length === 0 ? this.holds : (need) => this.holdsFor(index, need))) return false;
    // A leader that can't work still answers its peers, so it stops nothing for good.
    return this.level === 'running' || (this.state.leaderNeeds.get(index)?.every(this.holds) ?? true);
  }

  /** @param arriving the load of the store, if the state doesn't include it yet. */
  private holdsAfter({ host, restore, standbys }: Route, need: Condition, arriving: number = 0): boolean {
    const { graph, loads, storeOfNeed } = this.state.scope;
    const added = this.state.addedLoadOn(host) + arriving;
    if (restore && standbys.length === 0 && added === 0) return this.works(restore) && !exceedsAllNodes(need);
    const onHost = needOn(graph, host, need);
    // The store moves with the load at which this need asks for it, which may be below its heaviest.
    const relief = (own: number): number => Math.max(0, (loads.get(storeOfNeed.get(need) ?? host) ?? 0) - own);
    const rate = onHost.kind === 'atleast' && onHost.rate !== undefined ? (loads.get(host) ?? 0) + added - relief(onHost.rate) : null;
    if (restore) return this.works(restore) && fitsNewNodes(graph, onHost, rate);
    return rate === null ? this.holdsInPlace(onHost) : this.carries(onHost as Threshold, rate);
  }

  /** New nodes work while their own needs do, which can lead back to them. */
  private works(restore: Restore): boolean {
    if (this.asked.includes(restore)) return true;
    this.asked.push(restore);
    const isMet = restore.lastingNeeds.every(this.holds);
    this.asked.pop();
    return isMet;
  }

  private holdsInPlace(condition: Condition): boolean {
    if (condition.kind === 'node') return this.isNodeUp(condition.node);
    if (condition.kind === 'component') return this.isUp(condition.component);
    if (condition.grace !== undefined && !this.state.expiredGraces.has(condition)) return true;
    if (condition.failover && this.countsPauses) return this.isSwitchedOn(condition);
    const added = condition.rate === undefined ? 0 : this.addedLoadOf(condition);
    if (added > 0) return this.carries(condition, (condition.rate ?? 0) + added);
    let missing = condition.count;
    for (let at = 0; at < condition.of.length && missing > 0; at++) {
      if (this.holds(condition.of[at] as Condition)) missing -= condition.weights?.[at] ?? 1;
    }
    return missing <= 0;
  }

  /** Going back to a part that has returned interrupts nothing. */
  isSwitchedOn(among: Threshold): boolean {
    return activeParts(among).every(this.holds) || (this.state.active.get(among)?.every(this.holds) ?? false);
  }

  private addedLoadOf(need: Threshold): number {
    const { state } = this;
    return state.moved.size === 0 ? 0 : storesServing(state.scope.graph, need).reduce((sum, store) => sum + state.addedLoadOn(store), 0);
  }

  /** The capacity of the nodes of a need that are up, per second. */
  capacityOf({ of }: Threshold): number {
    const { nodes } = this.state.scope.graph;
    return of.reduce((sum, part) => (part.kind === 'node' && this.isNodeUp(part.node) ? sum + (nodes[part.node]?.capacity ?? 0) : sum), 0);
  }

  private carries(need: Threshold, rate: number): boolean {
    return this.capacityOf(need) >= rate * (1 - roundingError);
  }
}

/** New nodes are no larger than the old ones, so they cure no overload. */
function exceedsAllNodes(need: Condition): boolean {
  if (need.kind !== 'atleast' || need.rate === undefined) return false;
  return need.count > (need.weights?.reduce((sum, weight) => sum + weight, 0) ?? need.of.length);
}

/** A restored standby has as many nodes as it had. */
function fitsNewNodes({ nodes }: ServiceGraph, need: Condition, rate: number | null): boolean {
  if (need.kind !== 'atleast') return true;
  if (rate === null) return need.count <= need.of.length;
  return leavesOf([need]).nodes.reduce((sum, node) => sum + (nodes[node]?.capacity ?? 0), 0) >= rate * (1 - roundingError);
}

/** Sums of rates such as 1/min aren't exact. */
const roundingError = 1e-12;
