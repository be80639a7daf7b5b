// The commands that people wait for, and their memory.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

const root = join(import.meta.dirname, '../..');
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

function reportCommand(name: string, args: readonly string[], status: number): void {
  const { seconds, peakMegabytes } = measureUsage(args, status);
  report({ name, value: seconds, unit: 'CPU-s' });
  report({ name: `${name}, memory`, value: peakMegabytes, unit: 'MB' });
}

function reportRun(name: string, file: string, status: number): void {
  reportCommand(name, ['run', file, '--jobs', '1'], status);
}

reportRun('the largest load of three protocols on 20 validators', writeValidators(20, allThree, search), 0);
reportRun('a run that misses its goal', writeValidators(30, allThree, outage), 1);
reportRun('100 validators of Tendermint', writeValidators(100, tendermint, steady), 0);
reportRun('100 validators of Jolteon', writeValidators(100, 'Jolteon', steady), 0);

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
reportRun('a run with a million requests', shop, 0);

execFileSync(process.execPath, [join(root, 'dist/cli/dsys.cjs'), 'init', 'etcd'], { cwd: folder });
reportCommand('dsys test of the etcd template', ['test', join(folder, 'etcd.dsys'), '--jobs', '1'], 0);

const examples = readdirSync(join(root, 'examples')).filter((name) => name.endsWith('.dsys'));
const tenth = examples.sort().filter((_, at) => at % 10 === 0);
reportCommand('dsys check --strict, every tenth example', ['check', '--strict', ...tenth.map((name) => join(root, 'examples', name))], 1);
for (const name of ['file-search', 'plumtree-churn', 'block-gossip'])
  reportCommand(`dsys check, the random shape of ${name}`, ['check', join(root, 'examples', `${name}.dsys`)], 0);

rmSync(folder, { recursive: true });
