import { counted } from '../../base/units.ts';
import type { HistoryFact, HistoryOutcome } from '../explanation/run-facts.ts';
import { phraseFault } from './faults.ts';
import { type FactTable, type OutcomeTable, quote, shortenValue } from './grammar.ts';

const maxCallLength = 48;

export const historyOutcomes: OutcomeTable<HistoryOutcome> = {
  'stale-read': (subject, { value, client, missed, isWrite }) =>
    `${subject} read ${show(value)} after ${nameClient(client)} had ${isWrite ? 'written' : 'read'} ${show(missed)}`,
  'wrong-result': (subject, { call, value }) => `${subject} got ${show(value)} from ${show(call)}`,
  'no-order': (_, { count }) =>
    count === 1
      ? 'no order of the calls explains the outcome of this one'
      : `no order of these ${counted(count, 'call')} explains their outcomes`,
  anomaly: (_, { sentence }) => sentence,
};

export const historyFacts: FactTable<HistoryFact> = {
  'earlier-call': {
    sentence: ({ client, call, value }) =>
      `${nameClient(client)} had already ${value === null ? 'completed' : `got ${show(value)} from`} ${show(call)}`,
  },
  'rival-call': {
    sentence: ({ client, call, value }) =>
      `${quote(client)} got ${show(value)} from ${show(call)}, but whichever came first rules out the other result`,
  },
  'wrong-answer': {
    sentence({ client, call, value, as }) {
      const answer = `${quote(client)} gets ${show(value)} from ${show(call)}`;
      return { alone: `${answer}, which can't be right`, first: answer, second: `${answer}, and only one can be right` }[as];
    },
  },
  'conflicting-calls': {
    sentence: ({ count }) => (count === 0 ? 'no other call explains that' : `that conflicts with ${counted(count, 'other call')}`),
  },
  'active-fault': { sentence: ({ fault }) => `it overlaps the fault in which ${phraseFault(fault, { most: 3, beyond: 'count' })}` },
  'no-culprit': { sentence: () => 'it is unknown which one is wrong' },
  'divergent-reads': { sentence: () => "the final reads didn't converge" },
  'call-target': { sentence: ({ name }) => `the call went to ${quote(name)}` },
};

/** `3 of 412 calls are enough to show that the run isn't linearizable.` */
export function historyScope(shown: number, total: number, criterion: string, subject: 'run' | 'history'): string {
  const name = criterion.replaceAll('_', ' ');
  const verdict = /able$|ial$|al$|ent$|committed$/.test(name) ? `isn't ${name}` : `breaks ${name}`;
  if (shown === total) return `${shown === 1 ? 'This call shows' : `These ${shown} calls show`} that the ${subject} ${verdict}.`;
  return `${shown} of ${counted(total, 'call')} ${shown === 1 ? 'is' : 'are'} enough to show that the ${subject} ${verdict}.`;
}

function show(value: string): string {
  return quote(shortenValue(value, maxCallLength));
}

function nameClient(client: string | null): string {
  return client === null ? 'it' : quote(client);
}
