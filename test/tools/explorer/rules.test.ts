import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runExplorations } from '../../../src/tools/explorer/workers/explore.ts';
import { checked, exploredText, reportOf } from './kit.ts';

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const system = (protocol: string, exploration: string, faults = '') => `protocol P {
  ${protocol}
}
system S {
  node r[2]
  node c
  faults F { ${faults} }
  run P on r
  explore Q under F ${exploration}
}`;
const resultOf = (text: string) => reportOf(text).results[0]!;
const codesOf = (text: string) => resultOf(text).findings.map(({ code }) => code);
const counter = `timer tick every 1s  var count = 0  on timeout tick { if count < 5 { count += 1 } }
  eventually Done { members.all(m => m.count == 5) }`;

describe('a constraint', () => {
  const within = (most: number, options = '') =>
    resultOf(
      system(
        counter,
        `${options} { timeouts tick: unlimited  constraint Low { members.all(m => m.count < ${most}) }
      invariant Sane { members.all(m => m.count < 5 or ${most} > 5) } }`,
      ),
    );

  test('that cuts runs off is named, and rules out a proof', () => {
    const { passed, explored } = within(3);
    expect(passed).toBe(true);
    expect(explored).toMatchObject({ isProof: false, assumed: ['runs stay within the constraint `Low`'] });
    expect(explored?.claims).toEqual(['No run within the constraint `Low` breaks Sane. Bounds: unlimited timeouts (`tick`)']);
  });

  test('that cuts nothing leaves a proof', () => {
    const { explored } = within(9, '(liveness: true)');
    expect(explored).toMatchObject({ isProof: true, assumed: [] });
    expect(explored?.claims[1]).toBe("No run violates the constraint `Low`, so the result doesn't depend on it");
  });

  test('that cuts everything decides nothing', () => {
    const { passed, explored } = within(0);
    expect(passed).toBe(false);
    expect(explored?.claims).toContain('Not decided: Sane: every initial state violates the constraint `Low`');
  });

  test('follows a constant that is overridden', () => {
    const text = `const most = 1\n${system(counter, '{ timeouts tick: unlimited  constraint Low { members.all(m => m.count <= most) } }')}`;
    const { code } = checked(text).systems[0]!;
    const statesWith = (constants: Record<string, number>) =>
      runExplorations({ code, constants, scenarios: [] }).results[0]?.explored?.states;
    expect([statesWith({}), statesWith({ most: 2 })]).toEqual([8, 15]);
  });

  test('neither proves nor refutes liveness by a cut', () => {
    expect(within(3, '(liveness: true)')).toMatchObject({ passed: false, findings: [], stopped: 'limit' });
  });
});

describe('messages in flight', () => {
  const ping = `message Ping(n: Int)  var sent = 0  var got = 0
  on start { if self == members.first { sent = 1  send Ping(7) to peers } }  on m: Ping { got += 1 }`;
  const kept = '{ invariant Kept { members.sum(m => m.sent - m.got) == in_flight(Ping).count(p => p.n == 7) } }';

  test.each([
    ['', []],
    ['loss 1%', ['DS5002']],
    ['partition', ['DS5002']],
    ['omission 1 of r', ['DS5002']],
    ['duplicate 1%', ['DS5002']],
  ])('under `%s`', (faults, codes) => {
    expect(codesOf(system(ping, kept, faults))).toEqual(codes);
  });

  test('stay visible although their receiver ignores them', () => {
    const ignored = 'message M  timer t every 1s  on timeout t { send M to peers }  on m: M { }';
    const text = system(ignored, '{ timeouts t: 5  invariant Few { in_flight(M).size < 5 } }');
    expect(exploredText(text, { maxUnreducedStates: 2 }).explored.found).toHaveLength(1);
  });
});

