import { describe, expect, test } from 'vitest';
import { explorationAttributes } from '../../../src/language/model/builtins/attributes.ts';
import { drawFunctions } from '../../../src/language/model/builtins/functions.ts';
import { memberNames } from '../../../src/language/model/builtins/names.ts';
import type { Statement, Trigger } from '../../../src/language/model/code.ts';
import type { BudgetKind } from '../../../src/language/model/system.ts';
import { numbersOf } from '../../support/tries.ts';
import { featureRuns, generated } from './feature-runs.ts';
import { caseOf, completed, covering, features, featuresIn, isAccepted, pairsOf, refused } from './features.ts';

describe('no simulated run and no reduction contradicts an exploration', () => {
  const random = numbersOf(113, 5).map((number) => covering.length + number);

  test.for([...covering.keys(), ...random])('case %i', (seed, { skip }) => {
    const { wanted, trap } = caseOf(seed);
    const { text, system, compared, wrong } = featureRuns(wanted, trap, seed);
    expect(wrong, text).toEqual([]);
    expect([...featuresIn(system)], text).toEqual(expect.arrayContaining([...wanted]));
    // A pair counts as covered only if its case is really compared.
    if (seed < covering.length) expect(compared, text).toBe('fully');
    if (trap === null) expect(compared, text).not.toBe('refused');
    skip(compared === 'too large', 'The search stopped at its state limit.');
  });
});

describe('the generated cases', () => {
  test('have every pair of features that the explorer accepts together', () => {
    const cases = covering.map(completed);
    const gaps = pairsOf(features).filter((pair) => isAccepted(pair) && !cases.some((each) => pair.every((feature) => each.has(feature))));
    expect(gaps).toEqual([]);
  });

  test.each(refused.map((combination) => [combination]))('leave out %j only because the explorer refuses it', (combination) => {
    expect(generated(completed(combination), null, 0, 2, 0).isRefused).toBe(true);
  });

  test('use every statement, handler, name, draw, budget and option of the language', () => {
    // The type checker asks for a new entry whenever the language gets another kind.
    const statements: Record<Statement['kind'], 0> = {
      ...{ let: 0, assign: 0, if: 0, for: 0, match: 0, return: 0, assert: 0, do: 0, sync: 0, emit: 0, send: 0, broadcast: 0 },
      ...{ 'reply-message': 0, 'reply-call': 0, 'set-timer': 0, 'cancel-timer': 0, 'call-used': 0 },
    };
    const triggers: Record<Trigger['kind'], 0> = { start: 0, recover: 0, timeout: 0, message: 0, operation: 0, 'used-event': 0, answer: 0 };
    const budgets: Record<BudgetKind, 0> = {
      crash: 0,
      omission: 0,
      timing: 0,
      byzantine: 0,
      outage: 0,
      partition: 0,
      loss: 0,
      duplicate: 0,
    };
    const words = {
      statement: statements,
      trigger: triggers,
      budget: budgets,
      name: memberNames,
      function: drawFunctions,
      explore: explorationAttributes,
    };
    const language = Object.entries(words).flatMap(([group, kinds]) => Object.keys(kinds).map((kind) => `${group} ${kind}`));
    const used = new Set(features.flatMap((feature) => [...featuresIn(generated(completed([feature]), null, 0, 2, 0).system)]));
    // These search only a part of the state space, so hunt.test.ts compares them with the full search instead.
    // The abstraction needs no case of its own, because `featureRuns` adds it to every case that supports it.
    expect(language.filter((word) => !used.has(word))).toEqual([
      'explore hunt',
      'explore seed',
      'explore waypoints',
      'explore abstraction',
    ]);
  });
});
