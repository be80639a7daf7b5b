// `dsys run` on a three-hour drill of examples/disaster-recovery.dsys. The goal is a fifth of the time of release 0.4.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { againstRelease } from './cpu-seconds.ts';
import { report } from './report.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
const file = join(folder, 'drill.dsys');
const drill = 'scenario Drill under BadMigration (duration: 3h, seeds: 1) { at 30s corrupt(orders)  expect downtime(Checkout) <= 4h }';
writeFileSync(file, readFileSync(join(root, 'examples/disaster-recovery.dsys'), 'utf8').replace(/\}\s*$/, `${drill}\n}\n`));
report(againstRelease('dsys run, a three-hour drill, median', ['run', file], 0));
rmSync(folder, { recursive: true });
