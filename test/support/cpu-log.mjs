// Runs before each test file, and adds the file's CPU time to the log that `scripts/test.mjs` prints.
import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterAll, expect } from 'vitest';
import { measureProcessTree } from '../../scripts/cpu-time.mjs';

const log = process.env.DSYS_CPU_LOG;

if (log) {
  const started = measureProcessTree();
  const file = relative('.', expect.getState().testPath).replaceAll('\\', '/');
  afterAll(() => appendFileSync(log, `${JSON.stringify({ file, seconds: measureProcessTree() - started })}\n`));
}
