/* Goals and expectations about turns. */
import { describe, expect, test } from 'vitest';
import { judge } from '../../support/promises.ts';
import { fileWith } from '../../support/replays.ts';
import { playTurns } from '../../support/turns.ts';

/** The clerk reports who has answered its last call. A member takes `warm_up` to answer again after a restart. */
const roll = (lines: string, warmUp = '0s') => `protocol Roll(warm_up: Duration) {
  requires safety crashed < n because "somebody must answer"
  requires liveness available(atleast(1, members)) because "somebody must answer"
  const clerk = members.first
  var number = 0
  var present: Set<Node> = {}
  var is_ready = true
  message Call
  message Here
  timer calls every 1s
  timer warms
  event Answered(number: Int, due: Set<Node>, done: Set<Node>)
  on recover { is_ready = false  set warms after warm_up }
  on timeout warms { is_ready = true }
  on timeout calls {
    if self != clerk { return }
    if number > 0 { emit Answered(number, members, present) }
    number += 1
    present = {}
    send Call to members
  }
  on m: Call { if is_ready { reply Here } }
  on m: Here from p { present += p }
  eventually Begins within 10s { exists m in correct: m.number > 0 }
}
system S {
  node clerk
  node v[5] (forwards: false)
  run Roll(warm_up: ${warmUp}) on clerk + v
  ${lines}
}`;

const restarts = 'faults Restart { crash 1 of v with (for: 20s) }';
const goal = 'requires success(Answered) >= 99% on v[2]';

describe('in a scenario', () => {
  const restarted = (warmUp: string, seconds: number) =>
    playTurns(
      roll(
        `${restarts}\n${goal}
        scenario X under Restart (duration: ${seconds}s, seeds: 1) {
          at 10.5s crash(v[2], for: 20s)
          expect success(Answered) >= 99% on v[2]
        }`,
        warmUp,
      ),
    );

  test("a goal excuses a member's own fault and its catching up, and an `expect` line doesn't", () => {
    const { shares, marks, outcome, find } = restarted('30s', 101.5);
    expect(shares).toEqual([0.5, 1]);
    expect(marks).toEqual(['breaks', 'holds']);
    expect(outcome).toEqual({ kind: 'turns-done', name: 'v[2]', due: 100, done: 50, excused: 0 });
    expect(find('missed-turns')).toMatchObject({ members: [{ name: 'v[2]', missed: [{ from: 12e9, to: 61e9, count: 50 }] }], others: 5 });
  });

  test('a goal that is met counts the turns that it has excused', () => {
    const lines = `${restarts}\n${goal}\nscenario X under Restart (duration: 101.5s, seeds: 1) { at 10.5s crash(v[2], for: 20s) }`;
    expect(playTurns(roll(lines, '30s')).outcome).toMatchObject({ kind: 'turns-done', excused: 50 });
  });

  test('a member that is still behind leaves the goal open, and misses it once it has had its time', () => {
    expect(restarted('1h', 60).marks[1]).toBe('open');
    expect(restarted('1h', 100).marks[1]).toBe('breaks');
  });

  test('the fault of another node is no excuse', () => {
    const lines = `faults Links { cut 1 of links(clerk, v) }\n${goal}
      scenario X under Links (duration: 30s, seeds: 1) { at 10s cut(clerk, v[2]) }`;
    expect(playTurns(roll(lines)).marks).toEqual(['breaks']);
  });

  test('a member without a turn leaves the line open, unless another one misses it anyway', () => {
    const lines =
      'scenario X (duration: 30s, seeds: 1) {\ncrash(v[0])\nexpect success(Answered) >= 99% on v[3..4]\nexpect success(Answered) >= 99%\n}';
    expect(playTurns(roll(lines).replace('number, members,', 'number, members \\ {members.last},')).marks).toEqual(['open', 'breaks']);
  });

  test('a condition of several metrics names the members too', () => {
    const lines = 'scenario X (duration: 30s, seeds: 1) {\ncrash(v[1])\nexpect success(Answered) >= 99% and count(Answered) > 3\n}';
    expect(playTurns(roll(lines)).result.findings[0]?.notes?.join()).toContain('v[1]');
  });
});

describe('without a scenario', () => {
  test.each([
    ['30s', restarts, 'holds'],
    ['1h', restarts, 'breaks'],
    ['1h', 'faults Long { crash 1 of v with (for: 2d) }', 'breaks'],
    ['1h', 'faults Gone { crash 1 of v }', 'holds'],
    ['0s', 'faults Clerk { crash 1 of clerk }', 'breaks'],
  ])('a member that needs %s under `%s`: the goal %s', async (warmUp, faults, mark) => {
    const { mark: found, errors } = await judge(roll(`${faults}\n${goal}`, warmUp));
    expect(found).toBe(mark);
    expect(errors.map(({ code }) => code)).toEqual(mark === 'breaks' ? ['DS5040'] : []);
  });

  test.each([
    ['2ms', 'holds'],
    ['700ms', 'breaks'],
  ])('the validators of parts, one of them %s from its sentries', async (far, mark) => {
    const { mark: found, errors } = await judge(`import CometBFT from "dsys/products"
    part Site(away: Duration) {
      node validator (forwards: false)
      node sentry (forwards: true)
      link validator -- sentry with (latency: away)
    }
    system S {
      part site[4] = Site(away: [2ms, 2ms, ${far}, 2ms])
      link mesh(site.sentry)
      run CometBFT(full_nodes: site.sentry) on site.validator
      requires success(Signed) >= 95% on site.validator
    }`);
    expect(found).toBe(mark);
    expect(errors.every(({ why }) => why?.includes('site[2].validator'))).toBe(true);
  });
});

test.each([
  'number: Int',
  'number: Int, due: Node, done: Set<Node>',
  'number: Int, due: Set<Node>, done: Bool',
  'number: Int, due: Set<Node>, done: Set<Node>, took: Int',
  'due: Set<Node>, done: Set<Node>',
])('an event with `%s` is fine, but has no `success`', (fields) => {
  const errorsWith = (line: string) =>
    fileWith(`protocol P { event E(${fields}) }\nsystem S {\nnode v\nrun P on v\n${line}\n}`).findings.flatMap(({ severity, code }) =>
      severity === 'error' ? code : [],
    );
  expect(errorsWith('')).toEqual([]);
  expect(errorsWith('requires success(E) >= 90%')).toEqual(['DS1260']);
});
