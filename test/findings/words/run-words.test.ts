import { expect, test } from 'vitest';
import { phraseFact } from '../../../src/findings/words/facts.ts';
import { measure } from '../../../src/findings/words/grammar.ts';
import { writeHeadline } from '../../../src/findings/words/headline.ts';
import { runFactSamples, runOutcomeSamples } from './run-samples.ts';

test.each([0, 1, 2, 200])('the sentences of runs are short, with %i nodes', (count) => {
  for (const text of runFactSamples(count).map(phraseFact)) expect(measure(text), text).toBeLessThanOrEqual(100);
  const names = Array.from({ length: count }, (_, at) => `n[${at}]`);
  const trigger = { faults: count === 0 ? [] : [{ kind: 'crash', names } as const], model: null, run: { scenario: 'R' } };
  for (const outcome of runOutcomeSamples(count)) {
    const headline = writeHeadline({ subject: { kind: 'service', name: 'Shop' }, outcome, trigger, facts: [] });
    expect(measure(headline), headline).toBeLessThanOrEqual(80);
    expect(headline).not.toMatch(/[:;(]|undefined|NaN/);
  }
});
