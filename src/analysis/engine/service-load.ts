import { numbered } from '../../base/numbered.ts';
import { once } from '../../base/once.ts';
import { isClose, type Pool } from '../../base/traffic.ts';
import { uniqueBy } from '../../base/unique-by.ts';
import { breaksWith, leaveOpen, type Verdict, verdictOn } from '../../findings/verdict.ts';
import { isSlowdown } from '../../language/model/budget.ts';
import type { Goal, LoadGoal } from '../../language/model/service-goal.ts';
import { covers, isLatency, type LoadMetric } from '../../language/model/service-goal.ts';
import type { FaultModel } from '../../language/model/system.ts';
import { noFaults } from '../../theory/quorums/fault-sets.ts';
import { failureError, figureOf, findLateFailures, isFragile, isWithinError, listClients, unluckyFactorOf } from '../needs/load-figures.ts';
import type { Detours, ServiceGraph, Source } from '../services/graph.ts';
import { componentAt, switchesOf } from '../services/graph.ts';
import { fixedPauses, type Incident, lastingIncident, waiting } from '../services/timeline/incident.ts';
import { wholeScopeOf } from '../services/timeline/scope.ts';
import { returnOf, timelineOf } from '../services/timeline/timeline.ts';
import { type Calm, cachesOn, type Routes } from '../services/traffic/calm.ts';
import { isRefillAwaited } from '../services/traffic/flows.ts';
import type { Station } from '../services/traffic/hops.ts';
import { findDetours, latencyOf } from '../services/traffic/latency.ts';
import { boundQuorumTimeouts } from '../services/traffic/light-quorums.ts';
import { timeoutsInQueue } from '../services/traffic/node-waits.ts';
import { isAtCapacity, isLayered } from '../services/traffic/pools.ts';
import type { Moment } from '../services/traffic/queues.ts';
import { isStorm, type Retries } from '../services/traffic/retries.ts';
import { sumStatedRates } from '../services/traffic/senders.ts';
import { findSuccess, isRefined, mayBeInTime, mostRequests, notableTimeouts } from '../services/traffic/timeouts.ts';
import { bottleneckOf, countCalls, keyOfStation, type Visit, visitsOf } from '../services/traffic/visits.ts';
import { findWorkerDoubts } from '../services/traffic/worker-doubts.ts';
import type { LoadGap, LoadMiss, LoadRisk, LoadSample, LostRequests, Recovery, ServiceLoad } from './assessment.ts';
import { boundLosses } from './busy-components.ts';
import type { FullLinks } from './full-links.ts';
import type { LossyLinks } from './lossy-links.ts';
import { LossyLoad } from './lossy-load.ts';
import { highest } from './recovery/goals.ts';

/** Percentiles are computed for this many moments, those with the longest means. */
const mostPercentiles = 6;

/** What starts an overload. It lasts for long enough that switches react, in ns. */
const trigger = { factor: 20, heals: 600e9 };

const roundingError = 1e-9;

export class LoadQueries implements ServiceLoad {
  private readonly graph: ServiceGraph;
  private readonly losses: LossyLoad | null;

  /** @param recovery null if nothing fails. */
  constructor(
    private readonly calm: Calm,
    private readonly service: number,
    private readonly model: FaultModel | null,
    private readonly recovery: () => Recovery | null,
    readonly mayBeBusy: boolean,
    private readonly fullLinks: () => FullLinks,
    private readonly successGoals: readonly Goal[],
    lossyLinks: LossyLinks | null,
  ) {
    this.graph = calm.graph;
    this.losses =
      lossyLinks && new LossyLoad(calm, service, lossyLinks, () => this.moments().filter(({ mayGoUnnoticed }) => !mayGoUnnoticed));
  }

  /** Moments with equal loads can still differ in the links that their requests cross. */
  private readonly moments = once(
    (): readonly LoadSample[] => this.recovery()?.samples() ?? [this.sampleOf(this.calm.warm)].filter((each) => each !== null),
  );

  readonly samples = once((): readonly LoadSample[] => {
    const routes = new Map<Detours | undefined, number>();
    const keyOf = ({ hops, serves, isLasting, mayGoUnnoticed }: LoadSample): string => {
      const reply = isRefined(this.graph, hops) ? latencyOf(this.graph, hops, []).reply : null;
      const visits = [...visitsOf(this.graph, hops).values()];
      const detours = findDetours(this.graph, hops);
      const kinds = (nodes: readonly number[]): string => `${nodes.map((node) => (detours ?? this.graph.traffic)?.kinds[node]).sort()}`;
      return `${numbered(routes, detours)} ${serves} ${isLasting} ${mayGoUnnoticed} ${reply?.success} ${reply?.delay.key} ${visits.map(({ station: { pool, places }, utilization }) => `${pool.nodes[0]} ${kinds(places)} ${utilization}`)}`;
    };
    return uniqueBy(this.moments(), keyOf);
  });

