import { describe, expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { numbersOf } from '../../support/tries.ts';
import { exploredText, reportOf } from './kit.ts';

const system = (protocol: string, rules: string, more = 'faults F { loss 0% }'): string => `protocol P {
  var done = false
  ${protocol}
  eventually Done { members.any(m => m.done) }
}
system S { node r[2]  ${more}  run P on r  explore E under F (liveness: true) { ${rules} } }`;

/** The verdict, which must be the same with and without reductions. */
function verdictOf(text: string) {
  const [plain, reduced] = [1_000_000, 1].map((maxUnreducedStates) => {
    const { found, gaps, undecided } = exploredText(text, { maxUnreducedStates }).explored;
    const isBroken = found.length > 0;
    return { isBroken, gaps: isBroken ? [] : gaps.map(({ text }) => text).sort(), undecided: undecided.filter(Boolean) };
  });
  expect(reduced, text).toEqual(plain);
  return plain!;
}
const holds = { isBroken: false, gaps: [], undecided: [] };
const unlimited = 'timeouts a: unlimited, b: unlimited';

describe('reductions keep the verdicts of liveness under fairness', () => {
  test('a timer that changes only an unread variable is enabled', () => {
    const protocol = `timer a every 1s  timer b every 1s  var open = false  var stat = 0
      fun note(x: Int) { stat = x }
      on timeout a { note(0)  open = not open }
      on timeout b { note(1)  if open { done = true } }`;
    expect(verdictOf(system(protocol, `${unlimited}  fairness strong for b`)).isBroken).toBe(true);
  });

  test.each(numbersOf(200))('random protocol %i', (seed) => {
    const random = new Random(seed, 'fairness');
    const one = (...items: string[]): string => items[random.nextInt(items.length)]!;
    const unread = () => one('', 'stat = true', 'stat = false', 'set b after 2s');
    const protocol = `message M  message N  timer a every 1s  timer b every 1s  var open = false  var stat = false  var seen = false
      on start { if self == members.first { broadcast M } }
      on timeout a { ${unread()}  ${one('open = not open', 'open = true', 'open = choose([false, true])')} }
      on timeout b { ${unread()}  if ${one('open', 'true')} { done = true } }
      on m: M { ${unread()}  ${one('', 'reply M', 'reply N', 'if open { reply M } else { reply N }')} }
      on m: N { ${unread()}  ${one('', 'seen = true', 'if open { done = true }')} }`;
    const fairness = ['a', 'b', 'M', 'N'].map((name) => `fairness ${one('none', 'weak', 'weak', 'strong', 'strong')} for ${name}`);
    verdictOf(system(protocol, `${unlimited} ${fairness.join(' ')}`, `faults F { loss ${one('0', '1')}% }`));
  });
});

describe('a timer that is restarted', () => {
  const restarting = (body: string): string => `timer a every 1s  timer b  var once = false
    on start { set b after 2s }  on timeout a { ${body} }  on timeout b { done = true }`;
  const gap = { ...holds, gaps: [expect.stringContaining('keep restarting the timer `b`')] };

  test.each(['set b after 2s', 'cancel b  set b after 2s', 'if choose([false, true]) { set b after 2s }'])('may never fire: %s', (body) => {
    expect(verdictOf(system(restarting(body), unlimited))).toEqual(gap);
  });
  test('by a message with no other effect may never fire', () => {
    const text = system(`message M  ${restarting('broadcast M')}  on m: M { set b after 2s }`, unlimited);
    expect(exploredText(text, { maxUnreducedStates: 1, maxStates: 500 }).explored.ending).toBe('states');
    expect(verdictOf(text.replace(unlimited, `${unlimited} instant M`))).toEqual(gap);
  });
  test('fires if the restarts end, or under strong fairness', () => {
    expect(verdictOf(system(restarting('if not once { once = true  set b after 2s }'), unlimited))).toEqual(holds);
    expect(verdictOf(system(restarting('set b after 2s'), `${unlimited} fairness strong for b`))).toEqual(holds);
  });
  test('leaves an expected violation undecided', () => {
    expect(verdictOf(system(restarting('set b after 2s'), `${unlimited} expect violated(Done)`)).undecided).toHaveLength(1);
  });
});

describe('the fairness of a message', () => {
  const protocol = 'message M  timer a every 1s  on timeout a { if self == members.first { broadcast M } }  on m: M { done = true }';
  const rules = 'instant M  timeouts a: unlimited  fairness';
  test.each([
    ['faults F { loss 99% }', false],
    ['faults F { loss 100% }', true],
    ['faults F { loss 0% }  channel r[0] -> r[1] with (loss: 100%)', true],
  ])('strong, with %s', (more, isBroken) => {
    expect(verdictOf(system(protocol, `${rules} strong for M`, more)).isBroken).toBe(isBroken);
  });
  test("can't be `none` if it is instant", () => {
    expect(() => reportOf(system(protocol, `${rules} none for M`))).toThrow('has no effect on an `instant` message');
  });
});
