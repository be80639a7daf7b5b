import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { Random } from '../../src/base/random.ts';
import { BlankCampaignFile, CampaignFileError } from '../../src/stored/campaign/campaign-file.ts';
import { readCampaignFile } from '../../src/stored/campaign/campaign-store.ts';
import { TraceFileError, TraceReader } from '../../src/stored/trace/trace-reader.ts';
import { CannotResume } from '../../src/tools/explorer/search/checkpoint.ts';
import { outcomesIn } from '../support/campaigns.ts';
import { generatorSeed, tries } from '../support/tries.ts';
import { exploredText, OftenSaved, savedIn } from '../tools/explorer/kit.ts';

/* Whatever happens to a stored file, its reader returns data that was really written, or an input error. */

const folder = mkdtempSync(join(tmpdir(), 'dsys-fuzz-'));
afterAll(() => rmSync(folder, { recursive: true }));
const sample = (name: string) => readFileSync(join(import.meta.dirname, '../released', name));

/** Damaged copies of a file. `bounds` are the offsets at which its header and each save or line end. */
function* damaged(whole: Buffer, bounds: number[], name: string, count: number) {
  const random = new Random(generatorSeed, name);
  const pick = (items: number[]) => items[random.nextInt(items.length)] as number;
  // Half of the positions are near a boundary, where the lengths and checksums are.
  const position = () =>
    random.nextInt(2) === 0
      ? random.nextInt(whole.length)
      : Math.max(0, Math.min(whole.length - 1, pick(bounds) - 10 + random.nextInt(30)));
  const zeros = () => Buffer.alloc(pick([1, 7, 16, 4096, 70_000]));
  const pieces = bounds.map((end, at) => whole.subarray(bounds[at - 1] ?? 0, end));
  for (let turn = 0; turn < count; turn++) {
    const [at, a, b] = [position(), random.nextInt(pieces.length), random.nextInt(pieces.length)];
    const [one, other] = [pieces[a] as Buffer, pieces[b] as Buffer];
    yield { kind: 'torn', at, bytes: whole.subarray(0, at) };
    yield { kind: 'torn', at, bytes: Buffer.concat([whole.subarray(0, at), zeros()]) };
    yield { kind: 'padded', at: whole.length, bytes: Buffer.concat([whole, zeros()]) };
    const flipped = Buffer.from(whole);
    flipped.writeUInt8(whole.readUInt8(at) ^ (1 << random.nextInt(8)), at);
    // If the last byte becomes zero, the file looks exactly like a torn one.
    yield { kind: flipped.subarray(at).some((byte) => byte !== 0) ? 'flipped' : 'torn', at, bytes: flipped };
    yield { kind: 'hole', at, bytes: Buffer.from(whole).fill(0, at, Math.min(whole.length, at + 1 + random.nextInt(1500))) };
    yield { kind: 'duplicated', at: a, bytes: Buffer.concat(pieces.toSpliced(b + 1, 0, one)) };
    if (a !== b) yield { kind: 'swapped', at: a, bytes: Buffer.concat(pieces.with(a, other).with(b, one)) };
  }
}

async function outcome<Value>(
  read: () => Value | Promise<Value>,
  expected: new (message: string) => Error,
): Promise<{ value?: Value; error?: Error }> {
  try {
    return { value: await read() };
  } catch (error) {
    if (error instanceof expected) return { error };
    throw error;
  }
}

function boundsOf(whole: Buffer, start: number, sizeAt: (at: number) => number) {
  const bounds = [start];
  for (let at = start; at < whole.length; at += sizeAt(at)) bounds.push(at + sizeAt(at));
  return bounds;
}
const lineBounds = (whole: Buffer) => boundsOf(whole, whole.indexOf('\n') + 1, (at) => whole.indexOf('\n', at) + 1 - at);
/** Where the last save ends that a torn copy still has. Its final bytes may be zeros that the padding has restored. */
const lastComplete = (whole: Buffer, bounds: number[], bytes: Buffer) =>
  bounds.findLast((end) => bytes.subarray(0, end).equals(whole.subarray(0, end)));

