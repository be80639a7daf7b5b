// A finding names the cause in the user's own names, and what it says to write works.
import { expect, test } from 'vitest';
import { coalitionsOf } from '../../../src/analysis/views/overview/coalitions.ts';
import type { Finding } from '../../../src/findings/finding.ts';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { checkOne } from '../../support/one-system.ts';
import { factsOf } from '../../support/told.ts';

const uri = 'file:///work/a.dsys';
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });

function check(text: string): readonly Finding[] {
  workspace.setText(uri, text);
  return checkFile(workspace, uri).findings.filter(({ severity }) => severity === 'error' || severity === 'warning');
}

function find(text: string, code: string): Finding | undefined {
  return check(text).find((each) => each.code === code);
}

function listQuoted(text: string | undefined): string[] {
  return [...(text ?? '').matchAll(/`([^`]+)`/g)].map(([, quoted]) => quoted!);
}

test.each([
  ['', 'Site in a'],
  ['size: Int, ', 'Site(size: max(1, 2)) in a'],
  ['', 'Site in [a, b]'],
])('a copy with `in` is told how to pass its zone: %s%s', (parameters, copy) => {
  const write = (part: string, line: string) => `${part}\nsystem S {\n  zone a, b\n  part site = ${line}\n}`;
  const [call, , parameter, place] = listQuoted(find(write(`part Site(${parameters}) { node web[2] }`, copy), 'DS0002')?.help);
  const errors = check(write(`part Site(${parameters}${parameter}) { node web[2] ${place} }`, call!));
  expect(errors.filter(({ severity }) => severity === 'error')).toEqual([]);
});

test('a wrong path of the library is corrected by the imported name', () => {
  const finding = find('import PeerDiscovery from "dsys/dht/peer-discovery"', 'DS1201');
  expect(finding?.fixes?.[0]?.edits[0]?.text).toBe('"dsys/dht/discovery"');
});

const shop = (lines: string) => `import Postgres, Etcd from "dsys/products"
system S { node pg[3]  node user  run Etcd on pg  run Postgres as db on pg  service Shop { needs db }  ${lines} }`;

test.each(['call Transfer(1)', 'call Shoop'])('a metric of a workload with `%s` adds no second error', (call) => {
  const codes = check(shop(`workload payers on user { ${call} with (rate: 1/s) }  requires p99(latency(payers)) <= 5s`));
  expect(codes.filter(({ severity }) => severity === 'error')).toHaveLength(1);
});

test('a metric of a deployment asks for a call of its own operation', () => {
  const lines = 'workload buyers { call Shop with (rate: 1/s) }  scenario A (duration: 1s) { expect lost_writes(db) == 0 }';
  const finding = find(shop(lines), 'DS1260');
  expect(finding?.why).toBeDefined();
  expect(listQuoted(finding?.help)[0]).toContain('call db.Write(');
});

test.each([
  ['crash(any(peer, 6))', 1],
  ['crash(any(peer, 40%))', 2],
  ['crash(any(peer, 5))', undefined],
  ['crash(any(peer + spare, 6))', undefined],
  ['crash(any(peer + spare, 8))', 2],
])('%s exceeds its budgets by %s', (action, beyond) => {
  const text = `system S { node peer[19]  node spare[2]  faults F { crash 30% of peer  crash 1 of spare }
    scenario A under F (duration: 30s) { at 10s ${action} } }`;
  expect(find(text, 'DS2111')?.numbers?.beyond).toBe(beyond);
});

test('workers that wait for a preferred item name it, and a timeout frees them', () => {
  const write = (item: string) => `import RabbitMQQuorumQueue from "dsys/products"
  system S {
    node app[4] (cpu: 5ms, workers: 50)
    node mq[3]
    run RabbitMQQuorumQueue as queue on mq
    faults Patch { crash 2 of mq with (for: 5min) }
    service Pay { needs serving(app)  prefers ${item}  requires p99(latency) <= 800ms }
    workload tills { call Pay with (rate: 12/s, timeout: 1s) }
  }`;
  const finding = find(write('queue'), 'DS3907');
  expect(factsOf(finding, 'workers')).toMatchObject([{ names: ['app'], awaited: ['queue'] }]);
  expect(listQuoted(finding?.message)).toContain('queue');
  expect(find(write(listQuoted(finding?.help)[0]!.replace('…', '200ms')), 'DS3907')).toBeUndefined();
});

test('a split names the role that no side has enough of', () => {
  const text = `import MongoDB from "dsys/products"
  system S {
    node core (forwards: true)  node mongo[2]  node arb
    link mongo + arb -- core
    faults Wan { cut any link }
    run MongoDB(w: "majority") as orders on data: mongo, arbiter: arb
  }`;
  expect(factsOf(find(text, 'DS3910'), 'too-few')).toMatchObject([{ names: ['mongo'], left: 1, needed: 2, part: 'largest' }]);
});

test('a sharded store says why it needs so many nodes', () => {
  const text = `import Cassandra from "dsys/products"
  system S {
    zone r1, r2, r3
    node cass[6] in [r1, r2, r3]
    backup nightly of metrics in r1 (every: 24h, restore: 6h)
    faults Rack { outage any zone }
    run Cassandra(replication_factor: 3, write_consistency: "QUORUM") as metrics on cass
    service Board { needs metrics  survives Rack with (rto: 1min) }
  }`;
  expect(factsOf(find(text, 'DS3906'), 'too-few')).toMatchObject([{ left: 4, needed: 5, shard: 'partition' }]);
});

test('a host that keeps its peers is told whom it loses, at the line of the cut link', () => {
  const text = `system S {
    node relay (forwards: true)  node peer[3] (forwards: false)
    link peer -- peer
    link peer -- relay
    faults Cable { cut 1 link }
    requires stays_connected
  }`;
  const [split] = factsOf(find(text, 'DS3005'), 'split');
  expect(split?.unreached).toBeDefined();
  expect(text.slice(split?.span?.start, split?.span?.end)).toBe('link peer -- relay');
});

test('an overlay is no ledger that could fork', () => {
  const text = `import PeerDiscovery from "dsys/dht/discovery"
  system S { node peer[12]  timing partially_synchronous(delay: 200ms, gst: 1s)  run PeerDiscovery(target: 4) on peer }`;
  expect(coalitionsOf(checkOne(text).system, 1)).toEqual([]);
});

test('new links say that they are parallel to existing ones', () => {
  const text = `system S {
    node relay (forwards: true)  node peer[3] (forwards: false)
    link peer -- relay
    faults Cable { cut 1 link }
    requires stays_connected
  }`;
  const [finding] = checkOne(text, { fixes: true }).problems;
  expect(finding?.fixes?.map(({ title }) => title).join()).toContain('3 links (all parallel');
});

test('a quorum without nodes names the setting that lists no member', () => {
  const text = `import PeerDiscovery from "dsys/dht/discovery"
  system S { node boot[2]  node peer[12]  run PeerDiscovery(boot: boot, target: 4) on peer }`;
  expect(factsOf(find(text, 'DS3007'), 'not-running')).toMatchObject([{ names: ['boot[0]', 'boot[1]'], setting: 'boot' }]);
});
