import { describe, expect, it } from 'vitest';
import { failsStrict } from '../../../src/findings/statement.ts';
import { withFewUnread } from '../../../src/tools/audit/words.ts';
import { audited } from './audited.ts';

const zone = 'topology.kubernetes.io/zone';
const apart = (matchLabels = {}) => ({
  podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: zone, labelSelector: { matchLabels } }] },
});
const affinity = apart();
const object = (apiVersion: string, kind: string, spec: object, metadata = {}) => ({
  apiVersion,
  kind,
  metadata: { name: 'db', ...metadata },
  spec,
});
const budget = object('policy/v1', 'PodDisruptionBudget', { maxUnavailable: 1, selector: {} });
const textOf = (objects: readonly object[]) => objects.map((each) => JSON.stringify(each)).join('\n---\n');

interface Change {
  args?: string[];
  env?: Record<string, string>;
  file?: string;
  volume?: object;
  annotations?: object;
}

const product =
  (image: string, mountPath: string, base: string[] = [], replicas = 3) =>
  ({ args = [], env = {}, file, volume, annotations }: Change = {}) => {
    const variables = Object.entries(env).map(([name, value]) => ({ name, value }));
    const container = {
      name: 'db',
      image,
      args: [...base, ...args],
      env: variables,
      readinessProbe: { exec: { command: ['check'] } },
      volumeMounts: [{ name: 'data', mountPath }],
    };
    const volumes = [...(file ? [{ name: 'conf', configMap: { name: 'db' } }] : []), ...(volume ? [{ name: 'data', ...volume }] : [])];
    const template = { metadata: { labels: { app: 'db' } }, spec: { affinity, containers: [container], volumes } };
    const volumeClaimTemplates = volume ? [] : [{ metadata: { name: 'data' } }];
    const map = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'db' }, data: { 'db.conf': file } };
    return [
      object('apps/v1', 'StatefulSet', { replicas, template, volumeClaimTemplates }, { annotations }),
      budget,
      ...(file ? [map] : []),
    ];
  };

/** `make` puts the change into the resource's spec. */
const operator =
  (group: string, kind: string, make: (change: object) => object, hasBudget = true) =>
  (change = {}) => [object(`${group}/v1`, kind, make(change)), ...(hasBudget ? [] : [budget])];

const etcd = product('etcd', '/data', ['--data-dir=/data', '--initial-cluster=a=http://a,b=http://b,c=http://c']);
const consul = product('consul', '/data', ['-bootstrap-expect=3', '-data-dir=/data']);
const mongo = product('mongo', '/data/db', ['--replSet=rs0']);
const galera = product('mariadb-galera', '/bitnami/mariadb');
const rabbit = ({ file = '', env, ...more }: Change = {}) =>
  product(
    'rabbitmq',
    '/var/lib/rabbitmq',
  )({ ...more, env: { RABBITMQ_ERLANG_COOKIE: 'shared', ...env }, file: `cluster_formation.peer_discovery_backend = k8s\n${file}` });
const cockroach = product('cockroach', '/data', ['--join=db-0']);
const vault = product('vault', '/data');
const keeper = product('clickhouse-keeper', '/data');
const nats = product('nats', '/data', ['-js', '--routes=nats://db-0']);
const redpanda = product('redpanda', '/data');
const search = product('opensearch', '/data');
const group = product('mysql', '/var/lib/mysql', ['--group-replication-start-on-boot=ON']);
const cassandra = product('cassandra', '/var/lib/cassandra', ['-Dseeds=db-0']);
const minio = product('minio', '/data', ['server', 'http://db-{0...3}/data'], 4);
const pxc = operator('pxc.percona.com', 'PerconaXtraDBCluster', (more) => ({
  pxc: { size: 3, affinity: { antiAffinityTopologyKey: zone }, ...more },
}));
const psmdb = operator('psmdb.percona.com', 'PerconaServerMongoDB', (more) => ({
  replsets: [{ name: 'rs0', size: 3, affinity: { antiAffinityTopologyKey: zone }, ...more }],
}));
const innodb = operator('mysql.oracle.com', 'InnoDBCluster', (more) => ({ instances: 3, podSpec: { affinity }, ...more }));
const eck = operator('elasticsearch.k8s.elastic.co', 'Elasticsearch', (more) => ({
  nodeSets: [{ name: 'a', count: 3, podTemplate: { spec: { affinity, containers: [{ name: 'elasticsearch' }] } } }],
  ...more,
}));
const crdb = (more = {}) => [
  object(
    'crdb.cockroachlabs.com/v1',
    'CrdbCluster',
    { nodes: 3, affinity, ...more },
    { annotations: { 'dsys-accept': 'setting affinity: the gate is on' } },
  ),
];
const zookeeper = operator('zookeeper.pravega.io', 'ZookeeperCluster', (more) => ({ replicas: 3, pod: { affinity }, ...more }));
const tidb = operator('pingcap.com', 'TidbCluster', (more) => ({ pd: { replicas: 3, affinity, ...more } }), false);
const cnpg = operator('postgresql.cnpg.io', 'Cluster', (more) => ({
  instances: 3,
  affinity: { podAntiAffinityType: 'required', topologyKey: zone },
  minSyncReplicas: 1,
  ...more,
}));
const community = operator(
  'mongodbcommunity.mongodb.com',
  'MongoDBCommunity',
  (more) => ({ members: 3, statefulSet: { spec: { template: { spec: { affinity } } } }, ...more }),
  false,
);
const rabbitmq = operator('rabbitmq.com', 'RabbitmqCluster', (more) => ({ replicas: 3, affinity, ...more }), false);
const strimzi = (more = {}) => [
  object('kafka.strimzi.io/v1', 'Kafka', {
    kafka: { config: { 'default.replication.factor': 3, 'min.insync.replicas': 2 }, template: { pod: { affinity } } },
  }),
  object(
    'kafka.strimzi.io/v1',
    'KafkaNodePool',
    { replicas: 3, roles: ['broker', 'controller'], ...more },
    { labels: { 'strimzi.io/cluster': 'db' } },
  ),
];
const redis = (customConfig: string[], annotations = {}) => [
  object(
    'databases.spotahome.com/v1',
    'RedisFailover',
    { sentinel: { affinity, customConfig }, redis: { affinity, storage: { persistentVolumeClaim: { metadata: { name: 'data' } } } } },
    { annotations },
  ),
];

