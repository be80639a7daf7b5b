// What a figure of a network, a spread or a whole run says.

import type { Arrivals } from '../../../findings/explanation/arrivals.ts';
import type { Explanation, Fact, Outcome, Subject } from '../../../findings/explanation/explanation.ts';
import type { Limit } from '../../../findings/explanation/run-facts.ts';
import { isNetworkMetric, type Metric } from '../../../language/model/metric.ts';
import { metricText } from '../../../language/model/text/metric-text.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { type Blame, explainHarm, explainHarmless, type ObservedRun } from './account.ts';
import { blameAt, blameOutage, listFaultsBehindSpread, listOutagesOf } from './blame.ts';
import type { InjectedFault } from './fault-periods.ts';
import { blameHoldUp } from './held-up.ts';
import type { ObservedSpread } from './observe.ts';

/** The only metric of an expectation, with its value. */
export interface Figure {
  readonly metric: Metric;
  readonly limit: Limit;
  readonly value: number;
}

export function explainFigure(run: ObservedRun, figure: Figure, isMet: boolean): Explanation {
  const [subject, outcome] = interpret(run, figure);
  const arrivals = followSpread(run, figure.metric);
  const isPartial = outcome.kind === 'connected' && outcome.share < 1;
  if (isMet && !isPartial) return addArrivals(explainHarmless(run, subject, outcome), arrivals, figure.limit, isMet);
  if (arrivals && figure.value === Infinity && findShareUp(arrivals) !== null)
    return addArrivals(explainHarm(run, subject, outcome, blameAbsence(run, arrivals)), arrivals, figure.limit, isMet);
  const { faults, causes: facts } = blameFigure(run, figure, arrivals);
  const victims = facts.filter(({ kind }) => kind === 'carried');
  const unreached = arrivals && figure.value === Infinity ? [tellUnreached(run, arrivals.missed, arrivals)] : [];
  const causes = facts.filter((fact) => !victims.includes(fact));
  return addArrivals(explainHarm(run, subject, outcome, { faults, causes }, [...victims, ...unreached]), arrivals, figure.limit, isMet);
}

/** The share of the counted members that were up while a value spread. Null unless that is less than it had to reach. */
export function findShareUp(arrivals: Arrivals | undefined): number | null {
  if (!arrivals?.share) return null;
  const { nodes, missed, down, byzantine, away = [], share } = arrivals;
  const counted: number = nodes.length + missed.length - new Set([...down, ...byzantine]).size;
  const up: number = (counted - away.length) / counted;
  return up < share - 1e-9 ? up : null;
}

function blameAbsence(run: ObservedRun, arrivals: Arrivals): Blame {
  const { away = [] } = arrivals;
  const faults = listStopsDuring(run, arrivals).filter(({ nodes }) => nodes.some((node) => away.includes(node)));
  return { faults, causes: [tellUnreached(run, away, arrivals)] };
}

function listStopsDuring({ faults }: ObservedRun, { times }: Arrivals): InjectedFault[] {
  const during = faults.filter(({ from, to }) => from <= (times.at(-1) ?? -1) && to >= (times[0] ?? Infinity));
  return during.filter(({ fault }) => fault.kind === 'crash' || fault.kind === 'outage');
}

/** Null unless the metric is the `reach` of an event among several members. */
export function explainReach(run: ObservedRun, metric: Metric, limit: Limit | undefined, isMet: boolean): Explanation | null {
  if (metric.kind !== 'reach') return null;
  const spread = run.spreads.find(({ deployment, event }) => deployment === metric.deployment && event === metric.event);
  if (!spread || spread.members < 2) return null;
  const arrivals = followSpread(run, metric);
  return addArrivals(explainReached(run, metric, spread, arrivals), arrivals, limit, isMet);
}

function explainReached(run: ObservedRun, metric: Metric, spread: ObservedSpread, arrivals: Arrivals | undefined): Explanation {
  const subject: Subject = { kind: 'event', name: spread.event };
  const outcome: Outcome = { kind: 'reaches', count: spread.reached, total: spread.members, by: spread.reachedAt };
  const earlier = run.faults.filter(({ from }) => from <= spread.reachedAt);
  if (spread.reached === spread.members) return explainHarmless({ ...run, faults: earlier }, subject, outcome);
  const causes = spread.explainUnreached();
  if (causes.length > 0) return explainHarm(run, subject, outcome, blameAt(run, causes, run.faults, spread.reachedAt));
  const faults = listFaultsBehindSpread(run, metric, spread.unreached);
  return explainHarm(run, subject, outcome, { faults, causes }, [tellUnreached(run, spread.unreached, arrivals)]);
}

