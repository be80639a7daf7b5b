import { describe, expect, test } from 'vitest';
import { examplesOf } from '../../support/check-pages.ts';
import { checked, exploredText, reportOf, twoLeaders } from './kit.ts';

const paxos = (attributes: string, members: string, faults = '') => `import Paxos, ConsensusObject from "dsys/consensus/paxos"
system S {
  node r[3]
  node c
  timing partially_synchronous(delay: 10ms, gst: 1s)
  faults F { ${faults || 'crash 0 of r'} }
  run Paxos on r
  explore Q under F (${attributes}) { ${members} }
}`;
const propose = (value: string, node: number) => `call Propose(value: "${value}") from c to r[${node}]\n`;

describe('the whole space', () => {
  test('has as many states as a plain search found: one proposal, three members', () => {
    const { explored } = exploredText(paxos('timeouts: 0', propose('a', 0)));
    expect(explored).toMatchObject({ ending: 'all', states: 281, found: [] });
  });

  test('two proposals: 563,351 states from some two thousand handler runs', () => {
    const text = paxos('timeouts: 0', propose('a', 0) + propose('b', 1));
    const { explored } = exploredText(text, { maxUnreducedStates: Number.POSITIVE_INFINITY });
    expect(explored).toMatchObject({ ending: 'all', states: 563_351, transitions: 2_456_461, found: [] });
    expect(explored.handlerRuns).toBeLessThan(3_000);
  });

  test('four members of Raft with two timeouts: 3,384 states stand for 2,511,883', () => {
    const { explored } = exploredText(`import Raft from "dsys/consensus/raft"
system S {
  node r[4]
  timing partially_synchronous(delay: 10ms, gst: 1s)
  run Raft on r
  explore Q (timeouts: 2) { }
}`);
    expect(explored).toMatchObject({ ending: 'all', states: 3_384, found: [] });
  });

  test('who calls tells nodes apart that are alike otherwise', () => {
    const text = (invariant: string): string => `protocol Visits {
  var guests: Set<Node> = {}
  operation Visit
  on op: Visit from guest { guests += guest  reply }
  invariant Few { forall m in members: ${invariant} }
}
system S {
  node r[4]
  run Visits on r
  explore E { call Visit() from r[0] + r[2] + r[3] to r[3] }
}`;
    const passed = (invariant: string): boolean | undefined => reportOf(text(invariant)).results[0]?.passed;
    expect(passed('m.guests.size <= 3 and not members.to_list[1] in m.guests')).toBe(true);
    expect(passed('m.guests.size <= 2')).toBe(false);
    expect(passed('not m in m.guests')).toBe(false);
    expect(passed('not members.to_list[2] in m.guests')).toBe(false);
  });

  test('the result says what was proved', () => {
    const { results, stopped } = reportOf(paxos('', `${propose('a', 0)} expect linearizable(ConsensusObject)`, 'crash 1 of r'));
    expect(stopped).toBe('no');
    expect(results[0]).toMatchObject({ passed: true, findings: [] });
    expect(results[0]?.explored?.claims).toEqual([
      'No run breaks Agreement or linearizable(ConsensusObject). Bounds: at most 1 crash, the listed call, no timeouts',
    ]);
  });

  test('a limit of states is no pass: it says how far it got and what grew', () => {
    const { results, stopped } = reportOf(paxos('timeouts: 2, states: 20000', propose('a', 0) + propose('b', 1)));
    expect(stopped).toBe('limit');
    const [result] = results;
    expect(result).toMatchObject({ passed: false, stopped: 'limit', findings: [] });
    expect(result?.explored?.claims[0]).toMatch(
      /^Not proved: the search only reached runs of \d+ steps\. Up to that length, no run breaks .*\. Bounds: at most 2 timeouts, the 2 listed calls$/,
    );
    expect(result?.explored?.growth.join()).toContain('use fewer `timeouts` or fewer calls');
  });
});

const counter = (attributes: string, members: string, more = '') => `protocol Counter {
  message Add(amount: Int)
  timer late
  var sum = 0
  durable kept = 0
  operation Raise()
  on start { set late after 5s }
  on op: Raise { kept += 1  broadcast Add(1)  reply }
  on timeout late { sum += 10 }
  on m: Add { sum += m.amount }
  on recover { sum = 100 }
  invariant Small { forall m in members: m.sum < 2 }
  ${more}
}
system Count {
  node r[2]
  node client
  faults Crash { crash 1 of r with (recovers: true)  duplicate 1% }
  faults Wipe { crash 1 of r with (recovers: true, loses: all) }
  run Counter on r
  explore Raised ${attributes} { ${members} }
}`;

