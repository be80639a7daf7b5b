import type { Span } from '../../base/source.ts';
import type { Statistic } from './builtins/metrics.ts';
import { statistics } from './builtins/metrics.ts';
import type { Expression } from './code.ts';
import type { Metric } from './metric.ts';

/** A statistic is of the latency. `requires success >= …` limits the share of `failures`. */
export type LoadMetric = Statistic | 'utilization' | 'failures';

/** Some calls to a service or deployment, as the metric that runs measure for their downtime. */
export type Calls = Extract<Metric, { service: number } | { operation: string }>;

/** A `requires` line that `check` calculates for a service or deployment. Times are in ns. */
export interface Goal<Limit = number> {
  readonly measure: 'availability' | 'downtime' | LoadMetric;
  /** The last value that meets the goal, which after `<` or `>` is just short of the written one. */
  readonly limit: Limit;
  /** Set for `<` and `>`. */
  readonly isStrict?: true;
  /** The names after `under`. Without them, it covers each fault model that the service must survive. */
  readonly faultModels?: readonly string[];
  /** Set if the line names an operation, a workload or some nodes. The outages of those callers then count too. */
  readonly calls?: Limit extends number ? Calls : Expression;
  /** The whole line. */
  readonly span: Span;
}

export interface LoadGoal<Limit = number> extends Goal<Limit> {
  readonly measure: LoadMetric;
}

interface WithGoals<Limit = number> {
  readonly goals: readonly Goal<Limit>[];
}

export function isLatency(measure: Goal['measure']): measure is Statistic {
  return Object.hasOwn(statistics, measure);
}

export function listGoals({ goals }: WithGoals, measure: Goal['measure']): Goal[] {
  return goals.filter((goal) => goal.measure === measure);
}

export function listLoadGoals<Limit>({ goals }: WithGoals<Limit>): LoadGoal<Limit>[] {
  return goals.filter(
    (goal): goal is LoadGoal<Limit> => goal.measure === 'utilization' || goal.measure === 'failures' || isLatency(goal.measure),
  );
}

export function hasLoadGoals(service: WithGoals): boolean {
  return listLoadGoals(service).length > 0;
}

/** @param model undefined for faults that belong to no fault model. */
export function covers({ faultModels }: Pick<Goal, 'faultModels'>, model: string | undefined): boolean {
  return faultModels === undefined || faultModels.some((name) => name === model);
}

/** The strictest `requires downtime` line that covers a fault model. */
export function findDowntimeGoal(service: WithGoals, model: string | undefined): Goal | undefined {
  const covering = listGoals(service, 'downtime').filter((goal) => covers(goal, model));
  return covering.toSorted((a, b) => a.limit - b.limit)[0];
}

export function findDowntimeLimit(service: WithGoals, model: string | undefined): number | null {
  return findDowntimeGoal(service, model)?.limit ?? null;
}
