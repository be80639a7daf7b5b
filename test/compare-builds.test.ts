import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { folderWith, Package } from './apps/cli/dsys.ts';

const root = join(import.meta.dirname, '..');
let original: Package;
let scratch = '';
beforeAll(() => {
  original = new Package();
  scratch = folderWith({});
});
afterAll(() => {
  original.remove();
  rmSync(scratch, { recursive: true });
});

/** A copy of the build, with a library of its own. */
function copyBuild(name: string): string {
  const folder = join(scratch, name);
  for (const part of ['dist', 'package.json']) cpSync(join(original.folder, part), join(folder, part), { recursive: true });
  cpSync(join(root, 'library'), join(folder, 'library'), { recursive: true });
  return folder;
}

function compare(old: string, now: string, ...options: string[]) {
  const selection = ['--only', 'examples/etcd-three-zones', '--generated', '0', '--jobs', '1', '--cache', join(scratch, 'cache')];
  return spawnSync(process.execPath, ['scripts/compare-builds.mjs', old, now, ...selection, ...options], { cwd: root, encoding: 'utf8' });
}

test('finds no difference between builds that behave the same', () => {
  const same = copyBuild('same');
  // Otherwise both sides would read one cached output.
  appendFileSync(join(same, 'dist/cli/dsys.mjs'), '// another build\n');
  const { status, stdout } = compare(original.folder, same, '--commands', 'check');
  expect(stdout).toMatch(/^Commands: 1 same, 0 different, 0 failed, in \d+ s\n$/);
  expect(status).toBe(0);
});

test('shows what a changed requirement of the library does to a check', () => {
  const changed = copyBuild('changed');
  const raft = join(changed, 'library/consensus/raft_etcd.dsys');
  writeFileSync(raft, readFileSync(raft, 'utf8').replace(/^ {2}requires /m, '  requires safety n < 0 because "it was planted"\n$&'));
  const { status, stdout } = compare(original.folder, changed, '--commands', 'check');
  expect(stdout).toContain('dsys check examples/etcd-three-zones.dsys --verbose');
  expect(stdout).toContain('-exit code 0\n+exit code 1');
  expect(status).toBe(1);
});

test.each([
  ['reports a bug', 'process.stdout.write("oops"); process.exitCode = 70;', 'exit code 70'],
  ['refuses the command', 'process.stdout.write("usage"); process.exitCode = 2;', 'exit code 2'],
  ['ends its process', 'process.exit(0);', 'its process ended'],
  ['prints nothing', 'process.exitCode = 0;', 'it printed nothing'],
])('does not agree with itself if a build %s', (_, script, reason) => {
  const files = { 'dist/cli/dsys.mjs': script, 'dist/shared/x': '', 'dist/worker/x': '', 'library/x': '', 'package.json': '{}' };
  const broken = folderWith(files);
  const { status, stdout } = compare(broken, broken, '--commands', 'diff');
  rmSync(broken, { recursive: true });
  expect(stdout).toContain(`The new build failed: ${reason}`);
  expect(status).toBe(1);
});

test('fails if nothing is selected', () => {
  const { status, stderr } = compare(original.folder, original.folder, '--commands', 'plan');
  expect(stderr).toContain('Nothing was compared');
  expect(status).toBe(2);
});
