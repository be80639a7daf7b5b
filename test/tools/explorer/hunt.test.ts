import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { notCheckedIn } from '../../../src/execution/simulator/verdicts/not-checked.ts';
import { searchText } from '../../../src/output/report/exploration-text.ts';
import { replayOf } from '../../../src/tools/explorer/output/replay.ts';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { isSoak, numbersOf } from '../../support/tries.ts';
import { checked, type ExploredText, exploredText, reportOf } from './kit.ts';
import { leaderChanges } from './known-models.ts';
import { randomProtocol } from './random-protocol.ts';

/** Each timeout puts eight messages in flight, so only short runs can be tried exhaustively. */
const ladder = (members: string, top = 12) => `protocol Ladder {
  message Climb(rung: Int)
  message Noise(n: Int)
  timer chatter
  var rung = 0
  var noise: Set<Int> = {}
  operation Begin()
  on start { set chatter after 1ms }
  on timeout chatter { for n in 1..4 { broadcast Noise(n) } }
  on m: Noise { noise += m.n }
  on op: Begin { send Climb(1) to members.last  reply }
  on m: Climb from p { rung = m.rung  if rung < 12 { send Climb(rung + 1) to p } }
  invariant Low { forall m in members: m.rung < ${top} }
}
system S {
  node n[3]
  node c
  run Ladder on n
  ${members}
}`;
const begin = 'call Begin() from c to n[0]';
const resultOf = (text: string) => reportOf(text).results[0]!;
const refusalOf = (text: string) =>
  checked(text).findings.find(({ code }) => code === 'DS1090')?.message ?? reportOf(text).findings[0]?.message;
const brokenIn = ({ explored }: ExploredText) => explored.found.map(({ property }) => explored.properties[property]?.text).sort();

describe('a hunt', () => {
  test('finds a run that the search of as many states misses, and shortens it', () => {
    const search = resultOf(ladder(`explore E (timeouts: 3, states: 5000) { ${begin} }`));
    expect(search.stopped).toBe('limit');
    expect(search.explored?.growth.join()).toContain('--hunt');
    const { explored, findings } = resultOf(ladder(`explore E (timeouts: 3, states: 5000, hunt: true) { ${begin} }`));
    expect(explored?.found[0]?.steps).toHaveLength(13);
    expect(explored?.found[0]?.scenario).not.toBeNull();
    expect(findings.map(({ code, why }) => [code, why])).toEqual([['DS5002', '`n[0]` has `rung = 12`.']]);
  });

  test.each([0, 3])('passes without a proof if it finds nothing, with %i timeouts', (timeouts) => {
    const result = resultOf(ladder(`explore E (timeouts: ${timeouts}, states: 2000, hunt: true, seed: 5) { ${begin} }`, 13));
    expect(result).toMatchObject({ passed: true, stopped: 'no', explored: { isProof: false, hunt: { seed: 5 } } });
    expect(result.explored?.claims[0]).toMatch(/^Not proved: a hunt tries only some runs\. With seed \d+, it found no run /);
    expect(notCheckedIn(result)).toEqual(['the runs that the hunt did not try']);
  });

  test('stays open if it misses an expected run', () => {
    const result = resultOf(ladder(`explore E (timeouts: 3, states: 2000, hunt: true) { ${begin}  expect violated(Low) }`, 13));
    expect(result).toMatchObject({ passed: false, stopped: 'limit', findings: [] });
  });

  test('respects a constraint', () => {
    const text = ladder(`explore E (timeouts: 3, states: 5000, hunt: true) { ${begin}  constraint C { forall m in members: m.rung < 9 } }`);
    expect(resultOf(text).explored?.found).toEqual([]);
  });
});

