import { expect, test } from 'vitest';
import { reportOf } from './kit.ts';

const exploredWith = (timer: string, fault: string, limits: string) =>
  reportOf(`protocol Tick {
  ${timer}
  var k = 0
  on timeout t { k += 1 }
  invariant Few { forall m in members: m.k < 5 }
}
system S {
  node r[2]
  faults F { ${fault} }
  run Tick on r
  explore E under F (${limits}) { }
}`).results[0]?.explored;

const once = 'timer t  on start { set t after 1s }';

test('a proof says that a repeating timer outlasts its timeouts', () => {
  expect(exploredWith('timer t every 100ms', 'crash 1 of r', 'timeouts: 2')).toMatchObject({
    isProof: true,
    growth: [expect.stringContaining('at most 2 timeouts in total, but `t` can keep firing')],
  });
  expect(exploredWith(once, 'crash 1 of r', 'timeouts: 2')?.growth).toEqual([]);
});

test('a proof says that it counts crashes in total, if nodes recover and can crash again', () => {
  expect(exploredWith(once, 'crash 1 of r with (recovers: true)', 'timeouts: 2')).toMatchObject({
    isProof: true,
    growth: [expect.stringContaining('at most 1 crash in total')],
  });
});

test('a counterexample needs no such advice', () => {
  expect(exploredWith('timer t every 100ms', 'crash 1 of r with (recovers: true)', 'timeouts: 5')?.growth).toEqual([]);
});

test.each([
  ['seen', true],
  ['unseen', false],
])('the order of the starts is an assumption if `on start` sets the variable `%s`: %s', (variable, isAssumed) => {
  const [result] = reportOf(`protocol P {
      var seen = false  var unseen = false
      on start { ${variable} = true }
      invariant InOrder { forall a, b in members: a < b and b.seen implies a.seen }
    }
    system S { node r[2]  run P on r  explore E { } }`).results;
  expect(result!.explored!.assumed?.join().includes('order of their declaration')).toBe(isAssumed);
});
