import { expect, test } from 'vitest';
import type { ExplorationReport } from '../../../src/execution/simulator/result.ts';
import { reportOf } from './kit.ts';

const explored = (protocol: string, faults: string, attributes = '', body = ''): ExplorationReport =>
  reportOf(`protocol P { message M  ${protocol} }
system S {
  node a[2]  node b  node c
  domain both = a
  timing synchronous(delay: 10ms)
  faults F { ${faults} }
  run P on x: a, y: b
  explore E under F (duration: 100ms, step: 10ms${attributes}) { ${body} }
}`).results[0]!.explored!;

const hearsOne = `role x { on start { send M to y } }
  role y { var bad = false  var got = false  timer t  on start { set t after 30ms }  on m: M { got = true }  on timeout t { bad = not got } }
  invariant Safe { forall m in y: not m.bad }`;

test.each([
  ['slow 1 of a', true],
  ['pause 1 of a with (for: 50ms)', true],
  ['slow 2 of a', false],
  ['slow 1 of a  slow 1 of a[0]', false],
  ['slow 1 of a  pause 1 of a with (for: 50ms)', false],
  // The receiver is paused while both messages are due, and its overdue timer fires first.
  ['pause 1 of a + b with (for: 50ms)', false],
])('one of two senders is heard in time under %s: %s', (faults, holds) => {
  expect(explored(hearsOne, faults).isProof).toBe(holds);
});

test('slowness moves to another node, and the result says that an omission does not', () => {
  const missesBoth = `role x { timer t every 30ms  on timeout t { send M to y } }
    role y {
      timer u  var heard: Set<Node> = {}  var missed: Set<Node> = {}
      on start { set u after 45ms }
      on m: M from p { heard += p }
      on timeout u { missed = missed | (x \\ heard)  heard = {}  set u after 30ms }
    }
    invariant Safe { forall m in y: m.missed.size < 2 }`;
  expect(explored(missesBoth, 'slow 1 of a').claims.filter((claim) => claim.includes('is slow'))).toHaveLength(2);
  expect(explored(missesBoth, 'omission 1 of a').assumed).toContain('an `omission` fault stays on the same node for the whole run');
});

test('a run that only waits for a deadline names its slow nodes', () => {
  const waits = `role x { on start { send M to y } }  role y { var got = false  on m: M { got = true } }
    eventually Got within 30ms { forall m in y: m.got }`;
  expect(explored(waits, 'slow 1 of a', ', liveness: true').isProof).toBe(true);
  expect(explored(waits, 'slow 2 of a', ', liveness: true').claims).toEqual([
    'A run in which the nodes only start and wait breaks Got',
    'In that run, a[0] is slow: the M that should reach b by 10ms is late',
    'In that run, a[1] is slow: the M that should reach b by 10ms is late',
  ]);
});

test('an `eventually` must be met again after a later Byzantine fault', () => {
  const lapses = `role x { }  role y { var got = true  timer t  on start { set t after 10ms }  on timeout t { got = false } }
    eventually Got within 20ms { forall m in y: m.got }`;
  expect(explored(lapses, 'byzantine 1 of a', ', liveness: true').found[0]?.scenario?.text).toContain('at 10ms byzantine(');
  expect(explored(lapses, 'omission 1 of a', ', liveness: true').assumed?.join()).toContain('even if a later omission fault');
});

test('a scenario keeps a partition although a client must reach the side that is cut off', () => {
  const asked = hearsOne.replace(
    'bad = not got }',
    'alone = not got }  var alone = false  operation Ask()  on op: Ask { bad = alone  reply }',
  );
  expect(explored(asked, 'partition', '', 'call Ask() from c to b').found[0]?.scenario?.text).toContain('cut(');
});

const calm = 'role x { }  role y { var bad = false  on m: M { } }  invariant Safe { forall m in y: not m.bad }';

test.each([
  ['partition with (for: 50ms)', 'never delays them'],
  ['pause 1 of a with (for: 50ms)', 'overdue timers fire before any waiting message'],
  ['crash 1 of a', 'restarts only if its budget has `for` or `recovers: true`'],
  ['outage 1 of [both]', 'never only some'],
  ['pause 1 of a with (for: 50ms)', 'pauses only between handlers'],
  ['byzantine 1 of a', 'even if they never lie'],
])('a pass under %s says how it reads that budget', (faults, assumption) => {
  expect(explored(calm, faults).assumed?.join()).toContain(assumption);
});

