// Which members miss their turns, and after which faults.

import { addAsides, type Explanation, type Fact } from '../../../findings/explanation/explanation.ts';
import { isTurnMetric, type Metric } from '../../../language/model/metric.ts';
import { explainHarm, explainHarmless, type ObservedRun } from './account.ts';
import { blameOutage, listOutagesOf } from './blame.ts';

const turnKinds: readonly Fact['kind'][] = ['missed-turns', 'slow-turns', 'stays-behind', 'wrong-clocks'];

/** Null unless the metric is about turns, and a chosen member has had one. */
export function explainTurns(run: ObservedRun, metric: Metric): Explanation | null {
  const outcome = run.findTurns?.(metric);
  if (!outcome || !isTurnMetric(metric)) return null;
  const causes = run.explainMetric(metric);
  const subject = { kind: 'event', name: metric.event } as const;
  if (outcome.kind === 'turns-halt') {
    const outage = listOutagesOf(run, metric.deployment).find(({ isUnfinished }) => isUnfinished);
    return explainHarm(run, subject, outcome, outage ? blameOutage(run, outage) : { faults: run.faults, causes });
  }
  if (outcome.done === outcome.due) return explainHarmless(run, subject, outcome);
  const isOwn = (node: number): boolean => run.system.nodes[node]?.name === outcome.name;
  const isExcused = metric.excusesOwnFaults && !causes.some(({ kind }) => kind === 'stays-behind');
  const own = isExcused ? [] : run.faults.filter(({ nodes }) => nodes.some(isOwn));
  const isOfOthers = own.length === 0 && run.faults.length > 0 && run.isMetWithoutFaults?.(metric);
  return explainHarm(run, subject, outcome, { faults: isOfOthers ? run.faults : own, causes });
}

export function addTurnFacts({ turnFacts = [] }: ObservedRun, explanation: Explanation): Explanation {
  return addAsides(explanation, turnFacts);
}

export function listTurnFacts(explanation: Explanation | undefined): Fact[] {
  const facts = [...(explanation?.facts ?? []), ...(explanation?.asides ?? [])];
  return facts.filter(({ kind }) => turnKinds.includes(kind));
}
