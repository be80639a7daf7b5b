/** A fault that had nothing to act on is "not checked". */
import { expect, it } from 'vitest';
import { notCheckedIn } from '../../../src/execution/simulator/verdicts/not-checked.ts';
import { runText } from '../../language/model/builtins/run-text.ts';

/** r[0] sends an empty message to r[1] during the first second, and r[2] never says anything. */
function notChecked(action: string): string[] {
  const [result] = runText(`
protocol Beat {
  var heard = 0
  message Alive
  message Other
  timer tick every 100ms
  on timeout tick { if self == members[0] and now < 1s { send Alive to members[1] } }
  on m: Alive { heard += 1 }
  invariant Counts { forall m in members: m.heard >= 0 }
}
system S { node r[3]  run Beat on r  scenario X (duration: 3s, seeds: 3) { ${action} } }`);
  return notCheckedIn(result!);
}

it.each(['r[0], equivocate', 'r[0], corrupt', 'r[2], silent', 'r[2], delay', 'r[2], replay', 'r[2], collude'])(
  'byzantine(%s) is idle',
  (given) => {
    expect(notChecked(`byzantine(${given})`)).toEqual([
      `\`byzantine(${given})\`: its nodes behaved like honest ones in every run, because they had no message to alter or withhold`,
    ]);
  },
);

it.each([
  'byzantine(r[0], silent)',
  'byzantine(r[0], delay)',
  'byzantine(r[0], twins, deceives: r[1])',
  'byzantine(r[0], withhold, secret: 1s)',
  'loss(r[0], r[1])',
  'delay(r[0], r[1], by: 1ms)',
  'slow(r[0], r[1])',
  'hold(r[0], r[1], for: 1s)',
  'isolate(r[1])',
  'partition(r[0], r[1])',
  'cut(r[0], r[1])',
])('%s is checked only while there are messages', (action) => {
  expect(notChecked(`at 300ms ${action}`)).toEqual([]);
  expect(notChecked(`at 2s ${action}`)).toHaveLength(1);
});

it('a fault on links without matching messages is idle', () => {
  expect(notChecked('loss(r[0], r[1], message: Other)')).toEqual([expect.stringContaining('it met no message in any run')]);
  expect(notChecked('isolate(r[2])  isolate(r[1], for: 500ms)')).toEqual(['`isolate(r[2])`: it met no message in any run']);
});

/** `r` reads its clock once at 1 s, and `deaf` only answers. Nothing runs on `spare`. */
function idleAmongNodes(action: string): string[] {
  const [result] = runText(`
protocol Reads {
  var read = 0s
  timer once
  on start { set once after 1s }
  on timeout once { read = now }
  invariant Counts { forall m in members: m.read > -1h }
}
protocol Answers {
  operation Ask()
  on op: Ask { reply }
}
system S {
  zone far
  node r  node deaf  node client  node spare in far
  run Reads on r  run Answers on deaf
  scenario X (duration: 3s, seeds: 1) { at 1s call Ask() from client to deaf  ${action} }
}`);
  return notCheckedIn(result!);
}

it.each([
  ['crash(r)', 'crash(spare)', 'it stopped no node'],
  ['crash(client)', 'outage(far)', 'it stopped no node'],
  ['at 500ms pause(r, for: 1s)', 'at 100ms pause(r, for: 500ms)', 'it delayed no message or timer'],
  ['at 500ms pause(deaf, for: 1s)', 'at 2s pause(deaf, for: 500ms)', 'it delayed no message or timer'],
  ['skew(r, 1s)', 'at 2s skew(r, 1s)', 'never read `now`'],
  ['drift(r, 1%)', 'drift(deaf, 1%)', 'have no timers'],
])('`%s` has an effect, and `%s` has none', (effective, idle, reason) => {
  expect(idleAmongNodes(effective)).toEqual([]);
  expect(idleAmongNodes(idle)).toEqual([expect.stringContaining(reason)]);
});
