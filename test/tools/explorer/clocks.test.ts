import { describe, expect, test } from 'vitest';
import { unsupportedFeatures } from '../../../src/tools/explorer/environment/unsupported.ts';
import { stepChanges } from '../../../src/tools/explorer/search/step-semantics.ts';
import { checkedFile } from '../../support/library.ts';
import { numbersOf } from '../../support/tries.ts';
import { clockFaultRuns } from './clock-fault-runs.ts';
import { checked, reportOf } from './kit.ts';

const resultOf = (text: string) => reportOf(text).results[0]!;
const brokenIn = (text: string) => resultOf(text).explored?.found.map(({ what, scenario }) => (scenario ? what : `${what}, not repeated`));

describe('`has_clock`', () => {
  const timed = (read: string, options = '') => `protocol P {
  var is_late = false
  timer look
  on start { set look after 20ms }
  on timeout look { is_late = ${read} }
  invariant Early { members.all(m => not m.is_late) }
}
system S {
  node r
  run P on r
  explore Q ${options} { }
}`;
  const countRefusals = (text: string) => {
    const system = checkedFile('clock.dsys', text).systems[0]!.system!;
    return unsupportedFeatures(system, system.explorations[0]!).length;
  };

  test.each(['has_clock and now > 0s', 'if has_clock then monotonic > 0s else false'])('lets `%s` do without a duration', (read) => {
    expect(brokenIn(timed(read))).toEqual([]);
    expect(brokenIn(timed(read, '(duration: 40ms)'))).toEqual(['Early']);
  });

  test.each(['has_clock or now > 0s', 'now > 0s and has_clock', 'if has_clock then true else now > 0s'])("doesn't guard `%s`", (read) => {
    expect(countRefusals(timed(read))).toBe(1);
  });

  test.each(['Qbft', 'Jolteon', 'Minimmit'])('keeps %s free of the need for one', (name) => {
    const imported = `import ${name} from "dsys/consensus/${name.toLowerCase()}"`;
    expect(countRefusals(`${imported}\nsystem S {\nnode r[6]\nrun ${name} on r\nexplore Q { }\n}`)).toBe(0);
  });
});

describe('wrong clocks', () => {
  /** The first node stops after `holds`, and the second one takes over once its `clock` has passed 100ms. */
  const handover = (holds: string, clock: string, nodes: string, budget = 'crash 0 of r') => `protocol Handover {
  var active = false
  timer stop
  timer look
  on start { if self == members.first { active = true  set stop after ${holds} } else { set look after 20ms } }
  on timeout stop { active = false }
  on timeout look { if ${clock} >= 100ms { active = true } else { set look after 20ms } }
  invariant One { members.count(m => m.active) <= 1 }
}
system S {
  node r[2] ${nodes}
  faults F { ${budget} }
  run Handover on r
  explore Q under F (duration: 140ms, step: 70ms) { }
}`;
  const skew = 'skew 1 of r with (offset: 20ms)';

  test('drift breaks a margin of less than 2d / (1 + d)', () => {
    expect(brokenIn(handover('82ms', 'now', '(drift: 10%)'))).toEqual(['One']);
    expect(resultOf(handover('81ms', 'now', '(drift: 10%)')).explored).toMatchObject({
      claims: ['No run breaks One. Bounds: the first 140ms in time steps of 70ms, clock rates of 90%, 100% or 110%'],
      assumed: expect.arrayContaining([expect.stringContaining('each clock runs at a constant rate')]),
    });
  });

  test('skew changes `now`, but neither `monotonic` nor timers', () => {
    expect(brokenIn(handover('81ms', 'now', '', skew))).toEqual(['One']);
    expect(brokenIn(handover('99ms', 'monotonic + now - now', '', skew))).toEqual([]);
    expect(resultOf(handover('79ms', 'now', '', skew)).explored?.claims).toEqual([
      'No run breaks One. Bounds: the first 140ms in time steps of 70ms, clock jumps of ±20ms',
    ]);
  });

  test.each([
    [1, []],
    [2, ['Close']],
  ])('only %i can be wrong at the start if the budget says so', (count, broken) => {
    const text = `protocol Stamps {
  var began = 0ms
  on start { began = now }
  invariant Close { forall a, b in members: a.began - b.began <= 20ms }
}
system S {
  node r[2]
  faults F { skew ${count} of r with (offset: 20ms) }
  run Stamps on r
  explore Q under F (duration: 10ms, step: 10ms) { }
}`;
    expect(brokenIn(text)).toEqual(broken);
  });
});

