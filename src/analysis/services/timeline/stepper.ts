import { getOrInsert } from '../../../base/get-or-insert.ts';
import {
  activeParts,
  type Condition,
  componentAt,
  hasWorkingSite,
  isUseOf,
  leavesOf,
  type ServiceGraph,
  type Threshold,
} from '../graph.ts';
import type { Route } from '../stores.ts';
import type { Incident, PauseTimes, Plan } from './incident.ts';
import { listFaultEnds } from './incident.ts';
import { type Scope, type StoreLine, usedInCycle } from './scope.ts';
import { type Congested, type Level, type PendingPause, State, uncongested, View } from './state.ts';
import { Timers } from './timers.ts';

/** When something was in progress. */
export interface Period {
  readonly start: number;
  readonly end: number;
}

/** What has ended in a timeline, by the node, component, switch or store that it brought back. The latest of each counts. */
export class Log {
  readonly nodeStarts = new Map<number, number>();
  readonly starts = new Map<number, number>();
  readonly pauses = new Map<number, Period & Pick<PendingPause, 'kind'>>();
  /** `to` is null if the active part returned first. */
  readonly switches = new Map<Threshold, Period & { readonly to: Condition | null }>();
  readonly takeovers = new Map<number, Period>();
  /** The nodes that have been missing from each deployment and from those that it uses. */
  readonly missed = new Map<number, Set<number>>();
  /** The `grace(…)` items whose time has run out at some point. */
  readonly expired = new Set<Threshold>();
  /** The stores for which a route could have been taken, because some line lacked them. */
  readonly lackedStores = new Set<number>();
  /** Whether `PauseTimes.isCautious` made a difference. */
  hasDoubt = false;
  /** Whether `PauseTimes.skipsAbsentCalls` or `skipsCloseStorms` would make one. */
  hasAbsentCalls = false;
}

/** Says what is congested in a state, whatever was before. It gets the `flowing` view. */
export type JudgeLoad = (state: State, view: View) => Congested;

/** Moves a state from one event to the next, and applies at each the rules by which things stop, pause and come back. */
export class Stepper {
  readonly state: State;
  readonly log = new Log();
  private readonly graph: ServiceGraph;
  protected readonly timers = new Timers();
  /** When each stopped node is repaired. */
  protected readonly repairs = new Map<number, number>();
  private faultEnds: number[] = [];
  /** The deployments without a quorum. Any member that is up when it returns may lead. */
  private readonly leaderless = new Set<number>();
  /** The `failover(…)` items whose active part lacks more than capacity. */
  private readonly interrupted = new Set<Threshold>();
  /** The parts to which a jam has driven a switch. */
  private readonly refuges = new Set<Condition>();
  /** Whether anything has happened since the load was judged. */
  private isLoadStale = true;
  private readonly views = new Map<Level | ReadonlySet<number>, View>();

  constructor(
    private readonly scope: Scope,
    private incident: Incident,
    protected plan: Plan,
    private readonly times: PauseTimes,
    isTolerated: State['isTolerated'],
    private readonly judgeLoad: JudgeLoad | null = null,
  ) {
    this.graph = scope.graph;
    this.state = new State(scope, incident, isTolerated);
    this.setFaults(incident);
    for (const component of scope.components) this.inject(component);
  }

  protected setFaults(incident: Incident): void {
    const { nodes, domains } = incident;
    this.incident = incident;
    this.state.incident = incident;
    this.repairs.clear();
    this.faultEnds = listFaultEnds(incident);
    for (const [node, around] of this.scope.nodes) {
      const repair = around.reduce((latest, domain) => Math.max(latest, domains.get(domain) ?? -1), nodes.get(node) ?? -1);
      if (repair < 0) continue;
      this.repairs.set(node, repair);
      this.state.stoppedNodes.add(node);
    }
  }

  view(level: Level): View {
    if (level === 'serving' && this.state.congested === uncongested) return this.view('flowing');
    return getOrInsert(this.views, level, () => new View(this.state, level));
  }

  /** Applies the rules until nothing changes. The order breaks ties: what returns in time needs no switch, and uses up no grace. */
  settle(): void {
    do {
      this.views.clear();
      this.isLoadStale = true;
    } while (
      this.stop() ||
      this.interrupt() ||
      this.resume() ||
      this.reroute() ||
      (this.congest() && this.reroute()) ||
      this.expireGraces()
    );
    this.renewGraces();
  }

