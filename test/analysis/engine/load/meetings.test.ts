import { describe, expect, test } from 'vitest';
import { Random } from '../../../../src/base/random.ts';
import { hottestShare, unluckyShare } from '../../../../src/base/traffic.ts';
import { changesOf } from '../../../pipeline/diff/compare.ts';
import { replaysOf } from '../../../support/replays.ts';
import { seedFrom, tries } from '../../../support/tries.ts';
import { loadOf, systemOf } from './support.ts';

/* Cases in which load meets retries, standbys, hashing and faults. */

test('splitting a workload over services with the same needs changes no finding', () => {
  const random = new Random(seedFrom(75), 'splits');
  const seen = new Set<string>();
  for (let round = 0; round < tries(250, 25); round++) {
    const [nodes, rate, retries] = [3 + random.nextInt(4), 60 * (2 + random.nextInt(12)), random.nextInt(4)];
    const latency = [1, 300, 600][random.nextInt(3)];
    const codesWith = (parts: number) => {
      const lines = Array.from(
        { length: parts },
        (_, at) => `workload w${at} { call S${at} with (rate: ${rate / parts}/s, timeout: 1s, retries: ${retries}) }
          service S${at} { needs serving(api), Pay  requires utilization <= 60%  survives Stall with (rto: 1min) }`,
      );
      const { checked } = loadOf(
        systemOf(`node api[${nodes}] (capacity: 310/s, cpu: exponential(10ms), mtbf: 365d, mttr: 10s)
          external Pay (latency: exponential(${latency}ms))
          faults Stall { crash ${nodes} of api with (recovers: true) }  ${lines.join('\n')}`),
      );
      return [...new Set(checked.findings.map(({ code }) => code))].sort();
    };
    const whole = codesWith(1);
    expect(codesWith(3), `${nodes} nodes, ${rate}/s, ${retries} retries, ${latency} ms`).toEqual(whole);
    for (const code of whole) seen.add(code);
  }
  expect([...seen]).toEqual(expect.arrayContaining(['DS3906', 'DS3907', 'DS3908', 'DS3909']));
});

test('steady retries count toward the utilization, as they do in a run', () => {
  const { findings, run } = replaysOf(
    systemOf(`node api[3] (capacity: 200/s, cpu: exponential(10ms))  external Pay (latency: exponential(700ms))
      workload buyers { call Buy with (rate: 300/s, timeout: 1s, retries: 2) }
      service Buy { needs serving(api), Pay  requires utilization <= 55% }`),
  );
  const { numbers, replay } = findings.find(({ code }) => code === 'DS3907')!;
  expect(Math.abs(run(replay).measured! - numbers!.utilization!)).toBeLessThan(0.02);
});

test.each([
  ['', [['DS3906', 'harm']]],
  ['workload warming { call Us with (rate: 10/s) }', []],
])('the cache of a standby is empty unless requests reach it: "%s"', (more, replays) => {
  const shop = loadOf(
    systemOf(`zone eu, us  node cache[2] in eu  node cache_us[2] in us  faults Loss { outage 1 of [eu] }
      node db[2] in eu (capacity: 200/s)  node db_us in us (capacity: 70/s)
      workload w { call Browse with (rate: 250/s, timeout: 1s) }  ${more}
      service Us { needs serving(db_us, behind: cache_us, hits: 90%) }
      service Browse { needs failover(serving(db, behind: cache, hits: 90%), Us, after: 5s)  survives Loss with (rto: 1min) }`),
  );
  expect(shop.replays()).toEqual(replays);
});

test.each([
  [8, 2],
  [100_000, 0],
])('with %d keys on 4 nodes, %d questions stay open', (keys, gaps) => {
  const stream = loadOf(
    systemOf(`node consumer[4] (capacity: 250/s, cpu: 4ms)  workload orders { call Consume with (rate: 600/s) }
      service Consume { needs serving(consumer, key: uniform_key(${keys}))  requires utilization <= 95% }`),
  );
  expect(stream.gaps).toHaveLength(gaps);
});

