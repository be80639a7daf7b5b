// How a service fared, or a deployment that is measured like one.

import type { Explanation, Fact, Outcome, Subject } from '../../../findings/explanation/explanation.ts';
import type { Statistic } from '../../../language/model/builtins/metrics.ts';
import type { ServiceMetric } from '../../../language/model/metric.ts';
import { metricText } from '../../../language/model/text/metric-text.ts';
import { type Blame, explainHarm, explainHarmless, type ObservedRun } from './account.ts';
import { blameFor, blameOutage, coversMost, listFaultsAtStart } from './blame.ts';
import type { Figure } from './explain-figures.ts';
import type { InferredOutage } from './inferred-outages.ts';
import type { ObservedRequests, ObservedService } from './observe.ts';
import type { Period, RequestOutage } from './summary.ts';

export function explainDowntime(run: ObservedRun, service: ObservedService, limit: number | null): Explanation {
  const { name, outage, doubt } = service;
  const subject = nameSubject(run, name);
  const hurt = run.requests.filter((each) => each.service === name).flatMap(countFailures);
  if (!outage) return explainHarmless(run, subject, { kind: 'stays-up', isCertain: doubt === null }, hurt);
  const { from, to, isUnfinished, facts, extent, later } = outage;
  // A failover may have begun the outage before the fault that makes it last.
  const lack = run.outages.find((each) => each.name === name && coversMost(each, outage));
  const faults = lack ? blameOutage(run, lack).faults : blameFor(run, facts, listFaultsAtStart(service.faults, outage)).faults;
  const course: Fact[] = [{ kind: 'outage-period', from, to, isUnfinished }];
  if (later || extent) course.push({ kind: 'other-causes', from: later?.from ?? null }, ...(later?.facts.slice(-1) ?? []));
  const outcome: Outcome = {
    kind: 'down-for',
    time: to - from,
    limit,
    isLeast: doubt !== null,
    ...(outage.caller && { caller: outage.caller }),
  };
  return explainHarm(run, subject, outcome, { faults, causes: facts }, [...course, ...hurt]);
}

export function explainInferred(run: ObservedRun, outage: InferredOutage): Explanation {
  const { name, from, to, isUnfinished } = outage;
  const others = run.outages.filter((each) => each.isService && each.name !== name && each.from === from && each.to === to);
  const course: Fact[] = [{ kind: 'outage-period', from, to, isUnfinished }];
  if (others.length > 0) course.push({ kind: 'affected', names: others.map((each) => each.name) });
  const outcome: Outcome = { kind: 'down-for', time: to - from, limit: null, isLeast: isUnfinished };
  return explainHarm(run, nameSubject(run, name), outcome, blameOutage(run, outage), course);
}

export function explainRequests(run: ObservedRun, requests: ObservedRequests): Explanation {
  const { service, calls: total, succeeded, latency, failures, faults } = requests;
  const subject = nameSubject(run, service);
  if (!failures)
    return explainHarmless({ ...run, faults }, subject, { kind: 'calls-answered', of: 'service', total, slowest: latency?.max ?? 0 });
  const outcome: Outcome = { kind: 'calls-fail', of: 'service', total, count: total - succeeded };
  const blame: Blame = blameRequests(run, requests);
  return explainHarm(run, subject, outcome, blame, [{ kind: 'failure-period', ...failures }, ...listLaterFaults(requests, blame)]);
}

/** Null unless the requests that failed would have made up for what is missing. */
export function explainThroughput(run: ObservedRun, requests: ObservedRequests, { metric, value, limit }: Figure): Explanation | null {
  const { calls, succeeded, failures, outage } = requests;
  if (!failures || value * calls < limit.value * succeeded) return null;
  const blame: Blame = blameRequests(run, requests);
  const course: Fact[] = countFailures(requests);
  if (outage && blame.causes === outage.facts)
    course.push({ kind: 'outage-period', from: outage.from, to: outage.to, isUnfinished: outage.isUnfinished });
  else course.push({ kind: 'failure-period', ...failures });
  return explainHarm(run, { kind: 'metric', name: metricText(metric) }, { kind: 'figure', value, limit }, blame, course);
}

/** The faults behind a later outage that the blame doesn't cover. */
function listLaterFaults({ outage, faults }: ObservedRequests, blame: Blame): Fact[] {
  const next: Period | undefined = outage?.next;
  const last = next && listFaultsAtStart(faults, next).at(-1);
  if (!next || !last || blame.faults.includes(last) || blame.causes !== outage?.facts) return [];
  return [
    { kind: 'injected', fault: last.fault, at: last.from, span: last.span },
    { kind: 'other-causes', from: next.from },
  ];
}

export function explainSlowRequests(
  run: ObservedRun,
  requests: ObservedRequests,
  statistic: Statistic,
  time: number,
  limit: number,
): Explanation {
  const { faults, wait } = requests;
  const blame = blameJam(requests) ?? (wait && 2 * wait.time >= time ? { faults, causes: [wait] } : { faults: [], causes: [] });
  return explainHarm(run, nameSubject(run, requests.service), { kind: 'latency', statistic, time, limit }, blame, countFailures(requests));
}

/** @param time infinite for everything. */
export function explainLostData(run: ObservedRun, { service, name }: ServiceMetric, time: number, limit: number): Explanation {
  const outcome: Outcome = { kind: 'loses-data', store: run.lostStores[service] ?? null, time, limit };
  return explainHarm(run, nameSubject(run, name), outcome, { faults: run.faults, causes: [] });
}

/** The longer of an outage and a jam, unless most requests fail during a longer pause, which only probes see. */
function blameRequests(run: ObservedRun, requests: ObservedRequests): Blame {
  const { service, jam, lost, faults, failures: { from, to } = { from: 0, to: 0 } } = requests;
  const worst: RequestOutage | undefined = lost ? undefined : requests.outage;
  const isMinor = (period: Period): boolean =>
    worst !== undefined && !coversMost(period, worst) && period.to - period.from < worst.to - worst.from;
  const outage = run.outages.find((each) => each.name === service && each.from <= to && each.to >= from && !isMinor(each));
  if (outage && (!jam || outage.to - outage.from >= jam.to - jam.from)) return blameOutage(run, outage);
  const jammed = jam && !isMinor(jam) ? blameJam(requests) : null;
  if (jammed) return jammed;
  if (worst) return blameFor(run, worst.facts, listFaultsAtStart(faults, worst));
  return { faults: listFaultsAtStart(faults, { from, to }), causes: lost ? [lost] : [] };
}

/** A jam can begin after its fault has ended, when the retries arrive. */
function blameJam({ jam, faults }: ObservedRequests): Blame | null {
  if (!jam) return null;
  const active = listFaultsAtStart(faults, jam);
  return { faults: active.length > 0 ? active : faults.filter(({ from }) => from <= jam.from).slice(-1), causes: jam.facts };
}

function countFailures({ calls, succeeded, failures }: ObservedRequests): Fact[] {
  return failures ? [{ kind: 'failed-requests', count: calls - succeeded, total: calls }] : [];
}

function nameSubject({ system }: ObservedRun, name: string): Subject {
  return { kind: system.services.some((service) => service.name === name) ? 'service' : 'deployment', name };
}
