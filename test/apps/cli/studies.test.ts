import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseXml } from '@rgrove/parse-xml';
import { csvParse } from 'd3-dsv';
import { afterAll, expect, test } from 'vitest';
import type { Report } from '../../../src/output/report/json-report.ts';
import { folderWith, Package } from './dsys.ts';

const protocols = ['Near', 'Far'].map(
  (name, at) => `protocol ${name} {
  message Ping  message Pong  event Heard  operation Ask()
  on start { broadcast Ping }
  on m: Ping { reply Pong${at ? '  reply Pong' : ''} }
  on m: Pong { emit Heard }
  on op: Ask { reply }
}`,
);
const system = (run: string, scenario: string) => `${protocols.join('\n')}
system S {
  const size = 3
  const delay = 5ms
  const load = 10/s
  const label = "a"
  node user
  node v[size] (capacity: 200/s)
  channel nodes -- nodes with (latency: exponential(delay))
  run ${run} on v
  workload asks on user { call Ask() to v[0] with (rate: load, arrival: constant, timeout: 300ms) }
  scenario T (duration: 1s, seeds: 3) { ${scenario} }
}`;
const grid = 'vary size in [2, 4, 8]  vary delay in [1ms, 4ms]  measure mean(time_to_each(Heard)), -messages(Pong)';

const dsys = new Package();
const folder = folderWith({
  'both.dsys': system('Near or Far', `${grid}  expect messages / size <= 16`),
  'one.dsys': system('Near', grid),
  'full.dsys': system('Near', 'vary load in [20/s, 900/s]  measure p99(latency(Ask)), success(Ask)'),
  'search.dsys': system('Near', 'vary size in [2, 3]  vary load in 20/s..900/s  expect success(Ask) >= 99%'),
  'names.dsys': system('Near', 'vary label in ["=1+1", "<b>&\\"x,"]  measure messages'),
  'rare.dsys': `protocol Coin {
  var heads = false  event Won  operation Mark()
  on start { heads = random(0..9) < 6 }
  on op: Mark { emit Won  reply }
}
system S {
  const bad = 0
  node v[3]
  channel v -- v with (latency: 1ms)
  run Coin on v
  scenario T (duration: 1s, seeds: 12) {
    vary bad in [0, 1]
    crash(any([v[1], v[2]], bad))
    at 500ms when members.first.heads call Mark() from v[0] to v[0]
    measure count(Won), mean(time_to(Won)), p50(time_to(Won))
  }
}`,
  'huge.dsys': system('Near', 'vary size in 1..1000  vary delay in [1ms, 2ms]  measure messages'),
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true });
});

const run = (...args: string[]) => dsys.runNext(args, folder);
const read = (name: string) => readFileSync(join(folder, name), 'utf8');
const csvOf = async (...args: string[]) => (await run(...args, '--format', 'csv')).stdout;

test('means and intervals are those of the rows, in CSV and JSON alike', async () => {
  const { code } = await run('run', 'both.dsys', '--report', 'csv=b.csv', '--report', 'json=b.json', '--plot', 'b.svg');
  const rows = csvParse(read('b.csv'));
  expect([code, rows.length]).toEqual([1, 2 * 3 * 2 * 3]);
  const figures = ['mean(time_to_each(Heard)) [s]', "'-messages(Pong)", 'messages / size'];
  expect(rows.columns).toEqual(['system', 'alternative', 'scenario', 'size', 'delay [s]', 'seed', 'result', ...figures]);
  for (const { system, cell, runs, figures: means, verdicts } of (JSON.parse(read('b.json')) as Report).scenarios) {
    const own = rows.filter(
      (row) => system === `S/${row.alternative}` && +row.size! === cell!.size && +row['delay [s]']! * 1e9 === cell!.delay,
    );
    expect(own.map(({ seed, result }) => [+seed!, result])).toEqual(runs.map(({ seed, result }) => [seed, result]));
    const times = own.map((row) => 1e9 * Number(row[figures[0]!]));
    const mean = (times[0]! + times[1]! + times[2]!) / 3;
    const deviation = Math.sqrt(times.reduce((sum, time) => sum + (time - mean) ** 2, 0) / 2);
    // With two degrees of freedom, Student's t has a closed form.
    const margin = (0.95 * Math.sqrt(2 / (1 - 0.95 ** 2)) * deviation) / Math.sqrt(3);
    expect(means![0]!.value! / mean).toBeCloseTo(1, 9);
    expect(means![0]!.margin! / margin).toBeCloseTo(1, 9);
    const perNode = ((cell!.size as number) - 1) * (system === 'S/Near' ? 2 : 3);
    expect(verdicts[0]).toMatchObject({ passed: perNode <= 16, measured: [{ text: 'messages / size', value: perNode }] });
  }
  const svg = read('b.svg');
  expect(parseXml(svg).root!.name).toBe('svg');
  expect([svg.match(/data-chart/g)!.length, svg.match(/data-series/g)!.length, svg.match(/data-point/g)!.length]).toEqual([3, 4, 3 * 12]);
});

