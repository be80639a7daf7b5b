// Sentences about the calls of a run. They state what was observed and in which order. A cause is named only if it follows from which
// nodes were up.

import { groupBy } from '../../../base/group-by.ts';
import { counted, enumerated, formatCount, formatDuration, formatRatio } from '../../../base/units.ts';
import type { Statistic } from '../../../language/model/builtins/metrics.ts';
import type { ServiceMetric } from '../../../language/model/metric.ts';
import type { System } from '../../../language/model/system.ts';
import { walkExpression } from '../../../language/model/walk.ts';
import { phraseFacts } from '../../../output/words/facts.ts';
import { statistic } from '../verdicts/metrics.ts';
import type { InjectedFault } from './fault-periods.ts';
import { type InferredOutage, periodOfOutage } from './inferred-outages.ts';
import { roundedText } from './limit.ts';
import type { Observations, ObservedOperation, ObservedRequests, ObservedService, ObservedSpread } from './observe.ts';
import type { Period, RunSummary } from './summary.ts';

export interface Sentences {
  readonly sentence: string;
  readonly details: readonly string[];
  readonly links?: RunSummary['links'];
  readonly countsLostWrites?: boolean;
}

export interface ObservedRun extends Observations {
  readonly system: System;
}

const timeText = (time: number, limit: number | null = null): string => roundedText(time, 'duration', limit);
const momentText = (time: number): string => formatDuration(Number(time.toPrecision(3)));

/** `db took no writes for 29s after zone a failed, and lost none.` */
export function outageSentences(run: ObservedRun, operation: ObservedOperation, limit: number | null): Sentences {
  const { longestWait: wait, deployment, lostWrites } = operation;
  if (operation.latencies.length === 0) return failureSentences(run, operation);
  const length = `${wait.isUnfinished ? 'at least ' : ''}${timeText(wait.to - wait.from, limit)}`;
  const stopped = operation.isWrite ? 'took no writes' : `answered no ${operation.operation} calls`;
  const lost = lostWrites === null ? '' : `, and lost ${lostWrites === 0 ? 'none' : counted(lostWrites, 'acknowledged write')}`;
  const sentence = `${calledOf(run, operation)} ${stopped} for ${length}${afterFault(operation, wait)}${lost}.`;
  const countsLostWrites = lostWrites !== null;
  const causes = lackingMembers(run, operation);
  if (wait.isUnfinished) return { sentence, countsLostWrites, details: [...causes, 'Calls were still failing when the run ended.'] };
  const event = run.events.findLast(({ time, deployment: of }) => of === deployment && time > wait.from && time <= wait.to);
  const healed = operation.faults.findLast(({ to }) => to > wait.from && to <= wait.to && to > (event?.time ?? 0));
  const since = healed ? ', after the fault had ended' : event ? `, after ${event.name} at ${event.node}` : '';
  // No timeout shortens an outage during which too few members were up.
  const setting = event && !healed && causes.length === 0 ? decisiveSetting(run.system, deployment, wait.to - wait.from) : null;
  return {
    sentence,
    countsLostWrites,
    details: [
      ...causes,
      `It answered again at ${momentText(wait.to)}${since}.`,
      ...(setting ? [`Its failover time depends on ${setting.text}.`] : []),
    ],
    links: setting ? [setting] : [],
  };
}

/** `Etcd had no quorum from 40s to 100s.`, if that was so for most of the operation's longest wait. */
function lackingMembers({ outages }: ObservedRun, { deployment, longestWait: wait }: ObservedOperation): string[] {
  const outage = outages.find((each) => !each.isService && each.deployments[0] === deployment && coversMost(each, wait));
  return outage?.origin ? [`${outage.origin.name} ${outage.origin.lack} ${periodOfOutage(outage)}.`] : [];
}

function coversMost(period: Period, { from, to }: Period): boolean {
  return 2 * (Math.min(period.to, to) - Math.max(period.from, from)) > to - from;
}

