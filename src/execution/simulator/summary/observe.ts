// Collects, at the end of a run, what its summary needs beyond the result: how each operation and service fared over time.

import type { Fact, FactOf } from '../../../base/explanation/explanation.ts';
import type { MeasuredOutage } from '../../../base/explanation/measured-outage.ts';
import type { ZoneCalls } from '../../../base/explanation/run-facts.ts';
import { groupBy } from '../../../base/group-by.ts';
import { excessOf } from '../../../language/model/fault-budget.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { FaultAction } from '../../../language/model/scenario.ts';
import type { FaultModel, System } from '../../../language/model/system.ts';
import type { CallRecord } from '../clients/call-record.ts';
import type { Call, Calls } from '../clients/calls.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import { explainFullUplink } from '../monitors/full-uplink.ts';
import type { ServiceRequests } from '../result.ts';
import { doubtBundles } from '../verdicts/bundles.ts';
import { findLongestWait, lostWritesOf } from '../verdicts/failover-metrics.ts';
import { estimateIn, estimateKey, isMeasured, type RunSample, sampleKey, sumCalls, unfinishedOutage } from '../verdicts/metrics.ts';
import { faultsBehind } from './bystanders.ts';
import { faultPeriods, type InjectedFault } from './fault-periods.ts';
import type { Conflict } from './history.ts';
import type { InferredOutage, OutageLog } from './inferred-outages.ts';
import { isOutage } from './noticed-outage.ts';
import type { ExplainedPeriod, Period } from './summary.ts';
import { measureZones } from './zone-calls.ts';

export interface Observations {
  readonly operations: readonly ObservedOperation[];
  readonly services: readonly ObservedService[];
  readonly requests: readonly ObservedRequests[];
  readonly lostStores: readonly (string | undefined)[];
  /** How far each event has got. */
  readonly spreads: readonly ObservedSpread[];
  readonly faults: readonly InjectedFault[];
  /** The longest first. Empty if the members change, because the declared quorums no longer apply then. */
  readonly outages: readonly InferredOutage[];
  /** Whether the system has fault models, and the scripted faults exceed each of them. */
  readonly exceedsModels: boolean;
  readonly events: readonly { readonly time: number; readonly deployment: number; readonly node: string; readonly name: string }[];
  /** For each expectation, the calls that violate its consistency criterion. */
  readonly conflicts: readonly (Conflict | undefined)[];
  listZones?(): readonly ZoneCalls[];
  /** What decides the value of a metric of a network or a spread. */
  explainMetric(metric: Metric): readonly Fact[];
  /** The member whose uplink is full at the end of the run, if any. */
  explainCongestion(deployment: number): readonly Fact[];
  /** Whether the verdict on a metric qualifies its value in a way that no fact does. */
  hasCaveats(metric: Metric): boolean;
}

export interface ObservedOperation {
  readonly deployment: number;
  readonly operation: string;
  /** Qualified by the deployment if the system has several: `db.Write`. */
  readonly name: string;
  /** Whether the protocol declares that it stores a value. */
  readonly isWrite: boolean;
  readonly record: CallRecord;
  /** The calls that count for the metrics, in the order of invocation. `target` is the node of the last attempt. */
  readonly calls: readonly {
    readonly invokedAt: number;
    readonly answeredAt: number;
    readonly client: number;
    readonly target: number;
    readonly count: number;
    readonly isMeasured: boolean;
  }[];
  /** The latencies of the answered calls, ascending. */
  readonly latencies: Float64Array;
  /** The number of calls that don't count because the run ended first, although they had waited longer than any answered call. */
  readonly overdue: number;
  readonly isStuck: boolean;
  /** The period that `downtime` measures. */
  readonly longestWait: Period & { readonly isUnfinished: boolean };
  /** Set if `downtime` has measured a longer one, of a single caller. */
  readonly callerOutage: MeasuredOutage | undefined;
  /** Whether the run ends during that wait or a shorter one. */
  readonly endsInOutage: boolean;
  /** Whether the longest wait stands out from the time that calls take anyway. */
  readonly hasOutage: boolean;
  /** Set if a split kept a typical victim from the nodes that could have answered. */
  readonly stranding: ExplainedPeriod | null;
  /** Null if it is unknown. */
  readonly lostWrites: number | null;
  /** The faults of the run that can have affected it. */
  readonly faults: readonly InjectedFault[];
}

