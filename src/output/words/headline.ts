import type { Explanation, Outcome } from '../../base/explanation/explanation.ts';
import { checkOutcomes, phraseAlways } from './check-outcomes.ts';
import { phraseFact } from './facts.ts';
import { phraseFaults } from './faults.ts';
import { listNames, measure, type OutcomeTable, quote } from './grammar.ts';
import { replayOutcomes } from './replay-events.ts';
import { runOutcomes } from './run-outcomes.ts';
import { listRunEndings } from './run-trigger.ts';

const maxLength = 80;

const outcomeWords: OutcomeTable<Outcome> = {
  ...replayOutcomes,
  ...runOutcomes,
  ...checkOutcomes,
};

/** What happens, without saying when. */
export function phraseOutcome({ subject, outcome }: Pick<Explanation, 'subject' | 'outcome'>): string {
  const name = subject.on ? `${quote(subject.name)} on ${listNames(subject.on)}` : quote(subject.name);
  return (outcomeWords[outcome.kind] as (subject: string, outcome: Outcome) => string)(name, outcome);
}

/** What happens, and when. Faults that don't fit are counted, or left to the name of their model. */
export function writeHeadline(explanation: Explanation): string {
  const { trigger, outcome } = explanation;
  const what = phraseOutcome(explanation);
  if (trigger.run) return what + (listRunEndings(trigger).find((ending) => measure(what + ending) <= maxLength) ?? '');
  const under = trigger.model === null ? what : `${what} under ${quote(trigger.model)}`;
  if (trigger.faults.length === 0) return trigger.model === null ? `${what}${phraseAlways(outcome)}` : under;
  const headlines = [3, 1].map((most) => `${what} if ${phraseFaults(trigger, { most, beyond: 'count' })}`);
  return headlines.find((headline) => measure(headline) <= maxLength) ?? under;
}

/** The headline and the fact that decides, for a view that has one line. It has no full stop. */
export function writeLine(explanation: Explanation): string {
  const last = explanation.facts.at(-1);
  return last ? `${writeHeadline(explanation)}: ${phraseFact(last)}` : writeHeadline(explanation);
}
