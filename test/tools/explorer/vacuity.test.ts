/** What the result of an exploration says that it left out. */
import { describe, expect, test } from 'vitest';
import { notCheckedIn, resultOfVerdict } from '../../../src/execution/simulator/verdicts/not-checked.ts';
import { resultOf } from '../../../src/tools/explorer/output/result.ts';
import { exploredText, reportOf } from './kit.ts';

const outcome = (text: string) => reportOf(text).results[0]!;
const notChecked = (text: string) => outcome(text).explored?.notChecked.map(({ text }) => text);

const system = (protocol: string, exploration: string, more = '') => `protocol P {
${protocol}
}
specification Cell { var held = 0  operation Get(): Int { reply 42 } }
system S {
  node r[2]
  node c
  timing synchronous(delay: 10ms)
  ${more}
  run P on r
  explore Q ${exploration}
}`;

const calm = 'var heard = false  invariant Calm { forall m in members: not m.heard }';
const echo = `${calm}  message Say(yes: Bool)  on start { broadcast Say(false) }  on m: Say { heard = m.yes }`;

test('an exploration that leaves nothing out has nothing to add', () => {
  expect(outcome(system(echo, 'under F { }', 'faults F { crash 1 of r }')).explored).toMatchObject({ isProof: true, notChecked: [] });
});

describe('calls', () => {
  const elected = `${calm}
  var leads = false
  timer election
  operation Get(): Int
  on start { set election after 50ms }
  on timeout election { leads = true }
  on op: Get { if leads { reply 42 } }`;
  const asking = '{ call Get() from c  expect linearizable(Cell) }';

  test.each(['', '(duration: 20ms, step: 10ms)'])('a criterion is not proved if no call is answered %s', (limits) => {
    const result = outcome(system(elected, `${limits} ${asking}`));
    const { explored, verdicts, passed } = result;
    expect(explored?.notChecked.map(({ text }) => text)).toEqual([
      '`linearizable(Cell)`, because no call is answered in any run',
      'the result of `Get`, because no run answers that call',
      'a handler of `P` that never ran: `on timeout election`',
    ]);
    expect(explored?.claims).toEqual([expect.stringMatching(/^No run breaks Calm\. Bounds: /)]);
    expect({ passed, isProof: explored?.isProof }).toEqual({ passed: true, isProof: false });
    expect(verdicts.map((verdict) => resultOfVerdict(verdict, result))).toEqual(['holds', 'not-checked']);
    expect(notCheckedIn(result)).toEqual(explored?.notChecked.map(({ text }) => text));
  });

  test('one run with an answer is enough', () => {
    expect(outcome(system(elected, `(timeouts: 1) ${asking}`)).explored).toMatchObject({ isProof: true, notChecked: [] });
  });

  test('a criterion needs a call', () => {
    const { results } = reportOf(system(elected, `${asking}  explore NoCalls (timeouts: 1) { expect linearizable(Cell) }`));
    expect(results[1]?.explored?.notChecked.map(({ text }) => text)).toEqual([
      '`linearizable(Cell)`, because the exploration calls no operation of `Cell`',
      'a handler of `P` that never ran: `on Get`',
    ]);
  });

  test('a refusal is no result', () => {
    expect(notChecked(system('operation Get(): Int?  on op: Get { reply none }', asking))).toEqual([
      '`linearizable(Cell)`, because every answer is a refusal (`none`)',
    ]);
  });

  test('the call without an answer is named among those with one', () => {
    const first = `${calm}  operation Get(): Int  on op: Get { if self == members.first { reply 42 } }`;
    expect(notChecked(system(first, '{ call Get() from c to r[0]  call Get() from c to r[1]  expect linearizable(Cell) }'))).toEqual([
      'the result of `Get` (call 2, from `c`), because no run answers that call',
    ]);
  });

  test('a search that was cut short says nothing about what never happens', () => {
    expect(outcome(system(elected, `(timeouts: 1, states: 2) ${asking}`)).explored).toMatchObject({ ending: 'states', notChecked: [] });
  });
});

