import { expect, test } from 'vitest';
import { compileDeployment } from '../../src/compiler/compile.ts';
import { explore } from '../../src/tools/explorer/explore.ts';
import { systemOf } from '../support/compile-text.ts';
import { runScenarioOf } from '../support/one-system.ts';

const staked = (body: string, rest: string, others = 1) =>
  systemOf(`protocol P { fun at(i: Int): Node = members.to_list[i]  ${body} }`, {
    system: `system S { node v[3] (stake: [6, 3, 1])  node idle[${others}] (stake: 0)  run P on nodes  ${rest} }`,
  });

test.each([
  ['choose(members, by_weight: true) == at(0)', 0.6],
  ['choose(members, by_weight: true) == at(3)', 0],
  ['at(2) in choose(members, 2, by_weight: true)', 0.1 + 0.6 / 4 + 0.3 / 7],
  ['choose(members, 4, by_weight: true).size == 4', 1],
  ['choose({at(3)}, by_weight: true) == at(3)', 1],
])('%s has the chance %d', (condition, chance) => {
  for (const others of [1, 40]) {
    const body = `event Hit  on start { if self == at(0) { for i in 1..1000 { if ${condition} { emit Hit } } } }`;
    const { expectations } = runScenarioOf(staked(body, 'scenario X (duration: 1s) { expect count(Hit) >= 0 }', others));
    expect(Math.abs(expectations[0]!.measured! / 1000 - chance)).toBeLessThanOrEqual(4 * Math.sqrt((chance * (1 - chance)) / 1000));
  }
});

test('an exploration tries exactly the nodes with a stake', () => {
  const isDrawn = (node: number) => {
    const body = `var hit = false  on start { hit = choose(members, by_weight: true) == at(${node}) }  invariant Missed { forall m in members: not m.hit }`;
    const system = staked(body, 'explore E { }');
    return explore(system, [compileDeployment(system, 0)], system.explorations[0]!).found.length > 0;
  };
  expect([0, 1, 2, 3].map(isDrawn)).toEqual([true, true, true, false]);
});

test.each([
  ['[1, 2], by_weight: true', 'a list or a set of nodes'],
  ['members, by_weight: n > 1', '`true` or `false`'],
  ['count: 1, by_weight: true', 'also needs `collection`'],
])('choose(%s) is refused', (given, message) => {
  expect(() => staked(`on start { let x = choose(${given}) }`, '')).toThrow(message);
});
