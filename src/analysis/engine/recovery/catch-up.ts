import { isClose } from '../../../base/traffic.ts';
import { serviceOf } from '../../../theory/probability/queueing.ts';
import { findUnluckyUtilization } from '../../needs/load-figures.ts';
import type { GraphNode, ServiceGraph } from '../../services/graph.ts';
import { openEnded } from '../../services/timeline/incident.ts';
import { listSources } from '../../services/timeline/scope.ts';
import { type RecoveryStep, waitOf } from '../../services/timeline/steps.ts';
import type { Timeline } from '../../services/timeline/timeline.ts';
import { jamsOf } from '../../services/traffic/congestion.ts';
import type { Entry } from '../../services/traffic/flows.ts';
import type { Station } from '../../services/traffic/hops.ts';
import { holdsWorkers } from '../../services/traffic/hops.ts';
import { findVariation, findWork } from '../../services/traffic/node-waits.ts';
import { isLayered } from '../../services/traffic/pools.ts';
import type { Jam } from '../../services/traffic/queues.ts';
import { addedBy, countCalls, keyOfStation, sharesOf, type Visit, visitsOf } from '../../services/traffic/visits.ts';
import { findWorkerDoubts } from '../../services/traffic/worker-doubts.ts';
import { findOnset } from './slowness.ts';

/* A timeline drains each backlog at its average pace. This tells how much sooner or later real requests can be done. Times are in ns. */

/** How many standard deviations of bad luck a goal has to allow for. */
const deviations = 3;

/** The same for the hash. The time to drain grows steeply with the share of the busiest shard. */
const hashDeviations = 2;

/** The times to fill and to drain a queue are estimates, and callers may notice neither the start nor the end. */
export function isTooClose(timeline: Timeline, service: number, time: number, rto: number): boolean {
  if (timeline.jams.length === 0 || time >= openEnded) return false;
  if (time > rto && findLeastDowntime(timeline, service, time) <= rto) return true;
  if (!isClose(time, rto) || (time <= rto && drainsPlainly(timeline))) return false;
  const onset = findOnset(timeline);
  const backlog = findBacklog(timeline, service);
  // The outage may begin long after the disaster.
  const before = backlog ? Math.min(backlog.start, time - (backlog.end - backlog.start)) : 0;
  return (backlog !== undefined || onset > 0) && before - onset <= rto;
}

/** Whether every request waits its turn in a single queue, so that `findOverrun` is all that can add to the time. */
function drainsPlainly({ scope, incident, jams }: Timeline): boolean {
  if (incident.slowness || isLayered(scope.graph) || listSources(scope).some(({ timeout }) => timeout !== null)) return false;
  return jams.length === 1 && jams[0]?.cause.kind === 'backlog';
}

/** The part of a downtime that callers surely notice. */
export function findLeastDowntime(timeline: Timeline, service: number, time: number): number {
  const backlog = findBacklog(timeline, service);
  if (backlog === undefined) return time - findOnset(timeline);
  const noticedUntil = isPassedOn(timeline, service, backlog.start) ? backlog.start : backlog.noticedUntil;
  const unnoticed = backlog.end - noticedUntil + sumUnnoticed(timeline, service, backlog.start);
  return Math.max(0, Math.round(time - findOnset(timeline) - unnoticed));
}

function findBacklog(timeline: Timeline, service: number): Extract<RecoveryStep, { readonly kind: 'backlog' }> | undefined {
  return waitOf(timeline, service).steps.find((step) => step.kind === 'backlog');
}

/** The ends of the outages before a time, as far as they consist of short waits. */
function sumUnnoticed({ scope, moments, jams, intervals }: Timeline, service: number, before: number): number {
  const own = jamsOf(scope.graph, moments, jams, service);
  return (intervals.get(service) ?? []).reduce((sum, { from, to }) => {
    const cause = own.find((jam) => jam.to === to)?.cause;
    return to < before && cause?.kind === 'backlog' ? sum + to - Math.max(from, cause.noticedUntil) : sum;
  }, 0);
}

/** Whether the requests of others pile up at nodes that the service doesn't use, so that they may reach its own only bit by bit. */
function isPassedOn(timeline: Timeline, service: number, time: number): boolean {
  const { scope, moments, jams } = timeline;
  const begun = jams.filter(({ from }) => from === time);
  const own = jamsOf(scope.graph, moments, begun, service);
  return listRoutes(timeline, time).some(({ hops }) => {
    const met = [...visitsOf(scope.graph, hops).keys()].flatMap((key) => begun.filter(({ station }) => keyOfStation(station) === key));
    return met.some((jam) => own.includes(jam)) && met.some((jam) => !own.includes(jam));
  });
}

