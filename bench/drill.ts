// `dsys run` on a three-hour drill of examples/disaster-recovery.dsys.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { measureUsage } from './cpu-seconds.ts';
import { report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const file = join(folder, 'drill.dsys');
const drill = 'scenario Drill under BadMigration (duration: 3h, seeds: 1) { at 30s corrupt(orders)  expect downtime(Checkout) <= 4h }';
writeFileSync(file, readFileSync(join(root, 'examples/disaster-recovery.dsys'), 'utf8').replace(/\}\s*$/, `${drill}\n}\n`));
report({ name: 'dsys run, a three-hour drill, median', value: measureUsage(['run', file], 0).seconds, unit: 'CPU-s' });
rmSync(folder, { recursive: true });
