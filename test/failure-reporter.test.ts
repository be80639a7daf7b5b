import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folderWith } from './apps/cli/dsys.ts';

test("names each failed test, and each file that didn't finish", () => {
  const cwd = folderWith({
    'passes.test.js': "test('a', () => {});",
    'skips.test.js': "test.skip('a', () => {});",
    'fails.test.js': "describe('group', () => { test('a', () => {}); test('b', () => expect(1).toBe(2)); });",
    'throws.test.js': "throw new Error('no\\nimport');",
    'dies.test.js': "test('a', () => {}); afterAll(() => process.kill(process.pid, 'SIGKILL'));",
  });
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const args = [resolve('node_modules/vitest/vitest.mjs'), 'run', '--globals', `--reporter=${resolve('scripts/failure-reporter.mjs')}`];
  const { stdout } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  expect(stdout.trim().split('\n').sort()).toEqual([
    "FAIL dies.test.js didn't finish",
    'FAIL fails.test.js > group > b',
    'FAIL throws.test.js failed outside its tests: no import',
    expect.stringMatching(/^FAIL unhandled error: Worker exited unexpectedly/),
  ]);
});
