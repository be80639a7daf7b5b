import { describe, expect, test } from 'vitest';
import { compileDeployment } from '../../src/compiler/compile.ts';
import { runOnce } from '../../src/execution/simulator/run-once.ts';
import { checkedFile } from '../support/library.ts';
import { problemsOf } from '../support/scenario-problems.ts';
import { told } from '../support/told.ts';

/* Answers that follow from the documentation or the source of a product, and that its plain protocol gets wrong. */

function checked(body: string, head = '') {
  const products = new Set([...body.matchAll(/\brun (\w+)/g)].map(([, name]) => name));
  const { findings, systems } = checkedFile(
    'behavior.dsys',
    `${head || `import ${[...products]} from "dsys/products"`}\nsystem S { ${body} }`,
  );
  return { ...systems[0]!, errors: findings.filter(({ severity }) => severity === 'error').map(told) };
}

function valuesOf(body: string, seeds: number, head = ''): (number | null)[] {
  const system = checked(body, head).system!;
  const programs = system.deployments.map(({ index }) => compileDeployment(system, index));
  return Array.from({ length: seeds }, (_, at) => runOnce(system, programs, system.scenarios[0]!, at + 1).expectations[0]!.measured);
}

test('gRPC retries four times in a whole outage, because it stops at half of its ten tokens', () => {
  const { code } = checked(`node app  node backend  node user
    run GrpcRetry(max_tokens: 10) on client: app, server: backend
    workload W on user { call Request(key: 1) to app with (rate: 50/s, start: 2s, limit: 100) }
    scenario Outage (duration: 10s) { at 1s crash(backend)  expect messages == 104 }`);
  expect(problemsOf(code, 'Outage', 2)).toEqual([]);
});

test("Stellar's nomination rounds begin at 0, 1, 3 and 6 s", () => {
  const rounds = (duration: string) =>
    valuesOf(
      `node v[4]  quorum Trust = slices { v: atleast(3, v) }  run Stellar(quorum_set: Trust) on v
      scenario Alone (duration: ${duration}) { at 0s crash(v[1..3])  expect count(Nominating) > 0 }`,
      1,
    )[0];
  expect(['900ms', '1100ms', '2900ms', '3100ms', '6100ms'].map(rounds)).toEqual([1, 2, 2, 3, 4]);
});

describe('timers out of step', () => {
  const head = `protocol Clockwork {
      timer beat  timer silence  timer once  message Ping  event Beat  event Silence  event Once
      on start { set beat after 1s  set silence after 1s  set once after 1s }
      on timeout beat { emit Beat  set beat after 1s }
      on timeout silence { emit Silence  set silence after 1s }
      on timeout once { emit Once  broadcast Ping }
      on m: Ping { set silence after 1s }
    }
    product Clock { version "1"  runs Clockwork }`;
  const measure = (name: string, metric: string) =>
    valuesOf(`node m  run ${name} on m  scenario T (duration: 10s) { expect ${metric} }`, 20, head);

  test("a product's periodic timer first fires anywhere in its period, and then keeps the period", () => {
    const firsts = measure('Clock', 'max(time_to(Beat)) > 0s') as number[];
    expect(new Set(firsts.map((time) => Math.ceil(time / 0.25e9)))).toEqual(new Set([1, 2, 3, 4]));
    expect(new Set(measure('Clock', 'count(Beat) > 0'))).toEqual(new Set([10]));
  });

  test.each([
    ['Clock', 'Silence'],
    ['Clock', 'Once'],
    ['Clockwork', 'Beat'],
  ])('%s keeps the time of %s', (name, event) => {
    expect(new Set(measure(name, `max(time_to(${event})) > 0s`))).toEqual(new Set([1e9]));
  });

  test('distant Sentinels split their votes about as often as real ones, which did in 7 of 24 runs', () => {
    const switches = valuesOf(
      `zone a, b, c  node redis[3] in [a, b, c]
      channel a -- b with (latency: 120ms)  channel a -- c with (latency: 120ms)  channel b -- c with (latency: 120ms)
      run Redis(down_after: 5s) on redis
      scenario RegionFails (duration: 17s) { at 5s outage(a)  expect count(Switched) == 1 }`,
      200,
    );
    const share = switches.filter((count) => count === 0).length / 200;
    expect(share).toBeGreaterThan(0.1);
    expect(share).toBeLessThan(0.45);
  });
});

describe('the loss of a zone', () => {
  const quorums = 'replication_factor: 3, read_consistency: "QUORUM", write_consistency: "QUORUM"';
  test.each([
    ['Cassandra', quorums, 'rack_aware: true', 'db'],
    ['CockroachDB', '', 'locality: true', 'db'],
    ['TiKV', '', 'location_labels: true', 'db'],
    ['YugabyteDB', '', 'placement_info: true', 'db'],
    ['NatsJetStream', 'num_replicas: 3', 'unique_tag: true', 'db'],
    ['Ceph', '', 'failure_domain: "rack"', 'osd: db, monitor: other'],
    ['HDFS', '', 'rack_aware: true', 'datanode: db, namenode: outside'],
  ])('stops %s(%s) unless it has %s', (name, settings, aware, roles) => {
    const errorsOf = (all: readonly string[]) =>
      checked(`zone a, b, c  node db[9] in [a, b, c]  node other[3] in [a, b, c]  node outside
        faults Zone { outage 1 of [a, b, c] }  run ${name}(${all.filter(Boolean)}) on ${roles}`).errors;
    expect(errorsOf([settings]).join()).toMatch(/stops/);
    expect(errorsOf([settings, aware])).toEqual([]);
  });

  test('of two racks out of four can take all copies of an HDFS block', () => {
    const { errors } = checked(`zone a, b, c, d  node db[8] in [a, b, c, d]  node name
      faults Racks { outage 2 of [a, b, c, d] }  run HDFS(rack_aware: true) on datanode: db, namenode: name`);
    expect(errors.join()).toContain('only two racks');
  });
});

test.each([
  ['a RabbitMQ queue has three of five nodes', 'node r[5]  faults F { crash 2 of r }  run RabbitMQQuorumQueue on r', 'stops'],
  ['a NATS stream has one replica', 'node r[3]  faults F { crash 1 of r }  run NatsJetStream on r', 'stops'],
  ['a Pulsar entry is on two of five bookies', 'node r[5]  faults F { crash 2 of r }  run Pulsar on r', 'stops'],
  ['HAProxy checks no server', 'node p  node s[3]  faults F { crash 1 of s }  run HAProxy on proxy: p, server: s', '`check` is off'],
])('by default, %s', (_, body, text) => {
  expect(checked(body).errors.join()).toContain(text);
});