describe('a start in the middle', () => {
  const climbed = `scenario Half (duration: 9ms, seeds: 1) {
    at 1ms ${begin}
    at 2ms deliver(n[0], n[2], Climb)
    at 3ms deliver(n[2], n[0], Climb)
    at 4ms fire(n[1], chatter)
  }`;

  test('gives the whole run as a counterexample', () => {
    const { explored } = resultOf(ladder(`${climbed} explore E from Half { constraint C { forall m in members: m.noise.size < 2 } }`));
    expect(explored?.start?.steps).toHaveLength(4);
    expect(explored?.found[0]?.steps.slice(0, 4)).toEqual(explored?.start?.steps);
    expect(explored?.found[0]?.steps).toHaveLength(14);
    expect(explored?.found[0]?.scenario).not.toBeNull();
  });

  test('is named in a pass, which is no proof', () => {
    const result = resultOf(ladder(`${climbed} explore E from Half { }`, 13));
    expect(result).toMatchObject({ passed: true, explored: { isProof: false, ending: 'all' } });
    expect(result.explored?.claims).toEqual([
      'No run continuing from the end of `Half` breaks Low. Bounds: at most 1 timeout, the listed call',
    ]);
    expect(notCheckedIn(result)).toContain("runs that don't pass through the end of `Half`");
  });

  test('reports a violation within the scenario', () => {
    expect(resultOf(ladder(`${climbed} explore E from Half { }`, 1)).explored?.found[0]?.steps).toHaveLength(2);
  });

  test.each([
    [`at 1ms ${begin}`, 'its final state depends on latencies'],
    ['at 1ms deliver(n[0], n[1], Climb)', 'no such message is in flight'],
    ['at 1ms fire(n[0], chatter)  at 2ms fire(n[0], chatter)', 'the timer is not set'],
    ['at 1ms fire(n[0], chatter)  at 2ms partition(n[0])', "this `partition` can't be replayed"],
  ])('is refused after %s', (actions, reason) => {
    expect(refusalOf(ladder(`scenario Half (duration: 9ms) { ${actions} } explore E from Half { }`))).toContain(reason);
  });

  const fired = 'at 1ms fire(n[0], chatter)';
  const crash = 'crash 1 of [n[0], n[1]]';
  test.each([
    ['at 2ms crash(n[2])', crash, '{ }', 'no fault model that lets `n[2]` crash: name one with `under`'],
    ['at 0s crash(n[2])', crash, '{ }', 'no fault model that lets `n[2]` crash: name one with `under`'],
    ['at 2ms crash(n[0], loses: all)', crash, '{ }', 'lets `n[0]` lose that data in a crash: name one with `under`'],
    ['at 2ms crash(n[0])  at 3ms crash(n[1])', crash, '(crashes: 0) { }', "doesn't allow that many faulty nodes at once"],
    ['at 0s crash(n[1])  at 2ms crash(n[1])', crash, '{ }', '`n[1]` is down'],
    ['at 2ms crash(n[0])  at 3ms recover(n[0])', crash, '{ }', "fault model doesn't let `n[0]` recover"],
    ['at 2ms recover(n[0])', crash, '{ }', '`n[0]` is not down'],
    [
      'at 2ms crash(n[0])  at 3ms recover(n[0])  at 4ms crash(n[0])',
      `${crash} with (recovers: true)`,
      '{ }',
      'set `crashes`, which counts those after the scenario',
    ],
    ['at 2ms crash(n[1])  at 3ms deliver(n[0], n[1], Noise)', crash, '{ }', '`n[1]` is down'],
    ['at 2ms deliver(n[0], n[1], Noise, again: true)', crash, '{ }', 'nor the link from `n[0]` to `n[1]` duplicates messages'],
    ['at 2ms deliver(n[0], n[2], Noise, nth: 2)', crash, '{ }', 'to `n[2]` is FIFO, and an earlier message must arrive first'],
    ['at 2ms byzantine(n[0], Mute)', crash, '{ }', 'lets `n[0]` be Byzantine: name one with `under`'],
    ['at 2ms byzantine(n[0], Mute)', 'byzantine 1 of n', '(states: 9) { }', 'needs `adversary: written` to follow an `adversary`'],
    ['at 2ms fire(n[1], chatter)', crash, '{ instant Noise }', 'is still in flight, and must be delivered first'],
    ['at 2ms fire(n[1], chatter)', crash, '{ constraint Quiet { in_flight(Noise).size == 0 } }', 'violates the constraint `Quiet`'],
  ])('names the one cause for refusing %s under %s with %s', (actions, faults, rest, cause) => {
    const system = ladder(`channel n[0] -- n[2] with (fifo: true)  faults F { ${faults} }
      scenario Half (duration: 9ms) { ${fired}  ${actions} } explore E from Half under F ${rest}`);
    expect(refusalOf(`adversary Mute for Ladder { on m: Noise { } }\n${system}`)?.slice(-cause.length)).toBe(cause);
  });

  test('can begin with a node that is down', () => {
    const text = `faults F { ${crash} } scenario Half (duration: 9ms) { at 0s crash(n[1])  ${fired} } explore E from Half under F { }`;
    expect(resultOf(ladder(text))).toMatchObject({ passed: true, explored: { ending: 'all' } });
  });

  test.each([
    ['m.rung < 12', true],
    ['m.noise.size < 2 or m.rung < 12', true],
    ['m.rung < 13', false],
  ])('keeps its verdict on %s if it first omits the messages in flight', (invariant, isBroken) => {
    const text = ladder(`${climbed} explore E from Half { ${begin} }`).replace('m.rung < 12', invariant).replace('1..4', '1..2');
    const { system, exploration, explored } = exploredText(text, { maxUnreducedStates: 5 });
    expect(explored.ending).toBe(isBroken ? 'settled' : 'all');
    expect(explored.otherStates).toBeGreaterThan(0);
    for (const found of explored.found) expect(replayOf(system, exploration, explored, found)).not.toBeNull();
  });

  test('can be a state of the panel', () => {
    const { code } = checked(ladder(`explore E (timeouts: 1) { ${begin} }`, 3)).systems[0]!;
    const after = ['`chatter` fires at n[1]', 'c calls Begin() at n[0]'];
    const explore = (steps: string[]) => runExplorations({ code, constants: {}, scenarios: [], after: steps });
    expect(explore(after).results[0]?.explored?.found[0]?.steps.slice(0, 2)).toEqual(after);
    expect(explore([...after, after[0]!]).findings[0]?.message).toContain('no longer possible');
  });

  const through = (...rungs: string[]) =>
    `explore E (timeouts: 1, waypoints: true) { ${begin} ${rungs.map((rung) => `expect reachable(exists m in members: ${rung})`).join(' ')} }`;

  test('follows waypoints in their order', () => {
    const { explored } = resultOf(ladder(through('m.rung == 5', 'm.noise.size == 1')));
    expect(explored?.found.map(({ steps }) => steps.length)).toEqual([6, 8, 15]);
  });

  test('fails at a waypoint that is out of reach, and leaves the later ones open', () => {
    const { findings, verdicts } = resultOf(ladder(through('m.rung == 5', 'm.rung == 1', 'm.rung == 6'), 13));
    expect(findings.map(({ message }) => message)).toEqual([
      expect.stringContaining('continuing from the state that was found for waypoint 1'),
    ]);
    expect(verdicts.at(-1)?.notChecked).toBe('an earlier waypoint was not reached');
  });
});

