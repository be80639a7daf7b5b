import { describe, expect, it } from 'vitest';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { catalogue } from '../../../src/tools/audit/catalogue.ts';
import { exactly, Judge } from '../../../src/tools/audit/judge.ts';
import type { Cluster, Member } from '../../../src/tools/audit/reader.ts';

const judge = new Judge(nodeLibrary(import.meta.url));
const settingsOf = (values: object) => Object.fromEntries(Object.entries(values).map(([name, value]) => [name, { value }]));

function cluster(product: Cluster['product'], size: number | Partial<Member>[], values = {}, more: Partial<Cluster> = {}): Cluster {
  const at = { uri: 'file:///input', start: 0, end: 0 };
  const members = (typeof size === 'number' ? Array(size).fill({}) : size).map((member, index) => ({ name: `m${index}`, at, ...member }));
  const externalRoles = catalogue.find((entry) => entry.product === product)?.externalRoles ?? [];
  return { name: 'db', at, product, members, settings: settingsOf(values), externalRoles, ...more };
}

describe("the product's requirements decide how many members it can lose", () => {
  const quorum = { replication_factor: 3, read_consistency: 'QUORUM', write_consistency: 'QUORUM' };
  it.each<[Cluster['product'], number | Partial<Member>[], object, number]>([
    ['Etcd', 1, {}, 0],
    ['Etcd', 4, {}, 1],
    ['Vault', 5, {}, 2],
    ['MongoDB', [{}, {}, { roles: ['arbiter'] }], {}, 1],
    ['MongoDB', [{}, {}, { weight: 0 }], { priority: [1, 1, 0] }, 0],
    ['Kafka', 5, { replication_factor: 3, min_insync_replicas: 2 }, 1],
    ['Kafka', 3, { replication_factor: 3, min_insync_replicas: 1 }, 2],
    ['Kafka', 2, { replication_factor: 3 }, -1],
    ['Cassandra', 12, quorum, 1],
    ['Postgres', 2, {}, 1],
    ['Redis', 3, {}, 1],
    ['RedisCluster', 6, {}, 1],
    ['MinIO', 4, {}, 1],
    ['Elasticsearch', 3, {}, 1],
    ['Pulsar', 4, {}, 1],
    ['Galera', 3, {}, 1],
    [{ needs: 2 }, 5, {}, 3],
    [{ needs: 'majority', copies: 3 }, 9, {}, 1],
  ])('%j with %j members', (product, size, values, expected) => {
    const checked = cluster(product, size, values);
    expect([judge.tolerance(checked), judge.gapsOf(checked)]).toEqual([expected, []]);
  });
});

it('names the replica sets that a loss stops, with stale copies only for the present', () => {
  const { at } = cluster('Kafka', 0);
  const replicaSets = [
    { name: 'a', at, members: [0, 1, 2] },
    { name: 'b', at, members: [1, 2, 3], stale: [3] },
  ];
  const kafka = cluster('Kafka', 4, { replication_factor: 3, min_insync_replicas: 2 }, { replicaSets });
  const stopped = (lost: number[], when?: 'now') => judge.lose(kafka, exactly(lost), when).affected.map(({ name }) => name);
  expect([stopped([0, 1]), stopped([0, 3]), stopped([1]), stopped([1], 'now')]).toEqual([['a'], [], [], ['b']]);
});

it('has no verdict for settings that the product refuses', () => {
  const refused = cluster('Kafka', 3, { replication_factor: 0 });
  judge.tolerance(refused);
  expect(judge.gapsOf(refused).map(({ text }) => text)).toEqual([expect.stringContaining('replication_factor')]);
});
