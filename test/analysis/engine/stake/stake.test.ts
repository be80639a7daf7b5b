import { describe, expect, test } from 'vitest';
import { EventKind } from '../../../../src/execution/simulator/trace/trace.ts';
import { defaultLimits } from '../../../../src/pipeline/api.ts';
import { changesOf } from '../../../pipeline/diff/compare.ts';
import { runScenarios } from '../../../support/run-scenarios.ts';
import { exploredText } from '../../../tools/explorer/kit.ts';
import { check, plan } from '../commands.ts';

const chain = (lines: string, stakes: readonly number[] = [30, 25, 20, 15, 10]) => `import CometBFT from "dsys/products"
  system S {
    node v[${stakes.length}] (stake: [${stakes}])
    run CometBFT as chain on v
    ${lines}
  }`;
const codesOf = (text: string) => check(text).report.findings.flatMap(({ code, severity }) => (severity === 'information' ? [] : code));
const nodesOf = (text: string) => check(text).system.faultModels[0]!.budgets.flatMap((budget) => ('side' in budget ? budget.nodes : []));

describe('the stake', () => {
  test('is that of the nodes that state one, or of those in parentheses', () => {
    const more = 'node web[2] (weight: 5)  node miner[2] (stake: [10, 90])';
    expect(nodesOf(chain(`${more}  faults F { crash 10% of stake }`))).toEqual([2, 3, 4, 7]);
    expect(nodesOf(chain(`${more}  faults F { crash 10% of stake(v + web) }`))).toEqual([4]);
  });

  test('yields to nodes of that name, but not to a number', () => {
    expect(nodesOf(chain('node stake[2]  faults F { crash 1 of stake }'))).toEqual([5, 6]);
    expect(nodesOf(chain('const stake = [1, 2]  faults F { crash 10% of stake }'))).toEqual([4]);
  });

  test.each([
    ['faults F { crash 2 of stake }', 'DS2001'],
    ['faults F { crash 5% of stake }', 'DS2001'],
    ['node web  faults F { crash 50% of stake(web) }', 'DS2001'],
    ['faults F { crash 30% of stake with (chosen: random) }', 'DS2001'],
  ])('`%s` is reported', (lines, code) => {
    expect(codesOf(chain(lines))).toContain(code);
  });
});

describe('150 validators with too many sets to try', () => {
  const stakes = Array.from({ length: 150 }, (_, at) => Math.floor(1e13 / (at + 5.3)));

  test('pass by the bound', () => {
    const { errors, checked } = check(chain('faults F { byzantine 33% of stake }', stakes));
    expect(errors).toEqual([]);
    expect(new Set(checked.cards.flatMap(({ requirements }) => requirements.map(({ holds }) => holds)))).toEqual(new Set([true]));
  });

  test('fail with a set that fits', () => {
    const { errors } = check(chain('faults F { byzantine 34% of stake }', stakes));
    const split = errors.find(({ outcomes }) => outcomes?.includes('split_brain'))!;
    const byzantine = split.replay!.faults.flatMap((fault) => (fault.kind === 'byzantine' ? fault.nodes : []));
    const total = stakes.reduce((sum, stake) => sum + stake);
    const share = byzantine.reduce((sum, name) => sum + stakes[Number(/\d+/.exec(name))]!, 0) / total;
    expect(share).toBeGreaterThan(1 / 3);
    expect(share).toBeLessThanOrEqual(0.34);
  });
});

describe('runs', () => {
  test.each([
    ['byzantine(v[3..4], silent)', false],
    ['byzantine(v[2..3], silent)', true],
    ['crash(v[0])', false],
    ['crash(v[0] + v[4])', true],
  ])('`%s` exceeds 30% of the stake: %s', (action, exceeds) => {
    const text = chain(`faults F { byzantine 30% of stake }  scenario T under F (duration: 3s) { at 1s ${action} }`);
    expect(codesOf(text).includes('DS2111')).toBe(exceeds);
  });

  function listAffected(budget: string, kind: number, written = ''): Set<string> {
    const { code } = check(
      chain(`faults F { ${budget} }  scenario T under F (duration: 2s) { ${written}  at 0s chaos(rate: 10/s) }`),
    ).checked;
    const request = { code, scenarios: [], runs: 1, trace: true, constants: {}, limits: defaultLimits };
    const traces = Array.from({ length: 16 }, (_, at) => runScenarios({ ...request, seed: at + 1 }).results[0]!.shown!.trace!);
    return new Set(traces.map((trace) => [...new Set([...trace.node].filter((_, at) => trace.kind[at] === kind))].sort().join()));
  }

  test('chaos draws each largest set that fits, and no other', () => {
    const largest = new Set(['0', '1', '2,4', '3,4']);
    expect(listAffected('byzantine 30% of stake', EventKind.byzantine)).toEqual(largest);
    expect(listAffected('crash 30% of stake', EventKind.crash)).toEqual(largest);
  });

  test('chaos leaves room for the stake that the scenario takes', () => {
    expect(listAffected('crash 30% of stake', EventKind.crash, 'at 1500ms crash(v[3])')).toEqual(new Set(['3,4']));
  });
});

test.each(['byzantine', 'crash'])('the explorer tries the sets that fit `%s 30%% of stake`, and no others', (verb) => {
  const explore = (stakes: string) =>
    exploredText(`protocol Q { invariant OneFaulty { correct.size >= 3 } }
    adversary Idle for Q { }
    system S {
      node v[4] (stake: ${stakes})
      faults F { ${verb} 30% of stake }
      run Q on v
      explore E under F { }
    }`).explored;
  expect(explore('[40, 30, 20, 10]').found).toHaveLength(1);
  expect(explore('[35, 30, 20, 15]')).toMatchObject({ ending: 'all', found: [] });
});

test('the explorer crashes exactly up to the share, where the number of nodes alone would allow more', () => {
  const explore = (invariant: string) =>
    exploredText(`protocol Q { invariant Enough { ${invariant} } }
    system S {
      node v[4] (stake: [40, 30, 20, 10])
      faults F { crash 30% of stake }
      run Q on v
      explore E under F { }
    }`).explored;
  expect(explore('weight(correct) >= 70')).toMatchObject({ ending: 'all', found: [] });
  expect(explore('weight(correct) > 70').found).toHaveLength(1);
});

test('a plan counts the stake of each step', () => {
  const isSafe = (percent: number) =>
    plan(chain(`faults F { crash ${percent}% of stake }  change C { set stake = 60 on v[4] }`, [45, 45, 4, 4, 2]));
  expect([isSafe(30), isSafe(40)]).toEqual([true, false]);
});

test('`diff` compares the shares, whatever number of nodes they are', () => {
  const version = (percent: number, stakes?: number[]) => chain(`faults F { crash ${percent}% of stake }`, stakes);
  const isWeaker = (old: string, now: string) =>
    changesOf(old, now).some(({ effect, kind }) => effect === 'worse' && kind === 'declaration');
  expect(isWeaker(version(32), version(30))).toBe(true);
  expect(isWeaker(version(30), version(30, [20, 20, 20, 20, 20]))).toBe(false);
});