/** What `--strict` fails on. */
function failures(objects: readonly object[]): string {
  const { errors, findings, statements } = audited(textOf(objects));
  return [
    ...errors.map(({ message }) => message),
    ...findings.filter(({ outcome }) => outcome).map(({ message }) => message),
    ...statements.filter(failsStrict).map(({ text }) => text),
  ].join('\n');
}

const dangers: [RegExp, (change?: never) => object[], object][] = [
  [/force-new-cluster/, etcd, { args: ['--force-new-cluster'] }],
  [/erases/, etcd, { args: ['--wal-dir=/wal'] }],
  [/hostPath/, etcd, { volume: { hostPath: { path: '/etcd' } } }],
  [/one claim/, etcd, { volume: { persistentVolumeClaim: { claimName: 'all' } } }],
  [/4 must be up/, minio, { env: { MINIO_STORAGE_CLASS_STANDARD: 'EC:0' } }],
  [/One machine/, strimzi, { template: { pod: { priorityClassName: 'high' } } }],
  [/only one member has a priority/, community, { memberConfig: [{ priority: '1' }, { priority: '0' }, { priority: '0' }] }],
  [/only 2 of its 3 members can vote/, community, { memberConfig: [{}, {}, { votes: 0 }] }],
  [/can lose writes/, cnpg, { postgresql: { parameters: { synchronous_commit: 'off' } } }],
  [/it has 2 members/, rabbitmq, { override: { statefulSet: { spec: { replicas: 2 } } } }],
  [/`-dev`/, consul, { args: ['-dev'] }],
  [/non-voting-server/, consul, { args: ['-non-voting-server'] }],
  [/read_replica/, consul, { file: '{"server":true,"read_replica":true}' }],
  [/server/, consul, { file: 'server = false' }],
  [/nojournal/, mongo, { args: ['--nojournal'] }],
  [/storageEngine/, mongo, { args: ['--storageEngine', 'inMemory'] }],
  [/journal.enabled/, mongo, { file: 'storage:\n  journal:\n    enabled: false\n' }],
  [/wsrep_provider_options/, galera, { file: '[mysqld]\nwsrep_provider_options="pc.ignore_sb=true;gcache.size=1G"\n' }],
  [/FORCE_SAFETOBOOTSTRAP/, galera, { env: { MARIADB_GALERA_FORCE_SAFETOBOOTSTRAP: 'yes' } }],
  [/wsrep_cluster_address/, galera, { args: ['--wsrep_cluster_address=gcomm://'] }],
  [/queue_type/, rabbit, { file: 'default_queue_type = classic' }],
  [/FORCE_BOOT/, rabbit, { env: { RABBITMQ_FORCE_BOOT: 'yes' } }],
  [/--store/, cockroach, { args: ['--store=type=mem,size=1GiB'] }],
  [/start-single-node/, cockroach, { args: ['start-single-node'] }],
  [/non_voter/, vault, { file: 'storage "raft" {\n  retry_join_as_non_voter = true\n}\n' }],
  [/force_sync/, keeper, { file: '<clickhouse>\n  <force_sync>false</force_sync>\n</clickhouse>\n' }],
  [/can_become_leader/, keeper, { file: '<server>\n  <can_become_leader>false</can_become_leader>\n</server>\n' }],
  [/max_file_store/, nats, { file: 'jetstream {\n  max_file_store: 0\n}\n' }],
  [/unsafe-bypass-fsync/, redpanda, { args: ['--unsafe-bypass-fsync=true'] }],
  [/default_topic_replications/, redpanda, { file: 'default_topic_replications: 1\n' }],
  [/erases/, redpanda, { volume: { emptyDir: {} } }],
  [/allocation.enable/, search, { env: { 'cluster.routing.allocation.enable': 'none' } }],
  [/number_of_replicas/, search, { file: 'cluster.default_number_of_replicas: 0\n' }],
  [/trx.commit/, group, { args: ['--innodb-flush-log-at-trx-commit=0'] }],
  [/force_members/, group, { file: '[mysqld]\ngroup_replication_force_members=db-0:33061\n' }],
  [/join_ring/, cassandra, { args: ['-Dcassandra.join_ring=false'] }],
  [/hostPath/, pxc, { volumeSpec: { hostPath: { path: '/data' } } }],
  [/wsrep_provider_options/, pxc, { configuration: '[mysqld]\nwsrep_provider_options="pc.weight=0"\n' }],
  [/replsetOverrides/, psmdb, { replsetOverrides: { 'db-rs0-1': { priority: 0 } } }],
  [/engine/, psmdb, { storage: { engine: 'inMemory' } }],
  [/erases/, innodb, { podSpec: { affinity, volumes: [{ name: 'datadir', emptyDir: {} }] } }],
  [/sync_binlog/, innodb, { mycnf: '[mysqld]\nsync_binlog=0\n' }],
  [/no disruption budget/, eck, { podDisruptionBudget: { spec: { minAvailable: 2, selector: { matchLabels: { app: 'other' } } } } }],
  [/--store/, crdb, { additionalArgs: ['--store=type=mem,size=1GiB'] }],
  [/maxUnavailableReplicas/, zookeeper, { maxUnavailableReplicas: 2 }],
  [/forceSync/, zookeeper, { config: { additionalConfig: { forceSync: 'no' } } }],
  [/max-replicas/, tidb, { config: '[replication]\nmax-replicas = 1\n' }],
];

