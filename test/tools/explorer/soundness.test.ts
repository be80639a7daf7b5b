/** Small systems that the simulator breaks, one for each kind of run that an exploration can overlook. */
import { describe, expect, test } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { specificationsFor } from '../../../src/execution/simulator/verdicts/specifications.ts';
import { checked, exploredText, reportOf } from './kit.ts';

const resultOf = (text: string) => reportOf(text).results[0]!;

/** The exploration fails with a run that breaks this, and the simulator repeats that run. */
function expectBroken(text: string, what: string) {
  const { passed, explored } = resultOf(text);
  const found = explored?.found.find((each) => each.what.includes(what));
  expect(found, explored?.claims.join('\n')).toBeDefined();
  expect(found?.scenario, found?.steps.join('\n')).not.toBeNull();
  expect(passed).toBe(false);
  return found!;
}

function expectProved(text: string) {
  const { passed, explored } = resultOf(text);
  expect({ passed, isProof: explored?.isProof }, explored?.claims.join('\n')).toEqual({ passed: true, isProof: true });
}

const refusalsOf = (text: string) => checked(text).findings.flatMap(({ code, message }) => (code === 'DS1090' ? [message] : []));

describe('a crash between a send and a sync', () => {
  const chain = (crashes: number) => `protocol Chain {
  message Pass
  message Ack
  role head {
    durable stored = false
    operation Put()
    on op: Put { stored = true  send Pass to tail  sync  reply }
  }
  role tail {
    durable copied = false
    on m: Pass { copied = true  send Ack to front  sync }
  }
  role front {
    var acked = false
    on m: Ack { acked = true }
  }
  invariant Durable { forall f in front: f.acked implies head.any(h => h.stored) or tail.any(t => t.copied) }
}
system S {
  node a
  node b
  node gate
  node client
  faults F { crash 1 of a + b with (recovers: true, loses: unsynced) }
  run Chain on head: a, tail: b, front: gate
  explore Q under F (crashes: ${crashes}) { call Put() from client to a }
}`;

  test('is tried after another node has recovered', () => {
    expectProved(chain(1));
    expect(expectBroken(chain(2), 'Durable').steps).toHaveLength(4);
  });

  test('is tried in `on recover`', () => {
    const text = (recover: string) => `protocol Epochs {
  message Epoch(number: Int)
  durable epoch = 0
  var known = 0
  on recover { epoch += 1  ${recover} }
  on m: Epoch { known = m.number }
  invariant NotAhead { forall m in members: m.known <= members.first.epoch }
}
system S {
  node r[2]
  faults F { crash 1 of r[0] with (recovers: true, loses: unsynced) }
  run Epochs on r
  explore Q under F (crashes: 2) { }
}`;
    expectProved(text('sync  broadcast Epoch(epoch)'));
    expectBroken(text('broadcast Epoch(epoch)  sync'), 'NotAhead');
  });
});

const stock = (calls: number, expectation: string, after = '') => `protocol Stock {
  var left = 1
  operation Take()
  on op: Take { take()  ${after}  reply }
  fun take() { left -= 1  assert left >= 0 }
}
system S {
  node server
  node client
  run Stock on server
  explore Q { ${'call Take() from client  '.repeat(calls)} expect ${expectation} }
}`;
const codesOf = (text: string) => resultOf(text).findings.map(({ code }) => code);

describe('the sentence about a counterexample', () => {
  const system = (member: string, nodes = 'r') => `protocol P {
  var xs: List<Int> = []
  ${member}
}
system S {
  node ${nodes}
  timing asynchronous
  run P on r
  explore E { }
}`;

  test.each([
    ['on start { assert false }', /fails `assert false`$/],
    ['on start { xs += xs[3] }', /ends in an error: index 3 is outside/],
  ])('says how `%s` fails', (handler, claim) => {
    expect(resultOf(system(handler)).explored?.claims[0]).toMatch(claim);
  });

  test.each([
    ['r', /: it is false for node r$/],
    ['r[2]', /: it is false for r = r\[0\]$/],
  ])('names the node of `%s` that violates an invariant', (nodes, message) => {
    const text = system('on start { xs += 1 }\n  invariant Empty { forall r in members: r.xs.size == 0 }', nodes);
    expect(resultOf(text).findings[0]?.message).toMatch(message);
  });
});

