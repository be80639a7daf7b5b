import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checked } from '../analysis/checks/changes/support.ts';
import { prepared } from '../analysis/services/runs.ts';
import { problemsOf } from '../support/scenario-problems.ts';
import { systemText, verdictOf } from './verdict.ts';

/* Inputs on which dsys once disagreed with a product's manual, its source code or a real server, and their neighbors. */

const input = (name: string): string => readFileSync(new URL(`reported/${name}.dsys`, import.meta.url), 'utf8');
const catchUp = 'a copy that comes back catches up';

test.each([
  ['ceph-monitors-in-one-rack', 'No majority of the monitors (3 in all)', 'mon[3] in admin', 'mon[3] in [a, b, c]'],
  ['mongo-non-voter-rollback', 'can elect a primary that lacks it', '"2"', '"majority"'],
  ['patroni-short-ttl', 'misses its downtime goal', '15s', '23s'],
  ['patroni-quorum-commit', 'the setting `quorum_commit`', '"quorum"', 'true, quorum_commit: true'],
  ['rolling-patch', 'have fallen behind', 'crash 1 of broker with (recovers: true)', 'rolling 1 of broker'],
  ['managed-redis', '`Login` stops', 'Redis as', 'ElastiCache(automatic_failover_enabled: true) as'],
  ['nats-power-cut', '`sync_always` is off', 'sync = false', 'sync = true'],
  ['constant-hides-fix', 'in-sync replicas', 'racks = false', 'racks = true'],
  ['msk-two-zones', 'have fallen behind', 'crash 1 of broker with (recovers: true)', 'rolling 1 of broker'],
  ['aurora-two-zones-lost', 'without two of its three zones', 'outage 2 zones', 'crash 2 of db'],
  ['ceph-no-tiebreaker', 'the tiebreaker', '[a, a, a, b, b]', '[a, a, c, b, b]'],
  ['ceph-site-without-monitor', 'run two in each site', 'mon[3] in [a, b, c]', 'mon[5] in [a, a, b, b, c]'],
  ['misleading-count', '2 of 5 nodes are left', '1 of [east, west]', '1 of [e1, w1]'],
])('%s fails until it is repaired', (name, reason, from, to) => {
  const text = input(name).replace('import Redis', 'import ElastiCache, Redis');
  expect(verdictOf(text).messages).toContain(reason);
  expect(verdictOf(text.replace(from, to)).messages).toBe('');
});

test.each([
  ['patroni-strict-alone', 'stays available', 'Postgres(', 'Postgres(synchronous_mode: true, '],
  ['patroni-two-standbys', 'survives', 'count: 2', 'count: 1'],
  ['ceph-power-cut', 'Nothing runs without power', 'unsynced', 'all'],
  ['kafka-disk', catchUp, 'replicas: 2', 'replicas: 2, eligible_leader_replicas: false'],
  ['kafka-disk', 'survives', 'loses: all)', 'loses: all)  partition with (for: 1min)'],
  ['elasticsearch-disk', catchUp, 'crash 1', 'crash 3'],
  ['elasticsearch-one-restart', catchUp, 'on es', 'on data: es, voting_only: es[1..2]'],
  ['catch-up-contradiction', catchUp, 'awareness: true', 'awareness: false'],
  ['hdfs-standby-namenode', 'place the role `journalnode`', 'crash 1', 'crash 2'],
  ['unclean-still-stops', 'Ingest', 'enable: true', 'enable: false'],
  ['patroni-ttl', 'up to 23s', 'synchronous_mode: true, ', ''],
  ['short-trusting-period', 'survives', '3d)', '3d, client_refresh_rate: 1.0)'],
  ['quorum-across-sites', 'one `run` line with `multi_dc`', 'East or West', 'East, West'],
  ['mongodb-bursts', 'writes can take up to 2s each until 35s', 'outage 1', 'outage 2'],
])('%s passes, and says "%s"', (name, statement, from, to) => {
  const { messages, said } = verdictOf(input(name));
  expect([messages, said()]).toEqual(['', expect.stringContaining(statement)]);
  expect(verdictOf(input(name).replace(from, to)).messages).toMatch(/^DS3/);
});

