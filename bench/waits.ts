// The commands that people wait for, and their memory. DSYS_BENCH_RELEASE_07 names a built copy of release 0.7.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const released = process.env.DSYS_BENCH_RELEASE_07;
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));

const tendermint = 'Tendermint(pause: 0s, capacity: 100_000)';
const allThree = `Jolteon or Mysticeti or ${tendermint}`;
const goals = 'expect p99(latency(Submit)) <= 3s  expect throughput(Submit) >= 90% * load';
const search = `scenario Limit (duration: 6s, measure_from: 2s, seeds: 1) { vary load in 500/s..500_000/s  ${goals} }`;
const steady = `scenario Steady (duration: 5s, measure_from: 2s, seeds: 1) { ${goals} }`;
const outage = `scenario SydneyDown under Region (duration: 20s, measure_from: 3s, seeds: 1) {
    at 0s outage(c)
    expect p50(latency(Submit)) <= 2s
  }`;

function writeValidators(size: number, protocols: string, scenario: string): string {
  const file = join(folder, 'five.dsys');
  const imports = ['Jolteon', 'Mysticeti', 'Tendermint'].filter((name) => protocols.includes(name));
  const text = `${imports.map((name) => `import ${name} from "dsys/consensus/${name.toLowerCase()}"`).join('\n')}
system Five {
  const load = 1000/s
  zone a = aws.us_east_1, b = aws.eu_north_1, c = aws.ap_southeast_2, d = aws.us_west_1, e = aws.ap_northeast_1
  node v[${size}] in [a, b, c, d, e] (uplink: 1Gbps, downlink: 1Gbps, cores: 8, signatures: ed25519)
  timing partially_synchronous(delay: 200ms, gst: 0s)
  faults Region { outage any zone }
  run ${protocols} on v
  workload users on v { call Submit(payload(512B, cpu: 50us)) to nearest(v) with (rate: load / ${size}, bundle: 100ms) }
  ${scenario}
}`;
  writeFileSync(file, text);
  return file;
}

/** @param listArguments by the folder of a release, because 0.7 can't read today's examples and templates. */
function compare(name: string, listArguments: (release: string) => readonly string[], status: number, maxRatio?: number): void {
  const now = measureUsage(root, listArguments(root), status);
  const before = released === undefined ? undefined : measureUsage(released, listArguments(released), status);
  const against = (value: number | undefined, most: number | undefined): object =>
    value === undefined ? {} : { reference: { name: 'release 0.7', value }, maxRatio: most };
  report({ name, value: now.seconds, unit: 'CPU-s', ...against(before?.seconds, maxRatio) });
  report({ name: `${name}, memory`, value: now.peakMegabytes, unit: 'MB', ...against(before?.peakMegabytes, 1.1) });
}

function compareRun(name: string, file: string, status: number, maxRatio?: number): void {
  compare(name, () => ['run', file, '--jobs', '1'], status, maxRatio);
}

compareRun('the largest load of three protocols on 20 validators', writeValidators(20, allThree, search), 0, 0.45);
compareRun('a run that misses its goal', writeValidators(30, allThree, outage), 1, 0.5);
compareRun('100 validators of Tendermint', writeValidators(100, tendermint, steady), 0, 0.6);
compareRun('100 validators of Jolteon', writeValidators(100, 'Jolteon', steady), 0, 0.7);

const shop = join(folder, 'shop.dsys');
writeFileSync(
  shop,
  `system Shop {
  node api[6] (capacity: 1000/s, cpu: exponential(2ms))
  node db[2] (capacity: 5000/s, cpu: exponential(1ms))
  service Checkout { needs serving(api), serving(db) }
  workload shoppers { call Checkout with (rate: 2000/s, timeout: 1s) }
  scenario Busy (duration: 500s, seeds: 1) {
    at 100s crash(api[0], for: 1min)
    expect success(Checkout) >= 99%
    expect p99(latency(Checkout)) <= 1s
    expect downtime(Checkout) <= 10s
  }
}`,
);
compareRun('a run with a million requests', shop, 0, 1);

function testTemplate(release: string): string[] {
  const own = mkdtempSync(join(folder, 'template-'));
  execFileSync(process.execPath, [join(release, 'dist/cli/dsys.cjs'), 'init', 'etcd'], { cwd: own });
  return ['test', join(own, 'etcd.dsys'), '--jobs', '1'];
}

compare('dsys test of the etcd template', testTemplate, 0, 0.75);

const examples = readdirSync(join(root, 'examples')).filter((name) => name.endsWith('.dsys'));
const tenth = examples.sort().filter((_, at) => at % 10 === 0);
const checkTenth = (release: string): string[] => ['check', '--strict', ...tenth.map((name) => join(release, 'examples', name))];
compare('dsys check --strict, every tenth example', checkTenth, 1, 0.4);
for (const name of ['file-search', 'plumtree-churn', 'block-gossip'])
  compare(`dsys check, the random shape of ${name}`, (release) => ['check', join(release, 'examples', `${name}.dsys`)], 0, 0.6);

rmSync(folder, { recursive: true });
