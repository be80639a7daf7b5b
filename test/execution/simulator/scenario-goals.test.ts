// The goals that `check` calculates are lines of the scenarios to which they apply.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runToSave } from '../../output/report/saved-runs.ts';
import { fileWith } from '../../support/replays.ts';
import { casesOf } from '../../support/tries.ts';
import type { Design } from '../../systems/design.ts';
import { runRecorded } from '../../systems/recorded-requests.ts';
import { runnableTextOf } from '../../systems/runnable.ts';
import { draftsWithout } from '../../systems/systems.ts';

const shop = (goal: string, scenario: string, rest = '') => `system Shop {
  node db[2] (cpu: 1ms)
  node user
  faults One { crash 1 of db }
  faults Other { partition }
  service Orders { needs failover(db, after: 5s)  ${goal} }
  workload w on user { call Orders with (rate: 20/s, timeout: 500ms) }
  scenario S ${scenario}
  ${rest}
}`;

const crash = (lines = '', under = 'under One') => `${under} (duration: 20s) { at 2s crash(db[0])  ${lines} }`;

/** Whether each line of the scenario holds, by its text. */
function judge(text: string) {
  const [{ verdicts }] = runRecorded(fileWith(text).systems[0]!) as [ReturnType<typeof runRecorded>[number]];
  return Object.fromEntries(
    verdicts.flatMap(({ kind, text, passed, notChecked }) => (kind === 'expectation' ? [[text, notChecked ? 'open' : passed]] : [])),
  );
}

test.each([
  ['requires downtime <= 1s', { 'downtime(Orders) <= 1s': false }],
  ['requires downtime <= 9s', { 'downtime(Orders) <= 9s': true }],
  ['requires downtime <= 1s under Other', {}],
  ['survives One with (rto: 1s, rpo: 2s)', { 'downtime(Orders) <= 1s': false, 'lost_data(Orders) <= 2s': true }],
  ['survives Other with (rto: 1s)', {}],
  ['requires availability >= 99.9999%  requires utilization <= 0.001%', {}],
  ['requires success >= 99.9%  requires downtime <= 9s', { 'success(Orders) >= 99.9%': true, 'downtime(Orders) <= 9s': true }],
  // A pass would hide the calls of the outage, and `check` allows the failover.
  ['requires success >= 99.9%', { 'success(Orders) >= 99.9%': 'open' }],
])('a scenario is held to `%s`', (goal, verdicts) => {
  expect(judge(shop(goal, crash()))).toEqual(verdicts);
});

test.each([
  ['an `expect` line on its metric', crash('expect downtime(Orders) <= 8s'), '', { 'downtime(Orders) <= 8s': true }],
  ['faults without `under`', crash('', ''), '', {}],
  ['faults beyond the model', crash('at 3s crash(db[1])'), '', {}],
  ['an expected finding', crash(), 'expect finding DS3904', {}],
  ['a comment that expects one', crash(), '// expect finding DS3904', {}],
  ['an accepted stop', crash(), 'accept stops of Orders because "It may."', {}],
])('a goal gives way to %s', (_, scenario, rest, verdicts) => {
  expect(judge(shop('requires downtime <= 1s', scenario, rest))).toEqual(verdicts);
});

test('a run that ends during an allowed outage says nothing about the goal', () => {
  expect(judge(shop('requires downtime <= 9s', 'under One (duration: 4s) { at 2s crash(db[0]) }'))).toEqual({});
});

test('a goal for latency is refuted only by twice its limit', () => {
  const judgeAt = (limit: string) =>
    Object.values(
      judge(`system Shop {
        node api (cpu: 10ms, capacity: 100000/s)
        service Web { needs serving(api)  requires p99(latency) <= ${limit} }
        workload users { call Web with (rate: 20/s) }
        scenario S (duration: 5s) { }
      }`),
    );
  expect(['11ms', '9ms', '4ms'].map(judgeAt)).toEqual([[true], [], [false]]);
});

test('an overload misses a goal for latency, although it is an outage', () => {
  const text = `system Shop {
    node api[2] (capacity: 100/s, cpu: 1ms)
    faults One { crash 1 of api with (for: 10s) }
    service Web { needs serving(api)  requires p99(latency) <= 200ms }
    workload users { call Web with (rate: 150/s, timeout: 1s) }
    scenario S under One (duration: 30s) { at 2s crash(api[0], for: 10s) }
  }`;
  expect(judge(text)).toEqual({ 'p99(latency(Web)) <= 200ms': false });
});

test('a goal of the network is measured, clause by clause', () => {
  const ring = `system Ring {
    node peer[6]  link ring(peer)
    faults Two { crash 2 of peer }
    requires stays_connected
    requires connected_share >= 50% and connectivity >= 2
    scenario S under Two (duration: 2s) { at 1s crash(peer[0] + peer[3]) }
  }`;
  expect(judge(ring)).toEqual({ stays_connected: false, 'connected_share >= 50%': true });
});

test('a missed goal is explained by its own run', () => {
  const { summary } = runToSave(`import Etcd from "dsys/products"
    system Store {
      node etcd[3]
      faults All { crash 3 of etcd with (recovers: true) }
      run Etcd as db on etcd
      requires downtime(db) <= 1s
      scenario S under All (duration: 15s) { at 4s crash(etcd, for: 4s) }
    }`);
  expect(summary.explanation).toMatchObject({ subject: { name: 'db' }, outcome: { kind: 'down-for', limit: 1e9 } });
});

test('adding a goal changes no digest, and measures what the same `expect` line does', async () => {
  let compared = 0;
  const designs = draftsWithout('products', 'traffic').filter(({ services, groups }) => services.length > 0 && groups.length > 0);
  await fc.assert(
    fc.property(designs, (drawn) => {
      const services = drawn.services.map((each) => ({ ...each, survives: [], availability: null, downtime: null, loadGoals: [] }));
      const design: Design = { ...drawn, services, accepts: [] };
      const [{ name }, node] = [services[0]!, `${design.groups[0]!.name}[0]`];
      const run = (goal: string, line: string) => {
        const lines = `faults Any { crash any node }  ${goal}  scenario S under Any (duration: 20s) { at 2s crash(${node}, for: 5s)  ${line} }`;
        const [result] = runRecorded(fileWith(runnableTextOf(design).replace(/\}\s*$/, () => `${lines}\n}`)).systems[0]!);
        return result!.shown!;
      };
      const [plain, held, expecting] = [
        run('', ''),
        run(`requires downtime(${name}) <= 1s`, ''),
        run('', `expect downtime(${name}) <= 1s`),
      ];
      expect(held.digest).toBe(plain.digest);
      expect(held.expectations.at(-1)?.measured).toBe(expecting.expectations[0]?.measured);
      compared++;
    }),
    casesOf(100, 8),
  );
  expect(compared).toBeGreaterThan(0);
});
