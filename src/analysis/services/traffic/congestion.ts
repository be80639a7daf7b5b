import { getOrInsert } from '../../../base/get-or-insert.ts';
import { WeakMemo } from '../../../base/memo.ts';
import { OutOfWork } from '../../../base/work.ts';
import { mark } from '../../../theory/node-marks.ts';
import { activeParts, componentAt, type Detours, type ServiceGraph, type Source, type Threshold } from '../graph.ts';
import { listSources, type Scope } from '../timeline/scope.ts';
import { type Congested, type State, uncongested, View } from '../timeline/state.ts';
import { cachesOn, calmOf } from './calm.ts';
import { isRefillAwaited, listCachedCalls } from './flows.ts';
import { type Hop, Hops } from './hops.ts';
import { LoadedHops } from './layers.ts';
import { findQueueLimit } from './node-waits.ts';
import { isOverloaded, reachesPool } from './pools.ts';
import { isCloseStorm, type Jam, type Moment, Queues, type Skipped } from './queues.ts';
import { Retries } from './retries.ts';
import { sumStatedRates } from './senders.ts';
import { isTimingOut } from './timeouts.ts';
import { bottleneckOf } from './visits.ts';

/* What load adds to a timeline: backlogs that have to drain, and overloads that keep themselves alive. Times are in ns. */

/** The routes at one moment, with the jams that begin on them if nothing else happens. */
interface Forecast {
  readonly moment: Moment;
  readonly jams: readonly Jam[];
  /** Set if switches have left these routes, so that only their backlogs remain. */
  readonly isLeft?: true;
}

/** The part of a moment that doesn't depend on the queues. */
type Flow = Omit<Moment, 'from' | 'isCold'>;

/** The timelines of a scope pass through the same states again and again. */
const knownFlows = new WeakMemo<Scope, WeakMemo<Scope | Detours, Map<string, Flow>>>();

/** Far more than the backlogs of one disaster, for each component. Only a timeline that never settles has so many. */
const maxMoments = 200;

/** Follows the queues and caches of one timeline, and tells its stepper what they congest. */
export class Congestion {
  readonly moments: Moment[] = [];
  readonly jams: Jam[] = [];
  /** Whether calls that may not arrive, or a storm that may end, have added to a congestion. */
  hasDoubt: boolean = false;
  private readonly graph: ServiceGraph;
  private readonly sources: readonly Source[];
  private readonly watched: readonly number[];
  private cold: ReadonlySet<number>;
  /** The nodes of caches that no request has reached yet. */
  private readonly unused: Set<number>;
  /** On the routes that requests take unless a switch avoids a jam, and on those after such a switch. */
  private readonly queues: [usual: Queues, diverted?: Queues];
  private forecasts: Forecast[] = [];

  constructor(
    scope: Scope,
    private readonly skipped: Skipped,
  ) {
    const { graph, components } = scope;
    this.graph = graph;
    this.sources = listSources(scope);
    this.queues = [new Queues(graph, this.sources, skipped)];
    this.unused = new Set(this.sources.length > 0 && graph.traffic?.caches.length ? calmOf(graph).idleCaches() : []);
    this.cold = new Set(this.unused);
    const services = graph.traffic
      ? components.filter((each) => componentAt(graph, each).kind === 'service' && reachesPool(graph, each))
      : [];
    this.watched = [...new Set([...services, ...this.sources.map(({ component }) => component)])];
  }

  /** It leaves the queues as they are, because the stepper can ask several times in one instant. */
  readonly judge = (state: State, view: View): Congested => {
    if (this.watched.length === 0) return uncongested;
    const [usual, diverted = usual] = this.queues;
    this.forecasts = [this.forecast(usual, state, view, view)];
    const congested = this.findCongested();
    this.hasDoubt ||= congested !== uncongested && (this.forecasts[0] as Forecast).moment.retries.hasAbsentCalls();
    if (congested === uncongested || state.active.size === 0) return congested;

    state.congested = congested;
    const serving = new View(state, 'serving');
    const hasLeftJam = (among: Threshold): boolean => activeParts(among).every(view.holds) && !activeParts(among).every(serving.holds);
    if (![...state.active.keys()].some(hasLeftJam)) return congested;
    const [before, after] = [this.forecasts[0] as Forecast, this.forecast(diverted, state, view, serving)];
    const left = before.jams.flatMap(({ station }) => station.nodes);
    const visitsLeft = createJamTest(this.graph, left);
    // Requests that stay would meet the jam again whenever a switch tries to return.
    const isStaying = (component: number): boolean => visitsLeft(after.moment.hops.get(component) ?? []);
    const hasStatedRate = before.jams.some(({ station }) => sumStatedRates(this.graph, station) > 0);
    const callees = hasStatedRate ? this.watched : this.sources.map(({ component }) => component);
    const fits = after.jams.length + after.moment.late.length === 0;
    const isRelieved = fits && (this.skipped.skipsAbsentCalls || !callees.some(isStaying));
    this.hasDoubt ||= fits && !isRelieved;
    this.forecasts = [isRelieved ? { ...before, jams: before.jams.flatMap((jam) => this.drain(jam)), isLeft: true } : before, after];
    return this.findCongested();
  };

