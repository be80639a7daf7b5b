// A trace file shows its run without the source: in `dsys export html`, and in the editor, which reads it in parts.

import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { toStoredView } from '../../../src/output/editor-api/stored-run.ts';
import type { RunView } from '../../../src/output/editor-api/view-model.ts';
import { listParts, type TracePart } from '../../../src/stored/trace/read-in-parts.ts';
import { TraceFileError } from '../../../src/stored/trace/trace-reader.ts';
import { runToSave } from '../../output/report/saved-runs.ts';
import { folderWith, Package } from './dsys.ts';

const hostile = '</script><img src=x onerror=alert(1)>';
const beat = (period: string) => `protocol Beat {
  var beats = 0
  message Ping(text: String)
  timer tick every ${period}
  on timeout tick { beats += 1  broadcast Ping(text: "${hostile}") }
  on m: Ping { }
  invariant Few { correct.all(m => m.beats < 900) }
}`;
const folder = folderWith({
  'beat.dsys': `${beat('1ms')}
system Lab {
  node n[2]
  link n[0] -- n[1] with (latency: uniform(1ms, 5ms))
  run Beat on n
  scenario Split (duration: 1s, seeds: 2) { at 100ms partition(n[0], n[1], for: 200ms) }
}`,
});
const dsys = new Package();
const trace = (seed: number) => join(folder, 'traces', `Split-seed${seed}.trace`);

beforeAll(async () => {
  await dsys.runNext(['run', 'beat.dsys', '--no-shrink', '--trace', 'traces/'], folder);
  rmSync(join(folder, 'beat.dsys'));
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true });
});

async function read(bytes: Uint8Array | string): Promise<TracePart[]> {
  const parts: TracePart[] = [];
  for await (const part of listParts(Buffer.from(bytes))) parts.push(part);
  return parts;
}

const viewOf = async (bytes: Uint8Array | string, release?: string) => {
  const part = (await read(bytes)).at(-1) as TracePart;
  return toStoredView(part, release ?? part.file.header.tool);
};

test.each([1, 2])('the page of failing seed %i has its verdict, cause, faults and values, and no path', async (seed) => {
  const { stdout: page, stderr, code } = await dsys.runNext(['export', 'html', trace(seed)], folder);
  expect({ stderr, code }).toEqual({ stderr: '', code: 0 });
  const { run }: { run: RunView } = JSON.parse(/id="report-data">(.*?)<\/script>/.exec(page)![1]!);
  expect(run).toMatchObject({
    seed,
    passed: false,
    cause: { property: 'Few', timeMs: 900 },
    bands: [{ kind: 'partition', fromMs: 100, toMs: 300, reach: { sides: [[0], [1]] } }],
    stored: { ending: 'whole', notes: [] },
    scene: { values: { variables: ['beats'] } },
  });
  expect(run.texts.join()).toContain(hostile);
  expect(page).not.toContain(hostile);
  expect(page + readFileSync(trace(seed), 'utf8')).not.toContain(folder);
});

test('another release shows the verdicts and the events', async () => {
  const view = await viewOf(readFileSync(trace(1)), '99.0.0');
  expect(view).toMatchObject({ passed: false, cause: null, stored: { hasVerdict: true }, bands: [{ reach: { sides: [[0], [1]] } }] });
  expect(view.verdicts).toMatchObject([{ passed: false, timeMs: 900 }]);
  expect(view.messages).toEqual((await viewOf(readFileSync(trace(1)))).messages);
});

const stored = new URL('../../released/stored/', import.meta.url);
const withoutResult = readdirSync(stored).filter(
  (name) => name.endsWith('.trace') && !readFileSync(new URL(name, stored), 'utf8').includes('"table":"result"'),
);

test.each(withoutResult)('%s opens with all its messages, and no verdict', async (name) => {
  const text = readFileSync(new URL(name, stored), 'utf8');
  const view = await viewOf(text);
  expect(view.stored).toMatchObject({ ending: 'whole', hasVerdict: false });
  expect(view.topology.nodes).toMatchObject(JSON.parse(text.split('\n')[0]!).nodes.map(({ name }: { name: string }) => ({ name })));
  expect(view.scene?.sent.timesMs).toHaveLength(text.match(/^\[[\d.]+,"send"/gm)?.length ?? 0);
});

test('a file that is cut or damaged shows its verdict, and ends at its last checksum', async () => {
  const text = readFileSync(trace(1), 'utf8');
  const seal = text.indexOf('{"rows":4000,');
  const lastMs = JSON.parse(text.slice(0, seal).trimEnd().split('\n').at(-1)!)[0] / 1e6;
  const cases = { incomplete: text.slice(0, seal + 500), damaged: text.slice(0, seal) + text.slice(seal).replace('"send"', '"lose"') };
  for (const [ending, broken] of Object.entries(cases))
    expect(await viewOf(broken)).toMatchObject({ passed: false, stored: { ending }, scene: { knownMs: lastMs } });
});

test('an edited verdict is refused, like another kind of file', async () => {
  const edited = readFileSync(trace(1), 'utf8').replace('"result":"breaks"', '"result":"holds"');
  for (const text of [edited, '', 'system S {}\n']) await expect(read(text)).rejects.toThrow(TraceFileError);
});

test('a large file yields its beginning first, and reads back the tables that were written', async () => {
  const run = runToSave(`${beat('100us').replace('900', '9000000')}
    system Lab { node n[2] (cpu: 30us)  run Beat on n  scenario Long (duration: 1s) { at 5ms pause(n[0], for: 5ms) } }`);
  const parts = await read(run.save());
  expect(parts.map(({ ending }) => ending)).toEqual(['loading', 'whole']);
  const [first, whole] = parts.map(({ file }) => file.trace);
  expect(first!.length).toBeLessThan(whole!.length / 3);
  expect(whole!.annex?.waits?.time.length).toBeGreaterThan(0);
  expect(whole!.annex?.waits).toEqual(run.trace!.annex?.waits);
  expect(whole!.annex?.values?.time).toEqual(run.trace!.annex?.values?.time);
});

test('commands that take a .dsys file say how to see a trace', async () => {
  writeFileSync(join(folder, 'cut.trace'), readFileSync(trace(1)));
  const { stderr, code } = await dsys.runNext(['run', 'cut.trace'], folder);
  expect(code).toBe(2);
  expect(stderr).toContain('dsys export html cut.trace');
});
