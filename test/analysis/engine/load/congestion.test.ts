import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { replaysOf } from '../../../support/replays.ts';
import { factsOf, told } from '../../../support/told.ts';
import { check } from '../commands.ts';

const read = (name: string) => readFileSync(new URL(`congestion/${name}.dsys`, import.meta.url), 'utf8');

test.each([
  ['overload-etcd', /down for good if `cache\[0\]` crashes\..* busiest node of `dcs` gets 165%/],
  ['overload-restore', /if zone `eu` fails\..* `hsm` fails over.* `kms` works off its backlog.* down for 160min/],
  ['overload-start', /`web` can't be rebuilt without `Auth`\..* Retries keep `auth` at about 135%/],
  ['timeouts-after-switch', /Most calls to `Shop` take longer than their timeout of 1s/],
])('%s misses its goal in the check and in a run', { timeout: 120_000 }, (name, cause) => {
  const { findings, run } = replaysOf(read(name));
  const errors = findings.filter(({ code }) => code === 'DS3906');
  expect(errors).toMatchObject([{ service: 'Shop' }]);
  expect(told(errors[0])).toMatch(cause);
  expect(run(errors[0]!.replay).outcome).toBe('harm');
});

test.each(['heavy-tail', 'p99-cliff'])('the percentile of %s is left to a run, unless its goal is far away', (name) => {
  expect(check(read(name)).checked.services[0]!.meetsLoadGoals).toBe('undecided');
  expect(check(read(name).replace(/<= \d+ms/, '<= 5s')).checked.services[0]!.meetsLoadGoals).toBe(true);
});

const storm = (spare: number) => `system S {
  node first (capacity: 100/s)
  node second (capacity: ${spare}/s)
  node third (capacity: ${spare}/s)
  node keys[2]
  faults F { crash 1 of keys }
  workload w { call Shop with (rate: 60/s, timeout: 1s, retries: 2) }
  service Shop {
    needs failover(serving(first), serving(second), serving(third), after: 20s), failover(keys, after: 10s)
    survives F with (rto: 1min)
  }
}`;

test('a switch leaves nodes that retries keep jammed, but never goes round in circles', () => {
  const downtimeWith = (spare: number) => check(storm(spare)).checked.services[0]!.recovery![0]!.downtime.value;
  expect(downtimeWith(1000)).toBe(30e9);
  expect(downtimeWith(100)).toBe(30e9);
  expect(downtimeWith(61)).toBe('unbounded');
});

const behindRedis = (capacity: number) => `import Redis from "dsys/products"
system S {
  node redis[3]
  node db[2] (capacity: ${capacity}/s)
  run Redis as cache on redis
  accept lost_writes of cache because "It is a cache."
  faults One { crash 1 of redis }
  workload w { call Feed with (rate: 300/s, timeout: 1s) }
  service Feed { needs serving(db, behind: cache, hits: 95%)  survives One with (rto: 10s) }
}`;

test('all calls miss a cache while its deployment fails over', { timeout: 120_000 }, () => {
  const { findings, run } = replaysOf(behindRedis(100));
  const errors = findings.filter(({ code }) => code === 'DS3906');
  expect(errors).toHaveLength(1);
  expect(factsOf(errors[0], 'step')).toContainEqual(expect.objectContaining({ step: 'failover', names: ['cache'] }));
  expect(run(errors[0]!.replay).outcome).toBe('harm');
  expect(check(behindRedis(200)).errors).toEqual([]);
});