export function serviceSentences(run: ObservedRun, service: ObservedService, limit: number | null): Sentences {
  const { name, outages, cause, doubt } = service;
  const [longest] = outages;
  const doubts = doubt === null ? [] : [`This is a lower bound: ${doubt}.`];
  const requests = run.requests.find((each) => each.service === name && each.failures);
  const hurt = requests ? [`${formatCount(requests.calls - requests.succeeded)} of its ${counted(requests.calls, 'request')} failed.`] : [];
  if (!longest)
    return {
      sentence: `${name} ${doubt === null ? 'stayed up' : 'had no measured outage'}${despiteFaults(run)}.`,
      details: [...doubts, ...hurt],
    };
  const length = `${doubt === null ? '' : 'at least '}${timeText(longest.to - longest.from, limit)}`;
  const origin = run.outages.find((each) => each.isService && each.name === name && coversMost(each, longest))?.origin;
  const why = origin ? `: ${origin.name} ${origin.lack}` : '';
  return {
    sentence: `${name} was down for ${length}${afterFault(service, longest)}${why}.`,
    details: [...(cause ? [`It went down ${cause.replace(/^from ([^,]+)/, '$1 into the run')}.`] : []), ...doubts, ...hurt],
  };
}

/** `Api was down from 5s to the end of the run: Etcd had no quorum after n[0] crashed and n[1] crashed.` */
export function inferredSentence(run: ObservedRun, outage: InferredOutage): string {
  const { name, origin, facts, from, to } = outage;
  const [period, after] = [periodOfOutage(outage), afterFault(outage, { from, to: from }, '', '')];
  if (origin?.name === name) return `${name} ${origin.lack} ${period}${after && `,${after}`}.`;
  const others = run.outages.filter((each) => each.isService && each.name !== name && each.from === from && each.to === to);
  const subject = enumerated([name, ...others.map((each) => each.name)], 3);
  const down = `${subject} ${others.length > 0 ? 'were' : 'was'} down ${period}`;
  return origin
    ? `${down}: ${origin.name} ${origin.lack}${after}.`
    : `${down}${after && `,${after}`}${others.length > 0 ? '' : `: ${phraseFacts(facts)}`}.`;
}

/** `23% of the Submit calls failed, from 5.02s to 8.97s, after replica[0] crashed.` */
export function failureSentences(run: ObservedRun, operation: ObservedOperation): Sentences {
  const { calls, name, longestWait: wait } = operation;
  const failed = calls.filter(({ answeredAt }) => answeredAt < 0);
  if (failed.length === 0) return answeredSentences(run, [operation]);
  const period = periodOf(failed);
  const share = failed.length === calls.length ? 'All' : `${formatCount(failed.length)} of`;
  const subject = calls.length === 1 ? `The only ${name} call` : `${share} ${formatCount(calls.length)} ${name} calls`;
  const isOutage = operation.hasOutage && failed.length < calls.length;
  return {
    sentence: `${subject} failed ${periodText(period)}${afterFault(operation, period, ',')}.`,
    details: [
      ...faultyTarget(run, failed),
      ...(isOutage
        ? [
            `No call was answered for ${wait.isUnfinished ? 'at least ' : ''}${timeText(wait.to - wait.from)}, from ${momentText(wait.from)}.`,
          ]
        : []),
    ],
  };
}

export function latencySentences(run: ObservedRun, operation: ObservedOperation, kind: Statistic, limit: number): Sentences {
  const { calls, latencies, name } = operation;
  const value = statistic(latencies, kind);
  if (value === null) return failureSentences(run, operation);
  const measured = describeLatency(name, kind, value, limit);
  const slow = calls.filter(({ invokedAt, answeredAt }) => answeredAt >= 0 && answeredAt - invokedAt > limit);
  if (slow.length === 0) return { sentence: `${measured}.`, details: [] };
  const period = periodOf(slow);
  const share = `${formatCount(slow.length)} of ${counted(latencies.length, 'answered call')}`;
  return {
    sentence: `${measured}${afterFault(operation, period, '', '')}.`,
    details: [`${share} took longer than ${formatDuration(limit)}, ${periodText(period)} into the run.`],
  };
}

const statisticWords: Readonly<Partial<Record<Statistic, string>>> = { max: 'highest', p50: 'median' };