describe('`expect violated` of a function with an assert', () => {
  test('passes if the assert can fail, and shows the run', () => {
    const { passed, verdicts, explored } = resultOf(stock(2, 'violated(take)'));
    expect(passed).toBe(true);
    expect(verdicts).toMatchObject([{ text: 'assert take', passed: true }]);
    expect(explored?.found[0]?.scenario?.text).toContain('expect violated(take)');
  });

  test('fails if the assert always holds', () => {
    expect(codesOf(stock(1, 'violated(take)'))).toEqual(['DS5007']);
  });

  test('does not hide another assert that fails in the same step', () => {
    expect(codesOf(stock(2, 'violated(take)', 'assert left > -1'))).toEqual(['DS5004']);
  });
});

describe('an expected run that is found early', () => {
  test('does not hide an assert', () => {
    expect(codesOf(stock(2, 'reachable(exists m in server: m.left == 0)'))).toEqual(['DS5004']);
  });

  const counter = (step: string) => `protocol Count {
  message Step
  var count = 0
  on start { send Step to self }
  on m: Step { ${step} }
}
system S {
  node r
  run Count on r
  explore Q (states: 200) { expect reachable(members.first.count == 1) }
}`;

  test('does not hide an error in a handler', () => {
    expect(codesOf(counter('count += [1, 1, 1][count]  send Step to self'))).toEqual(['DS5001']);
  });

  test('passes in an endless system, and says how far errors were looked for', () => {
    const { passed, explored } = resultOf(counter('count += 1  send Step to self'));
    expect(passed).toBe(true);
    expect(explored?.notChecked.map(({ text }) => text).join()).toMatch(/handler errors in runs of more than \d+ steps/);
  });

  test('proves no assert of an endless system', () => {
    expect(resultOf(counter('count += 1  assert count < 1000  send Step to self'))).toMatchObject({ passed: false, stopped: 'limit' });
  });
});

describe('`timeouts` together with a `duration`', () => {
  const beating = (property: string) => `protocol Late {
  var late = false
  timer beat every 100ms
  operation Ask()
  on timeout beat { }
  on op: Ask { late = now > 500ms  reply }
  ${property}
}
system S {
  node server
  node client
  timing synchronous(delay: 10ms)
  run Late on server
  explore Q (duration: 2s, step: 100ms, timeouts: 2) { call Ask() from client }
}`;
  const early = 'invariant Early { forall m in members: not m.late }';

  test('do not stop the clock', () => {
    expectBroken(beating(early), 'Early');
    expectBroken(beating('always Never after 1s { false }'), 'Never');
    expectProved(beating('invariant Fine { members.size == 1 }'));
  });

  test('decide nothing if the runs with more timeouts are too many', () => {
    const { explored } = exploredText(beating('always Never after 2s { false }'), { maxStates: 40 });
    expect(explored).toMatchObject({ ending: 'all', undecided: [expect.stringContaining('end before the `duration`')] });
  });
});

