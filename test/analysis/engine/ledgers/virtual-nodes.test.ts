/* A virtual node fails or lies only through its dependencies. */
import { expect, test } from 'vitest';
import { Engine } from '../../../../src/analysis/engine/index.ts';
import { CutSetSearch } from '../../../../src/analysis/services/cut-sets.ts';
import { Work } from '../../../../src/base/work.ts';
import { checkOne, runScenarioOf } from '../../../support/one-system.ts';
import { analyze } from '../commands.ts';

const bridged = (lines: string, lock = 'node lock (virtual: true)  dependencies of lock { needs chain }') => `
  import CometBFT from "dsys/products"
  import Bridge from "dsys/transaction/bridge"
  system S {
    zone a, b, c, d
    node validator[4] in [a, b, c, d] (stake: [30, 25, 25, 20])
    node guardian[4] in [a, b, c, d]
    run CometBFT as chain on validator
    external Other (availability: 99.99%)
    ${lock}
    node mint (virtual: true)
    dependencies of mint { needs Other }
    run Bridge as transfer on source: lock, guardian: guardian, target: mint
    service Withdrawals { needs transfer }
    ${lines}
  }`;

const usual =
  'domain owner = guardian[0] + lock  faults F { crash any node }  faults G { outage any zone }  faults H { byzantine any domain }';

test('no budget, gap, column or cut set names it', () => {
  const { problems, findGap, system } = checkOne(bridged(usual));
  expect(problems).toEqual([]);
  expect([findGap('node-failure'), findGap('unplaced-nodes')]).toEqual([undefined, undefined]);
  expect(analyze(bridged(usual)).overview.columns.filter(({ faultModels }) => faultModels.length === 0)).toEqual([]);
  const { sets } = new CutSetSearch(Engine.of(system).graph).stopping(
    system.services.findIndex(({ external }) => !external),
    1,
    new Work(),
  );
  expect(sets.flatMap(({ nodes }) => nodes)).toEqual([]);
});

test.each([
  [30, []],
  [45, ['stops', 'unsafe']],
])('a chain with %i%% of Byzantine stake does this to its bridge: %j', (percent, outcomes) => {
  const { system } = checkOne(bridged(`faults F { byzantine ${percent}% of stake }`));
  const engine = Engine.of(system);
  const transfer = engine.graph.components.findIndex(({ name }) => name === 'transfer');
  const { harms } = engine.assess(transfer, system.faultModels[0]!);
  expect(new Set(['stops', 'unsafe']).intersection(new Set(harms.flatMap((harm) => harm.outcomes)))).toEqual(new Set(outcomes));
});

test.each([
  ['crash(guardian[0])', true],
  ['crash(validator[0..1])', false],
])('after `%s`, a run mints: %s', (action, mints) => {
  const scenario = `node user in a  scenario T (duration: 3s) {
    at 0s ${action}
    at 1s call Lock(amount: 1) from user to lock
    expect count(Mint) == 1
  }`;
  expect(runScenarioOf(checkOne(bridged(scenario)).system).expectations[0]!.held).toBe(mints);
});

test.each([
  ['', 'node lock (virtual: true)'],
  ['', 'node lock in a (virtual: true)  dependencies of lock { needs chain }'],
  ['', 'node lock (virtual: true, availability: 99%)  dependencies of lock { needs chain }'],
  ['faults F { crash 1 of lock }', undefined],
])('`%s %s` is refused', (lines, lock) => {
  expect(checkOne(bridged(lines, lock)).problems.filter(({ code }) => code === 'DS2001')).toMatchObject([{ severity: 'error' }]);
});
