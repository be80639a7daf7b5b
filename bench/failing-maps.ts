// `dsys check` of maps that fail under two cuts. DSYS_BENCH_TOPOLOGIES names a folder with the public maps.
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

const maps = process.env.DSYS_BENCH_TOPOLOGIES;
const folder = mkdtempSync(join(tmpdir(), 'dsys-maps-'));

function measure(name: string, lines: string): void {
  const path = join(folder, 'main.dsys');
  writeFileSync(path, `system Net {\n${lines}\nfaults Two { cut 2 of site }\nrequires link_utilization <= 80%\n}\n`);
  report({ name: `dsys check, ${name}, two cuts`, value: measureUsage(['check', path], 1).seconds, unit: 'CPU-s' });
}

measure(
  'a ring of 60 nodes',
  'node site[60] (forwards: true)\nlink ring(site) with (bandwidth: 100Gbps, latency: 1ms)\ntraffic site -> site with (rate: 1Gbps)',
);
if (maps === undefined) process.stdout.write('The public maps are skipped. To measure them, set DSYS_BENCH_TOPOLOGIES.\n');
else {
  for (const name of ['Geant', 'Cogent']) {
    const [links, traffic] = [`${name.toLowerCase()}-links.csv`, `${name.toLowerCase()}-traffic.csv`];
    for (const file of [links, traffic]) copyFileSync(join(maps, file), join(folder, file));
    measure(name, `node site from "${links}"\ntraffic "${traffic}"`);
  }
}
rmSync(folder, { recursive: true });