describe('handlers', () => {
  test('`on recover` runs only if a node comes back', () => {
    const text = (crash: string) => system(`${echo}  on recover { heard = false }`, 'under F { }', `faults F { ${crash} }`);
    expect(notChecked(text('crash 1 of r'))).toEqual(['a handler of `P` that never ran: `on recover`']);
    expect(notChecked(text('crash 1 of r with (recovers: true)'))).toEqual([]);
  });

  test('each role has its own', () => {
    const text = `protocol P {
  message Ping
  role front { var heard = false  on start { send Ping to back }  on m: Ping { heard = true } }
  role back { on m: Ping { } }
  invariant Calm { forall f in front: not f.heard }
}
system S { node a  node b  run P on front: a, back: b  explore Q { } }`;
    expect(notChecked(text)).toEqual(['a handler of `P` that never ran: `on Ping` in `front`']);
  });

  test('calls, answers and events between the protocols of a node count', () => {
    const text = `protocol Low {
  event Done()
  event Failed()
  operation Work(): Int
  on op: Work { emit Done()  reply 1 }
}
protocol P {
  uses low: Low
  ${calm}
  on start { call low.Work() }
  on r: low.Work { }
  on e: low.Done { }
  on e: low.Failed { heard = true }
}
system S { node r  run Low on r  run P on r  explore Q { } }`;
    expect(notChecked(text)).toEqual(['a handler of `P` that never ran: `on low.Failed`']);
  });

  test('a message that a reduction drops has still been handled', () => {
    const chain = `${calm}
  message Step(n: Int)
  message Last
  message Never
  on start { send Step(0) to self }
  on m: Step { if m.n < 5 { send Step(m.n + 1) to self } else { broadcast Last } }
  on m: Last { }
  on m: Never { heard = true }`;
    for (const maxUnreducedStates of [3, 10_000]) {
      const { system: made, exploration, explored } = exploredText(system(chain, '{ }'), { maxUnreducedStates });
      expect(resultOf(made, exploration, explored).explored?.notChecked.map(({ text }) => text)).toEqual([
        'a handler of `P` that never ran: `on Never`',
      ]);
    }
  });
});

describe('properties and time', () => {
  const idle = `${calm}
  always Heard after 1s { members.any(m => m.heard) }
  eventually Ends within 1s { members.all(m => not m.heard) }`;
  const late = '`Heard`, because it needs a `duration` of at least 1s';

  test.each([
    ['', '`Ends`, because `eventually` needs `liveness: true`'],
    ['(duration: 20ms)', '`Ends`, because `eventually` needs `liveness: true`'],
    ['(liveness: true)', 'the `within` of `Ends`, because `liveness` ignores time without a `duration`'],
  ])('skipped properties are named %s', (limits, sentence) => {
    expect(notChecked(system(idle, `${limits} { }`))).toEqual([late, sentence]);
  });

  test('the latest time is named if it is before the end', () => {
    const protocol = `${calm}  always Heard after 95ms { members.any(m => m.heard) }`;
    expect(notChecked(system(protocol, '(duration: 100ms, step: 30ms) { }'))).toEqual([
      '`Heard`, because it applies from 95ms on, and no run gets that far',
      'the time after 90ms, because no run gets closer to the `duration` of 100ms',
    ]);
  });

  test('a protocol without properties proves none', () => {
    expect(outcome(system('var n = 0  on start { n = 1 }', '{ }')).explored).toMatchObject({
      claims: ['No run ends in an error, but no property was checked'],
      notChecked: [{ gap: { name: 'no-property' } }],
    });
    expect(outcome(system('var n = 0  on start { assert n == 0  n = 1 }', '{ }')).explored).toMatchObject({
      claims: ['No run fails an `assert` or ends in an error'],
      notChecked: [],
    });
  });

  test('the search for loops has no limit of its own', () => {
    const counting = `message Step
  var count = 0
  on start { send Step to self }
  on m: Step { count += 1  if count < 450 { send Step to self } }
  eventually Done { forall m in members: m.count == 450 }`;
    expect(notChecked(system(counting, '(liveness: true) { }'))).toEqual([]);
  });

  test('a run that was found says if it is faster than its links', () => {
    const early = `${calm}
  message Hello
  timer soon
  var waited = false
  timer begin
  on start { set begin after 2ms  set soon after 6500us }
  on timeout begin { if now > 1ms { broadcast Hello } }
  on timeout soon { waited = true }
  on m: Hello { heard = not waited }`;
    const limits = '(duration: 10ms) { }';
    expect(notChecked(system(early, limits, 'channel r -- r with (latency: uniform(5ms, 6ms))'))).toEqual([
      expect.stringMatching(/a message arrive 500(us|µs) sooner than its link allows/),
    ]);
    expect(notChecked(system(early, limits))).toEqual([]);
  });
});