  private reroute(): boolean {
    return this.switchOver() || this.takeOver();
  }

  /** Congestion follows from the rest of the state, so a jam ends only if the traffic that would return fits. Returns whether it may differ. */
  private congest(): boolean {
    const { state, judgeLoad } = this;
    if (judgeLoad === null || !this.isLoadStale) return false;
    const before = state.congested;
    state.congested = judgeLoad(state, this.view('flowing'));
    this.isLoadStale = false;
    this.views.delete('serving');
    return state.congested !== before;
  }

  /** Returns false if nothing will happen any more. `drained` is when the next backlog is gone. */
  advance(drained: number = Infinity): boolean {
    const next = Math.min(this.nextEvent(), drained);
    if (next === Infinity) return false;
    this.state.now = next;
    return true;
  }

  nextEvent(): number {
    const { now } = this.state;
    return this.faultEnds.reduce((first, end) => (end > now ? Math.min(first, end) : first), this.timers.nextAfter(now));
  }

  /** What the disaster does to a component directly. */
  protected inject(component: number): void {
    const { incident } = this;
    const { sites, failover } = componentAt(this.graph, component);
    const failed = sites ? [...incident.domains.keys()] : [];
    if (incident.components.has(component) || incident.destroyed.has(component) || !hasWorkingSite(sites, failed)) this.halt(component);
    else if (failover && sites?.some((site) => !hasWorkingSite([site], failed))) this.pause(component, 'failover', failover);
    this.chooseLeaders(component);
  }

  private halt(component: number): void {
    this.state.stopped.add(component);
    if (componentAt(this.graph, component).kind === 'deployment') this.elect(component);
  }

  private elect(component: number): boolean {
    const length = this.times.election(component);
    return this.pause(component, 'restart', length !== null && this.times.skipsElections ? 0 : length);
  }

  private pause(component: number, kind: PendingPause['kind'], length: number | null): boolean {
    if (length === null) return false;
    this.state.pauses.set(component, { kind, length });
    this.timers.cancel(component);
    return true;
  }

  /** The worst member that is left leads. Returns whether it matters. */
  protected chooseLeaders(component: number): boolean {
    const { state } = this;
    const { leaders } = componentAt(this.graph, component);
    const canLead = (node: number): boolean =>
      !state.stoppedNodes.has(node) && state.isReachable(node) && !state.stopped.has(this.graph.nodes[node]?.component ?? -1);
    if (leaders)
      state.leaderNeeds.set(
        component,
        leaders.flatMap(({ candidates, needs }) => (candidates.some(canLead) ? needs : [])),
      );
    return leaders !== undefined;
  }

  private stop(): boolean {
    const { stopped } = this.state;
    const lacking = [...this.view('running').lacking].filter((component) => !stopped.has(component));
    for (const component of lacking) this.halt(component);
    for (const component of lacking.length > 0 ? this.scope.components : []) this.chooseLeaders(component);
    return lacking.length > 0;
  }

  /** Starts the failovers of deployments that have lost nodes, and the elections of those that have lost their quorum for a while. */
  private interrupt(): boolean {
    let hasChanged = false;
    for (const component of this.scope.components) {
      if (componentAt(this.graph, component).kind !== 'deployment') continue;
      const view = this.viewFor(component);
      if (this.lacksQuorum(component, view)) this.leaderless.add(component);
      else if (this.leaderless.delete(component)) hasChanged = this.chooseLeaders(component) || hasChanged;
      const missing = this.nodesBehind(component).filter((node) => !view.isNodeUp(node));
      const missed = getOrInsert(this.log.missed, component, () => new Set());
      const isNew = missing.some((node) => !missed.has(node));
      for (const node of missing) missed.add(node);
      if (this.state.pauses.get(component)?.kind === 'restart') continue;
      if (this.needsElection(component)) hasChanged = this.elect(component) || hasChanged;
      else if (isNew) hasChanged = this.pause(component, 'failover', this.times.failover(component, missing)) || hasChanged;
    }
    return hasChanged;
  }

  private needsElection(component: number): boolean {
    if (!this.leaderless.has(component) || this.times.election(component) === null) return false;
    this.log.hasDoubt = true;
    return this.times.isCautious || this.times.skipsElections === true;
  }

