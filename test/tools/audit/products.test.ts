import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import operators from '../../../library/operators.json' with { type: 'json' };
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { catalogue, entryNamed } from '../../../src/tools/audit/catalogue.ts';
import { apart, audited, budget, clustersOf, findingsIn, imported, library, set, together } from './manifests.ts';

const manual = readFileSync(new URL('../../../docs/guides/audit.md', import.meta.url), 'utf8').replace(/\s+/g, ' ');
const workspace = new Workspace({ readText: () => undefined, library });
const entries = catalogue.filter((entry) => entryNamed(entry.name) === entry && entry.product !== null);

describe('library/products.json', () => {
  it.each(entries)('$name has settings and roles that its product accepts', ({ name }) => {
    const text = together(
      set({ image: 'own', replicas: 7, spec: apart, metadata: `\n  annotations: { dsys-product: ${name} }` }),
      budget('maxUnavailable: 1'),
    );
    const { findings, statements } = audited(text);
    // Only Kafka's defaults leave no spare copy.
    expect(findings.map(({ code }) => code)).toEqual(name === 'Kafka' ? ['DS6004'] : []);
    // Only the genesis file has the power of each validator.
    expect(statements.some(({ kind }) => kind === 'holds')).toBe(name !== 'Kafka' && name !== 'CometBFT');
    workspace.setText('file:///model.dsys', imported([text]));
    expect(workspace.check('file:///model.dsys').findings.filter(({ severity }) => severity === 'error')).toEqual([]);
  });

  it.each([
    ['hashicorp/vault:1.19', 'db', '', 'Vault'],
    ['bitnami/redis-cluster:8', 'db', '', 'RedisCluster'],
    ['redis:8', 'db', ', args: [--cluster-enabled, "yes"]', 'RedisCluster'],
    ['redis:8', 'db', ' }, { name: sentinel, image: "redis:8"', 'Redis'],
    ['redis:8', 'db', '', null],
    ['nats:2', 'db', ', args: [-js]', 'NatsJetStream'],
    ['nats:2', 'db', '', null],
    ['apachepulsar/pulsar-all:4', 'pulsar-zookeeper', '', 'ZooKeeper'],
    ['apachepulsar/pulsar-all:4', 'pulsar-bookie', '', 'Pulsar'],
    ['apachepulsar/pulsar-all:4', 'pulsar-proxy', '', null],
    ['bitnami/mongodb-sharded:8', 'shop-mongos', '', null],
    ['bitnami/mongodb-sharded:8', 'shop-configsvr', '', 'MongoDB'],
    ['k8ssandra/cass-management-api:4.1', 'db', '', 'Cassandra'],
    ['example/rabbitmq-consumer:4', 'db', '', null],
  ])('%s named %s with `%s` is %s', (image, name, more, product) => {
    const text = set({ image, name }).replace('" }]', `"${more} }]`);
    expect(clustersOf(text).map((cluster) => cluster.product)).toEqual([product]);
  });

  it('is listed in the manual', () => {
    const names = entries.filter(({ product, images }) => typeof product === 'string' && images.length > 0).map(({ name }) => name);
    expect(names.filter((name) => !manual.includes(name))).toEqual([]);
  });
});

describe('library/operators.json', () => {
  it('names known products, and is listed in the manual', () => {
    const sets = operators.flatMap((entry) => (entry.sets ?? []) as { product: string }[]);
    expect(sets.filter(({ product }) => !entryNamed(product))).toEqual([]);
    expect(operators.filter(({ kind }) => !manual.includes(`\`${kind}\``)).map(({ kind }) => kind)).toEqual([]);
  });

  const zone = (name: string) =>
    `{ nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: topology.kubernetes.io/zone, operator: In, values: [${name}] }] }] } } }`;
  const racks = (...zones: string[]) =>
    `datacenter: { racks: [${zones.map((name, at) => `{ name: r${at}, members: 1, placement: ${zone(name)} }`)}] }`;

  it.each([
    ['postgresql.cnpg.io', 'Cluster', 'instances: 3', ['DS6003']],
    ['postgresql.cnpg.io', 'Cluster', 'instances: 3, affinity: { podAntiAffinityType: required }', []],
    [
      'postgresql.cnpg.io',
      'Cluster',
      'instances: 2, affinity: { podAntiAffinityType: required }, postgresql: { synchronous: { number: 1 } }',
      ['DS6002'],
    ],
    ['postgresql.cnpg.io', 'Cluster', 'instances: 1', ['DS6002', 'DS6005']],
    ['rabbitmq.com', 'RabbitmqCluster', 'replicas: 3', ['DS6002', 'DS6003']],
    ['elasticsearch.k8s.elastic.co', 'Elasticsearch', 'nodeSets: [{ name: a, count: 3 }]', ['DS6003']],
    ['elasticsearch.k8s.elastic.co', 'Elasticsearch', 'podDisruptionBudget: {}, nodeSets: [{ name: a, count: 3 }]', ['DS6002', 'DS6003']],
    ['psmdb.percona.com', 'PerconaServerMongoDB', 'replsets: [{ name: rs0, size: 3 }]', []],
    [
      'psmdb.percona.com',
      'PerconaServerMongoDB',
      'replsets: [{ name: rs0, size: 3, affinity: { antiAffinityTopologyKey: none } }]',
      ['DS6003'],
    ],
    ['pxc.percona.com', 'PerconaXtraDBCluster', 'pxc: { size: 3, podDisruptionBudget: { maxUnavailable: 2 } }', ['DS6002']],
    ['mongodbcommunity.mongodb.com', 'MongoDBCommunity', 'members: 2, arbiters: 1', ['DS6002', 'DS6003']],
    [
      'ceph.rook.io',
      'CephCluster',
      'mon: { count: 3, allowMultiplePerNode: true }, disruptionManagement: { managePodBudgets: true }',
      ['DS6003'],
    ],
    ['ceph.rook.io', 'CephBlockPool', 'replicated: { size: 1 }', ['DS6002']],
    ['platform.confluent.io', 'Kafka', 'replicas: 3, oneReplicaPerNode: true', []],
    [
      'platform.confluent.io',
      'Kafka',
      'replicas: 3, oneReplicaPerNode: true, configOverrides: { server: [min.insync.replicas=3] }',
      ['DS6004'],
    ],
    ['scylla.scylladb.com', 'ScyllaCluster', racks('a', 'b', 'c'), []],
    ['scylla.scylladb.com', 'ScyllaCluster', racks('a', 'b', 'b'), ['DS6001', 'DS6003']],
    ['pingcap.com', 'TidbCluster', 'pd: { replicas: 1 }', ['DS6002']],
  ])('%s %s with %s', (group, kind, spec, codes) => {
    const text = `apiVersion: ${group}/v1\nkind: ${kind}\nmetadata: { name: db }\nspec: { ${spec} }\n`;
    expect(findingsIn(text).map(({ code }) => code)).toEqual(codes);
  });
});

it('a cluster far beyond the limit of members is not checked', () => {
  const { statements } = audited(set({ image: 'zookeeper:3.9', replicas: 150_000 }));
  expect(statements.filter(({ kind }) => kind === 'holds')).toEqual([]);
  expect(statements).toContainEqual(
    expect.objectContaining({ kind: 'not-checked', text: expect.stringContaining('more than 1000 members') }),
  );
});