describe('a random time in the delay of a timer', () => {
  const drawing = (statement: string, limits = 'timeouts: 2') => `protocol Jitter {
  timer beat
  var last = 0ms
  fun noted(time: Duration): Duration { last = time  return time }
  fun relayed(time: Duration): Duration { return noted(time) }
  fun doubled(time: Duration): Duration { return 2 * time }
  ${statement.includes('drawn') ? 'fun drawn(): Duration { return noted(random(0ms..10ms)) }' : ''}
  on start { set beat after 1ms }
  on timeout beat { ${statement} }
  invariant NeverInTheMiddle { forall m in members: m.last < 4ms or m.last > 6ms }
}
system S {
  node r
  run Jitter on r
  explore Q (${limits}) { }
}`;

  test.each([
    'set beat after noted(random(0ms..10ms))',
    'set beat after 1ms + relayed(random(0ms..10ms))',
    'let time = random(0ms..10ms)  set beat after noted(time)',
    'let time = noted(random(0ms..10ms))  set beat after time',
    'set beat after drawn()',
    'set beat after if abs(random(0ms..10ms) - 5ms) < 1ms then noted(5ms) else 1ms',
  ])('is refused if it also has another effect: %s', (statement) => {
    expect(refusalsOf(drawing(statement))).toEqual(['`Jitter` uses a random real number or time']);
  });

  test.each(['set beat after doubled(random(0ms..10ms))', 'set beat after noted(1ms) + random(0ms..10ms)'])(
    'is explored: %s',
    (statement) => {
      expectProved(drawing(statement));
    },
  );

  test('is refused with a `duration` if it is computed from a real number', () => {
    const statement = 'set beat after 10ms * random(0.1..1.0)';
    expect(refusalsOf(drawing(statement))).toEqual([]);
    expect(refusalsOf(drawing(statement, 'duration: 20ms'))).toHaveLength(1);
  });
});

const betrayed = (adversary: string, limits = '') => `protocol Vote {
  message Say(value: Real)
  var heard: Set<Real> = {}
  timer again
  on start { if self == members.first { broadcast Say(0.0) } }
  on timeout again { }
  on m: Say { heard += m.value }
  invariant OneValue { forall m in members: m.heard.size <= 1 }
}
adversary Traitor for Vote { ${adversary} }
system S {
  node r[2]
  timing synchronous(delay: 1ms)
  faults F { byzantine 1 of r[0] }
  run Vote on r
  explore Q under F (adversary: written${limits}) { }
}`;

/** Every run with the adversary was tried and none breaks, which proves nothing about other attacks. */
function expectWithstood(text: string) {
  const { passed, explored, verdicts } = resultOf(text);
  expect({ passed, ...explored }).toMatchObject({ passed: true, ending: 'all', found: [], isProof: false });
  expect(verdicts.map(({ detail }) => detail)).toEqual(['holds in every run that was tried']);
  expect(explored?.notChecked.map(({ text }) => text).filter((each) => !/crashes instead|never ran/.test(each))).toEqual([
    'Byzantine attacks other than `Traitor`, because of `adversary: written`',
  ]);
}

describe('a written adversary', () => {
  test('is refused if it draws a real number', () => {
    expect(refusalsOf(betrayed('on start { broadcast Say(random(0.0..1.0)) }'))).toEqual(['`Traitor` uses a random real number or time']);
  });

  test('needs a `duration` to read the clock', () => {
    const late = 'on start { broadcast Say(0.0)  set again after 2ms }  on timeout again { if now > 1ms { broadcast Say(1.0) } }';
    expect(refusalsOf(betrayed(late))).toEqual(['`Traitor` reads `now`, so the exploration needs a `duration`']);
    expectBroken(betrayed(late, ', duration: 3ms, step: 1ms'), 'OneValue');
  });

  test('finds itself in `byzantine`', () => {
    expectBroken(betrayed('on start { if self in byzantine { broadcast Say(1.0)  broadcast Say(2.0) } }'), 'OneValue');
  });

  test('may fail its own asserts', () => {
    expectWithstood(betrayed('on start { assert self != members.first }'));
  });
});

describe('a node that follows a written adversary', () => {
  const turncoat = 'on start { set again after 5ms }  on timeout again { broadcast Say(1.0) }';

  test('may have been honest before', () => {
    const { steps, scenario } = expectBroken(betrayed(turncoat, ', timeouts: 1'), 'OneValue');
    expect(steps).toContain('r[0] turns Byzantine and follows `Traitor`');
    expect(scenario?.text).toMatch(/at \dms byzantine\(r\[0\], Traitor\)/);
  });

  test('may crash and recover', () => {
    const text = betrayed('on start { }  on recover { broadcast Say(1.0) }');
    expectWithstood(text);
    expectBroken(text.replace('faults F {', 'faults F { crash 1 of r[0] with (recovers: true)'), 'OneValue');
  });

  test('stays Byzantine, so a fault model with `recovers` gets no proof', () => {
    const { explored } = resultOf(betrayed('on start { }').replace('of r[0]', 'of r[0] with (recovers: true)'));
    expect(explored).toMatchObject({
      isProof: false,
      notChecked: ['crashes instead', '`on timeout again`', 'attacks other than', 'becomes honest again'].map((part) => ({
        text: expect.stringContaining(part),
      })),
    });
  });
});