function describeLatency(name: string, kind: Statistic, value: number, limit: number): string {
  return `The ${statisticWords[kind] ?? kind} latency of ${name} was ${timeText(value, limit)}`;
}

/** For an outage that only follows if Byzantine nodes withhold their work. */
export function describePossibleOutage(outage: InferredOutage): string {
  const { name, origin, from } = outage;
  const why = origin ? `: without its faulty nodes, ${origin.name} ${origin.lack}` : '';
  return `${name} could have stopped ${periodOfOutage(outage)}${afterFault(outage, { from, to: from }, ',', '')}${why}.`;
}

/** `120 of 2,003 requests to Checkout failed between 1s and 2s, after zone a failed.` */
export function describeRequests(requests: ObservedRequests): Sentences {
  const { service, calls, succeeded, latency, failures } = requests;
  const share = failures && succeeded > 0 ? `${formatCount(calls - succeeded)} of` : 'All';
  const subject = calls === 1 ? `The only request to ${service}` : `${share} ${formatCount(calls)} requests to ${service}`;
  if (failures) return { sentence: `${subject} failed ${periodText(failures)}${afterFault(requests, failures, ',')}.`, details: [] };
  const answered = calls === 1 ? 'was answered' : 'were answered, the slowest';
  return { sentence: `${subject} ${answered} in ${timeText(latency?.max ?? 0)}${despiteFaults(requests)}.`, details: [] };
}

export function describeSlowRequests(requests: ObservedRequests, kind: Statistic, value: number, limit: number): Sentences {
  const details = requests.failures ? [describeRequests(requests).sentence] : [];
  return { sentence: `${describeLatency(requests.service, kind, value, limit)}${amidFaults(requests)}.`, details };
}

/** `Heard reached all 2,000 members by 2.9s, although zone sydney was cut off.` */
export function describeSpread(run: ObservedRun, { event, members, reached, reachedAt }: ObservedSpread): Sentences {
  if (reached === members)
    return {
      sentence: `${event} reached all ${counted(members, 'member')} by ${momentText(reachedAt)}${despiteFaults(run)}.`,
      details: [],
    };
  return { sentence: `${event} reached ${formatCount(reached)} of ${counted(members, 'member')}${amidFaults(run)}.`, details: [] };
}

/** @param amount in ns, and infinite for everything. */
export function lostDataSentences(run: ObservedRun, { service, name }: ServiceMetric, amount: number, limit: number): Sentences {
  const lost =
    amount === Infinity ? `all data of ${run.lostStores[service] ?? 'a store'}` : `the last ${timeText(amount, limit)} of its writes`;
  return { sentence: `${name} lost ${lost}${run.faults.length === 0 ? '' : ` after ${faultsText(run)}`}.`, details: [] };
}

export function lossSentences(run: ObservedRun, operation: ObservedOperation): Sentences {
  return {
    sentence: `${calledOf(run, operation)} lost ${counted(operation.lostWrites ?? 0, 'acknowledged write')}${amidFaults(operation)}.`,
    countsLostWrites: true,
    details: [],
  };
}

/** For operations of which no call has failed. */
export function answeredSentences(run: ObservedRun, operations: readonly ObservedOperation[]): Sentences {
  const latencies = Float64Array.from(operations.flatMap((each) => [...each.latencies])).sort();
  const slowest = timeText(latencies.at(-1) ?? 0);
  const name = operations.length === 1 ? `${operations[0]?.name} ` : '';
  const subject = latencies.length === 1 ? `The only ${name}call was` : `All ${formatCount(latencies.length)} ${name}calls were`;
  const overdue = operations.reduce((sum, each) => sum + each.overdue, 0);
  const usual = latencies.length < 10 ? [] : [`Half of them took at most ${timeText(statistic(latencies, 'p50') ?? 0)}.`];
  if (overdue > 0) {
    const share = `${formatCount(overdue)} of ${counted(latencies.length + overdue, `${name}call`)}`;
    const faults = run.faults.length === 0 ? '' : ` in which ${faultsText(run)}`;
    return { sentence: `${share} still had no answer at the end of ${faults ? 'a' : 'the'} run${faults}.`, details: usual };
  }
  return {
    sentence: `${subject} answered${latencies.length === 1 ? ' in' : ', the slowest in'} ${slowest}${despiteFaults(run)}.`,
    details: usual,
  };
}

