import { counted, formatDuration } from '../../base/units.ts';
import type { ReplayEvent } from '../explanation/replay-events.ts';
import type { ReplayOutcome } from '../explanation/replay-outcome.ts';
import { phraseFact } from './facts.ts';
import { phraseFaults } from './faults.ts';
import { agree, listNames, type OutcomeTable, quote } from './grammar.ts';

const results: Readonly<Record<ReplayOutcome['result'], (subject: string) => string>> = {
  'stays-safe': (subject) => `${subject} stays safe`,
  'meets-goal': (subject) => `${subject} meets its goal`,
  'misses-goal': (subject) => `${subject} misses its goal`,
  overloaded: (subject) => `${subject} is overloaded`,
  'no-harm': (subject) => `${subject} shows no harm`,
  unmeasured: (subject) => `no run shows how ${subject} fares`,
};

export const replayOutcomes: OutcomeTable<ReplayOutcome> = { replayed: (subject, { result }) => results[result](subject) };

export function phraseEvent(event: ReplayEvent): string {
  switch (event.kind) {
    case 'faults':
      return phraseFaults(event);
    case 'action':
      return `the run applies ${quote(event.text)}`;
    case 'chaos':
      return `the run draws random faults from ${quote(event.model)}`;
    case 'handover': {
      const { absent, among } = event;
      const leader = among.length > 1 ? `one of ${listNames(among)}` : listNames(among);
      return `first ${listNames(absent)} ${agree(absent, 'leaves', 'leave')} for a while, so that ${leader} can lead`;
    }
    case 'two-faced':
      return `${listNames(event.deceived)} ${agree(event.deceived, 'is', 'are')} told one thing, and the other members another`;
    case 'late': {
      const [one, other] = event.sides;
      return `messages between one side (${listNames(one)}) and the other (${listNames(other)}) are held for ${formatDuration(event.lasts)}`;
    }
    case 'more':
      return `${counted(event.count, 'more step')} follow`;
    case 'fact':
      return phraseFact(event.fact);
    case 'down':
      return `${quote(event.name)} is down`;
    case 'back':
      return `${quote(event.name)} is back`;
    case 'still-down':
      return `the run ends, and ${quote(event.name)} is still down`;
    case 'violation':
      return `${quote(event.name)} is violated`;
  }
}
