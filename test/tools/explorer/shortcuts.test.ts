import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { missesPerTrial, ViewMemo } from '../../../src/tools/explorer/properties/view-memo.ts';
import { Shortcuts } from '../../../src/tools/explorer/transitions/shortcuts.ts';
import { numbersOf } from '../../support/tries.ts';
import { exploredText, outcomeOf } from './kit.ts';

const { get } = ViewMemo.prototype;
afterEach(() => {
  vi.restoreAllMocks();
  ViewMemo.prototype.get = get;
});

/** The search must find the same states in the same order if it takes the general path, and evaluates each condition in each state. */
function expectSameAsGeneralPath(text: string, maxUnreducedStates: number) {
  const fast = outcomeOf(exploredText(text, { maxUnreducedStates }).explored);
  vi.spyOn(Shortcuts, 'of').mockReturnValue(null);
  ViewMemo.prototype.get = function (vector, due) {
    return Reflect.get(this, 'compute')(vector, due);
  };
  expect(fast, text).toEqual(outcomeOf(exploredText(text, { maxUnreducedStates }).explored));
  return fast;
}

function randomModel(random: Random): string {
  const one = <T>(...items: T[]): T => items[random.nextInt(items.length)] as T;
  const guard = () => one('true', 'true', `a != ${random.nextInt(3)}`, 'b', 'not b', 'self == members.first');
  const change = () =>
    one('', 'a = 0', 'a = (a + 1) mod 3', 'b = not b', 'b = true', 'b = choose([false, true])', 'assert a != 2 or not b');
  const send = (...names: string[]) => `send ${one(...names)} to ${one('choose(peers)', 'members.first', 'members.last', 'self', 'peers')}`;
  const act = (...names: string[]) => `if ${guard()} { ${change()}  ${one('', send(...names), send(...names))} }`;
  const fault = one('', '', '', '', '', 'loss 1%', 'duplicate 1%', 'crash 1 of r', 'pause 1 of r with (for: 1s)');
  // Instant messages would pile up without end at a node that is paused before its start.
  const many = fault.startsWith('pause') ? '3' : 'unlimited';
  const read = one('m.a != 2', 'not m.b', 'm.a != 1 or m.b');
  return `protocol P {
  message Ask
  message Tell
  message Late
  timer one every 1s
  timer two every 1s
  var a = 0
  var b = false
  operation Do()
  on start { ${one('', 'b = choose([false, true])', `if self == members.first { ${send('Ask', 'Late')} }`)} }
  on op: Do { ${act('Ask')}  ${one('reply', '')} }
  on timeout one { ${act('Ask', 'Tell')} }
  on timeout two { ${act('Ask', 'Tell', 'Late')} }
  on m: Ask { ${act('Tell', 'Tell', 'Late')} }
  on m: Tell { ${act('Late')} }
  on m: Late { if not b { ${change()} } }
}
system S {
  node r[${one(2, 3)}]
  node c
  ${fault && `faults F { ${fault} }`}
  run P on r
  explore Q ${fault && 'under F'} (states: 1500) {
    ${one('', 'call Do() from c to r[0]')}
    ${one('instant Ask, Tell', 'instant Ask, Tell', 'instant Ask', 'instant Tell', '')}
    timeouts one: ${one(many, many, '2')}, two: ${one(many, '1')}
    constraint Small { ${one('true', 'in_flight(Late).size <= 1')} and ${one(`correct.any(m => ${read})`, `in_flight(Ask).all(x => members.any(m => m == x.to and (${read})))`)} }
    invariant Calm { members.any(m => m.a != 1 or not m.b) }
    expect violated(Calm)
  }
}`;
}

describe('shortcuts and memoized conditions change no result', () => {
  test.each(numbersOf(200))('random protocol %i', (seed) => {
    expectSameAsGeneralPath(randomModel(new Random(seed, 'shortcuts')), seed % 3 === 0 ? 10_000 : 5);
  });

  test.each([true, false])('EWD840 with more views than the memo keeps, and blackens = %s', (blackens) => {
    const text = readFileSync('examples/ewd840.dsys', 'utf8').replace('size = 3', 'size = 6');
    const { states, broken } = expectSameAsGeneralPath(text.replace('blackens = true', `blackens = ${blackens}`), 100_000);
    expect(states).toBeGreaterThan(2 * missesPerTrial);
    expect(broken.map(({ what }) => what)).toEqual(blackens ? [] : ['TerminationDetection']);
  });
});

test('a memo pauses while views are unique, and is used again once they repeat', () => {
  const calls = { view: 0, compute: 0 };
  const memo = new ViewMemo(
    (vector) => {
      calls.view++;
      return vector[0]!;
    },
    (vector) => {
      calls.compute++;
      return -vector[0]!;
    },
  );
  for (let i = 1; i <= 10 * missesPerTrial; i++) if (memo.get([i], 0) !== -i) throw new Error(`wrong result for ${i}`);
  expect(calls.view).toBe(missesPerTrial);
  for (let i = 0; i < 20 * missesPerTrial; i++) memo.get([1], 0);
  calls.compute = 0;
  expect(memo.get([2], 0)).toBe(-2);
  expect(calls.compute).toBe(0);
});
