import { OutOfWork } from '../../../base/work.ts';
import { gapId } from '../../../findings/gap-names.ts';
import { gapsOf, harmsOf, leaveOpen, type Verdict } from '../../../findings/verdict.ts';
import type { Calls, Goal } from '../../../language/model/service-goal.ts';
import type { FaultModel } from '../../../language/model/system.ts';
import { callsText } from '../../../language/model/text/metric-text.ts';
import type { Engine } from '../../engine/index.ts';
import { longestPartition } from '../../facts/longest-partition.ts';
import { listChosenCallers, mayLoseCallee } from '../../needs/caller-goals.ts';
import { type Caller, type CallerOutage, listCallers } from '../../needs/callers.ts';
import type { Score } from '../../scorecard/scorecard.ts';
import { gapUnder, type Sheet } from '../../scorecard/sheet.ts';
import { describeOutage } from '../callers/findings.ts';
import { findCallerFixes } from '../callers/fixes.ts';
import { judgeCaller, type OutageLimit } from '../callers/scores.ts';

/* What a downtime goal on some calls asks besides the outages of their callee. */

/** Callers are judged neither across a partition, nor under faults that stop their callee. */
type CallerDoubt = 'partition' | 'stopped-callee' | OutOfWork;

export interface CallsScore extends Score {
  readonly part: 'callers';
  readonly faults: FaultModel;
  readonly limit: OutageLimit;
  /** Null for a doubt about all of them. */
  readonly caller: Caller | null;
  readonly verdict: Verdict<CallerOutage, CallerDoubt>;
}

export function scoreCalls(engine: Engine, goal: Goal, calls: Calls, faults: FaultModel): CallsScore[] {
  const limit: OutageLimit = { time: goal.limit, goal: { kind: 'downtime', name: callsText(calls), span: goal.span } };
  const common = { part: 'callers', faults, limit } as const;
  const judge = (caller: Caller): CallsScore['verdict'] =>
    mayLoseCallee(engine.system, caller) && !engine.judgesCaller(caller, faults)
      ? leaveOpen('stopped-callee')
      : judgeCaller(engine, caller, faults, limit);
  const scores = listChosenCallers(engine.system, calls).map((caller): CallsScore => ({ ...common, caller, verdict: judge(caller) }));
  const isSplit = (longestPartition({ model: faults }) ?? Infinity) > goal.limit;
  return isSplit ? [...scores, { ...common, caller: null, verdict: leaveOpen('partition') }] : scores;
}

export function explainCalls({ card: { system }, report, remarks }: Sheet, { faults, limit, caller, verdict }: CallsScore): void {
  for (const doubt of gapsOf(verdict)) {
    const isLimit = doubt instanceof OutOfWork;
    const id = isLimit ? gapId('work-limit') : gapUnder('downtime-goal', faults);
    const rest = ` for \`${limit.goal?.name}\` under \`${faults.name}\`: ${isLimit ? doubt.reason : doubtTexts[doubt]}`;
    remarks.gaps.push({ id, lead: 'the downtime goal of', rest, isLimit });
  }
  const [outage] = harmsOf(verdict);
  if (!caller || !outage) return;
  const finding = describeOutage(system, caller, faults, outage, limit);
  remarks.findings.push(finding);
  if (report.isAccepted(finding)) return;
  // A fix changes the whole line, and not only the chosen nodes.
  const whole = listCallers(system).find(({ span }) => span === caller.span) as Caller;
  report.remedies.push((trials) => {
    const fixes = findCallerFixes(trials.withBudget('callers'), whole, faults, outage, limit);
    if (fixes.length > 0) report.amend(finding, { fixes });
  });
}

const doubtTexts: Readonly<Record<Exclude<CallerDoubt, OutOfWork>, string>> = {
  partition: 'a partition can cut callers off for longer; measure that in a scenario with `expect downtime(…)`',
  'stopped-callee': 'callers may lack their targets for longer than it is down; measure that in a scenario',
};
