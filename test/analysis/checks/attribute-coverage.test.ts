import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { nodeLibrary } from '../../../src/language/frontend/node-library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import {
  callAttributes,
  linkAttributes,
  nodeAttributes,
  timingModels,
  zoneAttributes,
} from '../../../src/language/model/builtins/attributes.ts';
import { faultVerbs } from '../../../src/language/model/builtins/faults.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { summaryOf } from '../../../src/pipeline/summary.ts';

const uri = 'file:///work/a.dsys';
const workspace = new Workspace({
  readText: () => undefined,
  library: nodeLibrary(fileURLToPath(new URL('../../../package.json', import.meta.url))),
});

function check(text: string) {
  workspace.setText(uri, text);
  const report = checkFile(workspace, uri, {});
  const lines = summaryOf(report, { scenarios: 'skipped' }).map(({ kind, text }) => `${kind}: ${text}`);
  const found = report.findings.map(({ code, message }) => (code === 'DS3902' ? `${message} [${code}]` : code));
  return { report, said: [...found, ...lines].join('\n') };
}

const raft = ({ zone = '', node = '', link = '', timing = '', faults = 'crash 1 of q', call = '', to = 'any(q)', more = '' }) =>
  check(`import Raft from "dsys/consensus/raft"
system S {
  timing ${timing || 'partially_synchronous(delay: 20ms)'}
  zone a ${zone && `(${zone})`}  zone b, c
  node q[3] in [a, b, c] ${node && `(${node})`}
  ${link && `channel q -- q with (${link})`}
  faults F { ${faults} }
  run Raft on q
  ${call && `node app  workload w on app { call Submit(unique) to ${to} with (${call}) }`}
  ${more}
}`).said;

