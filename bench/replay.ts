// Replaying the first error of a two-region site. Reference: the scenario that release 0.4 wrote for it, in a built copy of that release.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cpuTimeIn } from './promela.ts';
import { percentile, report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const release = process.env.DSYS_BENCH_RELEASE_04;
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

const text = readFileSync(join(root, 'test/pipeline/replay/reported/sre.dsys'), 'utf8');
const written = `scenario ZoneEastFails under RegionLoss (duration: 31min, seeds: 1) {
  at 30s outage(east)
  expect downtime(Checkout) <= 30min
}`;
writeFileSync(join(folder, 'sre.dsys'), text);
writeFileSync(join(folder, 'whole.dsys'), text.replace(/\}\s*$/, `${written}\n}\n`));

function cpuSeconds(checkout: string, command: string, exitCode: number): number {
  const dsys = `"${process.execPath}" "${join(checkout, 'dist/cli/dsys.cjs')}"`;
  return cpuTimeIn(folder, `{ ${dsys} ${command} --jobs 1; test $? = ${exitCode}; }`).seconds;
}

function medianSeconds(command: string): number {
  return percentile(
    Array.from({ length: 3 }, () => cpuSeconds(root, command, 1)),
    0.5,
  );
}

report({
  name: 'the first error of sre.dsys, including its check',
  value: medianSeconds('run --findings sre.dsys CheckoutLosesDataUnderRegionLoss'),
  unit: 'CPU-s',
  ...(release && { reference: { name: 'release 0.4', value: cpuSeconds(release, 'run whole.dsys --search 0', 0) }, maxRatio: 0.05 }),
});
report({ name: 'all four errors of sre.dsys', value: medianSeconds('run --findings sre.dsys'), unit: 'CPU-s' });
