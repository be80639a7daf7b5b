import { expect, test } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import type { OutageJudge } from '../../../src/execution/simulator/services/early-end.ts';
import { checkOne } from '../../support/one-system.ts';

const { system } = checkOne(`protocol Closes {
  operation Ask(): Bool
  on op: Ask { reply now < 8s or now > 15s }
}
system S {
  node s[2]
  run Closes on s
  service Shop { needs Closes }
  scenario Test (duration: 60s) { expect downtime(Shop) <= 1min }
}`);
const programs = [compileDeployment(system, 0)];
const isUp: OutageJudge = (outagesOf, now) => outagesOf(0).every(({ to }) => to < now);

const run = (earliestEnd: number, isDecided?: OutageJudge) =>
  runOnce(system, programs, { ...system.scenarios[0]!, earliestEnd }, 1, { trace: false, ...(isDecided && { isDecided }) });

test('a run ends at its earliest end if that decides it', () => {
  expect(run(5e9, isUp).end).toBe(5e9);
});

test('a run goes on during an outage, and measures it like a run that nobody looks at', () => {
  const [continued, whole] = [run(10e9, isUp), run(10e9)];
  expect(continued.end).toBeGreaterThan(15e9);
  expect(continued.end).toBeLessThan(17e9);
  expect(continued.expectations[0]!.measured).toBeCloseTo(7e9, -9);
  expect(continued.expectations).toEqual(whole.expectations);
});

test('a run that is never decided ends with its duration', () => {
  expect(run(10e9, () => false).end).toBe(60e9);
});
