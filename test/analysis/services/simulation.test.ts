import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { whatIf } from '../../../src/analysis/needs/what-if.ts';
import { checkedFile } from '../../support/library.ts';
import { casesOf, isSoak } from '../../support/tries.ts';
import { architectures, textOf } from './architectures.ts';
import { downtimesOf, prepared, replayOf, verdictOf } from './runs.ts';

/** Answers once a majority has echoed the call. */
const echo = `protocol Log {
  quorum Majority = majority(members)
  requires liveness available(Majority)
  pauses never
  operation Append(v: Int)
  message Ping(v: Int)
  message Pong(v: Int)
  var waiting: Map<Int, Call> = {}
  var heard: Map<Int, Set<Node>> = {}
  on c: Append { waiting[c.v] = c  heard[c.v] = {}  send Ping(c.v) to members }
  on m: Ping from peer { send Pong(m.v) to peer }
  on m: Pong from peer {
    if m.v in waiting {
      heard[m.v] += peer
      if heard[m.v].size > n / 2 { reply to waiting[m.v]  waiting -= m.v }
    }
  }
}`;

const small = (lines: string, protocol = echo) => `${protocol}
system S {
  zone a, b, c
  node x[3] in [a, b, c]
  node web[2] in [a, b]
  run Log as log on x
  service Site { needs atleast(1, web), log }
  ${lines}
}`;

const during = (faults: string, limit = '1s') => `scenario T (duration: 6s, seeds: 1) { ${faults}  expect downtime(Site) <= ${limit} }`;

