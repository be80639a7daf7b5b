// How the calls of an operation fared.

import type { Explanation, Fact, FactOf, Outcome, Subject } from '../../../findings/explanation/explanation.ts';
import type { MeasuredOutage } from '../../../findings/explanation/measured-outage.ts';
import type { Statistic } from '../../../language/model/builtins/metrics.ts';
import type { System } from '../../../language/model/system.ts';
import { nodeNames } from '../../../language/model/text/node-names.ts';
import { walkExpression } from '../../../language/model/walk.ts';
import { Paths } from '../../../theory/paths/paths.ts';
import { mergeLatencies, type RowFilter, sumEnded } from '../clients/call-record.ts';
import { statistic } from '../verdicts/statistic.ts';
import { explainHarm, explainHarmless, type ObservedRun } from './account.ts';
import { blameCalls, blameWait, periodOf } from './blame.ts';
import type { InjectedFault } from './fault-periods.ts';
import type { ObservedOperation } from './observe.ts';

export function explainStall(run: ObservedRun, operation: ObservedOperation, limit: number | null): Explanation {
  const { longestWait: wait, deployment, lostWrites, isWrite } = operation;
  if (countFailures(operation) > 0 && operation.ended.every(operation.record.isFailed)) return explainFailures(run, operation);
  if (operation.callerOutage) return explainCallerOutage(run, operation, operation.callerOutage, limit);
  const time = wait.to - wait.from;
  const outcome: Outcome = { kind: 'stalls', isOfWrites: isWrite, time, limit, isLeast: wait.isUnfinished };
  const { faults, causes } = blameWait(run, operation);
  const resumption = findResumption(run, operation);
  // No timeout shortens an outage during which too few members were up.
  const settings = resumption?.event && causes.length === 0 ? findDecisiveSetting(run.system, deployment, time) : [];
  const course: Fact[] = [{ kind: 'outage-period', ...wait }];
  if (resumption) course.push(resumption);
  if (operation.endsInOutage && !wait.isUnfinished) course.push({ kind: 'fails-at-end' });
  if (lostWrites !== null) course.push({ kind: 'lost-writes', count: lostWrites });
  const subject: Subject = isWrite ? nameDeployment(run, operation) : { kind: 'operation', name: operation.name };
  return explainHarm(run, subject, outcome, { faults, causes: [...causes, ...settings] }, course);
}

function explainCallerOutage(run: ObservedRun, operation: ObservedOperation, outage: MeasuredOutage, limit: number | null): Explanation {
  const { from, to, isUnfinished, caller } = outage;
  const { record } = operation;
  const isOfCaller: RowFilter = (row) => run.system.nodes[record.sourceOf(row).caller]?.name === caller;
  const failed = record.list((row) => isOfCaller(row) && record.isFailed(row) && from <= record.startOf(row) && record.startOf(row) <= to);
  const outcome: Outcome = { kind: 'down-for', time: to - from, limit, isLeast: isUnfinished, caller };
  const course: Fact[] = [{ kind: 'outage-period', from, to, isUnfinished }];
  return explainHarm(run, { kind: 'operation', name: operation.name }, outcome, blameCalls(run, operation, failed), course);
}

function findResumption(run: ObservedRun, { longestWait: wait, deployment, faults }: ObservedOperation): FactOf<'resumes'> | null {
  if (wait.isUnfinished) return null;
  const event = run.events.findLast(({ time, deployment: of }) => of === deployment && time > wait.from && time <= wait.to);
  const isHealed = faults.some(({ to }) => to > wait.from && to <= wait.to && to > (event?.time ?? 0));
  if (isHealed) return { kind: 'resumes', event: null, at: wait.to };
  return event ? { kind: 'resumes', event: { name: event.name, node: event.node }, at: wait.to } : null;
}

export function explainFailures(run: ObservedRun, operation: ObservedOperation): Explanation {
  const { name, longestWait, hasOutage, counts, record } = operation;
  const failed = record.list((row) => record.isMeasured(row) && record.isFailed(row));
  if (failed.length === 0) return explainAnswers(run, [operation]);
  const outcome: Outcome = { kind: 'calls-fail', of: 'operation', count: countFailures(operation), total: sumEnded(counts) };
  const period = periodOf(record, failed);
  const course: Fact[] = [{ kind: 'failure-period', ...period }];
  if (hasOutage && counts.good > 0) course.push({ kind: 'no-answers', ...longestWait });
  return explainHarm(run, { kind: 'operation', name }, outcome, blameCalls(run, operation, failed), course);
}

