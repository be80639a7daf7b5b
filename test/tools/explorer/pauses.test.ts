import { describe, expect, test } from 'vitest';
import { reportOf } from './kit.ts';

/** What an exploration claims, and what the simulator breaks when it repeats the run that was found. */
function explored(text: string) {
  const [result] = reportOf(text).results;
  return { claims: result?.explored?.claims, steps: result?.explored?.found[0]?.steps, shown: result?.shown?.violations[0]?.property };
}

describe('a lock whose holder is paused', () => {
  const lock = (fenced: boolean, pause: string) => `protocol Lock(fenced: Bool) {
  message Grant(token: Int)
  message Write(token: Int)
  role server {
    timer free
    var granted = 0
    on start { pass_on() }
    on timeout free { pass_on() }
    fun pass_on() { granted += 1  send Grant(granted) to choose(worker)  set free after 100ms }
  }
  role worker {
    timer work
    var token = 0
    on m: Grant { token = m.token  set work after 50ms }
    on timeout work { send Write(token) to store }
  }
  role store {
    var last = 0
    var late = false
    on m: Write { if m.token >= last { last = m.token } else if not fenced { late = true } }
  }
  invariant NoLateWrite { forall s in store: not s.late }
}
system Shop {
  node server
  node worker[2]
  node disk
  timing synchronous(delay: 10ms)
  faults Still { pause 1 of worker with (for: ${pause}) }
  run Lock(fenced: ${fenced}) on server: server, worker: worker, store: disk
  explore Q under Still (duration: 300ms) { }
}`;

  test('writes when it goes on, after the next holder', () => {
    const { steps, shown } = explored(lock(false, '200ms'));
    expect(steps).toHaveLength(9);
    expect(steps).toEqual(expect.arrayContaining(['50ms: worker[0] is paused', '150ms: worker[0] resumes']));
    expect(shown).toBe('NoLateWrite');
  });

  test.each([
    ['a fencing token', true, '200ms'],
    ['a pause that is over before the next one has the lock', false, '50ms'],
  ])('can do no harm with %s', (_, fenced, pause) => {
    const limits = `the first 300ms in time steps of 10ms, at most 1 pause of up to ${pause}`;
    expect(explored(lock(fenced, pause)).claims).toContain(`No run breaks NoLateWrite. Bounds: ${limits}`);
  });
});

test('the messages of a slow node take longer, and those of others do not', () => {
  const text = (node: string) => `protocol Hail {
  message Hello()
  timer late
  var heard = false
  var missed = false
  on start { if self == members.first { broadcast Hello() } else { set late after 5ms } }
  on m: Hello { heard = true }
  on timeout late { missed = not heard }
  invariant InTime { forall m in members: not m.missed }
}
system S {
  node r[2]
  timing synchronous(delay: 2ms)
  faults F { slow 1 of [${node}] with (factor: 3) }
  run Hail on r
  explore Q under F (duration: 10ms) { }
}`;
  expect(explored(text('r[0]')).shown).toBe('InTime');
  expect(explored(text('r[1]')).claims).toEqual(['No run breaks InTime. Bounds: the first 10ms in time steps of 1ms, at most 1 slow node']);
});

test.each([
  ['hears the answer in time', '5ms', '', false],
  ['is too impatient', '1ms', '', true],
  ['loses the answer', '5ms', 'loss 1%', true],
  ['is cut off', '5ms', 'partition with (for: 3ms)', true],
  ['calls a node that crashes as it answers', '5ms', 'crash 1 of [server] with (recovers: true)', true],
  ['calls a slow node', '5ms', 'slow 1 of [server]', true],
])('a client that %s: whether it calls again', (_, timeout, faults, again) => {
  const { shown, claims } = explored(`protocol Box {
  durable total = 0
  operation Add()
  on op: Add { total += 1  reply }
  invariant Once { forall m in members: m.total < 2 }
}
system S {
  node server
  node client
  timing synchronous(delay: 1ms)
  faults F { ${faults} }
  run Box on server
  explore Q under F (duration: 20ms, step: 1ms) { call Add() from client with (timeout: ${timeout}, retries: 1) }
}`);
  expect(shown).toBe(again ? 'Once' : undefined);
  expect(claims).toHaveLength(1);
});

describe('a node that has stood still', () => {
  /** The first node says something at 3 ms and at 6 ms; the second one has a timer at 4 ms if it starts on time. */
  const text = (invariant: string, faults = '') => `protocol Talk {
  message Say(what: Int)
  timer first
  timer second
  timer check
  var heard = 0
  var last = 0
  var checked = 0ms
  var after = 0
  on start { if self == members.first { set first after 3ms  set second after 6ms } else if now == 0ms { set check after 4ms } }
  on timeout first { broadcast Say(1) }
  on timeout second { broadcast Say(2) }
  on timeout check { checked = now  after = heard }
  on m: Say { heard += 1  last = m.what }
  invariant Holds { ${invariant} }
}
system S {
  node a
  node b
  timing synchronous(delay: 1ms)
  faults F { pause 1 of [b] with (for: 5ms)  ${faults} }
  run Talk on a + b
  explore Q under F (duration: 12ms, step: 1ms) { }
}`;

  test.each([
    ['fires its timers late, but not later than its pause lasts', 'forall m in members: m.checked <= 9ms'],
    ['fires them before anything arrives that has waited', 'forall m in members: m.checked > 4ms implies m.after < 2'],
    [
      'hears what has waited in the order in which it must have come',
      'forall m in members: m.heard < 2 or m.last == 2 or m.checked <= 7ms',
    ],
  ])('%s', (_, invariant) => {
    expect(explored(text(invariant)).claims).toEqual([
      'No run breaks Holds. Bounds: the first 12ms in time steps of 1ms, at most 1 pause of up to 5ms',
    ]);
  });

  test.each([
    ['may go on at the last moment', 'forall m in members: m.checked < 9ms'],
    ['may have heard nothing when its timer fires', 'forall m in members: m.checked < 6ms or m.after > 0'],
  ])('%s', (_, invariant) => {
    expect(explored(text(invariant)).shown).toBe('Holds');
  });

  test('never hears what has waited if it crashes first', () => {
    const faults = 'crash 1 of [b] with (recovers: true)';
    const late = 'on recover { back = now }  on m: Say { if m.what == 1 and back > 4ms { after_all = true }';
    const more = text('forall m in members: not m.after_all', faults)
      .replace('var heard = 0', 'var heard = 0  var after_all = false  var back = 0ms')
      .replace('on m: Say {', late);
    expect(explored(more).claims).toEqual([
      'No run breaks Holds. Bounds: the first 12ms in time steps of 1ms, at most 1 crash, at most 1 pause of up to 5ms',
    ]);
  });

  test('may stand still again, once it has caught up', () => {
    const twice = text('forall m in members: m.checked <= 9ms').replace('duration: 12ms', 'pauses: 2, duration: 12ms');
    expect(explored(twice).claims).toEqual([
      'No run breaks Holds. Bounds: the first 12ms in time steps of 1ms, at most 2 pauses of up to 5ms',
    ]);
  });
});