describe('a run that breaks something', () => {
  const cases: readonly (readonly [string, string, readonly string[]])[] = [
    ['two messages', counter('', 'call Raise() from client to r[0]  call Raise() from client to r[0]'), ['Raise', 'Raise', 'Add', 'Add']],
    ['a timer', counter('(timeouts: 1)', ''), ['`late` fires']],
    ['a node that restarts', counter('under Crash', ''), ['crashes', 'restarts']],
    [
      'a second copy',
      counter('under Crash (crashes: 0)', 'call Raise() from client to r[0]'),
      ['Raise', 'a duplicate stays in flight', 'Add'],
    ],
  ];
  test.each(cases)('%s: is the shortest one, and the simulator repeats it from its scenario', (_, text, steps) => {
    const [result] = reportOf(text).results;
    const found = result?.explored?.found[0];
    expect(found?.steps).toHaveLength(steps.length);
    expect(found?.steps.toSorted().join()).toContain(steps[0]);
    expect(result?.findings.map(({ code }) => code)).toEqual(['DS5002']);
    expect(result?.shown?.violations.map(({ property }) => property)).toEqual(['Small']);
    // The text itself is a scenario of the system that breaks the same.
    const pasted = text.replace(/\n}$/, `\n${found?.scenario?.text}\n}`);
    expect(checked(pasted).findings.filter(({ severity, code }) => severity === 'error' && code.startsWith('DS1'))).toEqual([]);
  });

  test('a client that hears nothing calls again, though its call was answered', () => {
    const text = (retries: number, expected: string) => `protocol Box {
  var total = 0
  operation Add(x: Int): Int
  on op: Add { total += op.x  reply total }
  invariant Once { forall m in members: m.total < 2 }
}
specification Sum { var total = 0  operation Add(x: Int): Int { total += x  reply total } }
system S {
  node server
  node client
  run Box on server
  explore Q { call Add(x: 1) from client with (timeout: 1s, retries: ${retries})  ${expected} }
}`;
    const [twice] = reportOf(text(1, '')).results;
    expect(twice?.explored?.found[0]?.steps).toEqual(['client calls Add(x: 1) at server', 'client calls Add(x: 1) at server again']);
    expect(twice?.shown?.violations.map(({ property }) => property)).toEqual(['Once']);
    const [judged] = reportOf(text(1, 'expect not linearizable(Sum)  expect violated(Once)')).results;
    expect(judged?.passed).toBe(true);
    const scenario = judged?.explored?.found.find(({ what }) => what === 'linearizable(Sum)')?.scenario?.text;
    expect(scenario).toContain('cut(server, client, one_way: true, for: 1ms)');
    expect(reportOf(text(0, '')).results[0]?.explored?.claims).toEqual(['No run breaks Once. Bounds: the listed call']);
  });

  test('a call that is made again may arrive long after the first one was answered', () => {
    const text = (retries: number) => `protocol Cell {
  var value = 0
  operation Put(x: Int)
  operation Get(): Int
  on op: Put { value = op.x  reply }
  on op: Get { reply value }
}
specification Register { var value = 0  operation Put(x: Int) { value = x  reply }  operation Get(): Int { reply value } }
system S {
  node server
  node client[3]
  run Cell on server
  explore Q {
    call Put(x: 1) from client[0] with (timeout: 1s, retries: ${retries})
    call Put(x: 2) from client[1]
    call Get() from client[2]
    expect linearizable(Register)
  }
}`;
    const [late] = reportOf(text(1)).results;
    expect(late?.explored?.claims).toEqual(['A run of 4 steps breaks linearizable(Register)']);
    // The simulator repeats it.
    expect(late?.explored?.found[0]?.scenario?.text).toContain('delay(client[0], server');
    expect(reportOf(text(0)).results[0]?.passed).toBe(true);
  });

  test('may be expected; then it is looked for, and one that never comes fails', () => {
    const [broken] = reportOf(counter('(timeouts: 1)', 'expect violated(Small)')).results;
    expect(broken).toMatchObject({ passed: true, findings: [] });
    const [kept] = reportOf(counter('', 'expect violated(Small)')).results;
    expect(kept?.findings.map(({ code }) => code)).toEqual(['DS5007']);
    expect(kept?.passed).toBe(false);
  });

  test('may come to something that is asked for; then a scenario shows it', () => {
    const text = (condition: string) => counter('(timeouts: 1)', `expect reachable(${condition})`).replace(/ {2}invariant Small.*\n/, '');
    const [reached] = reportOf(text('exists m in r: m.sum == 10')).results;
    expect(reached).toMatchObject({ passed: true, findings: [] });
    expect(reached?.explored?.claims[0]).toBe('A run of 1 step reaches `exists m in r: m.sum == 10`');
    const pasted = text('exists m in r: m.sum == 10').replace(/\n}$/, `\n${reached?.explored?.found[0]?.scenario?.text}\n}`);
    expect(checked(pasted).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    const [missed] = reportOf(text('forall m in r: m.sum == 10')).results;
    expect(missed?.passed).toBe(false);
    expect(missed?.findings.map(({ message }) => message)).toEqual([
      '`Raised` expects to reach `forall m in r: m.sum == 10`, but no run reaches it. Bounds: at most 1 timeout',
    ]);
    // A search that was cut short says nothing of it.
    const [cut] = reportOf(text('forall m in r: m.sum == 10').replace('timeouts: 1', 'timeouts: 1, states: 1')).results;
    expect(cut).toMatchObject({ passed: false, stopped: 'limit', findings: [] });
    const refused = checked(text('exists m in r: m.sum == 10').replace('expect reachable', 'expect not reachable')).findings;
    expect(refused.filter(({ severity }) => severity === 'error').map(({ code }) => code)).toEqual(['DS1260']);
    // The name of a property stands for its condition.
    const [named] = reportOf(counter('(timeouts: 1)', 'expect reachable(Small)')).results;
    expect(named?.explored?.claims[0]).toBe('A run in which the nodes only start reaches `Small`');
    expect(named?.verdicts.find(({ text: asked }) => asked.startsWith('reachable'))?.passed).toBe(true);
  });

  test('a zone that fails takes all its nodes down at once', () => {
    const text = (property: string) =>
      counter('under Out', 'call Raise() from client to r[0]', `invariant Mine { ${property} }`)
        .replace(/ {2}invariant Small.*\n/, '')
        .replace('node r[2]', 'zone a  zone b  node r[3] in [a, a, b]')
        .replace('  explore', '  faults Out { outage 1 of [a] }\n  explore');
    const [found] = reportOf(text('exists m in correct: m.sum == 0')).results;
    expect(found?.explored?.found[0]?.steps.slice(-3)).toEqual(['zone a fails', 'r[0] crashes', 'r[1] crashes']);
    expect(found?.explored?.found[0]?.scenario?.text).toContain('outage(a)');
    expect(found?.shown?.violations.map(({ property }) => property)).toEqual(['Mine']);
    expect(reportOf(text('correct.size != 2')).results[0]?.explored?.claims).toEqual([
      'No run breaks Mine. Bounds: at most 1 outage, the listed call, no timeouts',
    ]);
  });

  test('nodes start one after the other', () => {
    const text = counter('', '', 'var ready = false  invariant Alike { forall a, b in members: a.ready == b.ready }')
      .replace('on start {', 'on start { ready = true ')
      .replace(/ {2}invariant Small.*\n/, '');
    const [result] = reportOf(text).results;
    expect(result?.explored?.claims).toEqual(['A run in which the nodes only start breaks Alike']);
    expect(result?.shown?.violations.map(({ property }) => property)).toEqual(['Alike']);
  });

  test('a node that answers before its `sync` can lose what it said', () => {
    const text = (acknowledge: string) => `protocol Store {
  message Copy(x: Int)
  message Ack(x: Int)
  durable kept = 0
  var sure = 0
  operation Put(x: Int)
  on op: Put { kept = op.x  broadcast Copy(op.x)  sync  reply }
  on m: Copy { kept = m.x  ${acknowledge} }
  on m: Ack { sure = m.x }
  invariant Kept { forall a, b in members: a == b or a.sure == 0 or b.kept == a.sure }
}
system S {
  node r[2]
  node c
  timing asynchronous
  faults Power { crash 1 of r with (recovers: true, loses: unsynced) }
  run Store on r
  explore Q under Power { call Put(x: 1) from c to r[0] }
}`;
    const [early] = reportOf(text('reply Ack(m.x)\n    sync')).results;
    expect(early?.explored?.found[0]?.steps[1]).toBe(
      'Copy(x: 1) from r[0] arrives at r[1], which crashes after sending 1 message and loses its unsynced writes',
    );
    expect(early?.shown?.violations.map(({ property }) => property)).toEqual(['Kept']);
    expect(reportOf(text('sync  reply Ack(m.x)')).results[0]?.explored?.claims).toEqual([
      'No run breaks Kept. Bounds: at most 1 crash, the listed call',
    ]);
  });

  test('handlers can read `refusing`', () => {
    const text = (faults: string) => `protocol Watch {
  timer look
  var gone = false
  on start { if self == members.first { set look after 5ms } }
  on timeout look { gone = members.last in refusing }
  invariant Present { forall m in members: not m.gone }
}
system S {
  node r[3]
  timing asynchronous
  faults F { ${faults} }
  run Watch on r
  explore Q under F (timeouts: 1) { }
}`;
    const [result] = reportOf(text('crash 1 of r')).results;
    expect(result?.explored?.found[0]?.steps).toEqual(['r[2] crashes', '`look` fires at r[0]']);
    expect(result?.shown?.violations.map(({ property }) => property)).toEqual(['Present']);
    expect(reportOf(text('crash 1 of r[0..1]')).results[0]?.explored?.claims).toEqual([
      'No run breaks Present. Bounds: at most 1 crash, at most 1 timeout',
    ]);
    // One that restarts is up again.
    const back = text('crash 1 of r with (recovers: true)').replace(/on timeout look .*/, 'on recover { gone = self in refusing }');
    expect(reportOf(back).results[0]?.explored?.claims).toEqual(['No run breaks Present. Bounds: at most 1 crash, at most 1 timeout']);
    const outage = text('crash 1 of r  outage 1 of [z]').replace('node r[3]', 'zone z  node r[3] in [z]');
    const [refused] = checked(outage).findings.filter(({ code }) => code === 'DS1090');
    expect(refused?.message).toBe("`Watch` reads `refusing`, which can't be explored together with `outage` yet");
  });

  test.each([
    ['Watch', 'outage 1 of [z]', 0],
    ['Watch', 'crash 1 of r  outage 1 of [z]', 1],
    ['Watch(waits: true)', 'crash 1 of r  outage 1 of [z]', 0],
  ])('a read of `refusing` that can be switched off is left out of %s under %s, with %d gap', (run, faults, gaps) => {
    const [result] = reportOf(`protocol Watch(waits: Bool = false) {
  timer look
  var gone = false
  on start { if self == members.first { set look after 5ms } }
  on timeout look { gone = not waits and self == members.first and members.last in refusing }
  invariant Present { forall m in members: not m.gone }
}
system S {
  zone z
  node r[3] in [z]
  timing asynchronous
  faults F { ${faults} }
  run ${run} on r
  explore Q under F (timeouts: 1) { }
}`).results;
    expect(result?.explored?.found).toEqual([]);
    expect(result?.explored?.notChecked.map(({ text }) => text).filter((gap) => gap.includes('`refusing`'))).toHaveLength(gaps);
  });

  test('a partition hides that a node has crashed', () => {
    const text = (faults: string) => `protocol Watch {
  timer look
  timer again
  var gone = false
  var back = false
  on start { if self == members.first { set look after 5ms } }
  on timeout look { gone = members.last in refusing  set again after 5ms }
  on timeout again { back = gone and not (members.last in refusing) }
  invariant Gone { forall m in members: not m.back }
}
system S {
  node r[3]
  timing asynchronous
  faults F { ${faults} }
  run Watch on r
  explore Q under F (timeouts: 2) { }
}`;
    expect(reportOf(text('crash 1 of r')).results[0]?.explored?.claims).toEqual([
      'No run breaks Gone. Bounds: at most 1 crash, at most 2 timeouts',
    ]);
    const [split] = reportOf(text('crash 1 of r  partition')).results;
    expect(split?.explored?.found[0]?.steps).toEqual(['r[2] crashes', '`look` fires at r[0]', '`again` fires at r[0]']);
    expect(split?.shown?.violations.map(({ property }) => property)).toEqual(['Gone']);
  });

  test('on a link that keeps its messages in order, a node that crashes can only lose the last ones', () => {
    const text = (model: string): string => `protocol Numbered {
  message Data(id: Int)
  durable sent = 0
  var heard = 0
  var hasGap = false
  timer more
  on start { if self == members.first { set more after 10ms } }
  on recover { set more after 10ms }
  on timeout more { sent += 1  send Data(sent) to members.last  set more after 10ms }
  on m: Data { hasGap = hasGap or m.id > heard + 1  heard = m.id }
  invariant NoGap { forall m in members: not m.hasGap }
}
system S {
  node r[2]
  link r -- r with (latency: 1ms, fifo: true)
  faults F { ${model} }
  run Numbered on r
  explore E under F (timeouts: 3) { }
}`;
    const claims = (model: string) => reportOf(text(model)).results[0]?.explored?.claims;
    expect(claims('crash 1 of r[0]')).toEqual(['No run breaks NoGap. Bounds: at most 1 crash, at most 3 timeouts']);
    // What it sends once it is back comes behind what got lost, as after a partition.
    expect(claims('crash 1 of r[0] with (recovers: true)')).toEqual(['A run of 5 steps breaks NoGap']);
    expect(claims('partition')).toEqual(['A run of 3 steps breaks NoGap']);
  });

  test('a lost disk is one', () => {
    const kept = 'invariant Kept { forall a, b in members: a != b and b.sum == 1 implies a.kept == 1 }';
    const text = (model: string): string =>
      counter(`under ${model}`, 'call Raise() from client to r[0]', kept).replace(/ {2}invariant Small.*\n/, '');
    expect(reportOf(text('Crash')).results[0]?.explored?.claims).toEqual([
      'No run breaks Kept. Bounds: at most 1 crash, at most 1 duplicate (never of a client call), the listed call, no timeouts',
    ]);
    const steps = reportOf(text('Wipe')).results[0]?.explored?.found[0]?.steps;
    expect(steps).toHaveLength(3);
    expect(steps).toContain('r[0] crashes and loses its disk');
  });
});

