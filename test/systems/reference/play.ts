/*
 * Plays faults under one plan, second by second. Where the manual leaves a choice, `either` states the hopeful and the wary reading,
 * and the truth is taken to lie between the two plays.
 */
import { type Calls, type Deployment, type Edge, innermostZones, type Leaf, leavesOf, type Need, named, needsOf } from '../design.ts';
import { protocols } from '../protocols.ts';
import { type Fault, long, reachOf, zonesIn } from './disasters.ts';
import type { Layout, Part, Route } from './layout.ts';
import { listOwned } from './tiers.ts';

/** A store that has no route, or null, waits. */
export type Plan = ReadonlyMap<string, Route | null>;

/** `lucky` is hopeful, and besides, no fault hits a leader or an active node. */
export type Reading = 'lucky' | 'hopeful' | 'wary';

/** A way to look at the system: who counts as up, and whether switches and elections take their time. */
interface View {
  readonly isUp: (name: string) => boolean;
  readonly waits: boolean;
}

const starting: readonly Edge[] = ['needs', 'verifies', 'starts_after'];

/** The backup of a standby is restored as that standby, which then takes over. */
const hostOf = (store: string, route: Route | undefined): string => (route?.kind === 'restore' ? route.backup.original : store);

export class Play {
  /** The seconds in which each service doesn't serve. */
  readonly downtime = new Map<string, number>();
  /** The stores that could have used a route. */
  readonly wanted = new Set<string>();
  readonly takeovers = new Map<string, Route>();
  /** Whether the other reading could differ. */
  isAmbiguous = false;

  private now = 0;
  /** The routes that were given up or not begun while their store didn't serve yet. They may have been finished all the same. */
  private readonly abandoned = new Map<string, Route>();
  /** When a fault or the pause of an external service ends, and when an unknown pause does. */
  private readonly ends: number[];
  private readonly stopped = new Set<string>();
  /** The nodes that only lack a need. Their processes keep running, so they don't wait for `starts_after`. */
  private readonly idle = new Set<string>();
  /** What crashes and outages hold down now, and what no message reaches. */
  private down = new Set<string>();
  private silent = new Set<string>();
  private readonly destroyed: Set<string>;
  private readonly corrupted: Set<string>;
  /** How long each switch, grace period, election and route has been running. */
  private readonly timers = new Map<unknown, number>();
  /** The grace periods that end with this second. What comes back in it is still in time. */
  private readonly lastMoments = new Set<Need>();
  private isTicking = false;
  private hasChanged = false;
  /** Who serves, and who would without switches and elections. Both stay as they are until a timer or a fault ends. */
  private views: { serving: View; withoutWaits?: View } | null = null;
  private readonly activeItems = new Map<Need, number>();
  /** The deployments that have been out for another reason than an election. */
  private readonly disturbed = new Set<string>();
  private readonly alive: View = { isUp: (name) => !this.stopped.has(name), waits: false };

  constructor(
    private readonly layout: Layout,
    private readonly faults: readonly Fault[],
    private readonly plan: Plan,
    private readonly reading: Reading,
  ) {
    this.ends = [...faults.map(({ end }) => end), ...layout.design.externals.map(({ failover }) => failover ?? 0), long];
    this.destroyed = this.reach(({ effect }) => effect === 'destroyed');
    this.corrupted = new Set(faults.flatMap(({ effect, target }) => (effect === 'corrupted' ? [...layout.copiesOf(target)] : [])));
    while (this.now < Infinity) this.playSecond();
  }

  /** How many seconds of writes the store has lost. */
  lossOf(store: string): number {
    const { design } = this.layout;
    const route = this.takeovers.get(store) ?? this.abandoned.get(store);
    // A standby that had to be replaced itself passes its own loss on.
    const passedOn = route?.kind === 'promote' && this.takeovers.has(route.standby) ? this.lossOf(route.standby) : 0;
    if (route) return this.aged(store, route.loses + passedOn);
    if (this.corrupted.has(store)) return named(design.standbys, store) ? this.either(0, Infinity) : Infinity;
    const deployment = named(design.deployments, store);
    const isStandby = named(design.standbys, store) !== undefined;
    const holdsData = !isStandby && (deployment ? !protocols[deployment.protocol].isStateless : this.layout.isDeclaredStore(store));
    if (this.isDestroyed(store) && (holdsData || isStandby || deployment))
      return this.either(holdsData ? this.leastLag(store) : 0, Infinity);
    if (deployment === undefined || !protocols[deployment.protocol].lags) return 0;
    const hasFailedOver = this.nodesOf(store).some((node) => this.destroyed.has(node));
    const lag = hasFailedOver ? (named(design.assumptions, store)?.maxLag ?? this.either(0, long)) : 0;
    // A standby gets the writes again from its original, unless it has taken over.
    return isStandby ? this.either(0, lag) : lag;
  }

