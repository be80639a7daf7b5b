import { describe, expect, test } from 'vitest';
import { compileDeployment } from '../../src/compiler/compile.ts';
import { limitsUnder } from '../../src/execution/simulator/verdicts/product-limits.ts';
import { systemSummary } from '../../src/pipeline/summary.ts';
import { checkedFile } from '../support/library.ts';
import { runScenario } from '../support/run-scenarios.ts';
import { told } from '../support/told.ts';

/* What products say about the parts of the real server that they don't model, and the fixes that they must not get. */

function checked(body: string) {
  const products = new Set([...body.matchAll(/\brun (\w+)/g)].map(([, name]) => name));
  const imports = [...products].map((name) => `import ${name} from "dsys/${name === 'Patroni' ? 'replication/patroni' : 'products'}"`);
  const report = checkedFile('limits.dsys', `${imports.join('\n')}\nsystem S { ${body} }`);
  const said = (kind: string) =>
    report.systems
      .flatMap((each) => systemSummary(report, each, { scenarios: 'apart' }))
      .flatMap((each) => (each.kind === kind ? each.text : []))
      .join('\n');
  const errors = report.findings.filter(({ severity }) => severity === 'error');
  const fixes = errors.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title));
  return { system: report.systems[0]?.system, said, errors, fixes, messages: errors.map(told).join('\n') };
}

const zones = (nodes: string) => `zone a, b, c  node ${nodes}  faults Z { outage 1 of [a, b, c] with (recovers: true) }`;
const even = zones('d[6] in [a, b, c]');
const uneven = zones('d[5] in [a, a, a, b, c]');
const crash = (size: number) => `node d[${size}] (mtbf: 90d, mttr: 1h)  faults C { crash 1 of d with (recovers: true) }`;

describe('fixes', () => {
  test('never remove copies or affect more shards', () => {
    const { fixes } = checked(`${even}  run Elasticsearch(number_of_shards: 5) on d`);
    expect(fixes.join()).toContain('`number_of_replicas` to 2');
    expect(fixes.join()).not.toMatch(/`number_of_replicas` to 0|wait_for_active_shards/);
  });

  test('raise the `ttl` of Patroni instead of adding a watchdog that fires too early', () => {
    const patroni = (more: string) =>
      checked(`${crash(3)}  run Etcd on d  run Patroni(synchronous_mode: true, ttl: 20s, loop_wait: 20s${more}) on postgres: d, etcd: d
        requires downtime(Patroni) <= 2min`);
    const { fixes, messages } = patroni('');
    expect(fixes[0]).toContain('`ttl` to 40s');
    expect(fixes.join()).not.toContain('watchdog');
    expect(messages).not.toContain('pause for 0s');
    expect(patroni(', watchdog: true').messages).toContain('The watchdog fires 5s before the `ttl` of 20s ends');
  });
});