test.each([
  ['Node', true],
  ['Boxed', true],
  ['Bool', false],
])('a forged %s that could name the client is listed as not checked: %s', (type, isListed) => {
  const { isProof, notChecked } = explored(`record Boxed(v: Node?)  message N(v: ${type})  on m: N { }  ${calm}`, 'byzantine 1 of a');
  expect(
    notChecked
      .map(({ text }) => text)
      .join()
      .includes('names a node outside the protocol'),
  ).toBe(isListed);
  expect(isProof).toBe(!isListed);
});

test('the calls of a Byzantine client are listed as not checked', () => {
  const { isProof, notChecked } = explored(
    `operation Do()  on op: Do { reply }  ${calm}`,
    'byzantine 1 of a + c',
    '',
    'call Do() from c to b',
  );
  expect(notChecked.map(({ text }) => text).join()).toContain('calls that a Byzantine client makes up');
  expect(isProof).toBe(false);
});

test('the result says that a fault can drop a pending `leads_to`', () => {
  const waits = `role x { }  role y { var got = false  timer t  on start { set t after 10ms }  on timeout t { got = true } }
    eventually Got within 20ms { forall m in y: not m.got leads_to m.got }`;
  expect(explored(waits, 'crash 1 of a', ', liveness: true').assumed?.join()).toContain('a pending `leads_to`');
});

test.each([
  ['random(10ms..30ms)', true],
  ['20ms', false],
])('a pass says whether it only sampled a delay of %s', (delay, isSampled) => {
  const { assumed } = explored(`timer t  on start { set t after ${delay} }  on timeout t { }  ${calm}`, '');
  expect(assumed?.includes('random durations are tried only at intervals of 10ms')).toBe(isSampled);
});

test('a pass keeps its assumptions if it has also found an expected run', () => {
  const faults = 'partition with (for: 50ms)';
  expect(explored(calm, faults, '', 'expect reachable(exists m in y: not m.bad)').assumed).toEqual(explored(calm, faults).assumed);
});

test.each(['loss 1%', 'duplicate 1%', 'skew 1 of a with (offset: 5ms)'])('a pass says that %s restarts no `eventually`', (faults) => {
  const { assumed } = explored(`${calm}  eventually Calm within 20ms { forall m in y: not m.bad }`, faults, ', liveness: true');
  expect(assumed?.join()).toContain(`only has to come true once, even if a later ${faults.split(' ')[0]?.replace('timing', 'skew')} fault`);
});

test.each([
  ['c', true],
  ['a', false],
])('an omission of %s is listed as not checked if it relays messages: %s', (node, isListed) => {
  const [result] = reportOf(`protocol P { message M  ${calm} }
    system S { node a  node b  node c  link a -- c  link c -- b  faults F { omission 1 of ${node} }  run P on x: a, y: b  explore E under F { } }`).results;
  expect(
    result!
      .explored!.notChecked.map(({ text }) => text)
      .join()
      .includes('while it relays them'),
  ).toBe(isListed);
  expect(result!.explored!.isProof).toBe(!isListed);
});

const beats = `role x { timer beat every 10ms  on timeout beat { send M to y } }
  role y { var last = 0s  var late = false  timer t every 10ms  on m: M { last = now }  on timeout t { late = late or now - last > 55ms } }
  invariant Heard { forall m in y: not m.late }`;

test.each([
  ['crash any a with (for: 20ms)', true],
  ['crash any a with (for: 50ms)', false],
  ['crash any a with (recovers: true)', false],
  ['crash any a with (for: 20ms)  crash any a with (recovers: true)', false],
  ['outage 1 of [both] with (for: 20ms)', true],
  ['outage 1 of [both] with (for: 50ms)', false],
])('a sender is back in time under %s: %s', (faults, holds) => {
  const { results } = reportOf(`protocol P { message M  ${beats} }
system S {
  node a  node b
  domain both = a
  timing synchronous(delay: 10ms)
  faults F { ${faults} }
  run P on x: a, y: b
  explore E under F (duration: 80ms, step: 10ms, crashes: 1) { }
}`);
  expect(results[0]!.explored!.isProof).toBe(holds);
  expect(results[0]!.shown?.violations[0]?.property).toBe(holds ? undefined : 'Heard');
});
