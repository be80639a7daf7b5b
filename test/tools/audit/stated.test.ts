import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { audited } from './audited.ts';
import { apart, budget, hiddenSettings, set, together } from './manifests.ts';

const claimed = (image: string, more: string) =>
  together(
    `${set({ image, spec: apart }).replace('" }]', `", volumeMounts: [{ name: data, mountPath: /data }], readinessProbe: { exec: { command: [check] } }, ${more} }]`)}  volumeClaimTemplates: [{ metadata: { name: data } }]\n`,
    budget('maxUnavailable: 1'),
  );
const env = (name: string, value: string) => `env: [{ name: ${name}, value: '${value}' }]`;
const servers = (count: number) => Array.from({ length: count }, (_, at) => `server.${at}=db-${at}:2888:3888`).join(' ');
const resource = (group: string, kind: string, spec: string) =>
  `apiVersion: ${group}/v1\nkind: ${kind}\nmetadata: { name: db }\nspec: { ${spec} }\n`;

it.each([
  ['zookeeper', env('ZOO_SERVERS', servers(5)), /DS6002: .*has 5 voters, but the input has 3 members/],
  ['zookeeper', env('ZOO_SERVERS', `${servers(3)}:observer`), /DS6002: .*has 2 voters/],
  ['etcd', 'args: ["--initial-cluster=a=http://a:2380"]', /not-checked: .*has 1 voter,/],
  ['etcd', 'args: ["--initial-cluster=$(PEERS)"]', /not-checked: .*can't count the voters/],
  ['etcd', 'args: ["--data-dir=$(DIR)"]', /not-checked: .*which volume/],
  ['consul', 'args: [-bootstrap-expect=5]', /DS6002: .*has 5 voters/],
  ['vault', env('VAULT_LOCAL_CONFIG', 'storage "file" {}'), /not-checked: .*unrelated Vaults/],
])('%s with %s is not said to survive', (image, more, expected) => {
  const { text } = audited(claimed(image, more));
  expect(text).toMatch(expected);
  expect(text).not.toContain('holds:');
});

it.each([
  ['zookeeper', env('ZOO_SERVERS', servers(3))],
  ['example/zookeeper', env('ZOOKEEPER_SERVERS', 'db-0,db-1,db-2')],
  ['etcd', 'args: [--data-dir=/data/etcd, "--initial-cluster=a=http://a,a=http://a2,b=http://b,c=http://c"]'],
])('%s with %s survives', (image, more) => {
  expect(audited(claimed(image, more)).lines[0]).toMatch(/^holds: .*survives drains/);
});

it.each([
  [claimed('etcd', 'args: [--data-dir=/database]'), /DS6010: .*`--data-dir` is `\/database`/],
  [claimed('etcd', 'args: [--data-dir=/data/../tmp]'), /DS6010/],
  [resource('rabbitmq.com', 'RabbitmqCluster', 'replicas: 3, persistence: { storage: "0" }'), /DS6010/],
  [resource('databases.spotahome.com', 'RedisFailover', 'redis: { replicas: 1 }'), /DS6002: .*`rfr-db`: it has only one member/],
  [resource('databases.spotahome.com', 'RedisFailover', 'sentinel: { enabled: false }'), /not-checked: .*it has no Sentinels/],
  [resource('pingcap.com', 'TidbCluster', 'pd: { replicas: 3 }, tidb: { replicas: 1 }'), /not-checked: whether the TiDB pods of `db`/],
  [resource('postgresql.cnpg.io', 'Cluster', 'instances: 2'), /risk: `db` can lose writes/],
  [
    resource(
      'elasticsearch.k8s.elastic.co',
      'Elasticsearch',
      'updateStrategy: { changeBudget: { maxUnavailable: 3 } }, nodeSets: [{ name: a, count: 3 }]',
    ),
    /not-checked: what an update does/,
  ],
  [
    set({ spec: apart.replace('{ topologyKey', '{ namespaces: [other], topologyKey') }),
    /not-checked: .*only counts pods in `other`.*assumed: .*namespace .*`other`/s,
  ],
  ['{"kind": "Service"}\n---\n{"kind": "StatefulSet", "metadata": {"name": "db"}}', /^not-checked: .*StatefulSet `db`/],
])('reports what the settings change (%#)', (text, expected) => {
  expect(audited(text).text).toMatch(expected);
});

const peers = '"--initial-cluster=a=http://a,b=http://b,c=http://c"';
const tutorial = (flags: string) => `command: [sh, -c, "start-zookeeper ${flags}"]`;
const shown = (image: string, more: string) => audited(claimed(image, more).replace(hiddenSettings, '')).text;

it.each([
  ['quay.io/coreos/etcd:v3.5.9', `command: [etcd, ${peers}]`, /DS6010: .*data directory/],
  ['example/etcd', `args: [${peers}]`, /not-checked: .*sets no `--data-dir`/],
  ['zookeeper', tutorial('--servers=3 --data_dir=/tmp/zk'), /DS6010/],
  ['zookeeper', tutorial('--servers=5'), /DS6002: .*has 5 voters/],
  ['zookeeper', tutorial('--servers=2'), /not-checked: .*has 2 voters/],
  ['zookeeper', 'args: []', /not-checked: .*form one cluster/],
  ['etcd', 'command: [etcd, --data-dir=/data]', /not-checked: .*form one cluster/],
  ['mongo', 'command: [mongod]', /not-checked: .*form one cluster/],
])('%s with only %s is not said to survive drains', (image, more, expected) => {
  const text = shown(image, more);
  expect(text).toMatch(expected);
  expect(text).not.toContain('survives drains');
});

it.each([
  ['etcd', 'command: [/start.sh]', 'form one cluster in which all vote, and keep their data on persistent volumes'],
  ['etcd', 'args: [--data-dir=/data], envFrom: [{ secretRef: { name: a } }]', 'form one cluster in which all vote'],
  ['zookeeper', tutorial('--servers=3'), 'keep their data on persistent volumes'],
  ['zookeeper', tutorial('--servers=3 --data_dir=/data/zk'), undefined],
  ['example/rabbitmq', 'envFrom: [{ secretRef: { name: a } }]', 'form one cluster, and keep their data on persistent volumes'],
])('%s with only %s survives, and what the input lacks is assumed', (image, more, expected) => {
  const text = shown(image, more);
  expect(text).toContain('survives drains');
  expect(/^assumed: the members of `db` (.*)/m.exec(text)?.[1]).toBe(expected);
});

it.each([
  ['opensearch', env('node.roles', 'data,ingest'), true],
  ['opensearch', env('node.roles', 'data,cluster_manager'), false],
  ['apache/kafka', env('KAFKA_PROCESS_ROLES', 'broker'), true],
  ['apache/kafka', env('KAFKA_PROCESS_ROLES', 'broker,controller'), false],
])('%s with %s lacks its voters: %s', (image, more, lacks) => {
  expect(/not-checked: the (masters|controllers) of `db`/.test(audited(claimed(image, more)).text)).toBe(lacks);
});

it("RabbitMQ's pods need one cookie", () => {
  const text = readFileSync(new URL('reported/rabbitmq-no-cookie.yaml', import.meta.url), 'utf8');
  const verdict = (manifest: string) =>
    audited(manifest).statements.filter(({ kind, topic }) => kind === 'holds' || topic?.name === 'no-shared-secret');
  expect(verdict(text).map(({ kind }) => kind)).toEqual(['not-checked']);
  const cookie = '- {name: RABBITMQ_ERLANG_COOKIE, valueFrom: {secretKeyRef: {name: broker, key: cookie}}}';
  expect(verdict(text.replace('env:', `env:\n            ${cookie}`)).map(({ kind }) => kind)).toEqual(['holds']);
});