test.each(numbersOf(30, 4))('a hunt and a scripted start agree with the full search of random protocol %i', (number) => {
  const protocol = randomProtocol(new Random(number, 'hunt'), false);
  const name = /protocol (\w+)/.exec(protocol)?.[1];
  const asked = 'expect violated(One) expect violated(Two) expect violated(Up)';
  const system = (members: string) =>
    `${protocol} system S { node n[3] node c faults F { crash 1 of n with (recovers: true) } run ${name} on n ${members} }`;
  const explored = (more: string) =>
    exploredText(system(`explore E under F (timeouts: 1, ${more}) { call Do(x: 1) from c to n[0] ${asked} }`));
  const full = explored('states: 20000');
  const hunted = explored('states: 3000, hunt: true');
  if (full.explored.ending === 'all') expect(brokenIn(full)).toEqual(expect.arrayContaining(brokenIn(hunted)));
  for (const found of hunted.explored.found) {
    const replay = replayOf(hunted.system, hunted.exploration, hunted.explored, found);
    expect(replay).not.toBeNull();
    if (!/deliver|fire/.test(replay!.text) || replay!.text.includes('after_sends')) continue;
    const again = exploredText(system(`${replay!.text} explore G from ${replay!.name} under F (states: 1) { ${asked} }`));
    expect(brokenIn(again)).toContain(hunted.explored.properties[found.property]?.text);
    const onward = system(`${replay!.text} explore G from ${replay!.name} under F (timeouts: 1, states: 5000) { ${asked} }`);
    const plain = exploredText(onward);
    if (plain.explored.ending === 'all') expect(brokenIn(exploredText(onward, { maxUnreducedStates: 3 }))).toEqual(brokenIn(plain));
  }
});