describe('minimum latencies', () => {
  const early = (network: string, timer: string, faults = '', to = 'members.last') => `protocol Early {
  message Hello
  timer soon
  var waited = false
  var early = false
  on start { if self == members.first { send Hello to ${to} }  set soon after ${timer} }
  on timeout soon { waited = true }
  on m: Hello { early = not waited }
  invariant NotEarly { forall m in members: not m.early }
}
system S {
  node r[3]
  ${network}
  timing synchronous(delay: 60ms)
  faults F { ${faults || 'crash 0 of r'} }
  run Early on r
  explore Q under F (duration: 100ms) { }
}`;
  const all = (latency: string) => `channel r -- r with (latency: ${latency})`;
  const line = 'link r[0] -- r[1] with (latency: 12ms)  link r[1] -- r[2] with (latency: 13ms)';

  test.each([
    ['a link', all('uniform(52ms, 60ms)'), 52],
    ['a link that is cut at the `delay`', all('80ms'), 60],
    ['a relay', line, 25],
    ['a direct link', `${line}  link r[0] -- r[2] with (latency: 40ms)`, 40],
  ])('of %s', (_, network, least) => {
    expect(brokenIn(early(network, `${least - 1}ms`))).toEqual([]);
    expect(brokenIn(early(network, `${least + 1}ms`))).toEqual(['NotEarly']);
  });

  test.each([
    ['a distribution without a minimum', early(all('normal(50ms, 1ms)'), '1ms')],
    ['a message to its own sender', early(all('50ms'), '1ms', '', 'self')],
    ['a detour around a partition', early(`${line}  link r[0] -- r[2] with (latency: 40ms)`, '26ms', 'partition')],
  ])('are no obstacle to %s', (_, text) => {
    expect(brokenIn(text)).toEqual(['NotEarly']);
  });

  test('keep a run whose call comes between two steps', () => {
    const text = `protocol Window {
  message Hello
  timer opens
  timer closes
  var open = false
  var hit = false
  operation Go()
  on start { set opens after 52ms  set closes after 55ms }
  on timeout opens { open = true }
  on timeout closes { open = false }
  on op: Go { broadcast Hello  reply }
  on m: Hello { hit = open }
  invariant Missed { forall m in members: not m.hit }
}
system S {
  node r[2]
  node c
  channel r -- r with (latency: 30ms)
  timing synchronous(delay: 30ms)
  run Window on r
  explore Q (duration: 100ms, step: 10ms) { call Go() from c to r[0] }
}`;
    expect(brokenIn(text)).toEqual(['Missed']);
  });
});

describe('liveness with a clock', () => {
  /** The news is sent at 15ms and takes up to 10ms. */
  const news = (within: string, duration: string, { faults = 'crash 0 of r', gst = '0s', again = '', body = '' } = {}) => `protocol News {
  message Tell
  timer publish
  var knows = false
  on start { if self == members.first { set publish after 15ms } }
  on timeout publish { knows = true  broadcast Tell  ${again} }
  on m: Tell { knows = true }
  eventually Spread ${within} { forall m in correct: m.knows }
}
system S {
  node r[2]
  node c
  timing partially_synchronous(delay: 10ms, gst: ${gst})
  faults F { ${faults} }
  run News on r
  explore Q under F (duration: ${duration}, step: 10ms, liveness: true) { ${body} }
}`;
  const outcomeOf = (text: string): string => {
    const { passed, stopped, explored } = resultOf(text);
    return passed ? 'holds' : stopped === 'limit' ? 'not decided' : explored?.found[0]?.scenario ? 'breaks' : 'not repeated';
  };
  const again = 'set publish after 15ms';

  test.each([
    ['a deadline that is just met', news('within 25ms', '40ms'), 'holds'],
    ['one that is just missed', news('within 24ms', '40ms'), 'breaks'],
    ['one at the very end', news('within 24ms', '24ms'), 'breaks'],
    ['one after the end', news('within 24ms', '23ms'), 'not decided'],
    ['one after the end that all runs meet early', news('within 1s', '40ms'), 'holds'],
    ['one that counts from GST', news('within 10ms', '60ms', { gst: '17ms' }), 'holds'],
    ['one that is missed after GST', news('within 9ms', '60ms', { gst: '17ms' }), 'breaks'],
    ['a GST after the end', news('within 9ms', '60ms', { gst: '1s' }), 'not decided'],
    ['no deadline', news('', '40ms'), 'holds'],
    ['no deadline, and a timer after the end', news('', '10ms'), 'not decided'],
    ['no deadline, and a lost message', news('', '40ms', { faults: 'loss 1%' }), 'breaks'],
    ['no deadline, and lost messages that are sent again', news('', '40ms', { faults: 'loss 1%', again }), 'not decided'],
    ['a partition that loses the only message', news('within 25ms', '70ms', { faults: 'partition with (for: 30ms)' }), 'breaks'],
    ['a deadline that counts from the heal', news('within 25ms', '70ms', { faults: 'partition with (for: 30ms)', again }), 'holds'],
  ])('%s', (_, text, outcome) => {
    expect(outcomeOf(text)).toBe(outcome);
  });

  test('a pass lists the deadlines that fall after the end', () => {
    const { explored } = resultOf(news('within 25ms', '50ms', { faults: 'partition with (for: 30ms)', again }));
    expect(explored?.notChecked.map(({ text }) => text)).toContain('deadlines of `Spread` after 50ms, because the runs end there');
  });

  test('is refused for a client that retries', () => {
    const text = news('', '40ms', { body: 'call Ask() from c with (timeout: 5ms, retries: 1)' }).replace(
      'var knows',
      'operation Ask()  on op: Ask { reply }  var knows',
    );
    expect(checked(text).findings.map(({ code }) => code)).toContain('DS1090');
  });
});

