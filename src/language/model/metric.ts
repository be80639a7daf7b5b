import type { CallDuration, EventMetric, FailoverMetric, OperationMetric, RunDuration, RunMetric, Statistic } from './builtins/metrics.ts';
import { networkMetrics, spreadMetrics } from './builtins/metrics.ts';
import type { Callers } from './callers.ts';

interface Choosing {
  /** Absent if the metric counts everybody. */
  readonly callers?: Callers;
}

/** Identifies the deployment whose events and operations a metric measures. */
interface MeasuredRun extends Choosing {
  /** Index of the deployment in the system. */
  readonly deployment: number;
  /** The qualifier that is written before the dot, if there is one. */
  readonly of?: string;
}

/** `downtime(Checkout)` or `lost_data(Checkout)`. `service` counts through the services of the system, and then its deployments. */
export type ServiceMetric = (OfService & { readonly kind: 'downtime' | 'lost_data' }) | RequestMetric;

/** What the requests to a service show. */
export type RequestMetric = OfService &
  ({ readonly kind: 'success' | 'throughput' | 'utilization' } | { readonly kind: 'latency'; readonly statistic: Statistic });

interface OfService extends Choosing {
  readonly service: number;
  readonly name: string;
}

/** The nodes that it is about are the `nodes` of its expression. */
export interface NetworkMetric {
  readonly kind: keyof typeof networkMetrics;
  /** Their source text. Absent for all nodes. */
  readonly on?: string;
}

export function isNetworkMetric(metric: Metric): metric is NetworkMetric {
  return Object.hasOwn(networkMetrics, metric.kind);
}

/** `share` and `on` are source text. Their code is the `share` and the `nodes` of the metric's expression. */
export type SpreadMetric =
  | (MeasuredRun & { readonly kind: 'time_to_reach'; readonly event: string; readonly share: string; readonly statistic: Statistic })
  | (MeasuredRun & { readonly kind: 'time_to_each'; readonly event: string; readonly statistic: Statistic })
  | (MeasuredRun & { readonly kind: 'repeats' | 'time_to_all'; readonly event: string })
  | (MeasuredRun & { readonly kind: 'duplicates' | 'hops' | RunMetric; readonly message: string })
  | (MeasuredRun & { readonly kind: 'time_between'; readonly event: string; readonly second: string; readonly statistic: Statistic })
  | { readonly kind: NodeMetric; readonly on: string };

export type NodeMetric = 'upload' | 'uplink_use' | 'cpu_use';

export function isSpreadMetric(metric: Metric): metric is SpreadMetric {
  return 'message' in metric || Object.hasOwn(spreadMetrics, metric.kind);
}

/** `success(Signed)`, for an event that reports turns. */
export interface TurnMetric extends MeasuredRun {
  readonly kind: 'success';
  readonly event: string;
  /** Set in a goal, which leaves out the turns of a member during its own fault and its catching up. */
  readonly excusesOwnFaults?: true;
}

export function isTurnMetric(metric: Metric): metric is TurnMetric {
  return metric.kind === 'success' && 'event' in metric;
}

/** What an `expect` measures over a run. */
export type Metric =
  | (MeasuredRun & { readonly kind: EventMetric; readonly event: string })
  | (MeasuredRun & { readonly kind: OperationMetric; readonly operation: string })
  | (MeasuredRun & { readonly kind: FailoverMetric; readonly operation: string })
  | (MeasuredRun & { readonly kind: CallDuration; readonly operation: string; readonly statistic: Statistic })
  | (MeasuredRun & { readonly kind: RunDuration; readonly event: string; readonly statistic: Statistic })
  | ServiceMetric
  | NetworkMetric
  | SpreadMetric
  | TurnMetric
  | { readonly kind: RunMetric };
