// The search of docs/guides/validators.md: three protocols on 100 validators. Also what a higher load adds to a run.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cpuTimeOf } from './promela.ts';
import { report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const text = /```dsys\n([^`]*system Five[^`]*)```/.exec(readFileSync(join(root, 'docs/guides/validators.md'), 'utf8'))![1]!;

function measure(flags: string): number {
  const run = `"${process.execPath}" "${join(root, 'dist/cli/dsys.cjs')}" run main.dsys Limit ${flags}`;
  return cpuTimeOf(run, 'main.dsys', text).seconds;
}

const [low, high] = [1_000, 150_000].map((load) => measure(`--system Five/Jolteon --set load=${load}/s`));
report({ name: 'Jolteon at 150,000/s', value: high!, unit: 'CPU-s', reference: { name: '1,000/s', value: low! }, maxRatio: 1.3 });
report({ name: 'the largest load of three protocols', value: measure(''), unit: 'CPU-s', maxValue: 300 });
