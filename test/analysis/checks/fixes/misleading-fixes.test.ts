import { describe, expect, test } from 'vitest';
import { applied, checked } from './fixing.ts';

const errors = (text: string, options?: Parameters<typeof checked>[1]) =>
  checked(text, options).findings.filter(({ severity }) => severity === 'error');
const titles = (text: string, options?: Parameters<typeof checked>[1]) =>
  errors(text, options).map(({ fixes = [] }) => fixes.map(({ title }) => title));

/** The title of the first fix of the first error, which must leave no error. */
function firstFix(text: string): string {
  const fix = errors(text)[0]!.fixes![0]!;
  expect(errors(applied(text, fix))).toEqual([]);
  return fix.title;
}

const vote = `protocol Vote { quorum Most = majority(members)  requires safety intersect(Most)  requires liveness available(Most) }\n`;
const chain = `protocol Chain {
  quorum Polka = weighted(members, floor(2 * weight(members) / 3) + 1)
  requires safety intersect(Polka)
  requires liveness available(Polka)
}\n`;

describe('no fix lowers a goal', () => {
  test.each([
    ['an availability', 'goal: Real', 'availability(majority(members)) >= goal', '99.99999%'],
    ['a number of failures', 'goal: Int', 'resilience(majority(members)) >= goal', '2'],
    ['a latency', 'goal: Duration', 'quorum_latency(majority(members)) <= goal', '1ms'],
    ['a goal behind a constant', 'goal: Int', 'resilience(majority(members)) >= goal', 'wanted'],
    ['a marked one', '\n/** Goal: the number of copies. */\ngoal: Int', 'n >= goal', '4'],
  ])('%s', (_, parameter, condition, value) => {
    const offered = titles(`protocol Slo(${parameter}) { requires liveness ${condition} }
      system S { const wanted = 2  node db[3] (mtbf: 90d, mttr: 1h)  run Slo(goal: ${value}) on db }`);
    expect(offered).toHaveLength(1);
    expect(offered[0]!.filter((title) => /goal|wanted/.test(title))).toEqual([]);
  });

  test('a switch that no handler reads only waives the requirement', () => {
    const text = (handler: string) => `protocol P(lossy: Bool = false) {
        requires safety lossy or crashed == 0
        operation Ask(): Bool
        on op: Ask { reply ${handler} }
      }
      system S { node db[2]  faults F { crash 1 of db }  run P on db }`;
    expect(titles(text('true'))).toEqual([[]]);
    expect(titles(text('lossy'))).toEqual([['Set `lossy` to true']]);
  });
});

describe('no fix shrinks a fault model', () => {
  test('by letting a partition heal', () => {
    const text = `${vote}system S { node db[4]  faults F { partition }  run Vote on db }`;
    expect(titles(text)).toEqual([['Raise `db` from 4 to 5 nodes']]);
  });

  test('through a constant', () => {
    expect(titles(`${vote}system S { const f = 2  node db[3]  faults F { crash f of db }  run Vote on db }`)).toEqual([
      ['Raise `db` from 3 to 5 nodes'],
    ]);
  });

  test('by replacing asynchronous timing', () => {
    expect(titles('protocol P { requires liveness delay < 1s }  system S { node db[3]  timing asynchronous  run P on db }')).toEqual([[]]);
  });

  test('by adding honest nodes to a Byzantine group: its share is reduced instead', () => {
    const text = `${chain}system S {
      node whale[4] (stake: 10)
      node rest[6] (stake: 10)
      faults F { byzantine 4 of whale }
      run Chain on whale + rest
    }`;
    expect(firstFix(text)).toBe(
      'Reduce the share of `whale` from 40% to 32% of the stake, at the cost of tolerating 2 crashes instead of 3',
    );
    expect(
      titles(text)
        .flat()
        .filter((title) => title.startsWith('Raise `whale`')),
    ).toEqual([]);
  });
});

describe('no fix trades safety for liveness', () => {
  test.each([
    ['byzantine 5', 'Raise `guardian` from 9 to 11 nodes, and set `k` to 6'],
    ['crash 5', 'Raise `guardian` from 9 to 10 nodes'],
  ])('the threshold of a bridge is never lowered under %s', (budget, fix) => {
    const offered = titles(`import Bridge from "dsys/transaction/bridge"
      system S {
        node guardian[9]  node source  node target
        faults F { ${budget} of guardian }
        run Bridge(k: 5) on guardian: guardian, source: source, target: target
      }`).flat();
    expect(offered).toContain(fix);
    expect(offered.filter((title) => /`k` to [0-4]\b/.test(title))).toEqual([]);
  });

  test('requiring two of three copies comes last, and names its risk', () => {
    const [finding] = errors(`protocol Copy(acks: Int) { quorum Acks = atleast(acks, members)  requires liveness available(Acks) }
      system S { node db[3]  faults F { crash 1 of db }  run Copy(acks: 3) on db }`);
    expect(finding!.fixes!.map(({ title, preferred }) => [title, preferred])).toEqual([
      ['Raise `db` from 3 to 4 nodes', true],
      ['Set `acks` to 2, at the cost of a higher risk of losing data (a quorum is 2 nodes instead of 3)', undefined],
    ]);
  });

  test('an author can state prices and risks', () => {
    const text = (condition: string) => `protocol P(
        /** How many blocks. Lowering it risks double spending. Price: slower payments. */
        blocks: Int = 3,
      ) { requires liveness ${condition} }
      system S { node db  run P on db }`;
    expect(titles(text('blocks > 3'))).toEqual([['Set `blocks` to 4, at the cost of slower payments']]);
    expect(titles(text('blocks < 3'))).toEqual([['Set `blocks` to 2, at the cost of a higher risk of double spending']]);
  });
});