describe('the downtime of a service in a run', () => {
  test.each([
    ['', 0],
    ['at 1s outage(a)', 0],
    ['at 1s crash(web, for: 2s)', 2],
    ['at 1s pause(web, for: 2s)', 2],
    ['at 1s omission(web, for: 2s)', 2],
    ['at 1s crash(web, for: 2s)  at 2s crash({x[0], x[1]}, for: 2s)', 3],
    ['at 1s crash(web, for: 1s)  at 3s crash(web, for: 2s)', 2],
    ['at 1s partition(web, x, for: 2s)', 2],
    ['at 1s partition(a, for: 2s)', 0],
    ['at 1s cut(web[0], x, for: 2s)', 0],
    ['at 1s cut(web, x, one_way: true, for: 2s)', 2],
  ])('with `%s` it is %d s', (faults, seconds) => {
    expect(downtimesOf(small(during(faults))).downtimes[0]?.[0]).toBeCloseTo(seconds, 1);
  });

  test('a failed expectation names the chain that was down the longest', () => {
    const verdict = verdictOf(small(during('at 1s crash(web, for: 1s)  at 1500ms crash({x[0], x[1]}, for: 3s)')));
    expect(verdict?.passed).toBe(false);
    expect(verdict?.outage).toMatchObject({ extent: 'mostly', facts: [{ names: ['log'] }, { kind: 'too-few', left: 1, total: 3 }] });
  });

  test('it comes from the protocol, whatever its requirements claim', () => {
    const verdict = verdictOf(small(during('at 1s crash(x[0])'), echo.replace('> n / 2', '== n')));
    expect(verdict?.passed).toBe(false);
    expect(verdict?.outage?.facts).toMatchObject([{ kind: 'needs' }, { kind: 'unanswered', name: 'log', operation: 'Append' }]);
  });

  test.each([
    ['an unfinished outage', echo, 'at 5500ms crash(web)', 'unfinished'],
    ['a protocol without operations', 'protocol Log { requires liveness crashed < n }', '', 'no operation that a probe could call'],
    ['unknown arguments', 'protocol Log { operation Do(flags: Set<Bool>)  on c: Do { reply } }', '', 'add a workload that calls it'],
    ['calls that always fail', 'protocol Log { operation Do(): Bool  on c: Do { reply false } }', '', 'never answered a probe of `Do`'],
  ])('%s leaves it unchecked', (_, protocol, faults, reason) => {
    expect(verdictOf(small(during(faults), protocol))?.notChecked).toContain(reason);
  });

  test('a store that accepts writes but cannot read an old object is down', () => {
    const text = (crashed: string) => `import MinIO from "dsys/products"
      system S {
        node drive[8]
        run MinIO(parity: 2) on drive
        service Site { needs MinIO }
        ${during(`at 1s crash(drive[${crashed}], for: 3s)`)}
      }`;
    expect(downtimesOf(text('0..1')).downtimes[0]?.[0]).toBeLessThan(1);
    expect(downtimesOf(text('0..2')).downtimes[0]?.[0]).toBeCloseTo(3, 0);
  });

  test.each([0, 1, 2])('a single proxy is probed for upstream cluster %i', (index) => {
    const text = `import EnvoyCircuitBreakers from "dsys/products"
      system S {
        node sidecar
        node cluster[3]
        run EnvoyCircuitBreakers on proxy: sidecar, upstream: cluster
        service Site { needs EnvoyCircuitBreakers }
        ${during(`at 1s crash(cluster[${index}], for: 2s)`)}
      }`;
    expect(downtimesOf(text).downtimes[0]?.[0]).toBeCloseTo(2, 1);
  });

  test.each([
    ['at 1s crash(x[0], for: 2s)', 0],
    ['at 1s partition(x[0..3], x[4..9], for: 2s)', 0],
    ['at 1s crash(x[5..9], for: 2s)', 2],
  ])('probes that rest in a large deployment measure `%s` as %i s', (faults, seconds) => {
    const keyed = echo.replace('Append(v: Int)', 'Append(key: Int, v: Int)');
    const text = `${keyed}  system S { node x[10]  run Log on x  service Site { needs Log }  ${during(faults)} }`;
    expect(downtimesOf(text).downtimes[0]?.[0]).toBeCloseTo(seconds, 1);
  });

  test('probes stay out of the metrics of their operation', () => {
    const { runs } = prepared(small(`workload W on web[0] { call Append(v: unique) with (rate: 5/s, limit: 4) }\n${during('')}`));
    expect(runs()[0]?.[0]?.metrics.operations.map(({ calls }) => calls)).toEqual([4]);
  });

  test('a count says that it includes the effects of probes', () => {
    const counting = echo.replace('on c: Append {', 'event Asked  on c: Append { emit Asked ');
    const detailOf = (lines: string) => prepared(small(lines, counting)).runs()[0]?.[0]?.expectations[0]?.detail;
    expect(detailOf(during('expect count(Asked) == 0'))).toContain('includes the effects of the probes');
    expect(detailOf('scenario T (duration: 1s, seeds: 1) { expect count(Asked) == 0 }')).toBe('count(Asked) = 0');
  });

  test.each([
    ['now / 1s - floor(now / 1s) > 0.6', undefined],
    ['now / 1s - floor(now / 1s) > 0.6 and now < 8s', 'unfinished'],
    ['now < 1s or (now > 4s and now < 9s)', 'unfinished'],
  ])('a run that ends in a pause, with answers while `%s`', (answers, doubt) => {
    const verdict = verdictOf(`protocol P { operation Ask(): Bool  on op: Ask { reply ${answers} } }
system S { node x  run P on x  service Site { needs P }  scenario T (duration: 9500ms, seeds: 1) { expect downtime(Site) <= 5s } }`);
    expect(verdict?.notChecked).toEqual(doubt && expect.stringContaining(doubt));
  });

  test('it is refused beside a history', () => {
    const text = small(
      during('at 1s call Append(1) from web[0]  expect linearizable(Appends)'),
      `${echo}\nspecification Appends { operation Append(v: Int) { reply } }`,
    );
    expect(checkedFile('s.dsys', text).findings.map(({ message }) => message)).toContain(
      "`T` can't both check a history and measure a service.",
    );
  });

  test.each([
    ['DS3901', 'faults F { outage 2 of [a, b, c] }', { kind: 'too-few' }],
    ['DS3901', 'faults F { partition }', { kind: 'too-few', part: 'largest' }],
    ['DS3905', 'faults F { crash 2 of x }  dependencies of log { starts_after Site }', { kind: 'cycle' }],
  ])('the scenario that %s offers for `%s` fails', (code, lines, cause) => {
    const facts = expect.arrayContaining([expect.objectContaining(cause)]);
    expect(replayOf(small(lines), code)).toMatchObject({ outcome: 'harm', outage: { facts } });
  });
});

