import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { readCampaignFile } from '../../../src/stored/campaign/campaign-store.ts';
import { editCampaign, outcomesIn } from '../../support/campaigns.ts';
import { type Outcome, Package } from './dsys.ts';

/* Files that earlier versions wrote open, whole, whatever has changed since; test/released has a sample of every version. */

const samples = fileURLToPath(new URL('../../released', import.meta.url));
let dsys: Package;
let folder = '';

beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsys-stored-'));
  cpSync(samples, folder, { recursive: true });
  return () => rmSync(folder, { recursive: true, force: true });
});

const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
const edit = (name: string, change: (text: string) => string): void => writeFileSync(join(folder, name), change(read(name)));
const run = (...args: string[]): Promise<Outcome> => dsys.runNext(args, folder);
const seedsIn = (name: string): number => readCampaignFile(join(folder, name)).record.seeds;

/** What a report says besides words and places. */
function numbersOf(report: string): unknown {
  const { scenarios } = JSON.parse(report) as {
    scenarios: { variant: string; verdicts: { detail: string; passed: boolean }[]; runs: unknown; coverage: unknown }[];
  };
  return scenarios.map(({ variant, verdicts, runs }) => ({
    variant,
    runs,
    // Reports of earlier releases have neither `result` nor `notChecked`.
    verdicts: verdicts.map(({ detail, ...rest }) => ({ ...rest, result: null, notChecked: null, range: null })),
  }));
}

const comment = (text: string): string => `// A comment more.\n\n${text.replace('workload', '// Who writes.\n  workload')}`;
const otherCode = (text: string): string => text.replace('rate: 10/s', 'rate: 11/s');

describe('a campaign of version 1', () => {
  it('gives the report that it gave when it was written', async () => {
    edit('cache.dsys', comment);
    const { code, stdout } = await run('merge', 'c14a328-shard1.campaign', 'c14a328-shard2.campaign', '--format', 'json');
    expect(code).toBe(0);
    expect(numbersOf(stdout)).toEqual(numbersOf(read('c14a328-merged.json')));
  });

  it("doesn't vouch for today's specification", async () => {
    const { code, stdout } = await run('merge', 'c14a328.campaign', '--strict');
    expect(code).toBe(1);
    expect(stdout).toContain('the current specification, because these are stored results of an earlier run');
    expect(stdout).not.toContain('accept unchecked');
    expect(stdout).toContain('0 scenarios passed, 0 failed, 2 open');
  });

  it("doesn't pass an expectation that was tightened after its seeds ran", async () => {
    edit('cache.dsys', (text) => text.replace('>= 20', '>= 1000'));
    const { code, stdout, stderr } = await run('merge', 'c14a328.campaign', '--format', 'markdown');
    expect(code).toBe(3);
    expect(stderr).toContain('seed 1 passed when it was stored, but fails with');
    expect(stdout).toContain('## dsys: 2 of 2 scenarios open');
    expect(stdout).not.toMatch(/✅|no problems|limit/);
  });

  it('neither passes nor fails while a shard is missing', async () => {
    const { code, stdout } = await run('merge', 'c14a328-shard1.campaign');
    expect(code).toBe(3);
    expect(stdout).not.toMatch(/^(pass|FAIL) /m);
  });

  it('is reported and gets no new seeds', async () => {
    const before = read('c14a328.campaign');
    const { code, stdout } = await run('run', 'cache.dsys', 'Crash', '--campaign', 'c14a328.campaign');
    expect(code).toBe(3);
    expect(stdout).toContain('6 seeds (1 to 6)');
    expect(read('c14a328.campaign')).toBe(before);
  });
});

it("an output doesn't overwrite a specification through a symbolic link", async () => {
  const before = read('cache.dsys');
  symlinkSync('cache.dsys', join(folder, 'report.txt'));
  const { code } = await run('merge', 'version-3.campaign', '--report', 'json=report.txt');
  expect([code, read('cache.dsys')]).toEqual([2, before]);
});

it("merge exits with 3 if a stored pass fails with today's code", async () => {
  await run('run', 'cache.dsys', 'Crash', '--runs', '1', '--campaign', 'old.campaign');
  edit('cache.dsys', (text) => text.replace('>= 20', '>= 1000'));
  const { code, stderr } = await run('merge', 'old.campaign');
  expect([code, stderr]).toEqual([3, expect.stringContaining('passed when it was stored, but fails with')]);
});