  busiest(): LoadSample | null {
    const utilizationOf = ({ hops }: LoadSample): number => bottleneckOf(this.graph, hops)?.utilization ?? 0;
    const busiest = highest(this.samples(), (sample) => [utilizationOf(sample)]);
    // Nobody knows the load during a stop that never ends, unless the load is its cause.
    const isUnknown = busiest === undefined || (this.recovery()?.slowest.time === Infinity && utilizationOf(busiest) <= 1);
    return isUnknown ? null : busiest;
  }

  cold(): LoadSample | null {
    const { cold } = this.calm;
    return cachesOn(this.graph, cold.hops.of(this.service) ?? []).length > 0 ? this.sampleOf(cold) : null;
  }

  worst(measure: LoadMetric): LoadMiss | null {
    return this.findWorst(this.judged(), measure);
  }

  private readonly judged = once((): readonly LoadSample[] => this.samples().filter(({ mayGoUnnoticed }) => !mayGoUnnoticed));

  /** Their rates are lower bounds, whereas those of the needs are upper bounds. */
  private readonly arriving = once((): readonly LoadSample[] =>
    this.judged().map((sample) => ({ ...sample, hops: sample.retries.keepArriving(sample.hops) })),
  );

  private findWorst(serving: readonly LoadSample[], measure: LoadMetric, clients?: readonly number[]): LoadMiss | null {
    const figuresOf = (samples: readonly LoadSample[], of: typeof measure): LoadMiss[] =>
      samples
        .map((sample) => ({ sample, ...figureOf(this.graph, this.service, sample.hops, of, 1, clients) }))
        .sort((a, b) => Math.sign(b.value - a.value));
    const rough = figuresOf(serving, isLatency(measure) ? 'mean' : measure);
    const slowest = rough.slice(0, mostPercentiles).map(({ sample }) => sample);
    const [worst] = !isLatency(measure) || measure === 'mean' ? rough : figuresOf(slowest, measure);
    return worst
      ? { ...worst, error: Math.max(...rough.map(({ error }) => error)), untimed: rough.flatMap(({ untimed }) => untimed) }
      : null;
  }

  verdictOn(goal: LoadGoal): Verdict<LoadMiss, LoadGap> {
    const { measure, limit } = goal;
    const worst = this.worst(measure);
    if (worst === null) return leaveOpen({ kind: 'unserved' });
    const pools = [...visitsOf(this.graph, worst.sample.hops).values()].map(({ station }) => station.pool);
    const failures = this.findUnpaidFailures(goal);
    const isBound = failures > 0 || pools.some(({ doubt }) => doubt);
    const margin = this.findMargin(worst, measure, limit);
    const least = worst.value > limit && !margin ? this.findWorst(this.arriving(), measure) : null;
    if (least && least.value > limit && !this.findMargin(least, measure, limit))
      return breaksWith({ ...(least.value < worst.value * (1 - roundingError) ? least : worst), isBound });
    const dropped = measure === 'failures' ? this.findDropped() : null;
    if (dropped && dropped.value > limit) return breaksWith(dropped);
    const lost = this.losses?.findMiss(goal, this.isPaid(goal));
    if (lost) return breaksWith(lost);
    return verdictOn<LoadMiss, LoadGap>(
      worst,
      [],
      [
        ...(worst.untimed.length > 0 ? [{ kind: 'untimed', parts: worst.untimed } as const] : []),
        ...(margin || least ? [{ kind: margin ?? 'absent-calls', ...worst } as const] : []),
        ...(failures > 0 ? [{ kind: 'failures', share: failures } as const] : []),
        ...this.listModelGaps(goal, worst, pools),
      ],
    );
  }