export interface ObservedService {
  readonly name: string;
  /** The longest first. */
  readonly outages: readonly Period[];
  readonly outage: MeasuredOutage | undefined;
  /** Why the longest outage may be longer. */
  readonly doubt: string | null;
  /** The faults of the run that can have affected it. */
  readonly faults: readonly InjectedFault[];
}

export interface ObservedRequests extends ServiceRequests {
  /** When the first and the last request without an answer arrived. */
  readonly failures: Period | undefined;
  /** The longest time during which a node on their way was behind. */
  readonly jam: ExplainedPeriod | undefined;
  readonly wait: FactOf<'queue-wait'> | undefined;
  /** The faults of the run that can have affected the service. */
  readonly faults: readonly InjectedFault[];
}

export interface ObservedSpread {
  readonly deployment: number;
  readonly event: string;
  readonly members: number;
  /** How many of them have emitted it, and when the last of those first did. */
  readonly reached: number;
  readonly reachedAt: number;
  explainUnreached(): readonly Fact[];
}

export function observe(
  calls: Calls,
  sample: RunSample,
  applied: readonly FaultAction[],
  conflicts: Observations['conflicts'],
): Observations {
  const { kernel } = calls;
  const { system } = kernel;
  const byOperation = groupBy(calls.records, ({ deployment, operation }) => `${deployment} ${operation}`);
  const exceeds = (model: FaultModel): boolean => excessOf(system, model, kernel.scenario.actions).length > 0;
  const faults = faultPeriods(system, applied, kernel.now);
  const graph = kernel.outageLog?.graph ?? null;
  const faultsOf = (made: readonly Call[]): readonly InjectedFault[] => {
    const component = graph?.components.findIndex(({ kind, index }) => kind === 'deployment' && index === made[0]?.deployment) ?? -1;
    return faultsBehind(system, graph, component, faults, new Set(made.map(({ client }) => client)));
  };
  const sent = kernel.services?.sent;
  const log = changesMembers(calls, applied) ? null : kernel.outageLog;
  const operations = [...byOperation.values()]
    .map((made) => observedOperation(calls, sample, made, applied, faultsOf(made), log))
    .sort((a, b) => a.deployment - b.deployment);
  return {
    outages: log?.outages(faults) ?? [],
    exceedsModels: system.faultModels.length > 0 && system.faultModels.every(exceeds),
    operations,
    listZones: () => [
      ...operations.flatMap(({ name, record }) => measureZones(system, name, record)),
      ...[...(sent?.requests.log.records ?? [])].flatMap(([service, record]) => {
        const name = system.services[service]?.name;
        return name === undefined ? [] : measureZones(system, name, record);
      }),
    ],
    services: [...(sample.estimates ?? [])].flatMap(([key, { outages, outage, doubt }]) => {
      const name = key.slice(estimateKey({ kind: 'downtime', service: 0, name: '' }).length);
      const service = listMeasurable(system).indexOf(name);
      return outages ? [{ name, outages, outage, doubt, faults: faultsBehind(system, graph, service, faults) }] : [];
    }),
    requests: (sent?.listServices() ?? []).map((requests) => {
      const service = system.services.findIndex(({ name }) => name === requests.service);
      return {
        ...requests,
        failures: sent?.findFailures(service),
        jam: sent?.findJam(service),
        wait: sent?.findLongestWait(service),
        faults: faultsBehind(system, graph, service, faults),
      };
    }),
    lostStores: listLostStores(system, sample),
    spreads: observeSpreads(calls),
    faults,
    events: kernel.hosts
      .flatMap(({ index: deployment, tallies, program }) =>
        tallies.flatMap(({ count, first }, event) => {
          const name = program.events[event]?.name ?? '';
          // An event that happens all the time, such as a commit, marks no turning point.
          return count > first.length
            ? []
            : first.map(({ time, node }) => ({ time, deployment, node: system.nodes[node]?.name ?? '', name }));
        }),
      )
      .sort((a, b) => a.time - b.time),
    conflicts,
    ...observeMetrics(calls, sample),
  };
}

function observeMetrics({ kernel }: Calls, sample: RunSample): Pick<Observations, 'explainMetric' | 'explainCongestion' | 'hasCaveats'> {
  return {
    explainMetric: (metric) => estimateIn(metric, sample)?.explain?.() ?? [],
    explainCongestion: (deployment) => explainFullUplink(kernel, kernel.system.deployments[deployment]?.members ?? []),
    hasCaveats(metric) {
      const { doubt = null, declared, cause, explain } = estimateIn(metric, sample) ?? {};
      const hasExample = metric.kind === 'repeated_results' || (cause !== undefined && !explain);
      if (doubtBundles(metric, sample)) return true;
      return hasExample || declared !== undefined || kernel.services?.inflates(metric) || (doubt !== null && doubt !== unfinishedOutage);
    },
  };
}

