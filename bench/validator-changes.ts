// The CPU time of `dsys check` in a new process, for 150 imported validators with 12 providers and a change of ten steps.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { importedChain, tenSteps } from '../test/analysis/checks/changes/cases.ts';
import { measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));

function measure(change: string | null, status: number): number {
  const file = join(folder, 'chain.dsys');
  writeFileSync(file, importedChain(change));
  return measureUsage(['check', file], status).seconds;
}

const reference = { name: 'without the change', value: measure(null, 0) };
const common = { unit: 'CPU-s', reference, maxRatio: 3 };
report({ name: '150 validators with providers, ten safe steps', value: measure(tenSteps(600_000), 0), ...common });
report({ name: 'the same with too large a stake, and the search for a safe one', value: measure(tenSteps(9_000_000), 1), ...common });
rmSync(folder, { recursive: true });