/** For an operation that has answered no call. No fault is to blame if its callers have no path to it anyway. */
export function explainUnanswered(run: ObservedRun, operation: ObservedOperation): Explanation {
  const { network, nodes, deployments } = run.system;
  const { record, ended, deployment } = operation;
  const { members, called } = deployments[deployment]!;
  const explanation: Explanation = explainFailures(run, operation);
  const paths: Paths = new Paths(network, nodes.length);
  const callers: number[] = [...new Set(Array.from(ended, (row) => record.sourceOf(row).caller))];
  if (callers.some((caller) => members.some((member) => member === caller || paths.findRoute(caller, member)))) return explanation;
  const from: string[] = nodeNames(run.system, callers);
  const causes: Fact[] = [{ kind: 'no-path', from, to: [called], nodes: from }];
  return explainHarm(run, explanation.subject, explanation.outcome, { faults: [], causes });
}

function countFailures({ counts }: ObservedOperation): number {
  return sumEnded(counts) - counts.good;
}

export function explainLatency(run: ObservedRun, operation: ObservedOperation, kind: Statistic, time: number, limit: number): Explanation {
  const { name, record, counts } = operation;
  const calls = record.list(record.isServed);
  const subject: Subject = { kind: 'operation', name };
  const outcome: Outcome = { kind: 'latency', statistic: kind, time, limit };
  const slow = calls.filter((row) => record.waitOf(row) > limit);
  if (slow.length === 0) return explainHarm(run, subject, outcome, { faults: [], causes: [] });
  // If every call is too slow, a later fault isn't to blame.
  const { from } = periodOf(record, slow);
  const isAlwaysSlow = slow.length === calls.length && operation.faults.every((fault) => fault.from > record.endOf(slow[0]!));
  const blame = isAlwaysSlow ? { faults: [], causes: [] } : blameCalls(run, operation, slow);
  return explainHarm(run, subject, outcome, blame, [{ kind: 'slow-calls', count: record.sum(slow), total: counts.good, limit, from }]);
}

export function explainLostWrites(run: ObservedRun, operation: ObservedOperation): Explanation {
  const outcome: Outcome = { kind: 'loses-writes', count: operation.lostWrites ?? 0 };
  return explainHarm(run, nameDeployment(run, operation), outcome, { faults: operation.faults, causes: [], needsNames: true });
}

/** For operations of which no call has failed. */
export function explainAnswers(run: ObservedRun, operations: readonly ObservedOperation[]): Explanation {
  const { latencies, weights } = mergeLatencies(operations.map(({ served }) => served));
  const only = operations.length === 1 ? operations[0] : undefined;
  const subject: Subject = only ? { kind: 'operation', name: only.name } : { kind: 'scenario', name: run.scenario };
  const count = operations.reduce((sum, { record, overdue }) => sum + record.sum(overdue), 0);
  const calls = { of: only ? 'operation' : 'all', total: operations.reduce((sum, { counts }) => sum + counts.good, 0) } as const;
  const usual: Fact[] = latencies.length < 10 ? [] : [{ kind: 'usual-latency', median: statistic(latencies, 'p50', weights) ?? 0 }];
  if (count === 0) return explainHarmless(run, subject, { kind: 'calls-answered', ...calls, slowest: latencies.at(-1) ?? 0 }, usual);
  const blamed = operations.flatMap((each) => listFaultsBehindOverdue(run, each));
  const faults = run.faults.filter((fault) => blamed.includes(fault));
  return explainHarm(run, subject, { kind: 'calls-overdue', ...calls, count }, { faults, causes: [] }, usual);
}

/** A call can also be lost to a fault that begins while it is in flight. */
function listFaultsBehindOverdue(run: ObservedRun, operation: ObservedOperation): InjectedFault[] {
  const { overdue, served, faults, record } = operation;
  if (overdue.length === 0) return [];
  const slowest = served.latencies.at(-1) ?? 0;
  const interrupting = faults.filter(({ from }) =>
    overdue.some((row) => record.startOf(row) <= from && from <= record.startOf(row) + slowest),
  );
  return [...blameCalls(run, operation, overdue).faults, ...interrupting];
}

function nameDeployment({ system }: ObservedRun, { deployment }: ObservedOperation): Subject {
  return { kind: 'deployment', name: system.deployments[deployment]?.called ?? '' };
}

/** The longest duration that the protocol's `pauses` lines depend on, provided that it is about as long as the outage. */
export function findDecisiveSetting(system: System, index: number, outage: number): Fact[] {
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
  return setting ? [{ kind: 'failover-setting', ...setting, span: setting.span ?? deployment?.nameSpan }] : [];
}

/** 0 if no call has ended. */
export function measureFailedShare(operation: ObservedOperation): number {
  return countFailures(operation) / Math.max(1, sumEnded(operation.counts));
}
