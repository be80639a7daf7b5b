// The parts that `test.mjs` and `test-soak.mjs` share.
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { npm } from './npm.mjs';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));
process.env.NO_COLOR = '1';

export const scratch = mkdtempSync(join(tmpdir(), 'dsys-test-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true, maxRetries: 5 }));

const tools = { tsc: 'typescript/bin/tsc', biome: '@biomejs/biome/bin/biome', vitest: 'vitest/vitest.mjs' };

/** The command for a tool. Its link in `.bin` would need a shell on Windows. */
export const tool = (name, ...args) => ({ command: process.execPath, args: [join('node_modules', tools[name]), ...args] });

export const soakCasesFile = 'test/soak-cases.json';
export const soakCases = JSON.parse(readFileSync(soakCasesFile, 'utf8'));

/** Builds dsys with this npm command. The tests get a copy, so that a later build can't disturb them. */
export function build(...args) {
  if (npm(args).status !== 0) {
    console.log('\nfailed: build\n\n0 passed, 1 failed');
    process.exit(1);
  }
  process.env.DSYS_TEST_BUNDLES = join(scratch, 'dist');
  cpSync('dist', process.env.DSYS_TEST_BUNDLES, { recursive: true });
}

/** A Vitest command, and functions that read its results after it has run. */
export function vitest(...args) {
  const report = join(mkdtempSync(join(scratch, 'vitest-')), 'report.json');
  const reporters = ['default', 'json', './scripts/failure-reporter.mjs'].map((name) => `--reporter=${name}`);
  return {
    ...tool('vitest', 'run', ...reporters, `--outputFile.json=${report}`, ...args),
    results: () => vitestResults(report),
  };
}

function vitestResults(path) {
  if (!existsSync(path)) return { passed: 0, failed: 1 };
  const report = JSON.parse(readFileSync(path, 'utf8'));
  const hasFailed = ({ status }) => status === 'failed';
  // A file that can't be loaded fails without a failed test.
  const failures = report.testResults.filter(hasFailed).flatMap((file) => {
    const tests = file.assertionResults.filter(hasFailed);
    return tests.length > 0 ? tests : [file];
  });
  return { passed: report.numPassedTests, failed: failures.length, skipped: report.numPendingTests, firstFailure: failures[0]?.fullName };
}
