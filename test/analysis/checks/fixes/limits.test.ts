/* Every search for a fix ends after a number of steps. */
import { expect, test } from 'vitest';
import type { FixCandidate } from '../../../../src/analysis/fixes/candidates.ts';
import { FixBudget } from '../../../../src/analysis/fixes/fix-budget.ts';
import { FixTrials } from '../../../../src/analysis/fixes/fixes.ts';
import type { HarmCheck } from '../../../../src/analysis/fixes/harm.ts';
import { Work } from '../../../../src/base/work.ts';
import type { SystemCode } from '../../../../src/language/model/system-code.ts';
import { augment } from '../../../../src/theory/graphs/repair/augment.ts';
import { FaultFamily } from '../../../../src/theory/quorums/fault-sets.ts';
import { faults, range, sketch, strike } from '../systems.ts';

function createTrials(): FixTrials {
  const system = sketch({ nodes: 3 });
  return new FixTrials({} as SystemCode, system, () => system, 1, {} as HarmCheck, new FixBudget(Infinity));
}

test.each([8, 12, 20, 100])('%i nodes with one link are joined by the fewest links without a search', (nodes) => {
  const family = new FaultFamily(sketch({ nodes, links: [[0, 1]] }), null);
  const found = augment(family, range(nodes), { lengthOf: () => Infinity, minimize: 'links' }, new Work(50_000));
  expect([found?.links.length, found?.isOptimal]).toEqual([nodes - 2, true]);
});

test('a bound on the neighbors of each node shows at once that a ring is the best repair', () => {
  const family = new FaultFamily(sketch({ nodes: 20, links: [[0, 1]] }), faults(strike('crash', 1, range(20))));
  const found = augment(family, range(20), { lengthOf: () => Infinity, minimize: 'links' }, new Work(1e6));
  expect([found?.links.length, found?.isOptimal]).toEqual([19, true]);
});

test('the search for fewer links ends early, however much work is allowed', () => {
  const family = new FaultFamily(sketch({ nodes: 20, links: [[0, 1]] }), faults(strike('crash', 2, range(17))));
  const work = new Work(1e9);
  expect(augment(family, range(20), { lengthOf: () => Infinity, minimize: 'links' }, work)).not.toBeNull();
  expect(work.spent).toBeLessThan(12e6);
});

test.each([true, false])('a direction without an end is given up (monotone: %s)', (monotone) => {
  function* repeat(): Generator<FixCandidate> {
    for (let count = 0; count < 1e6; count++) yield { title: '', edits: [], cost: 1, key: 'the same', overrides: {} };
    throw new Error('it was followed to its end');
  }
  expect(createTrials().find([{ candidates: repeat(), monotone }], () => false)).toEqual([]);
});

test('searches share one budget, and a hard one leaves some of it to the next', () => {
  const budget = new FixBudget(1e6);
  const works = range(30).map(() => new Work(1e9, budget.shouldStop));
  const spendAll = (work: Work) => () => {
    for (;;) work.spend(100);
  };
  expect([budget.attempt(spendAll(works[0]!)), budget.hasRunOut]).toEqual([undefined, true]);
  expect(budget.attempt(() => works[1]!.spend(100_000) ?? 'found')).toBe('found');
  for (const work of works.slice(2)) budget.attempt(spendAll(work));
  expect(works.reduce((sum, { spent }) => sum + spent, 0)).toBeLessThan(1.1e6);
});

test('a search that only expands systems pays for them', () => {
  const trials = createTrials();
  const candidates = trials.search(new Work(1e6), ({ expand }) => {
    for (let count = 0; count < 1e3; count++) expand({});
    throw new Error('it was followed to its end');
  });
  expect([[...candidates], trials.leftOpen]).toEqual([[], true]);
});