describe('settings that change the answer', () => {
  it.each(dangers)('%s fails --strict, and the manifest without it passes', (expected, make, change) => {
    expect(failures(make())).toBe('');
    expect(failures(make(change as never))).toMatch(expected);
  });

  it("counts the Sentinels' quorum", () => {
    expect(failures(redis(['quorum 3']))).toMatch(/failovers by `rfs-db`: it has 3 members, and 3 must be up/);
  });
});

it('names an unknown setting without failing, and leaves out irrelevant and harmless ones', () => {
  const objects = etcd({ args: ['--shiny=1', '--log-level=info', '--force-new-cluster=false'] });
  expect(failures(objects)).toBe('');
  expect(audited(textOf(objects)).lines).toContain("assumed: the settings that dsys doesn't interpret are harmless to `db`: `--shiny`");
});

describe('directories', () => {
  const kafka = ['--default.replication.factor=3', '--min.insync.replicas=2'];
  it.each([
    ['mongo:7', '/data', '/data/db', ['--replSet=rs0']],
    ['confluentinc/cp-kafka:7.6.0', '/var/lib/kafka', '/var/lib/kafka/data', kafka],
    ['hashicorp/consul', '/consul', '/consul/data', ['-bootstrap-expect=3', '-data-dir=/consul/data/a']],
  ])('reports a claim that a VOLUME of %s hides', (image, parent, path, args) => {
    expect(failures(product(image, parent, args)())).toContain(`the image declares \`VOLUME ${path}\``);
    expect(failures(product(image, path, args)())).toBe('');
  });

  it('knows that the VOLUME of PostgreSQL moved, and reports it for a single server', () => {
    expect(failures(product('postgres:17', '/var/lib/postgresql', [], 1)())).toContain('VOLUME');
    expect(failures(product('postgres:18', '/var/lib/postgresql', [], 1)())).not.toContain('VOLUME');
  });

  it('states an assumption for an unknown image', () => {
    expect(audited(textOf(product('acme/mongo', '/data', ['--replSet=rs0'])())).text).toMatch(/assumed: .* no `VOLUME \/data\/db`/);
  });

  it('compares each directory with the volumes, and names it', () => {
    const raft = (path: string) => vault({ file: `storage "raft" {\n path = "${path}"\n}\n` });
    expect(failures(raft('/vault/file'))).toMatch(/erases.*`storage.path` is `\/vault\/file`/);
    expect(failures(raft('/data/raft'))).toBe('');
    expect(failures(etcd({ args: ['--wal-dir=/wal'] }))).toContain('`--wal-dir` is `/wal`');
    expect(failures(keeper({ args: ['--log_storage_path=/log'] }))).toMatch(/whether `db` survives.*`--log_storage_path` is `\/log`/);
  });

  it('reports pods without any mount', () => {
    const spec = { affinity, containers: [{ name: 'db', image: 'cockroach', args: ['--join=db-0'] }] };
    expect(failures([object('apps/v1', 'StatefulSet', { replicas: 3, template: { spec } })])).toContain('no persistent volume');
  });
});