  /** What is left of a jam for the other users of its nodes, once its traffic has gone elsewhere. */
  private drain(jam: Jam): Jam | [] {
    if (jam.cause.kind === 'backlog') return jam;
    const { nodes } = jam.station.pool;
    const past = this.jams.filter(({ station, cause }) => cause.kind !== 'backlog' && `${station.pool.nodes}` === `${nodes}`);
    const grown = past.reduce((sum, { from, to, utilization }) => sum + Math.max(0, utilization - 1) * (to - from), 0);
    const longest = findQueueLimit(this.graph.nodes[nodes[0] ?? -1], Math.max(...this.sources.map(({ timeout }) => timeout ?? Infinity)));
    const to = (past.at(-1)?.to ?? 0) + Math.min(grown, longest) - Math.min(...this.sources.map(({ timeout }) => timeout ?? 0));
    return to > jam.from ? { ...jam, to, cause: { kind: 'backlog', noticedUntil: to } } : [];
  }

  /** Lets time pass until the next event or until a backlog is gone, and returns that time. */
  runUntil({ stoppedNodes }: State, event: number): number {
    const { forecasts, queues, graph } = this;
    const moment = forecasts.at(-1)?.moment;
    if (moment === undefined) return event;
    const until = forecasts.flatMap(({ jams }) => jams).reduce((first, { to }) => Math.min(first, to), event);
    queues[1] = forecasts.length > 1 ? (queues[1] ?? queues[0].copy()) : undefined;
    const jams = forecasts.flatMap((each, at) => {
      if (until === Infinity) return each.jams;
      const passed = (queues[at] as Queues).during(each.moment, until);
      return each.isLeft ? each.jams.map((jam) => ({ ...jam, to: until })) : passed;
    });
    for (const jam of jams) this.addJam(jam);
    if (this.moments.push(moment) > maxMoments * graph.components.length) throw new OutOfWork('the backlogs never settle');

    const used = this.unused.size > 0 ? this.sources.flatMap(({ component }) => cachesOn(graph, moment.hops.get(component) ?? [])) : [];
    for (const node of used) this.unused.delete(node);
    const emptied = graph.traffic?.caches.filter((node) => stoppedNodes.has(node)) ?? [];
    this.cold = new Set([...(moment.isCold ? this.cold : []), ...emptied, ...this.unused]);
    return until;
  }

  /** A backlog that outlasts an event is still one backlog. */
  private addJam(jam: Jam): void {
    const isContinued = ({ to, station, cause }: Jam): boolean =>
      to === jam.from && cause.kind === 'backlog' && station.pool === jam.station.pool;
    const at = jam.cause.kind === 'backlog' ? this.jams.findIndex(isContinued) : -1;
    const earlier = this.jams[at];
    if (earlier === undefined) this.jams.push(jam);
    else
      this.jams[at] = {
        ...earlier,
        to: jam.to,
        cause: jam.cause.kind === 'backlog' && jam.cause.noticedUntil > jam.from ? jam.cause : earlier.cause,
      };
  }

  /** A cache only refills from answers that arrive in time. */
  private forecast(queues: Queues, state: State, view: View, congested: View): Forecast {
    const { cold } = this;
    const route = (empty: ReadonlySet<number>): Flow => {
      const follow = (): Flow => this.follow(new LoadedHops(state, new Hops(state, view, empty, congested), this.skipped.skipsAbsentCalls));
      const key = view === congested && state.describeRoutes();
      if (!key) return follow();
      const known = knownFlows.get(state.scope, () => new WeakMemo()).get(state.detours ?? state.scope, () => new Map());
      return getOrInsert(known, `${key} ${[...view.lacking]} ${[...empty]} ${this.skipped.skipsAbsentCalls}`, follow);
    };
    if ([...cold].some((node) => !state.stoppedNodes.has(node))) {
      const emptied = this.project(queues, state, route(cold), true);
      if (this.sources.some((source) => this.keepsCold(source, emptied))) return emptied;
    }
    return this.project(queues, state, route(new Set()), false);
  }

