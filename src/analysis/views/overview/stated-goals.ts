// What the overview says about the goals that the user has written down.

import { fixedSpan } from '../../../base/source.ts';
import { ifDecided } from '../../../base/work.ts';
import { type Explanation, findFact } from '../../../findings/explanation/explanation.ts';
import type { Statement } from '../../../findings/statement.ts';
import { phraseReasons } from '../../../findings/words/facts.ts';
import { writeHeadline } from '../../../findings/words/headline.ts';
import type { System } from '../../../language/model/system.ts';
import { Facts } from '../../facts/facts.ts';
import { listDamage } from '../../facts/named-faults.ts';
import { listSidesAfter, type NetworkHarm } from '../../facts/network-figures.ts';
import { explainSplit } from '../../harms/network.ts';
import { deploymentAt } from '../../needs/service-graph.ts';
import { concreteFailure } from './columns.ts';
import { plainHeadline, signOf } from './headlines.ts';
import type { Headline, OverviewRow } from './system-overview.ts';

/** A goal that is met, or that an estimate leaves in `doubt`. */
export interface StatedGoal {
  readonly statement: Statement;
  readonly doubt?: string | undefined;
  /** Of an estimated time. */
  readonly explanation?: Explanation | undefined;
  readonly help?: string | undefined;
}

/** Goals come before the risks of protocols and general claims, but not before findings. The verdict never gets better by this. */
export function leadWithGoals(
  headlines: readonly Headline[],
  goals: readonly StatedGoal[],
  statements: readonly Statement[],
  rows: readonly OverviewRow[],
): readonly Headline[] {
  const { verdict, code, harm } = headlines[0]!;
  const isRisk = verdict === 'at-risk' && code === null && (harm !== undefined || goals[0]?.explanation !== undefined);
  const [first, ...others] = goals.map(({ statement, doubt, explanation, help = null }): Headline => {
    const { text, span, service, namesSystem } = statement;
    const row = rows.find(({ kind, name }) => kind === 'service' && name === service)?.id ?? null;
    const own = doubt ? 'not-checked' : signOf(statement, statements);
    const told = explanation && { explanation, help, text: writeHeadline(explanation), cause: phraseReasons(explanation.facts) };
    return { ...plainHeadline, verdict: own, text: doubt ?? text, namesSystem, span: fixedSpan(span), row, isGoal: true, ...told };
  });
  if (!first || !(isRisk || (verdict === 'holds' && first.verdict === 'not-checked'))) return headlines;
  const rest = headlines.filter(({ text }) => !goals.some(({ statement }) => statement.text === text));
  if (!isRisk) return [first, ...others, ...rest];
  return [{ ...first, verdict, text: first.verdict === 'holds' ? `${first.text}. A risk remains` : first.text }, ...others, ...rest];
}

/** A finding is about the expectation of a scenario, and the overview about the spread. */
export function leadWithEstimate(headline: Headline): Headline {
  const { subject, facts = [], arrivals } = headline.explanation ?? {};
  const time = findFact(facts, 'spread-time');
  if (!headline.explanation || !subject || !arrivals || !time || time.limit === null) return headline;
  const explanation: Explanation = {
    ...headline.explanation,
    subject: { kind: 'event', name: time.event },
    outcome: { kind: 'estimated-spread', scenario: subject.name, share: time.share, time: time.takes, limit: time.limit },
    facts: facts.filter((fact) => fact !== time),
  };
  return { ...headline, text: writeHeadline(explanation), cause: phraseReasons(explanation.facts) || null, explanation };
}

/** A finding names the first split that it meets, and the overview the one that cuts off the most nodes. */
export function withWorstSplit(system: System, headline: Headline, rows: readonly OverviewRow[], effort: number): Headline {
  const { explanation } = headline;
  const deployment = deploymentAt(system, rows.find(({ id, isGoal }) => isGoal && id === headline.row)?.component ?? -1);
  const model = system.faultModels.find(({ name }) => name === explanation?.trigger.model);
  if (!deployment || !model || explanation?.outcome.kind !== 'split') return headline;
  // A finding about the share is already about the worst split.
  if (findFact(explanation.facts, 'connected-share')) return headline;
  const facts = new Facts(system, deployment, model, { effort });
  const countCutOff = (harm: NetworkHarm): number => {
    const sizes = listSidesAfter(facts, harm).map(({ length }) => length);
    return sizes.reduce((sum, size) => sum + size, 0) - Math.max(...sizes);
  };
  const [told, worst] = ifDecided(() => [facts.figures.get('stays_connected'), facts.figures.get('connected_share')]) ?? [];
  if (!told || !worst || worst.sample || countCutOff(worst) <= countCutOff(told)) return headline;
  const trigger = { ...explanation.trigger, faults: listDamage(system, worst) };
  const worse = { ...explanation, trigger, facts: explainSplit(system, listSidesAfter(facts, worst), true) };
  const failure = concreteFailure(system, { declared: model, model }, [], worst);
  return { ...headline, text: writeHeadline(worse), cause: phraseReasons(worse.facts), explanation: worse, failure };
}
