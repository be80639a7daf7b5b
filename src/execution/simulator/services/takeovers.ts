import type { Condition, ServiceGraph, Threshold } from '../../../analysis/services/graph.ts';
import { activeParts, hasWorkingSite, neededBy, rewritten, withConditions } from '../../../analysis/services/graph.ts';
import type { Route } from '../../../analysis/services/stores.ts';
import { needOn, reliedOnBy } from '../../../analysis/services/stores.ts';
import { type Scope, wholeScopeOf } from '../../../analysis/services/timeline/scope.ts';
import { Timers } from '../../../analysis/services/timeline/timers.ts';
import { always, never } from '../../../analysis/services/what-if-map.ts';

/** The components whose state decides the downtime of a service in a run. */
export function measuredFor(graph: ServiceGraph, service: number): number[] {
  return graph.copies ? [...reliedOnBy(graph, [service], false)] : neededBy(graph, service, false);
}

/** What a run shows at one time. */
export interface Observation {
  readonly time: number;
  /** Whether enough nodes are up for a condition, and whether it really serves. */
  isIntact(condition: Condition): boolean;
  serves(condition: Condition): boolean;
}

/** Plays the operators and health checks of a run: it switches `failover(…)` needs, promotes standbys and restores backups. */
export class Takeovers {
  /** What has replaced each store. There is no way back, because the original lacks the newer writes. */
  private readonly replaced = new Map<number, Route>();
  private readonly expiredGraces = new Set<Threshold>();
  /** For each `failover(…)`, the parts that may be the active one. */
  private readonly active = new Map<Condition, readonly Condition[]>();
  private readonly timers = new Timers();
  private readonly scope: Scope;
  /** When each external service ends its failover, and which domains were down before. */
  private readonly pausedUntil = new Map<number, number>();
  private domains: readonly number[] = [];
  private readonly isIdle: boolean;

  /** @param mostLoss routes that lose more ns of writes aren't taken. */
  constructor(
    private readonly graph: ServiceGraph,
    private readonly mostLoss: number,
  ) {
    this.scope = wholeScopeOf(graph);
    for (const each of this.scope.switches) this.active.set(each, activeParts(each));
    this.isIdle = !graph.copies && this.active.size + this.scope.graces.length === 0 && !graph.components.some(({ sites }) => sites);
  }

  /** The first time after `time` at which something ends. */
  nextAfter(time: number): number {
    return Math.min(this.timers.nextAfter(time), ...[...this.pausedUntil.values()].filter((end) => end > time));
  }

  /** The external services that are failing over. */
  pausedAt(time: number): number[] {
    return [...this.pausedUntil].flatMap(([component, end]) => (time < end ? component : []));
  }

  /** Call it when the outages change. */
  setDomains(time: number, domains: readonly number[]): void {
    for (const [component, { sites, failover }] of this.graph.components.entries()) {
      const losesSite = sites?.some((site) => hasWorkingSite([site], this.domains) && !hasWorkingSite([site], domains));
      if (failover && losesSite && hasWorkingSite(sites, domains)) this.pausedUntil.set(component, time + failover);
    }
    this.domains = domains;
  }

  /** A graph with the same conditions, as it is now. A switch only interrupts, so what has stopped is decided without them. */
  current(graph: ServiceGraph, withSwitches: boolean): ServiceGraph {
    if (this.isIdle) return graph;
    const { components } = withConditions(graph, (condition) => this.inUse(condition, withSwitches));
    return {
      ...graph,
      components: components.map((each) => (hasWorkingSite(each.sites, this.domains) ? each : { ...each, needs: [never] })),
    };
  }

  /** Returns whether anything has taken over, so that the caller has to look again. */
  advance(seen: Observation): boolean {
    const { stores, switches, graces } = this.scope;
    const changes = [
      ...[...stores.keys()].map((store) => this.recover(store, seen)),
      ...switches.map((each) => this.switchOver(each, seen)),
      ...graces.map((each) => this.useUpGrace(each, seen)),
    ];
    return changes.includes(true);
  }

  private inUse(whole: Condition, withSwitches: boolean): Condition {
    return rewritten(whole, (condition) => {
      const route = this.replaced.get(this.scope.storeOfNeed.get(condition) ?? -1);
      if (route) return route.restore ? always : needOn(this.graph, route.host, condition);
      if (condition.kind === 'atleast' && condition.grace !== undefined && !this.expiredGraces.has(condition)) return always;
      const parts = withSwitches ? this.active.get(condition) : undefined;
      return parts && { kind: 'atleast', count: parts.length, of: parts.map((part) => this.inUse(part, true)) };
    });
  }

  private switchOver(among: Threshold, seen: Observation): boolean {
    const active = this.active.get(among) ?? [];
    const serving = among.of.filter((part) => seen.serves(this.inUse(part, true)));
    const isBroken = active.some((part) => !serving.includes(part));
    const isDue = this.timers.isDue(among, isBroken, among.failover?.after ?? 0, seen.time);
    // Going back to a part that has returned interrupts nothing.
    const next = activeParts({ ...among, of: serving });
    const isSame = next.length === active.length && next.every((part) => active.includes(part));
    if (isSame || next.length === 0 || (isBroken && !isDue)) return false;
    this.active.set(among, next);
    return true;
  }

  private useUpGrace(item: Threshold, seen: Observation): boolean {
    const isMissing = !item.of.every((part) => seen.serves(this.inUse(part, true)));
    const isExpired = this.timers.isDue(item, isMissing, item.grace ?? 0, seen.time);
    if (isExpired === this.expiredGraces.has(item)) return false;
    if (isExpired) this.expiredGraces.add(item);
    else this.expiredGraces.delete(item);
    return true;
  }

  private recover(store: number, seen: Observation): boolean {
    const { needs = [], routes = [] } = this.scope.stores.get(store) ?? {};
    const isMissing = (condition: Condition): boolean => !seen.isIntact(this.inUse(condition, false));
    const lacked = needs.filter(({ need, line }) => isMissing(need) && isMissing(line)).map(({ need }) => need);
    const [done] = routes.filter((route) => {
      const isWanted = lacked.length > 0 && route.loss <= this.mostLoss && route !== this.replaced.get(store);
      return this.timers.isDue(route, isWanted && this.canTake(route, lacked, seen), route.time, seen.time);
    });
    if (done) this.replaced.set(store, done);
    return done !== undefined;
  }

  private canTake({ restore, host }: Route, lacked: readonly Condition[], seen: Observation): boolean {
    if (restore === null)
      return lacked.map((need) => needOn(this.graph, host, need)).some((source) => seen.serves(source) && seen.isIntact(source));
    const hasPlaces = [restore.sites, restore.targets].every((sites) => hasWorkingSite(sites, this.domains));
    return hasPlaces && restore.needs.every((each) => seen.serves(this.inUse(each, true)));
  }
}
