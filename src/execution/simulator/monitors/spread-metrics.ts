import { valueIfAny } from '../../../analysis/wording/expression-text.ts';
import { WeakMemo } from '../../../base/memo.ts';
import type { Arrivals } from '../../../findings/explanation/arrivals.ts';
import type { Fact } from '../../../findings/explanation/explanation.ts';
import type { Statistic } from '../../../language/model/builtins/metrics.ts';
import type { Expression } from '../../../language/model/code.ts';
import { systemEnvironment } from '../../../language/model/environment.ts';
import type { NodeMetric } from '../../../language/model/metric.ts';
import { isSpreadMetric, type SpreadMetric } from '../../../language/model/metric.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import { findServiceRate } from '../../../language/model/service-rates.ts';
import { metricText } from '../../../language/model/text/metric-text.ts';
import { nodesOf } from '../../../language/model/value-operations.ts';
import { walkExpression } from '../../../language/model/walk.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import type { Kernel } from '../kernel.ts';
import { Flag } from '../node-status.ts';
import type { Utilization } from '../result.ts';
import { listAskedCode, listAskedMetrics } from '../verdicts/asked-metrics.ts';
import type { Estimate } from '../verdicts/metrics.ts';
import { statistic } from '../verdicts/statistic.ts';
import { HopLog } from './hop-log.ts';
import { explainSpread, listArrivals } from './spread-facts.ts';
import { type EventLog, type MessageLog, type Reach, SpreadLog, startReach } from './spread-log.ts';
import { watchTimeBetween, watchTimeToEach } from './time-between.ts';

interface Asked {
  readonly metric: SpreadMetric;
  /** Its share or its nodes. */
  readonly argument: Expression | undefined;
}

const known = new WeakMemo<Scenario, readonly Asked[]>();

export function spreadMetricsOf(scenario: Scenario): readonly Asked[] {
  return known.get(scenario, () => {
    const found: Asked[] = [];
    const visit = (part: Expression): void => {
      if (part.kind === 'metric' && isSpreadMetric(part.metric)) found.push({ metric: part.metric, argument: part.share ?? part.nodes });
    };
    for (const code of listAskedCode(scenario)) walkExpression(code, visit);
    return found;
  });
}

/** Starts to log what the scenario measures. The result gives the values after the run, by the text of each metric. */
export function watchSpreads(kernel: Kernel): () => [string, Estimate][] {
  const watched = spreadMetricsOf(kernel.scenario).map((asked) => ({ text: metricText(asked.metric), measure: watch(kernel, asked) }));
  return () => watched.map(({ text, measure }) => [text, measure()]);
}

/** Starts to log what only the explanation of a spread needs. */
export function logSpreadCauses(kernel: Kernel): void {
  for (const host of kernel.hosts) {
    for (const { name } of host.program.shows.filter(({ kind }) => kind === 'spread')) {
      watchItems(host, name);
      // Only then does the summary tell of it.
      if (kernel.scenario.expectations.length === 0) kernel.hops ??= new HopLog(kernel);
    }
  }
  for (const metric of listAskedMetrics(kernel.scenario)) {
    if (metric.kind === 'time_to_reach') kernel.hops ??= new HopLog(kernel);
    if (metric.kind === 'reach') watchFirstEmissions(kernel.hosts[metric.deployment] as DeploymentHost, metric.event);
  }
}

/** When each member first emits an event whose `reach` was observed, whatever its value. */
export function followReach(host: DeploymentHost, event: string): Arrivals {
  const [reach = startReach()] = watchFirstEmissions(host, event).values.values();
  return listArrivals(host, reach, null, 1);
}

export interface FollowedItem {
  readonly arrivals: Arrivals;
  /** Where its time went. */
  explain(): Fact[];
}

/** The item of a `show spread` line that misses most working members, although it has had time. Undefined if there is none. */
export function followLeastSpread(host: DeploymentHost, event: string): FollowedItem | undefined {
  const { members, kernel } = host;
  const items = [...watchItems(host, event).values.values()];
  const longest = items.reduce((most, { times }) => Math.max(most, times.at(-1)! - times[0]!), 0);
  const working = members.filter((node) => !kernel.status.has(node, Flag.down | Flag.byzantine));
  const finished = items.filter(({ times }) => items.length === 1 || times[0]! + 1.5 * longest <= kernel.end);
  const counted = finished.map((item) => ({ item, missed: working.filter((node) => !item.reached.has(node)).length }));
  const [least] = counted.sort((a, b) => b.missed - a.missed);
  if (!least) return undefined;
  const { item } = least;
  return {
    arrivals: listArrivals(host, item, null, items.length),
    explain: () => explainSpread(host, item, item.nodes, item.nodes.length, items.length),
  };
}

/** Their first field tells them apart. */
function watchItems(host: DeploymentHost, event: string): EventLog {
  host.spreads ??= new SpreadLog(host.program);
  return host.spreads.watchEvent(event, 1);
}

function watchFirstEmissions(host: DeploymentHost, event: string): EventLog {
  host.spreads ??= new SpreadLog(host.program);
  return host.spreads.watchEvent(event, 0);
}