test.for(numbersOf(100))(
  'an exploration finds what a simulation finds with wrong clocks, slow links and deadlines: %i',
  (seed, { skip }) => {
    const { ending, missed, unrepeated, text } = clockFaultRuns(seed);
    expect(unrepeated, text).toEqual([]);
    skip(ending === 'states', 'The search stopped at its state limit.');
    expect(missed, text).toEqual([]);
  },
);

describe('a lease that ends between two stops of the clock', () => {
  const lease = (expiry: string, guard: string, nodes = '', budget = 'crash 0 of s') => `protocol Lease {
  message Grant()
  var holds = false
  role old {
    timer expire
    on start { holds = true  set expire after ${expiry} }
    on timeout expire { holds = false }
  }
  role master {
    operation Ask()
    on op: Ask { if ${guard} { send Grant() to next }  reply }
  }
  role next { on m: Grant { holds = true } }
  invariant One { members.count(m => m.holds) <= 1 }
}
system S {
  node s[3] ${nodes}
  node u
  timing synchronous(delay: 10ms)
  faults F { ${budget} }
  run Lease on old: s[0], master: s[1], next: s[2]
  explore Q under F (duration: 200ms) { call Ask() from u to s[1] }
}`;

  test.each(['100.01ms', '104ms', '105ms'])('a message overtakes the expiry at %s', (expiry) => {
    expect(brokenIn(lease(expiry, 'now > 100ms'))).toEqual(['One']);
  });

  test('drift or a pause can cause the overlap', () => {
    expect(brokenIn(lease('85ms', 'now >= 100ms', '(drift: 10%)'))).toEqual(['One']);
    expect(brokenIn(lease('81ms', 'now >= 100ms', '(drift: 10%)'))).toEqual([]);
    expect(brokenIn(lease('100ms', 'now > 100ms', '', 'pause 1 of s[0] with (for: 4ms)'))).toEqual(['One']);
  });

  test('a grant at the moment of the expiry is safe, and the pass says what it can miss', () => {
    expect(resultOf(lease('104ms', 'now >= 104ms')).explored).toMatchObject({
      found: [],
      assumed: expect.arrayContaining([expect.stringMatching(/multiples of 10ms, halfway between them.*window under 5ms can be missed/)]),
    });
  });

  test('older saves are refused only if the protocol reads the clock', () => {
    const { affects } = stepChanges.find(({ reason }) => reason.includes('just before a timer'))!;
    const systems = ['now > 100ms', 'true'].map((guard) => checkedFile('lease.dsys', lease('104ms', guard)).systems[0]!.system!);
    expect(systems.map((system) => affects?.(system, system.explorations[0]!))).toEqual([true, false]);
  });

  test.each([
    ['then', 'in the given order'],
    ['', 'in any order that `then` allows'],
  ])('the bounds say whether all calls are ordered: "%s"', (then, order) => {
    const text = lease('100ms', 'now > 100ms').replace(/call Ask.*\]/, `$&  ${then} $&  then $&`);
    expect(resultOf(text).explored?.claims[0]).toContain(`the 3 listed calls ${order}`);
  });
});
