import { missingPause } from '../../../analysis/needs/missing-pause.ts';
import { ifDecided } from '../../../base/work.ts';
import { callersText } from '../../../language/model/callers.ts';
import type { RequestMetric, ServiceMetric } from '../../../language/model/metric.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import { spanKey } from '../../../language/model/span-key.ts';
import { findWarmTime } from '../clients/caller-outages.ts';
import type { Call, Calls, MadeCall, OperationCalls } from '../clients/calls.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Kernel } from '../kernel.ts';
import { WriteTracker } from '../monitors/write-tracker.ts';
import { hasSurroundings } from '../services/call-routes.ts';
import { ServiceMonitor } from '../services/service-monitor.ts';
import { anomaliesOf } from './anomalies.ts';
import { listAskedMetrics } from './asked-metrics.ts';
import { type Downtime, longestOutage } from './downtime.ts';
import { type Estimate, type EstimatedMetric, estimateKey, isFailoverMetric, unfinishedOutage } from './metrics.ts';
import { addCallerOutage, measureLatency } from './served.ts';

/* `downtime`, `latency`, `lost_writes` and `anomalies` cost more than the other metrics, so a run measures them only if an expectation names them. */

function askedMetrics({ scenario }: Kernel): EstimatedMetric[] {
  return listAskedMetrics(scenario).filter(isFailoverMetric);
}

/** Starts to follow the writes that `lost_writes` asks about, or all writes. Call it before the first step of the run. */
export function trackWrites(kernel: Kernel, all: boolean): void {
  if (kernel.error) return;
  const asked = askedMetrics(kernel).flatMap((metric) => (metric.kind === 'lost_writes' && 'operation' in metric ? [metric] : []));
  for (const host of kernel.hosts) {
    const names = asked.filter(({ deployment }) => deployment === host.index).map(({ operation }) => operation);
    const stores = host.program.stores.filter(({ operation }) => all || names.includes(host.program.operations[operation]?.name ?? ''));
    if (stores.length > 0) host.trackers = stores.map((store) => new WriteTracker(kernel, host, store));
  }
}

/** Null unless the scenario measures a service or its calls depend on more than the protocols, so that other runs pay nothing. */
export function monitorServices(calls: Calls, applied: readonly FaultAction[]): ServiceMonitor | null {
  const { kernel } = calls;
  const services = askedMetrics(kernel).flatMap((metric) => ('service' in metric ? [metric.service] : []));
  if (kernel.error || (services.length === 0 && !(calls.hasClients && hasSurroundings(kernel.system)))) return null;
  return ifDecided(() => new ServiceMonitor(calls, services, applied));
}

/** The span keys of the expectations about histories, if a store that was called has lost writes that its reads don't show. */
export function historiesWithLosses({ scenario, services, hosts, calls }: Kernel): string[] {
  const histories = scenario.expectations.filter(({ expect }) => expect.kind === 'history');
  const hasLoss = (host: DeploymentHost): boolean =>
    Boolean(calls?.records.some(({ deployment }) => deployment === host.index) && services?.writesLostWith(host, []));
  return histories.length > 0 && hosts.some(hasLoss) ? histories.map(({ span }) => spanKey(span)) : [];
}

/** The metrics that the scenario asks for, by `estimateKey`. */
export function measureFailover(kernel: Kernel, calls: Calls, applied: readonly FaultAction[]): Map<string, Estimate> {
  const firstFault = applied[0]?.at ?? Infinity;
  const measured = (metric: EstimatedMetric): Estimate => {
    if (!('service' in metric)) return estimate(metric, calls, applied);
    const { services } = kernel;
    if (kernel.error) return { value: null, doubt: 'the run ended with an error' };
    if (services === null) return { value: null, doubt: 'the needs of the services are too large to follow' };
    if (metric.kind === 'downtime') return measureDowntime(services, metric);
    return metric.kind === 'lost_data' ? services.lostDataOf(metric.service) : services.ofRequests(metric as RequestMetric);
  };
  const qualified = (metric: EstimatedMetric): Estimate => {
    const found = measured(metric);
    if (metric.kind !== 'downtime' || found.doubt !== null || !Number.isFinite(firstFault)) return found;
    const needed = 'service' in metric ? (kernel.services?.deploymentsOf(metric.service) ?? []) : [metric.deployment];
    return { ...found, doubt: missingPause(kernel.system, needed) };
  };
  return new Map(askedMetrics(kernel).map((metric) => [estimateKey(metric), qualified(metric)]));
}