  /** What the figures leave out, however far they are from the goal. */
  private listModelGaps(goal: LoadGoal, worst: LoadMiss, pools: readonly Pool[]): LoadGap[] {
    const { measure } = goal;
    const doubted = pools.flatMap((pool) => {
      const doubt = pool.doubt ?? findWorkerDoubts(this.graph).get(pool.nodes[0] ?? -1);
      if (doubt === 'quorum' && this.isMetByWholeQuorums(goal)) return [];
      return doubt ? { doubt, nodes: pool.nodes } : [];
    });
    const limited = this.recovery()?.limit;
    const isUnmeasured = measure === 'utilization' || (isLatency(measure) && pools.length + worst.untimed.length === 0);
    return [
      ...(isUnmeasured && worst.value === 0 ? [{ kind: 'no-capacity' } as const] : []),
      ...(this.isDegraded() ? [{ kind: 'degraded' } as const] : []),
      ...(this.losses?.mayMiss(goal, this.isPaid(goal)) ? [{ kind: 'losses' } as const] : []),
      ...(measure !== 'utilization' && this.fullLinks().mayCross ? [{ kind: 'full-link' } as const] : []),
      ...doubted.map(({ doubt, nodes }) => ({ kind: 'other', gap: { kind: 'traffic', doubt, nodes } }) as const),
      ...(this.samples().some(({ mayGoUnnoticed }) => mayGoUnnoticed) ? [{ kind: 'other', gap: { kind: 'onset' } } as const] : []),
      ...(this.mayMissWithoutClients(worst.sample, goal) ? [{ kind: 'distant-clients' } as const] : []),
      ...(limited ? [{ kind: 'other', gap: limited } as const] : []),
    ];
  }

  /** Whether a goal for `success` is met however many nodes of a quorum each request needs. */
  private isMetByWholeQuorums({ measure, limit }: LoadGoal): boolean {
    const { graph, service, losses } = this;
    const sources = graph.traffic?.sources.filter(({ component }) => component === service) ?? [];
    if (measure !== 'failures' || sources.length === 0) return false;
    const boundFailures = (source: Source, { hops }: LoadSample): number => {
      const lost = losses?.boundLostInQuorums(source, hops) ?? 0;
      return lost + failureError * (source.retries + 1) * boundQuorumTimeouts(graph, hops, source);
    };
    return this.moments().every((moment) => sources.every((source) => boundFailures(source, moment) <= limit));
  }

  /** A client that is down makes no calls, so the nearest ones may no longer make up for the others. */
  private mayMissWithoutClients({ hops }: LoadSample, { measure, limit }: LoadGoal): boolean {
    const { graph, model } = this;
    const clients = listClients(graph, this.service);
    const kinds = new Set(clients.map((client) => graph.traffic?.kinds[client]));
    const lost = model && isLatency(measure) && kinds.size > 1 ? boundLosses(graph, model, clients) : 0;
    if (lost === 0) return false;
    const means = new Map(clients.map((client) => [client, latencyOf(graph, hops, [client]).delay.mean]));
    const distant = clients.toSorted((a, b) => means.get(b)! - means.get(a)!).slice(0, Math.max(1, clients.length - lost));
    return (this.findWorst(this.judged(), measure, distant)?.value ?? 0) > limit;
  }

  /** As in a run, a latency only leaves out the failed requests that a goal for `success` pays for. */
  private isPaid({ faultModels }: Pick<LoadGoal, 'faultModels'>): boolean {
    // A goal with `under` covers the time without faults only as a part of its fault models.
    const model = this.model?.name ?? faultModels?.[0];
    return this.successGoals.some((goal) => covers(goal, model));
  }

  /** An outage is judged as such. */
  private findUnpaidFailures(goal: LoadGoal): number {
    const { measure, limit } = goal;
    if (!isLatency(measure) || this.isPaid(goal)) return 0;
    const serving = this.judged().filter(({ serves }) => serves);
    return serving.reduce((most, { hops }) => Math.max(most, findLateFailures(this.graph, this.service, hops, measure, limit)), 0);
  }

  private findDropped(): LoadMiss | null {
    const { worst: fullLink } = this.fullLinks();
    const calm = fullLink && this.sampleOf(this.calm.warm);
    if (!fullLink || !calm) return null;
    const { faults, cut, failures: value } = fullLink;
    return { sample: { ...calm, faults, ...(cut.length > 0 && { cut }) }, fullLink, value, isEstimate: false, error: 1, untimed: [] };
  }

  /** Why a figure decides nothing. Null if it does. */
  private findMargin(figure: LoadMiss, measure: LoadMetric, limit: number): 'close' | 'arrivals' | null {
    const { value, isEstimate, sample } = figure;
    if (isEstimate && (isClose(value, limit) || isWithinError(figure, limit))) return 'close';
    if (value > limit) return this.needsRandomArrivals(figure, measure, limit) ? 'arrivals' : null;
    if (!isEstimate) return null;
    return this.isUnlucky(figure, measure, limit) || isFragile(this.graph, this.service, sample.hops, measure, limit) ? 'close' : null;
  }

