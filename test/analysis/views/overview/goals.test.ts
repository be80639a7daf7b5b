// A goal is never greener than the assessment of its service, and an open goal is always listed as not checked.
import { describe, expect, test } from 'vitest';
import { summaryOf } from '../../../../src/pipeline/summary.ts';
import { told } from '../../../support/told.ts';
import { analyze, check } from '../../engine/commands.ts';
import { reported } from './reported.ts';

function resultOf(text: string) {
  const { report, checked, errors } = check(text);
  const statements = summaryOf(report, { scenarios: 'apart' });
  return {
    service: checked.services[0],
    errors: errors.map(told),
    faults: errors.flatMap(({ replay }) => replay?.faults ?? []),
    claims: statements.flatMap(({ kind, text }) => (kind === 'holds' ? text : [])),
    open: Object.fromEntries(statements.flatMap(({ kind, gap, text }) => (kind === 'not-checked' ? [[gap?.name, text]] : []))),
  };
}

describe('a `serves` goal', () => {
  const rollup = reported('cut-off');
  const shop = (clients: string) =>
    reported('overload')
      .replace('node web[3] (cpu: 10ms)', 'zone a, b  node web[3] in [a, b, b] (cpu: 10ms)')
      .replace('node client', `node client${clients}`)
      .replace('needs front', 'needs front  requires serves b when cut off');

  test('is missed if no leader on that side can work', () => {
    const { service, errors } = resultOf(rollup);
    expect(service?.servesCutOff).toBe(false);
    expect(errors).toEqual([expect.stringMatching(/^`Blocks` doesn't serve `b` .* `sequencer\[1\]` keeps leading `conductor`, but/)]);
  });

  test('ignores the leaders on the other side', () => {
    const text = rollup
      .replace('node sequencer[3] in [a, b, b]', 'node far in a  node near[2] in b')
      .replace('on sequencer', 'on [far, near]')
      .replace('dependencies of sequencer', 'dependencies of far');
    expect(resultOf(text).service?.servesCutOff).toBe(true);
  });

  test('is missed if its clients overload that side', () => {
    expect(resultOf(shop(' in b')).errors).toContainEqual(expect.stringMatching(/^`Checkout` doesn't serve .* gets 120% of the work/));
  });

  test('is open if some of that load comes from the other side', () => {
    const { service, open } = resultOf(shop('[2] in [a, b]'));
    expect(service?.servesCutOff).toBe('undecided');
    expect(open['service-partition']).toContain('`front` is overloaded');
  });
});

describe('a downtime goal', () => {
  const login = reported('goals').replace(/system Missed \{.*?\n\}/s, '');

  test.each([
    ['an overload', reported('yearly').replace('availability >= 99.99%', 'downtime <= 1min'), 'downtime-goal'],
    ['a zone outside the fault models', login, 'downtime-zones'],
    ['the lack of a fault model', login.replace(/faults OneDown .*/, ''), 'downtime-goal'],
  ])('that %s leaves open is not checked', (_, text, gap) => {
    const { service, open } = resultOf(text);
    expect(service?.downtime?.holds).toBe('undecided');
    expect(open).toHaveProperty(gap);
    expect(analyze(text).overview.headline.verdict).not.toBe('holds');
  });

  test('earns a tick only if it holds', () => {
    const signOf = (text: string) => {
      const { headline, others } = analyze(text).overview;
      return [headline, ...others].find((each) => each.text.includes('recovers within its goal'))?.verdict;
    };
    expect(signOf(login)).toBe('not-checked');
    expect(signOf(login.replace('service Login', 'accept unchecked "downtime-zones" because "one site"  service Login'))).toBe('accepted');
    expect(signOf(login.replace(' (mtbf: 365d, mttr: 4h)', ''))).toBe('holds');
  });
});

describe('a freeze', () => {
  const config = (freeze: string, goal: string) =>
    resultOf(reported('short-freeze').replace('freeze = 4s', `freeze = ${freeze}`).replace('downtime <= 2s', `downtime <= ${goal}`));

  test('that ends before the failover counts with its own length', () => {
    const { errors, faults } = config('4s', '2s');
    expect(errors).toEqual([
      '`Config` misses its downtime goal if `etcd[0]` pauses for 4s. It waits for the pause to end, and longer if a failover starts. It is down for 4s, but its downtime goal is 2s.',
    ]);
    expect(faults).toEqual([{ kind: 'pause', nodes: ['etcd[0]'], at: 0, lasts: 4e9 }]);
  });

  test('that outlasts the failover counts as the failover', () => {
    expect(config('30s', '2s').errors).toEqual([
      expect.stringContaining('pauses for 30s. `store` fails over in 9.52s. It is down for 9.52s'),
    ]);
  });

  test('meets a goal only if the failover does too', () => {
    expect(config('6s', '7s').open['downtime-goal']).toContain('may cause a failover, and it is then down for up to 9.52 s');
    expect(config('6s', '10s').service?.downtime?.holds).toBe(true);
  });

  test('has its failover in the summary', () => {
    expect(resultOf(reported('long-freeze-unmentioned')).claims).toEqual([
      expect.stringContaining('Failover after a freeze takes up to 9.6s'),
    ]);
  });
});

test.each([
  ['atleast(1, web)', 'not-checked'],
  ['web', 'at-risk'],
])('an open goal comes before a tick, and after a stop in the table: with `needs %s`, the headline is %s', (need, verdict) => {
  const { headline } = analyze(`system S {
    node web[2] (capacity: 100/s)
    service Shop { needs ${need}  requires downtime <= 1s }
    service Ledger { needs Shop }
  }`).overview;
  expect(headline.verdict).toBe(verdict);
});