  /** What the best standby that survives lacks. */
  private leastLag(store: string): number {
    const kept = (this.layout.routes.get(store) ?? []).filter((route) => route.kind === 'promote' && !this.isDestroyed(route.standby));
    return this.aged(store, Math.min(...kept.map(({ loses }) => loses)));
  }

  private aged(store: string, loses: number): number {
    return this.corrupted.has(store) || this.isDestroyed(store) ? this.layout.ageOf(loses, this.faults) : loses;
  }

  private either<Value>(hopeful: Value, wary: Value): Value {
    this.isAmbiguous ||= hopeful !== wary;
    return this.reading === 'wary' ? wary : hopeful;
  }

  private reach(test: (fault: Fault) => boolean): Set<string> {
    return reachOf(this.layout.design, this.faults.filter(test));
  }

  private playSecond(): void {
    const { now, faults, ends, layout } = this;
    if (now === 0 || faults.some(({ end }) => end === now)) {
      this.down = this.reach(({ effect, end }) => end > now && (effect === 'stopped' || effect === 'destroyed'));
      this.silent = this.reach(({ effect, end }) => end > now && effect === 'unreachable');
    }
    if (ends.includes(now)) this.views = null;
    this.views ??= { serving: this.settle() };
    const { serving } = this.views;
    this.isTicking = false;
    this.hasChanged = false;
    for (const { deployment } of layout.parts) if (deployment) this.advanceElection(deployment, serving);
    for (const store of layout.routes.keys()) this.advanceRoute(store, serving);
    for (const need of layout.timed) this.advanceNeed(need, serving);
    // While no timer runs, all seconds are alike until a fault or a pause ends.
    this.now = this.isTicking ? now + 1 : Math.min(...ends.filter((end) => end > now));
    for (const { name } of layout.design.services)
      this.downtime.set(name, (this.downtime.get(name) ?? 0) + (serving.isUp(name) ? 0 : this.now - now));
    for (const [store, route] of this.plan) if (route && this.timer(route) >= route.takes) this.takeovers.set(store, route);
    if (this.hasChanged) this.views = null;
  }

  /** Returns who serves in this second. What is repaired starts first, so an outage as long as a grace period stops nothing. */
  private settle(): View {
    const { parts } = this.layout;
    const { stopped } = this;
    if (stopped.size > 0) this.start();
    if (this.lastMoments.size > 0) this.endSwitches(this.serving(true));
    this.lastMoments.clear();
    const mustStop = (part: Part) => !stopped.has(part.name) && (this.isBroken(part) || !this.hasNeeds(part, this.alive));
    for (let part = parts.find(mustStop); part; part = parts.find(mustStop)) {
      stopped.add(part.name);
      if (named(this.layout.design.groups, part.store) && !this.isBroken(part)) this.idle.add(part.name);
      else this.idle.delete(part.name);
    }
    return this.start();
  }

  /** A switch that ends together with a grace period can still go to the item that has that grace. */
  private endSwitches(serving: View): void {
    for (const need of this.layout.timed) {
      if (need.kind !== 'failover' || this.timer(need) < need.after) continue;
      const first = need.of.findIndex((item) => this.isMet(item, serving));
      if (first < 0) continue;
      this.activeItems.set(need, first);
      this.reset(need);
    }
  }