  /** Whether it lacks members, or a deployment that it uses. Other needs only make it wait. */
  private lacksQuorum(component: number, view: View): boolean {
    if (!view.lacking.has(component)) return false;
    const { needs, uses, members } = componentAt(this.graph, component);
    const isOwn = (need: Condition): boolean => isUseOf(uses, need) || leavesOf([need]).nodes.some((node) => members.includes(node));
    return needs.some((need) => !view.holdsFor(component, need) && isOwn(need));
  }

  /** The members of a deployment and of those that it uses. */
  private nodesBehind(deployment: number): number[] {
    const { members, uses } = componentAt(this.graph, deployment);
    return [...members, ...uses.flatMap((used) => this.nodesBehind(used))];
  }

  /** A component in a cycle doesn't wait for the pauses of that cycle, which include its own. A jam starts no failover. */
  private viewFor(component: number): View {
    const cycle = this.scope.cycles[this.state.moved.size === 0 ? 'inPlace' : 'withCopies'].get(component);
    return cycle ? getOrInsert(this.views, cycle, () => new View(this.state, 'flowing', cycle)) : this.view('flowing');
  }

  /** Starts what has been repaired and has its needs, and ends pauses. */
  private resume(): boolean {
    const { state, log } = this;
    const nodes = [...state.stoppedNodes].filter((node) => (this.repairs.get(node) ?? 0) <= state.now && this.canStartNode(node));
    const components = [...state.stopped].filter((component) => this.canStart(component));
    const unpaused = [...state.pauses].filter(([component, pause]) => this.isOver(component, pause));
    for (const node of nodes) {
      state.stoppedNodes.delete(node);
      log.nodeStarts.set(node, state.now);
    }
    for (const component of components) {
      state.stopped.delete(component);
      log.starts.set(component, state.now);
    }
    for (const component of components) this.chooseLeaders(component);
    for (const [component] of unpaused) {
      state.pauses.delete(component);
      this.timers.cancel(component);
    }
    return nodes.length + components.length + unpaused.length > 0;
  }

  private canStartNode(node: number): boolean {
    const { needs = [], startsAfter = [] } = this.graph.components[this.graph.nodes[node]?.component ?? -1] ?? {};
    return needs.every(this.view('flowing').holds) && this.areServing(startsAfter);
  }

  /** What has just come back may be jammed at once, and a start can't be taken back. */
  private areServing(items: readonly Condition[]): boolean {
    if (items.length === 0 || !items.every(this.view('flowing').holds)) return items.length === 0;
    this.congest();
    return items.every(this.view('serving').holds);
  }

  /** The `starts_after` items of a group concern only those of its nodes that have failed. */
  private canStart(component: number): boolean {
    const { components, destroyed } = this.incident;
    const { kind, needs, startsAfter, sites } = componentAt(this.graph, component);
    const { holds } = this.view('flowing');
    if (destroyed.has(component) || (components.get(component) ?? 0) > this.state.now) return false;
    return hasWorkingSite(sites, this.failedDomains()) && needs.every(holds) && (kind === 'group' || this.areServing(startsAfter));
  }

  private failedDomains(): number[] {
    return [...this.incident.domains].flatMap(([domain, end]) => (end > this.state.now ? domain : []));
  }

  /** A deployment can't fail over while it lacks a need. */
  private isOver(component: number, { kind, length }: PendingPause): boolean {
    const { now } = this.state;
    const view = this.viewFor(component);
    const canProceed = !view.lacking.has(component) && !this.isDeadlocked(component);
    if (this.timers.isDue(component, canProceed, length, now)) {
      this.log.pauses.set(component, { kind, start: this.timers.startOf(component) ?? now, end: now });
      return true;
    }
    const missed = [...(this.log.missed.get(component) ?? [])];
    const areBack = kind === 'failover' && missed.length > 0 && missed.every((node) => !this.repairs.has(node) && view.isNodeUp(node));
    this.log.hasDoubt ||= areBack;
    return areBack && !this.times.isCautious;
  }

  /** A failover takes the deployments that it uses, so it can't end while one of them waits for it in turn. */
  private isDeadlocked(user: number): boolean {
    const hasLostMember = componentAt(this.graph, user).members.some((node) => this.log.missed.get(user)?.has(node));
    return hasLostMember && usedInCycle(this.scope, user).some((used) => this.view('flowing').lacking.has(used));
  }

