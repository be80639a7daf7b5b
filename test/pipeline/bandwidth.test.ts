// Sizes, uplinks and downlinks, from the text to checks and runs. The expected times are computed by hand: 8 Mbps is 1 µs per byte.

import { describe, expect, test } from 'vitest';
import { attributeGaps } from '../../src/analysis/views/summary/attribute-gaps.ts';
import { sizeAssumptions } from '../../src/analysis/views/summary/size-gaps.ts';
import { compileDeployment } from '../../src/compiler/compile.ts';
import { runOnce } from '../../src/execution/simulator/run-once.ts';
import { nodeLibrary } from '../../src/language/frontend/node-library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { System } from '../../src/language/model/system.ts';
import { checkFile } from '../../src/pipeline/check.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { linesOf } from './diff/compare.ts';

const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(import.meta.url) });

function check(text: string) {
  workspace.setText('file:///bytes.dsys', text);
  const { findings, systems } = checkFile(workspace, 'file:///bytes.dsys');
  const errors = findings.filter(({ severity }) => severity === 'error').map(({ message }) => message);
  return { errors, overload: findings.find(({ code }) => code === 'DS3603'), system: systems[0]?.system as System };
}

function run(text: string, expectedErrors: readonly unknown[] = []) {
  const { system, errors } = check(text);
  expect(errors).toEqual(expectedErrors);
  const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
  return runOnce(system, programs, system.scenarios[0]!, 1, { trace: false });
}

function failuresOf(text: string) {
  const { error, violations, expectations } = run(text);
  expect(expectations).not.toEqual([]);
  return [...(error ? [error.message] : []), ...violations, ...expectations.filter(({ held }) => !held).map(({ detail }) => detail)];
}

const flood = (system: string, scenario = '') => `
protocol Flood {
  var seen: Set<Data> = {}
  message Block(data: Data)
  event Heard(data: Data)
  operation Publish(data: Data)
  fun hear(data: Data, p: Node) { if not (data in seen) { seen += data  emit Heard(data)  send Block(data) to neighbors \\ {p} } }
  on op: Publish { hear(op.data, self)  reply }
  on m: Block from p { hear(m.data, p) }
}
system S {
  ${system}
  run Flood on nodes
  faults One { crash 1 of nodes }
  scenario R under One (duration: 10s) { at 0s call Publish(payload(99984B)) from a to a  ${scenario} }
}`;
const all = 'max(time_to_reach(Heard, 100%))';
const star = 'node a (uplink: 8Mbps)  node b[50]  link a -- b';

describe('a message of 100 KB', () => {
  test.each([
    ['waits for the earlier copies', star, `expect ${all} == 5001ms  expect max(time_to_reach(Heard, 20%)) == 1001ms`],
    ['passes both ends at once', 'node a (uplink: 8Mbps)  node b (downlink: 8Mbps)', `expect ${all} == 101ms`],
    ['waits for a slower downlink', 'node a (uplink: 8Mbps)  node b (downlink: 4Mbps)', `expect ${all} == 201ms`],
    [
      'waits for a slower link',
      'node a (uplink: 8Mbps)  node b  link a -- b with (bandwidth: 2Mbps, fifo: true)',
      `expect ${all} == 401ms`,
    ],
    ['shares a downlink', 'node a  node b (downlink: 8Mbps)', `at 0s call Publish(payload(99984B)) from a to a  expect ${all} == 201ms`],
    [
      'needs two more round trips in slow start, but only once',
      'node a  node b  link a -- b with (latency: 10ms, slow_start: true)',
      `at 1s call Publish(payload(99984B)) from a to a  expect ${all} == 50ms  expect mean(time_to_reach(Heard, 100%)) == 30ms`,
    ],
    ['is lost if its sender crashes first', star, `at 250ms crash(a)  expect count(Heard) == 3  expect ${all} > 1000d`],
    [
      'is lost if its sender crashes halfway',
      'node a (uplink: 8Mbps)  node b (downlink: 1Gbps)',
      'at 50ms crash(a)  expect count(Heard) == 1',
    ],
    ["needn't reach a crashed member", star, `at 1ms crash(b[49])  expect ${all} == 4901ms`],
    ['is left out while it is on its way', star, `at 9s call Publish(payload(99984B)) from a to a  expect ${all} == 5001ms`],
    [
      'meets itself in a ring',
      'node a  node b[4]  link ring(nodes)',
      'expect hops(Block) == 1.5  expect duplicates(Block) == 0.4  expect repeats(Heard) == 80%  expect upload(b) == 100KB',
    ],
  ])('%s', (_, system, scenario) => expect(failuresOf(flood(system, scenario))).toEqual([]));

  test('arrives at the same time whatever is measured', () => {
    const digestWith = (metric: string) =>
      run(flood('node a  node b[4]  link nodes -- nodes with (latency: exponential(5ms))', metric)).digest;
    expect(digestWith('expect upload(a) > 1B  expect hops(Block) > 1')).toBe(digestWith(''));
  });
});

