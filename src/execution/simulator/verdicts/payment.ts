import { callersOf } from '../../../language/model/callers.ts';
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

/** What is paid for all callers alike. */
export function findPayment(setting: Setting, metric: Metric): Payment {
  const ofAll = listPayingMetrics(setting, metric).filter((other) => !callersOf(other));
  if (ofAll.some(paysForAll)) return 'all';
  return ofAll.length > 0 ? 'outages' : 'none';
}

export function namesDowntime(setting: Setting, metric: Metric): boolean {
  return listPayingMetrics(setting, metric).some((other) => other.kind === 'downtime' && !callersOf(other));
}

/** Whether a `downtime` about all callers also judges the outages of single ones. */
export function judgesSingleCallers(setting: Setting, metric: Metric): boolean {
  const limits = listPayingMetrics(setting, metric).filter((other) => other.kind === 'downtime' && !callersOf(other));
  return limits.some(
    (limit) => listLines(setting).some((line) => line.isGoal && listMetrics(line).includes(limit)) || findPayment(setting, limit) !== 'all',
  );
}

/**
 * The metrics that judge failed calls of the same operation or service. Each pays only for the callers that it counts. A calculated
 * `success` leaves outages to `downtime`, so it can't pay for them.
 */
export function listPayingMetrics(setting: Setting, metric: Metric): Metric[] {
  const lines = listLines(setting).filter(({ isCalculated }) => !isCalculated || metric.kind !== 'downtime');
  const measured = setting.scenario.measures?.flatMap(({ value }) => metricsOf(value)) ?? [];
  // A `measure` promises nothing, so it pays only for another one.
  const others = [...lines.flatMap(listMetrics), ...(measured.includes(metric) ? measured : [])];
  return others.filter((other) => payingKinds.includes(other.kind) && isOfSameCalls(setting.system, metric, other));
}

function listLines({ scenario }: Setting): Expectation[] {
  return [...scenario.expectations, ...(scenario.goalsApart ?? [])];
}

/** `downtime` pays only for outages. */
export function paysForAll({ kind }: Metric): boolean {
  return kind !== 'downtime';
}

/** The goal that `check` calculates for a metric, if no `expect` line has replaced it. */
export function findCalculatedGoal({ expectations }: Scenario, metric: Metric): Expectation | undefined {
  return expectations.find((line) => line.isCalculated && listMetrics(line).includes(metric));
}

export function findGoal({ expectations }: Scenario, metric: Metric): Expectation | undefined {
  return expectations.find((line) => line.isGoal && listMetrics(line).includes(metric));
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
