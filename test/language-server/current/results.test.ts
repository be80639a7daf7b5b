import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Based, Basis } from '../../../src/output/editor-api/basis.ts';
import {
  type FailureScenarioResult,
  type FileTestResult,
  type RunParams,
  type RunResult,
  requests,
  type ShrinkResult,
  type TestedFile,
} from '../../../src/output/editor-api/messages.ts';
import { Editor } from './editor.ts';
import { expectations, firstFiles, handlers, protocol, writeSystem } from './texts.ts';

let editor: Editor;
beforeAll(async () => {
  editor = await Editor.start({ ...firstFiles, 'safe.dsys': protocol(handlers[0]!, '') });
});
afterAll(() => editor.stop());

const run = (path: string, choice: Partial<RunParams> = {}): Promise<RunResult> =>
  editor.client.request(requests.run, { uri: editor.uriOf(path), shrinks: false, ...choice });
const testFile = (path: string): Promise<FileTestResult> => editor.client.request(requests.testFile, { uri: editor.uriOf(path) });
const isCurrent = async ({ basis }: Based): Promise<boolean> =>
  (await editor.client.request<boolean[]>(requests.areCurrent, { bases: [basis] }))[0]!;
const listCodes = (path: string): unknown[] => editor.diagnostics.get(path)?.map(({ code }) => code) ?? [];
const readLenses = async (path: string): Promise<unknown[]> => (await editor.fetchLenses(path)).map(({ command }) => command?.title);

describe('the verdict of dsys test', () => {
  test('a scenario that only another schedule breaks fails, and its seed can be repeated and shrunk', async () => {
    const failed = await run('main.dsys');
    expect(failed).toMatchObject({ mark: 'breaks', passed: false, schedule: expect.any(String) });
    const { seed, schedule, digest, scenario } = failed;
    expect(await run('main.dsys', { seed, schedule })).toMatchObject({ passed: false, digest });
    expect(await run('main.dsys', { seed })).toMatchObject({ passed: true });
    await editor.client.request<ShrinkResult>(requests.shrink, { uri: editor.uriOf('main.dsys'), scenario });
    expect(await readLenses('main.dsys')).toContainEqual(expect.stringMatching(/^\$\(error\) failed/));
  });

  test.each([
    [expectations[0]!, 'holds', 'pass'],
    [expectations[1]!, 'breaks', 'error'],
    [expectations[2]!, 'not-checked', 'question'],
  ])('`%s` has the mark %s', async (line, mark, icon) => {
    editor.edit('marked.dsys', writeSystem('./safe', 2, line, ''));
    expect((await run('marked.dsys')).mark).toBe(mark);
    expect((await readLenses('marked.dsys')).at(-1)).toContain(`$(${icon})`);
  });

  test('a single seed that passes is no pass of the scenario, and one without a promise has no mark', async () => {
    editor.edit('seed.dsys', writeSystem('./lib/race', 2, '', ''));
    await run('seed.dsys', { seed: 1 });
    expect((await readLenses('seed.dsys')).at(-1)).toContain('$(question)');
    editor.edit('seed.dsys', 'system S { node a  scenario Idle (duration: 1s, seeds: 1) { } }');
    expect((await run('seed.dsys')).mark).toBeNull();
  });

  test('generated runs refute what the check has calculated, and their finding shows until an edit', async () => {
    const lying = `protocol Lying {
      requires liveness available(majority(members)) because "its author thinks so"
      pauses never
      operation Put(key: Int)
      message Ask(call_of: Call)
      message Done(call_of: Call)
      on op: Put { send Ask(op) to members.last }
      on m: Ask from p { send Done(m.call_of) to p }
      on m: Done { reply to m.call_of }
    }
    system S { node peer[3]  faults One { crash 1 of peer }  run Lying on peer }`;
    editor.edit('lying.dsys', lying);
    const { mark, replay } = await testFile('lying.dsys');
    expect(mark).toBe('breaks');
    const { scenario } = await editor.client.request<FailureScenarioResult>(requests.failureScenario, replay);
    expect(await run('lying.dsys', { system: 'S', scenario })).toMatchObject({ mark: 'breaks', isGenerated: true });
    await expect.poll(() => listCodes('lying.dsys')).toContain('DS5040');
    editor.edit('lying.dsys', `${lying}\n`);
    await expect.poll(() => listCodes('lying.dsys')).not.toContain('DS5040');
  });

  test('an open goal leaves its file open', async () => {
    editor.edit('goal.dsys', 'system S { node web[2]  service Api { needs atleast(1, web)  requires availability >= 99% } }');
    expect(await testFile('goal.dsys')).toMatchObject({ mark: 'not-checked', problems: [{ place: { line: 0 } }] });
  });

  test('a file with a syntax error fails, and is not said to lack scenarios', async () => {
    editor.edit('typo.dsys', '\nsystm S { node a  scenario X (duration: 1s) { } }');
    expect(await testFile('typo.dsys')).toMatchObject({ mark: 'breaks' });
    await expect(editor.client.request(requests.replays, { uri: editor.uriOf('typo.dsys') })).rejects.toThrow('line 2');
  });
});

