/* A trace is shown, or refused with an input error. Checksums stop accidents, so most of these files get new ones after their edit. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Digest } from '../../src/execution/simulator/digest.ts';
import { toStoredView } from '../../src/output/editor-api/stored-run.ts';
import type { RunView } from '../../src/output/editor-api/view-model.ts';
import { PartReader } from '../../src/stored/trace/read-in-parts.ts';
import { TraceFileError } from '../../src/stored/trace/trace-reader.ts';
import { fuzz, mutatedBytes, mutatedValues, place, resultOrError } from '../support/mutations.ts';

type Line = Readonly<Record<string, unknown>>;

const names = ['ad85f9a3-waits.trace', 'eee2fa1e-partition.trace', 'eee2fa1e-requests.trace', 'c85255be-parallel.trace'];
const texts = names.map((name) => readFileSync(new URL(`../released/stored/${name}`, import.meta.url), 'utf8'));

function listLines(text: string): Line[] {
  const lines = text.trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line));
}

/** The file with these lines, in which every checksum and number of rows is right. */
function seal([header, ...rest]: readonly Line[]): string {
  const checksum = new Digest();
  const lines = [JSON.stringify(header)];
  let ofTables: Digest | undefined;
  let rows = 0;
  checksum.addText(lines[0]!);
  for (const line of rest) {
    if (Array.isArray(line)) {
      lines.push(JSON.stringify(line));
      checksum.addText(lines.at(-1)!);
      rows++;
      continue;
    }
    if (line.whole === true) checksum.addText(String(line.truncated === true));
    const isTable = Array.isArray(line.records);
    lines.push(JSON.stringify({ ...line, rows, checksum: checksum.toString(), tableChecksum: isTable ? undefined : ofTables?.toString() }));
    if (!isTable) continue;
    ofTables ??= new Digest();
    ofTables.addText(lines.at(-1)!);
  }
  return `${lines.join('\n')}\n`;
}

/** What the release that wrote it shows, and a later one, both halfway through the file and at its end. */
function show(text: string): RunView[] {
  const bytes = Buffer.from(text);
  const reader = new PartReader();
  const parts = resultOrError(TraceFileError, () => {
    const wantsMore = reader.push(bytes.subarray(0, bytes.length >> 1));
    const beginning = reader.peek();
    if (wantsMore) reader.push(bytes.subarray(bytes.length >> 1));
    return [...(beginning ? [beginning] : []), reader.finish()];
  });
  return (parts ?? []).flatMap((part) => [part.file.header.tool, '99.0.0'].map((release) => toStoredView(part, release)));
}

function expectShown(text: string): void {
  for (const { topology, durationMs, stored } of show(text)) {
    expect(topology.nodes).toBeInstanceOf(Array);
    expect(durationMs).toBeGreaterThan(0);
    expect(stored!.notes.join()).not.toMatch(/NaN|\[object Object\]/);
  }
}

it.each(names)('%s is whole with new checksums', (name) => {
  expect(show(seal(listLines(texts[names.indexOf(name)]!))).at(-1)?.stored?.ending).toBe('whole');
});

it('a trace with mutated bytes is shown or refused', async () => await fuzz(mutatedBytes(texts), 500, expectShown));

/** Each table gets as many edits as all rows together. */
const editedLines = fc.tuple(fc.constantFrom(...texts.map(listLines)), place, place).chain(([lines, kind, pick]) => {
  const kinds = [...Map.groupBy(lines.keys(), (at) => `${Array.isArray(lines[at])} ${lines[at]!.table} ${at === 0}`).values()];
  const alike = kinds[kind % kinds.length]!;
  const at = alike[pick % alike.length]!;
  return mutatedValues([lines[at]]).map((line) => lines.with(at, line as Line));
});

it('a trace with mutated records is shown or refused', async () => await fuzz(editedLines.map(seal), 1000, expectShown));