describe('a Byzantine node that is called', () => {
  const trusting = (type: string, value: string, target = 'any(r)') => `specification Cell { operation Get(): ${type} { reply ${value} } }
protocol Trusting {
  operation Get(): ${type}
  on op: Get { reply ${value} }
}
system S {
  node r[3]
  node client
  faults F { byzantine 1 of r[1] }
  run Trusting on r
  explore Q under F { call Get() from client to ${target}  expect linearizable(Cell) }
}`;

  test.each([
    ['Bool', 'false'],
    ['Int', '7'],
    ['String?', '"true"'],
  ])('may answer a false %s, as does the adversary that is printed', (type, value) => {
    const text = trusting(type, value);
    const { scenario } = expectBroken(text, 'linearizable(Cell)');
    const pasted = `${scenario?.adversaries}\n${text.replace('  explore', `${scenario?.text}\n  explore`)}`;
    const system = checked(pasted).systems[0]!.system!;
    const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
    const specifications = specificationsFor(system, system.scenarios[0]!);
    const { expectations } = runOnce(system, programs, system.scenarios[0]!, 1, { trace: false, specifications });
    expect(expectations).toMatchObject([{ held: false, detail: expect.stringContaining('impossible result') }]);
  });

  test('does no harm to a client that calls an honest node', () => {
    expectProved(trusting('Int', '7', 'r[0]'));
  });
});

describe('a call that gets two answers', () => {
  const hedged = (hedge: string, link = '') => `specification Cell {
  var value = 0
  operation Put(x: Int) { value = x  reply }
  operation Get(): Int { reply value }
}
protocol Hedged {
  message Read(asked: Call)
  var value = 0
  operation Put(x: Int)
  operation Get(): Int
  on op: Put { value = op.x  reply }
  on op: Get { reply value  ${hedge} }
  on m: Read { reply value to m.asked }
}
system S {
  node r[2]
  node client
  ${link}
  run Hedged on r
  explore Q { call Put(x: 1) from client to r[0]  call Get() from client to r[0]  expect linearizable(Cell) }
}`;

  test('may hear the stale second one first', () => {
    expectBroken(hedged('send Read(op) to peers'), 'linearizable(Cell)');
  });

  test('hears the first one if one node gives both over a FIFO link', () => {
    const twice = (link: string) => hedged('reply 0', link).replace(/^.*Read.*\n/gm, '');
    expectProved(twice('link nodes -- nodes with (fifo: true)'));
    expect(resultOf(twice('')).passed).toBe(false);
  });
});

describe('a message that others relay', () => {
  const line = (faults: string, { members = 'a + b + c', links = '' } = {}) => `protocol News {
  message Tell(urgent: Bool)
  var knows = false
  operation Publish()
  on op: Publish { knows = true  broadcast Tell(true)  reply }
  on m: Tell { knows = true }
  eventually Spread within 1s { members.first.knows leads_to members.last.knows }
}
system S {
  node a
  node b
  node detour
  node c
  node client
  link a -- b with (latency: 1ms)
  link b -- c with (latency: 1ms)
  link client -- a
  ${links}
  faults F { ${faults} }
  run News on ${members}
  explore Q under F (liveness: true) { call Publish() from client to a }
}`;

  test.each([
    ['crash 1 of b', 'a + b + c'],
    ['crash 1 of b', 'a + c'],
    ['loss 10% on b', 'a + c'],
    ['byzantine 1 of b', 'a + b + c'],
  ])('may be lost under %s, with members %s', (faults, members) => {
    expectBroken(line(faults, { members }), 'Spread');
  });

  test('arrives if only a node off its route crashes', () => {
    expectProved(line('crash 1 of detour', { links: 'link a -- detour with (latency: 5ms)  link detour -- c with (latency: 5ms)' }));
  });

  test('is not altered by a Byzantine relay, and the result says so', () => {
    const { explored } = resultOf(line('byzantine 1 of b').replace('liveness: true', 'timeouts: 0'));
    expect(explored).toMatchObject({
      isProof: false,
      notChecked: expect.arrayContaining([expect.objectContaining({ text: expect.stringContaining('relays') })]),
    });
  });
});