function watch(kernel: Kernel, { metric, argument }: Asked): () => Estimate {
  const value = (argument && valueIfAny(argument, systemEnvironment(kernel.system))) ?? null;
  if ('on' in metric) return () => measureNodes(kernel, metric.kind, nodesOf(value) ?? []);
  const host = kernel.hosts[metric.deployment] as DeploymentHost;
  if (metric.kind === 'messages' || metric.kind === 'bytes') {
    const { kind, message } = metric;
    const sent = kernel.network.watchType(
      host.index,
      host.program.messages.findIndex(({ name }) => name === message),
    );
    return () => ({ value: sent[kind], doubt: null });
  }
  host.spreads ??= new SpreadLog(host.program);
  if ('message' in metric) {
    const copies = host.spreads.watchMessage(metric.message);
    if (metric.kind === 'hops') return () => meanOf(listHops(copies).filter((hops) => hops > 0));
    return () => ratio(copies.duplicates, listHops(copies).length);
  }
  if (metric.kind === 'time_between') return watchTimeBetween(host, host.spreads, metric);
  if (metric.kind === 'time_to_all') return watchTimeToEach(host, host.spreads, metric.event, 'max');
  if (metric.kind === 'time_to_each') return watchTimeToEach(host, host.spreads, metric.event, metric.statistic);
  const log = host.spreads.watchEvent(metric.event);
  if (metric.kind !== 'time_to_reach') return () => ratio(log.emissions - log.values.size, log.emissions);
  return () => timeToReach(host, log, value as number, metric.statistic);
}

/** The shares of the measured time for which the busiest uplink and the busiest CPU of some nodes work. */
export function measureUtilization({ network, arrivals }: Kernel, nodes: Iterable<number>): Utilization {
  const busier = (most: number | null, use: number | null = null): number | null =>
    use === null ? most : Math.min(1, Math.max(most ?? 0, use));
  let uplink: number | null = null;
  let cpu: number | null = null;
  for (const node of nodes) {
    uplink = busier(uplink, network.access?.measureUse(node));
    cpu = busier(cpu, arrivals.measureUse(node));
  }
  return { uplink, cpu };
}

function measureNodes(kernel: Kernel, kind: NodeMetric, nodes: readonly number[]): Estimate {
  const { network, arrivals, system } = kernel;
  if (kind === 'upload') return meanOf(nodes.map((node) => network.access?.uploadOf(node) ?? 0));
  const { uplink, cpu } = measureUtilization(kernel, nodes);
  if (kind === 'uplink_use') return { value: uplink, doubt: uplink === null ? 'none of these nodes has an `uplink`' : null };
  if (nodes.some((node) => !arrivals.queues.has(node) && findServiceRate(system, node, () => true).usual > 0))
    return { value: cpu, doubt: 'it leaves out the requests of services, which `utilization` measures' };
  return { value: cpu, doubt: cpu === null ? 'nothing takes time on these nodes; give them a `cpu` or `signatures`' : null };
}

function timeToReach(host: DeploymentHost, { values }: EventLog, share: number, kind: Statistic): Estimate {
  const { kernel, members } = host;
  const correct = new Set(members.filter((node) => !kernel.status.has(node, Flag.down | Flag.byzantine)));
  if (correct.size === 0) return { value: null, doubt: null };
  const needed = Math.max(1, Math.ceil(share * correct.size - 1e-9));
  // Members have no connections when a run begins.
  const from = host.overlay ? kernel.measureFrom : 0;
  const measured = [...values.values()].filter(({ times: [start = 0] }) => start >= from);
  const spreads = measured.map((reach) => {
    const { nodes, times } = reach;
    const [start = 0] = times;
    const reached = times.filter((_, at) => correct.has(nodes[at] as number));
    return { reach, start, reached: reached.length, time: (reached[needed - 1] ?? Infinity) - start };
  });
  const longest = spreads.reduce((most, { time }) => (time < Infinity ? Math.max(most, time) : most), -1);
  // A value that has had no more time than another one needed is still on its way.
  const judged = spreads.filter(({ start, time }) => time < Infinity || kernel.end - start > longest);
  const value = statistic(Float64Array.from(judged, ({ time }) => time).sort(), kind);
  const findDecisive = (): Reach | undefined =>
    judged.filter(({ time }) => time >= (value ?? 0)).sort((a, b) => a.time - b.time || a.reached - b.reached)[0]?.reach;
  const follow = (): Arrivals | undefined => {
    const reach = findDecisive();
    return reach && listArrivals(host, reach, share, judged.length);
  };
  const explain = (): Fact[] => {
    const reach = findDecisive();
    const counted = reach?.nodes.filter((node) => correct.has(node)) ?? [];
    return reach ? explainSpread(host, reach, counted, needed, values.size) : [];
  };
  if (value !== Infinity) return { value, doubt: null, explain, follow };
  const fewest = judged.reduce((least, { reached }) => Math.min(least, reached), needed);
  return { value, doubt: null, follow, cause: `(one value reaches only ${fewest} of the ${correct.size} members that are up at the end)` };
}

function listHops({ contents }: MessageLog): number[] {
  return [...contents.values()].flatMap((hops) => [...hops.values()]);
}

function meanOf(values: readonly number[]): Estimate {
  return { value: statistic(Float64Array.from(values), 'mean'), doubt: null };
}

function ratio(part: number, whole: number): Estimate {
  return { value: whole === 0 ? null : part / whole, doubt: null };
}