test('the rows are those of single runs, for any number of workers and shards', async () => {
  const whole = await csvOf('run', 'one.dsys', '--jobs', '1');
  expect(await csvOf('run', 'one.dsys', '--jobs', '3')).toBe(whole);
  for (const shard of [1, 2]) await run('run', 'one.dsys', '--campaign', `${shard}.campaign`, '--shard', `${shard}/2`);
  expect(await csvOf('merge', '1.campaign', '2.campaign')).toBe(whole);
  const single = csvParse(await csvOf('run', 'one.dsys', '--set', 'size=4', '--set', 'delay=4ms', '--seed', '2', '--runs', '1'));
  expect([...single]).toEqual(csvParse(whole).filter((row) => row.size === '4' && row['delay [s]'] === '0.004' && row.seed === '2'));
  expect(single).toHaveLength(1);
});

test('an event that only some runs have gets the interval of a probability, also in a cell without faults', async () => {
  const { code } = await run('run', 'rare.dsys', '--report', 'json=r.json');
  const { scenarios } = JSON.parse(read('r.json')) as Report;
  expect([code, scenarios.length]).toEqual([0, 2]);
  for (const { runs, figures, verdicts, result } of scenarios) {
    const wins = runs.filter((each) => each.figures!['count(Won)'] === 1).length;
    const [count, mean, median] = figures!;
    const choose = (n: number, k: number): number => (k === 0 ? 1 : (choose(n - 1, k - 1) * n) / k);
    const atMost = (most: number, p: number) =>
      Array.from({ length: most + 1 }, (_, k) => choose(12, k) * p ** k * (1 - p) ** (12 - k)).reduce((a, b) => a + b);
    expect([result, wins > 0 && wins < 12]).toEqual(['holds', true]);
    expect(count).toMatchObject({ value: wins / 12, margin: null });
    expect(atMost(wins - 1, count!.interval![0])).toBeCloseTo(0.975, 5);
    expect(atMost(wins, count!.interval![1])).toBeCloseTo(0.025, 5);
    expect(mean).toMatchObject({ value: null, infinite: 12 - wins, meanOfOthers: expect.closeTo(5e8, -8) });
    expect(median!.isPercentile).toBe(true);
    expect(verdicts.filter(({ text }) => text.startsWith('when'))).toHaveLength(1);
  }
});

test('a sweep past saturation promises nothing', async () => {
  const { code, stdout } = await run('test', 'full.dsys', '--report', 'json=f.json');
  const { scenarios } = JSON.parse(read('f.json')) as Report;
  expect(scenarios[1]!.figures![1]!.value).toBeLessThan(0.5);
  expect([code, scenarios.map(({ mark }) => mark), scenarios[1]!.runs[0]!.result]).toEqual([0, [null, null], 'ran']);
  expect(stdout).not.toMatch(/holds up to|passes/);
});

test('a load search runs in each cell of the other lines', async () => {
  await run('run', 'search.dsys', '--report', 'json=s.json', '--report', 'csv=s.csv');
  const { scenarios } = JSON.parse(read('s.json')) as Report;
  expect(scenarios.map(({ cell, search }) => [cell!.size, search!.holdsUpTo! > 150, search!.failsAt! < 350])).toEqual([
    [2, true, true],
    [3, true, true],
  ]);
  expect(csvParse(read('s.csv'))).toHaveLength(3 * scenarios.flatMap(({ search }) => search!.trials).length);
});

test('names stay text', async () => {
  const rows = csvParse(await csvOf('run', 'names.dsys', '--runs', '1', '--plot', 'n.svg'));
  expect(rows.map(({ label }) => label)).toEqual(["'=1+1", '<b>&"x,']);
  expect(parseXml(read('n.svg')).root!.text).toContain('<b>&"x,');
});

test('a grid beyond the limit runs nothing', async () => {
  const { code, stdout } = await run('run', 'huge.dsys', '--format', 'json');
  expect([code, JSON.parse(stdout)]).toMatchObject([1, { scenarios: [], findings: [{ code: 'DS2002', numbers: { vary: 2000 } }] }]);
});
