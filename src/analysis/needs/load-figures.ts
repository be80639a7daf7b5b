import { hottestShare, unluckyShare } from '../../base/traffic.ts';
import { type Statistic, statistics } from '../../language/model/builtins/metrics.ts';
import { isLatency, type LoadMetric } from '../../language/model/service-goal.ts';
import { chanceBeyond, percentileOf } from '../../theory/probability/delays.ts';
import type { ServiceGraph, Source } from '../services/graph.ts';
import type { Hop } from '../services/traffic/hops.ts';
import { latencyOf, type Untimed } from '../services/traffic/latency.ts';
import { findSuccess } from '../services/traffic/timeouts.ts';
import { bottleneckOf, type Visit, visitsOf } from '../services/traffic/visits.ts';

/** A utilization, a share of failures, or a latency in ns. */
export interface LoadFigure {
  readonly value: number;
  readonly isEstimate: boolean;
  /** By what factor it can be wrong, beyond the margin of any estimate. */
  readonly error: number;
  /** With any, it is only a lower bound. */
  readonly untimed: readonly Untimed[];
}

/** Failures come from the tails of distributions. */
export const failureError: number = 2;

export function isWithinError({ value, error }: LoadFigure, limit: number): boolean {
  return error === Infinity || (value < limit * error && limit < value * error);
}

/** @param factor on all traffic. */
export function figureOf(
  graph: ServiceGraph,
  service: number,
  hops: readonly Hop[],
  measure: LoadMetric,
  factor: number = 1,
  clients: readonly number[] = listClients(graph, service),
): LoadFigure {
  const hasEstimates = (): boolean =>
    [...visitsOf(graph, hops).values()].some(
      ({ station }) => station.pool.keys || station.hasRetries || station.loads?.some(({ error }) => error > 1),
    );
  if (measure === 'utilization')
    return { value: factor * (bottleneckOf(graph, hops)?.utilization ?? 0), isEstimate: hasEstimates(), error: 1, untimed: [] };
  const { sources = [] } = graph.traffic ?? {};
  const { delay, untimed, isExact, error } = latencyOf(graph, hops, clients, factor);
  if (measure === 'failures') {
    const own = sources.filter(({ component }) => component === service);
    const callers = own.length > 0 ? own : [{ timeout: null, clients: [], retries: 0 }];
    const failures = callers.map((caller) => ({ once: 1 - findSuccess(graph, hops, caller, factor), retries: caller.retries }));
    // A retry may meet the same queue again, or an independent one.
    const [most, least] = [
      Math.max(...failures.map(({ once }) => once)),
      Math.max(...failures.map(({ once, retries }) => once ** (retries + 1))),
    ];
    return { value: Math.sqrt(most * least), isEstimate: true, error: failureError * error ** 2 * Math.sqrt(most / least || 1), untimed };
  }
  const { share } = statistics[measure];
  if (share !== null) return { value: percentileOf(delay, share), isEstimate: true, error, untimed };
  return {
    value: delay.mean,
    isEstimate: !isExact || hasEstimates() || sources.some(({ arrival }) => arrival !== 'poisson'),
    error,
    untimed,
  };
}

/** By how much an unlucky hash raises the utilization of the bottleneck. */
export function unluckyFactorOf(graph: ServiceGraph, hops: readonly Hop[]): number {
  const unlucky = [...visitsOf(graph, hops).values()]
    .filter(({ station }) => station.pool.keys)
    .map((visit) => findUnluckyUtilization(visit));
  return Math.max(0, ...unlucky) * headroomOf(graph, hops);
}

/** With a hash that puts more keys on the busiest node. */
export function findUnluckyUtilization({ station: { pool, nodes }, utilization }: Visit, deviations?: number): number {
  return pool.keys
    ? (utilization * unluckyShare(pool.keys, nodes.length, deviations)) / hottestShare(pool.keys, nodes.length)
    : utilization;
}

/** The factor on all traffic that saturates the first node. */
export function headroomOf(graph: ServiceGraph, hops: readonly Hop[]): number {
  return 1 / (bottleneckOf(graph, hops)?.utilization ?? 0);
}

export function listClients({ traffic }: ServiceGraph, service: number): number[] {
  return [...new Set(traffic?.sources.flatMap((source) => (source.component === service ? source.clients : [])))];
}

/**
 * How many times more requests than computed may exceed a limit. Waits are only scaled by the variance of the work, which says little
 * about their tail once the variance is above `heavyVariation` times that of an exponential time.
 */
const tailMargins = { usual: 1.25, heavy: 10 };
const heavyVariation = 4;

/** Whether a nearby percentile misses a limit that the estimate meets. */
export function isFragile(graph: ServiceGraph, service: number, hops: readonly Hop[], measure: LoadMetric, limit: number): boolean {
  const share = isLatency(measure) ? statistics[measure].share : null;
  if (share === null || share === 1) return false;
  const { delay, variation } = latencyOf(graph, hops, listClients(graph, service));
  return tailMargins[variation > heavyVariation ? 'heavy' : 'usual'] * chanceBeyond(delay, limit) > 1 - share;
}

/** The share of requests that fail, if they may be enough to miss a limit on latency, since they count as infinitely late. Otherwise 0. */
export function findLateFailures(graph: ServiceGraph, service: number, hops: readonly Hop[], measure: Statistic, limit: number): number {
  const { share } = statistics[measure];
  const { delay, reply, error } = latencyOf(graph, hops, listClients(graph, service));
  // A percentile already counts the requests that take longer than the limit.
  const giveUpEarly = ({ component, timeout }: Source): boolean => component === service && (share === null || (timeout ?? limit) < limit);
  const successes = (graph.traffic?.sources ?? []).filter(giveUpEarly).map((source) => findSuccess(graph, hops, source));
  const failures = 1 - Math.min(reply.success, ...successes);
  const late = share === null ? 0 : chanceBeyond(delay, limit);
  return failures * failureError * error ** 2 + late > 1 - (share ?? statistics.p99.share) ? failures : 0;
}