describe('faults', () => {
  const models = 'faults Wrong { byzantine 1 of c  crash 1 of c }  faults Down { crash 1 of r }';

  test.each([
    [
      'under Wrong',
      [
        'the `byzantine` faults of `Wrong`, because they affect no node that runs a protocol, only `c`',
        'the `crash` faults of `Wrong`, because they affect no node that runs a protocol, only `c`',
      ],
    ],
    ['', ['any fault, because the exploration runs without faults; add `under Wrong` or `under Down`']],
    ['under Down (crashes: 0)', ['the `crash` faults of `Down`, because of `crashes: 0`']],
  ])('those that were never injected are named: %s', (head, sentences) => {
    expect(notChecked(system(echo, `${head} { }`, models))).toEqual(sentences);
  });
});

describe('lies with records', () => {
  const guard = (fields: string, stops: string) =>
    system(
      `${calm}  enum Level { Low, High }  record Reason(${fields})  message Abort(reason: Reason)  on m: Abort { heard = ${stops} }`,
      'under F { }',
      'faults F { byzantine 1 of r }',
    );

  test('a small record is tried in full', () => {
    const fields = 'urgent: Bool, level: Level?, by: Node';
    const { passed, explored } = outcome(guard(fields, 'm.reason.urgent and m.reason.level == Level.High and m.reason.by == self'));
    expect(passed).toBe(false);
    expect(explored?.found[0]?.scenario?.adversaries).toContain('Reason(urgent: true, level: Level.High');
    expect(outcome(guard(fields, 'false')).explored).toMatchObject({
      isProof: false,
      notChecked: [{ gap: { name: 'untried-messages', subjects: ['Abort'] }, text: expect.stringContaining('outside the protocol') }],
    });
  });

  test('a message that was never made up is named', () => {
    expect(outcome(guard('code: Int', 'true')).explored).toMatchObject({
      isProof: false,
      notChecked: [
        'a handler of `P` that never ran: `on Abort`',
        'any `Abort` from a Byzantine node, because no honest node sends a value that it could use for `reason`',
      ].map((text) => ({ text })),
    });
  });

  test('a message with only some of its values is named', () => {
    const text = system(`${calm}  message Count(n: Int)  on m: Count { heard = m.n > 9 }`, 'under F { }', 'faults F { byzantine 1 of r }');
    expect(notChecked(text)).toEqual([
      'other values that a Byzantine node could put into `Count`; in `Int` fields, dsys tried only 1, and no negative number',
    ]);
  });

  test.each([
    ['0, 1, 5', '0 to 1 and 5 to 6, and no negative number'],
    ['-2', '-2 and 1'],
  ])('the integers that were tried are listed if honest nodes send %s', (sent, tried) => {
    const body = `message Count(n: Int?)  var low = false  on start { for each in [${sent}] { send Count(each) to members.first } }
      on m: Count { low = m.n.or(0) < -2 }  invariant NeverLow { forall a in members: not a.low }`;
    const [sentence = ''] = notChecked(system(body, 'under F { }', 'faults F { byzantine 1 of r }')) ?? [];
    expect(sentence).toBe(`other values that a Byzantine node could put into \`Count\`; in \`Int\` fields, dsys tried only ${tried}`);
  });
});

describe('messages', () => {
  test('the initial states can use up the limit', () => {
    const drawn = `${calm}  var id = 0  on start { id = random(0..9) }`;
    expect(outcome(system(drawn, '(states: 20) { }')).explored?.claims).toEqual([
      'Not proved: the initial states already exceed the `states` limit, so no run was explored',
    ]);
  });

  test('an error in an invariant names the nodes and the other variables', () => {
    const reading = `var log: List<Int> = []
  message Add
  on start { if self == members.first { send Add to self } }
  on m: Add { log += 1 }
  invariant Same { forall a, b in members: forall i in 0..a.log.size - 1: a.log[i] == b.log[i] }`;
    expect(outcome(system(reading, '{ }')).findings[0]?.message).toContain(
      'index 0 is outside an empty list, with a = r[0], b = r[1], i = 0',
    );
  });
});