test.each([
  [8, 0, 4],
  [100, 0, 4],
  [1000, 0, 32],
  [1000, 0.7, 8],
  [1000, 1.3, 4],
])('few hashes of %d keys with skew %d on %d shards exceed the unlucky share', (count, skew, shards) => {
  const random = new Random(count, 'hashes');
  const weights = Array.from({ length: count }, (_, at) => (at + 1) ** -skew);
  const total = weights.reduce((sum, each) => sum + each);
  const busiest = Array.from({ length: 400 }, () => {
    const shares = new Array<number>(shards).fill(0);
    for (const weight of weights) shares[random.nextInt(shards)]! += weight / total;
    return Math.max(...shares);
  });
  const bound = unluckyShare({ count, skew }, shards);
  expect(bound).toBeGreaterThan(hottestShare({ count, skew }, shards));
  expect(busiest.filter((share) => share > bound).length / busiest.length).toBeLessThan(0.25);
});

test.each([
  [7, 1],
  [1, 0],
])('a ledger that gets %d of 10 calls a second leaves %d gaps for the turns of crashed signers', (rate, gaps) => {
  const { checked } = loadOf(`import ProofOfAuthority from "dsys/ledger/proof_of_authority"
${systemOf(`node v[5]  node user  timing synchronous(delay: 50ms)  faults Two { crash 2 of v }
  run ProofOfAuthority(period: 1s, capacity: 10) on v
  workload w on user { call Submit(command: unique) to v[0] with (rate: ${rate}/s, timeout: 30s) }`)}`);
  expect(checked.caveats.filter((each) => 'gap' in each && each.gap?.name === 'unknown-load')).toHaveLength(gaps);
});

test.each([
  ['retries: 2', 'retries: 4'],
  ['cpu: exponential(10ms)', 'cpu: exponential(20ms)'],
])('a diff counts the change from %s to %s as worse, and not the way back', (old, now) => {
  const text = systemOf(`node api[6] (capacity: 400/s, cpu: exponential(10ms))
    workload w { call Buy with (rate: 900/s, timeout: 1s, retries: 2) }
    service Buy { needs serving(api)  requires p99(latency) <= 20ms }`);
  const isWorse = (before: string, after: string) => changesOf(before, after).some(({ effect }) => effect === 'worse');
  expect([isWorse(text, text.replace(old, now)), isWorse(text.replace(old, now), text)]).toEqual([true, false]);
});

test('a diff sees no change of headroom in the faults that only one version survives', () => {
  const text = (db: string, web = 6) =>
    systemOf(`zone a, b, c (mtbf: 365d, mttr: 10min)  faults Zone { outage any zone with (recovers: true) }
      node web[${web}] in [a, b, c] (capacity: 400/s)  node db[3] in [a, b, c]
      workload w { call Buy with (rate: 900/s, timeout: 1s) }
      service Buy { needs serving(web), atleast(${db}, db) }`);
  const effects = (old: string, now: string) =>
    changesOf(old, now).flatMap(({ effect, text }) => (text.includes('headroom') ? effect : []));
  expect([effects(text('2'), text('3')), effects(text('3'), text('2'))]).toEqual([[], []]);
  expect(effects(text('3'), text('2', 5))).toEqual(['worse']);
});

test.each([
  ['db[4]', 'dr[2]', 300, 'outage 1 of [eu]', ['DS3906']],
  ['db[4]', 'dr[4]', 300, 'outage 1 of [eu]', []],
  ['db', 'dr[2]', 30, 'outage 1 of [eu]  crash 1 of dr', ['DS3906']],
])('the keys of %s spread over all of %s, at %d/s under %s', (original, standby, rate, faults, codes) => {
  const { checked } = loadOf(
    systemOf(`zone eu, us  node ${original} in eu (capacity: 100/s)  node ${standby} in us (capacity: 100/s)
      standby dr of db (lag: 1s, failover: 1s)  faults Bad { ${faults} }
      workload w { call Shop with (rate: ${rate}/s, timeout: 1s) }
      service Shop { needs serving(db, key: uniform_key(100000))  survives Bad with (rto: 1min, rpo: 1min) }`),
  );
  expect(checked.findings.filter(({ severity }) => severity === 'error').map(({ code }) => code)).toEqual(codes);
});

