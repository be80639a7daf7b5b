import { formatRatio, roundTo } from '../../base/units.ts';
import type { Explanation, Outcome } from '../explanation/explanation.ts';
import { findDecisiveFact, findFact } from '../explanation/explanation.ts';
import type { Trigger } from '../explanation/trigger.ts';
import { checkOutcomes, phraseAlways } from './check-outcomes.ts';
import { phraseFacts, phraseReasons } from './facts.ts';
import { phraseFaults } from './faults.ts';
import { listNames, measure, type OutcomeTable, quote, toSentence } from './grammar.ts';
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
  const phrase = (outcomeWords[outcome.kind] as (subject: string, outcome: Outcome) => string)(
    subject.environment ? `${name} in ${quote(subject.environment)}` : name,
    outcome,
  );
  return subject.callers ? `for ${quote(subject.callers)}, ${phrase}` : phrase;
}

/** What happens, and when. Faults that don't fit are counted, or left to the name of their model. */
export function writeHeadline(explanation: Explanation): string {
  const { trigger, outcome } = explanation;
  const what = `${phrasePhase(trigger)}${phraseOutcome(explanation)}${phraseChance(explanation)}`;
  if (trigger.run) return what + (listRunEndings(trigger).find((ending) => measure(what + ending) <= maxLength) ?? '');
  const under = trigger.model === null ? what : `${what} under ${quote(trigger.model)}`;
  if (trigger.faults.length === 0) return trigger.model === null && !trigger.phase ? `${what}${phraseAlways(outcome)}` : under;
  const headlines = [countNameable(explanation), 1].map((most) => `${what} if ${phraseFaults(trigger, { most, beyond: 'count' })}`);
  return [...headlines, under].find((headline) => measure(headline) <= maxLength) ?? what;
}

/** How many victims of a fault a headline may name. It has room for only two of the longer names from copies of parts. */
function countNameable({ subject, trigger }: Explanation): number {
  const isInCopy = (name: string): boolean => name.includes('.');
  if (!trigger.faults.some(({ names }) => names.some(isInCopy))) return 3;
  return isInCopy(subject.name) ? 1 : 2;
}

/** The headline and the fact that decides, for a view that has one line. It has no full stop. */
export function writeLine(explanation: Explanation): string {
  const decisive = findDecisiveFact(explanation);
  // Without the nodes that a plan takes away, the count wouldn't add up.
  return writeInFull({ ...explanation, facts: explanation.facts.filter((fact) => fact === decisive || fact.kind === 'absent') });
}

/** All of an explanation in one line, for a table that has no room for a list. */
export function writeInFull(explanation: Explanation): string {
  // A plan lists its steps by itself.
  const facts = explanation.facts.filter(({ kind }) => kind !== 'plan-step');
  return facts.length > 0 ? `${writeHeadline(explanation)}: ${phraseReasons(facts)}` : writeHeadline(explanation);
}

/** "stops if zone `a` fails: …", for a card whose title is the subject. */
export function writeForCard({ outcome, trigger, facts }: Explanation): string {
  const under = trigger.model === null ? phraseAlways(outcome) : ` under ${quote(trigger.model)}`;
  const what = `${phrasePredicate(outcome)}${trigger.faults.length > 0 ? ` if ${phraseFaults(trigger)}` : under}`;
  const decisive = findDecisiveFact({ facts });
  const shown = facts.filter((fact) => fact === decisive || fact.kind === 'needs');
  return decisive ? `${what}: ${phraseFacts(shown)}` : what;
}

/** "can lose writes" */
export function phrasePredicate(outcome: Outcome): string {
  return (outcomeWords[outcome.kind] as (subject: string, outcome: Outcome) => string)('', outcome).trimStart();
}

function phraseChance({ facts }: Explanation): string {
  const draws = findFact(facts, 'draws');
  return draws && draws.misses > 0 && draws.misses < draws.total
    ? ` in about ${formatRatio(roundTo(draws.misses / draws.total, 1))} of cases`
    : '';
}

function phrasePhase({ phase }: Trigger): string {
  if (phase === undefined) return '';
  return `${phase.isDone ? 'After' : 'During'} ${typeof phase.step === 'number' ? `step ${phase.step}` : quote(phase.step)}, `;
}

/** The faults by name, if the headline has no room for them. It can always count a large set. */
export function describeUntoldFaults(explanation: Explanation): string[] {
  const { trigger } = explanation;
  const [first, ...others] = trigger.faults;
  if (first === undefined || (others.length === 0 && first.names.length > 5)) return [];
  const named = `${phrasePhase(trigger)}${phraseOutcome(explanation)} if ${phraseFaults(trigger)}`;
  const fits = measure(named) <= maxLength && trigger.faults.every(({ names }) => names.length <= countNameable(explanation));
  return fits ? [] : [toSentence(phraseFaults(trigger))];
}