describe('a hunt with a clock', () => {
  /** Each of the 12 hops takes up to 10 ms. */
  const timed = (within: string, duration: string) =>
    resultOf(`protocol Relay {
      message Hop(n: Int)
      message Noise(n: Int)
      var hops = 0
      var noise: List<Int> = []
      on start { if self == members.first { send Hop(1) to members.last } }
      on m: Hop from p { hops = m.n  if hops < 12 { send Hop(hops + 1) to p  broadcast Noise(hops) } }
      on m: Noise { noise += m.n }
      always Bounded after 120ms { forall m in members: m.noise.sum(n => n) < 99 }
      eventually Done within ${within} { exists m in members: m.hops == 12 }
    }
    system S {
      node n[3]
      timing synchronous(delay: 10ms)
      run Relay on n
      explore E (duration: ${duration}, step: 10ms, liveness: true, hunt: true, states: 3000) { }
    }`);

  test('finds a missed deadline, which the simulator repeats', () => {
    const { findings, explored } = timed('95ms', '150ms');
    expect(findings.map(({ message }) => message)).toEqual([expect.stringContaining('misses its deadline at 95ms')]);
    expect(explored?.found[0]?.scenario).not.toBeNull();
  });

  test('passes without a proof if every run meets the deadline', () => {
    const result = timed('120ms', '150ms');
    expect(result).toMatchObject({ passed: true, explored: { isProof: false, found: [] } });
    expect(notCheckedIn(result)).toEqual(['the runs that the hunt did not try']);
  });

  test('does not decide a deadline after the end of its runs', () => {
    const result = timed('1s', '100ms');
    expect(result).toMatchObject({ passed: false, stopped: 'limit' });
    expect(result.explored?.claims.join()).toContain('before its deadline; raise the `duration`');
    expect(notCheckedIn(result).join()).toContain('`Bounded`, because it needs a `duration` of at least 120ms');
  });
});

test('a result counts the states of the searches that it replaces', () => {
  const [coarse, both] = ['duration: 200ms, step: 20ms', 'duration: 200ms'].map(
    (times) => resultOf(ladder(`timing synchronous(delay: 10ms)  explore E (${times}) { }`).replace('1..4', '1..0')).explored!,
  );
  expect(searchText(coarse!, undefined)).toMatch(/^[\d,]+ states$/);
  expect(searchText(both!, undefined)).toMatch(/^[\d,]+ states plus [\d,]+ in auxiliary passes$/);
});

test.runIf(isSoak).each(Object.entries(leaderChanges))('a hunt reaches %s, and the simulator repeats the run', (_, text) => {
  expect(resultOf(text)).toMatchObject({ passed: true, explored: { found: [{ does: 'reaches', scenario: expect.anything() }] } });
});

const manual = readFileSync(new URL('../../../docs/guides/exploring.md', import.meta.url), 'utf8');
const page = manual.split('## Find a bug that lies too deep to explore')[1]!;

describe('figure 8 of the Raft paper', () => {
  const [, rule] = /delete\s`(.*?)`/.exec(page)!;
  const raft = readFileSync(new URL('../../../library/consensus/raft.dsys', import.meta.url), 'utf8');
  /** The page's example with this exploration, after Raft without its commit rule. */
  const recipe = (name: string) =>
    raft.replace(rule!, '') +
    page
      .split('```')
      .find((block) => block.includes(`explore ${name} `))!
      .replace(/^dsys\nimport.*/, '');
  const expectFound = ({ explored }: ReturnType<typeof resultOf>) => {
    expect(explored?.found[0]?.what).toMatch(/^(LeaderCompleteness|StateMachineSafety)$/);
    expect(explored?.found[0]?.scenario).not.toBeNull();
  };

  test('is found in few states from step 10', () => {
    const result = resultOf(recipe('Onwards').replace('from Unreplicated', 'from Unreplicated (timeouts: 2)'));
    expectFound(result);
    expect(result.explored?.start?.steps).toHaveLength(10);
    expect(result.summary?.explanation).toMatchObject({
      facts: [
        { names: ['replica[0]', 'replica[2]'], path: 'log[0].command', values: ['"a"', '"b"'] },
        { names: ['replica[0]'], values: [['committed', '1']] },
        { names: ['replica[2]'], values: [['role', 'Role.Leader']] },
      ],
      asides: expect.arrayContaining([
        { kind: 'breaking-step', name: 'replica[2]', stimulus: { kind: 'message', name: 'Vote', sender: 'replica[0]' } },
      ]),
    });
    expect(result.explored!.states + result.explored!.otherStates!).toBeLessThan(50_000);
  });

  test.runIf(isSoak)('is found by the hunt in docs/guides/exploring.md', { timeout: 600_000 }, () => {
    expectFound(resultOf(recipe('FourTerms').replace(', states: 20000', '')));
  });
});

test('the examples of docs/guides/exploring.md pass without a proof', () => {
  for (const [, text] of page.matchAll(/```dsys\n([\s\S]*?)```/g)) {
    const result = resultOf(text!.replace('states: 20000', 'states: 2000'));
    expect(result).toMatchObject({ passed: true, explored: { isProof: false } });
  }
});
