// A new kind of goal takes its syntax, one folder and one line.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { goalKinds } from '../../../src/analysis/goals/index.ts';
import { metricTable } from '../../../src/language/model/builtins/metrics.ts';
import { worstCases } from '../../../src/pipeline/replay/replays.ts';
import { linesOf } from '../../pipeline/diff/compare.ts';
import { repaired } from '../../pipeline/repair/support.ts';
import { replaysOf } from '../../support/replays.ts';
import { analyze, check } from '../engine/commands.ts';
import { budgetGoal, budgetSyntax } from './toy-goal/index.ts';

const kinds = goalKinds.service as unknown[];
beforeAll(() => {
  kinds.push(budgetGoal);
  metricTable.set('budget', budgetSyntax);
});
afterAll(() => {
  kinds.pop();
  metricTable.delete('budget');
});

const shop = (budget: number, size: number, rest = 'faults F { crash 1 of etcd }') => `import Etcd from "dsys/products"
system S {
  node etcd[${size}]
  run Etcd on etcd
  service Shop { needs Etcd  requires budget <= ${budget} }
  ${rest}
}`;

test('`check` claims it, or reports its miss', () => {
  expect(check(shop(3, 3)).checked.services).toMatchObject([{ holds: true, claim: 'Shop stays up under `F`. It keeps its budget' }]);
  expect(check(shop(3, 5)).checked.services).toMatchObject([{ holds: false, headline: 'Shop is over budget' }]);
});

test('`diff` sees its verdict, its figure and its limit', () => {
  expect(linesOf(shop(3, 3), shop(3, 5))).toContain('worse: New error: Shop is over budget');
  expect(linesOf(shop(5, 3), shop(5, 5))).toContain('worse: Shop now scores 5 instead of 3 for the budget');
  expect(linesOf(shop(3, 3), shop(5, 3))).toContain('worse: Shop now states a weaker budget: 3 → 5');
});

test('`plan` judges the final state by it', () => {
  const errorsWith = (budget: number) => check(shop(budget, 3, 'change Grow { node fresh[2]  goal etcd + fresh }')).errors;
  expect(errorsWith(5)).toEqual([]);
  expect(errorsWith(4)).toMatchObject([{ message: 'After `Grow`, Shop is over budget.' }]);
});

test('no quick fix misses it, or misses it by more', () => {
  const fixesWith = (budget: number) =>
    check(shop(budget, 3, 'faults F { crash 2 of etcd }'), true).errors.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title));
  expect(fixesWith(5)).toContain('Raise `etcd` from 3 to 5 nodes');
  expect(fixesWith(4)).toEqual([]);
  expect(fixesWith(2)).toEqual([]);
});

test('the table and the JSON show its miss', () => {
  expect(analyze(shop(3, 5)).cell('Shop', 'node')).toMatchObject({ status: 'stops', text: 'over budget' });
  expect(analyze(shop(5, 5)).cell('Shop', 'node')?.status).toBe('pauses');
  expect(check(shop(3, 5)).checked.services[0]?.missedLimits).toEqual([{ name: 'budget', faultModel: null, value: 5, limit: 3 }]);
});

test('its finding and its worst case run', () => {
  const own = expect.stringContaining('downtime(Shop) <= 7s');
  const { system, findings, runFirst } = replaysOf(shop(3, 5));
  expect(findings.map(({ replay }) => runFirst(replay).scenario)).toEqual([own]);
  expect(worstCases(system).map((replay) => runFirst(replay).scenario)).toEqual([expect.any(String), own]);
});

test('a repair takes its decision', () => {
  expect(repaired(shop(3, 5, 'const discount = 0  faults F { crash 2 of etcd }'))).toMatchObject({
    outcome: 'repaired',
    changes: [{ title: 'Ask for a discount of 2' }],
  });
});