const lease = (holds: string, attributes = 'duration: 150ms, step: 50ms') => `protocol Lease {
  message Ask()
  message Grant(until: Duration)
  timer renew
  var until = 0s
  var granted = -1s
  on start { if self != members.first { set renew after 10ms } }
  on timeout renew { send Ask() to members.first  set renew after 100ms }
  on m: Ask from p { if now >= granted { granted = now + 50ms  send Grant(now + ${holds}) to p } }
  on m: Grant { until = m.until }
  always Quick after 20ms { forall m in members: m.until < 1s }
}
system S {
  node r[3]
  timing synchronous(delay: 10ms)
  faults F { crash 1 of r }
  run Lease on r
  explore Q under F (${attributes}) { }
}`;

test('nobody says that no run breaks what was no longer looked for', () => {
  const [result] = reportOf(`protocol Count {
  message Next(n: Int)
  var n = 0
  on start { if self == members.first { send Next(1) to members.last } }
  on m: Next from p { n = m.n  if n < 5 { send Next(n + 1) to p } }
  invariant Small { forall m in members: m.n < 2 }
  invariant Large { forall m in members: m.n < 4 }
}
system S {
  node r[2]
  run Count on r
  explore E { expect violated(Large) }
}`).results;
  expect(result?.findings.map(({ code }) => code)).toEqual(['DS5002']);
  expect(result?.verdicts.find(({ text }) => text.includes('Large'))).toMatchObject({ passed: false, detail: 'not proved' });
});

