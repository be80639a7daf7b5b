// Puts what a run has shown into the order of an explanation.

import { type Explanation, type Fact, findFact, type Outcome, type Subject } from '../../../findings/explanation/explanation.ts';
import type { System } from '../../../language/model/system.ts';
import type { InjectedFault } from './fault-periods.ts';
import type { Observations } from './observe.ts';

export interface ObservedRun extends Observations {
  readonly system: System;
  readonly scenario: string;
}

/** Which faults do a harm, and through what. Without `causes`, the faults only came before it. */
export interface Blame {
  readonly faults: readonly InjectedFault[];
  readonly causes: readonly Fact[];
  /** Set if the causes don't tell which faults do the harm, for example because each does a part of it. */
  readonly needsNames?: boolean;
}

const maxLabelledFaults = 3;

/** @param course what else was observed. Its first fact stands in for a cause that isn't known. */
export function explainHarm(run: ObservedRun, subject: Subject, outcome: Outcome, blame: Blame, course: readonly Fact[] = []): Explanation {
  const { faults, causes, needsNames } = blame;
  const isLastDecisive = !needsNames && causes.some(({ kind }) => kind === 'too-few' || kind === 'split');
  const trigger = {
    faults: faults.map(({ fault }) => fault),
    model: null,
    run: { scenario: run.scenario, isLastDecisive, ...(needsNames && { needsNames }) },
  };
  // The label of a single fault says what it does.
  const effect = findFact(causes, 'wrong-side') ?? causes.at(-1);
  if (faults.length === 1 && effect && !effect.span) {
    const facts = causes.map((fact) => (fact === effect ? { ...fact, span: faults[0]?.span } : fact));
    return { subject, outcome, trigger, facts, asides: course };
  }
  const injected = faults.slice(-maxLabelledFaults).map(({ fault, from, span }): Fact => ({ kind: 'injected', fault, at: from, span }));
  if (effect) return { subject, outcome, trigger, facts: causes, asides: [...injected, ...course] };
  return { subject, outcome, trigger, facts: course.slice(0, 1), asides: [...injected, ...course.slice(1)] };
}

export function explainHarmless(run: ObservedRun, subject: Subject, outcome: Outcome, asides: readonly Fact[] = []): Explanation {
  const trigger = { faults: run.faults.map(({ fault }) => fault), model: null, run: { scenario: run.scenario, isHarmless: true } };
  return { subject, outcome, trigger, facts: [], asides };
}