/** Only their requests show how some callers fare, so a run without those leaves their `downtime` open. */
function measureDowntime(services: ServiceMonitor, metric: ServiceMetric): Estimate {
  if (!metric.callers) return services.downtimeOf(metric);
  const { doubt } = services.ofRequests({ ...metric, kind: 'success' });
  const found = services.downtimeOf(metric);
  return { ...found, doubt: found.doubt ?? doubt };
}

function estimate(metric: Exclude<EstimatedMetric, ServiceMetric>, calls: Calls, applied: readonly FaultAction[]): Estimate {
  const { kind, deployment, operation: name } = metric;
  const { kernel } = calls;
  const host = kernel.hosts[deployment] as DeploymentHost;
  const operation = host.program.operations.findIndex((each) => each.name === name);
  const own = calls.listCalls(deployment, operation, metric.callers);
  const { made, awaited, whole: record } = own;
  if (metric.kind === 'latency') return measureLatency({ kernel, applied, record }, metric);
  if (made.length === 0)
    return { value: null, doubt: `\`${name}\` was never called${metric.callers ? ` by \`${callersText(metric.callers)}\`` : ''}` };
  if (kind === 'lost_writes') {
    const { value, doubt } = lostWritesOf(host, operation, made);
    return { value, doubt };
  }
  if (kind === 'anomalies') return anomaliesOf(host);
  if (kernel.services?.routes?.unserved.has(deployment))
    return {
      value: null,
      doubt: `the run doesn't simulate the nodes that replace \`${host.deployment.called}\`, so measure a service instead`,
    };
  if (awaited.length === 0) return { value: null, doubt: 'the clients crashed before any call had ended' };
  const { longest, endedAt, isUnfinished } = findLongestWait(calls, own, applied);
  const doubt = isUnfinished ? unfinishedOutage : null;
  const period = { from: endedAt - longest, to: endedAt };
  const declared = kernel.services?.declaredPartOf(host, period);
  const outage = { ...period, isUnfinished: isUnfinished && !awaited.some(({ answeredAt }) => answeredAt >= endedAt), facts: [] };
  const ofAll = { value: longest, doubt, isUnfinished, outage, ...(declared && { declared }) };
  return addCallerOutage({ kernel, applied, record }, metric, ofAll);
}

/** The longest time in which calls of an operation waited, and none got an answer. An answer to anybody ends the cold start. */
export function findLongestWait(calls: Calls, { awaited, whole }: OperationCalls, applied: readonly FaultAction[]): Downtime {
  const warm = findWarmTime(whole, applied[0]?.at ?? Infinity);
  return longestOutage(awaited, calls.kernel.now, warm, calls.grace, (call) => calls.isOnSchedule(call));
}

/** @param made all calls of the operation. */
export function lostWritesOf(
  host: DeploymentHost,
  operation: number,
  made: readonly Call[],
): Estimate & { readonly calls?: readonly MadeCall[] } {
  const { kernel, program } = host;
  const tracker = host.trackers?.find(({ store }) => store.operation === operation);
  const withStore = tracker && kernel.services?.writesLostWith(host, made);
  if (withStore) {
    const doubt = kernel.services?.hasSeveralDisasters
      ? "the other faults may have lost more writes, which isn't tracked across a takeover"
      : null;
    return { value: withStore.length, doubt, calls: withStore };
  }
  const lost = tracker?.lostAmong(made) ?? `\`${program.protocol}\` has no \`stores\` line for \`${program.operations[operation]?.name}\``;
  return typeof lost === 'string' ? { value: null, doubt: lost } : { value: lost.length, doubt: null, calls: lost };
}