  /** Starts whatever can start, and returns who serves then. */
  private start(): View {
    const { parts } = this.layout;
    const { stopped } = this;
    for (;;) {
      const serving = this.serving(true);
      const mayStart = ({ name, startsAfter }: Part) => this.idle.has(name) || this.areMet(startsAfter, serving);
      const canStart = (part: Part) =>
        stopped.has(part.name) && !this.isBroken(part) && this.hasNeeds(part, serving, true) && mayStart(part);
      const starters = parts.filter(canStart);
      if (starters.length === 0) return serving;
      for (const { name } of starters) stopped.delete(name);
    }
  }

  /** Everything that runs serves, unless something keeps it from that. So a cycle serves unless it has a cause outside. */
  private serving(waits: boolean, ignoredElections: readonly string[] = []): View {
    const { parts } = this.layout;
    const isOut = (part: Part) =>
      this.stopped.has(part.name) ||
      (this.silent.has(part.name) && !this.isRenewed(part.store)) ||
      (waits && !ignoredElections.includes(part.name) && this.isFailingOver(part));
    const up = new Set(parts.filter((part) => !isOut(part)).map(({ name }) => name));
    const view: View = { isUp: (name) => up.has(name), waits };
    const lacksNeeds = (part: Part) => up.has(part.name) && !this.hasNeeds(part, view);
    for (let part = parts.find(lacksNeeds); part; part = parts.find(lacksNeeds)) up.delete(part.name);
    return view;
  }

  private withoutWaits(): View {
    this.views!.withoutWaits ??= this.serving(false);
    return this.views!.withoutWaits;
  }

  private nodesOf(store: string): readonly string[] {
    return this.layout.nodes.get(store) ?? [store];
  }

  /** The nodes of a group, or else the store itself. */
  private partsOf(store: string): readonly string[] {
    return named(this.layout.design.groups, store) ? this.nodesOf(store) : [store];
  }

  private isDestroyed(store: string): boolean {
    return this.nodesOf(store).every((node) => this.destroyed.has(node));
  }

  /** Whether the store runs on new nodes. */
  private isRenewed(store: string): boolean {
    for (const [each, route] of this.takeovers) if (route.kind !== 'promote' && hostOf(each, route) === store) return true;
    return false;
  }

  private hasLostData(store: string): boolean {
    if (this.corrupted.has(store)) return true;
    if (this.destroyed.size === 0) return false;
    const { standbys, deployments } = this.layout.design;
    if (this.isDestroyed(store) && (this.layout.isDeclaredStore(store) || named(standbys, store))) return true;
    const deployment = named(deployments, store);
    if (deployment === undefined) return false;
    // Members that come back empty may or may not form a quorum.
    const members = this.nodesOf(store);
    const wiped = members.filter((node) => this.destroyed.has(node));
    const lacksQuorum = members.length - wiped.length < protocols[deployment.protocol].quorum(members.length);
    return lacksQuorum && wiped.some((node) => !this.down.has(node)) && this.either(false, true);
  }

  private isBroken({ name, store }: Part): boolean {
    return !this.isRenewed(store) && (this.down.has(name) || this.hasLostData(store));
  }

  /** The store that answers in place of this one. */
  private holderOf(store: string): string {
    const route = this.takeovers.get(store);
    return route?.kind === 'promote' ? this.holderOf(route.standby) : hostOf(store, route);
  }

  /** @param isToRun whether it only has to run, for which its leader needn't work. */
  private hasNeeds({ name: node, needs, leaderNeeds, deployment }: Part, view: View, isToRun = view === this.alive): boolean {
    if (deployment === undefined) return needs.every((need) => this.isMet(need, view, node));
    const { name, protocol } = deployment;
    const canLead = this.areMet(leaderNeeds, view) || (isToRun && this.either(true, false));
    if (this.isRenewed(name)) return canLead && this.areMet(this.layout.declaredNeeds(name, ['needs', 'verifies']), view);
    const members = this.nodesOf(name);
    const hasQuorum = members.filter(view.isUp).length >= protocols[protocol].quorum(members.length);
    return hasQuorum && canLead && this.areMet(needs, view) && this.hasUsed(deployment, view);
  }

  private hasUsed({ name, uses, protocol }: Deployment, view: View): boolean {
    if (uses === null || view.isUp(this.holderOf(uses))) return true;
    const isTolerated = this.timer(`${name} uses`) < (protocols[protocol].tolerates ?? 0);
    return isTolerated && this.alive.isUp(this.holderOf(uses)) && this.either(true, false);
  }

