import type { RunFact, RunOutcome } from '../../base/explanation/run-facts.ts';
import { type FactTable, listNames, type OutcomeTable, quote } from './grammar.ts';

export const runOutcomes: OutcomeTable<RunOutcome> = {
  recovers: (subject) => `${subject} recovers`,
};

export const runFacts: FactTable<RunFact> = {
  unanswered: { sentence: ({ name, operation }) => `${quote(name)} answers no ${quote(operation)} calls` },
  'pile-up': { sentence: ({ names }) => `requests pile up at ${listNames(names)}` },
  'timing-out': { sentence: ({ names }) => `most calls of ${listNames(names)} time out` },
  'awaits-start': { sentence: ({ name }) => `${quote(name)} waits for something that it needs to start` },
  'weak-standby': { sentence: ({ name }) => `what has taken over can't carry the load of ${quote(name)}` },
};
