/* The files in test/released/stored still open. test/apps/cli has more tests for those of the first two releases. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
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

it('reports all values of a `vary` that --set did not narrow in 0.8, with the metric that was stored', async () => {
  const { scenarios }: Report = JSON.parse((await run('merge 0c70fba8-narrowed.campaign --format json')).stdout);
  expect(scenarios.map(({ cell, runs, verdicts }) => [cell, runs.length, verdicts[0]!.measured])).toMatchObject([
    [{ size: 3 }, 2, [{ text: 'messages', value: 6 }]],
    [{ size: 5 }, 2, [{ text: 'messages', value: 20 }]],
  ]);
});

const bytesOf = (name: string): Buffer => readFileSync(join(folder, name));
const runsIn = (json: string): unknown => (JSON.parse(json) as Report).scenarios.flatMap(({ runs }) => runs.map(({ digest }) => digest));

describe.each([
  ['b52c062c-tangle.campaign', 'old-tangle.dsys Calm', '0.3 or earlier', 0],
  ['5fc7739b-const-downtime.campaign', 'const-downtime.dsys Calm', '0.3 or earlier', 0],
  ['5fc7739b-old-retry.campaign', 'old-retry.dsys Calm', '0.3 or earlier', 0],
  ['b52c062c-shard1.campaign', 'shop.dsys Outage --coverage --shard 1/2', '0.3 or earlier', 3],
  ['3e75416b-program.campaign', 'office.dsys Asks --program echo.js', '0.4.0', 0],
  ['995135c7-standby.campaign', 'standby.dsys Outage', '0.5.0', 0],
  ['995135c7-requests.campaign', 'requests.dsys Outage --runs 200', '0.5.0', 3],
  ['eee2fa1e-requests.campaign', 'requests.dsys Outage', '0.6.0', 0],
  ['eee2fa1e-map.campaign', 'mapped.dsys Calm', '0.6.0', 0],
  ['c85255be-parallel.campaign', 'parallel.dsys Cut', '0.7.0', 0],
  ['2d15481c-callers.campaign', 'callers.dsys Crash', '0.8.0', 0],
])('%s', (campaign, scenario, otherRelease, exitCode) => {
  const expectStoredSeeds = ({ stdout }: Outcome): void => {
    expect(JSON.parse(stdout).scenarios).toMatchObject([{ result: 'not-checked', otherRelease }]);
    expect(runsIn(stdout)).toEqual(outcomesIn(join(folder, campaign)).map(({ digest }) => digest));
  };

  it('is reported as the result of its release', async () => {
    const merged = await run(`merge ${campaign} --format json`);
    expect(merged.code).toBe(exitCode);
    expectStoredSeeds(merged);
  });

  it('gets no further seeds', async () => {
    const before = bytesOf(campaign);
    await run(`fmt --upgrade ${scenario.split(' ')[0]}`);
    const continued = await run(`run ${scenario} --campaign ${campaign} --jobs 1 --format json`);
    expect(continued.code).toBe(3);
    expectStoredSeeds(continued);
    expect(bytesOf(campaign)).toEqual(before);
  });
});

it('keeps a failure of an earlier release a failure, and adds no shrunk run', async () => {
  const { code, stdout } = await run('merge 2d15481c-old-budgets.campaign --format json');
  expect(code).toBe(1);
  expect(JSON.parse(stdout).scenarios).toMatchObject([{ result: 'breaks', otherRelease: '0.8.0', shrunk: [] }]);
});

describe('the shards of an earlier release', () => {
  const shards = ['b52c062c-shard1.campaign', 'b52c062c-shard2.campaign'] as const;

  it('merge into a new file of that release, which has their text', async () => {
    mkdirSync(join(folder, 'merged'));
    await run(`merge ${shards.join(' ')} --out merged/all.campaign`);
    const [before, after] = [shards[0], 'merged/all.campaign'].map((name) => readCampaignFile(join(folder, name)).header);
    expect(after).toMatchObject({ tool: before!.tool, file: '../shop.dsys', sources: before!.sources!.map(({ text }) => ({ text })) });
    const { stdout } = await run('merge merged/all.campaign --format json');
    expect(resultsIn(stdout)).toEqual(resultsIn(read('b52c062c-merged.json')));
  });

  it('are never overwritten, and never mixed with those of this release', async () => {
    await run('fmt --upgrade shop.dsys');
    await run('run shop.dsys Outage --coverage --jobs 1 --shard 2/2 --campaign today2.campaign');
    await run('run shop.dsys Outage --coverage --jobs 1 --campaign today.campaign');
    const files = [...shards, 'today2.campaign'];
    const before = files.map(bytesOf);
    const refused = [
      `${shards[0]} today2.campaign`,
      `${shards[0]} --out ${shards[0]}`,
      `${shards.join(' ')} --out ${shards[0]}`,
      `${shards.join(' ')} --out today2.campaign`,
      `today.campaign --out ${shards[0]}`,
    ];
    for (const each of refused) expect((await run(`merge ${each}`)).code, each).toBe(2);
    expect(files.map(bytesOf)).toEqual(before);
  });

  it("don't merge if a later release has continued only one", async () => {
    cpSync(join(folder, shards[1]), join(folder, 'continued.campaign'));
    editCampaign(join(folder, 'continued.campaign'), { correctedCalls: true } as object);
    expect((await run(`merge ${shards[0]} continued.campaign`)).code).toBe(2);
  });
});

it.each(['995135c7-standby.campaign', '2d15481c-callers.campaign'])(
  'has a verdict for each expectation and goal that the seeds of %s judged',
  async (campaign) => {
    const { stdout } = await run(`merge ${campaign} --format json`);
    const expectations = (JSON.parse(stdout) as Report).scenarios[0]!.verdicts.filter(({ kind }) => kind === 'expectation');
    expect(expectations).toHaveLength(JSON.parse(outcomesIn(join(folder, campaign))[0]!.kind).held.length);
  },
);

it.each([
  ['merge', 0],
  ['run search.dsys Limit --jobs 1 --campaign', 3],
])('%s finds all trials of a load search in a campaign of c85255be', async (command, exitCode) => {
  const before = bytesOf('c85255be-search.campaign');
  const { code, stdout } = await run(`${command} c85255be-search.campaign --format json`);
  const { holdsUpTo, trials } = (JSON.parse(stdout) as Report).scenarios[0]!.search!;
  expect([code, holdsUpTo, trials.map(({ rate }) => rate)]).toEqual([exitCode, 220, [67, 170, 220, 250, 280, 450]]);
  expect(bytesOf('c85255be-search.campaign')).toEqual(before);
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
  ['995135c7-partition.trace', 'journal.dsys Split'],
  ['995135c7-requests.trace', 'requests.dsys Outage'],
])('repeats the run of %s', async (name, scenario) => {
  await run(`run ${scenario} --seed 1 --runs 1 --search 0 --jobs 1 --trace now-${name}`);
  expect(rowsOf(`now-${name}`)).toEqual(rowsOf(name));
});

it('reads the program in a campaign of 3e75416b', () => {
  expect(readCampaignFile(join(folder, '3e75416b-program.campaign')).header.programs).toEqual([expect.stringMatching(/^[0-9a-f]{64}$/)]);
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

it('reads the map in a campaign of eee2fa1e', () => {
  const { sources } = readCampaignFile(join(folder, 'eee2fa1e-map.campaign')).header;
  expect(sources).toContainEqual({ path: 'cities.csv', text: read('cities.csv') });
});

it('reads the crash in a trace of 2d15481c', () => {
  expect(rowsOf('2d15481c-callers.trace')).toContainEqual(expect.objectContaining({ time: 1e9, kind: 'crash', node: 'db[0]' }));
});

it('reads the settings that b52c062c added', () => {
  const text = read('b52c062c-settings/dsys.json');
  expect(parseConfig('dsys.json', text, [])).toEqual(JSON.parse(text));
});
