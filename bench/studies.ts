// A grid of 100 cells with 10 seeds each, beside as many runs of one scenario without a grid. Its delays hardly change what a run costs.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureOnce, measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const file = join(folder, 'grid.dsys');
const list = (unit: string, first: number): string => Array.from({ length: 10 }, (_, at) => `${first + at}${unit}`).join(', ');
const measure = 'measure mean(latency(Submit)), messages / 5';

writeFileSync(
  file,
  `import Raft from "dsys/consensus/raft"
system Study {
  const delay = 10ms
  const patience = 2005ms
  node v[5]
  node c
  channel nodes -- nodes with (latency: lognormal(delay, 0.3))
  timing partially_synchronous(delay: 50ms, gst: 0s)
  run Raft on v
  workload users on c { call Submit(command: unique) to any(v) with (rate: 50/s, timeout: patience, retries: 3) }
  scenario Grid (duration: 5s, seeds: 10) {
    vary delay in [${list('ms', 6)}]
    vary patience in [${list('ms', 2000)}]
    ${measure}
  }
  scenario Plain (duration: 5s, seeds: 1000) { ${measure} }
}`,
);

const command = (scenario: string, ...more: string[]): string[] => ['run', file, scenario, '--search', '0', '--format', 'csv', ...more];
const grid = measureUsage(command('Grid'), 0);
const plain = measureUsage(command('Plain'), 0);
const tenfold = measureOnce(command('Grid', '--runs', '100'), 0);
rmSync(folder, { recursive: true });

const name = 'a grid of 1,000 runs';
report({ name, value: grid.seconds, unit: 'CPU s', reference: { name: 'no grid', value: plain.seconds }, maxRatio: 1.2 });
report({
  name: `${name}, cores at work`,
  value: grid.seconds,
  unit: 's',
  reference: { name: 'waited', value: grid.waitedSeconds },
  minRatio: 1.7,
});
report({
  name: 'a grid of 10,000 runs, memory',
  value: tenfold.peakMegabytes,
  unit: 'MB',
  reference: { name: '1,000 runs', value: grid.peakMegabytes },
  maxRatio: 1.2,
});
