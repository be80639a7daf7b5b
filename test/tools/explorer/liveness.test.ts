import { describe, expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { numbersOf } from '../../support/tries.ts';
import { checked, exploredText, reportOf } from './kit.ts';
import { randomTalk } from './random-protocol.ts';

const system = (protocol: string, members: string, attributes = '', more = '') => `protocol P {
  ${protocol}
}
system S {
  node r[3]
  node c
  timing asynchronous
  ${more}
  run P on r
  explore Q ${attributes || '(liveness: true)'} { ${members} }
}`;

const flood = `message News()
  timer again
  var has = false
  operation Tell()
  on op: Tell { has = true  broadcast News()  reply }
  on m: News { has = true }
  eventually Some { exists m in members: m.has }
  eventually All { forall a, b in correct: a.has leads_to b.has }`;

const outcome = (text: string) => {
  const [result] = reportOf(text).results;
  return { claims: result?.explored?.claims, steps: result?.explored?.found[0]?.steps, result };
};

describe('what must happen in the end', () => {
  test('happens in every run if everything arrives', () => {
    expect(outcome(system(flood, 'call Tell() from c')).claims).toEqual([
      'No run breaks Some or All. Bounds: the listed call, no timeouts',
    ]);
  });

  test('never happens in a run that comes to rest before', () => {
    const lossy = outcome(system(flood, 'call Tell() from c', 'under Lossy (liveness: true)', 'faults Lossy { loss 10% }'));
    expect(lossy.claims).toEqual(['A run of 1 step breaks All']);
    expect(lossy.result?.findings[0]).toMatchObject({ code: 'DS5008' });
    const liar = `message Say(x: Int)
  var heard = false
  on start { if self == members.first { heard = true  broadcast Say(1) } }
  on m: Say { heard = true }
  eventually Totality { forall a, b in correct: a.heard leads_to b.heard }`;
    expect(outcome(system(liar, '')).claims).toEqual(['No run breaks Totality']);
    expect(outcome(system(liar, '', 'under Liar (liveness: true)', 'faults Liar { byzantine 1 of r }')).steps).toEqual([
      'r[0] is Byzantine',
      'Say(x: 1) from r[0] arrives at r[1]',
    ]);
  });

  test('never happens in a run that loops forever', () => {
    const ring = (done: string) => `message Token(hops: Int)
  var seen = 0
  fun next(): Node = if self == members.last then members.first else members.filter(m => m > self).first
  on start { if self == members.first { send Token(0) to next() } }
  on m: Token { seen = 1  ${done}  send Token(0) to next() }
  eventually Done { forall m in members: m.seen == 2 }
  eventually Seen { forall m in members: m.seen > 0 }`;
    const { result, steps } = outcome(system(ring(''), 'expect violated(Done)'));
    expect(result?.passed).toBe(true);
    expect(steps).toHaveLength(6);
    expect(result?.verdicts.find(({ text }) => text.includes('Done'))?.detail).toContain('the last 3 steps repeat forever');
    expect(outcome(system(ring('seen = 2'), '')).claims).toEqual(['No run breaks Done or Seen']);
  });

  test('is not decided if it takes more timeouts', () => {
    const retry = flood
      .replace('broadcast News()', 'set again after 1s')
      .replace('on m: News', 'on timeout again { broadcast News() }\n  on m: News');
    expect(outcome(system(retry, 'call Tell() from c')).claims).toContain('Not decided: All: some runs need more `timeouts`');
    expect(outcome(system(retry, 'call Tell() from c', '(liveness: true, timeouts: 1)')).claims).toEqual([
      'No run breaks Some or All. Bounds: at most 1 timeout, the listed call',
    ]);
  });

  test('is decided by one run that breaks it, though others need more timeouts', () => {
    const news = `message Tell()
  message Got()
  var knows = false
  var isDone = false
  timer retry every 50ms
  operation Publish()
  on op: Publish { knows = true  send Tell() to members.last  reply }
  on m: Tell { knows = true  reply Got() }
  on m: Got { isDone = true }
  on timeout retry { if knows and not isDone { send Tell() to members.last } }
  eventually Spread { forall a, b in correct: a.knows leads_to b.knows }`;
    const faults = 'faults Restart { crash 1 of r with (recovers: true) }';
    const text = system(news, 'call Publish() from c to r[0]', 'under Restart (liveness: true, timeouts: 1)', faults);
    const { claims, steps, result } = outcome(text.replace('r[3]', 'r[2]'));
    expect(claims).toEqual([`A run of ${steps?.length} steps breaks Spread`]);
    expect(result?.explored?.growth).toEqual([]);
  });

  test('says so if no number of timeouts may be enough', () => {
    const [result] = reportOf(`protocol Retry {
  message Data()
  message Ack()
  timer again
  var got = false
  var done = false
  on start { if self == members.first { try() } }
  on timeout again { if not done { try() } }
  on m: Data { got = true  reply Ack() }
  on m: Ack { done = true  cancel again }
  fun try() { broadcast Data()  set again after 100ms }
  eventually Arrives { forall m in members: m.got or m == members.first }
}
system S {
  node a[2]
  timing asynchronous
  faults Lossy { loss 5% }
  run Retry on a
  explore Q under Lossy (timeouts: 2, liveness: true) { }
}`).results;
    expect(result?.explored?.claims.slice(0, -1)).toEqual(['Not decided: Arrives: some runs need more `timeouts`']);
    expect(result?.explored?.growth).toEqual([
      '`again` is set again each time it fires, so raising `timeouts` may not help. Add the line `timeouts again: unlimited`, or test this in a scenario',
    ]);
  });

  test('is not put off by timers that change nothing', () => {
    const stubborn = flood
      .replace('reply }', 'set again after 1s  reply }')
      .replace('on m: News', 'on timeout again { set again after 1s }\n  on m: News');
    const lossy = outcome(system(stubborn, 'call Tell() from c', 'under Lossy (liveness: true)', 'faults Lossy { loss 10% }'));
    expect(lossy.claims).toEqual(['A run of 1 step breaks All']);
    // The scenario names nothing that arrives, and nothing does.
    expect(lossy.result?.explored?.found[0]?.scenario?.text).toContain('schedule: written');
    expect(lossy.result?.shown?.violations.map(({ property }) => property)).toEqual(['All']);
    expect(outcome(system(stubborn, 'call Tell() from c')).claims).toEqual([
      'No run breaks Some or All. Bounds: the listed call, no timeouts',
    ]);
  });

  test('has no choice of fairness in runs that end at a certain time', () => {
    const text = system(flood, 'fairness none', '(liveness: true, duration: 1s)');
    expect(checked(text).findings.filter(({ code }) => code === 'DS1090')).toHaveLength(1);
  });

  test('is asked of those who are up, once the last fault is over', () => {
    const all = flood.replace(/ {2}eventually Some.*\n/, '');
    const under = (faults: string, protocol = all) =>
      outcome(system(protocol, 'call Tell() from c', 'under F (liveness: true, timeouts: 1)', `faults F { ${faults} }`));
    // The sender crashes in the middle of its broadcast.
    const crash = under('crash 1 of r');
    expect(crash.claims).toEqual(['A run of 3 steps breaks All']);
    expect(crash.result?.explored?.found[0]?.scenario?.text).toContain('schedule: written');
    expect(crash.result?.shown?.violations.map(({ property }) => property)).toEqual(['All']);
    const relayed = all.replace('{ has = true }\n', '{ if not has { has = true  broadcast News() } }\n');
    expect(under('crash 1 of r', relayed).claims).toEqual([
      'No run breaks All. Bounds: at most 1 crash, at most 1 timeout, the listed call',
    ]);
    // What was lost in a partition nobody sends again.
    expect(under('partition with (for: 1s)', relayed).claims).toEqual(['A run of 3 steps breaks All']);
  });

  test.for(numbersOf(200))('leaving out dead messages changes nothing: %i', (seed, { skip }) => {
    const random = new Random(seed, 'liveness');
    const text = `${randomTalk(random, random.nextInt(2) > 0)}
system S {
  node r[${2 + random.nextInt(2)}]
  node c
  faults F { loss ${random.nextInt(3) === 0 ? 1 : 0}% }
  run Talk on r
  explore Q under F (liveness: true, timeouts: ${random.nextInt(2)}, states: 20000) {
    call Do(x: 1) from c to r[0]
    ${['One', 'Two', 'Some', 'Told', 'All'].map((name) => `expect violated(${name})`).join('\n    ')}
  }
}`;
    const [plain, reduced] = [Number.POSITIVE_INFINITY, 0].map((maxUnreducedStates) => {
      const { explored } = exploredText(text, { maxUnreducedStates: maxUnreducedStates });
      const broken = explored.found.map(({ property }) => explored.properties[property]?.text).sort();
      return { ending: explored.ending, broken, undecided: explored.undecided.map((reason) => reason !== undefined) };
    });
    skip(plain?.ending === 'states', 'The search stopped at its state limit.');
    expect(reduced).toEqual(plain);
  });
});
