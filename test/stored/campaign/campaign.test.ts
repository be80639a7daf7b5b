import { appendFileSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { emptyLibrary } from '../../../src/language/frontend/library.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import type { SystemCode } from '../../../src/language/model/system-code.ts';
import { defaultLimits, type RunRequest } from '../../../src/pipeline/api.ts';
import { type CampaignHeader, contentOf, difference } from '../../../src/stored/campaign/campaign-file.ts';
import { CampaignRecord } from '../../../src/stored/campaign/campaign-record.ts';
import { CampaignWriter, readCampaignFile } from '../../../src/stored/campaign/campaign-store.ts';
import { runInWorkers } from '../../support/temporary-pool.ts';

/* Campaigns: what is kept of them, and that it makes no difference in how many pieces they are run. */

const worker = fileURLToPath(new URL('../../../dist/worker/worker.cjs', import.meta.url));

const text = `protocol Coins {
  var heads = false
  event Landed(heads: Bool)
  on start { heads = random(0..4) == 0  emit Landed(heads: heads) }
  invariant Tails { forall m in members: not m.heads }
}
system Table {
  const n = 1
  node coin[n]
  run Coins on coin
  scenario Flip (duration: 1s, seeds: 40) {
    vary n in [1, 2]
    expect max(time_to(Landed)) <= 1s
  }
}`;

function codeOf(specification: string, uri = 'file:///coins.dsys'): SystemCode {
  const workspace = new Workspace({ readText: () => undefined, library: emptyLibrary });
  workspace.setText(uri, specification);
  return workspace.check(uri).systems[0] as SystemCode;
}

const code = codeOf(text);
const request: RunRequest = { code, scenarios: ['Flip'], seed: null, runs: null, trace: false, constants: {}, limits: defaultLimits };
const header: CampaignHeader = {
  tool: '1.2.3',
  file: 'coins.dsys',
  sources: [{ path: 'coins.dsys', text }],
  system: 'Table',
  scenario: 'Flip',
  settings: [],
  coverage: false,
  firstSeed: null,
  runs: null,
  shard: null,
};

async function recordOf(shard: { readonly index: number; readonly of: number } | null, record = new CampaignRecord()) {
  const report = await runInWorkers(worker, request, { record, shard }, 2);
  return { report, record };
}

const folder = mkdtempSync(join(tmpdir(), 'dsys-campaigns-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
let files = 0;

/** A new file with a record's outcomes, in order or as they came. */
function stored(record: CampaignRecord, how: 'save' | 'saveSorted' = 'saveSorted'): string {
  files += 1;
  const path = join(folder, `${files}.campaign`);
  const writer = CampaignWriter.create(path, header);
  writer[how](record);
  writer.close();
  return path;
}

describe('a campaign', () => {
  test('in shards gives what it gives in one piece, and the same file', async () => {
    const whole = await recordOf(null);
    const merged = new CampaignRecord();
    for (const index of [3, 1, 2]) readCampaignFile(stored((await recordOf({ index, of: 3 })).record, 'save'), { record: merged });
    expect(merged.seeds).toBe(80);
    const report = await runInWorkers(worker, request, { record: merged, concludeOnly: true }, 1);
    expect(report.stopped).toBe('no');
    expect(JSON.stringify(report)).toBe(JSON.stringify(whole.report));
    expect(readFileSync(stored(merged))).toEqual(readFileSync(stored(whole.record)));
  });

  test('goes on where it stopped and gives what it gives in one go', async () => {
    const whole = await recordOf(null);
    const abort = new AbortController();
    const record = new CampaignRecord();
    const onProgress = () => abort.abort();
    const stopped = await runInWorkers(worker, request, { record, signal: abort.signal, graceMs: 5_000, onProgress }, 1);
    expect(stopped.stopped).toBe('cancelled');
    expect(record.seeds).toBeLessThan(80);
    const kept = readCampaignFile(stored(record)).record;
    const { report } = await recordOf(null, kept);
    expect(JSON.stringify(report)).toBe(JSON.stringify(whole.report));
  });

  test('that lacks seeds is said to have stopped, and runs none when it is only to be concluded', async () => {
    const { record } = await recordOf({ index: 1, of: 2 });
    const report = await runInWorkers(worker, request, { record, concludeOnly: true }, 1);
    expect(report.stopped).toBe('cancelled');
    expect(record.seeds).toBe(40);
  });
});

describe('a campaign file', () => {
  /** Saved in two steps, and where each of them ends. */
  async function inTwoSteps(): Promise<{ path: string; ends: number[] }> {
    const path = stored((await recordOf({ index: 1, of: 4 })).record, 'save');
    const { end } = readCampaignFile(path);
    const writer = CampaignWriter.resume(path, end as number);
    writer.save((await recordOf({ index: 2, of: 4 })).record);
    writer.close();
    return { path, ends: [end as number, readFileSync(path).length] };
  }

  test('that is cut off anywhere holds every save before', async () => {
    const { path, ends } = await inTwoSteps();
    const whole = readFileSync(path);
    const begin = whole.indexOf('\n') + 1;
    expect(readCampaignFile(path).record.seeds).toBe(40);
    for (let length = whole.length; length >= begin; length -= 97) {
      truncateSync(path, length);
      const seeds = 20 * ends.filter((end) => end <= length).length;
      expect(readCampaignFile(path).record.seeds, String(length)).toBe(seeds);
    }
    truncateSync(path, begin - 2);
    expect(() => readCampaignFile(path)).toThrow(/is not a campaign file/);
  });

  test('goes on behind its last whole save', async () => {
    const { path, ends } = await inTwoSteps();
    const whole = readFileSync(path);
    truncateSync(path, whole.length - 1);
    const { record, end } = readCampaignFile(path);
    expect(end).toBe(ends[0]);
    const writer = CampaignWriter.resume(path, end as number);
    expect(writer.save(record)).toBe(false);
    writer.save((await recordOf({ index: 2, of: 4 })).record);
    writer.close();
    expect(readCampaignFile(path).record.seeds).toBe(40);
  });

  test('is refused when somebody has edited it, but not for a last save that the disk has lost', async () => {
    const { path, ends } = await inTwoSteps();
    const whole = readFileSync(path);
    const begin = whole.indexOf('\n') + 1;
    const edited = (at: number): string => {
      const bytes = Buffer.from(whole);
      bytes[at] = (bytes[at] as number) ^ 1;
      writeFileSync(path, bytes);
      return path;
    };
    for (const at of [whole.indexOf('Flip'), begin + 9, begin + 20, (ends[0] as number) - 1, whole.length - 9]) {
      expect(() => readCampaignFile(edited(at)), String(at)).toThrow(/was changed after dsys wrote it/);
    }
    writeFileSync(path, Buffer.from(whole).fill(0, whole.length - 9));
    expect(readCampaignFile(path).record.seeds).toBe(20);
  });

  test('is refused when it is none, or of a newer format', () => {
    const path = join(folder, 'other');
    for (const text of ['', 'hello', '{"a":1}\n', '[1]\n', 'null\n', '{'.repeat(100_000)]) {
      writeFileSync(path, text);
      expect(() => readCampaignFile(path)).toThrow(/is not a campaign file/);
    }
    writeFileSync(path, '{"format":"dsys-campaign","version":99}\n');
    expect(() => readCampaignFile(path)).toThrow(/was written by a newer dsys/);
  });

  test('notices when somebody else writes to it', async () => {
    const path = stored((await recordOf({ index: 1, of: 4 })).record);
    const writer = CampaignWriter.resume(path, readCampaignFile(path).end as number);
    expect(writer.isExclusive).toBe(true);
    appendFileSync(path, 'x');
    expect(writer.isExclusive).toBe(false);
    writer.close();
  });

  test('is of code that runs alike, wherever it lies and whatever its comments say', () => {
    expect(contentOf(codeOf(text, 'file:///elsewhere/coins.dsys'))).toBe(contentOf(code));
    expect(contentOf(codeOf(`// A coin a node.\n${text.replace('system', '\n\n/** A table. */\nsystem')}`))).toBe(contentOf(code));
    expect(contentOf(codeOf(text.replace('0..4', '0..5')))).not.toBe(contentOf(code));
  });

  test('names what keeps two of them apart', () => {
    expect(difference(header, { ...header, shard: null, file: 'x/coins.dsys' })).toBeNull();
    expect(difference(header, { ...header, scenario: 'Other' })).toBe('different scenarios: `Flip` and `Other`');
    expect(difference(header, { ...header, settings: ['n=3'] })).toBe('different constants: none set and n=3');
    expect(difference(header, { ...header, runs: 7 })).toMatch(/numbers of seeds/);
    expect(difference(header, { ...header, firstSeed: 7 })).toMatch(/first seeds/);
    const shard = (index: number, of: number) => ({ ...header, shard: { index, of } });
    expect(difference(shard(1, 3), shard(2, 3))).toBeNull();
    expect(difference(shard(1, 3), shard(2, 4))).toMatch(/different shards/);
  });
});