describe('a damaged campaign', () => {
  const file = join(folder, 'fuzz.campaign');
  function read(bytes: Buffer) {
    writeFileSync(file, bytes);
    const { header, record, end } = readCampaignFile(file);
    const coverage = [...record.parts.values()].map((part) => part.coverage);
    return { header, end, coverage, outcomes: outcomesIn(record).map((each) => JSON.stringify(each)) };
  }

  test.each(['c14a328.campaign', 'version-2.campaign'])('%s is complete or refused', async (name) => {
    const whole = sample(name);
    const original = read(whole);
    for (const { kind, at, bytes } of damaged(whole, lineBounds(whole), name, tries(50, 5))) {
      const { value } = await outcome(() => read(bytes), CampaignFileError);
      expect(value, `${kind} at ${at}`).toEqual(kind === 'padded' ? original : undefined);
    }
  });

  test.each(['version-3.campaign', 'stored/5fc7739b-interrupted.campaign', 'stored/5fc7739b-shard1.campaign'])('%s', async (name) => {
    const whole = sample(name);
    const original = read(whole);
    const bounds = boundsOf(whole, whole.indexOf('\n') + 1, (at) => 16 + whole.readUInt32LE(at) + whole.readUInt32LE(at + 4));
    for (const { kind, at, bytes } of damaged(whole, bounds, name, tries(120, 12))) {
      const { value, error } = await outcome(() => read(bytes), CampaignFileError);
      const label = `${kind} at ${at}`;
      if (kind === 'padded') expect(value, label).toEqual(original);
      if (kind === 'flipped' || kind === 'duplicated') expect(error, label).toBeDefined();
      if (kind === 'torn') {
        const end = lastComplete(whole, bounds, bytes);
        if (end === undefined) expect(error, label).toBeInstanceOf(BlankCampaignFile);
        else if (original.header.coverage && end !== bounds[0] && end !== whole.length) expect(error?.message, label).toContain('coverage');
        else expect(value?.end, label).toBe(end);
      }
      if (!value) continue;
      expect(value.header, label).toEqual(original.header);
      expect(original.outcomes, label).toEqual(expect.arrayContaining(value.outcomes));
      if (original.header.coverage && value.outcomes.length > 0) expect(value.coverage, label).toEqual(original.coverage);
    }
  });
});

describe('a damaged exploration keeps its complete saves or is refused', () => {
  async function damage(whole: Buffer, start: number, name: string) {
    const saved = join(folder, name);
    mkdirSync(saved, { recursive: true });
    const bounds = boundsOf(whole, start, (at) => whole.readDoubleLE(at));
    expect(bounds.length).toBeGreaterThan(3);
    for (const { kind, at, bytes } of damaged(whole, bounds, name, tries(120, 12))) {
      writeFileSync(join(saved, '0.search'), bytes);
      const { value, error } = await outcome(() => savedIn(saved), CannotResume);
      const label = `${kind} at ${at}`;
      // A changed digest of version 1 is refused as another model, which `savedIn` does not look at.
      if (start === 64 && kind === 'flipped' && at < start) continue;
      if (kind === 'flipped' || kind === 'duplicated' || kind === 'swapped') expect(error, label).toBeDefined();
      else if (kind !== 'hole' || value) expect(value?.bytes, label).toBe(lastComplete(whole, bounds.slice(1), bytes) ?? 0);
    }
  }

  test('version 1', () => damage(sample('stored/5fc7739b-two-workers/Table.Rolls/0.search'), 64, 'version-1'));

  test('version 2', async () => {
    const saved = join(folder, 'written');
    mkdirSync(saved);
    exploredText(sample('stored/table.dsys').toString(), { maxStates: 200, checkpoints: new OftenSaved(await savedIn(saved), true) });
    const whole = readFileSync(join(saved, '0.search'));
    await damage(whole, whole.indexOf('\n') + 1, 'version-2');
  });
});

test.each([
  ['stored/5fc7739b.trace', 200],
  ['c14a328.trace', 40],
])('a damaged %s gives its first rows or is refused', async (name, count) => {
  function read(bytes: Buffer) {
    const reader = new TraceReader();
    const text = bytes.toString();
    for (let at = 0; at < text.length; at += 3000) reader.push(text.slice(at, at + 3000));
    const { header, trace, whole } = reader.finish();
    const row = (at: number) =>
      `${trace.time[at]} ${trace.kind[at]} ${trace.node[at]} ${trace.peer[at]} ${trace.link[at]} ${trace.names[trace.name[at] ?? -1]} ${trace.details[trace.detail[at] ?? -1]}`;
    return { header, whole, rows: Array.from({ length: trace.length }, (_, at) => row(at)) };
  }
  const whole = sample(name);
  const original = read(whole);
  for (const { kind, at, bytes } of damaged(whole, lineBounds(whole), name, tries(count, 4))) {
    const { value } = await outcome(() => read(bytes), TraceFileError);
    const label = `${kind} at ${at}`;
    if (kind === 'padded' || value?.whole) expect(value, label).toEqual(original);
    if (kind === 'torn' && at > whole.indexOf('\n')) expect(value?.whole, label).toBe(false);
    if (value) expect(value.rows, label).toEqual(original.rows.slice(0, value.rows.length));
  }
});