const calls = 'rate: 5/s, timeout: 1s, retries: 3';
const slowTransfer = /not-checked: how `Raft` copes with slow transfers \(sending .* to all neighbors takes up to /;
const slowDetour = 'link line(q) with (metric: 1, latency: 8ms)  link q[0] -- q[2] with (metric: 9, latency: 1ms)';
const slowReroute = 'node hub[2]  link hub -- q with (reroute: 1h)  service Api { needs Raft  requires downtime <= 1min }';
const bundled = 'workload many on q { call Submit(payload(1B, cpu: 1ms)) with (rate: 5000/s, bundle: 1s) }';
const harmless = (reason: string) => ({ reason });

/** For each attribute: an extreme value and what the check then says, or the reason why no value can make the verdict wrong. */
const table: Record<string, [Parameters<typeof raft>[0], RegExp] | { reason: string }> = {
  'zone.availability': [{ zone: 'availability: 10%' }, /not-checked: an outage of zone `a`/],
  'zone.mtbf': [{ zone: 'mtbf: 1s, mttr: 1min' }, /not-checked: an outage of zone `a`/],
  'zone.mttr': [{ zone: 'mtbf: 1h, mttr: 100h' }, /not-checked: an outage of zone `a`/],
  'node.availability': [{ node: 'availability: 10%' }, /DS3505/],
  'node.mtbf': [{ node: 'mtbf: 1s, mttr: 1min' }, /DS3505/],
  'node.mttr': [{ node: 'mtbf: 1h, mttr: 100h' }, /DS3505/],
  'node.cpu': [{ node: 'cpu: 200ms' }, /DS3002/],
  'node.read_capacity': [{ node: 'read_capacity: 1/s', call: calls }, /not-checked: whether the workloads exceed/],
  'node.write_capacity': [{ node: 'write_capacity: 1/s', call: calls }, /not-checked: whether the workloads exceed/],
  'node.weight': harmless('Only weighted quorums and code that reads weights use it, in checks and in runs alike.'),
  'node.stake': harmless('It is another name for `weight`.'),
  'node.drift': [{ node: 'drift: 90%' }, /not-checked: how `Raft` copes with 90% clock drift/],
  'node.compromise': [{ node: 'compromise: 90%' }, /not-checked: Byzantine nodes in `q`/],
  'node.refuses': harmless('Clients only learn sooner that a node is down.'),
  'node.capacity': harmless('It is only the unit of `serving`, which has its own checks.'),
  'node.workers': harmless('Only the requests of services take them, and those have their own checks.'),
  'node.queue': harmless('Only the requests of services wait in it.'),
  'slow.for': harmless('For protocols, the node counts as slow throughout.'),
  'zone.source': harmless('It only names the zone for `dsys audit`.'),
  'node.source': [{ node: 'source: "StatefulSet/q"' }, /assumed: the model matches its sources/],
  'node.signatures': [{ node: 'signatures: bls' }, /not-checked: .*the CPU time of signatures/],
  'node.cores': harmless('It only divides times that are listed as not checked.'),
  'node.cost': harmless('It only appears in comparisons of alternatives.'),
  'link.latency': [{ link: 'latency: lognormal(5ms, 1.0)' }, /not-checked: messages that take longer than the `delay` of 20ms/],
  'link.loss': [{ link: 'loss: 95%' }, /not-checked: how `Raft` copes with 95% message loss/],
  'link.duplicate': [{ link: 'duplicate: 90%' }, /not-checked: how `Raft` copes with 90% duplicated messages/],
  'link.reorder': [{ link: 'reorder: 90%' }, /not-checked: how `Raft` copes with 90% reordered messages/],
  'link.bandwidth': [{ link: 'bandwidth: 1Kbps' }, /not-checked: how `Raft` copes with a bandwidth of 1kbps/],
  'node.forwards': [{ node: 'forwards: false', more: 'node hub (forwards: false)  link hub -- q' }, /DS300[245]/],
  'node.virtual': [{ more: 'node lock (virtual: true)  dependencies of lock { needs q[0] }  service Api { needs lock }' }, /DS3901/],
  'node.nat': [{ node: 'nat: true' }, /DS300[245]/],
  'link.count': [{ faults: 'cut 1 of q', more: 'link line(q) with (count: 2)  requires stays_connected' }, /holds: .*stays connected/],
  'link.metric': [{ more: `${slowDetour}  requires worst_latency <= 10ms` }, /DS3005/],
  'link.reroute': [{ faults: 'crash 1 of hub', more: slowReroute }, /DS3904/],
  'link.fifo': harmless('It only rules out some orders of delivery.'),
  'link.slow_start': [{ link: 'slow_start: true', more: 'workload big on q { call Submit(payload(1MB)) with (rate: 1/s) }' }, slowTransfer],
  'node.uplink': [{ node: 'uplink: 1Kbps' }, slowTransfer],
  'node.downlink': [{ node: 'downlink: 1Kbps' }, slowTransfer],
  'zone.uplink': [{ zone: 'uplink: 1Kbps' }, slowTransfer],
  'zone.downlink': [{ zone: 'downlink: 1Kbps' }, slowTransfer],
  'zone.share': harmless('It only places the nodes, and every check sees the placement.'),
  'synchronous.delay': [{ timing: 'synchronous(delay: 1us)' }, /DS2104/],
  'partially_synchronous.delay': [{ timing: 'partially_synchronous(delay: 1us)' }, /DS2105/],
  'partially_synchronous.gst': [{ timing: 'partially_synchronous(delay: 20ms, gst: 1h)' }, /assumed: .* after the first 1h/],
  'crash.recovers': harmless('A node that comes back counts as down, and the summary assumes that its disk survives.'),
  'crash.loses': [{ faults: 'crash 1 of q with (recovers: true, loses: all)' }, /DS3001/],
  'omission.side': [{ faults: 'omission 1 of q with (side: receive)' }, /not-checked: whether a member that sends but can't receive/],
  'omission.recovers': harmless('The node counts as down throughout.'),
  'slow.factor': [{ node: 'cpu: 1ms', faults: 'slow 1 of q with (factor: 1000)' }, /DS3002/],
  'slow.recovers': harmless('The node counts as slow throughout.'),
  ...Object.fromEntries(
    ['crash', 'omission', 'byzantine', 'cut'].flatMap((kind) =>
      ['chosen', 'risk'].map((name) => [`${kind}.${name}`, harmless('Quorums still face the worst choice.')]),
    ),
  ),
  'pause.for': [{ faults: 'pause 2 of q with (for: 1h)' }, /DS3013/],
  'skew.offset': [{ faults: 'skew 1 of q with (offset: 1h)' }, /not-checked: how `Raft` copes with clock skew/],
  'crash.for': harmless('For protocols, the node counts as down throughout. The goals of services read it.'),
  'outage.for': harmless('For protocols, the zone counts as down throughout. The goals of services read it.'),
  'byzantine.colludes': harmless('Requirements always assume that Byzantine nodes work together.'),
  'byzantine.recovers': [{ faults: 'byzantine 1 of q with (recovers: true)' }, /not-checked: an attacker who moves/],
  'outage.recovers': harmless('A zone that comes back counts as down, and the summary assumes that its disks survive.'),
  'outage.loses': [{ faults: 'outage 1 of [a, b, c] with (recovers: true, loses: all)' }, /DS3001/],
  'partition.for': [{ faults: 'partition with (for: 1h)' }, /holds: .* a partition that heals within 1h/],
  'partition.delays': harmless('The checks allow for late and for lost messages either way.'),
  'call.bundle': [{ more: bundled }, /not-checked: the load of `Submit`/],
  'call.rate': [{ node: 'cpu: 1ms', call: 'rate: 5000/s, timeout: 1s' }, /DS360[12]/],
  'call.arrival': harmless('It changes queueing delays, but not the mean load.'),
  'call.think': [{ call: 'think: 1ms' }, /not-checked: how long workload `w` waits after a fault/],
  'call.timeout': [{ call: 'rate: 5/s, timeout: 1us' }, /DS3403/],
  'call.retries': harmless('It decides how many single calls fail, about which the summary claims nothing.'),
  'call.fails': harmless('It decides which answers count as failures in runs, about which the summary claims nothing.'),
  'call.start': harmless('The load is checked as if the calls had begun.'),
  'call.limit': harmless('It only ends the load.'),
};

describe('no attribute is ignored in silence', () => {
  it('has an entry for each attribute', () => {
    const places = { zone: zoneAttributes, node: nodeAttributes, link: linkAttributes, call: callAttributes };
    const budgets = Object.entries(faultVerbs).map(([verb, { attributes }]) => [verb, attributes] as const);
    const all = [...Object.entries({ ...places, ...timingModels }), ...budgets];
    expect(Object.keys(table).sort()).toEqual(all.flatMap(([place, words]) => Object.keys(words).map((word) => `${place}.${word}`)).sort());
  });

  it.each(Object.entries(table).flatMap(([name, entry]) => (Array.isArray(entry) ? [[name, ...entry] as const] : [])))(
    '%s',
    (_, settings, expected) => {
      expect(raft(settings)).toMatch(expected);
    },
  );

  it('reports bursts at any loss rate, and loss on the links of clients', () => {
    expect(raft({ link: 'loss: bursty(0.5%, length: 500)' })).toMatch(/not-checked: .* 0.5% message loss in bursts/);
    expect(raft({ call: calls, more: 'channel app -- q with (loss: 50%)' })).toMatch(/not-checked: .* 50% message loss/);
  });

  it('lists everyday values as an assumption at most', () => {
    const said = raft({ zone: 'availability: 99.9%', node: 'drift: 0.1%, cpu: 100us', link: 'loss: 0.1%, bandwidth: 10Mbps', call: calls });
    expect(said).not.toMatch(/not-checked/);
    expect(said).toMatch(/assumed: the protocols tolerate 0.1% message loss/);
  });

  it('leaves link faults to generated runs, whatever a scenario expects', () => {
    const more = 'scenario Calm (duration: 1s) { expect success(Submit) >= 99% }';
    expect(raft({ link: 'loss: 5%', call: calls, more }).match(/not-checked.*/g)).toContainEqual(expect.stringMatching(/5% message loss/));
  });
});

describe('clients that an allowed fault cuts off', () => {
  const outage = 'outage 1 of [a, b, c]';
  it.each([
    [{ to: 'q[0]' }, 'can stop if `q[0]` crashes'],
    [{ to: 'q[0]' }, '`app` calls only `q[0]`. [DS3902]'],
    [{ to: 'q[1]', faults: outage }, 'can stop if zone `b` fails'],
    [{ to: 'any(q[0] + q[1])', faults: `${outage}  crash 1 of q` }, '[DS3902]', false],
    [{ more: 'link q -- q  link app -- q[2]' }, 'can stop if `q[2]` crashes'],
    [{ more: 'link q -- q  link app -> q  link q[1] -> app' }, 'can stop if `q[1]` crashes'],
    [{ more: 'node lb  link q -- q  link app -- lb  link lb -- q', faults: 'crash 1 of q + lb' }, 'can stop if `lb` crashes'],
  ])('%j', (settings, reason, isAvailable = true) => {
    // A deployment that stops has an error of its own.
    expect(raft({ call: calls, ...settings }).includes(reason)).toBe(isAvailable);
  });

  it.each([{}, { to: 'any(q[0] + q[1])' }, { faults: 'crash 1 of q + app' }, { more: 'link q -- q  link app -- q[0] + q[1]' }])(
    'not with %j',
    (settings) => {
      const said = raft({ call: calls, ...settings });
      expect(said).toMatch(/holds: `S` survives/);
      expect(said).not.toMatch(/not-checked/);
    },
  );
});

it('withholds a fix that gives up failover', () => {
  const { report } = check(`import PrimaryBackup from "dsys/replication/primary_backup"
system S { timing partially_synchronous(delay: 20ms)  node db[3]  run PrimaryBackup(copies: 1) on db }`);
  expect(report.findings.flatMap(({ fixes = [] }) => fixes.map(({ title }) => title))).toEqual([
    'Set `copies` to 2, at the cost of waiting for 2 nodes instead of 1',
  ]);
});

describe('a slow Patroni primary', () => {
  const patroni = (settings: string, budget: string, servers = '2') =>
    check(`import EtcdRaft from "dsys/consensus/raft_etcd"
import Patroni from "dsys/replication/patroni"
system S {
  timing partially_synchronous(delay: 20ms)  node pg[${servers}]  node e[3]
  faults F { ${budget} }
  run EtcdRaft on e  run Patroni(${settings}) on postgres: pg, etcd: e
}`);

  it('risks lost writes if replication is asynchronous', () => {
    expect(patroni('', 'slow 1 of pg with (factor: 100000)').said).toMatch(/risk: `Patroni` can lose writes/);
    expect(patroni('synchronous_mode: true', 'slow 1 of pg with (factor: 100000)').said).not.toMatch(/risk:/);
  });

  it('gets help that names only the settings that can help, with their direction', () => {
    expect(patroni('', 'pause 1 of pg with (for: 60s)').report.findings.map(({ help }) => help)).toEqual([
      expect.stringMatching(/^Set `ttl` to 150s/),
    ]);
    // With a size that is no literal, no fix can add servers, and no longer `retry_timeout` fits into `ttl`.
    expect(patroni('synchronous_mode: true', 'slow 2 of pg with (factor: 5000)', '1 + 1').report.findings.map(({ help }) => help)).toEqual([
      'To meet this requirement, raise `retry_timeout`. However, dsys found no value that solves this problem without causing another one.',
    ]);
  });
});
