import { componentAt, hasWorkingSite } from '../graph.ts';
import type { Route } from '../stores.ts';
import { type Incident, lastingIncident, type PauseTimes, type Plan, waiting } from './incident.ts';
import type { Scope } from './scope.ts';
import { Stepper } from './stepper.ts';

/** A stepper that follows a run, in which faults come and go, and in which the pauses of deployments may be measured. */
export class LiveStepper extends Stepper {
  /** The routes that had replaced stores when the latest fault began. */
  private exposed: ReadonlyMap<number, Route> = new Map();

  constructor(
    scope: Scope,
    private readonly pauseTimes: PauseTimes,
  ) {
    // A protocol that tolerates the outage of another shows that by answering.
    super(scope, lastingIncident({}), waiting, pauseTimes, () => false);
  }

  /** Replaces the faults that are in effect. Call `settle` afterwards. */
  setIncident(incident: Incident, plan: Plan): void {
    const { state } = this;
    const before = state.incident;
    for (const [store, routes] of this.plan) for (const route of routes) if (!plan.get(store)?.includes(route)) this.timers.cancel(route);
    this.plan = plan;
    this.setFaults(incident);
    const isOut = (node: number): boolean => this.repairs.has(node) || incident.unreachable.has(node);
    // A node that has returned can cause another failover.
    for (const missed of this.log.missed.values()) for (const node of missed) if (!isOut(node)) missed.delete(node);
    const losesNodes = (['nodes', 'domains', 'unreachable'] as const).some((list) =>
      [...incident[list].keys()].some((each) => !before[list].has(each)),
    );
    if (losesNodes) this.exposed = new Map(state.moved);
    for (const component of state.scope.components) {
      if (this.isNewlyHit(component, before)) this.inject(component);
      else if (losesNodes) this.chooseLeaders(component);
    }
  }

  /** Call `settle` afterwards. */
  endPause(component: number): void {
    this.state.pauses.delete(component);
    this.timers.cancel(component);
  }

  /** The stores whose replacement has begun, and ends before this time. */
  listLeaving(before: number): number[] {
    const endsInTime = (route: Route): boolean => (this.timers.startOf(route) ?? Infinity) + route.time < before;
    return [...this.plan].flatMap(([store, routes]) => (routes.some(endsInTime) ? store : []));
  }

  /** A copy, for a side of a partition on which no operator acts. */
  fork(): LiveStepper {
    const { state } = this;
    const copy = new LiveStepper(state.scope, this.pauseTimes);
    copy.setFaults(state.incident);
    copy.state.now = state.now;
    copy.state.congested = state.congested;
    copy.state.observed = state.observed;
    copy.timers.copyFrom(this.timers);
    for (const node of state.stoppedNodes) copy.state.stoppedNodes.add(node);
    for (const component of state.stopped) copy.state.stopped.add(component);
    for (const item of state.expiredGraces) copy.state.expiredGraces.add(item);
    for (const [component, pause] of state.pauses) copy.state.pauses.set(component, pause);
    for (const [component, needs] of state.leaderNeeds) copy.state.leaderNeeds.set(component, needs);
    for (const [among, parts] of state.active) copy.state.active.set(among, parts);
    for (const [store, route] of state.moved) copy.state.moved.set(store, route);
    for (const [deployment, nodes] of this.log.missed) copy.log.missed.set(deployment, new Set(nodes));
    return copy;
  }

  /** A later fault can take the replacement of a store away too. */
  protected override openRoutes(store: number): readonly Route[] | null {
    const taken = this.state.moved.get(store);
    if (taken === undefined || taken !== this.exposed.get(store)) return super.openRoutes(store);
    return (this.plan.get(store) ?? []).filter((route) => route !== taken);
  }

  private isNewlyHit(component: number, before: Incident): boolean {
    const { incident, scope } = this.state;
    const isDown = ({ components, destroyed }: Incident): boolean => components.has(component) || destroyed.has(component);
    const works = (site: readonly number[], { domains }: Incident): boolean => hasWorkingSite([site], [...domains.keys()]);
    const { sites = [] } = componentAt(scope.graph, component);
    return (isDown(incident) && !isDown(before)) || sites.some((site) => works(site, before) && !works(site, incident));
  }
}
