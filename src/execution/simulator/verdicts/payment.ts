import type { Metric } from '../../../language/model/metric.ts';
import type { Expectation, Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { metricsOf } from './expectations.ts';

/** The failed calls that other lines judge: all of them, or those of outages. */
export type Payment = 'all' | 'outages' | 'none';

const payingKinds: readonly Metric['kind'][] = ['success', 'throughput', 'downtime'];

interface Setting {
  readonly system: System;
  readonly scenario: Scenario;
}

export function findPayment(setting: Setting, metric: Metric): Payment {
  const kinds = listNamedKinds(setting, metric);
  if (kinds.includes('success') || kinds.includes('throughput')) return 'all';
  return kinds.includes('downtime') ? 'outages' : 'none';
}

export function namesDowntime(setting: Setting, metric: Metric): boolean {
  return listNamedKinds(setting, metric).includes('downtime');
}

function listNamedKinds({ system, scenario }: Setting, metric: Metric): Metric['kind'][] {
  const lines = [...scenario.expectations, ...(scenario.goalsApart ?? [])].flatMap(listMetrics);
  return lines.flatMap((other) => (isOfSameCalls(system, metric, other) ? other.kind : []));
}

/** The goal that `check` calculates for a metric, if no `expect` line has replaced it. */
export function findCalculatedGoal({ expectations }: Scenario, metric: Metric): Expectation | undefined {
  return expectations.find((line) => line.isCalculated && listMetrics(line).includes(metric));
}

/** The other lines of a scenario that decide how this one counts failed calls. */
export function listPayers({ system, scenario }: Setting, line: Expectation): Expectation[] {
  const counting = listMetrics(line).filter(({ kind }) => kind === 'latency' || kind === 'downtime');
  const pays = (other: Metric): boolean =>
    payingKinds.includes(other.kind) && counting.some((metric) => isOfSameCalls(system, metric, other));
  return scenario.expectations.filter((other) => other !== line && listMetrics(other).some(pays));
}

function listMetrics({ expect }: Expectation): Metric[] {
  return expect.kind === 'metric' ? metricsOf(expect.condition) : [];
}

/** The metrics of a deployment are about the calls of its operations too. */
function isOfSameCalls({ services }: System, metric: Metric, other: Metric): boolean {
  if ('service' in metric) return 'service' in other && other.service === metric.service;
  if (!('operation' in metric)) return false;
  if ('service' in other) return other.service === services.length + metric.deployment;
  return 'operation' in other && other.operation === metric.operation && other.deployment === metric.deployment;
}