test('calls, answers and fields count their payloads', () => {
  const text = (count: number) => `
    protocol Echo(unit: Size = 1KB) {
      message Note(count: Int) with (payload: count * unit)
      operation Ask(data: String): Data
      on op: Ask { send Note(${count}) to self  reply payload(2 * size_of(op.data)) }
      on m: Note { }
    }
    system S {
      node a (uplink: 8Mbps)  node c (uplink: 8Mbps)  run Echo on a
      scenario R (duration: 1s) { call Ask(payload(100KB)) from c  expect max(latency(Ask)) == 302032us  expect bytes == 3024B }
    }`;
  expect(failuresOf(text(3))).toEqual([]);
  expect(run(text(-3)).error?.message).toContain('`payload` must be between 0B');
});

describe('zones', () => {
  const systemOf = (body: string) => check(`system S { ${body} }`).system;
  const sizesOf = (body: string) => systemOf(body).zones.map(({ nodes }) => nodes.length);

  test('get their shares, and the others divide the rest', () => {
    expect(sizesOf('zone a (share: 60%) { zone x (share: 25%)  zone y }  zone b, c  node p[100] across [a, b, c]')).toEqual([
      60, 15, 45, 20, 20,
    ]);
    expect(sizesOf('zone w = internet.bitcoin_2015  node p[10000] across w')).toEqual([10000, 3869, 5159, 113, 574, 119, 166]);
  });

  test('give defaults, which the node and the written zone replace', () => {
    const { nodes } = systemOf('zone w = internet.bitcoin_2015 (downlink: 1Mbps)  node p in japan  node q in japan (uplink: 2Mbps)');
    expect(nodes.flatMap(({ uplink, downlink }) => [uplink, downlink])).toEqual([3.4e6, 1e6, 2e6, 1e6]);
    const drawn = systemOf('zone a (uplink: uniform(1Mbps, 2Mbps))  node p[9] in a').nodes;
    expect(new Set(drawn.map(({ uplink }) => uplink)).size).toBe(9);
  });
});

const coin = (settings: string, link = ', bandwidth: 500Kbps', more = '') => `
import ProofOfWork from "dsys/ledger/proof_of_work"
system Coin {
  node miner[8]  node wallet
  link ring(miner) with (latency: 50ms${link})  link wallet -- miner[0]
  timing partially_synchronous(delay: 500ms)
  run ProofOfWork(interval: 10s, capacity: 4000, ${settings}) on miner
  ${more || 'workload pay on wallet { call Spend(coin: unique, payee: 1) to miner[0] with (rate: 300/s) }'}
}`;

