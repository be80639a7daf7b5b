// Explains a violation, using only what the trace shows.

import type { Explanation, Fact } from '../../../findings/explanation/explanation.ts';
import { noTrigger } from '../../../findings/explanation/trigger.ts';
import type { Breach } from '../../../findings/explanation/violation-facts.ts';
import { phraseWrite } from '../../../findings/words/violations.ts';
import type { Violation } from '../result.ts';
import { EventKind } from '../trace/trace.ts';
import { detailAt, nameAt } from '../trace/trace-steps.ts';
import type { CauseMoment } from './cause.ts';
import { findUndone } from './decisions.ts';
import { type Evidence, explainState, findStimulus, listValues, nameOf, type Reasons, remark } from './evidence.ts';
import { explainDisagreement, explainFork } from './explain-disagreement.ts';
import { explainWait } from './explain-wait.ts';

export function explainViolation(evidence: Evidence): Explanation {
  const { violation, guarantee, forked, ending, hasDeadline } = evidence;
  const found = isLate(violation) ? explainWait(evidence) : explainBadState(evidence);
  const { states, causes, asides }: Reasons = forked ? { ...found, ...explainFork(evidence, forked) } : found;
  const breach: Breach = { how: classify(violation, hasDeadline && !ending), at: ending ? undefined : violation.time };
  if (!guarantee) return { ...explainBreach(violation, breach), facts: [...states, ...causes, ...explainUndone(evidence)], asides };
  // Users don't know the properties and variables of the library, so these come last.
  return {
    ...guarantee,
    trigger: noTrigger,
    facts: isLate(violation) ? found.causes : [],
    asides: [
      { kind: 'breach', property: violation.property, ...breach },
      ...states,
      ...(isLate(violation) && !forked ? [] : causes),
      ...asides,
    ],
  };
}

function explainUndone(evidence: Evidence): Fact[] {
  const { history, violation, rivals, byzantine } = evidence;
  const table = history.trace.annex?.shown;
  const undone = table && rivals && findUndone(table, violation, rivals, byzantine);
  return undone
    ? [{ kind: 'undone', names: undone.nodes.map((node) => nameOf(evidence, node)), count: undone.count, time: undone.time }]
    : [];
}

export function explainUntraced(violation: Violation): Explanation {
  return { ...explainBreach(violation, { how: 'breaks', at: violation.time }), asides: [remark('untraced')] };
}

function explainBreach({ property: name }: Violation, breach: Breach): Explanation {
  return { subject: { kind: 'property', name }, outcome: { kind: 'violated', ...breach }, trigger: noTrigger, facts: [] };
}

function classify(violation: Violation, hasDeadline: boolean): Breach['how'] {
  if (isLate(violation)) return hasDeadline ? 'deadline' : 'unmet';
  return violation.kind === 'assert' ? 'assert' : 'breaks';
}

function isLate({ kind }: Violation): boolean {
  return kind === 'eventually' || kind === 'leads_to';
}

function explainBadState(evidence: Evidence): Reasons {
  const { holdings, violation } = evidence;
  const found = holdings.length === 2 ? explainDisagreement(evidence) : { states: explainOneNode(evidence), causes: [] };
  const isOfAssert = violation.kind === 'assert' && found.states.length > 0;
  return { ...found, asides: [explainStep(evidence), ...(isOfAssert ? [remark('end-of-handler')] : [])] };
}

function explainOneNode(evidence: Evidence): Fact[] {
  const [holding] = evidence.holdings;
  if (!holding) return evidence.violation.kind === 'always' ? explainMembers(evidence) : [];
  const { decision, changed } = holding;
  // The variables that this step didn't change satisfied the property before.
  return explainState(evidence, [holding], (variable) => decision !== evidence.step || changed.size === 0 || changed.has(variable));
}

/** Nothing if the values are too varied. */
function explainMembers(evidence: Evidence): Fact[] {
  const groups = Map.groupBy(evidence.memberValues(), ({ values }) => JSON.stringify(listValues(evidence, [...values])));
  const states = [...groups.values()].flatMap((alike) => explainState(evidence, alike));
  return states.length > 3 ? [] : states;
}

function explainStep(evidence: Evidence): Fact {
  const { history, step, violation } = evidence;
  const { trace } = history;
  if (step >= 0) return { kind: 'breaking-step', name: nameOf(evidence, trace.node[step]), stimulus: findStimulus(evidence, step) };
  if (violation.kind === 'always' && violation.event < 0 && violation.time > 0) return remark('before-always');
  const names: string[] = [];
  for (let row = violation.event; row >= 0 && trace.time[row] === violation.time; row -= 1) {
    if (trace.kind[row] === EventKind.crash) names.unshift(nameOf(evidence, trace.node[row]));
  }
  if (names.length > 0) return { kind: 'breaking-crash', names };
  return remark(violation.time === 0 ? 'from-start' : 'earlier-step');
}

/** The rows of the messages that the words blame. */
export function listBlamedSends({ forked, onBothSides, news }: Evidence): readonly number[] {
  return forked?.sent ?? onBothSides ?? (news ? [news.row] : []);
}

export function listMoments(evidence: Evidence): CauseMoment[] {
  const { history, holdings, entry, show } = evidence;
  const { trace } = history;
  if (holdings.length !== 2 || isLate(evidence.violation) || evidence.guarantee) return [];
  const sends = listBlamedSends(evidence).map((row) => ({
    row,
    text: `sends ${nameOf(evidence, trace.peer[row])} ${nameAt(trace, row)}(${show(detailAt(trace, row))})`,
  }));
  if (sends.length === 0 && !entry) return [];
  const decisions = holdings.flatMap(({ decision: row, values, changed }, at) => {
    const written = listValues(
      evidence,
      entry ? [[entry.path, entry.values[at] ?? '']] : [...values].filter(([name]) => changed.has(name)),
    );
    return row < 0 ? [] : { row, text: phraseWrite(written, findStimulus(evidence, row)) };
  });
  return [...sends, ...decisions]
    .sort((a, b) => a.row - b.row)
    .map(({ row, text }) => ({ time: trace.time[row] as number, node: nameOf(evidence, trace.node[row]), text }));
}