/** How far the only item has spread, or one that misses a working member. That says more than the calls that started them. */
export function explainShownSpread(run: ObservedRun): Explanation | null {
  const spread = run.spreads.find(({ followLeast, members, reached }) => followLeast && members > 1 && reached > 0);
  const least = spread?.followLeast?.();
  if (!spread || !least) return null;
  const arrivals = findAway(run, least.arrivals);
  const { nodes, times, missed, down, byzantine, away = [], values } = arrivals;
  const excused = new Set([...down, ...byzantine, ...away]);
  if (values > 1 && missed.every((node) => excused.has(node))) return null;
  if (missed.length === 0) return explainWholeSpread(run, spread.event, arrivals, least.explain());
  const explainUnreached = values > 1 ? () => [] : spread.explainUnreached;
  const own = { ...spread, reached: nodes.length, reachedAt: times.at(-1) ?? 0, unreached: missed, explainUnreached };
  const metric: Metric = { kind: 'reach', deployment: spread.deployment, event: spread.event };
  return { ...explainReached(run, metric, own, arrivals), arrivals };
}

/** It counts from when the item sets out, as a `time_to_reach` does. */
function explainWholeSpread(run: ObservedRun, event: string, arrivals: Arrivals, causes: readonly Fact[]): Explanation {
  const { nodes, times } = arrivals;
  const [from = 0, by = 0] = [times[0], times.at(-1)];
  const subject: Subject = { kind: 'event', name: event };
  const outcome: Outcome = { kind: 'reaches', count: nodes.length, total: nodes.length, by, from };
  const holdUp = blameHoldUp(run, causes, arrivals);
  if (holdUp) return { ...explainHarm(run, subject, outcome, holdUp), arrivals };
  const earlier = run.faults.filter((fault) => fault.from <= by);
  return { ...explainHarmless({ ...run, faults: earlier }, subject, outcome), facts: causes, arrivals };
}

function followSpread(run: ObservedRun, metric: Metric): Arrivals | undefined {
  const arrivals = run.followSpread?.(metric);
  return arrivals && findAway(run, arrivals);
}

function findAway(run: ObservedRun, arrivals: Arrivals): Arrivals {
  const { missed, down, byzantine } = arrivals;
  const hit = new Set(listStopsDuring(run, arrivals).flatMap(({ nodes }) => nodes));
  for (const node of [...down, ...byzantine]) hit.delete(node);
  return { ...arrivals, away: missed.filter((node) => hit.has(node)) };
}

function tellUnreached({ system }: ObservedRun, unreached: readonly number[], arrivals: Arrivals | undefined): Fact {
  const names = nodeNames(system, unreached);
  const missed = new Set(unreached);
  const nameMissed = (nodes: readonly number[] = []): string[] =>
    nodeNames(
      system,
      nodes.filter((node) => missed.has(node)),
    );
  const faulty = arrivals && {
    down: nameMissed(arrivals.down),
    byzantine: nameMissed(arrivals.byzantine),
    away: nameMissed(arrivals.away),
  };
  return { kind: 'unreached', names, ...faulty, nodes: names };
}

function addArrivals(explanation: Explanation, arrivals: Arrivals | undefined, limit: Limit | undefined, isMet: boolean): Explanation {
  return arrivals ? { ...explanation, arrivals: { ...arrivals, limit, isMet } } : explanation;
}

function interpret({ system }: ObservedRun, { metric, value, limit }: Figure): [Subject, Outcome] {
  const network: Subject = { kind: 'network', name: (isNetworkMetric(metric) && metric.on) || system.name };
  const event: Subject = { kind: 'event', name: 'event' in metric ? metric.event : '' };
  switch (metric.kind) {
    case 'link_utilization':
      return [network, value === Infinity ? { kind: 'unrouted' } : { kind: 'busiest-link', share: value, limit: limit.value }];
    case 'stays_connected':
      return [network, value === 1 ? { kind: 'connected', share: 1 } : { kind: 'split' }];
    case 'connected_share':
      return [network, { kind: 'connected', share: value }];
    case 'worst_diameter':
    case 'worst_latency':
      return [network, value === Infinity ? { kind: 'split' } : { kind: 'diameter', value, limit }];
    case 'time_to_reach':
      return [event, { kind: 'spreads', share: metric.share, statistic: metric.statistic, time: value, limit: limit.value }];
    case 'repeats':
      return [event, { kind: 'repeats', share: value }];
    case 'count':
      return [event, { kind: 'happens', count: value }];
    case 'messages_per':
      return [
        { kind: 'operation', name: metric.operation },
        { kind: 'messages-per-call', count: value },
      ];
    default:
      return [
        { kind: 'metric', name: metricText(metric) },
        { kind: 'figure', value, limit },
      ];
  }
}

function blameFigure(run: ObservedRun, { metric, value, limit }: Figure, arrivals: Arrivals | undefined): Blame {
  const causes = run.explainMetric(metric);
  if (isNetworkMetric(metric)) return blameAt(run, causes, run.faults, causes[0]?.at ?? 0);
  if (metric.kind === 'time_to_reach')
    return (arrivals && blameHoldUp(run, causes, arrivals)) ?? { faults: listFaultsBehindSpread(run, metric, []), causes };
  const lacksWork = (metric.kind === 'count' || metric.kind === 'throughput') && value <= limit.value && limit.operator !== '<';
  if (!lacksWork || !('deployment' in metric)) return { faults: [], causes };
  const [outage] = listOutagesOf(run, metric.deployment);
  return outage ? blameOutage(run, outage) : { faults: [], causes: [...causes, ...run.explainCongestion(metric.deployment)] };
}
