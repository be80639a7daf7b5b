/** What a search for harmful orders of messages judges. */
import { expect, it } from 'vitest';
import { safetyScenario } from '../../../src/execution/simulator/verdicts/safety-only.ts';
import { systemOf } from '../../support/compile-text.ts';

it('keeps what holds in any order, and leaves out what takes time', () => {
  const system = systemOf('protocol P { operation Add(): Int  on op: Add { reply 1 } }', {
    system: `specification One { operation Add(): Int { reply 1 } }
system S { node a[2]  node c  run P on a  workload w on c { call Add() to a[0] with (rate: 1/s) }
  scenario X (duration: 1s) {
    expect linearizable(One)
    expect convergent(One)
    expect not causal(One)
    expect success(Add) == 100%
  } }`,
  });
  expect(safetyScenario(system.scenarios[0]!).expectations.map(({ text }) => text)).toEqual(['linearizable(One)']);
});
