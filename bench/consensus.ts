// The speed of runs and checks with 100 validators in five regions.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const file = join(folder, 'five.dsys');

const singleCalls = `node client[5] in [a, b, c, d, e]
  workload users on client { call Submit(payload(512B)) to any(v) with (rate: 20/s, timeout: 5s) }`;
const bundles = 'workload users on v { call Submit(payload(512B, cpu: 50us)) to nearest(v) with (rate: 500/s, bundle: 100ms) }';

function writeSystem(protocol: string, isBundled: boolean): void {
  // Pbft votes on each call, which takes two million messages a second.
  const seconds = protocol === 'Pbft' ? 1 : 10;
  const text = `import ${protocol} from "dsys/consensus/${protocol.toLowerCase()}"
system Five {
  zone a = aws.us_east_1, b = aws.eu_north_1, c = aws.ap_southeast_2, d = aws.us_west_1, e = aws.ap_northeast_1
  node v[100] in [a, b, c, d, e] (uplink: 1Gbps, downlink: 1Gbps${isBundled ? ', cores: 8, signatures: ed25519' : ''})
  timing partially_synchronous(delay: 200ms, gst: 0s)
  faults Region { outage any zone }
  run ${protocol} on v
  ${isBundled ? bundles : singleCalls}
  scenario Calm (duration: ${seconds}s) { }
}`;
  writeFileSync(file, text);
}

/** It times the simulator alone, because `dsys run` also checks the file and repeats the run. */
const timedRun = `
import { readFileSync } from 'node:fs';
import { compileDeployment } from './src/compiler/compile.ts';
import { runOnce } from './src/execution/simulator/run-once.ts';
import { nodeLibrary } from './src/language/frontend/node-library.ts';
import { Workspace } from './src/language/frontend/workspace.ts';
import { expand } from './src/language/model/expand/expand.ts';
const workspace = new Workspace({ readText: () => undefined, library: nodeLibrary(process.cwd() + '/package.json') });
workspace.setText('file:///five.dsys', readFileSync(process.argv[2], 'utf8'));
const { system } = expand(workspace.check('file:///five.dsys').systems[0]);
const programs = [compileDeployment(system, 0)];
const before = process.cpuUsage();
const { delivered, error } = runOnce(system, programs, system.scenarios[0], 1);
const used = process.cpuUsage(before);
if (error) throw new Error(error.message);
console.log(String((1e6 * delivered) / (used.user + used.system)));`;

function measureRun(): number {
  const program = join(folder, 'run.cjs');
  const options = ['--bundle', '--platform=node', '--log-level=error', `--outfile=${program}`];
  execFileSync(join(root, 'node_modules/.bin/esbuild'), options, { cwd: root, input: timedRun });
  return Number(execFileSync(process.execPath, [program, file], { cwd: root, encoding: 'utf8' }));
}

for (const name of ['Tendermint', 'Qbft', 'HotStuff', 'Pbft']) {
  writeSystem(name, false);
  report({ name, value: measureRun(), unit: 'messages/CPU-s' });
}

for (const [name, goal] of Object.entries({ Jolteon: 100_000, Mysticeti: 20_000 })) {
  writeSystem(name, true);
  const reference = { name: goal.toLocaleString('en-US'), value: goal };
  report({ name: `${name}, 50,000 calls a second`, value: measureRun(), unit: 'messages/CPU-s', reference, minRatio: 1 });
}

writeSystem('Tendermint', false);
report({ name: 'dsys check, Tendermint', value: measureUsage(['check', file], 0).seconds, unit: 'CPU-s' });
rmSync(folder, { recursive: true });