  private areMet(needs: readonly Need[], view: View): boolean {
    return needs.every((need) => this.isMet(need, view));
  }

  private isMet(need: Need, view: View, node?: string): boolean {
    if ('owner' in need && need.owner) return this.isOwnMet(need, view, node);
    if (!('of' in need)) return this.isMetBy(need, this.holderOf(need.name), view);
    const met = need.of.map((item) => this.isMet(item, view));
    switch (need.kind) {
      case 'some':
        return met.filter(Boolean).length >= need.count;
      case 'grace':
        return met[0]! || this.timer(need) < need.lasts || this.lastMoments.has(need);
      case 'failover':
        return this.isSwitchedOn(need, met) || (met.includes(true) && (!view.waits || this.timer(need) >= need.after));
    }
  }

  /** Without a node, as for the new nodes of a restore, each node's share must be met. */
  private isOwnMet(leaf: Leaf, view: View, node?: string): boolean {
    const [owners, all] = [this.nodesOf(leaf.owner!), this.nodesOf(leaf.name)];
    if (node === undefined) return owners.every((owner) => this.isOwnMet(leaf, view, owner));
    const owned = listOwned(owners, node, all);
    const up = owned.filter(view.isUp).length;
    if (leaf.kind === 'atleast') return up >= leaf.count;
    return leaf.kind === 'all' ? up === owned.length : 2 * up > owned.length;
  }

  /** Going back to the first item interrupts nothing. */
  private isSwitchedOn(need: Need, met: readonly boolean[]): boolean {
    return met[0]! || met[this.activeItems.get(need) ?? 0]!;
  }

  private isMetBy(leaf: Leaf, holder: string, view: View): boolean {
    if (leaf.kind === 'part' || !named(this.layout.design.groups, holder)) return view.isUp(holder);
    const { capacity, weight } = named(this.layout.design.groups, holder)!;
    const nodes = this.nodesOf(holder);
    const up = nodes.filter(view.isUp).length;
    const room = up * capacity - this.callsOn(holder, up, view);
    if (leaf.kind === 'called') return up >= (leaf.keys ? nodes.length : 1) && this.loadOn(holder, leaf) <= room;
    if (leaf.kind === 'serving') return this.either(this.loadOn(holder, leaf) <= room, this.loadOn(holder) <= room);
    const hasTakenOver =
      this.takeovers.size > 0 && [...this.takeovers.keys()].some((store) => store !== holder && this.holderOf(store) === holder);
    if (hasTakenOver && this.loadOn(holder) > up * capacity && this.either(false, true)) return false;
    switch (leaf.kind) {
      case 'all':
        return this.nodesOf(leaf.name).length === 1 ? up > 0 : up === nodes.length;
      case 'majority':
        return 2 * up > nodes.length;
      case 'atleast':
        return up >= leaf.count;
      case 'weighted':
        return up + (view.isUp(nodes[0]!) ? (weight ?? 1) - 1 : 0) >= leaf.count;
      case 'share': {
        const extra = leaf.isWeighted ? (weight ?? 1) - 1 : 0;
        return 100 * (up + (view.isUp(nodes[0]!) ? extra : 0)) >= leaf.percent * (nodes.length + extra);
      }
      case 'active': {
        const isSwitching = up < nodes.length && holder === leaf.name && this.timer(leaf) < leaf.after;
        return up > 0 && !(isSwitching && view.waits && this.reading !== 'lucky');
      }
    }
  }

  /** With `own`, only the load that is certain while that need is in use. */
  private loadOn(holder: string, own?: Leaf): number {
    const loads = this.layout.loads.filter(
      ({ leaf, isCertain }) => leaf === own || (this.holderOf(leaf.name) === holder && (isCertain || own === undefined)),
    );
    return loads.reduce((sum, { leaf }) => sum + leaf.rate, 0);
  }