test.each([
  ['slow 1 of api with (factor: 10)', false],
  ['slow 1 of api with (factor: 1.2)', true],
  ['skew 1 of api with (offset: 1s)', true],
  ['loss 30%', false],
  ['slow 1 of other with (factor: 10)', true],
])('under `%s`, a goal for latency is %s', (budget, answer) => {
  const { checked } = loadOf(
    systemOf(`node api[3] (capacity: 100/s, cpu: exponential(10ms))  node other  faults F { ${budget} }
      workload w { call Shop with (rate: 100/s) }  service Shop { needs serving(api)  requires p99(latency) <= 300ms }`),
  );
  expect(checked.services[0]!.meetsLoadGoals).toBe(answer);
});

describe('the load on a deployment follows it', () => {
  const docs = (copy: string, more = '') =>
    loadOf(`import RDS from "dsys/products"
      system S { zone eu, us  node pg in eu (capacity: 4000/s)  run RDS as db on pg  ${copy}  ${more}
        faults Region { outage 1 of [eu] }
        workload users { call Docs with (rate: 600/s, timeout: 1s) }
        service Docs { needs serving(db, calls: 3)  survives Region with (rto: 4h, rpo: 1h) } }`).messages;
  const standby = (capacity: number) =>
    `node pg_us in us (capacity: ${capacity}/s)  run RDS as db_us on pg_us  standby db_us of db (lag: 10s, failover: 20min)`;
  const readers = (rate: number) => `workload readers { call Report with (rate: ${rate}/s) }  service Report { needs serving(db_us) }`;

  test('to a standby or a restore that can carry it', () => {
    expect(docs(standby(2000))).toEqual([]);
    expect(docs(standby(4000), readers(2000))).toEqual([]);
    expect(docs('backup nightly of db in us (every: 1h, restore: 1h)')).toEqual([]);
  });

  test("but not to a standby that doesn't say what it can serve", () => {
    expect(docs(standby(1).replace('(capacity: 1/s)', ''))).toEqual([expect.stringContaining('`db_us` has no `capacity`')]);
  });

  test('and overloads a standby that is smaller, or has users of its own', () => {
    expect(docs(standby(1000))).toEqual([expect.stringContaining('would have to serve 1800/s on one node, which can serve 1000/s')]);
    expect(docs(standby(4000), readers(2500))).toEqual([expect.stringContaining('would have to serve 4300/s on one node')]);
  });
});

test.each([
  ['regions', 'zone eu = aws.eu_west_1 { zone e1, e2 }  zone us = aws.us_east_1'],
  ['channels', 'zone eu { zone e1, e2 }  zone us  channel eu -- us with (latency: 35ms)'],
  ['listed links', 'zone eu = aws.eu_west_1 { zone e1, e2 }  zone us = aws.us_east_1  link web -- web + db'],
])('rebuilt nodes have the latencies that %s give their new place', (_, zones) => {
  const rebuiltIn = (place: string) =>
    loadOf(
      systemOf(`${zones}  node web[2] in e1 (capacity: 500/s, cpu: exponential(5ms))  node db in e2 (cpu: exponential(1ms))
        rebuild web in ${place} (takes: 10s)  faults Z { outage 1 of [e1] }
        workload w { call Shop with (rate: 20/s, timeout: 5s) }
        service Shop { needs serving(web), serving(db, calls: 5)  survives Z with (rto: 1min)  requires p99(latency) <= 200ms }`),
    );
  expect(rebuiltIn('us').replays()).toEqual([['DS3907', 'harm']]);
  expect(rebuiltIn('e2').replays()).toEqual([]);
});
