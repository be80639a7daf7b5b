import { expect, test } from 'vitest';
import { resultOfScenario } from '../../../src/execution/simulator/verdicts/not-checked.ts';
import { reportOf } from './kit.ts';

test.each([
  ['timer t every 1s  on timeout t { x = 1 }', '', 'not-checked', 'add `timeouts: 2`'],
  ['operation Do()  on op: Do { x = 1  reply }', '', 'not-checked', 'Add a `call`'],
  ['timer t every 1s  on timeout t { x = 1 }', '(timeouts: 2)', 'holds', 'No run breaks'],
  ['on start { x = 1 }', '', 'holds', 'No run breaks'],
])('an exploration is open, but does not fail, if no handler ran: `%s` %s', (handlers, limits, kind, claim) => {
  const { results } = reportOf(`protocol P { var x = 0  ${handlers}  invariant Low { forall m in members: m.x < 2 } }
    system S { node r[2]  run P on r  explore E ${limits} { } }`);
  expect(results.map((each) => [each.passed, resultOfScenario(each), each.explored?.claims[0]])).toEqual([
    [true, kind, expect.stringContaining(claim)],
  ]);
});