describe('a result', () => {
  test('is old after an edit during its run, and current again once that is undone', async () => {
    const text = writeSystem('./safe', 2, expectations[0]!, '');
    editor.edit('edited.dsys', text);
    const running = run('edited.dsys');
    editor.edit('edited.dsys', writeSystem('./safe', 2, expectations[1]!, ''));
    expect(await isCurrent(await running)).toBe(false);
    expect(await readLenses('edited.dsys')).not.toContainEqual(expect.stringContaining('passed'));
    editor.edit('edited.dsys', text);
    expect(await isCurrent(await running)).toBe(true);
    expect(await readLenses('edited.dsys')).toContainEqual(expect.stringContaining('passed'));
  });

  test('is old once its program has changed', async () => {
    editor.write('echo.js', 'exports.onStart = () => {};');
    editor.edit('external.dsys', 'external protocol Echo { }\nsystem S { node a  run Echo on a  scenario X (duration: 1s, seeds: 1) { } }');
    const result = await run('external.dsys', { programs: { Echo: join(editor.folder, 'echo.js') } });
    expect(await isCurrent(result)).toBe(true);
    editor.write('echo.js', 'exports.onStart = () => { };');
    expect(await isCurrent(result)).toBe(false);
    expect(editor.notices.at(-1)?.files).toEqual([editor.uriOf('external.dsys')]);
  });

  test('follows a closed file that is renamed on disk', async () => {
    const basis = await editor.client.request<Basis>(requests.basis, { uri: editor.uriOf('other.dsys') });
    editor.rename('other.dsys', 'third.dsys', false);
    expect(await isCurrent({ basis })).toBe(false);
    expect(editor.notices.at(-1)?.moves).toEqual([{ from: editor.uriOf('other.dsys'), to: editor.uriOf('third.dsys') }]);
    expect(await isCurrent({ basis: JSON.parse(JSON.stringify(basis).replace('other.dsys', 'third.dsys')) })).toBe(true);
  });
});

describe('a change on disk that nobody has reported', () => {
  test('counts for the next run', async () => {
    writeFileSync(join(editor.folder, 'lib/race.dsys'), protocol(handlers[0]!, ''));
    expect((await run('main.dsys')).mark).toBe('holds');
  });

  test('is found by Refresh', async () => {
    const list = async (rereads: boolean): Promise<string[]> =>
      (await editor.client.request<TestedFile[]>(requests.tests, { rereads })).map(({ uri }) => editor.pathOf(uri));
    writeFileSync(join(editor.folder, 'pulled.dsys'), 'system S { node a }');
    expect(await list(false)).not.toContain('pulled.dsys');
    expect(await list(true)).toContain('pulled.dsys');
  });
});
