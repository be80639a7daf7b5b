import type { RunFact, RunOutcome } from '../../base/explanation/run-facts.ts';
import { type FactTable, type OutcomeTable, quote } from './grammar.ts';

export const runOutcomes: OutcomeTable<RunOutcome> = {
  recovers: (subject) => `${subject} recovers`,
};

export const runFacts: FactTable<RunFact> = {
  unanswered: { sentence: ({ name, operation }) => `${quote(name)} answers no ${quote(operation)} calls` },
};
