/* The files in test/released/stored still open. test/apps/cli has more tests for those of the first two releases. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parseConfig } from '../../src/language/project/config.ts';
import type { Report } from '../../src/output/report/json-report.ts';
import { TraceReader } from '../../src/output/report/trace-reader.ts';
import { type Outcome, Package } from '../apps/cli/dsys.ts';

let dsys: Package;
let folder = '';
beforeAll(() => {
  dsys = new Package();
  folder = mkdtempSync(join(tmpdir(), 'dsys-stored-'));
  cpSync(join(import.meta.dirname, '../released/stored'), folder, { recursive: true });
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true });
});

const run = (command: string): Promise<Outcome> => dsys.runNext(command.split(' '), folder);
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

function resultsIn(json: string): unknown {
  const { version, scenarios }: Report = JSON.parse(json);
  return scenarios.map(({ passed, runs, explored }) => ({ version, passed, runs, states: explored?.states }));
}

it('merges the shards of b52c062c into the report that it gave', async () => {
  const { code, stdout } = await run('merge b52c062c-shard1.campaign b52c062c-shard2.campaign --format json');
  expect(code).toBe(0);
  expect(resultsIn(stdout)).toEqual(resultsIn(read('b52c062c-merged.json')));
});

it.each([
  'shop.dsys Outage --coverage --shard 1/2 --campaign b52c062c-shard1.campaign',
  'old-tangle.dsys Calm --campaign b52c062c-tangle.campaign',
  'const-downtime.dsys Calm --campaign 5fc7739b-const-downtime.campaign',
])('continues %s', async (campaign) => {
  expect(await run(`run ${campaign} --jobs 1`)).toMatchObject({ code: 0, stdout: expect.stringContaining('2 seeds') });
});

it("blames the library, not the user's file, if a protocol has changed", async () => {
  const { code, stderr } = await run('run old-retry.dsys Calm --jobs 1 --campaign 5fc7739b-old-retry.campaign');
  expect(code).toBe(3);
  expect(stderr).toContain('the library protocol `Retry` has changed');
  expect(stderr).not.toContain('old-retry.dsys');
});

it('resumes the exploration of b52c062c with the result of an uninterrupted search', async () => {
  expect(read('b52c062c-exploration/Table.Rolls/0.search')).toContain('"version":2');
  const resumed = await run('explore table.dsys --jobs 1 --format json --resume b52c062c-exploration');
  const whole = await run('explore table.dsys --jobs 1 --format json');
  expect(resumed.code).toBe(0);
  expect(resultsIn(resumed.stdout)).toEqual(resultsIn(whole.stdout));
});

it('reads all rows of the trace of b52c062c', () => {
  const reader = new TraceReader();
  reader.push(read('b52c062c.trace'));
  expect(reader.finish()).toMatchObject({ whole: true, trace: { length: 82 } });
});

it('reads the settings that b52c062c added', () => {
  const text = read('b52c062c-settings/dsys.json');
  expect(parseConfig('dsys.json', text, [])).toEqual(JSON.parse(text));
});
