// What to change after a missed expectation, where that takes the user's settings or the figures of the run.

import { durationLiteral, formatTime, listed } from '../../../base/units.ts';
import { type Explanation, findFact } from '../../../findings/explanation/explanation.ts';
import { writeRunHelp } from '../../../findings/words/run-help.ts';
import type { Metric } from '../../../language/model/metric.ts';
import { findPatience, type Patience } from '../clients/patience.ts';
import type { ObservedRun } from './account.ts';
import { findDecisiveSetting } from './explain-calls.ts';
import { findOperation, findRequests } from './explain-expectation.ts';
import { findShareUp } from './explain-figures.ts';
import type { Period } from './summary.ts';

/** A time during which a deployment gives no answers, although it has enough nodes. */
interface Pause extends Period {
  readonly name: string;
  readonly isUnfinished: boolean;
  /** Set if the harm is that calls fail. */
  readonly patience?: Patience | undefined;
}

/** A timeout must also outlast the backlog that follows a pause. */
const timeoutMargin: number = 1.25;
/** No caller should wait out a longer pause, in ns. */
const longestWait: number = 30e9;

export function adviseOnMiss(run: ObservedRun, explanation: Explanation, metric: Metric): string {
  const { outcome, asides = [] } = explanation;
  if (outcome.kind === 'loses-data') return adviseOnLoss(outcome.time, outcome.store);
  const up: number | null = outcome.kind === 'spreads' && outcome.time === Infinity ? findShareUp(explanation.arrivals) : null;
  if (up !== null && metric.kind === 'time_to_reach') return adviseOnShare(metric.event, up);
  const pause = findFact(asides, 'never-answered') ? null : findPause(run, explanation, metric);
  return pause ? adviseOnPause(run, pause) : (adviseOnTimeouts(run, explanation, metric) ?? writeRunHelp(explanation));
}

function adviseOnShare(event: string, up: number): string {
  const share: string = `${Math.floor(100 * up + 1e-9)}%`;
  const why: string = `Only ${share} of the members were up, but all count that are back when the run ends`;
  return `${why}. Ask for \`time_to_reach(${event}, ${share})\`, or let members fetch what they missed.`;
}

function adviseOnLoss(time: number, store: string | null | undefined): string {
  if (time < Infinity)
    return 'Copy the data sooner: lower the `lag` of its standby, or the `every` of its backup. Or relax the expectation.';
  return `Keep a copy where this fault doesn't reach: \`backup NAME of ${store ?? 'STORE'} in PLACE (every: …, restore: …)\`.`;
}

/** For calls that fail without a known cause. */
function adviseOnTimeouts(run: ObservedRun, { outcome, facts }: Explanation, metric: Metric): string | null {
  if (metric.kind !== 'success' || outcome.kind !== 'calls-fail' || facts.at(-1)?.kind !== 'failure-period') return null;
  const operation = findOperation(run, metric);
  const patience = operation?.counts.refused === 0 ? findPatience(operation.record, [operation.record.run]) : null;
  if (!patience?.workloads.length) return null;
  const lead: string = `The calls of ${listed(patience.workloads)} time out after ${formatTime(patience.timeout)}`;
  return `${lead}. Give them a longer \`timeout\` or more \`retries\`, or relax the expectation.`;
}

function findPause(run: ObservedRun, { outcome, facts, asides = [] }: Explanation, metric: Metric): Pause | null {
  const root = facts.at(-1);
  const isOfCalls: boolean = outcome.kind === 'calls-fail';
  if (root?.kind === 'unanswered') {
    const outage = isOfCalls ? findRequests(run, metric)?.outage : findFact(asides, 'outage-period');
    return outage ? { ...outage, name: root.name } : null;
  }
  const operation = findOperation(run, metric);
  const isUnexplained: boolean = root?.kind === (isOfCalls ? 'failure-period' : 'outage-period') && outcome.kind !== 'down-for';
  if (!isUnexplained || !operation?.hasOutage || operation.counts.good === 0) return null;
  const { record, deployment, longestWait: wait } = operation;
  const pause: Pause = { ...wait, name: run.system.deployments[deployment]!.called };
  if (!isOfCalls) return pause;
  const patience = findPatience(record, [wait]);
  return patience && { ...pause, patience };
}

function adviseOnPause(run: ObservedRun, pause: Pause): string {
  const { name, from, to, isUnfinished, patience: { workloads = [], timeout = Infinity } = {} } = pause;
  if (isUnfinished) return `\`${name}\` is still silent when the run ends. Raise \`duration\` to see whether it recovers, and how soon.`;
  const lead: string = `\`${name}\` pauses for ${formatTime(to - from)}`;
  const enough: number = Math.ceil((timeoutMargin * (to - from)) / 1e9) * 1e9;
  const shorten: string = adviseOnLength(run, pause);
  if (timeout >= enough || to - from > longestWait || workloads.length === 0)
    return `${lead}. Either ${shorten}, or relax the expectation.`;
  const raise: string = `Give them \`timeout: ${durationLiteral(enough)}\``;
  return `${lead}, and the calls of ${listed(workloads)} time out after ${formatTime(timeout)}. ${raise}, or ${shorten}.`;
}

function adviseOnLength({ system, faults }: ObservedRun, { name, from, to }: Pause): string {
  if (faults.some((fault) => from < fault.to && fault.to <= to)) return 'shorten the fault, which it waits out';
  const deployment: number = system.deployments.findIndex(({ called }) => called === name);
  const setting = findFact(findDecisiveSetting(system, deployment, to - from), 'failover-setting');
  return setting ? `lower \`${setting.name}\` of \`${name}\` (now ${formatTime(setting.value)})` : `lower the timeouts of \`${name}\``;
}
