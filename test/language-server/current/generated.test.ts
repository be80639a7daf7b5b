import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Diagnostic } from 'vscode-languageserver-protocol';
import type { Basis } from '../../../src/output/editor-api/basis.ts';
import { type FileTestResult, type RunResult, requests, type TestedFile } from '../../../src/output/editor-api/messages.ts';
import type { Report } from '../../../src/output/report/json-report.ts';
import { Package } from '../../apps/cli/dsys.ts';
import { scaleToSample, seedsOf } from '../../support/tries.ts';
import { Editor } from './editor.ts';
import { configText, firstFiles, importPaths, protocolText, systemText, tableText } from './texts.ts';

/* Whatever happens to the files, all that the editor shows as current is what the command line says about them now. */

let dsys: Package;
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());

const stepCount = scaleToSample(60);
const patience = { timeout: 30_000, interval: 20 };

const step = fc.record({
  kind: fc.constantFrom('edit', 'edit', 'save', 'open', 'close', 'write', 'write', 'delete', 'rename', 'move', 'table', 'config', 'none'),
  file: fc.nat(),
  protocol: protocolText,
  systems: fc.tuple(...importPaths.map(systemText)),
  table: tableText,
  config: configText,
  inEditor: fc.boolean(),
  /** Whether the change comes while a file is being tested. */
  isDuringRun: fc.boolean(),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

const otherNames: Readonly<Record<string, string>> = {
  main: 'second',
  second: 'main',
  other: 'third',
  third: 'other',
  race: 'renamed',
  renamed: 'race',
};

function change(editor: Editor, { kind, file, protocol, systems, table, config, inEditor }: Step): void {
  const saved = editor.listSaved().filter((each) => each.endsWith('.dsys'));
  const paths = [
    ...new Set([...saved, ...editor.buffers.keys(), 'main.dsys', ...(saved.some(isProtocol) ? [] : ['lib/race.dsys'])]),
  ].sort();
  const path = paths[file % paths.length]!;
  // Most edits repair the import, so that there is something to run.
  const found = importPaths.findIndex((each) => editor.has(`${each}.dsys`));
  const text = isProtocol(path) ? protocol : systems[Math.max(0, found)]!;
  const renamed = path.replace(/\w+(?=\.dsys)/, (name) => otherNames[name]!);
  const [folder, moved] = editor.has('lib') ? ['lib', 'moved'] : ['moved', 'lib'];
  const actions: Record<Step['kind'], () => unknown> = {
    edit: () => editor.edit(path, text),
    save: () => editor.buffers.has(path) && editor.write(path, editor.buffers.get(path)!),
    open: () => editor.has(path) && editor.open(path),
    close: () => editor.close(path),
    write: () => editor.write(path, text),
    delete: () => editor.has(path) && editor.delete(isProtocol(path) && inEditor ? path.split('/')[0]! : path),
    rename: () => editor.has(path) && !editor.has(renamed) && editor.rename(path, renamed, inEditor),
    move: () => editor.has(folder) && !editor.has(moved) && editor.rename(folder, moved, inEditor),
    table: () => (editor.has('pings.csv') && inEditor ? editor.delete('pings.csv') : editor.write('pings.csv', table)),
    config: () => editor.write('dsys.json', config),
    none: () => undefined,
  };
  actions[kind]();
}

const isProtocol = (path: string): boolean => path.includes('/');

/** The mark of a scenario, or with null that of its file's checks and generated runs. */
interface Answer {
  readonly path: string;
  readonly scenario: string | null;
  readonly mark: string | null;
  readonly basis: Basis;
}

/** Tests one file as the Testing view does. What the server refuses to run has no answer. */
async function runTests(editor: Editor, path: string): Promise<Answer[]> {
  const uri = editor.uriOf(path);
  const [tested] = await editor.client.request<TestedFile[]>(requests.tests, { files: [uri] });
  const ask = (scenario: string | null, method: string, params: object): Promise<Answer | []> =>
    editor.client.request<RunResult | FileTestResult>(method, params).then(
      ({ mark = null, basis }) => ({ path, scenario, mark, basis: basis! }),
      (error: Error & { readonly code: number }) => (error.code === -32600 ? [] : Promise.reject(error)),
    );
  const runs = (tested?.scenarios ?? []).map(({ system, scenario }) =>
    ask(scenario, requests.run, { uri, system, scenario, shrinks: false }),
  );
  return (await Promise.all([ask(null, requests.testFile, { uri }), ...runs])).flat();
}

async function runCommand(args: readonly string[], folder: string): Promise<Report> {
  return JSON.parse((await dsys.runNext([...args, '--format', 'json'], folder)).stdout);
}

function worstOf(marks: readonly (string | null)[]): string | null {
  return ['breaks', 'not-checked', 'holds'].find((mark) => marks.includes(mark)) ?? null;
}

const severities = ['', 'error', 'warning', 'information', 'hint'];

/** The findings of runs are results, and the values that nothing depends on are those of `--strict`. */
const isOfCheck = (code: unknown): boolean => /^DS[1-4]/.test(String(code)) && code !== 'DS2094';

function describeShown(diagnostics: readonly Diagnostic[]): string[] {
  const shown = diagnostics.filter(({ code }) => isOfCheck(code));
  return shown
    .map(({ code, severity = 0, range: { start } }) => `${code} ${severities[severity]} ${start.line + 1}:${start.character + 1}`)
    .sort();
}

async function compareDiagnostics(editor: Editor, copy: string): Promise<void> {
  const paths = new Set([...editor.listSaved(), ...editor.buffers.keys()].filter((path) => path.endsWith('.dsys')));
  const { findings = [] } = paths.size > 0 ? await runCommand(['check', '.'], copy) : {};
  const describe = (path: string): string[] => {
    const own = findings.filter((each) => each.path === path && isOfCheck(each.code));
    return own.map(({ code, severity, range }) => `${code} ${severity} ${range?.start.line}:${range?.start.column}`).sort();
  };
  for (const path of paths.union(editor.diagnostics))
    await expect.poll(() => describeShown(editor.diagnostics.get(path) ?? []), { ...patience, message: path }).toEqual(describe(path));
}

/** Returns the answers that are current. */
async function compareAnswers(editor: Editor, answers: readonly Answer[], copy: string): Promise<Answer[]> {
  const areCurrent = await editor.client.request<boolean[]>(requests.areCurrent, { bases: answers.map(({ basis }) => basis) });
  const current = answers.filter(({ path }, at) => areCurrent[at] && (editor.has(path) || editor.buffers.has(path)));
  for (const [path, own] of Map.groupBy(current, ({ path }) => path)) {
    const report = await runCommand(['test', path], copy);
    const markOf = (name: string): string | null =>
      worstOf(report.scenarios.filter(({ scenario }) => scenario === name).map(({ mark }) => mark));
    for (const { scenario, mark } of own) if (scenario !== null) expect(mark, `${path} ${scenario}`).toBe(markOf(scenario));
    const ofScenarios = report.scenarios.map(({ mark }) => mark);
    for (const { scenario, mark } of own) if (scenario === null) expect(worstOf([mark, ...ofScenarios]), path).toBe(report.mark);
    if (editor.buffers.has(path)) await compareLenses(editor, path, markOf);
  }
  return current;
}

const lensMarks: Readonly<Record<string, string | null>> = { passed: 'holds', failed: 'breaks', open: 'not-checked', ran: null };

async function compareLenses(editor: Editor, path: string, markOf: (scenario: string) => string | null): Promise<void> {
  const lines = editor.buffers.get(path)!.split('\n');
  for (const { range, command } of await editor.fetchLenses(path)) {
    const [, word] = /(\w+) \(\d+ seeds?\)/.exec(command?.title ?? '') ?? [];
    if (word)
      expect(lensMarks[word], `the lens of ${path}`).toBe(
        markOf(lines[range.start.line]!.slice(range.start.character, range.end.character)),
      );
  }
}

/** A result or a finding of a run shows only while it is current, and the editor is told whenever its lenses change. */
async function expectNothingOld(editor: Editor, current: readonly Answer[]): Promise<void> {
  for (const path of editor.buffers.keys()) {
    await expect
      .poll(async () => JSON.stringify(await editor.shownLenses(path)) === JSON.stringify(await editor.fetchLenses(path)), patience)
      .toBe(true);
    if (current.some((each) => each.path === path)) continue;
    expect((await editor.shownLenses(path)).filter(({ command }) => /\d seeds?\)/.test(command?.title ?? ''))).toEqual([]);
    await expect.poll(() => editor.diagnostics.get(path)?.filter(({ code }) => /^DS500/.test(String(code))), patience).toEqual([]);
  }
}

test.each(seedsOf(10, 1))('session %i', { timeout: 600_000 }, async (seed) => {
  const editor = await Editor.start(firstFiles);
  editor.open('main.dsys');
  const answers: Answer[] = [];
  let current: Answer[] = [];
  let outdated = 0;
  const taken: string[] = [];
  try {
    for (const each of await fc.sample(fc.noBias(step), { seed, numRuns: stepCount })) {
      taken.push(each.kind);
      const systems = editor.listSaved().filter((path) => /^\w+\.dsys$/.test(path));
      const tested = systems[(each.file >> 8) % systems.length] ?? 'main.dsys';
      const told = editor.notices.length;
      const running = runTests(editor, tested);
      // The server takes its requests in order, so the runs have begun once it has answered two more.
      for (const _ of [1, 2]) await editor.client.request(requests.areCurrent, { bases: [] });
      if (!each.isDuringRun) {
        const bases = (await running).map(({ basis }) => basis);
        expect(await editor.client.request(requests.areCurrent, { bases }), 'new results are current').not.toContain(false);
      }
      change(editor, each);
      answers.push(...(await running));
      const copy = editor.saveCopy();
      await compareDiagnostics(editor, copy);
      const before = current;
      current = await compareAnswers(editor, answers, copy);
      await expectNothingOld(editor, current);
      const old = before.filter((answer) => !current.includes(answer));
      const announced = editor.notices.slice(told).flatMap(({ files }) => files.map((uri) => editor.pathOf(uri)));
      for (const { path } of old) expect(announced, 'the extension hears of it').toContain(path);
      outdated += old.length;
      const listed = await editor.client.request<TestedFile[]>(requests.tests, {});
      expect(listed.map(({ uri }) => editor.pathOf(uri)).filter((path) => !isProtocol(path))).toEqual(
        editor
          .listSaved()
          .filter((path) => /^\w+\.dsys$/.test(path))
          .sort(),
      );
    }
    expect(outdated).toBeGreaterThan(0);
  } catch (error) {
    throw new Error(`after ${taken.join(', ')}, with ${editor.listSaved().join(', ')} and ${[...editor.buffers.keys()]} open`, {
      cause: error,
    });
  } finally {
    await editor.stop();
  }
});