it('neither suggests nor matches a label whose field is missing', () => {
  const tenant = 'apiVersion: minio.min.io/v2\nkind: Tenant\nmetadata:\n  name: db\nspec:\n  pools:\n  - servers: 4\n';
  const empty = object('policy/v1', 'PodDisruptionBudget', { maxUnavailable: 1, selector: { matchLabels: { 'v1.min.io/pool': '' } } });
  const { findings } = audited(tenant);
  expect(findings.flatMap(({ fixes = [] }) => fixes)).toEqual([]);
  expect(findings.map(({ help }) => help).join()).toContain('`spec.pools[0].affinity.podAntiAffinity`');
  expect(audited(tenant, textOf([empty])).text).toContain('no disruption budget here covers');
});

it('says that copies may share a zone if the product ignores zones', () => {
  const topologySpreadConstraints = [{ maxSkew: 1, minDomains: 3, topologyKey: zone, labelSelector: { matchLabels: {} } }];
  const { text } = audited(textOf(strimzi({ replicas: 6, roles: ['broker'], template: { pod: { topologySpreadConstraints } } })));
  expect(text).toContain('without `broker.rack`, several or all copies of a partition may be in one zone');
  expect(text).not.toMatch(/any one (machine or )?zone/);
});

it.each([
  ['cockroach', 'start-single-node', '--join'],
  ['nats', '-js', '`routes`'],
])('says how a single %s becomes a cluster', (image, argument, expected) => {
  expect(
    audited(textOf(product(image, '/data', [argument], 1)()))
      .findings.map(({ help }) => help)
      .join(),
  ).toContain(expected);
});

it('lists all unread settings, also one whose name is only partly irrelevant', () => {
  const { statements } = audited(textOf(etcd({ args: [...'abcdefg'].map((name) => `--x${name}=1`).concat('--service-quorum=1') })));
  expect(statements.map(({ text }) => text).join()).toContain('`--xg` and `--service-quorum`');
  expect(statements.map((each) => withFewUnread(each).text).join()).toContain('`--xe` and 3 more (`--verbose` lists all)');
});

it('marks a service without a verdict', () => {
  expect(audited(textOf(etcd({ args: ['--force-new-cluster'] }))).statements.some(({ lacksVerdict }) => lacksVerdict)).toBe(true);
});

describe('dsys-accept', () => {
  it('accepts a risk by its outcome, and no other', () => {
    const objects = redis([], { 'dsys-accept': 'lost_writes: it is a cache' });
    expect(failures(objects)).toBe('');
    expect(audited(textOf(objects)).text).toMatch(/accepted: `rfr-db` can lose writes.*Reason: "it is a cache"/);
    expect(failures(redis([], { 'dsys-accept': 'stops: never mind' }))).toMatch(/can lose writes/);
  });

  it('accepts a warning and an unread setting', () => {
    const annotations = { 'dsys-accept': 'data_loss, lost_writes: a test\nsetting --unsafe-no-fsync: a test' };
    expect(failures(etcd({ args: ['--unsafe-no-fsync', '--wal-dir=/wal'], annotations }))).toBe('');
  });

  it('accepts erased data as `data_loss`, but not as `lost_writes`', () => {
    const failed = (harm: string) => failures(etcd({ args: ['--wal-dir=/wal'], annotations: { 'dsys-accept': `${harm}: a test` } }));
    expect(failed('data_loss')).toBe('');
    expect(failed('lost_writes')).toContain('Each eviction erases');
  });

  it.each(['lost_writes', 'lost_writes:', 'lost: why'])('refuses `%s`', (value) => {
    expect(failures(redis([], { 'dsys-accept': value }))).toMatch(/`dsys-accept` must have lines/);
  });
});

it('does not say that pods which are pinned to one machine survive its loss', () => {
  const pinned = textOf(etcd())
    .replace('"containers"', '"nodeName":"n1","containers"')
    .replaceAll('kubernetes.io/hostname', 'topology.kubernetes.io/zone');
  const { text } = audited(pinned);
  expect(text).toContain('Losing machine `n1` stops');
  expect(text).not.toMatch(/survives.*loss of/);
});
