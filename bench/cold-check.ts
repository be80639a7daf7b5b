// The CPU time of `dsys check` in a new process, with V8's code cache.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { specificationOf } from './generated.ts';
import { cpuTimeOf } from './promela.ts';
import { percentile, report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const runs = 41;

function cpuSeconds(text: string): number {
  const check = `"${process.execPath}" "${join(root, 'dist/cli/dsys.cjs')}" check main.dsys`;
  // Exit code 1 means that the file has findings.
  return cpuTimeOf(`${check} || [ $? = 1 ]`, 'main.dsys', text).seconds;
}

function measure(name: string, text: string): void {
  const times = Array.from({ length: runs }, () => cpuSeconds(text));
  report({ name: `dsys check, ${name}, CPU time, median`, value: percentile(times, 0.5), unit: 's' });
}

measure('etcd in three zones', readFileSync(join(root, 'examples/etcd-three-zones.dsys'), 'utf8'));
measure('1,000 lines', specificationOf(1000));
