import { describe, expect, test } from 'vitest';
import { Engine } from '../../src/analysis/engine/engine.ts';
import { staysUp } from '../../src/analysis/goals/staying-up/cases.ts';
import { productGaps } from '../../src/analysis/views/summary/product-gaps.ts';
import { outcomesOf } from '../../src/findings/outcomes.ts';
import { check } from '../analysis/engine/commands.ts';
import { prepared } from '../analysis/services/runs.ts';
import { runScenario } from '../support/run-scenarios.ts';

function textOf(run: string, size: number, faults: string, more = ''): string {
  return `import ${/^\w+/.exec(run)} from "dsys/products"
    system S {
      zone eu { zone a, b, c }
      node db[${size}] in [${['a', 'b', 'c'].slice(0, size)}]
      run ${run} as store on db
      faults F { ${faults} }
      service Api { needs store }
      ${more}
    }`;
}

function assessed(run: string, size: number, faults: string) {
  const { system } = check(textOf(run, size, faults));
  return new Engine(system).assess(0, system.faultModels[0]!);
}

const zoneLoss = 'outage 1 of [a, b]';
const outage = (seconds: number) =>
  `scenario Outage (duration: ${seconds + 10}s, seeds: 1) { at 5s outage(a)  expect downtime(Api) <= ${seconds}s }`;