describe('data with its own replicas', () => {
  test.each([
    ['CockroachDB(locality: true)', 'system ranges', 'CockroachSystemRanges(locality: true)'],
    ['NatsJetStream(num_replicas: 3, unique_tag: true)', 'meta group', 'NatsMetaGroup'],
    ['TiKV(location_labels: true)', 'PD servers', 'PlacementDriver'],
    ['YugabyteDB(placement_info: true)', 'masters', 'YugabyteMasters'],
    ['CephErasurePool(k: 1, m: 2, min_size: 1, failure_domain: "zone")', 'monitors', 'CephMonitors'],
  ])('of %s is listed as not checked until it is declared', (product, part, other) => {
    const alone = checked(`${uneven}  run ${product} on d`);
    expect(alone.said('not-checked')).toContain(`the ${part}`);
    expect(alone.messages).not.toContain('stops if');
    const both = checked(`${uneven}  run ${product} on d  run ${other} on d`);
    expect(both.said('not-checked')).not.toContain(`the ${part}`);
    expect(both.messages).toContain('stops if zone `a` fails');
  });

  test.each([
    'CockroachDB(locality: true)',
    'NatsJetStream(num_replicas: 3, unique_tag: true)',
    'Kafka(replication_factor: 3, rack_aware: true)',
    'Cassandra(replication_factor: 3, write_consistency: "LOCAL_QUORUM")',
  ])('of %s needs no line of its own in even zones', (product) => {
    expect(checked(`${even}  run ${product} on d`).said('not-checked')).not.toMatch(/^for `/m);
  });

  test.each([
    ['Kafka(replication_factor: 3, offsets_topic_replication_factor: 1)', '__consumer_offsets'],
    ['Kafka(partitions: 100, replica_assignment: [[d[0], d[1], d[2]]])', "`replica_assignment` doesn't list"],
    ['Cassandra(authenticator: "PasswordAuthenticator")', 'system_auth'],
    ['Pulsar', 'metadata store'],
  ])('%s says what it leaves open', (product, part) => {
    expect(checked(`${even}  run ${product} on d`).said('not-checked')).toContain(part);
  });
});

describe('a companion', () => {
  const pool = `${crash(4)}  run CephErasurePool(peering: 3s) on d  service Pool { needs CephErasurePool  requires downtime <= 30s }`;
  const two = `node m[3]  ${pool}  run CephMonitors as near on d[0..2]  run CephMonitors as far on m`;

  test('stops the services that need its product', () => {
    const { messages } = checked(`${uneven}  run CockroachDB(locality: true) on d  run CockroachSystemRanges(locality: true) on d
      accept stops of CockroachSystemRanges because "known"  service Shop { needs CockroachDB }`);
    expect(messages).toContain('`CockroachDB`, which needs `CockroachSystemRanges`');
  });

  test('adds its failover to the pause', () => {
    expect(checked(`${pool}  run CephMonitors on d[0..2]`).messages).toContain('misses its downtime goal');
  });

  test('is measured in runs', () => {
    const { system } = checked(`node d[3]  node p[3]  run NatsJetStream(num_replicas: 3) on d  run NatsMetaGroup on p
      service Shop { needs NatsJetStream }  scenario Lost (duration: 30s) { at 20s crash(p[0..1])  expect downtime(Shop) <= 5s }`);
    const programs = [0, 1].map((index) => compileDeployment(system!, index));
    const setUp = { system: system!, programs, scenario: system!.scenarios[0]! };
    const { verdicts } = runScenario({ ...setUp, variant: null, firstSeed: 1, seeds: 1, trace: false });
    expect(JSON.stringify(verdicts)).toContain('needs `NatsMetaGroup`');
  });

  test('among several is not checked until it is named', () => {
    expect(checked(two).said('not-checked')).toContain('several deployments run `CephMonitors`');
    const named = checked(`${two}  dependencies of CephErasurePool { needs near }`);
    expect(named.said('not-checked')).not.toContain('several deployments');
    expect(named.messages).toContain('misses its downtime goal');
  });
});

describe('settings', () => {
  test.each([
    [3, 'Proxmox(token: 30s)', 'the watchdog resets all hosts'],
    [3, 'Proxmox(token_coefficient: 25s)', 'the watchdog resets all hosts'],
    [3, 'Kafka(replication_factor: 3, offsets_topic_replication_factor: 5)', 'No consumer group can start'],
    [3, 'Kafka(replication_factor: 3, offsets_topic_replication_factor: 1)', 'offsets are on a failed broker'],
    [3, 'NatsJetStream(num_replicas: 5)', "The stream can't be created"],
    [3, 'YugabyteDB(replication_factor: 5)', 'No table can be created'],
  ])('on %i nodes, %s stops', (size, product, text) => {
    expect(checked(`${crash(size)}  run ${product} on d`).messages).toContain(text);
  });

  test.each([
    `${crash(48)}  run Proxmox(token_coefficient: 125ms) on d  requires downtime(Proxmox) <= 3min`,
    `${crash(5)}  run Kafka(replication_factor: 4, min_insync_replicas: 2) on d`,
    `${crash(3)}  run MongoDB(priority: [2, 1, 0.5]) on d`,
    `${crash(3)}  run Etcd on d  run Postgres(synchronous_mode: true, synchronous_node_count: 1) on d`,
    `${even}  run Ceph(failure_domain: "datacenter") on d`,
  ])('are fine in %s', (body) => {
    expect(checked(body).messages).toBe('');
  });

  test.each([
    ['node d[36]  run Proxmox on d', 'the 60s watchdog may reset all hosts'],
    ['node d[2]  node q  run Pacemaker(stonith_watchdog_timeout: 30s) on host: d, qdevice: q', 'SBD resets the remaining hosts'],
  ])('are a risk in %s', (body, text) => {
    expect(checked(body).said('risk')).toContain(text);
  });
});

describe('a power cut', () => {
  test.each([
    ['Cassandra', 'Cassandra(commitlog_sync: "batch")'],
    ['ScyllaDB', 'ScyllaDB(commitlog_sync: "batch")'],
    ['Riak', 'Riak(sync_strategy: "o_sync")'],
    ['ZooKeeper(force_sync: false)', 'ZooKeeper'],
    ['ClickHouseKeeper(force_sync: false)', 'ClickHouseKeeper'],
    ['YugabyteDB', 'YugabyteDB(durable_wal_write: true)'],
    ['Pulsar(journal_sync_data: false)', 'Pulsar'],
    ['MongoDB(w: "2")', 'MongoDB'],
    ['HDFS', 'HDFS(synconclose: true)', 'namenode: m, datanode: d'],
    ['HBase', 'HBase(durability: "FSYNC_WAL")', 'master: m, regionserver: m, hdfs: d[0]'],
  ])('loses writes of %s, but not of %s', (unsynced, synced, roles?) => {
    const under = (run: string) =>
      checked(
        `node d[3]  ${roles ? 'node m' : ''}  faults Cut { crash 3 of d with (recovers: true, loses: unsynced) }  run ${run} on ${roles ?? 'd'}`,
      );
    expect(under(unsynced).messages).toMatch(/loses? power/);
    expect(under(synced).messages).not.toMatch(/loses? power/);
    expect(under(synced).said('not-checked')).not.toContain('unsynced');
  });

  test.each([
    ['d', true],
    ['d[0]', false],
  ])('of one of %s at a time is a risk for Kafka: %s', (targets, isRisk) => {
    const { messages, said } = checked(`node d[3]  faults Cut { crash 1 of ${targets} with (recovers: true, loses: unsynced) }
      run Kafka(replication_factor: 3, min_insync_replicas: 2) on d`);
    expect([messages, said('risk').includes('lose power in a row')]).toEqual(['', isRisk]);
  });
});

test.each([
  ['EnvoyOutlierDetection(max_ejection_percent: 100%) on proxy: e, upstream: d', 'panic threshold', 'crash 2 of d', 'crash 1 of d'],
  ['Envoy(num_retries: 1) on proxy: e, upstream: d, control_plane: e', "route's timeout", 'crash 1 of d', 'crash 1 of e'],
  ['AkkaSplitBrainResolver on d', 'down-all-when-unstable', 'omission 1 of d', 'crash 1 of d'],
  ['Pacemaker(two_node: true) on host: d[0..1], fence: e', 'fence each other', 'partition with (for: 1min)', 'crash 1 of d'],
  ['Ethereum on d', 'inactivity leak', 'partition with (for: 30d)', 'partition with (for: 1h)'],
  ['DynamoDB on d + e', 'which three', 'crash 2 of d', 'crash 1 of d'],
])('%s says when "%s" matters', (run, omitted, harmful, harmless) => {
  const open = (faults: string) => checked(`node d[3]  node e  faults F { ${faults} }  run ${run}`).said('not-checked');
  expect(open(harmful)).toContain(omitted);
  expect(open(harmless)).not.toContain(omitted);
});

test('Spanner with six voters leaves the dual-region quorum open', () => {
  const open = (size: number) => checked(`node d[${size}]  faults F { crash 2 of d }  run Spanner on d`).said('not-checked');
  expect(open(6)).toContain('dual-region');
  expect(open(5)).not.toContain('dual-region');
});

describe('pauses', () => {
  test('of Proxmox are unknown without `guest_boot`, which adds to them', () => {
    const goal = (settings: string, limit = '5min') =>
      checked(`${crash(3)}  run Proxmox${settings} on host: d  service Api { needs Proxmox  requires downtime <= ${limit} }`);
    expect(goal('', '1min').messages).toContain('misses its downtime goal');
    expect(goal('').said('not-checked')).toContain('until you set `guest_boot`');
    expect(goal('(guest_boot: 1min)').said('holds')).toContain('within its goal');
    expect(goal('(guest_boot: 4min)').messages).toContain('misses its downtime goal');
  });

  test('that runs lack keep `downtime` from passing', () => {
    const { system, said } = checked(`${crash(4)}  run CephErasurePool(peering: 3s) on d  service Pool { needs CephErasurePool }
      scenario One (duration: 2s) { at 1s crash(d[0])  expect downtime(Pool) <= 1s }`);
    expect(said('holds')).toContain('Failover takes up to 29s');
    const setUp = { system: system!, programs: [compileDeployment(system!, 0)], scenario: system!.scenarios[0]! };
    const { verdicts } = runScenario({ ...setUp, variant: null, firstSeed: 1, seeds: 1, trace: false });
    expect(JSON.stringify(verdicts[0])).toContain("runs don't show the wait for a failed OSD");
    expect(verdicts[0]!.notChecked).toBeTruthy();
  });

  test('that are not stated are called unknown', () => {
    expect(checked(`${crash(6)}  run MinIO on d`).said('holds')).toContain('Pauses, if any, are not estimated');
  });
});

describe('several data centers', () => {
  const sites = `zone east { zone e1, e2, e3 }  zone west { zone w1, w2, w3 }  node e[3] in [e1, e2, e3]  node w[3] in [w1, w2, w3]
    faults Site { outage 1 of [east, west] with (recovers: true) }`;
  const cassandra = (level: string) => `run Cassandra(replication_factor: 3, write_consistency: "${level}")`;

  test('in one deployment are pointed to the way to write them', () => {
    expect(checked(`${sites}  ${cassandra('EACH_QUORUM')} on e + w`).said('not-checked')).toContain('quorums per data center');
  });

  test.each([
    ['LOCAL_QUORUM', 'East or West', false],
    ['EACH_QUORUM', 'East, West', true],
  ])('with %s need %s', (level, needs, stops) => {
    const { said, messages } = checked(`${sites}  ${cassandra(level)} as East on e  ${cassandra(level)} as West on w
      accept stops of East because "known"  accept stops of West because "known"  service Shop { needs ${needs} }`);
    expect(said('not-checked')).not.toContain('quorums per data center');
    expect(messages.includes('`Shop` stops')).toBe(stops);
    expect(messages === '').toBe(!stops);
  });
});

test.each([
  [3, 'Galera'],
  [6, 'RedisCluster(replica_of: [0, 1, 2])'],
])('the availability of %i nodes of %s is known', (size, product) => {
  const { said } = checked(`${crash(size)}  run ${product} as db on d  service Shop { needs db  requires availability >= 99.9% }`);
  expect(said('not-checked')).not.toContain('availability');
});

test.each([
  ['Postgres(primary_start_timeout: 300s)', "`primary_start_timeout` is a real setting, but product `Postgres` doesn't model it"],
  ['Postgres(master_start_timeout: 300s)', '`master_start_timeout` is a real setting'],
  ['Postgres', 'give them the role `etcd` of `Postgres`'],
  ['Ceph(failure_domain: "osd")', 'The real product accepts this value'],
  ['Kafka(replica_assignment: [[0, 1], [1, 2]])', 'takes nodes, not their numbers'],
])('%s gets one error that says what to do', (product, text) => {
  const { errors } = checked(`node d[3]  run ${product} on d`);
  expect(errors.map((each) => `${told(each)} ${each.help}`)).toEqual([expect.stringContaining(text)]);
});

test('a node in no zone is not reported as a zone that never fails', () => {
  expect(
    checked(`${zones('d[3] in [a, b, c]')}  node w  faults C { crash 1 of nodes }  run Etcd on d + w`).said('not-checked'),
  ).not.toContain('-1');
});

describe("runs can't pass on what only the product knows", () => {
  const open = (run: string, action: string, expectation: string, call = 'Submit(command: unique)') => {
    const { system } = checked(`node d[3]  node client  run ${run} as store on d  service Api { needs store }
      workload W on client { call ${call} to any(d) with (rate: 1/s, timeout: 1s) }
      scenario X (duration: 50s, seeds: 1) { at 20s ${action}  expect ${expectation} }`);
    const programs = [compileDeployment(system!, 0)];
    const request = { system: system!, programs, scenario: system!.scenarios[0]!, variant: null, firstSeed: 1, seeds: 1, trace: false };
    return runScenario(request).verdicts[0]?.notChecked ?? '';
  };
  const powerCut = 'crash(d, loses: unsynced, for: 100ms)';

  test.each([
    ['NatsJetStream(num_replicas: 3', 'sync_always: false', 'sync_always: true', powerCut, 'lost_writes(Submit) == 0'],
    ['ZooKeeper(tick_time: 1s', 'force_sync: false', 'force_sync: true', powerCut, 'lost_writes(Submit) == 0'],
    [
      'Kafka(replication_factor: 3',
      'offsets_topic_replication_factor: 1',
      'partitions: 1',
      'crash(d[0], for: 1s)',
      'downtime(Api) <= 45s',
      'Produce(value: unique)',
    ],
  ])('%s, %s)', (run, wrong, right, action, expectation, call?) => {
    expect(open(`${run}, ${wrong})`, action, expectation, call)).toContain("runs don't show");
    expect(open(`${run}, ${right})`, action, expectation, call)).toBe('');
  });

  test('an `unchecked` line applies if the faults bring it about', () => {
    expect(open('Aurora', 'isolate(d[0], for: 500ms)', 'success(Read) >= 1%', 'Read()')).toContain('cut off but still running');
    expect(open('Aurora', 'crash(d[0])', 'success(Read) >= 1%', 'Read()')).not.toContain("runs don't show");
  });

  test('explorations list the same cases', () => {
    const { system } = checked(
      'node d[3]  run ZooKeeper(force_sync: false) on d  faults F { crash 3 of d with (recovers: true, loses: unsynced) }',
    );
    expect([limitsUnder(system!, 0), limitsUnder(system!, null)]).toMatchObject([
      [{ text: 'the writes that ZooKeeper loses in a power cut' }, { text: expect.stringContaining('break a rule of ZooKeeper') }],
      [],
    ]);
  });

  test('a risk of losing writes leaves downtime checked', () => {
    expect(open('NatsJetStream(num_replicas: 3)', powerCut, 'downtime(Api) <= 1min')).toBe('');
  });
});