  risks(): LoadRisk[] {
    const { graph, service } = this;
    const sources = graph.traffic?.sources.filter(({ component, timeout }) => component === service && timeout !== null) ?? [];
    const serving = sources.length > 0 ? this.samples().filter(({ serves, isLasting }) => serves && isLasting) : [];
    const sample = highest(serving, ({ hops }) => [bottleneckOf(graph, hops)?.utilization ?? 0]);
    return sample ? sources.flatMap((source) => this.findRisk(source, sample) ?? []) : [];
  }

  listLost(): LostRequests[] {
    const { graph, service, losses } = this;
    if (losses === null || this.isPaid({})) return [];
    const sources = graph.traffic?.sources.filter(({ component }) => component === service) ?? [];
    return sources.flatMap((source) => {
      const miss = losses.findFailures(source);
      const share = miss?.value ?? 0;
      const isOpen = share < mostRequests && losses.findDoubt(source, mostRequests);
      return [...(share >= notableTimeouts ? [{ source, miss }] : []), ...(isOpen ? [{ source, miss: null }] : [])];
    });
  }

  private findRisk(source: Source, busiest: LoadSample): LoadRisk | null {
    const rerouted = this.findDetourRisk(source);
    return rerouted?.kind === 'timeouts' && rerouted.failsOnDetour ? rerouted : (this.riskOf(source, busiest) ?? rerouted);
  }

  private findDetourRisk(source: Source): LoadRisk | null {
    const rerouted = this.samples().filter(({ hops, isLasting }) => isLasting && findDetours(this.graph, hops));
    const slowest = highest(rerouted, ({ hops }) => [latencyOf(this.graph, hops, source.clients).delay.mean]);
    return slowest ? this.riskOf(source, slowest) : null;
  }

  /** Callers that wait get their answers in the end, and so refill the cache. */
  coldRisk(): LoadRisk | null {
    const { graph, service } = this;
    const sample = graph.traffic?.sources.some(({ component, timeout }) => component === service && timeout !== null) ? this.cold() : null;
    const visit = sample && bottleneckOf(graph, sample.hops);
    if (!sample || !visit || visit.utilization < 1 || isRefillAwaited(graph, sample.hops) || !this.sampleOf(this.calm.warm)?.serves)
      return null;
    const { station, utilization } = visit;
    const caches = cachesOn(graph, sample.hops);
    const switched = this.playSwitches(lastingIncident({ nodes: caches }, trigger.heals));
    if (switched && (switched.isBack || !switched.last.isCold)) return null;
    return { kind: 'cold', sample, station, utilization, caches, mayEnd: switched !== null && this.hasStatedLoad(station) };
  }

  /** Timelines count a stated rate even after a switch has taken it elsewhere. */
  private hasStatedLoad(station: Station): boolean {
    return sumStatedRates(this.graph, station) > 0;
  }

  private isDegraded(): boolean {
    const stations = this.samples().flatMap(({ hops }) => [...visitsOf(this.graph, hops).values()].map(({ station }) => station));
    const visited = new Set(stations.flatMap(({ nodes }) => nodes));
    const hits = (nodes: readonly number[]): boolean => nodes.some((node) => visited.has(node));
    const deployments = new Set(stations.flatMap(({ deployment }) => deployment ?? []));
    const members = new Set([...deployments].flatMap((deployment) => componentAt(this.graph, deployment).members));
    return (this.model?.budgets ?? []).some((budget) => {
      if (budget.kind === 'loss')
        return budget.probability > 0 && members.size > 1 && (budget.nodes?.some((node) => members.has(node)) ?? true);
      if (budget.kind !== 'timing' || budget.count === 0 || budget.factor === 1) return false;
      return hits(budget.nodes.filter((node) => !isSlowdown(budget) || this.graph.nodes[node]?.capacity === undefined));
    });
  }

  /** Whether only the queues miss the goal, although some calls come at even intervals and so wait less than computed. */
  private needsRandomArrivals({ sample }: LoadMiss, measure: LoadMetric, limit: number): boolean {
    const { graph } = this;
    if (measure === 'utilization' || !graph.traffic?.sources.some(({ arrival }) => arrival === 'constant')) return false;
    return figureOf(graph, this.service, sample.hops, measure, 0).value <= limit;
  }