describe('moving one node comes first', () => {
  test.each([
    ['h1, h2, h3', 'h1, h2, h3', 'Move `tie` from `h1` to `h3`'],
    ['h1, h2, h3', 'h1, h2', 'Move `tie` from `h1` to `h3`, and let that zone fail in `F` too'],
    ['h1, h2', 'h1, h2', 'Add zone `h3` and move `tie` there'],
  ])('a tie-breaker with zones %s, of which %s fail', (zones, failing, title) => {
    const text = `${vote}system S {
      zone ${zones}
      node db[2] in [h1, h2]
      node tie in h1
      faults F { outage 1 of [${failing}] }
      run Vote on db + tie
    }`;
    expect(firstFix(text)).toBe(title);
  });

  test.each([
    ['link validator -- sentry', 'Move `sentry[3]` from `cloud` to `p`'],
    [
      `link mesh(sentry)  ${[0, 1, 2, 3].map((i) => `link validator[${i}] -- sentry[${i}]`).join('  ')}`,
      'Move each node of `sentry` to the zone of the member that it is linked to',
    ],
  ])('validators stay behind their sentries: %s', (links, title) => {
    const text = `${chain}system S {
      zone cloud, p, q, r, s
      node validator[4] in [p, q, r, s]
      node sentry[4] in cloud
      ${links}
      faults F { outage 1 of [cloud, p, q, r, s] }
      run Chain on validator
    }`;
    expect(firstFix(text)).toBe(title);
    expect(
      titles(text)
        .flat()
        .filter((each) => /link (ring|mesh|validator\S* -- validator)/.test(each)),
    ).toEqual([]);
  });
});

test('a constant that is overridden is not edited', () => {
  const text = `${vote}const size = 3\nsystem S { node db[size]  faults F { crash 1 of db }  run Vote on db }`;
  expect(titles(text, { constants: { size: 2 } })).toEqual([[]]);
});

test('a limit is not raised if that causes another error', () => {
  const text = (patience: string) => `protocol P { requires liveness delay < ${patience} }
    system S { node db[2]  link db -- db with (latency: 80ms)  timing synchronous(delay: 50ms)  run P on db }`;
  expect(titles(text('100ms'))).toEqual([['Raise `delay` to 80ms']]);
  expect(titles(text('60ms'))).toEqual([[]]);
});

describe('a missing `timing`', () => {
  const text = (more = '') => `protocol Slow { solves consensus  requires liveness delay < 1s  requires liveness 2 * delay < 1s }
    protocol Fast { requires liveness delay <= 50ms }
    system S {
      node db[3]
      faults F { crash 1 of db }
      run Slow on db
      run Fast on db
      ${more}
    }`;

  test('is one finding, whose fix suits every deployment', () => {
    const { findings } = checked(text());
    expect(findings.filter(({ code }) => code === 'DS3006' || code === 'DS3701')).toMatchObject([{ code: 'DS3006', affected: ['Fast'] }]);
    expect(firstFix(text())).toContain('delay: 50ms');
  });

  test('still meets an expectation of one of its consequences', () => {
    expect(errors(text('expect finding DS3701')).map(({ code }) => code)).toEqual(['DS3006']);
  });
});

test('overloaded servers are not fixed with more callers', () => {
  const { findings } = checked(`import Retry from "dsys/service/retry"
system S {
  node backend[3] (cpu: 10ms)
  node caller[3]
  node user
  timing partially_synchronous(delay: 20ms, gst: 0s)
  faults F { crash 1 of backend with (recovers: true) }
  run Retry(attempts: 1) on client: caller, server: backend
  workload load on user { call Request(unique) to any(caller) with (rate: 250/s, timeout: 5s) }
}`);
  const overload = findings.find(({ code }) => code === 'DS3602');
  expect(overload?.message).toContain('overloaded');
  expect(overload?.fixes?.filter(({ title }) => title.includes('caller'))).toEqual([]);
});

test('a smaller read quorum risks stale reads, not lost data', () => {
  const text = `import LeaderlessStore from "dsys/replication/leaderless"
    system S { node c[3]  faults F { crash 1 of c }  run LeaderlessStore(reads: 3, writes: 2) on c }`;
  expect(titles(text).flat()).toEqual(['Set `reads` to 2, at the cost of a higher risk of stale reads (quorums are smaller)']);
});
