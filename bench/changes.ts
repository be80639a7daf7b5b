// The search for a safe order of membership changes, on the command line and cold: six small cases, and moving seven members.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sevenMembers, sixCases } from '../test/analysis/checks/changes/cases.ts';
import { secondsOf } from './process.ts';
import { percentile, report } from './report.ts';

const cli = join(import.meta.dirname, '../../dist/cli/dsys.cjs');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const file = join(folder, 'change.dsys');

function measure(name: string, text: string, maxValue: number): void {
  writeFileSync(file, text);
  const times = Array.from({ length: 5 }, () => secondsOf([cli, 'check', file], [0, 1]));
  report({ name: `${name}, cold, median`, value: percentile(times, 0.5), unit: 's', maxValue });
}

for (const [name, text] of Object.entries(sixCases)) measure(name, text, 1);
measure('move 7 to other zones', sevenMembers, 5);
rmSync(folder, { recursive: true });