describe('with a duration, clocks run', () => {
  test('a protocol that reads its clock is explored up to that time', () => {
    expect(reportOf(lease('50ms')).results[0]?.explored?.claims).toContain(
      'No run breaks Quick. Bounds: the first 150ms in time steps of 50ms, at most 1 crash',
    );
  });

  test('a proof in long steps says which step would find more, and without a given step that one is tried', () => {
    expect(reportOf(twoLeaders('duration: 500ms, step: 50ms')).results[0]?.explored?.claims).toEqual(['A run of 9 steps breaks OneLeader']);
    // No timer is due in this window, so only a shorter step reaches it.
    const narrow = '(now > until + 2ms and now < until + 8ms)';
    const explored = (times: string) => reportOf(twoLeaders(times).replace('now > until', narrow)).results[0]?.explored;
    const long = explored('duration: 500ms, step: 50ms');
    expect(long?.claims).toEqual(['No run breaks OneLeader. Bounds: the first 500ms in time steps of 50ms, at most 1 partition']);
    expect(long?.growth).toEqual(['Messages take up to 10ms here, so `step: 10ms` would try more runs']);
    expect(explored('duration: 500ms')?.claims).toEqual(['A run of 9 steps breaks OneLeader']);
  });

  test('without a given step, shorter steps find again what the long ones found', () => {
    const text = (attributes: string) => `protocol Window {
  operation Poke()
  var hit = false
  on op: Poke { hit = now >= 20ms and now < 21ms  reply }
  invariant Missed { forall m in members: not m.hit }
  invariant Sane { forall m in members: m.hit or not m.hit }
}
system S {
  node r
  node client
  timing synchronous(delay: 7ms)
  run Window on r
  explore E (duration: 200ms${attributes}) { call Poke() from client to r  expect violated(Missed) }
}`;
    const found = 'A run of 1 step breaks Missed';
    const [all] = reportOf(text('')).results;
    expect(all?.explored?.claims).toEqual([found, 'No run breaks Sane. Bounds: the first 200ms in time steps of 7ms, the listed call']);
    expect(all?.passed).toBe(true);
    // Where these take too many states, what the long ones proved still counts.
    const [few] = reportOf(text(', states: 150')).results;
    expect(few?.explored?.claims).toEqual([found, 'No run breaks Sane. Bounds: the first 200ms in time steps of 20ms, the listed call']);
    expect(few?.passed).toBe(true);
  });

  test('what breaks is repeated by the simulator at the same times', () => {
    const [result] = reportOf(lease('5s')).results;
    expect(result?.explored?.found[0]?.scenario?.text).toContain('at 10ms fire(r[2], timer: renew)');
    expect(result?.shown?.violations).toMatchObject([{ property: 'Quick', kind: 'always' }]);
  });

  test('what comes to a node that is down is lost, however soon it is back', () => {
    const [result] = reportOf(`protocol Greeting {
  message Hello()
  timer check
  durable heard = false
  durable back = 9ms
  var missed = false
  on start { if self == members.first { broadcast Hello() } }
  on recover { back = now  if self != members.first { set check after 6ms - now } }
  on m: Hello { heard = true }
  on timeout check { missed = not heard and back < 3ms }
  invariant Fine { forall m in members: not m.missed }
}
system S {
  node r[2]
  timing synchronous(delay: 3ms)
  faults F { crash 1 of r with (recovers: true) }
  run Greeting on r
  explore Q under F (duration: 8ms, step: 1ms) { }
}`).results;
    expect(result?.explored?.claims).toEqual(['A run of 3 steps breaks Fine']);
    expect(result?.shown?.violations.map(({ property }) => property)).toEqual(['Fine']);
  });

  test('the network splits and heals; the scenario says when', () => {
    const text = (faults: string) => `protocol Beat {
  message Here(round: Int)
  timer beat
  var heard = 0
  on start { if self == members.first { set beat after 10ms } }
  on timeout beat { broadcast Here(1)  set beat after 10ms }
  on m: Here { heard += 1 }
  always Alive after 16ms { forall m in members: m != members.first implies m.heard > 0 }
}
system S {
  node r[3]
  timing synchronous(delay: 5ms)
  faults F { ${faults} }
  run Beat on r
  explore Q under F (duration: 30ms, step: 10ms) { }
}`;
    expect(reportOf(text('partition with (for: 10ms)')).results[0]?.explored).toMatchObject({
      claims: ['No run breaks Alive. Bounds: the first 30ms in time steps of 10ms, at most 1 partition'],
      growth: ['Messages take up to 5ms here, so `step: 5ms` would try more runs'],
    });
    const [broken] = reportOf(text('partition')).results;
    expect(broken?.explored?.found[0]?.steps[0]).toBe('0s: the network splits: r[1] and r[2] are cut off from the others');
    expect(broken?.explored?.found[0]?.scenario?.text).toContain('at 0s partition([r[1], r[2]])');
    expect(broken?.shown?.violations.map(({ property }) => property)).toEqual(['Alive']);
    const [omitting] = reportOf(text('omission 1 of [r[2]]')).results;
    expect(omitting?.explored?.found[0]?.steps[0]).toBe('r[2] may lose messages that it sends or receives');
    expect(omitting?.shown?.violations.map(({ property }) => property)).toEqual(['Alive']);
  });

  test('no message is later than the timing model allows', () => {
    const text = (delay: string) => `protocol Race {
  message Hello()
  timer over
  var heard = false
  var late = false
  on start { broadcast Hello()  set over after 20ms }
  on m: Hello { heard = true }
  on timeout over { late = not heard }
  invariant InTime { forall m in members: not m.late }
}
system S {
  node r[2]
  timing synchronous(delay: ${delay})
  run Race on r
  explore Q (duration: 30ms) { }
}`;
    expect(reportOf(text('10ms')).results[0]?.explored?.isProof).toBe(true);
    expect(reportOf(text('25ms')).results[0]?.explored?.found).toHaveLength(1);
    // Each link on the way takes its time.
    const far = text('10ms').replace('node r[2]', 'node r[4]\n  link r[0] -- r[1]  link r[1] -- r[2]  link r[2] -- r[3]');
    expect(
      reportOf(
        far.replace('broadcast Hello()', 'if self == members.first { send Hello() to members.last } else { heard = self != members.last }'),
      ).results[0]?.explored?.found,
    ).toHaveLength(1);
    // Without clocks, the timer may fire first.
    expect(reportOf(text('10ms').replace('duration: 30ms', 'timeouts: 1')).results[0]?.explored?.found).toHaveLength(1);
  });
});

