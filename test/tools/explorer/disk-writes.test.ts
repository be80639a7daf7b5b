import { describe, expect, test } from 'vitest';
import { atomicWriteAssumption, mayTearWrites } from '../../../src/language/model/disk-writes.ts';
import { stepChanges } from '../../../src/tools/explorer/search/step-semantics.ts';
import { checkedFile } from '../../support/library.ts';
import { reportOf } from './kit.ts';

const store = (body: string, options = 'crashes: 1', loses = ', loses: unsynced') => `protocol P {
  operation Write()
  message M
  durable a = 0
  durable b = 0
  fun flush() { sync }
  on op: Write { ${body} }
  on m: M { assert a == 2 }
  on recover { assert a == b }
}
system S {
  node r
  node c
  timing synchronous(delay: 1ms)
  faults F { crash 1 of r with (recovers: true${loses}) }
  run P on r
  explore Q under F (${options}) { call Write() from c to r }
}`;
const systemOf = (text: string) => checkedFile('disk.dsys', text).systems[0]!.system!;

describe.each(['crashes: 1', 'duration: 4ms, step: 1ms'])('with %s', (options) => {
  test.each([
    ['a = 1  sync  b = 1  sync  reply', 1],
    ['sync  reply\n a = 1  flush()  b = 1  flush()', 2],
    ['for i in 1..3 { a = i  if i != 2 { b = i }  sync }  reply', 2],
  ])('a crash tears `%s`, and the simulator replays it', (body, syncs) => {
    const [result] = reportOf(store(body, options)).results;
    expect(result?.explored?.found[0]?.scenario?.text).toContain(`loses: unsynced, after_syncs: ${syncs})`);
    expect(result?.shown?.violations).toHaveLength(1);
  });

  test.each(['reply', 'send M to self  reply'])('consistent syncs before `%s` pass', (rest) => {
    const [result] = reportOf(store(`a = 1  b = 1  sync  a = 2  b = 2  sync  ${rest}`, options)).results;
    expect(result?.explored).toMatchObject({ ending: 'all', found: [] });
  });
});

test('older saves are refused only if a crash can lose unsynced writes', () => {
  const { affects } = stepChanges.find(({ reason }) => reason.includes('after a `sync`'))!;
  const systems = [store('reply'), store('reply', 'crashes: 1', '')].map(systemOf);
  expect(systems.map((system) => affects?.(system, system.explorations[0]!))).toEqual([true, false]);
});

test.each([
  ['a = 1  sync  reply', false, false],
  ['reply\n a = 1', true, false],
  ['if a == 0 { reply } else { a = 1 }', false, false],
  ['if a == 0 { reply\n return }  a = 1', false, false],
  ['for p in members { a += 1  send M to p }', true, false],
  ['a = 1  flush()  b = 1  flush()', true, true],
  ['if a == 0 { a = 1  sync } else { b = 1  sync }', false, false],
])('`%s` relies on an atomic write: %s, and can be torn: %s', (body, relies, tears) => {
  const protocol = systemOf(store(body)).protocols[0]!;
  expect([atomicWriteAssumption(protocol).length > 0, mayTearWrites(protocol)]).toEqual([relies, tears]);
});
