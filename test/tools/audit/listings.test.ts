import { describe, expect, it } from 'vitest';
import { someOf } from '../../support/tries.ts';
import { audited, captured } from './audited.ts';

const topic = (name: string, configs: string, ...partitions: string[]) =>
  [
    `Topic: ${name}\tTopicId: x3Zq\tPartitionCount: ${partitions.length}\tReplicationFactor: 3\tConfigs: ${configs}`,
    ...partitions.map((text, index) => {
      const [replicas = '', isr = replicas] = text.split(' ');
      return `\tTopic: ${name}\tPartition: ${index}\tLeader: ${isr[0] ?? 'none'}\tReplicas: ${replicas}\tIsr: ${isr}\tElr: \tLastKnownElr: `;
    }),
    '',
  ].join('\n');
const orders = topic('orders', 'min.insync.replicas=2,cleanup.policy=compact,delete', '1,2,3', '4,3,2');
const brokerLists: Record<string, (racks: string[]) => string> = {
  'kafka-broker-api-versions': (racks) =>
    racks
      .map((rack, i) => `k${i + 1}:9092 (id: ${i + 1} rack: ${rack} isFenced: false) -> (\n\tProduce(0): 0 to 11 [usable: 11]\n)\n`)
      .join(''),
  'kafka-cluster': (racks) =>
    `ID         HOST PORT       RACK STATE      ENDPOINT_TYPE  \n${racks.map((rack, i) => `${i + 1}          k${i + 1}   9092       ${rack} unfenced   broker\n`).join('')}`,
  'kafka-configs': (racks) =>
    racks.map((rack, i) => `All configs for broker ${i + 1} are:\n  broker.rack=${rack} sensitive=false synonyms={}\n`).join(''),
};
const brokers = (racks: string) => brokerLists['kafka-broker-api-versions']?.(racks.split(' ')) ?? '';

const ring = (name: string, ...nodes: string[]) =>
  [
    `Datacenter: ${name}\n===============\nStatus=Up/Down\n|/ State=Normal/Leaving/Joining/Moving`,
    '--  Address    Load       Tokens  Owns (effective)  Host ID                               Rack',
    ...nodes.map((node, i) => {
      const [state, owns, rack] = node.split(' ');
      return `${state}  10.0.${name.length}.${i}  1.21 GiB   16      ${owns}            6d194555-f6eb-41d0-c000-00000000000${i}  ${rack}`;
    }),
    '\n',
  ].join('\n');

const mongosh = (...members: string[]) => `{
  _id: 'rs0',
  version: 3,
  members: [
${members.map((member, i) => `    { _id: ${i}, host: 'db${i}:27017', secondaryDelaySecs: Long('0'), ${member} }`).join(',\n')}
  ],
  protocolVersion: Long('1'),
  settings: { getLastErrorDefaults: { w: 1, wtimeout: 0 }, replicaSetId: ObjectId('65a1f0c2e4b0a1b2c3d4e5f6') }
}\n`;
const inZones = (zones: string) => zones.split(' ').map((zone) => `votes: 1, priority: 1, tags: { az: '${zone}' }`);