describe('a protocol that uses another on its node', () => {
  const text = (more = '', members = '') => `protocol Log {
  message Append(value: Int)
  event Added(value: Int)
  operation Submit(value: Int): Bool
  on op: Submit { broadcast Append(op.value)  emit Added(op.value)  reply true }
  on m: Append { emit Added(m.value) }
}
protocol Store {
  uses log: Log
  var last = 0
  var added = 0
  var sure = 0
  var waiting: Call? = none
  operation Put(value: Int)
  on op: Put { waiting = op  call log.Submit(op.value) }
  on e: log.Added { last = e.value  added += 1 }
  on r: log.Submit { sure += 1  if waiting != none { reply to waiting  waiting = none } }
  invariant Between { forall m in members: m.sure <= m.added }
  ${more}
}
specification Puts { var last = 0  operation Put(value: Int) { last = value  reply } }
system S {
  node r[2]
  node c
  timing asynchronous
  faults F { crash 1 of r }
  run Log on r
  run Store on r
  explore Q under F { call Put(value: 1) from c to r[0]  call Put(value: 2) from c to r[1]  ${members} }
}`;

  test('takes what it is given before anything else happens', () => {
    expect(reportOf(text('', 'expect linearizable(Puts)')).results[0]?.explored?.claims).toEqual([
      'No run breaks Between or linearizable(Puts). Bounds: at most 1 crash, the 2 listed calls',
    ]);
  });

  test('is looked at after each of its steps; the simulator repeats what breaks', () => {
    const [early] = reportOf(text('invariant Never { forall m in members: m.added == m.sure or m.sure > 0 or m.last != 1 }')).results;
    expect(early?.explored?.found[0]?.steps).toEqual([
      'c calls Put(value: 1) at r[0]',
      'Log takes the call of Submit at r[0]',
      'Store hears log.Added at r[0]',
    ]);
    expect(early?.shown?.violations.map(({ property }) => property)).toEqual(['Never']);
    const [late] = reportOf(text('invariant Same { forall a, b in members: a.added < 2 or b.added < 2 or a.last == b.last }')).results;
    expect(late?.explored?.claims).toEqual(['A run of 12 steps breaks Same']);
    expect(late?.shown?.violations.map(({ property }) => property)).toEqual(['Same']);
  });

  test('may crash before it has taken what it is given', () => {
    const kept = text('invariant Same { forall m in members: m in correct or m.last == m.log.kept }')
      .replaceAll('var last = 0', 'durable last = 0')
      .replace('event Added', 'durable kept = 0  event Added')
      .replace('on op: Submit {', 'on op: Submit { kept = op.value ')
      .replace('on m: Append {', 'on m: Append { kept = m.value ');
    const [result] = reportOf(kept).results;
    expect(result?.explored?.found[0]?.steps).toEqual([
      'c calls Put(value: 1) at r[0]',
      'Log takes the call of Submit at r[0], which crashes after sending 1 message',
    ]);
    expect(result?.shown?.violations.map(({ property }) => property)).toEqual(['Same']);
  });

  test('may choose at random in each of its steps', () => {
    const lucky = text('invariant Modest { forall m in members: m.chosen + m.log.chosen < 4 }')
      .replace('event Added', 'var chosen = 0  event Added')
      .replace('on op: Submit {', 'on op: Submit { chosen = random(0..2) ')
      .replace('var last = 0', 'var last = 0  var chosen = 0')
      .replace('call log.Submit(op.value) }', 'chosen = random(0..2)  call log.Submit(op.value) }');
    const [result] = reportOf(lucky).results;
    expect(result?.explored?.claims).toEqual(['A run of 2 steps breaks Modest']);
    expect(result?.explored?.found[0]?.scenario?.text.match(/decide.*/g)).toEqual(['decide(r[0], outcome: 8)']);
    expect(result?.shown?.violations.map(({ property }) => property)).toEqual(['Modest']);
  });

  test('is refused if it calls operations on other nodes', () => {
    const far = text().replace('call log.Submit(op.value) }', 'call log.Submit(op.value) to members.last }');
    expect(checked(far).findings.flatMap(({ code, message }) => (code === 'DS1090' ? [message] : []))).toEqual([
      "`Store` calls an operation on another node, which can't be explored yet",
    ]);
  });
});