test('a service stops, and stays down after the repair, in a run exactly if it does statically', { timeout: 120_000 }, async () => {
  const agrees = fc.property(architectures, fc.array(fc.nat(), { maxLength: 3, minLength: 1 }), (architecture, picks) => {
    const names = architecture.placements.flatMap((placed, at) => placed.map((_, position) => `${'xyz'[at]}[${position}]`));
    const nodes = [...new Set(picks.map((pick) => pick % names.length))];
    const scenarios = ['P', 'Q', 'R'].map(
      (name) =>
        `scenario Of${name} (duration: 1500ms, seeds: 1) { at 300ms crash({${nodes.map((node) => names[node])}}, for: 500ms)  expect downtime(${name}) <= 1h }`,
    );
    const text = textOf(architecture)
      .replace(/protocol Log \{[^}]*\}/, echo)
      .replace(/\}$/, `${scenarios.join('\n')}\n}`);
    const { system, downtimes } = downtimesOf(text);
    whatIf(system, { nodes })
      .slice(0, 3)
      .forEach(({ state, comesBack }, service) => {
        expect(downtimes[service]?.[0]).toBeCloseTo(state !== 'down' ? 0 : comesBack ? 0.5 : 1.2, 1);
      });
  });
  await fc.assert(agrees, casesOf(80, 8));
});

const products = {
  Etcd: 'run Etcd as P on p',
  Postgres: 'node P_pg[2] in [a, b]  run Etcd as P_store on p  run Postgres(synchronous_mode: true) as P on postgres: P_pg, etcd: p',
  Kafka: 'run Kafka(replication_factor: 3, min_insync_replicas: 2, rack_aware: true) as P on p',
  Redis: 'run Redis as P on p',
  MongoDB: 'run MongoDB as P on p',
};

test('the simulated pause of products is within the static 99th percentile, and not far below it', { timeout: 120_000 }, async () => {
  const needs = fc.subarray(Object.keys(products) as (keyof typeof products)[], { minLength: 1, maxLength: 2 });
  const zones = fc.constantFrom('a, b, c', 'a, a, b', 'b, a, c');
  const agrees = fc.property(needs, zones, (needed, placed) => {
    const names = needed.map((_, at) => `d${at}`);
    const runs = needed.map((product, at) => `node n${at}[3] in [${placed}]  ${products[product]}`.replace(/\bP(?![a-z])/g, `d${at}`));
    // Every zone fails in turn, so that some run loses the leader.
    const scenarios = ['a', 'b', 'c'].map(
      (zone) => `scenario In_${zone} (duration: 100s, seeds: ${isSoak ? 3 : 1}) { at 30s outage(${zone})  expect downtime(Site) <= 1h }`,
    );
    const { system, downtimes } = downtimesOf(`import ${Object.keys(products)} from "dsys/products"
system S {
  zone a, b, c
  ${runs.map((run, at) => run.replace(/\bp\b/g, `n${at}`)).join('\n')}
  service Site { needs ${names} }
  ${scenarios.join('\n')}
}`);
    const pauses = downtimes.flatMap((measured, zone) => {
      const { state, pause = 0 } = whatIf(system, { domains: [zone] })[0] ?? {};
      expect(measured.map((seconds) => seconds > 69)).toEqual(measured.map(() => state === 'down'));
      return state === 'down' ? [] : measured.map((seconds) => ({ seconds, limit: pause / 1e9 }));
    });
    expect(pauses.filter(({ seconds, limit }) => seconds > limit + 0.2).length).toBeLessThanOrEqual(1);
    if (isSoak && placed !== 'a, a, b') {
      expect(Math.max(...pauses.map(({ seconds }) => seconds))).toBeGreaterThan(Math.max(...pauses.map(({ limit }) => limit)) / 3);
    }
  });
  await fc.assert(agrees, { ...casesOf(10, 1), endOnFailure: true });
});