describe('a fault before a node has started', () => {
  const ready = (faults: string, limits = '', code = 'durable ready = false  on start { ready = true }') => `protocol Ready {
  ${code}
  invariant AllReady { forall m in members: m.ready }
}
system S {
  zone east
  zone west
  node r[3] in [west, east, east]
  timing synchronous(delay: 1ms)
  faults F { ${faults} }
  run Ready on r
  explore Q under F ${limits} { }
}`;

  test.each([
    ['crash 1 of r', '', ['r[2] goes down before it starts']],
    ['outage 1 of [east]', '', ['r[1] goes down before it starts', 'r[2] goes down before it starts']],
    ['pause 1 of r[1] with (for: 5ms)', '', ['r[1] is paused before it starts']],
    ['pause 1 of r[1] with (for: 5ms)', '(duration: 5ms)', ['r[1] is paused before it starts']],
  ])('is tried: %s %s', (faults, limits, steps) => {
    expect(expectBroken(ready(faults, limits), 'AllReady').steps).toEqual(steps);
  });

  test('needs a budget', () => {
    expectProved(ready('crash 1 of r', '(crashes: 0)'));
  });

  test('makes the node run `on start` when it comes back', () => {
    const code = `message Hello  durable ready = true  durable greeted = false
  on start { if self == members.first { broadcast Hello } else { greeted = true } }
  on m: Hello { if not greeted { ready = false } }`;
    expectProved(ready('crash 1 of r[1] with (recovers: true)', '', code));
  });

  test('delays the timers of a paused node', () => {
    const code = `timer up  durable ready = true  var since = 0ms
  on start { since = now  set up after 1ms }
  on timeout up { if now > 4ms and since > 0ms { ready = false } }`;
    expectBroken(ready('pause 1 of r[1] with (for: 4ms)', '(duration: 6ms, step: 2ms)', code), 'AllReady');
  });

  test('shows in `refusing` as the others start', () => {
    const code = 'durable ready = true  on start { if self == members.first { ready = refusing.is_empty } }';
    expectBroken(ready('crash 1 of r[2]', '', code), 'AllReady');
  });
});

test('a node comes back without its disk only if one budget allows both', () => {
  const text = (losing: string) => `protocol Once {
    durable isMarked = false
    var hasForgotten = false
    on start { isMarked = true }
    on recover { hasForgotten = not isMarked }
    invariant Remembers { forall m in members: not m.hasForgotten }
  }
  system S {
    node r[2]
    faults F { crash 1 of r with (${losing})  crash 1 of r with (recovers: true) }
    run Once on r
    explore E under F (crashes: 2) { }
  }`;
  expect(resultOf(text('loses: all')).passed).toBe(true);
  expect(resultOf(text('loses: all, recovers: true')).passed).toBe(false);
});

test('a pass that starts with a full step cache proves nothing', () => {
  const text = `protocol Noise {
    message Z
    var a = 0
    var k = 0
    on start { send Z to self }
    on m: Z { a = a * 110 + choose(0..110)  k += 1  if k < 2 { send Z to self } }
  }
  protocol Bug {
    message W(i: Int)
    var bad = false
    on start { send W(0) to self }
    on m: W { if m.i < 4 { send W(m.i + 1) to self } else { bad = true } }
    invariant Ok { forall m in members: not m.bad }
  }
  system S {
    node n[1]
    node x
    run Noise on x
    run Bug on n
    explore E (states: 60000) { }
  }`;
  expect(resultOf(text).findings.map(({ code }) => code)).toEqual(['DS5002']);
});