export function despiteFaults(run: Pick<Observations, 'faults'>): string {
  return run.faults.length === 0 ? '' : `, although ${faultsText(run)}`;
}

function amidFaults(run: Pick<Observations, 'faults'>): string {
  return run.faults.length === 0 ? '' : ` in a run in which ${faultsText(run)}`;
}

function faultsText({ faults }: Pick<Observations, 'faults'>): string {
  const onsets = [...new Set(faults.map(({ onset }) => onset))];
  return onsets.length > 2 ? `${counted(faults.length, 'fault')} occurred` : enumerated(onsets);
}

function calledOf({ system }: ObservedRun, { deployment }: ObservedOperation): string {
  return system.deployments[deployment]?.called ?? '';
}

function periodOf(calls: ObservedOperation['calls']): Period {
  return { from: calls[0]?.invokedAt ?? 0, to: calls.at(-1)?.invokedAt ?? 0 };
}

function periodText({ from, to }: Period): string {
  return momentText(from) === momentText(to) ? `at ${momentText(from)}` : `between ${momentText(from)} and ${momentText(to)}`;
}

/** Names the faults with which a period began. Calls that were in flight when a fault began start slightly before it. */
function afterFault(
  { faults }: Pick<Observations, 'faults'>,
  { from, to }: Period,
  comma = '',
  otherwise = comma ? '' : `, from ${momentText(from)}`,
): string {
  const slack = Math.min(1e9, (to - from) / 10);
  const active = faults.filter((fault) => fault.from <= from + slack && fault.to >= from);
  const onsets = [...new Set(active.map(({ onset }) => onset))];
  if (onsets.length === 0) return otherwise;
  return `${comma} ${onsets.length > 2 ? `during ${counted(active.length, 'fault')}` : `after ${enumerated(onsets)}`}`;
}

/** The fault that affects a node at some time of a call. */
export function faultAt({ faults }: Observations, node: number, from: number, to = from): InjectedFault | undefined {
  return faults.find((fault) => fault.from <= to && from < fault.to && fault.nodes.includes(node));
}

/** Says so if many of the failed calls went to one node while it was faulty. */
function faultyTarget(run: ObservedRun, failed: ObservedOperation['calls']): string[] {
  const hit = groupBy(failed, ({ target, invokedAt }) => {
    const fault = faultAt(run, target, invokedAt);
    return fault ? `${run.system.nodes[target]?.name}, which was ${fault.condition}` : '';
  });
  const [most] = [...hit].filter(([text]) => text !== '').sort(([, a], [, b]) => b.length - a.length);
  if (!most || most[1].length * 4 < failed.length) return [];
  const share =
    failed.length === 1
      ? 'The failed call'
      : most[1].length === failed.length
        ? 'All of them'
        : `${formatRatio(Math.round((most[1].length / failed.length) * 100) / 100)} of them`;
  return [`${share} went to ${most[0]}.`];
}

/** The longest duration that the protocol's `pauses` lines depend on, provided that it is about as long as the outage. */
function decisiveSetting(system: System, index: number, outage: number): RunSummary['links'][number] | null {
  const deployment = system.deployments[index];
  const names = new Set<string>();
  for (const { attributes } of system.protocols[deployment?.protocol ?? -1]?.pauses?.own ?? []) {
    if (!attributes.mean) continue;
    walkExpression(attributes.mean, (part) => {
      if (part.kind === 'parameter' && part.type.kind === 'Duration') names.add(part.name);
    });
  }
  const [setting] = (deployment?.arguments ?? [])
    .flatMap(({ name, value, span }) => (names.has(name) && typeof value === 'number' ? [{ name, value, span }] : []))
    .filter(({ value }) => value >= outage / 2 && value <= outage * 1.5)
    .sort((a, b) => b.value - a.value);
  return setting && deployment
    ? { text: `${setting.name}: ${formatDuration(setting.value)}`, span: setting.span ?? deployment.nameSpan }
    : null;
}