/** How much longer than in the timeline backlogs can keep a service down. It is infinite if they may never drain. */
export function findOverrun(timeline: Timeline, service: number): number {
  const outages = timeline.intervals.get(service) ?? [];
  const felt = timeline.jams.filter(
    (jam) => jam.cause.kind === 'backlog' && outages.some(({ from, to }) => from < jam.to && jam.from < to),
  );
  return felt.reduce((most, jam) => Math.max(most, findOverrunOf(timeline, jam)), 0);
}

function findOverrunOf(timeline: Timeline, { station, from, to, utilization, cause }: Jam): number {
  const { graph } = timeline.scope;
  const own = keyOfStation(station);
  const routes = listRoutes(timeline, from).filter(({ hops }) => visitsOf(graph, hops).has(own));
  const listVisits = ({ hops }: Entry): Visit[] => [...visitsOf(graph, hops).values()];
  const visits = routes.flatMap(listVisits);
  if (visits.some((visit) => findWorkerDoubts(graph).get(visit.station.nodes[0] as number) === 'deadlock')) return Infinity;

  // Requests that wait for a worker aren't dropped, so the nodes behind it have to make up for the whole outage.
  const kept = routes.filter((route) => listVisits(route).some((visit) => keepsAll(graph, visit)));
  const retried = (cause.kind === 'backlog' && cause.retried) || 0;
  const ends = visits.map((visit) => {
    const isOwn = keyOfStation(visit.station) === own;
    const queued = isOwn ? (1 - utilization - retried) * (to - from) : 0;
    const passedOn = isOwn && keepsAll(graph, visit) ? 0 : from * sumLoad(graph, visit, kept);
    if (queued + passedOn === 0) return to;
    const unlucky = findUnluckyUtilization(visit, hashDeviations);
    const work = ((queued + passedOn) * unlucky) / visit.utilization;
    // An outage is over once the waits are too short to notice.
    const unnoticed = isOwn && cause.kind === 'backlog' ? (1 - utilization - retried) * (to - cause.noticedUntil) : 0;
    return findLatestEnd(from, work - unnoticed, unlucky + (isOwn ? retried : 0), findBurst(graph, visit.station, routes));
  });
  return ends.reduce((latest, end) => Math.max(latest, end), to) - to;
}

function keepsAll(graph: ServiceGraph, { station }: Visit): boolean {
  return holdsWorkers(graph, station) && !graph.nodes[station.nodes[0] as number]?.queue;
}

/** The utilization that all attempts on these routes add. */
function sumLoad(graph: ServiceGraph, { station }: Visit, routes: readonly Entry[]): number {
  return routes.reduce((sum, { source, hops }) => {
    const visit = visitsOf(graph, hops).get(keyOfStation(station));
    return visit ? sum + addedBy(graph, visit, source.rate * (source.retries + 1)) : sum;
  }, 0);
}

/**
 * The work that has arrived since the disaster is a compound Poisson process, whose variance grows in proportion to the time. This
 * solves for the time at which the spare capacity has made up for the backlog and for the deviation.
 */
function findLatestEnd(start: number, work: number, utilization: number, burst: number): number {
  if (utilization >= 1) return Infinity;
  const spare = 1 - utilization;
  const mean = start + work / spare;
  const spread = utilization * burst * (deviations / spare) ** 2;
  return mean + spread / 2 + Math.sqrt(spread ** 2 / 4 + spread * mean);
}

/** The second moment of the work that a request brings to a node, divided by the mean. */
function findBurst(graph: ServiceGraph, station: Station, routes: readonly Entry[]): number {
  const node = graph.nodes[station.nodes[0] as number] as GraphNode;
  const counts = routes.flatMap(({ hops }) => countCalls(graph, hops).get(keyOfStation(station)) ?? []);
  const revisits = Math.max(0, ...counts.map(({ mean, pairs }) => pairs / mean || 0)) * (sharesOf(graph, station)[0] as number);
  const { cores, held } = station.loads?.[0] ?? {};
  const cost = Math.max(1 / (node.capacity ?? Infinity), cores?.cost ?? 0, held?.cost ?? 0);
  return cost * 1e9 * (1 + revisits + findVariation(serviceOf(findWork(node))));
}

function listRoutes({ scope, moments }: Timeline, time: number): Entry[] {
  const moment = moments.findLast(({ from }) => from <= time);
  return listSources(scope).map((source) => ({ source, hops: moment?.hops.get(source.component) ?? [] }));
}
