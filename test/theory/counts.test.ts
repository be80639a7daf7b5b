import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Count, compound, countOf, either, plus } from '../../src/theory/probability/counts.ts';
import { casesOf } from '../support/tries.ts';

/** Each outcome with its chance. */
type Outcomes = readonly (readonly [chance: number, count: number])[];

const outcomesOf = (times: number): Outcomes => [
  [1 - (times % 1), Math.floor(times)],
  [times % 1, Math.floor(times) + 1],
];
const added = (first: Outcomes, second: Outcomes): Outcomes => first.flatMap(([p, a]) => second.map(([q, b]) => [p * q, a + b] as const));
const copies = (count: number, each: Outcomes): Outcomes => (count === 0 ? [[1, 0]] : added(each, copies(count - 1, each)));
const weighted = (chance: number, outcomes: Outcomes): Outcomes => outcomes.map(([p, count]) => [chance * p, count]);

function expectMoments({ mean, pairs }: Count, outcomes: Outcomes): void {
  expect(mean).toBeCloseTo(outcomes.reduce((sum, [chance, count]) => sum + chance * count, 0));
  expect(pairs).toBeCloseTo(outcomes.reduce((sum, [chance, count]) => sum + chance * count * (count - 1), 0));
}

test('the moments of counts are those of all their outcomes', async () => {
  const times = fc.nat(40).map((tenths) => tenths / 10);
  const agree = fc.property(times, times, (a, b) => {
    const [first, second] = [outcomesOf(a), outcomesOf(b)];
    expectMoments(plus(countOf(a), countOf(b)), added(first, second));
    expectMoments(
      compound(countOf(a), countOf(b)),
      first.flatMap(([chance, count]) => weighted(chance, copies(count, second))),
    );
    const oneOrOther = either(compound(countOf(0.3), countOf(a)), compound(countOf(0.7), countOf(b)));
    expectMoments(oneOrOther, [...weighted(0.3, first), ...weighted(0.7, second)]);
  });
  await fc.assert(agree, casesOf(500));
});