test.each([
  ['add up to 120%', flood('zone x, y (share: 60%)  node a')],
  ['`share` must be more than 0% and at most 100%', flood('zone x (share: 101%)  node a')],
  ['`uplink` must be more than 0, but it is 0bps', flood('node a (uplink: 0Mbps)')],
  ['draws 0bps', flood('node a  node b[50] (downlink: normal(1Mbps, 9Mbps))')],
  ["isn't a known preset", flood('zone w = internet.bitcoin  node a across w')],
  ['conflict with `europe`', flood('zone europe  zone w = internet.bitcoin_2015  node a')],
  ['only the inner zones', flood('zone w = internet.bitcoin_2015  node a in w')],
  ['`payload` must be between 0B', flood('node a', 'call Publish(payload(-1KB)) from a')],
  ['`payload` must be between 0B', coin('block_size: -1KB')],
  ['but it is 150%', flood('node a', 'expect max(time_to_reach(Heard, 150%)) < 1s')],
  ['needs an event and a share', flood('node a', 'expect max(time_to_reach(Heard)) < 1s')],
  ['has a message `Blok`', flood('node a', 'expect hops(Blok) < 3')],
  ['there is no event `Gone`', 'protocol P { spreads Gone }'],
  ['need each other', 'protocol P { event E  spreads E with (every: 1s) }'],
])('one error says: %s', (words, text) => expect(check(text).errors).toEqual([expect.stringContaining(words)]));

test('the words remain free as names', () => {
  const text = `
    protocol P(spreads: Int) { operation Put(payload: Int): Int  fun size_of(x: Int) = x + spreads  on op: Put { reply size_of(op.payload) } }
    system S {
      const payload = 1  const hops = 0  zone internet  node upload in internet  run P(hops) on upload
      scenario R (duration: 1s) { call Put(payload) from upload  expect messages == hops }
    }`;
  expect(failuresOf(text)).toEqual([]);
});

