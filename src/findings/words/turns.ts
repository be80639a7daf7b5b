import { counted, formatCount, formatTime } from '../../base/units.ts';
import type { MemberTurns, TurnFact, TurnOutcome } from '../explanation/turn-facts.ts';
import { agree, type FactTable, joined, listNames, type OutcomeTable, quote } from './grammar.ts';

const maxNamed = 3;

export const turnOutcomes: OutcomeTable<TurnOutcome> = {
  'turns-done'(subject, { name, due, done, excused }) {
    if (done === due && excused > 0) return `only excused ${subject} turns are missed`;
    if (done === due) return `no ${subject} turn is missed`;
    return `${quote(name)} misses ${formatCount(due - done)} of ${counted(due, `${subject} turn`)}`;
  },
  'turns-halt': (subject, { last }) => (last === null ? `no ${subject} turn is ever done` : `${subject} turns end at ${formatTime(last)}`),
};

export const turnFacts: FactTable<TurnFact> = {
  'missed-turns': {
    sentence({ event, members, others }) {
      const { named, more } = chooseNamed(members);
      const phrases = named.map((each, at) =>
        at === 0 ? `${quote(each.name)} misses ${countMissed(each)} ${quote(event)} turns` : `${quote(each.name)} ${countMissed(each)}`,
      );
      const when = members.length === 1 ? ` ${phraseWhen(members[0]!)}` : '';
      if (more > 0) return joined([...phrases, `${formatCount(more)} more miss some`]);
      const rest = others > 0 && named.length < maxNamed ? '; the others miss none' : '';
      return `${joined(phrases)}${when}${rest}`;
    },
  },
  'slow-turns': {
    sentence({ event, usual, members }) {
      const { named, more } = chooseNamed(members);
      const slow = named.map(({ name, time }) => `${formatTime(time)} for ${quote(name)}`);
      const all = more > 0 ? [`up to ${slow[0]}`, `${formatCount(members.length - 1)} more`] : slow;
      return `${quote(event)} usually takes ${formatTime(usual)}, but ${joined(all)}`;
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

function phraseWhen({ missed }: MemberTurns): string {
  const [from, to] = [missed[0]?.from ?? 0, missed.at(-1)?.to ?? 0].map((time) => formatTime(time));
  return from === to ? `at ${from}` : `from ${from} to ${to}`;
}

function chooseNamed<Member>(members: readonly Member[]): { readonly named: readonly Member[]; readonly more: number } {
  const named = members.length > maxNamed ? members.slice(0, maxNamed - 1) : members;
  return { named, more: members.length - named.length };
}
