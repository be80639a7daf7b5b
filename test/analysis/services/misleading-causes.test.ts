import { describe, expect, test } from 'vitest';
import { frequency, frequencyText } from '../../../src/execution/simulator/verdicts/frequency.ts';
import { defaultLimits } from '../../../src/pipeline/api.ts';
import { checkedFile } from '../../support/library.ts';
import { runScenarios } from '../../support/run-scenarios.ts';
import { checked } from '../checks/changes/support.ts';
import { verdictOf } from './runs.ts';

const system = (body: string, zones = 'a, b, c') => `import Consul, Etcd, Postgres from "dsys/products"
system S {
  zone a, b, c
  node pg[3] in [a, b, c]
  node e[3] in [a, b, c]
  faults Z { outage 1 of [${zones}] }
  ${body}
}`;

test('without a member to add, `strict_reconfig_check: false` stops nothing', () => {
  const { report, summary } = checked(system('run Etcd(strict_reconfig_check: false) on e  service W { needs Etcd }'));
  expect(report.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(summary('not-checked').join()).toContain('adding a member while another one is down');
});

test('a zone that is missing from the outage list is named', () => {
  expect(checked(system('run Etcd on e', 'a, b')).summary('not-checked').join()).toContain('(no `outage` budget includes zone `c`)');
});

test('a failure rate says that it leaves out undecided runs', () => {
  expect(frequencyText(frequency('failures', 10, 196), 200)).toContain('5.1% of the 196 decided runs');
  expect(frequencyText(frequency('failures', 10, 200), 200)).toContain('5% of runs');
});

describe('a fault during startup', () => {
  const verdictAfter = (faults: string) =>
    verdictOf(
      system(`run Consul on e
  run Postgres(synchronous_mode: true) as db on postgres: pg, etcd: e
  service W { needs db }
  scenario O (duration: 4min, seeds: 1) { ${faults}  expect downtime(W) <= 65s }`),
    );

  test('gets a later time, at which the scenario passes', () => {
    const early = verdictAfter('at 20s outage(a)');
    expect(early?.passed).toBe(false);
    const later = /before startup was complete, so try it at (\w+) or later/.exec(early?.detail ?? '')?.[1];
    expect(later).toBeDefined();
    expect(verdictAfter(`at ${later} outage(a)`)?.passed).toBe(true);
  });

  test("isn't blamed if too few nodes are left", () => {
    expect(verdictAfter('at 20s crash(pg)')?.detail).not.toContain('startup');
  });
});

test("a partition goal doesn't question the safety of synchronous Patroni", () => {
  const service = 'service W { needs Postgres  requires serves [b, c] when cut off }';
  const { summary } = checked(system(`run Etcd on e  run Postgres(synchronous_mode: true) on e  ${service}`));
  expect(summary('holds').join()).toContain('when cut off');
  expect(summary('not-checked').join()).not.toContain('in a partition');
});

test.each(['A, B', 'B, A'])('the need that was down longest is blamed, with `needs %s`', (needs) => {
  const verdict = verdictOf(`system S {
  node x  node y  service A { needs x }  service B { needs y }  service W { needs ${needs} }
  scenario O (duration: 2min, seeds: 1) { at 10s crash(x, for: 40s)  at 10s crash(y, for: 60s)  expect downtime(W) <= 1s }
}`);
  expect(verdict?.outage?.facts).toMatchObject([{ chain: ['W', 'B'] }, { kind: 'down', names: ['y'] }]);
});

test("the outage of a service leads the summary, rather than another deployment's missed deadline", () => {
  const text = `import Etcd, Postgres from "dsys/products"
    system Shop { zone a, b  node pg[2] in [a, b]  node etcd[3] in [a, a, b]  faults ZoneLoss { outage 1 of [a, b] }
      run Etcd on etcd  run Postgres as db on postgres: pg, etcd: etcd  service Checkout { needs db }
      scenario Lost under ZoneLoss (duration: 150s, seeds: 1) { at 30s outage(a)  expect downtime(Checkout) <= 85s } }`;
  const { code } = checkedFile('shop.dsys', text).systems[0]!;
  const request = { code, scenarios: [], seed: null, runs: null, trace: true, summary: true, constants: {}, limits: defaultLimits };
  const { summary } = runScenarios(request).results[0]!;
  expect(summary?.explanation).toMatchObject({ subject: { name: 'Checkout' }, outcome: { kind: 'down-for' } });
  expect(summary?.explanation?.asides?.at(-1)).toMatchObject({ kind: 'missed-deadline', property: 'ReadAnswered' });
});
