import { expect, test } from 'vitest';
import { resultOf } from '../../../src/tools/explorer/output/result.ts';
import { exploredText, reportOf } from './kit.ts';

function resultFor(properties: string, lines: string) {
  const { system, exploration, explored } = exploredText(`protocol P {
  message M  timer t every 1s  timer idle every 1s  operation Add()  var x = 0
  on timeout t { x += 1  broadcast M }  on timeout idle { }  on m: M { x += 1 }  on op: Add { x += 1  reply }
  ${properties}
}
system S { node r[2]  node c  run P on r  ${lines} }`);
  return resultOf(system, exploration, explored);
}
const sameAndSmall = 'invariant Same { forall a, b in members: a.x == b.x }  invariant Small { members.any(m => m.x < 2) }';

test.each(['instant M', 'expect violated(Same)'])('the headline explains the violation that fails the exploration, with %s', (line) => {
  const { summary, cause } = resultFor(sameAndSmall, `explore E (timeouts: 2) { ${line} }`);
  expect(cause?.property).toBe('Small');
  expect(summary?.explanation?.subject.name).toBe('Small');
});

test('an untimed liveness violation names the lost call, and no time', () => {
  const lines = 'faults L { loss 1% }  explore E under L (liveness: true) { call Add() from c to r[0]  fairness none }';
  const { summary } = resultFor('eventually Added { members.any(m => m.x > 0) }', lines);
  expect(summary?.sentence).toBe('`Added` is still unmet when the run ends.');
  expect(summary?.explanation?.asides).toMatchObject([{ kind: 'lost-call', operation: 'Add' }, { remark: 'halt' }]);
});

test('the scenarios of two waypoints have different names', () => {
  const { explored } = resultFor(
    '',
    'explore E (timeouts: 2, waypoints: true) { expect reachable(r[0].x == 1) expect reachable(r[0].x == 2) }',
  );
  expect(new Set(explored?.found.map(({ scenario }) => scenario!.name)).size).toBe(2);
});

test('a shared limit on timeouts says which timers it counts', () => {
  const { explored } = resultFor('invariant I { members.all(m => m.x < 9) }', 'explore E (timeouts: 1) { timeouts t: 2 }');
  expect(explored?.claims[0]).toBe('No run breaks I. Bounds: at most 2 timeouts of `t`, at most 1 timeout of other timers');
  expect(explored?.assumed).toContain('a run has at most 1 timeout of timers other than `t`');
});

test('a start in the middle names the duplicates that it leaves out', () => {
  const from = (again: boolean) =>
    resultFor(
      'invariant Once { members.all(m => m.x < 2) }',
      `faults D { duplicate 1% }
      scenario One under D (duration: 5ms, seeds: 1) { at 1ms fire(r[0], t)  at 2ms deliver(r[0], r[1], M, again: ${again}) }
      explore E under D from One { }`,
    );
  expect(from(false).explored?.notChecked.map(({ text }) => text)).toContainEqual(
    expect.stringContaining('duplicates of the messages that arrived before'),
  );
  expect(from(true).passed).toBe(false);
});

test('a liveness counterexample says that its scenario cannot check a fix', () => {
  const [result] = reportOf(`protocol P { var done = false  eventually Done { forall m in members: m.done } }
    system S { node a  run P on a  explore E (liveness: true) { } }`).results;
  expect(result!.findings[0]!.help).toContain('To check a fix, explore again');
});
