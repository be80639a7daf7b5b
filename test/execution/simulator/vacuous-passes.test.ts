import { expect, it } from 'vitest';
import { notCheckedIn } from '../../../src/execution/simulator/verdicts/not-checked.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { checkedFile } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';

function notChecked(scenario: string, runs: number | null = null, seed: number | null = null): string[] {
  const text = `
specification Register {
  var value = 0
  operation Write(v: Int) { value = v }
  operation Read(): Int { reply value }
}
protocol Copy {
  operation Write(v: Int)
  operation Read(): Int
  message Store(v: Int)
  var value = 0
  on op: Write { value = op.v  broadcast Store(op.v)  reply }
  on op: Read { reply value }
  on m: Store { value = m.v }
}
system S {
  node n[2]
  node client
  run Copy on n
  scenario A (duration: 5s, seeds: 1) { ${scenario} }
}`;
  const { code } = checkedFile('vacuous.dsys', text).systems[0]!;
  const request = { code, scenarios: [], seed, runs, trace: false, constants: {}, limits: defaultLimits };
  return notCheckedIn(runScenarios(request).results[0]!);
}

const write = (value: number): string => `at 1s call Write(v: ${value}) from client to n[0]  expect linearizable(Register)`;
const read = 'at 2s call Read() from client to n[1]';

it('a consistency criterion is only checked by a history with a read and an effective update', () => {
  expect(notChecked(write(1))).toEqual(['`linearizable(Register)`: no `Read` call was answered in seed 1']);
  expect(notChecked(`${write(0)}  ${read}`)).toEqual([
    '`linearizable(Register)`: no call changed the state of the specification in seed 1',
  ]);
  expect(notChecked(`${write(1)}  ${read}`)).toEqual([]);
});

it('one seed with an update checks a criterion, even if the first seed has none', () => {
  const sometimes = `at 1s call Write(v: uniform_key(2)) from client to n[0]  ${read}  expect linearizable(Register)`;
  const without = [1, 2, 3, 4, 5, 6].find((seed) => notChecked(sometimes, 1, seed).length > 0);
  expect(without).toBeDefined();
  expect(notChecked(sometimes, 10, without)).toEqual([]);
});

it('an idle scenario is not listed like a property', () => {
  const sentences = notChecked('expect messages >= 0');
  const item = 'A exercises the protocol: no handler but `on start` ran in 5s, so the runs say little about the protocol';
  expect(sentences).toEqual([`whether ${item}`]);
});