describe('the checks on load', () => {
  const gapsOf = (text: string) => attributeGaps(check(text).system).map(({ gap }) => gap.name);

  test('count a payment once in its flood and once in its block', () => {
    expect(check(coin('payment_size: 250B')).overload?.numbers?.utilisation).toBeGreaterThan(2.4);
    expect(check(coin('payment_size: 250B', ', bandwidth: 2Mbps')).overload).toBeUndefined();
  });

  test('leave missing sizes open if bandwidth is limited, and otherwise assume them', () => {
    expect([coin(''), coin('payment_size: 10B'), coin('', '')].map(gapsOf)).toEqual([['missing-size'], [], []]);
    expect(sizeAssumptions(check(coin('', '')).system)).toEqual([expect.stringContaining('takes no time to send')]);
  });

  test('leave requirements open if a block takes long to send', () => {
    expect(gapsOf(coin('block_size: 150KB'))).toEqual(['uncovered-attribute']);
  });

  test('let the calls of a batch share its block and votes', () => {
    const text = `import HotStuff from "dsys/consensus/hotstuff"
      system S {
        node v[4] (uplink: 8Mbps)  node c  timing partially_synchronous(delay: 20ms)  run HotStuff(block_size: 5KB) on v
        workload w on c { call Submit(payload(250B)) to any(v) with (rate: 200/s) }
        scenario R (duration: 3s) { expect throughput(Submit) >= 180/s }
      }`;
    expect([check(text).overload, failuresOf(text)]).toEqual([undefined, []]);
  });

  test.each(['Tendermint', 'HotStuff', 'Raft'])("agree with a run that the leader's uplink limits %s", (name) => {
    const text = (rate: number) => `import ${name} from "dsys/consensus/${name.toLowerCase()}"
      system S {
        node v[7] (uplink: 8Mbps)  node c  timing partially_synchronous(delay: 20ms)  run ${name} on v
        workload w on c { call Submit(payload(10KB)) to any(v) with (rate: ${rate}/s, arrival: constant) }
        scenario R (duration: 15s) { expect throughput(Submit) >= ${0.8 * rate}/s }
      }`;
    expect([check(text(5)).overload, failuresOf(text(5))]).toEqual([undefined, []]);
    expect(check(text(25)).overload?.explanation).toMatchObject({
      subject: { name: expect.stringMatching(/^v\[/) },
      outcome: { kind: 'saturated', line: 'uplink' },
    });
    expect(run(text(25), [expect.stringContaining('overloads its uplink')]).expectations[0]?.held).toBe(false);
  });
});

test('miners that announce get each block once, after three latencies and its validation', () => {
  const scenario = 'scenario R (duration: 300s) { expect p50(time_to_reach(Heard, 100%)) == 4 * 170ms  expect duplicates(Blocks) == 0 }';
  expect(failuresOf(coin('block_size: 1MB, announce: true, validation: 20ms', '', scenario))).toEqual([]);
});

test.each([
  ['Full', 'Installed', '800s..803s'],
  ['Snapshot, keep: 1', 'Installed', '160s..163s'],
  ['Incremental, keep: 0', 'Applied', '16s..19s'],
])('a state of 10 GB over 100 Mbps with Mode.%s', (mode, event, time) => {
  const text = `import StateSync from "dsys/replication/state_sync"
    system S {
      node a (uplink: 100Mbps)  node b
      run StateSync(mode: Mode.${mode}, interval: 2s, state_size: 10GB, snapshot_size: 2GB, change_size: 100MB) on source: a, replica: b
      scenario R (duration: 1h) {
        call Put(1, 1) from a  call Put(2, 2) from a
        expect max(time_to(${event})) in ${time}  expect upload(a) < 10.1GB
      }
    }`;
  expect(failuresOf(text)).toEqual([]);
});

test('diff names a changed uplink and a changed size', () => {
  const lines = linesOf(flood(star), flood(star.replace('8Mbps', '4Mbps')).replace('99984B', '1MiB')).join('\n');
  expect(lines).toContain('The uplink of `a` changed from 8Mbps to 4Mbps');
  expect(lines).toMatch(/The largest payload of `Flood` changed from .* to 1MiB/);
});

test('an uplink that is more than half busy is not checked', () => {
  const gapsAt = (rate: number) => {
    check(`import HotStuff from "dsys/consensus/hotstuff"
      system S {
        node v[7] (uplink: 8Mbps)  node c  timing partially_synchronous(delay: 20ms)  run HotStuff on v
        workload w on c { call Submit(payload(10KB)) to any(v) with (rate: ${rate}/s) }
      }`);
    const statements = summaryOf(checkFile(workspace, 'file:///bytes.dsys'), { scenarios: 'skipped' });
    return statements.flatMap(({ gap }) => gap?.name ?? []);
  };
  expect(gapsAt(12).filter((name) => !gapsAt(2).includes(name))).toEqual(['unknown-load']);
});

test('the routes between all nodes of a huge network are not checked, but its uplinks are', () => {
  const write = (uplink: string) => `protocol Echo { operation Submit(command: String)  on op: Submit { reply } }
    system S {
      node v[10001] (uplink: ${uplink})  link ring(v)  run Echo on v
      workload w on v { call Submit(payload(1KB)) to any(v) with (rate: 10/s) }
    }`;
  expect(check(write('1Gbps')).errors).toEqual([]);
  const statements = summaryOf(checkFile(workspace, 'file:///bytes.dsys'), { scenarios: 'skipped' });
  expect(statements.map(({ gap }) => gap?.name)).toContain('unknown-load');
  expect(check(write('40kbps')).errors).toEqual([expect.stringContaining('uplink')]);
});

test('an exploration refuses new payloads, and queues that it would have to time', () => {
  const { errors } = check(`protocol P { message M(data: String)  on start { broadcast M(payload(1KB)) }  on m: M {} }
    system S { node a[2] (uplink: 1Mbps)  link mesh(a) with (slow_start: true)  run P on a  explore E (duration: 1s) {} }`);
  expect(errors).toEqual(['`payload`', '`uplink`', '`slow_start`'].map((word) => expect.stringContaining(word)));
});