  /** Whether a hash that puts more keys on one shard would miss the goal. */
  private isUnlucky({ sample }: LoadMiss, measure: LoadMetric, limit: number): boolean {
    const factor = unluckyFactorOf(this.graph, sample.hops);
    return factor > 1 && figureOf(this.graph, this.service, sample.hops, measure, factor).value > limit;
  }

  private riskOf(source: Source, sample: LoadSample): LoadRisk | null {
    const { retries } = sample;
    const stormsIn = (each: Retries): boolean => each.canStorm() && isStorm(each.afterStall(), source);
    const isMetastable = source.retries > 0 && !isStorm(retries.calm(), source) && stormsIn(retries) && stormsIn(retries.arriving());
    const attempts = isMetastable ? retries.afterStall() : retries.arriving().calm();
    // What a limit rejects is meant to fail.
    const rejected = isMetastable || !isLayered(this.graph) ? 0 : 1 - findSuccess(this.graph, sample.hops, { ...source, timeout: null });
    const late = attempts.lateShareOf(source) - rejected;
    const busiest = late < notableTimeouts ? null : attempts.bottleneckOf(source);
    if (busiest === null) return null;
    // The formulas have no figure for workers that a stated rate just saturates, and the pool's doubt says so.
    if (busiest.station.pool.doubt === 'stated' && isAtCapacity(busiest.utilization)) return null;
    const common = { sample, source, station: busiest.station, utilization: busiest.utilization };
    if (!isMetastable) {
      const counted = this.countTimeouts(source, sample, busiest, late);
      const failsMostly = counted.late >= mostRequests;
      const isRough = failsMostly && busiest.utilization < 1 && mayBeInTime(this.graph, attempts.loaded(sample.hops), source);
      return { ...common, kind: 'timeouts', ...counted, isRough, failsOnDetour: sample.isDetour === true && failsMostly && !isRough };
    }
    const switched = this.playSwitches(stall(sample, busiest.station));
    if (switched && (switched.isBack || !stormsIn(switched.last.retries.arriving()))) return null;
    const later = switched?.last.retries.arriving().afterStall().bottleneckOf(source);
    const hasMoved = !later?.station.nodes.some((node) => busiest.station.nodes.includes(node));
    const mayEnd = switched !== null && (hasMoved || this.hasStatedLoad(busiest.station));
    return { ...common, kind: 'retries', recoversBelow: retries.recoveryRateOf(source), mayEnd };
  }

  /** Saturated nodes fail only the requests that call them, but all attempts of those. */
  private countTimeouts(
    { retries }: Source,
    { hops }: LoadSample,
    { station, utilization }: Visit,
    late: number,
  ): { late: number; failures: number } {
    // The wait then wanders between none and the longest that a queue allows.
    if (isAtCapacity(utilization)) return { late: 1 / timeoutsInQueue, failures: 1 / timeoutsInQueue };
    if (utilization < 1 || isRefined(this.graph, hops)) return { late, failures: late ** (retries + 1) };
    const failures = Math.min(1, countCalls(this.graph, hops).get(keyOfStation(station))?.mean ?? 1);
    return { late: (failures * (retries + 1)) / (1 + failures * retries), failures };
  }

  /** How the overload that an incident starts ends, if a `failover(…)` takes load away. Null if none does. */
  private playSwitches(incident: Incident): { readonly isBack: boolean; readonly last: Moment } | null {
    const { graph, service } = this;
    if (switchesOf(graph).length === 0) return null;
    const timeline = timelineOf(wholeScopeOf(graph), incident, waiting, { ...fixedPauses(() => 0), skipsAbsentCalls: true });
    const last = timeline.moments.at(-1);
    if (timeline.state.active.size === 0 || !last?.hops.get(service)) return null;
    return { isBack: returnOf(timeline, service) < Infinity, last };
  }

  private sampleOf({ hops: routes, retries }: Routes): LoadSample | null {
    const hops = routes.of(this.service);
    const serves = (bottleneckOf(this.graph, hops ?? [])?.utilization ?? 0) <= 1;
    return hops && { faults: noFaults, hops: retries.steady(hops), retries, isLasting: true, serves };
  }
}

function stall({ faults }: LoadSample, { nodes }: Station): Incident {
  const lasting = lastingIncident({ nodes: [...faults.crashed, ...faults.omitting], domains: faults.outages });
  return { ...lasting, slowness: [{ nodes, externals: [], ...trigger }, ...(faults.slowness ?? [])] };
}