describe.each([
  ['RDS(multi_az: true)', 2, 120, []],
  ['RDS(multi_az: true, failover: 45s)', 2, 45, []],
  ['RDSCluster', 3, 35, []],
  ['Aurora', 3, 60, []],
  ['CloudSQL(availability_type: "REGIONAL")', 2, 60, []],
  ['AzureSQL(zone_redundant: true)', 3, 30, []],
  ['AzurePostgres(high_availability: true)', 2, 120, []],
  ['Memorystore(tier: "STANDARD_HA")', 2, 30, ['lost_writes']],
  ['ElastiCache(automatic_failover_enabled: true, failover: 20s)', 2, 20, ['lost_writes']],
  ['MSK(failover: 20s)', 3, 20, ['lost_writes']],
  ['MSK(unclean_leader_election_enable: false, failover: 20s)', 2, 20, ['lost_writes']],
  ['MSK(unclean_leader_election_enable: false, failover: 20s)', 3, 20, []],
  ['S3(failover: 5s)', 3, 5, []],
  ['SQS(failover: 5s)', 3, 5, []],
])('%s on %i nodes', (run, size, seconds, outcomes) => {
  test('pauses for its failover time when a zone fails, also in a run', () => {
    const { pause, harms, gaps } = assessed(run, size, zoneLoss);
    expect([pause.time, outcomesOf(harms), gaps]).toEqual([seconds * 1e9, outcomes, []]);
    const [[result] = []] = prepared(textOf(run, size, zoneLoss, outage(seconds))).runs();
    expect(result?.expectations[0]?.held).toBe(true);
    expect(result?.expectations[0]?.measured).toBeGreaterThan(0.95 * seconds * 1e9);
  });

  test('loses its data with its region', () => {
    expect(outcomesOf(assessed(run, size, 'outage 1 of [eu]').harms).toSorted()).toEqual(['lost_writes', 'stops']);
  });

  test("isn't said to survive a partition that its runs don't model", () => {
    const heals = /^(RDS\(|CloudSQL|AzurePostgres)/.test(run) ? seconds : 10;
    const { system } = check(textOf(run, size, `partition with (for: ${heals}s)`));
    expect(productGaps(system, system.deployments[0]!)).toHaveLength(1);
    expect(new Engine(system).assess(0, system.faultModels[0]!).gaps).toMatchObject([{ kind: 'uncovered' }]);
  });
});

test.each([
  'RDS(multi_az: true, failover: 20s)',
  'CloudSQL(availability_type: "REGIONAL", failover: 20s)',
  'AzurePostgres(high_availability: true, failover: 20s)',
])('%s stays consistent through a partition that heals before its failover, also in a run', (run) => {
  const faults = 'partition with (for: 18s)';
  expect(assessed(run, 2, faults)).toMatchObject({ harms: [], gaps: [] });
  const lines = `workload clients on db { call Write(v: unique) to any(db) with (rate: 1/s)  call Read() to any(db) with (rate: 1/s) }
    scenario Split (duration: 40s, seeds: 5) { at 5s partition(a | b, for: 18s)  expect linearizable(SharedInt) }`;
  const { system, programs } = prepared(`import SharedInt from "dsys/replication/register"\n${textOf(run, 2, faults, lines)}`);
  const { verdicts } = runScenario({
    system,
    programs,
    scenario: system.scenarios[0]!,
    variant: null,
    firstSeed: 1,
    seeds: 5,
    trace: false,
  });
  expect(verdicts.find(({ text }) => text.includes('linearizable'))).toMatchObject({ passed: true });
});

test.each(['RDS', 'CloudSQL', 'AzureSQL', 'AzurePostgres', 'Memorystore', 'ElastiCache'])("%s doesn't fail over by default", (run) => {
  expect(staysUp(assessed(run, 2, zoneLoss))).toBe(false);
});

test.each(['ElastiCache(automatic_failover_enabled: true)', 'MSK', 'S3', 'SQS'])('the downtime of %s is unknown, also in a run', (run) => {
  expect(assessed(run, 3, zoneLoss).pause).toMatchObject({ time: 'unknown', least: 0 });
  const [[result] = []] = prepared(textOf(run, 3, zoneLoss, outage(10))).runs();
  expect(result?.expectations[0]?.detail).toContain('until you set `failover`');
});

test.each([true, false])('a run of MSK loses writes only with unclean elections (%s)', (unclean) => {
  const laggardReturnsFirst = `node client
    workload W on client { call Write(v: unique) to db[0] with (rate: 5/s, timeout: 500ms, limit: 25) }
    scenario Laggard (duration: 20s, seeds: 1) {
      at 1s crash(db[2])  at 8s crash(db[0..1])  at 9s recover(db[2])  at 14s recover(db[0..1])
      expect lost_writes(Write) == 0
    }`;
  const [[result] = []] = prepared(textOf(`MSK(unclean_leader_election_enable: ${unclean})`, 3, zoneLoss, laggardReturnsFirst)).runs();
  expect(result?.expectations[0]?.held).toBe(!unclean);
});

test.each([
  'crash 2 of db',
  'crash 1 of db with (recovers: true)',
  'crash 2 of db with (recovers: true)',
  'crash 1 of db with (recovers: true, loses: all)',
  'crash 2 of db with (recovers: true, loses: all)',
  'crash 3 of db with (recovers: true, loses: unsynced)',
])('under `%s`, MSK suffers whatever Kafka does', (faults) => {
  for (const [size, least] of [
    [2, 1],
    [3, 1],
    [3, 2],
  ]) {
    const settings = `replication_factor: ${size}, min_insync_replicas: ${least}, unclean_leader_election_enable: false`;
    const suffered = (text: string) => {
      const { system } = check(text);
      return outcomesOf(new Engine(system).assess(0, system.faultModels[0]!).harms);
    };
    const kafka = textOf(`Kafka(${settings})`, size!, faults, 'node voter[3]').replace('on db', 'on broker: db, controller: voter');
    expect(suffered(textOf(`MSK(${settings})`, size!, faults)), settings).toEqual(expect.arrayContaining([...suffered(kafka)]));
  }
});

test.each([
  ['outage 1 of [a, b, c]', true],
  ['outage 2 of [b, c]', false],
  ['outage 1 of [power]', false],
])('the volume of Aurora needs two zones, even those without instances (%s)', (faults, isUp) => {
  const { system } = check(textOf('Aurora', 2, faults, 'domain power = b + c'));
  expect(staysUp(new Engine(system).assess(0, system.faultModels[0]!))).toBe(isUp);
});

test.each([
  ['Aurora', 1, 'crash 1 of db', false],
  ['Aurora', 2, 'crash 2 of db with (recovers: true, loses: all)', false],
  ['Aurora', 1, 'outage 1 of [a]', false],
  ['Aurora', 1, 'outage 2 of [b, c] with (recovers: true)', false],
  ['Aurora', 1, 'outage 2 of [b, c]', true],
  ['Aurora', 1, 'outage 1 of [eu] with (recovers: true, loses: all)', true],
  ['Aurora', 1, 'outage 1 of [account]', true],
  ['AzurePostgres', 1, 'crash 1 of db', false],
  ['AzurePostgres', 1, 'outage 1 of [a]', true],
  ['AzurePostgres', 1, 'outage 1 of [a] with (recovers: true, loses: all)', true],
  ['AzurePostgres(high_availability: true)', 2, 'outage 1 of [a]', false],
  ['RDS', 1, 'crash 1 of db', true],
])('the storage of %s on %i nodes, under `%s`', (run, size, faults, isLost) => {
  const { system } = check(textOf(run, size, faults, 'domain account = db'));
  expect(outcomesOf(new Engine(system).assess(0, system.faultModels[0]!).harms).includes('lost_writes')).toBe(isLost);
});

describe('the volume of Aurora needs two zones, wherever its instances are', () => {
  const subsets = (names: string[]): string[][] =>
    names.reduce<string[][]>((all, name) => all.flatMap((some) => [some, [...some, name]]), [[]]).slice(1);
  const cases = subsets(['a', 'b', 'c']).flatMap((placed) => subsets(['a', 'b', 'c']).map((down) => [placed, down] as const));
  const rowOf = (placed: string[], down: string[], recovers: boolean) =>
    check(`import Aurora from "dsys/products"
      system S {
        zone eu { zone a, b, c (mttr: 3h) }
        node db[${placed.length}] in [${placed}]
        run Aurora as store on db
        faults F { outage ${down.length} of [${down}] with (recovers: ${recovers}) }
        service Api { needs store  survives F with (rto: 5min, rpo: 0s) }
      }`).checked.services[0]!.recovery![0]!;

  test.each(cases)('instances in %j, an outage of %j', (placed, down) => {
    const stops = down.length > 1 || placed.every((zone) => down.includes(zone));
    const { downtime, loss } = rowOf(placed, down, true);
    expect([downtime.meetsGoal, loss.meetsGoal]).toEqual([!stops, true]);
    if (stops) expect(downtime.value).toBeGreaterThanOrEqual(3 * 3600e9);
    if (stops) expect(downtime.value).toBeLessThan(4 * 3600e9);
    expect(rowOf(placed, down, false).loss.meetsGoal).toBe(down.length < 2);
  });
});