describe('bad input ends soon and says why', () => {
  const endless = (attributes: string, nodes = 3) => `protocol Count {
  message Add()
  timer beat
  var sum = 0
  on start { set beat after 1s }
  on timeout beat { broadcast Add()  set beat after 1s }
  on m: Add { sum += 1  broadcast Add() }
  invariant Fine { forall m in members: m.sum >= 0 }
}
system S {
  node r[${nodes}]
  run Count on r
  explore Q (${attributes}) { }
}`;

  test('a counter without bounds', () => {
    const [result] = reportOf(endless('timeouts: 1000, states: 20000', 2)).results;
    expect(result).toMatchObject({ passed: false, stopped: 'limit' });
    expect(result?.explored?.growth[0]).toMatch(/^`sum` took \d+ different values$/);
  });

  test('a million timeouts', () => {
    expect(checked(endless('timeouts: 1000000')).findings.map(({ code }) => code)).toContain('DS2002');
  });

  test('a handler that never ends', () => {
    const text = endless('timeouts: 1').replace('broadcast Add()  set beat after 1s', 'for i in 0..1_000_000_000 { sum += i }');
    expect(reportOf(text).results[0]?.findings.map(({ code }) => code)).toEqual(['DS5006']);
  });

  test('a thousand nodes: a single state has a million steps', () => {
    const { explored } = exploredText(endless('timeouts: 1', 1000), { maxStates: 50_000 });
    expect(explored.ending).toBe('memory');
    expect(explored.cache.size).toBeLessThan(100_000);
    const [refused] = checked(endless('timeouts: 1', 5000)).findings.filter(({ code }) => code === 'DS1090');
    expect(refused?.message).toBe('5,000 nodes are too many to try every run');
  });
});

