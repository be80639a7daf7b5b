import type { MemberTurns, TurnFact, TurnOutcome } from '../base/explanation/turn-facts.ts';
import { counted, formatCount, formatTime } from '../base/units.ts';
import { agree, type FactTable, joined, listNames, type OutcomeTable, quote } from './grammar.ts';

const maxNamed = 3;

export const turnOutcomes: OutcomeTable<TurnOutcome> = {
  'turns-done'(subject, { name, due, done }) {
    if (done === due) return `no ${subject} turn is missed`;
    return `${quote(name)} misses ${formatCount(due - done)} of ${counted(due, `${subject} turn`)}`;
  },
  'turns-halt': (subject, { last }) => (last === null ? `no ${subject} turn is ever done` : `${subject} turns end at ${formatTime(last)}`),
};

export const turnFacts: FactTable<TurnFact> = {
  'missed-turns': {
    sentence({ event, members, others }) {
      const [first] = members;
      const rest = others > 0 ? `; the other ${agree(others, 'one misses', `${formatCount(others)} miss`)} none` : '';
      if (first && members.length === 1)
        return `${quote(first.name)} misses ${countMissed(first)} ${quote(event)} turns ${phraseWhen(first)}${rest}`;
      return `${quote(event)} turns are missed by ${listSome(members.map((each) => `${quote(each.name)} (${countMissed(each)})`))}${rest}`;
    },
  },
  'slow-turns': {
    sentence({ event, usual, members }) {
      const slow = members.map(({ name, time }) => `${formatTime(time)} for ${quote(name)}`);
      return `a ${quote(event)} turn usually takes ${formatTime(usual)}, but ${listSome(slow)}`;
    },
  },
  'wrong-clocks': {
    sentence: ({ names, offset }) =>
      `the ${agree(names, 'clock', 'clocks')} of ${listNames(names)} ${agree(names, 'is', 'are')} ${formatTime(Math.abs(offset))} ${offset < 0 ? 'behind' : 'ahead'}`,
  },
  'stays-behind': { sentence: ({ name, since }) => `${quote(name)} hasn't caught up since its fault ended at ${formatTime(since)}` },
};

export function countMissed({ due, done }: MemberTurns): string {
  return `${formatCount(due - done)} of ${formatCount(due)}`;
}

export function phraseWhen({ missed }: MemberTurns): string {
  const [from, to] = [missed[0]?.from ?? 0, missed.at(-1)?.to ?? 0].map((time) => formatTime(time));
  return from === to ? `at ${from}` : `from ${from} to ${to}`;
}

function listSome(phrases: readonly string[]): string {
  const more = phrases.length - maxNamed;
  return joined(more > 0 ? [...phrases.slice(0, maxNamed), `${formatCount(more)} more`] : phrases);
}