/** The name for each `service` of a metric. */
function listMeasurable({ services, deployments }: System): string[] {
  return [...services.map(({ name }) => name), ...deployments.map(({ called }) => called)];
}

/** By service, the store of which nothing is left, if `lost_data` has found one. */
export function listLostStores(system: System, sample: RunSample): (string | undefined)[] {
  return listMeasurable(system).map((name, service) => estimateIn({ kind: 'lost_data', service, name }, sample)?.lostStore);
}

function observeSpreads({ kernel }: Calls): ObservedSpread[] {
  return kernel.hosts.flatMap(({ index: deployment, tallies, program, members }) =>
    tallies.map(({ nodes, reachedAt }, at) => {
      const isReached = (node: number): boolean => nodes[node] === 1;
      const reached = members.filter(isReached).length;
      const explainUnreached = (): Fact[] => kernel.outageLog?.explainUnreached(members, isReached, reachedAt) ?? [];
      return { deployment, event: program.events[at]?.name ?? '', members: members.length, reached, reachedAt, explainUnreached };
    }),
  );
}

/** Whether nodes join or leave, or a call names a node, as one that adds a member does. */
function changesMembers({ kernel: { system }, records }: Calls, applied: readonly FaultAction[]): boolean {
  const namesNode = system.deployments.map(({ protocol }) =>
    system.protocols[protocol]?.operations.map(({ fields }) => fields.some(({ type }) => JSON.stringify(type).includes('"Node"'))),
  );
  return (
    applied.some(({ action }) => action.kind === 'join' || action.kind === 'leave') ||
    records.some(({ deployment, operation }) => namesNode[deployment]?.[operation])
  );
}

function observedOperation(
  calls: Calls,
  sample: RunSample,
  made: readonly Call[],
  applied: readonly FaultAction[],
  faults: readonly InjectedFault[],
  log: OutageLog | null,
): ObservedOperation {
  const { kernel } = calls;
  const { deployment, operation: index } = made[0] as Call;
  const host = kernel.hosts[deployment] as DeploymentHost;
  const operation = host.program.operations[index]?.name ?? '';
  const { awaited, record } = calls.listCalls(deployment, index);
  const hasEnded = (row: number): boolean => record.outcomeOf(row) !== 'open';
  const counting = awaited.filter((_, row) => hasEnded(row));
  const { latencies } = record.sortLatencies(record.isGood);
  const { longest, endedAt, isUnfinished } = findLongestWait(calls, awaited, applied);
  const slowest = latencies.at(-1) ?? 0;
  const due = awaited.filter((call, row) => hasEnded(row) || kernel.now - call.invokedAt > slowest);
  const endsInOutage = isUnfinished || endedAt === kernel.now;
  const wait = {
    from: endedAt - longest,
    to: endedAt,
    isUnfinished: endsInOutage && awaited.every(({ answeredAt }) => answeredAt < endedAt),
  };
  const lost = kernel.error ? null : lostWritesOf(host, index, made).value;
  const hasOutage = isOutage(due, wait, faults);
  const victims = counting.filter(
    ({ invokedAt, answeredAt }) => answeredAt < 0 || (hasOutage && invokedAt >= wait.from && invokedAt < wait.to),
  );
  const [worst = []] = [...groupBy(victims, ({ client }) => client).values()].sort((a, b) => b.length - a.length);
  const victim = worst[worst.length >> 1];
  const measured = estimateIn({ kind: 'downtime', deployment, operation }, sample)?.outage;
  return {
    deployment,
    operation,
    name: kernel.hosts.length > 1 ? `${host.deployment.called}.${operation}` : operation,
    isWrite: host.program.stores.some((store) => store.operation === index),
    record,
    calls: counting.map((call) => ({
      invokedAt: call.invokedAt,
      answeredAt: call.answeredAt,
      client: call.client,
      target: call.target,
      count: call.count,
      isMeasured: isMeasured(call, kernel),
    })),
    latencies,
    overdue: sumCalls(due) - sumCalls(counting),
    isStuck: sample.operations.get(sampleKey(deployment, operation))?.isStuck === true,
    longestWait: wait,
    callerOutage: measured?.caller === undefined ? undefined : measured,
    endsInOutage,
    hasOutage,
    stranding: (victim && log?.findStranding(host.deployment, victim.client, victim.invokedAt)) ?? null,
    lostWrites: lost,
    faults,
  };
}