describe('liveness', () => {
  const retry = `message Data  timer again every 1s  var has = false
  on timeout again { if self == members.first { send Data to peers } }  on m: Data { has = true }
  eventually Arrives { members.any(m => m.has) }`;
  const sent = (fairness: string) => `(liveness: true) { instant Data  timeouts again: unlimited  fairness ${fairness} for Data }`;

  test.each([
    ['weak', 'loss 1%', ['DS5003']],
    ['strong', 'loss 1%', []],
    ['strong', 'partition', ['DS5003']],
    ['strong', 'partition with (for: 1s)', []],
    ['strong', 'omission 1 of r', ['DS5003']],
    ['strong', 'crash 1 of r[1]', ['DS5003']],
  ])('of a retransmission with %s fairness under `%s`', (fairness, faults, codes) => {
    expect(resultOf(system(retry, sent(fairness), faults))).toMatchObject({ stopped: 'no', findings: codes.map((code) => ({ code })) });
  });

  test('is not decided if a timer runs out of its own budget', () => {
    expect(resultOf(system(counter, '(liveness: true) { timeouts tick: 9 }'))).toMatchObject({ passed: false, findings: [] });
  });
});

test('a `then call` follows the answer to the call before it', () => {
  const cell = `var value = 0  var isEarly = false  operation Put()  operation Get()
  on op: Put { value = 1  reply }  on op: Get { isEarly = value == 0  reply }  invariant Ordered { members.all(m => not m.isEarly) }`;
  const calls = (word: string) => `{ call Put() from c to r[0]  ${word} call Get() from c to r[0] }`;
  expect(codesOf(system(cell, calls('')))).toEqual(['DS5002']);
  expect(resultOf(system(cell, calls('then'))).explored).toMatchObject({ isProof: true, states: 3 });
});

describe('misuse', () => {
  const protocol = `message M  message Unheard  operation Do()  on op: Do { reply }  on m: M { }  ${counter}`;
  test.each([
    ['{ instant tick }', 'no protocol in this system has a message `tick`'],
    ['{ timeouts tick: 1, tick: 2 }', '`tick` already has a budget'],
    ['{ timeouts tick: -1 }', 'between 0 and 1,000'],
    ['{ constraint Done { true } }', 'there is already a property `Done`'],
    ['{ fairness none }', 'no effect without `liveness: true`'],
    ['(duration: 1s) { instant M }', "`instant` can't be combined with a `duration`"],
    ['{ then call Do() from c }', 'no call comes before this `then call`'],
    ['{ constraint C { in_flight(Unheard).size < 2 } }', 'because it has no handler'],
    ['{ }  scenario R (duration: 1s) { instant M }', "a scenario can't have `instant` lines"],
    ['{ }  scenario R (duration: 1s) { expect reachable(in_flight(M).size > 0) }', 'only an exploration can read the messages in flight'],
  ])('%s', (lines, message) => {
    expect(checked(system(protocol, lines)).findings.map((each) => each.message)).toContainEqual(expect.stringContaining(message));
  });

  test('instant messages that never end', () => {
    const text = system('message M  on start { send M to self }  on m: M { send M to self }', '{ instant M }');
    expect(JSON.stringify(reportOf(text))).toContain("a step doesn't end");
  });
});

describe('the examples', () => {
  test('EWD840 has as many states as in TLC', () => {
    const [safe, live] = reportOf(read('examples/ewd840.dsys')).results;
    expect([safe?.explored?.states, safe?.passed, live?.explored?.isProof]).toEqual([302, true, true]);
  });

  test('EWD998 passes, and fails if receivers stay white', () => {
    const text = read('examples/ewd998.dsys');
    const { results } = reportOf(text);
    expect(results.map(({ passed }) => passed)).toEqual([true, true]);
    // A direct enumeration of the TLA+ specification's states, including those just outside the constraint, gives this number.
    expect(results[0]?.explored?.states).toBe(50_733);
    expect(exploredText(text.replace('blackens = true', 'blackens = false')).explored.found).toHaveLength(1);
  });
});

test.each([
  ['invariant Heard { members.last.heard }', ''],
  ['eventually Heard { members.last.heard }', '(liveness: true)'],
])('a partition can lose an instant message from `on start`, which breaks %s', (property, options) => {
  const passes = (faults: string) =>
    reportOf(`protocol P { message M  var heard = false  on start { broadcast M }  on m: M { heard = true }  ${property} }
      system S { node r[2]  faults F { ${faults} }  run P on r  explore E under F ${options} { instant M } }`).results[0]?.passed;
  expect([passes(''), passes('partition with (for: 1s)')]).toEqual([true, false]);
});
