import { callersOf } from '../callers.ts';
import type { Metric } from '../metric.ts';
import type { Calls } from '../service-goal.ts';

/** A metric as the language writes it: `p99(latency(Submit))`, `count(east.Committed)`, `success(Submit) on eu`. */
export function metricText(metric: Metric): string {
  if ('on' in metric) return `${metric.kind}(${metric.on})`;
  if (!('service' in metric || 'deployment' in metric)) return metric.kind;
  const call = `${metric.kind}(${subjectText(metric)})`;
  return `${'statistic' in metric ? `${metric.statistic}(${call})` : call}${onText(metric)}`;
}

/** What stands between the parentheses. */
export function subjectText(metric: Extract<Metric, { service: number } | { deployment: number }>): string {
  if (metric.callers?.subject !== undefined) return metric.callers.subject;
  return 'service' in metric ? metric.name : `${metric.of === undefined ? '' : `${metric.of}.`}${argumentsText(metric)}`;
}

/** `Submit`, or `users on eu`. */
export function callsText(calls: Calls): string {
  return `${subjectText(calls)}${onText(calls)}`;
}

function onText(metric: Metric): string {
  const on = callersOf(metric)?.on;
  return on === undefined ? '' : ` on ${on}`;
}

function argumentsText(metric: Extract<Metric, { deployment: number }>): string {
  if ('share' in metric) return `${metric.event}, ${metric.share}`;
  if ('second' in metric) return `${metric.event}, ${metric.of === undefined ? '' : `${metric.of}.`}${metric.second}`;
  if ('message' in metric) return metric.message;
  return 'event' in metric ? metric.event : metric.operation;
}
