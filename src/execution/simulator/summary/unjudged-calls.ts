// A scenario passes although its calls fail, if none of its lines is about them, or if it ends before a goal is missed.

import type { Explanation } from '../../../findings/explanation/explanation.ts';
import { measureFailedShare } from './explain-calls.ts';
import type { PassedRun } from './explain-pass.ts';
import { limitOf } from './limit.ts';
import type { ObservedOperation } from './observe.ts';
import type { OutlastingGoal, UnjudgedCalls } from './summary.ts';
import { isAbout } from './timeline.ts';

/** The time that a run needs beyond a limit to see that it is missed, in ns. */
const spareTime: number = 10e9;

/** Undefined unless the explanation is about an operation of which most calls fail, or which never answers again. */
export function findUnjudgedCalls(run: PassedRun, { subject, outcome }: Explanation): UnjudgedCalls | undefined {
  if (outcome.kind !== 'calls-fail' && outcome.kind !== 'stalls') return undefined;
  const isSubject = ({ name, deployment, isWrite }: ObservedOperation): boolean =>
    subject.kind === 'operation' ? name === subject.name : isWrite && run.system.deployments[deployment]?.called === subject.name;
  const isHarmed = (each: ObservedOperation): boolean =>
    outcome.kind === 'stalls' ? outcome.isLeast === true : measureFailedShare(each) >= 0.5;
  const operation = run.operations.find((each) => isSubject(each) && isHarmed(each));
  if (!operation || run.watched.some(({ metric }) => isAbout(metric, operation))) return undefined;
  const { name, counts, record } = operation;
  const [timeout = null, other] = new Set(record.sources.map((source) => source.timeout ?? null));
  return { operation: name, timeout: counts.refused === 0 && counts.unanswered > 0 && other === undefined ? timeout : null };
}

export function findOutlastingGoal({ system, judged, shown }: PassedRun): OutlastingGoal | undefined {
  for (const { expectation, outcome } of judged) {
    if (!expectation.isCalculated || outcome?.gap !== 'unfinished-outage') continue;
    const { metric, limit } = limitOf(system, expectation) ?? {};
    if (!limit || metric?.kind !== 'downtime' || !('service' in metric)) continue;
    const start: number = outcome.outage?.isUnfinished ? outcome.outage.from : shown.end;
    return { name: metric.name, limit: limit.value, duration: Math.ceil((start + limit.value) / spareTime + 1) * spareTime };
  }
  return undefined;
}
