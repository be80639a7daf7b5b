/** The entry points of the packed npm package, as another package uses them. */
import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type * as Api from '../../../src/apps/api/index.ts';
import { LspClient } from '../../support/lsp-client.ts';
import { readSection } from '../../support/manual.ts';
import { packed } from '../../support/packed.ts';
import { folderWith } from '../cli/dsys.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const page = readSection('reference/cli', 'The API');
const bank = /```dsys\n(.*?)```/s.exec(page)![1]!;
const examples = [...page.matchAll(/```(c?js)\n(.*?)```\n\n```text\n(.*?)```/gs)].map(([, kind, code, output], at) => ({
  name: `example${at + 1}.${kind === 'js' ? 'mjs' : 'cjs'}`,
  code: code!,
  output: output!,
}));

const cwd = folderWith({ 'package.json': '{}', 'bank.dsys': bank, ...Object.fromEntries(examples.map(({ name, code }) => [name, code])) });
const installed = join(cwd, 'node_modules/dsys');
const required = createRequire(join(cwd, 'package.json'));
const file = join(cwd, 'bank.dsys');
let api: typeof Api;

beforeAll(() => {
  mkdirSync(installed, { recursive: true });
  execFileSync('tar', ['-xf', packed(cwd), '-C', installed, '--strip-components=1']);
  for (const name of ['langium', '@types', 'zod', 'vscode-languageserver'])
    symlinkSync(join(root, 'node_modules', name), join(cwd, 'node_modules', name));
  api = required('dsys');
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const node = (args: string[], folder = cwd) =>
  promisify(execFile)(process.execPath, args, { cwd: folder, env: { PATH: process.env.PATH } });

describe('docs/reference/cli.md', () => {
  it('shows the output of every example', () => {
    expect(examples.length).toBe(page.match(/```c?js\n/g)?.length);
  });

  it.each(examples)('$name prints what the page says, and its process ends', async ({ name, output }) => {
    expect(await node([name])).toEqual({ stdout: output, stderr: '' });
  });

  it('extends the language server with a provider and a validation', async () => {
    writeFileSync(join(cwd, 'server.mjs'), /```js server.mjs\n(.*?)```/s.exec(page)![1]!);
    const client = await LspClient.start(undefined, {}, false, join(cwd, 'server.mjs'));
    const uri = 'file:///extended.dsys';
    await client.open(uri, 'system Old {}');
    const diagnostics = await client.change(uri, 'system Shop {\n  node api[2]\n  service Web { needs missing }\n}');
    const hover = await client.connection.sendRequest('textDocument/hover', { textDocument: { uri }, position: { line: 0, character: 0 } });
    await client.stop();
    expect(diagnostics).toMatchObject([
      { message: expect.stringContaining('`missing`'), severity: 1 },
      { message: 'place api in zones', severity: 2, range: { start: { line: 1, character: 7 }, end: { line: 1, character: 10 } } },
    ]);
    expect(hover).toEqual({ contents: 'Shop belongs to SRE' });
  });
});

describe('the API', () => {
  const commands = [
    { args: ['check', '--set', 'n=2'], call: () => api.check([file], { set: { n: 2 } }) },
    { args: ['run', '--runs', '2', '--search', '5', '--jobs', '1'], call: () => api.simulate(file, { runs: 2, jobs: 1 }) },
    { args: ['explore', '--jobs', '1'], call: () => api.explore(file, { jobs: 1 }) },
  ];
  it.each(commands)('returns the report of dsys $args.0', async ({ args, call }) => {
    const printed = await node([join(installed, 'dist/cli/dsys.cjs'), ...args, file, '--format', 'json'], process.cwd()).catch(
      (failed) => failed,
    );
    expect(await call()).toEqual(JSON.parse(printed.stdout));
  });

  it("doesn't hide the errors of a file whose scenarios pass", async () => {
    const text = bank.replace('crash 1 of', 'crash 2 of');
    const { summary, findings } = await api.simulate({ path: file, text }, { runs: 1, jobs: 1 });
    expect(summary).toMatchObject({ scenariosPassed: 1, scenariosFailed: 0 });
    expect(findings.map(({ code }) => code)).toContain('DS3004');
  });

  it('resolves imports among the texts that it is given', async () => {
    const { findings } = await api.check([
      { path: join(cwd, 'a.dsys'), text: 'import n from "./b"\nconst m = n + missing' },
      { path: join(cwd, 'b.dsys'), text: '\ufeffconst n = 3' },
    ]);
    expect(findings.map(({ message }) => message)).toEqual([expect.stringContaining('`missing`')]);
  });

  const mistakes: [string, () => Promise<unknown>][] = [
    ['options: Unrecognized key: "seeds"', () => api.simulate(file, { seeds: 3 } as never)],
    ['options.runs: Too small', () => api.simulate(file, { runs: 0 })],
    ['expected at least one file', () => api.check([])],
    ['expected a path', () => api.explore([file] as never)],
    ["can't read `./-`: no such file", () => api.check('-')],
    ['did you mean `Crash`?', () => api.simulate(file, { scenario: 'Crahs' })],
    ['unknown const `m`', () => api.check(file, { set: { m: 1 } })],
    ['`5%`', () => api.check({ path: file, text: 'const lost = 1%  system S { node a }' }, { set: { lost: 5 } })],
    ['must be plain data', () => api.check(file, { set: { n: () => 3 } as never })],
    ['must be an AbortSignal', () => api.check(file, { signal: 3 as never })],
    ['is given twice', () => api.check(['a', 'b'].map((text) => ({ path: file, text })))],
  ];
  it.each(mistakes)('rejects a wrong call: %s', async (message, call) => {
    await expect(call()).rejects.toMatchObject({ code: 'DSYS_USAGE', message: expect.stringContaining(message) });
  });

  it('leaves its host as it was, also when a call is aborted', async () => {
    const script = `
      import assert from 'node:assert';
      import v8 from 'node:v8';
      // A flag that the command line changes too. The tag is a hash of V8's version and flags.
      v8.setFlagsFromString('--semi-space-growth-factor=3');
      process.stdout, process.stderr;
      const state = () => ({
        flags: v8.cachedDataVersionTag(),
        globals: Reflect.ownKeys(globalThis),
        listeners: process.eventNames().map((name) => [name, process.listenerCount(name)]),
        threads: process.report.getReport().workers.length,
        exitCode: process.exitCode,
      });
      const signal = AbortSignal.timeout(500);
      const before = state();
      const { simulate } = await import('dsys');
      const endless = assert.rejects(simulate('bank.dsys', { runs: 1e9, jobs: 1, signal }), { name: 'TimeoutError' });
      const { summary } = await simulate('bank.dsys', { runs: 1, jobs: 1 });
      await endless;
      assert.deepStrictEqual(state(), before);
      console.log(summary.scenariosPassed);`;
    expect(await node(['--input-type=module', '-e', script])).toEqual({ stdout: '1\n', stderr: '' });
  });
});

describe('the package', () => {
  it.each(['package.json', 'package', 'dist/cli/dsys.cjs', 'dist/cli/dsys.mjs', 'dist/server/server.cjs', 'library/consensus/raft.dsys'])(
    'still resolves dsys/%s',
    (path) => {
      expect(required.resolve(`dsys/${path}`)).toContain(`node_modules/dsys/${path}`);
    },
  );

  it('has the grammar', () => {
    for (const name of readdirSync(join(root, 'src/language/frontend/grammar'))) {
      expect(readFileSync(required.resolve(`dsys/langium/${name}`))).toEqual(
        readFileSync(join(root, 'src/language/frontend/grammar', name)),
      );
    }
  });

  it('has types for ES modules and for CommonJS', async () => {
    const consumer = `
      import { check, explore, type Finding, type Report, simulate } from 'dsys';
      export async function use(): Promise<void> {
        const report: Report = await check(['a.dsys', { path: 'b.dsys', text: '' }], { set: { n: 3 } });
        const finding: Finding | undefined = report.findings[0];
        const line: number | undefined = finding?.range.start.line;
        const isProof: boolean | undefined = (await explore('a.dsys', { memory: 100 })).scenarios[0]?.explored?.isProof;
        // @ts-expect-error: no such option
        await simulate('a.dsys', { seeds: 3 });
        // @ts-expect-error: no such field
        report.summary.errors;
      }`;
    const withLangium = `
      import { createDsysServices, type DsysAstType, type File, isSystem } from 'dsys/langium';
      import { EmptyFileSystem, URI } from 'langium';
      const { shared, Dsys } = createDsysServices(EmptyFileSystem);
      const file = shared.workspace.LangiumDocumentFactory.fromString<File>('', URI.file('/a.dsys')).parseResult.value;
      const names: string[] = file.declarations.filter(isSystem).map(({ name }) => name);
      // @ts-expect-error: no such property
      Dsys.validation.ValidationRegistry.register<DsysAstType>({ NodeGroup: (node) => void node.count });
      // @ts-expect-error: no such service
      Dsys.nothing;`;
    const files = { 'consumer.mts': consumer, 'consumer.cts': consumer, 'langium.mts': withLangium };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const tsc = [
      join(root, 'node_modules/typescript/bin/tsc'),
      '--noEmit',
      '--strict',
      '--module',
      'node16',
      '--lib',
      'es2023',
      '--types',
      'node',
    ];
    const checked = await node([...tsc, `--skipLibCheck`, 'false', ...Object.keys(files)]).catch((failed) => failed);
    expect(checked).toEqual({ stdout: '', stderr: '' });
  });
});