describe('what can’t be explored is refused at its line', () => {
  const refused = (text: string): string[] =>
    checked(text)
      .findings.filter(({ code }) => code === 'DS1090')
      .map(({ span }) => text.slice(span.start, span.end));

  test.each([
    ['a metric', paxos('', `${propose('a', 0)} expect messages < 5`), 'expect messages < 5'],
    ['a fault action', paxos('', 'at 5s crash(r[0])'), 'at 5s crash(r[0])'],
    ['a moment', paxos('', `at 5s ${propose('a', 0)}`), '5s'],
    ['a random argument', paxos('', 'call Propose(value: uniform_key(5)) from c'), 'call Propose(value: uniform_key(5)) from c'],
    ['a node that is busy', lease('50ms').replace('node r[3]', 'node r[3] (cpu: 1ms)'), 'r'],
    ['a link that is busy', lease('50ms').replace('timing', 'link r -- r with (latency: 1ms, bandwidth: 1Mbps)\n  timing'), 'latency: 1ms'],
    ['time', counter('', '', 'fun later(): Duration { return now }').replace('kept += 1', 'if later() > 1s { kept += 1 }'), 'now'],
    ['a random time', counter('', '').replace('kept += 1', 'kept += floor(random(1.0..3.0))'), 'random(1.0..3.0)'],
  ])('%s', (_, text, place) => {
    expect(refused(text)).toEqual([place]);
  });

  test('the first example of its page shows it, the second is free of it', () => {
    const [wrong, fixed] = examplesOf('DS1090').map(({ text }) => text);
    expect(refused(wrong as string)).toEqual(['now']);
    expect(refused(fixed as string)).toEqual([]);
  });

  test('random numbers as delays and in comparisons are none of it', () => {
    const text = counter('(timeouts: 1)', '')
      .replace('after 5s', 'after random(1s..5s)')
      .replace('sum += 10', 'if random(0.0..1.0) < 0.5 { sum += 10 }');
    expect(refused(text)).toEqual([]);
    expect(reportOf(text).results[0]?.explored?.found[0]?.steps).toHaveLength(1);
  });
});