  private switchOver(): boolean {
    const { state, timers } = this;
    const view = this.view('serving');
    const switches = this.scope.switches.flatMap((among) => {
      const length = among.failover?.after ?? 0;
      const [start, isOn] = [timers.startOf(among) ?? state.now, view.isSwitchedOn(among)];
      if (!this.view('flowing').isSwitchedOn(among)) this.interrupted.add(among);
      else if (this.interrupted.delete(among) && start < state.now)
        this.log.switches.set(among, { start, end: Math.min(state.now, start + length), to: null });
      const serving = timers.isDue(among, !isOn, length, state.now)
        ? among.of.filter((part) => view.holds(part) && !this.wouldFlap(among, part))
        : [];
      return serving[0] ? { among, length, serving, to: serving[0] } : [];
    });
    for (const { among, length, serving, to } of switches) {
      const start = timers.startOf(among) ?? 0;
      if (!this.interrupted.delete(among)) this.refuges.add(to);
      state.active.set(among, activeParts({ ...among, of: serving }));
      this.log.switches.set(among, { start, end: start + length, to });
      timers.cancel(among);
    }
    return switches.length > 0;
  }

  /** Traffic that jams every part doesn't go round them. */
  private wouldFlap(among: Threshold, part: Condition): boolean {
    return !this.interrupted.has(among) && this.refuges.has(part);
  }

  /** One store at a time, because a promotion moves load. */
  private takeOver(): boolean {
    const { state, timers } = this;
    for (const [store, { lines }] of this.scope.stores) {
      const routes = this.openRoutes(store);
      if (routes === null) continue;
      const lackedIn = (mode: 'serving' | 'reachable'): Condition[] => lines.flatMap((line) => this.lackedBy(store, line, mode));
      const lacked = lackedIn('reachable');
      if (lacked.length > 0) this.log.lackedStores.add(store);
      const [done] = routes.filter((route) => {
        const unmet = timers.startOf(route) === undefined ? lacked : lackedIn('serving');
        return timers.isDue(route, this.canTake(store, route, unmet), route.time, state.now);
      });
      if (done === undefined) continue;
      state.moved.set(store, done);
      this.log.takeovers.set(store, { start: timers.startOf(done) ?? 0, end: state.now });
      for (const route of routes) timers.cancel(route);
      return true;
    }
    return false;
  }

  /** Null once the store has been replaced, because one disaster can't hit its replacement again. */
  protected openRoutes(store: number): readonly Route[] | null {
    return this.state.moved.has(store) ? null : (this.plan.get(store) ?? []);
  }

  /** Nobody replaces a store that only fails over, or that an alternative covers. A route that is in progress goes on until the store serves. */
  private lackedBy(store: number, { line, needs }: StoreLine, mode: 'serving' | 'reachable'): readonly Condition[] {
    if (this.incident.destroyed.has(store) && !this.state.moved.has(store)) return needs;
    const { holds } = this.view(mode);
    return holds(line) ? [] : needs.filter((need) => !holds(need));
  }

  private canTake(store: number, route: Route, lacked: readonly Condition[]): boolean {
    const { restore } = route;
    if (lacked.length === 0) return false;
    const view = this.view('serving');
    if (restore === null) return lacked.some((need) => view.wouldHold(store, route, need));
    const failed = this.failedDomains();
    const hasSource = hasWorkingSite(restore.sites, [...failed, ...this.incident.lostDomains]);
    return hasSource && hasWorkingSite(restore.targets, failed) && restore.needs.every(view.holds);
  }

  private expireGraces(): boolean {
    const { expiredGraces, now } = this.state;
    const { holds } = this.view('serving');
    const running = this.scope.graces.filter((each) => !expiredGraces.has(each) && !each.of.every(holds));
    const expired = running.filter((each) => this.timers.isDue(each, true, each.grace ?? 0, now));
    for (const each of expired) {
      expiredGraces.add(each);
      this.log.expired.add(each);
    }
    return expired.length > 0;
  }

  /** It comes last, because an item that serves for no time at all renews no grace. */
  private renewGraces(): void {
    const { holds } = this.view('serving');
    for (const grace of this.scope.graces.filter(({ of }) => of.every(holds))) {
      this.state.expiredGraces.delete(grace);
      this.timers.cancel(grace);
    }
  }
}
