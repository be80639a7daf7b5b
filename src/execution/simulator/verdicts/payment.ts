import type { Metric } from '../../../language/model/metric.ts';
import type { Expectation, Scenario } from '../../../language/model/scenario.ts';
import { goalUnder } from '../../../language/model/service.ts';
import { covers } from '../../../language/model/service-goal.ts';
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
  const { system, scenario } = setting;
  const lines = scenario.expectations.flatMap(listMetrics);
  const kinds = [...lines.flatMap((other) => (isOfSameCalls(system, metric, other) ? other.kind : [])), ...listGoalKinds(setting, metric)];
  if (kinds.includes('success') || kinds.includes('throughput')) return 'all';
  return kinds.includes('downtime') ? 'outages' : 'none';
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

/** What the goals of a service limit under the scenario's fault model. Faults without `under` are an experiment. */
function listGoalKinds({ system, scenario }: Setting, metric: Metric): Metric['kind'][] {
  const service = 'service' in metric ? system.services[metric.service] : undefined;
  const model = system.faultModels[scenario.faults ?? -1]?.name;
  if (!service || (model === undefined && scenario.actions.length > 0)) return [];
  const recovery = goalUnder(service, model);
  const isExempt = model !== undefined && service.survives !== undefined && recovery === null;
  const measures = service.goals.flatMap((goal) => (covers(goal, model) && (!isExempt || goal.faultModels) ? goal.measure : []));
  return [
    ...(measures.includes('failures') && metric.kind !== 'downtime' ? (['success'] as const) : []),
    ...(measures.includes('downtime') || (recovery?.rto ?? null) !== null ? (['downtime'] as const) : []),
  ];
}