describe('Kafka', () => {
  it.each(Object.keys(brokerLists))('takes the racks from %s', (tool) => {
    const { findings, text } = audited(orders, brokerLists[tool]?.(['a', 'b', 'c', 'c']) ?? '');
    expect(text).toMatch(/error DS6001: Losing zone `c` stops writes .*topic `orders`/);
    expect(findings).toHaveLength(1);
  });
  it('survives a zone if every partition has three racks', () => {
    expect(audited(brokers('a b c a'), orders).text).toMatch(/^holds: `kafka` survives the loss of any one machine or zone/);
  });
  it.each([[[]], [[brokers('a b null a')]]])('says nothing about zones without all racks', (more) => {
    const { text } = audited(orders, ...more);
    expect(text).toMatch(/not-checked: what losing a (machine or )?zone/);
    expect(text).not.toMatch(/holds: .*zone/);
  });
  it('reports topics that need every replica, without editing the listing', () => {
    const { findings, text } = audited(orders + topic('strict', 'min.insync.replicas=3', '1,2,3') + topic('lone', '', '2'));
    expect(text).toMatch(/error DS6004: .*`strict`.*`min.insync.replicas` is 3/);
    expect(text).toMatch(/DS6004: .*`lone`.*only one copy/);
    expect(findings.flatMap(({ fixes = [] }) => fixes)).toEqual([]);
  });
  it('counts replicas that are out of sync, and brokers that are gone', () => {
    const lagging = topic('orders', 'min.insync.replicas=2', '1,2,3 1,2');
    expect(audited(lagging).text).toMatch(/error DS6001: `kafka` can't lose any other machine now/);
    expect(audited(lagging).text).toContain('in sync only on `broker 1` and `broker 2`, and it needs 2 in-sync copies');
    expect(audited(lagging, brokers('a b')).text).toContain('(not `broker 3`)');
    expect(audited(topic('orders', '', '1,2,3 ')).text).toMatch(/error DS6001: Too few members/);
  });
  it("doesn't pass brokers without topics", () => {
    expect(audited(brokers('a b c')).lines).toEqual([expect.stringMatching(/^not-checked: Kafka, because its topics are missing/)]);
  });
});

describe('Redis Cluster', () => {
  const healthy = captured('redis-healthy.txt');
  it('survives a machine as redis-cli has created it', () => {
    expect(audited(healthy).text).toMatch(/^holds: `redis` survives the loss of any one machine with the current placement/);
  });
  it('finds a replica next to its master', () => {
    expect(audited(healthy.replace('127.0.78.2:17004', '127.0.78.1:17004')).text).toMatch(/error DS6001: Losing machine `127.0.78.1`/);
  });
  it('has no spare after a replica has failed', () => {
    expect(audited(captured('redis-failed.txt')).text).toMatch(/error DS6001: .*\(not `127.0.78.3:17006`\)/);
  });
  it("doesn't count on a replica that refuses to take over", () => {
    expect(audited(healthy.replace(' slave ', ' slave,nofailover ')).findings[0]?.help).toBe('Add a replica to `127.0.78.1:17001`.');
  });
});

describe('Cassandra', () => {
  it('survives a zone with three racks, and not with two', () => {
    expect(audited(ring('dc1', 'UN 100.0% a', 'UN 100.0% b', 'UN 50.1% c', 'UN 49.9% c', 'UJ ? c')).text).toMatch(
      /^holds: .* machine or zone/,
    );
    expect(audited(ring('dc1', 'UN 75.0% a', 'UN 75.0% a', 'UN 75.0% b', 'UN 75.0% b')).text).toMatch(/DS6001: Losing zone `a`/);
  });
  it('takes the replication factor from the shares, or says what it assumes', () => {
    expect(audited(ring('dc1', 'UN 66.7% a', 'UN 66.7% b', 'UN 66.7% c')).text).toMatch(/DS6004: .*both copies/);
    expect(audited(ring('dc1', 'UN ? a', 'UN ? b', 'UN ? c')).text).toContain('assumed: the keyspaces of `dc1` have 3 copies');
  });
  it.each([
    ['a b UNKNOWN_RACK', true],
    ['eu-1a eu-1b rack1', true],
    ['rack1 rack2 rack3', false],
  ])('doubts a default name among the racks %s: %s', (racks, isDoubted) => {
    const { text } = audited(ring('dc1', ...racks.split(' ').map((rack) => `UN 100.0% ${rack}`)));
    expect(/not-checked: .* looks like a default name/.test(text)).toBe(isDoubted);
  });
  it('checks each data center, and takes the default rack for no zone', () => {
    const { text } = audited(ring('eu', ...Array(3).fill('UN 100.0% rack1')) + ring('asia', 'UN 100.0% a', 'DN 100.0% b', 'UN 100.0% c'));
    expect(text).toContain('not-checked: what losing a zone does to `eu`');
    expect(text).toContain("error DS6001: `asia` can't lose any other machine now");
  });
});

describe('MongoDB', () => {
  const fragile = mongosh(...inZones('a a b'));
  const json = fragile.replace(/Long\('(\d)'\)/g, '{ "$numberLong": "$1" }').replace(/ObjectId\((.*?)\)/, '$1');
  it.each([
    ['mongosh', fragile],
    ['the old shell', fragile.replace(/(\w+): /g, '"$1" : ').replace(/Long\('(\d)'\)/g, 'NumberLong($1)')],
    ['JSON', json.replace(/(\w+): /g, '"$1": ').replaceAll("'", '"')],
    ['replSetGetConfig', `{ config: ${fragile}, ok: 1, operationTime: Timestamp({ t: 1, i: 1 }) }`],
  ])('reads %s', (_, text) => {
    expect(audited(text).text).toMatch(/^error DS6001: Losing zone `a` stops writes to `rs0`/);
  });
  it("doesn't take a script for a listing", () => {
    expect(audited(`command: mongosh --eval "rs.initiate({_id:'rs0',members:[{_id:0,host:'db'}]})"\n`).foreign).toHaveLength(1);
  });
  it('counts votes, priorities and arbiters', () => {
    expect(audited(mongosh(...inZones('a b c'))).text).toMatch(/^holds: .* machine or zone/);
    expect(audited(mongosh('', '', 'votes: 0, priority: 0')).text).toContain('DS6002');
    expect(audited(mongosh('priority: 0.5', 'priority: 0', 'priority: 0')).text).toContain('DS6002');
    expect(audited(mongosh('', '', 'arbiterOnly: true, priority: 0')).text).toContain('risk: `rs0` can lose writes');
    expect(audited(mongosh('', '', 'priority: 0, secondaryDelaySecs: 3600')).text).toContain('can wait 1h');
  });
});

describe('etcd', () => {
  it.each(['etcd-simple.txt', 'etcd-table.txt', 'etcd-json.txt'])('reads %s, and leaves out the learner', (name) => {
    const text = captured(name);
    expect(audited(text).text).toMatch(/^holds: `etcd` survives the loss of any one machine with the current placement/);
    expect(audited(text.replaceAll('77.2', '77.1')).text).toMatch(/^error DS6001: Losing machine `127.0.77.1` .* 2 of the 3 members/);
    expect(audited(text.replace('true', 'false')).text).toMatch(/error DS6001: `etcd` can't lose any other machine now/);
  });
  it("doesn't take pods for machines", () => {
    const { text } = audited(captured('etcd-simple.txt').replace(/127\.0\.77\.(\d)/g, 'etcd-$1.etcd.default.svc'));
    expect(text).toContain('not-checked: what losing a machine or zone');
  });
});

describe('every listing', () => {
  const samples = Object.entries({
    kafka: brokers('a b c a') + orders,
    redis: captured('redis-healthy.txt'),
    cassandra: ring('dc1', 'UN 100.0% eu-a', 'UN 50.0% eu-b', 'UN 100.0% eu-c', 'UN 50.0% eu-b'),
    mongodb: mongosh(...inZones('a b c')),
    'etcd, simple': captured('etcd-simple.txt'),
    'etcd, table': captured('etcd-table.txt'),
    'etcd, JSON': captured('etcd-json.txt'),
  });
  it.each(samples)('%s reads the same in a terminal session', (_, text) => {
    const colored = text.replace(/\b(true|false|master|UN|orders)\b|'\w+'/g, '\u001b[32m$&\u001b[0m');
    const session = `\u001b[1mops@db:~$\u001b[0m list {all}\nWarning: using a password on the command line\n${colored}ops@db:~$ \n`;
    expect(audited(session).lines).toEqual(audited(text).lines);
  });
  it.each(samples)('%s is an error if it ends inside a line', (name, text) => {
    // What follows the in-sync replicas isn't read.
    const end = name === 'kafka' ? text.lastIndexOf('Isr:') + 8 : text.trimEnd().length;
    const start = Math.max(text.lastIndexOf('\n', end - 1) + 10, end - 80);
    const cuts = [...new Set([end - 2, ...someOf(Array.from({ length: end - 2 - start }, (_, index) => start + index))])];
    for (const cut of name === 'mongodb' ? [end - 2, 200] : cuts)
      expect(audited(text.slice(0, cut)).lines, text.slice(0, cut)).toEqual([expect.stringMatching(/^invalid \d+: /)]);
  });
  it.each([
    [[orders.replace(/.*Partition: 1.*\n/, '')], 'has 2 partitions, but the output lists 1'],
    [[orders.replace(/.*\n/, '')], 'describe the topics without a filter'],
    [[orders, orders], 'listed twice'],
    [[orders, brokers('a b c')], "broker 4 is in sync here, but the brokers' list lacks it"],
    [[captured('redis-healthy.txt').replace('-16383', '-163')], 'have no master'],
    [[captured('redis-healthy.txt').repeat(2)], 'listed twice'],
    [[ring('dc1', 'UN 75.0% a', 'UN 75.0% b', 'UN 75.0% c')], "don't add up"],
    [[mongosh('votes: 2')], '`votes` must be 0 or 1'],
  ])('refuses what contradicts itself (%#)', (texts, message) => {
    expect(audited(...texts).lines).toEqual([expect.stringContaining(message)]);
  });
  it('is read next to the others in one file, but not inside a manifest', () => {
    expect(audited(captured('etcd-simple.txt') + captured('redis-healthy.txt')).text.match(/^holds/gm)).toHaveLength(2);
    const quoted = captured('etcd-simple.txt').replace(/^/gm, '    ');
    expect(audited(`apiVersion: v1\nkind: ConfigMap\nmetadata: { name: notes }\ndata:\n  list: |\n${quoted}`).text).not.toContain('`etcd`');
  });
});

it('does not say that Redis survives while replicas are disconnected', () => {
  const { text } = audited(captured('redis-healthy.txt').replace(/( slave .*) connected/g, '$1 disconnected'));
  expect(text).toMatch(/not-checked: .* as `disconnected`/);
  expect(text).not.toContain('holds:');
});

it.each([
  [[1, 0, 0], 'abc', 'on another machine'],
  [[1, 1, 0, 0, 0], 'aabbc', 'in another zone'],
])('blames the MongoDB priorities %j if no electable member is left', (priorities, zones, where) => {
  const members = priorities.map((priority, _id) => ({ _id, host: `h${_id}:27017`, priority, tags: { az: zones[_id] } }));
  const { findings } = audited(JSON.stringify({ _id: 'rs', version: 1, members }));
  expect(findings.filter(({ code }) => code === 'DS6001')).toMatchObject([
    { message: expect.stringContaining('no remaining member has a priority above 0'), help: expect.stringContaining(where) },
  ]);
});

it('does not trust an etcd listing in which two members have one peer URL', () => {
  const rows = [...'aab'].map((host, id) => `${id}, started, m${id}, http://${host}.db.svc:2380, http://${host}.db.svc:2379, false`);
  expect(audited(rows.join('\n')).text).toMatch(/^not-checked: .*two members have the peer URL `http:\/\/a.db.svc:2380`/);
});

it('does not claim to survive a zone if a machine with members of several zones is fatal', () => {
  const members = ['a:1', 'a:2', 'b:1'].map((host, _id) => ({ _id, host, tags: { zone: `z${_id}` } }));
  const { text } = audited(JSON.stringify({ _id: 'rs', version: 1, members }));
  expect(text).toContain('DS6001: Losing machine `a`');
  expect(text).not.toContain('holds:');
});

describe('listings of clusters that are changing or slow to fail over', () => {
  it.each(['UL', 'UM'])("doesn't vouch for a ring with a node in state %s", (state) => {
    const { text } = audited(ring('dc1', 'UN 100.0% a', 'UN 100.0% b', `${state} 100.0% c`));
    expect(text).toMatch(/not-checked: .*`10.0.3.2` is (leaving|moving)/);
    expect(text).not.toContain('holds:');
  });
  it('names a reassignment that removes replicas', () => {
    expect(audited(orders.replace('\tElr', '\tRemoving Replicas: 3\tElr')).text).toContain('after the reassignment of `orders`');
  });
  it('names a partition without a leader', () => {
    expect(audited(topic('orders', 'min.insync.replicas=2', '1,2,3 1', '1,2,3 ')).text).toContain(
      'partition 1 of topic `orders` has no leader',
    );
  });
  it.each([
    ['1', false],
    ["'majority'", false],
    ['3', true],
  ])("leaves MongoDB unchecked if its default write concern isn't modeled: %s", (w, isOpen) => {
    const config = mongosh(...inZones('a b c')).replace(
      /settings: \{(\s*getLastErrorDefaults: \{[^}]*\},?)?/,
      `settings: { getLastErrorDefaults: { w: ${w} },`,
    );
    expect(/not-checked: .*getLastErrorDefaults/.test(audited(config).text)).toBe(isOpen);
  });
  it("reads MongoDB's election timeout", () => {
    const slow = mongosh(...inZones('a b c')).replace('settings: {', 'settings: { electionTimeoutMillis: 3600000,');
    expect(audited(slow).text).toMatch(/risk: `rs0` can stop for up to .*because of its timeouts/);
  });
});

it("doesn't assume rack awareness that the ownership disproves", () => {
  const withShares = (...shares: number[]) => audited(ring('dc', ...shares.map((share, at) => `UN ${share}% ${'aaabbc'[at]}`))).text;
  expect(withShares(50, 50, 50, 50, 50, 50)).toMatch(/^warning DS6001: Losing one zone/);
  expect(withShares(33.4, 33.3, 33.4, 50, 50, 100)).toMatch(/^holds: .*or zone/);
});

it('reads zone tags in any letter case', () => {
  const members = ['east', 'East', 'west'].map((dc, _id) => ({ _id, host: `m${_id}:27017`, tags: { dc } }));
  expect(audited(JSON.stringify({ _id: 'rs0', version: 1, members })).text).toMatch(/^error DS6001: Losing zone `east`/);
});
