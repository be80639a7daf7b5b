// `dsys test` of the etcd template, with all of its seeds and checks. The goal is half the time of release 0.4.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { againstRelease } from './cpu-seconds.ts';
import { report } from './report.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsys-bench-'));
execFileSync(process.execPath, [join(import.meta.dirname, '../cli/dsys.cjs'), 'init', 'etcd'], { cwd: folder });
report(againstRelease('dsys test etcd.dsys, median', ['test', join(folder, 'etcd.dsys')], 0, 0.5));
rmSync(folder, { recursive: true });
