// Replaying the first error of a two-region site.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cpuTimeIn } from './promela.ts';
import { percentile, report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

const text = readFileSync(join(root, 'test/pipeline/replay/reported/sre.dsys'), 'utf8');
writeFileSync(join(folder, 'sre.dsys'), text);

function cpuSeconds(command: string): number {
  const dsys = `"${process.execPath}" "${join(root, 'dist/cli/dsys.cjs')}"`;
  return cpuTimeIn(folder, `{ ${dsys} ${command} --jobs 1; test $? = 1; }`).seconds;
}

function medianSeconds(command: string): number {
  return percentile(
    Array.from({ length: 3 }, () => cpuSeconds(command)),
    0.5,
  );
}

report({
  name: 'the first error of sre.dsys, including its check',
  value: medianSeconds('run --findings sre.dsys CheckoutLosesDataUnderRegionLoss'),
  unit: 'CPU-s',
});
report({ name: 'all four errors of sre.dsys', value: medianSeconds('run --findings sre.dsys'), unit: 'CPU-s' });