it('merge --out replaces results of other code only by those of the current code, and says so', async () => {
  const seeds = (file: string) => run('run', 'cache.dsys', 'Crash', '--runs', '1', '--campaign', file);
  await seeds('old.campaign');
  edit('cache.dsys', otherCode);
  await seeds('new.campaign');
  const before = read('new.campaign');
  const refused = await run('merge', 'old.campaign', '--out', 'new.campaign');
  expect([refused.code, read('new.campaign')]).toEqual([2, before]);
  expect(refused.stderr).toContain('a campaign of other code');
  const renewed = await run('merge', 'new.campaign', '--out', 'old.campaign');
  expect([renewed.code, renewed.stderr]).toEqual([0, expect.stringContaining('held the results of earlier code')]);
});

it("merge --out doesn't replace a file by a merge that lacks some of its seeds", async () => {
  for (const at of [1, 2]) await run('run', 'cache.dsys', 'Crash', '--runs', '2', '--campaign', `${at}.campaign`, '--shard', `${at}/2`);
  const before = read('1.campaign');
  const { code, stderr } = await run('merge', '2.campaign', '--out', '1.campaign');
  expect([code, read('1.campaign')]).toEqual([2, before]);
  expect(stderr).toContain('has seeds that the merged files lack');
  expect((await run('merge', '1.campaign', '2.campaign', '--out', '1.campaign')).code).toBe(0);
});

describe('an interrupted campaign', () => {
  const again = ['run', 'cache.dsys', 'Crash', '--campaign', 'half.campaign'];
  const results = (): unknown[] => outcomesIn(join(folder, 'half.campaign'));

  function cutShort(header: { readonly tool?: string } = {}): void {
    editCampaign(join(folder, 'half.campaign'), header, (outcome) => (outcome.seed > 3 ? null : outcome));
  }

  beforeEach(async () => {
    await run(...again);
  });

  it('goes on after comments have changed', async () => {
    const whole = results();
    cutShort();
    edit('cache.dsys', comment);
    const { code, stderr } = await run(...again);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(results()).toEqual(whole);
    expect(whole).toHaveLength(12);
  });

  it('is reported with the code that it ran when that has changed, and gets no new seeds', async () => {
    cutShort();
    edit('cache.dsys', otherCode);
    const { code, stdout, stderr } = await run(...again);
    expect(code).toBe(3);
    expect(stdout).toContain('3 seeds (1 to 3)');
    expect(stderr).toContain('the code has changed since the seeds in `half.campaign` ran, so no seed is added to them');
    expect(seedsIn('half.campaign')).toBe(6);
  });

  it.each(['0.0.9', '99.0.0'])('gets no new seeds if dsys %s started it, even with the same digests', async (tool) => {
    cutShort({ tool });
    expect(await run(...again)).toMatchObject({ code: 3, stderr: expect.stringContaining(tool) });
    expect(seedsIn('half.campaign')).toBe(6);
  });
});

it('a campaign of version 2 needs no specification beside it', async () => {
  const { stdout } = await run('merge', 'version-2.campaign');
  rmSync(join(folder, 'cache.dsys'));
  expect(await run('merge', 'version-2.campaign')).toMatchObject({ code: 0, stdout });
});

describe('a campaign of version 3', () => {
  it('is whole', async () => {
    const { code, stdout } = await run('merge', 'version-3.campaign');
    expect(code).toBe(0);
    expect(stdout).toContain('6 seeds (1 to 6)');
    const outcomes = outcomesIn(join(folder, 'version-3.campaign'));
    expect(outcomes.map(({ variant, seed }) => [variant, seed])).toEqual(
      ['members = 3', 'members = 5'].flatMap((variant) => [1, 2, 3, 4, 5, 6].map((seed) => [variant, seed])),
    );
    // Digits that the block has apart from their texts.
    expect(JSON.parse(outcomes[0]?.rest ?? '').metrics.messages.bytes).toBeGreaterThan(1_000);
  });
});

describe('a trace of version 2', () => {
  it('is what the same file and seed give today', async () => {
    await run('run', 'cache.dsys', 'Crash', '--trace', 'now.trace', '--seed', '4', '--runs', '1', '--set', 'members=3');
    const rows = (name: string): string[] =>
      read(name)
        .split('\n')
        .slice(1)
        .filter((line) => !line.startsWith('{'));
    expect(rows('now.trace')).toEqual(rows('c14a328.trace'));
  });

  it.each(['c14a328.trace', 'c14a328-sampled.trace'])('%s is exported whole', async (name) => {
    const { code, stdout } = await run('export', 'csv-summary', name);
    expect(code).toBe(0);
    expect(stdout.split('\n').length).toBeGreaterThan(1);
  });
});