test.each([
  ['mongo-arbiter-grow', /^[^\n]*setDefaultRWConcern.*rs\.add.*'majority'/s],
  ['mongo-two-arbiters', /^[^\n]*setDefaultRWConcern.*rs\.remove/s],
  ['mongo-set-priority', /members\[i\]\.priority/],
  ['vault-upgrade', /snapshot save.*the active server/],
  ['etcd-snapshot', /snapshot save.*only one healthy member/],
])('the checklist of %s', (name, wanted) => {
  const lines = checked(input(name)).verdict.steps.flatMap(({ instructions }) => instructions);
  expect(lines.join('\n')).toMatch(wanted);
});

test.each([
  ['pulsar-stops', false, '`topic` has 2 of 3 nodes left'],
  ['wrong-cause-in-run', true, '`Vault` answers no `Write` calls'],
])('the run of %s', (name, held, cause) => {
  const [[result] = []] = prepared(input(name)).runs();
  expect(result?.expectations[0]).toMatchObject({ held, detail: expect.stringContaining(cause) });
});

test.each([
  [
    'MongoDB rolls back a write that only a member without a vote confirmed',
    `node db[3]  node report (weight: 0)  run MongoDB(w: "2") on db + report`,
    `at 5s partition(db[0] + report, for: 50s)  at 6s call Write(v: 1) from app to db[0]  at 7s call Read() from app to db[0] with (timeout: 2s)
      expect lost_writes(Write) == 1  expect success(Read) == 0%`.replaceAll('app', 'report'),
  ],
  [
    'Ceph keeps a write through a power cut',
    'node db[3]  node mon[3]  run Ceph on osd: db, monitor: mon',
    `at 5s call Produce(value: 1) from app to db[0]  at 6s crash(db, loses: unsynced, for: 1s)
      expect success(Produce) == 100%  expect lost_writes(Produce) == 0`,
  ],
  [
    'HDFS takes writes soon after it has lost a rack with the active NameNode',
    `zone a, b, c  node db[6] in [a, b, c]
      run HDFS(rack_aware: true, avoid_write_stale_datanode: true) on datanode: db, namenode: db[0..1], journalnode: db[0..2], zookeeper: db[3..5]`,
    'at 5s outage(a)  at 40s call Put(block: 1, value: 1) from app to db[2] with (timeout: 1s)  expect success(Put) == 100%',
  ],
  [
    'nginx keeps using its only server',
    'node lb  node web  run Nginx(proxy_read_timeout: 1s) on proxy: lb, server: web',
    'at 1s crash(web, for: 3s)  at 2s call Request(key: 1) from app to lb  expect count(Opened) == 0',
  ],
])('%s', (_, layout, actions) => {
  const { report, messages } = verdictOf(systemText(`node app  ${layout}  scenario Run (duration: 100s) { ${actions} }`));
  expect(messages).not.toMatch(/^DS[12]/m);
  expect(problemsOf(report.systems[0]!.code, 'Run', 1)).toEqual([]);
});

test("Aurora's sole instance takes no data with it, and meets the goal if it is replaced", () => {
  const text = input('aurora-one-instance');
  expect(verdictOf(text).errors).toEqual([]);
  expect(verdictOf(text.replace('30min', '9min')).errors.map(({ code }) => code)).toEqual(['DS3906']);
  for (const faults of ['outage 1 of [a]', 'outage 2 of [b, c]', 'corrupt orders'])
    expect(verdictOf(text.replace('crash 1 of db', faults)).messages, faults).toMatch(/^DS390[16]/m);
  const replaced = text.replace('db in a', 'db in a (mttr: 10min)').replace('of db', 'of db with (recovers: true, loses: all)');
  expect(verdictOf(`${replaced.replace('service', 'accept stops of orders because "One instance."  service')}`).messages).not.toMatch(
    /lose|misses/,
  );
});

test('RabbitMQ replaces a killed leader within a second, but not one that hangs', () => {
  const downtime = (action: string) => {
    const text = input('rabbitmq-killed').replace('crash(mq[0])', action).replace(' under One', '');
    return prepared(text).runs()[0]?.[0]?.expectations[0]?.measured ?? 0;
  };
  const leader = 'mq.filter(m => m.role == Role.Leader)';
  expect(downtime(`crash(${leader})`)).toSatisfy((time: number) => time > 0.1e9 && time < 1e9);
  expect(downtime(`pause(${leader}, for: 1min)`)).toBeGreaterThan(4e9);
});