  private keepsCold({ component, timeout }: Source, { moment, jams }: Forecast): boolean {
    const { cold, graph } = this;
    const hops = moment.hops.get(component) ?? [];
    const misses = listCachedCalls(hops).filter(({ cache }) => cache?.station.pool.nodes.some((node) => cold.has(node)));
    if (timeout === null || misses.length === 0 || isRefillAwaited(graph, hops)) return false;
    const runsIntoJam = createJamTest(
      graph,
      jams.flatMap(({ station }) => station.nodes),
    );
    return isOverloaded(bottleneckOf(graph, hops)?.utilization ?? 0) || misses.some((call) => runsIntoJam(call.hops));
  }

  private follow(routes: LoadedHops): Flow {
    const { graph, sources } = this;
    const hops = new Map(this.watched.map((each) => [each, routes.of(each)]));
    const retries = new Retries(graph, sources, ({ component }) => hops.get(component) ?? null, routes.stuck);
    const late = sources.filter((source) => isTimingOut(graph, source, hops.get(source.component) ?? []));
    return { hops, retries, late, stuck: routes.stuck };
  }

  private project(queues: Queues, state: State, flow: Flow, isCold: boolean): Forecast {
    const moment = { from: state.now, isCold, ...flow };
    return {
      moment,
      jams: queues
        .copy()
        .during(moment, Infinity)
        .filter(({ from, to }) => from < to),
    };
  }

  private findCongested(): Congested {
    const { moment } = this.forecasts.at(-1) as Forecast;
    const jams = this.forecasts.flatMap((each) => each.jams);
    if (jams.length + moment.late.length === 0) return uncongested;
    this.hasDoubt ||= jams.some((jam) => jam.mayBeSpared || isCloseStorm(jam));
    const counted = this.skipped.skipsAbsentCalls ? jams.filter(({ mayBeSpared }) => !mayBeSpared) : jams;
    const storming =
      this.forecasts.at(-1)?.jams.flatMap(({ cause, mayBeSpared }) => (mayBeSpared && cause.kind === 'retries' ? cause.source : [])) ?? [];
    const jammed = new Set(counted.flatMap(({ station }) => station.nodes));
    const runsIntoJam = createJamTest(this.graph, [...jammed]);
    const delayed = this.watched.filter((each) => runsIntoJam(moment.hops.get(each) ?? []));
    return { jammed, timingOut: new Set([...delayed, ...[...moment.late, ...storming].map(({ component }) => component)]) };
  }
}

/** The jams that the requests to a component run into. */
export function jamsOf(graph: ServiceGraph, moments: readonly Moment[], jams: readonly Jam[], component: number): Jam[] {
  return jams.filter((jam) => {
    const first = moments.findLast(({ from }) => from <= jam.from);
    const during = moments.filter((moment) => moment === first || (jam.from < moment.from && moment.from < jam.to));
    return during.some(({ hops }) => jamTests.get(jam, () => createJamTest(graph, jam.station.nodes))(hops.get(component) ?? []));
  });
}

type JamTest = (hops: readonly Hop[]) => boolean;

const jamTests = new WeakMemo<Jam, JamTest>();

/** Callers share the hops of a service, so each list is searched once. */
export function createJamTest(graph: ServiceGraph, nodes: readonly number[]): JamTest {
  const jammed = mark(nodes, graph.nodes.length);
  const known = new Map<readonly Hop[], boolean>();
  const isJammed = (hop: Hop): boolean => {
    if (hop.kind === 'external' || isShielded(hop)) return false;
    if (hop.kind === 'station') return hop.nodes.some((node) => jammed[node] === 1) || hop.behind.some(runsIntoJam);
    return (hop.kind === 'calls' && hop.cache !== null && isJammed(hop.cache.station)) || runsIntoJam(hop.hops);
  };
  const runsIntoJam: JamTest = (hops) => hops.length > 0 && getOrInsert(known, hops, () => hops.some(isJammed));
  return runsIntoJam;
}

/** Whether requests go on without a preferred item that is too slow. */
function isShielded(hop: Hop): boolean {
  return hop.kind === 'calls' && hop.isOptional === true && hop.hops.every((inner) => inner.kind === 'calls' && inner.limits);
}