  /** The calls that workloads certainly cause, as if every node that is up got as many as the busiest. */
  private callsOn(holder: string, up: number, view: View): number {
    const passes = ({ calls, cache }: Calls) => {
      const nodes = cache ? this.partsOf(cache.name) : [];
      const isMoved = cache && (this.holderOf(cache.name) !== cache.name || this.isRenewed(cache.name));
      return calls * (1 - (cache ? ((cache.hits / 100) * (isMoved ? nodes : nodes.filter(view.isUp)).length) / nodes.length : 0));
    };
    return this.layout.paths.reduce((sum, { rate, through }) => {
      const { name, keys } = through.at(-1)!;
      if (this.holderOf(name) !== holder) return sum;
      const hottest = keys && 1 / Array.from({ length: keys.count }, (_, at) => (keys.isSkewed ? 1 / (at + 1) : 1)).reduce((a, b) => a + b);
      // The keys of a lost shard don't move to the others.
      const skew = hottest ? hottest * up + ((1 - hottest) * up) / this.nodesOf(holder).length : 1;
      return sum + through.reduce((product, leaf) => product * passes(leaf), rate * skew);
    }, 0);
  }

  private timer(key: unknown): number {
    return this.timers.get(key) ?? 0;
  }

  private tick(key: unknown, limit: number): void {
    if (this.timer(key) >= limit) return;
    this.timers.set(key, this.timer(key) + 1);
    this.isTicking = true;
    this.hasChanged ||= this.timer(key) === limit;
  }

  private reset(key: unknown): void {
    if (this.timers.delete(key)) this.hasChanged = true;
  }

  private advanceNeed(need: Need, serving: View): void {
    if (need.kind === 'active') {
      if (this.nodesOf(need.name).every(serving.isUp)) this.reset(need);
      else if (this.nodesOf(need.name).some(serving.isUp) || this.either(true, false)) this.tick(need, need.after);
    } else if (need.kind === 'grace') {
      const isMet = this.areMet(need.of, serving);
      if (!isMet && this.timer(need) === need.lasts - 1) this.lastMoments.add(need);
      if (isMet) this.reset(need);
      else this.tick(need, need.lasts);
    } else if (need.kind === 'failover') {
      const met = need.of.map((item) => this.isMet(item, serving));
      if (met.includes(true) && this.timer(need) >= need.after) this.activeItems.set(need, met.indexOf(true));
      if (this.isSwitchedOn(need, met)) this.reset(need);
      else if (met.includes(true) || this.either(true, false)) this.tick(need, need.after);
    }
  }

  /** Null if it isn't known. */
  private pauseOf({ name, protocol, pause }: Deployment): number | null {
    const assumed = named(this.layout.design.assumptions, name)?.failover;
    return assumed ?? { given: pause, never: 0, unknown: null }[protocols[protocol].pause];
  }

  /** The pause of a protocol includes that of the one it uses, even if that has ended while a need held the failover up. */
  private electionOf(deployment: Deployment): number {
    const used = named(this.layout.design.deployments, deployment.uses ?? '');
    const hasNeeds = named(this.layout.parts, deployment.name)!.needs.length > 0;
    const pause = this.pauseOf(deployment) ?? 0;
    return used && hasNeeds ? this.either(pause, pause + (this.pauseOf(used) ?? 0)) : pause;
  }

  private isFailingOver({ name, deployment }: Part): boolean {
    const { design } = this.layout;
    if (this.isRenewed(name)) return false;
    if (deployment) {
      const lacksMember = this.nodesOf(name).some((node) => this.stopped.has(node) || this.silent.has(node));
      if (this.reading === 'lucky' || !this.either(lacksMember, lacksMember || this.disturbed.has(name))) return false;
      const pause = this.pauseOf(deployment);
      return pause === null ? this.either(false, this.now < long) : this.timer(deployment) < this.electionOf(deployment);
    }
    const { place, failover } = named(design.externals, name) ?? {};
    if (!place || !failover || this.now >= failover) return false;
    const zones = zonesIn(design, place);
    const wasHit = this.faults.some(
      ({ target, effect }) => effect !== 'unreachable' && zonesIn(design, target).some((zone) => zones.includes(zone)),
    );
    return this.either(
      zones.some((zone) => this.down.has(zone)),
      wasHit,
    );
  }

