/* Finds the records of a run's operations and services, and the lines about them. */

import { uniqueBy } from '../../../base/unique-by.ts';
import type { Served } from '../../../findings/served-rows.ts';
import { callersOf } from '../../../language/model/callers.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { CallRecord } from '../clients/call-record.ts';
import type { Calls } from '../clients/calls.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { RequestLog } from '../traffic/request-log.ts';
import { limitOf } from './limit.ts';
import { type Called, type CallLine, countServed } from './served.ts';
import type { Watched } from './timeline.ts';

const callMetrics: readonly Metric['kind'][] = ['success', 'throughput', 'latency', 'downtime'];

/**
 * What the callers have got so far, in a run that goes on.
 * @param requests the log of the services' requests while those are being sent, and their own clock.
 */
export function countServedSoFar(calls: Calls, requests?: { readonly log: RequestLog; readonly now: number }): Served | undefined {
  const { system, scenario, end, now } = calls.kernel;
  const watched = scenario.expectations.flatMap((expectation): Watched | [] => {
    const bound = limitOf(system, expectation);
    return bound ? { ...bound, fails: false } : [];
  });
  const called = listCalled(calls, (deployment, operation) => calls.recordSoFar(deployment, operation), requests?.log, watched);
  return countServed(system, called, end, requests?.now ?? now);
}

/** A service that only other services call is left out, unless a line is about it. `watched` is in order of importance. */
export function listCalled(
  { kernel, records }: Calls,
  findRecord: (deployment: number, operation: number) => CallRecord,
  log: RequestLog | undefined,
  watched: readonly Watched[],
): Called[] {
  const listLines = (isAbout: (metric: Metric) => boolean): CallLine[] =>
    watched.filter(({ metric }) => callMetrics.includes(metric.kind) && isAbout(metric)).map(toLine);
  const firsts = uniqueBy(records, ({ deployment, operation }) => `${deployment} ${operation}`);
  firsts.sort((a, b) => a.deployment - b.deployment || a.operation - b.operation);
  const operations = firsts.map(({ deployment, operation: index }): Called => {
    const host = kernel.hosts[deployment] as DeploymentHost;
    const operation = host.program.operations[index]?.name ?? '';
    return {
      name: kernel.hosts.length > 1 ? `${host.deployment.called}.${operation}` : operation,
      record: findRecord(deployment, index),
      lines: listLines((metric) => 'operation' in metric && metric.deployment === deployment && metric.operation === operation),
    };
  });
  const services = kernel.system.services.flatMap(({ name }, service): Called | [] => {
    const record = log?.records.get(service);
    const lines = listLines((metric) => 'service' in metric && metric.name === name);
    return record && (lines.length > 0 || log?.sources.some(({ component }) => component === service)) ? { name, record, lines } : [];
  });
  return [...operations, ...services];
}

function toLine({ metric, limit, fails }: Watched): CallLine {
  const isGoal = metric.kind === 'latency' && limit !== null && limit.operator.startsWith('<') && Number.isFinite(limit.value);
  return { callers: callersOf(metric), goal: isGoal ? { statistic: metric.statistic, limit: limit.value } : undefined, fails };
}
