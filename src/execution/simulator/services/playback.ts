import type { InjectedFault, Operators } from '../../../analysis/engine/index.ts';
import { componentAt, isMet } from '../../../analysis/services/graph.ts';
import { copiesAlong, type Route } from '../../../analysis/services/stores.ts';
import type { Incident, PauseTimes } from '../../../analysis/services/timeline/incident.ts';
import { LiveStepper } from '../../../analysis/services/timeline/live-stepper.ts';
import type { Scope } from '../../../analysis/services/timeline/scope.ts';
import { type Congested, uncongested } from '../../../analysis/services/timeline/state.ts';
import type { Period } from '../../../analysis/services/timeline/stepper.ts';
import type { RecoveryAction } from '../../../analysis/services/timeline/steps.ts';
import { type Evidence, unobserved } from './evidence.ts';
import { ownNeeds } from './own-needs.ts';
import type { Situation } from './situations.ts';

/** The timeline of one side of the network. */
export interface Track {
  readonly side: readonly number[];
  readonly stepper: LiveStepper;
}

/** A step whose length the system declares, so that a run doesn't measure it. */
export type DeclaredStep = RecoveryAction & Period;

export interface Takeover extends Period {
  readonly store: number;
  readonly route: Route;
  /** When the store stopped passing writes on to its copies. */
  readonly since: number;
}

/** Feeds the faults of a run, and what its probes show, into the stepper of the checks. */
export class Playback {
  /** Operators act on the first side. The others exist only while the network is split. */
  tracks: readonly Track[];
  readonly takeovers: Takeover[] = [];
  /** Since when each store has been out. */
  readonly outSince = new Map<number, number>();
  /** The deployments whose latest stop their protocols didn't see, so that no run measures how long they take to start again. */
  readonly heldBack = new Set<number>();
  private readonly waits = new Map<Period, DeclaredStep>();
  private situation: Situation | null = null;
  private time = 0;

  private readonly scope: Scope;

  constructor(
    private readonly operators: Operators,
    private readonly evidence: Evidence,
  ) {
    const isMeasured = (deployment: number): boolean => evidence.shows(deployment, this.time);
    const crashed = (): number[] => this.situation?.faults.flatMap(({ kind, target }) => (kind === 'crash' ? target : [])) ?? [];
    const times: PauseTimes = {
      isCautious: false,
      failover: (deployment, missing) => (isMeasured(deployment) ? null : operators.statedPauses(crashed()).failover(deployment, missing)),
      election: (deployment) => {
        if (this.lacksMembers(deployment)) this.heldBack.delete(deployment);
        else this.heldBack.add(deployment);
        return isMeasured(deployment) && !this.heldBack.has(deployment) ? null : operators.statedPauses(crashed()).election(deployment);
      },
    };
    this.scope = operators.scope;
    this.tracks = [{ side: [], stepper: new LiveStepper(this.scope, times) }];
  }

  /** Whether the protocol of a deployment really lacks members, or those of a deployment that it uses. */
  private lacksMembers(deployment: number): boolean {
    const { graph } = this.scope;
    const isUp = (node: number): boolean => !this.situation?.failed.includes(node);
    return !ownNeeds(this.operators.system, graph, deployment).every((need) => isMet(need, isUp, (used) => !this.lacksMembers(used)));
  }

  get home(): LiveStepper {
    return (this.tracks[0] as Track).stepper;
  }

  get steps(): DeclaredStep[] {
    const copies = this.takeovers.flatMap(({ route, start }) => {
      let end = start;
      return copiesAlong(route).map((copy): DeclaredStep => {
        end += copy.time;
        return { kind: 'copy', copy, start: end - copy.time, end };
      });
    });
    return [...copies, ...this.waits.values()].sort((a, b) => a.start - b.start);
  }

  /** When the next declared time ends, or the evidence changes. */
  nextEvent(): number {
    const change = this.situation ? this.evidence.findChange(this.time, this.situation) : Infinity;
    return Math.min(change, ...this.tracks.map(({ stepper }) => stepper.nextEvent()));
  }

  /** No event may lie between the previous call and this one. */
  moveTo(time: number, situation: Situation, congested: Congested = uncongested): void {
    if (situation !== this.situation) this.enter(situation);
    this.endStatedPauses(time);
    this.time = time;
    const { home } = this;
    for (const { side, stepper } of this.tracks) {
      const observed = this.evidence.observe(side, time, situation);
      const gone = [...home.state.moved].flatMap(([store, route]) => (stepper.state.moved.get(store) === route ? [] : store));
      // Operators fence a store before they replace it, so it can't serve on another side meanwhile.
      const fenced = stepper === home ? [] : home.listLeaving(situation.time + situation.heals);
      const stopped = [...gone, ...fenced, ...[...situation.stops.keys()].filter((deployment) => observed.silent.has(deployment))];
      stepper.state.now = time;
      // The next situation says when a fault has really ended.
      const incident = incidentOn(this.scope, situation, side, stopped, () => Infinity);
      stepper.setIncident(incident, stepper === home ? situation.plan : new Map());
      stepper.state.observed = observed;
      stepper.state.congested = congested;
      stepper.settle();
      this.keepWaits(stepper);
    }
    this.keepTakeovers();
  }