describe('faults that a budget allows in a scenario', () => {
  const under = (faults: string, attributes: string, nodes = 2) =>
    notChecked(
      `${system(calm, `under F (${attributes}) { }`, `faults F { ${faults} }`).replace('r[2]', `r[${nodes}]`)}
adversary Mute for P { on start { } }`,
    );

  test('partitions with more than two sides are named where delays do not cover them', () => {
    const sides = ['partitions with three or more sides, because an exploration splits the network only in two'];
    expect(under('partition', 'duration: 10ms, step: 10ms', 3)).toEqual(sides);
    expect(under('partition', 'liveness: true', 3)).toEqual(sides);
    expect(under('partition', 'timeouts: 0', 3)).toEqual([]);
    expect(under('partition', 'liveness: true', 2)).toEqual([]);
  });

  test.for(['adversary: written', 'liveness: true', 'duration: 10ms, step: 10ms'])(
    'a Byzantine budget is not spent on crashes: %s',
    (attributes) => {
      expect(under('byzantine 1 of r', attributes)).toContain(
        'runs in which a Byzantine node of `F` crashes instead; also explore under a fault model with `crash`, and then add `accept unchecked`',
      );
    },
  );
});

describe('an error in a liveness property', () => {
  const live = (property: string, expectation = '') =>
    system(
      `var log: List<Int> = []  message Add  on start { broadcast Add }  on m: Add { log += 1 }  eventually First { ${property} }`,
      `(liveness: true) { ${expectation} }`,
    );
  const error = '`First` in states where its condition ends in an error, which counts as false: index 0 is outside an empty list';

  test('is named whether an `eventually` holds, breaks or is expected to break', () => {
    const first = (value: number) => `forall m in members: m.log[0] == ${value}`;
    expect(outcome(live(first(1)))).toMatchObject({
      passed: true,
      explored: { notChecked: [{ gap: { name: 'condition-error' }, text: error }] },
    });
    expect(outcome(live(first(2)))).toMatchObject({
      passed: false,
      explored: { notChecked: [{ gap: { name: 'condition-error' }, text: error }] },
    });
    expect(notChecked(live(first(2), 'expect violated(First)'))).toEqual([error]);
    expect(notChecked(live('forall m in members: m.log.size > 0 and m.log[0] == 1'))).toEqual([]);
  });

  test.for(['m.log[0] == 1 leads_to true', 'true leads_to m.log[0] == 1'])('stops the exploration of `%s`', (response) => {
    expect(reportOf(live(`forall m in members: ${response}`)).findings).toMatchObject([
      { code: 'DS1090', message: "`Q` can't be explored: `First` ends in an error: index 0 is outside an empty list" },
    ]);
  });
});

describe('a `leads_to` whose left side never holds', () => {
  const reason = 'its left side never holds in any explored run';
  const responding = (left: string, exploration: string) =>
    outcome(system(`${echo}  eventually Served { forall m in members: ${left} leads_to not m.heard }`, exploration));

  test.for([
    '(liveness: true) { }',
    '(liveness: true, duration: 20ms) { }',
    '(liveness: true) { expect reachable(exists m in members: not m.heard) }',
  ])('is not checked: %s', (exploration) => {
    const result = responding('m.heard', exploration);
    expect(result).toMatchObject({
      passed: true,
      explored: {
        isProof: false,
        notChecked: [{ gap: { name: 'vacuous-property', subjects: ['Served'] }, text: `\`Served\`, because ${reason}` }],
      },
    });
    expect(result.explored?.claims.join()).not.toContain('Served');
    // An obligation that is fulfilled at once still counts.
    expect(responding('not m.heard', exploration).explored).toMatchObject({ isProof: true, notChecked: [] });
  });
});

test('a pass assumes that no message arrives twice only if the protocol counts messages', () => {
  const counting = `${calm}  var acks = 0  message Ack  message Done  on start { broadcast Ack }
    on m: Ack { acks += 1  if acks == n { broadcast Done } }  on m: Done { }`;
  const assumed = (protocol: string, faults: string) =>
    outcome(system(protocol, 'under F { }', `faults F { ${faults} }`)).explored?.assumed;
  const once = 'no message arrives twice (see DS4027)';
  expect(assumed(counting, 'crash 1 of r')).toContain(once);
  expect(assumed(counting, 'duplicate 1%')).not.toContain(once);
  expect(assumed(echo, 'crash 1 of r')).not.toContain(once);
});

test('an untriggered `leads_to` of the library is listed only if the exploration answers no expectation', () => {
  const listed = (body: string) =>
    notChecked(`import Paxos from "dsys/consensus/paxos"
system S { node r[3]  run Paxos on r  explore Q (liveness: true, timeouts: 0) { ${body} } }`)?.join();
  expect(listed('')).toContain('its left side never holds');
  expect(listed('expect reachable(forall m in members: m.chosen == none)')).not.toContain('its left side never holds');
});