test('CockroachDB keeps three of five replicas on four nodes', () => {
  const layout =
    'zone a, b, c  node db[4] in [a, b, c]  faults F { outage any zone }  run CockroachDB(num_replicas: 5, locality: true) on db';
  expect(verdictOf(systemText(layout)).messages).toBe('');
});

test("the yearly downtime of Ceph's stretch mode isn't taken for that of any one copy", () => {
  const { messages, said } = verdictOf(
    systemText(`zone a, b, c  node db[20] in [a, b] (mtbf: 30d, mttr: 1d)  node mon[5] in [a, b, c]  faults F { outage any zone }
      run Ceph(stretch_mode: true) on osd: db, monitor: mon  service App { needs Ceph  requires availability >= 99% }`),
  );
  expect([messages, said('not-checked')]).toEqual(['', expect.stringContaining('losing a part of a site')]);
});

describe.each(['Cassandra', 'ScyllaDB'])('%s in two data centers with three racks each', (product) => {
  test.each([
    ['QUORUM', 'QUORUM', 'east', true, false],
    ['QUORUM', 'QUORUM', 'e1, w1', false, false],
    ['LOCAL_QUORUM', 'EACH_QUORUM', 'east', true, false],
    ['LOCAL_QUORUM', 'EACH_QUORUM', 'e1, w1', false, false],
    ['LOCAL_ONE', 'EACH_QUORUM', 'e1, e2', true, true],
    ['LOCAL_QUORUM', 'LOCAL_QUORUM', 'east, w1', false, true],
    ['LOCAL_QUORUM', 'LOCAL_QUORUM', 'east, w1, w2', true, true],
  ])('reads with %s and writes with %s, without %s', (reads, writes, zones, stops, isStale) => {
    const { messages, said } = verdictOf(
      systemText(`zone east { zone e1, e2, e3 }  zone west { zone w1, w2, w3 }  node db[60] in [e1, e2, e3, w1, w2, w3]
        faults F { outage ${zones.split(',').length} of [${zones}] with (recovers: true) }
        run ${product}(3, "${reads}", "${writes}", rack_aware: true, multi_dc: true, dc_failover: true) on db`),
    );
    expect([messages, said('risk').includes('stale reads')]).toEqual([stops ? expect.stringContaining('stops') : '', isStale]);
  });
});

test.each([
  ['crash 1 of db', []],
  ['crash 2 of db', ['DS3904']],
  ['outage 1 of [a, b]', ['DS3904']],
])('clients of Cassandra switch only if their data center loses its quorum: %s', (faults, codes) => {
  const { errors } = verdictOf(
    systemText(`zone a, b  node db[12] in [a, b]  faults F { ${faults} with (recovers: true) }
      run Cassandra(3, "LOCAL_QUORUM", "LOCAL_QUORUM", multi_dc: true, dc_failover: true, failover: 10s) on db
      service App { needs Cassandra  requires downtime <= 5s }`),
  );
  expect(errors.map(({ code }) => code)).toEqual(codes);
});

test('Sentinel may wait for less than a second, but not for less than a round trip', () => {
  const text = input('quick-sentinel');
  expect(verdictOf(text).errors).toEqual([]);
  expect(verdictOf(text.replace('500ms', '10ms')).errors.map(({ code }) => code)).toContain('DS3006');
  const scenarios = `scenario Quiet (duration: 45s) { expect count(Down) == 0 }
    scenario Crash (duration: 20s) { at 10s crash(redis[0])  expect downtime(Api) <= 2600ms }`;
  const { code } = verdictOf(text.replace('500ms', '200ms').replace('service', `${scenarios}  service`)).report.systems[0]!;
  expect([...problemsOf(code, 'Quiet', 5), ...problemsOf(code, 'Crash', 10)]).toEqual([]);
});

test.each([3, 20, 1000])('a balancer that removes a server after %i checks overloads the other one', (misses) => {
  const text = input('slower-checks-hide-overload').replace('misses = 3', `misses = ${misses}`);
  expect(verdictOf(text).messages).toContain('150%');
  expect(verdictOf(text.replace('web[2]', 'web[3]')).messages).not.toMatch(/of the work|overloaded/);
});