  /** Plays on beyond the end of the run, with the declared times alone, until nothing happens any more. */
  finish(): void {
    const { situation, home } = this;
    if (situation === null) return;
    const { side } = this.tracks[0] as Track;
    const stopped = [...home.state.incident.components.keys()];
    home.setIncident(
      incidentOn(this.scope, situation, side, stopped, (lasts) => situation.time + lasts),
      situation.plan,
    );
    home.state.observed = { ...(home.state.observed ?? unobserved), silent: new Set() };
    home.state.congested = uncongested;
    do {
      home.settle();
      this.keepTakeovers();
    } while (home.advance());
  }

  private enter(situation: Situation): void {
    const { home } = this;
    this.situation = situation;
    const isHome = (side: readonly number[]): number => Number(side.some((node) => situation.home?.includes(node)));
    const [first = [], ...others] = (situation.sides ?? []).toSorted((a, b) => isHome(b) - isHome(a) || b.length - a.length);
    const unused = new Set(this.tracks.slice(1));
    const trackOf = (side: readonly number[]): Track => {
      const known = [...unused].find((track) => track.side.some((node) => side.includes(node)));
      if (known) unused.delete(known);
      return { side, stepper: known?.stepper ?? home.fork() };
    };
    this.tracks = [{ side: first, stepper: home }, ...others.map(trackOf)];
    // The replacement of a store takes its place, so a corruption hits it in turn.
    for (const store of this.scope.stores.keys()) {
      const sites = componentAt(this.scope.graph, store).sites?.flat() ?? [];
      if (situation.corrupted.some((domain) => sites.includes(domain)))
        for (const { stepper } of this.tracks) stepper.state.moved.delete(store);
    }
  }

  /** The first answer of a deployment ends a failover that was only predicted. */
  private endStatedPauses(time: number): void {
    const { evidence } = this;
    const isNewlyShown = (deployment: number): boolean => evidence.shows(deployment, time) && !evidence.shows(deployment, this.time);
    for (const { stepper } of this.tracks)
      for (const paused of stepper.state.pauses.keys()) if (isNewlyShown(paused) && !this.heldBack.has(paused)) stepper.endPause(paused);
  }

  private keepWaits({ log }: LiveStepper): void {
    for (const [among, period] of log.switches) if (period.to) this.waits.set(period, { kind: 'switch', among, ...period });
    for (const [component, period] of log.pauses) this.waits.set(period, { component, ...period });
  }

  private keepTakeovers(): void {
    const { state, log } = this.home;
    const view = this.home.view('reachable');
    for (const store of this.scope.components) {
      const [route, period] = [state.moved.get(store), log.takeovers.get(store)];
      const isKnown = this.takeovers.some((each) => each.store === store && each.end === period?.end);
      if (route && period && !isKnown) this.takeovers.push({ store, route, ...period, since: this.outSince.get(store) ?? period.start });
      if (route || view.isUp(store)) this.outSince.delete(store);
      else if (!this.outSince.has(store)) this.outSince.set(store, state.now);
    }
  }
}

/** @param endOf the end of a fault that lasts for this many more ns. */
function incidentOn(
  { graph }: Scope,
  { faults, heals, destroyed, lostDomains, failed, misled }: Situation,
  side: readonly number[],
  stopped: readonly number[],
  endOf: (lasts: number) => number,
): Incident {
  const ends = (...kinds: InjectedFault['kind'][]): [number, number][] =>
    faults.flatMap(({ kind, target, lasts }): [number, number][] => (kinds.includes(kind) ? [[target, endOf(lasts)]] : []));
  const known = new Set([...side, ...failed]);
  const beyond = [...graph.nodes.keys()].filter((node) => !known.has(node));
  return {
    nodes: new Map(ends('crash')),
    domains: new Map(ends('outage')),
    components: new Map([...stopped, ...misled].map((component) => [component, Infinity])),
    // Pauses come first, because the other faults of a node outlast them.
    unreachable: new Map([
      ...beyond.map((node): [number, number] => [node, endOf(heals)]),
      ...ends('timing'),
      ...ends('omission', 'byzantine'),
    ]),
    destroyed,
    lostDomains,
  };
}
