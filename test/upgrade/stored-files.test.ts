/* The files in test/released/stored still open. test/apps/cli has more tests for those of the first two releases. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parseConfig } from '../../src/language/project/config.ts';
import type { Report } from '../../src/output/report/json-report.ts';
import { readCampaignFile } from '../../src/stored/campaign/campaign-store.ts';
import { kindName, nodeName } from '../../src/stored/trace/trace-names.ts';
import { TraceReader } from '../../src/stored/trace/trace-reader.ts';
import { type Outcome, Package } from '../apps/cli/dsys.ts';
import { editCampaign, outcomesIn } from '../support/campaigns.ts';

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

function readTrace(name: string) {
  const reader = new TraceReader();
  reader.push(read(name));
  return reader.finish();
}

function rowsOf(name: string) {
  const { trace } = readTrace(name);
  return Array.from({ length: trace.length }, (_, row) => ({
    time: trace.time[row],
    kind: kindName(trace.kind[row]!),
    node: nodeName(trace, trace.node[row]!),
    peer: nodeName(trace, trace.peer[row]!),
    name: trace.names[trace.name[row]!],
    detail: trace.details[trace.detail[row]!],
  }));
}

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
  'requests.dsys Outage --campaign eee2fa1e-requests.campaign',
  'mapped.dsys Calm --campaign eee2fa1e-map.campaign',
  'parallel.dsys Cut --campaign c85255be-parallel.campaign',
  'callers.dsys Crash --campaign 2d15481c-callers.campaign',
])('continues %s', async (campaign) => {
  expect(await run(`run ${campaign} --jobs 1`)).toMatchObject({ code: 0, stdout: expect.stringContaining('2 seeds') });
});

it("shows a campaign of 995135c7 whose seeds weren't held to the goals, but adds none", async () => {
  expect(await run('merge 995135c7-standby.campaign')).toMatchObject({ code: 0, stdout: expect.stringContaining('2 seeds') });
  const continued = await run('run standby.dsys Outage --campaign 995135c7-standby.campaign --jobs 1');
  expect(continued).toMatchObject({ code: 3, stderr: expect.stringContaining('its runs were not held to the goals of the system') });
});

it('marks a campaign of 5fc7739b without failed calls when it goes on, so that later ones leave it open', async () => {
  cpSync(join(import.meta.dirname, '../released/stored/5fc7739b-const-downtime.campaign'), join(folder, 'served.campaign'));
  await run('run const-downtime.dsys Calm --campaign served.campaign --jobs 1');
  expect(readCampaignFile(join(folder, 'served.campaign')).header.correctedCalls).toBe(true);
});

it('finds all trials of a load search in a campaign of c85255be', async () => {
  const before = read('c85255be-search.campaign');
  for (const command of ['merge', 'run search.dsys Limit --jobs 1 --campaign']) {
    const { code, stdout } = await run(`${command} c85255be-search.campaign --format json`);
    const { holdsUpTo, trials } = (JSON.parse(stdout) as Report).scenarios[0]!.search!;
    expect([code, holdsUpTo, trials.map(({ rate }) => rate)]).toEqual([0, 220, [67, 170, 220, 250, 280, 450]]);
  }
  expect(read('c85255be-search.campaign')).toBe(before);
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

it.each([
  ['b52c062c.trace', 82],
  ['995135c7-partition.trace', 125],
  ['995135c7-requests.trace', 10],
  ['eee2fa1e-partition.trace', 125],
  ['eee2fa1e-requests.trace', 10],
  ['c85255be-parallel.trace', 59],
])('reads all rows of %s', (name, length) => {
  expect(readTrace(name)).toMatchObject({ whole: true, trace: { length } });
});

it('reads the partition and the shortened values in a trace of 995135c7', () => {
  const rows = rowsOf('995135c7-partition.trace');
  expect(rows.filter(({ kind }) => kind === 'partition')).toMatchObject([{ time: 500e6, detail: '{writer[0], writer[1]} | {writer[2]}' }]);
  const shortened = rows.filter(({ detail }) => detail?.endsWith('…'));
  expect(shortened.map(({ kind, detail }) => [kind, detail?.length])).toEqual(Array(3).fill(['state', 200]));
});

it.each([
  ['995135c7-partition.trace', 'journal.dsys Split', null],
  ['995135c7-requests.trace', 'requests.dsys Outage', 'bcac5fb9264403d6'],
])('repeats the run of %s', async (name, scenario, newDigest) => {
  await run(`run ${scenario} --seed 1 --runs 1 --search 0 --jobs 1 --trace now-${name}`);
  expect(readTrace(`now-${name}`).header.digest).toBe(newDigest ?? readTrace(name).header.digest);
  expect(rowsOf(`now-${name}`)).toEqual(rowsOf(name));
});

it('resumes an interrupted campaign of 995135c7 with requests to a service, and keeps its seeds', async () => {
  const campaign = join(folder, '995135c7-requests.campaign');
  const before = outcomesIn(campaign);
  expect(before.map(({ seed }) => seed)).toEqual([1, 2]);
  const { code, stdout, stderr } = await run('run requests.dsys Outage --runs 200 --jobs 1 --campaign 995135c7-requests.campaign');
  expect({ code, stdout }).toEqual({ code: 0, stdout: expect.stringContaining('200 seeds') });
  expect(outcomesIn(campaign).slice(0, 2)).toEqual(before);
  expect(stderr).toContain('all its digests leave out the requests');
  expect(new Set(outcomesIn(campaign).map(({ digest }) => digest))).toEqual(new Set([readTrace('995135c7-requests.trace').header.digest]));
  expect(readCampaignFile(campaign).header.digestsRequests).toBeUndefined();
  const merged = await run('merge 995135c7-requests.campaign');
  expect(merged).toMatchObject({ code: 0, stdout: expect.stringContaining('requests to `Checkout` succeed') });
});

it("doesn't merge that campaign with one whose digests cover the requests", async () => {
  await run('run requests.dsys Outage --runs 200 --jobs 1 --campaign new.campaign');
  expect(new Set(outcomesIn(join(folder, 'new.campaign')).map(({ digest }) => digest)).size).toBe(200);
  const merged = await run('merge new.campaign 995135c7-requests.campaign');
  expect(merged).toMatchObject({ code: 2, stderr: expect.stringContaining('an earlier dsys started `995135c7-requests.campaign`') });
});

it("doesn't resume that campaign if its requests fare differently, although its digests are the same", async () => {
  const campaign = join(folder, 'slower.campaign');
  const text = read('requests.dsys').replace('10ms', '12ms');
  cpSync(join(import.meta.dirname, '../released/stored/995135c7-requests.campaign'), campaign);
  writeFileSync(join(folder, 'slower.dsys'), text);
  editCampaign(campaign, { file: 'slower.dsys', sources: [{ path: 'slower.dsys', text }] });
  const resumed = await run('run slower.dsys Outage --runs 200 --jobs 1 --campaign slower.campaign');
  expect(resumed).toMatchObject({ code: 3, stderr: expect.stringContaining('differently, so no seed is added') });
});

it('reads the mark of corrected runs in a campaign of 995135c7', () => {
  expect(readCampaignFile(join(folder, '995135c7-standby.campaign')).header.correctedRuns).toBe(true);
});

it("shows the campaign of a program of 3e75416b, but doesn't add seeds with today's clients", async () => {
  const campaign = '3e75416b-program.campaign';
  expect(readCampaignFile(join(folder, campaign)).header.programs).toEqual([expect.stringMatching(/^[0-9a-f]{64}$/)]);
  const { scenarios }: Report = JSON.parse((await run(`merge ${campaign} --format json`)).stdout);
  expect(scenarios).toMatchObject([{ result: 'not-checked', runs: [{ seed: 1, digest: '5b6b0d7efb9bc62d' }, { seed: 2 }] }]);
  const continued = await run(`run office.dsys Asks --program echo.js --jobs 1 --campaign ${campaign}`);
  expect(continued).toMatchObject({ code: 3, stderr: expect.stringContaining("didn't behave as Maelstrom's do") });
});

it('measures the same in the scenario of a replay report of 995135c7', async () => {
  const [{ scenario, measured }] = JSON.parse(read('995135c7-replays.json')).replays;
  writeFileSync(join(folder, 'replayed.dsys'), read('slow-standby.dsys').replace(/\}\s*$/, `${scenario.text}\n}`));
  const { stdout } = await run(`run replayed.dsys ${scenario.name} --no-shrink --jobs 1 --format json`);
  const ofGoal = { result: 'breaks', text: 'lost_data(Checkout) <= 0s' };
  expect(JSON.parse(stdout).scenarios).toMatchObject([{ verdicts: [{ result: 'breaks', measured: [{ value: measured }] }, ofGoal] }]);
});

it('gives the replay report of 995135c7 again, apart from its sentences', async () => {
  const [{ finding, scenario: _scenario, detail: _detail, ...replay }] = JSON.parse(read('995135c7-replays.json')).replays;
  const { stdout } = await run('run slow-standby.dsys --findings --format json');
  expect(JSON.parse(stdout)).toMatchObject({ version: 1, replays: [{ ...replay, finding: { code: finding.code } }] });
});

it('reads the table of requests in a trace of eee2fa1e', () => {
  expect(readTrace('eee2fa1e-requests.trace').trace.annex?.requests?.start).toHaveLength(61);
});

it('reads the mark of digests that cover requests in a campaign of eee2fa1e', () => {
  expect(readCampaignFile(join(folder, 'eee2fa1e-requests.campaign')).header.digestsRequests).toBe(true);
});

it('reads the map in a campaign of eee2fa1e', () => {
  const { sources } = readCampaignFile(join(folder, 'eee2fa1e-map.campaign')).header;
  expect(sources).toContainEqual({ path: 'cities.csv', text: read('cities.csv') });
});

it('reads the mark of corrected loads in a campaign of c85255be', () => {
  expect(readCampaignFile(join(folder, 'c85255be-parallel.campaign')).header.correctedLoad).toBe(true);
});

it('reads the mark of corrected calls in a campaign of 2d15481c', () => {
  expect(readCampaignFile(join(folder, '2d15481c-callers.campaign')).header.correctedCalls).toBe(true);
});

it('reads the crash in a trace of 2d15481c', () => {
  expect(rowsOf('2d15481c-callers.trace')).toContainEqual(expect.objectContaining({ time: 1e9, kind: 'crash', node: 'db[0]' }));
});

it('reads the settings that b52c062c added', () => {
  const text = read('b52c062c-settings/dsys.json');
  expect(parseConfig('dsys.json', text, [])).toEqual(JSON.parse(text));
});
