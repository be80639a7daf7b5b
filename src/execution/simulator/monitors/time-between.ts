import { formatDuration } from '../../../base/units.ts';
import type { Statistic } from '../../../language/model/builtins/metrics.ts';
import { isAmong } from '../../../language/model/callers.ts';
import type { SpreadMetric } from '../../../language/model/metric.ts';
import { walkStatements } from '../../../language/model/walk.ts';
import type { DeploymentHost } from '../deployment-host.ts';
import { Flag } from '../node-status.ts';
import type { Estimate } from '../verdicts/metrics.ts';
import { statistic } from '../verdicts/statistic.ts';
import type { EventLog, SpreadLog } from './spread-log.ts';

type TimeBetween = Extract<SpreadMetric, { kind: 'time_between' }>;

/** If one of the events has no field, all emissions belong together. */
export function watchTimeBetween(host: DeploymentHost, log: SpreadLog, metric: TimeBetween): () => Estimate {
  const { event, second } = metric;
  const hasValues = host.program.events.every(({ name, fields }) => fields.length > 0 || (name !== event && name !== second));
  const starts = log.watchEvent(event, Number(hasValues));
  const ends = log.watchEvent(second, Number(hasValues));
  return () => measure(host, starts, ends, metric);
}

function measure(host: DeploymentHost, starts: EventLog, ends: EventLog, metric: TimeBetween): Estimate {
  const { measureFrom, end, system } = host.kernel;
  const correct = listCorrectEmitters(host, metric.second);
  const times: number[] = [];
  const missing: { readonly node: number; readonly start: number }[] = [];
  for (const [
    value,
    {
      nodes: [origin],
      times: [start = 0],
    },
  ] of starts.values) {
    if (start < measureFrom || !isAmong({ caller: origin ?? -1 }, metric.callers)) continue;
    const reach = ends.values.get(value);
    const reachedAt = new Map(reach?.nodes.map((node, at) => [node, reach.times[at]!]));
    for (const node of correct) {
      const time = reachedAt.get(node);
      // A broadcast doesn't reach its sender.
      if (node === origin && (starts === ends || (reach && time === undefined))) continue;
      if (time === undefined) missing.push({ node, start });
      else times.push(Math.max(0, time - start));
    }
  }
  const longest = times.reduce((most, time) => Math.max(most, time), -1);
  // A value that has had no more time than another one needed is still on its way.
  const overdue = missing.filter(({ start }) => end - start > longest);
  const value = statistic(Float64Array.from([...times, ...overdue.map(() => Infinity)]).sort(), metric.statistic);
  if (value !== Infinity) return { value, doubt: null };
  const { node, start } = overdue[0]!;
  const cause = `(${system.nodes[node]!.name} has no ${metric.second} for the ${metric.event} at ${formatDuration(start)})`;
  return { value, doubt: null, cause };
}

/** A statistic of the times at which the correct members first emit an event. */
export function watchTimeToEach(host: DeploymentHost, log: SpreadLog, event: string, kind: Statistic): () => Estimate {
  const { values } = log.watchEvent(event, 0);
  return () => {
    const [reach] = values.values();
    const emittedAt = new Map(reach?.nodes.map((node, at) => [node, reach.times[at]!]));
    const correct = listCorrectEmitters(host, event);
    const value = statistic(Float64Array.from(correct, (node) => emittedAt.get(node) ?? Infinity).sort(), kind);
    if (value !== Infinity) return { value, doubt: null };
    const silent = correct.find((node) => !emittedAt.has(node))!;
    return { value, doubt: null, cause: `(${host.kernel.system.nodes[silent]!.name} has no ${event})` };
  };
}

function listCorrectEmitters(host: DeploymentHost, event: string): number[] {
  return listEmitters(host, event).filter((node) => !host.kernel.status.has(node, Flag.down | Flag.byzantine));
}

/** The members, without those whose roles have no code that emits the event. */
function listEmitters({ kernel, deployment }: DeploymentHost, event: string): readonly number[] {
  const { handlers, functions } = kernel.system.protocols[deployment.protocol]!;
  const roles = new Set<string | null>();
  for (const { body, role } of [...handlers, ...functions]) {
    walkStatements(
      body,
      (statement) => {
        if (statement.kind === 'emit' && statement.event === event) roles.add(role);
      },
      () => {},
    );
  }
  if (roles.has(null) || roles.size === 0) return deployment.members;
  return [...new Set(deployment.roles.flatMap(({ name, nodes }) => (roles.has(name) ? nodes : [])))];
}
