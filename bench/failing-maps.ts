// `dsys check` of maps that fail under two cuts. Reference: a built copy of release 0.7 (d2f5681c) in DSYS_BENCH_RELEASE_07.
// DSYS_BENCH_TOPOLOGIES names a folder with the public maps.
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

const { DSYS_BENCH_RELEASE_07: released, DSYS_BENCH_TOPOLOGIES: maps } = process.env;
const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-maps-'));

function measure(name: string, lines: string): void {
  const path = join(folder, 'main.dsys');
  writeFileSync(path, `system Net {\n${lines}\nfaults Two { cut 2 of site }\nrequires link_utilization <= 80%\n}\n`);
  const time = (checkout: string, cache: string): number => {
    process.env.XDG_CACHE_HOME = join(folder, cache);
    return measureUsage(checkout, ['check', path], 1).seconds;
  };
  const reference = released === undefined ? undefined : { name: 'release 0.7', value: time(released, 'released') };
  report({ name: `dsys check, ${name}, two cuts`, value: time(root, 'own'), unit: 'CPU-s', reference, maxRatio: reference && 0.2 });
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
