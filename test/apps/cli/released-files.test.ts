import { appendFileSync, cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { parseConfig } from '../../../src/language/project/config.ts';
import { TraceReader } from '../../../src/stored/trace/trace-reader.ts';
import { outcomesIn } from '../../support/campaigns.ts';
import { Package } from './dsys.ts';

/* The campaigns, traces and settings of 5fc7739b open complete, also after a power failure. */

let dsys: Package;
let folder = '';
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsys-released-'));
  cpSync(join(import.meta.dirname, '../../released/stored'), folder, { recursive: true });
  return () => rmSync(folder, { recursive: true, force: true });
});

const path = (name: string) => join(folder, name);
const run = (...args: string[]) => dsys.runNext(args, folder);

describe('a campaign of 5fc7739b', () => {
  const shard = '5fc7739b-shard1.campaign';
  const resume = () => run('run', 'gossip.dsys', 'Short', '--jobs', '1', '--coverage', '--campaign', shard, '--shard', '1/2');

  it('merges into the report that it gave then', async () => {
    const { code, stdout } = await run('merge', shard, '5fc7739b-shard2.campaign', '--format', 'json');
    const [{ runs, coverage, verdicts }] = JSON.parse(readFileSync(path('5fc7739b-merged.json'), 'utf8')).scenarios;
    expect(code).toBe(0);
    expect(runs).toHaveLength(4);
    expect(JSON.parse(stdout).scenarios).toMatchObject([
      { runs, coverage, verdicts: verdicts.map(({ detail: _, ...rest }: { detail: string }) => rest) },
    ]);
  });

  it('has all saves from before Ctrl-C', () => {
    expect(outcomesIn(path('5fc7739b-interrupted.campaign')).map(({ seed }) => seed)).toEqual([1, 2, 3, 4, 5, 6]);
  });

  it('keeps its seeds when it ends in zeros', async () => {
    const before = outcomesIn(path(shard));
    appendFileSync(path(shard), Buffer.alloc(4096));
    const bytes = readFileSync(path(shard));
    expect((await resume()).stdout).toContain('2 seeds');
    expect(outcomesIn(path(shard))).toEqual(before);
    expect(readFileSync(path(shard))).toEqual(bytes);
  });

  it('starts again when it is only zeros, which `merge` refuses', async () => {
    writeFileSync(path(shard), Buffer.alloc(4096));
    expect(await run('merge', shard)).toMatchObject({ code: 2, stderr: expect.stringContaining('was cut off before its first save') });
    expect((await resume()).code).toBe(0);
    expect(outcomesIn(path(shard)).map(({ seed }) => seed)).toEqual([1, 3]);
  });

  it('is refused and left alone when it has its entries twice', async () => {
    const whole = readFileSync(path(shard));
    const twice = Buffer.concat([whole, whole.subarray(whole.indexOf('\n') + 1)]);
    writeFileSync(path(shard), twice);
    const refusal = { code: 2, stderr: expect.stringContaining(`truncate it to ${whole.length} bytes`) };
    expect(await resume()).toMatchObject(refusal);
    expect(await run('merge', shard)).toMatchObject(refusal);
    expect(readFileSync(path(shard))).toEqual(twice);
  });
});

it.each([
  ['5fc7739b.trace', 82],
  ['5fc7739b-sampled.trace', 56],
])('%s has all its rows, also with CRLF or zeros at its end', (name, length) => {
  const text = readFileSync(path(name), 'utf8');
  for (const variant of [text, text.replaceAll('\n', '\r\n'), text + '\0'.repeat(4096)]) {
    const reader = new TraceReader();
    reader.push(variant);
    expect(reader.finish()).toMatchObject({ whole: true, trace: { length } });
  }
});

it('reads every key of the settings of 5fc7739b', () => {
  const text = readFileSync(path('settings/dsys.json'), 'utf8');
  const codes = readdirSync(join(import.meta.dirname, '../../../docs/checks')).map((name) => name.replace('.md', ''));
  expect(parseConfig('dsys.json', text, codes)).toEqual(JSON.parse(text));
});