  private advanceElection(deployment: Deployment, serving: View): void {
    const { name, uses, protocol } = deployment;
    const part = named(this.layout.parts, name)!;
    const isElecting = this.isFailingOver(part);
    if (uses === null || serving.isUp(this.holderOf(uses))) this.reset(`${name} uses`);
    else this.tick(`${name} uses`, protocols[protocol].tolerates ?? 0);
    const isBlocked = this.stopped.has(name) || !this.hasNeeds(part, serving);
    if ((isElecting || isBlocked) && !this.disturbed.has(name)) {
      this.disturbed.add(name);
      this.hasChanged = true;
    }
    if (isBlocked && this.either(false, true)) this.reset(deployment);
    else if (isElecting) {
      // In a cycle, its needs wait only for the elections of that cycle. But it takes the deployment that it uses to elect.
      const others = isBlocked && !this.stopped.has(name) ? this.serving(true, this.layout.cycleOf(name)) : serving;
      const lacksMember = this.nodesOf(name).some((node) => this.stopped.has(node) || this.silent.has(node));
      if (this.areMet(part.needs, others) && this.hasUsed(deployment, lacksMember ? serving : others))
        this.tick(deployment, this.electionOf(deployment));
    }
  }

  private advanceRoute(store: string, serving: View): void {
    if (this.takeovers.has(store)) return;
    const lines = this.layout.lines.filter(({ names }) => names.includes(store));
    const isWanted = this.hasLostData(store) || lines.some(({ need }) => !this.areMet(need.kind === 'grace' ? need.of : [need], serving));
    if (isWanted) this.wanted.add(store);
    const route = this.plan.get(store);
    if (!route) return;
    if (isWanted && this.either(this.hasSource(store, route, serving), this.isSureToProceed(store, route, serving)))
      this.tick(route, route.takes);
    else if (this.timer(route) > 0 && this.either(false, true)) {
      if (isWanted && !this.hasLostData(store) && this.hasSource(store, route, serving)) this.abandoned.set(store, route);
      this.reset(route);
    } else if (isWanted && this.mayProceedWhileWaiting(store, route) && this.either(false, true)) {
      this.tick(`${store} route`, route.takes);
      if (this.timer(`${store} route`) === route.takes) this.abandoned.set(store, route);
    }
  }

  /** A route may begin while its store can't start until an election or a switch has ended. It then goes on. */
  private mayProceedWhileWaiting(store: string, route: Route): boolean {
    return (this.stopped.has(store) || this.timer(`${store} route`) > 0) && this.hasSource(store, route, this.withoutWaits());
  }

  private hasSource(store: string, route: Route, serving: View): boolean {
    const { design } = this.layout;
    if (route.kind === 'promote') return this.partsOf(route.standby).some(this.withoutWaits().isUp);
    if (!this.areMet(this.layout.declaredNeeds(hostOf(store, route), starting), serving)) return false;
    const zones = innermostZones(design, route.kind === 'rebuild' ? route.place : null);
    if (zones.length > 0 && zones.every((zone) => this.down.has(zone))) return false;
    if (route.kind === 'rebuild') return true;
    const { name, keptIn } = route.backup;
    return !this.down.has(keptIn) && !this.destroyed.has(keptIn) && this.areMet(needsOf(design, name, starting), serving);
  }

  /** Whether the route proceeds in every reading: the store itself fails a running need, and the route would fix that. */
  private isSureToProceed(store: string, route: Route, serving: View): boolean {
    if (!this.hasSource(store, route, serving)) return false;
    const settled = this.withoutWaits();
    const unmet = this.layout.lines
      .filter(({ edge, need }) => (edge === 'needs' || edge === 'verifies' || edge === 'prefers') && !this.isMet(need, settled))
      .flatMap(({ need }) => leavesOf(need).filter((leaf) => leaf.name === store && !this.isMet(leaf, settled)));
    if (unmet.length === 0 && !this.hasLostData(store)) return false;
    if (route.kind === 'promote')
      return unmet.length === 0
        ? this.partsOf(route.standby).every(serving.isUp)
        : unmet.every((leaf) => this.isMetBy(leaf, route.standby, serving));
    if (!this.areMet(this.layout.declaredNeeds(store, ['leader needs']), serving)) return false;
    if (route.kind === 'rebuild') return true;
    const { original, keptIn } = route.backup;
    return original === store && (!named(this.layout.design.externals, keptIn) || serving.isUp(keptIn));
  }
}
