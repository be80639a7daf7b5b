import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { shortReport } from '../../../src/apps/cli/agent/short-report.ts';
import { folderWith, Package } from './dsys.ts';

const two = `import Raft from "dsys/consensus/raft"
system Two {
  zone a  zone b
  node replica[3] in [a, b]
  timing partially_synchronous(delay: 50ms, gst: 0s)
  faults ZoneLoss { outage 1 of [a, b] }
  run Raft on replica
}
`;

let dsys: Package;
let folder: string;
let client: Client;
beforeAll(async () => {
  dsys = new Package();
  folder = folderWith({ 'two.dsys': two });
  client = new Client({ name: 'test', version: '1.0.0' });
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [dsys.bundle, 'mcp'], cwd: folder }));
});
afterAll(async () => {
  await client.close();
  dsys.remove();
  rmSync(folder, { recursive: true, force: true });
});

async function answer(name: string, given: Record<string, unknown>): Promise<string> {
  const { content, isError } = await client.callTool({ name, arguments: given });
  const [first] = content as readonly { readonly text: string }[];
  return `${isError ? 'error: ' : ''}${first?.text}`;
}

it('offers its tools, each with a description', async () => {
  const { tools } = await client.listTools();
  expect(tools.map(({ name }) => name)).toEqual(['check', 'repair', 'analyze', 'test', 'explain', 'reference', 'example']);
  for (const { description } of tools) expect(description).toMatch(/\.$/);
  for (const { annotations } of tools) expect(annotations).toEqual({ readOnlyHint: true, openWorldHint: false });
});

it('VS Code offers the same tools to its agent', async () => {
  const { tools } = await client.listTools();
  const file = fileURLToPath(new URL('../../../package.json', import.meta.url));
  const manifest = JSON.parse(readFileSync(file, 'utf8'));
  const expected = tools.map(({ name, title, description, inputSchema: { $schema: _, ...inputSchema } }) => ({
    name: `dsys_${name}`,
    toolReferenceName: `dsys${name.charAt(0).toUpperCase()}${name.slice(1)}`,
    canBeReferencedInPrompt: true,
    icon: '$(type-hierarchy)',
    // They need a process, which a browser alone doesn't have.
    when: '!isWeb || remoteName',
    displayName: title,
    modelDescription: `${description} A .dsys file describes a distributed system, the faults it must survive, and its protocols.`,
    inputSchema,
  }));
  if (process.env.UPDATE) {
    manifest.contributes.languageModelTools = expected;
    writeFileSync(file, `${JSON.stringify(manifest, null, 2)}\n`);
  }
  expect(manifest.contributes.languageModelTools).toEqual(expected);
});

it('answers with a repair as a diff', async () => {
  const text = 'system S { node api  faults F { crash 1 of api }  service Web { needs atleast(1, api) } }\n';
  expect(await answer('repair', { text })).toMatch(/can be repaired with 1 change.*\+system S \{ node api\[2\]/s);
});

it('analyzes a system with the short answer of the command', async () => {
  expect(await answer('analyze', { text: two })).toMatch(/^✗ `Raft` stops if zone `a` fails\.\n.*\n {2}Fix: Add zone[\s\S]*If this fails:/);
  expect(await answer('analyze', { path: 'two.dsys', system: '--help' })).toMatch(/^error: dsys: unknown system/);
});

it('checks a file or a text, in one line for each finding', async () => {
  const found = /^two\.dsys:7:7 error DS3004: `Raft` stops if zone `a` fails: .* Fix: Add zone/;
  expect(await answer('check', { path: 'two.dsys' })).toMatch(found);
  expect(await answer('check', { text: two })).toMatch(/^stdin\.dsys:7:7 error DS3004/);
  expect(await answer('check', { text: 'system S { node a[3] }' })).toBe('No problems.');
  const open = 'system S { node a  service Api { needs a  requires availability >= 99% } }';
  expect(await answer('check', { text: open })).toMatch(/^Not every promise is checked\.\n\? Not checked.*`accept unchecked /);
  expect(await answer('check', {})).toBe('error: Give either `path` or `text`.');
  expect(await answer('check', { path: 'missing.dsys' })).toMatch(/^error: dsys: can't read `missing\.dsys`/);
  expect(await answer('check', { path: '--version' })).toMatch(/^error: dsys: can't read `--version`/);
  expect(await answer('check', { path: '-' })).toMatch(/^error: dsys: can't read `.*-`/);
});

it('simulates, and says how to repeat a failure', async () => {
  const text = `protocol P { var x = 0  on start { x = 1 }  invariant Zero { forall m in members: m.x == 0 } }
    system S { node a[2]  run P on a  scenario Calm (duration: 1s, seeds: 1) { } }`;
  const found = await answer('test', { text, runs: 1 });
  expect(found).toMatch(/FAIL S\.Calm\n {2}invariant Zero: broke at 0s/);
  expect(found).toMatch(/again: dsys run .* --seed 1/);
});

it('explains findings, words and protocols, and has whole examples', async () => {
  expect(await answer('explain', { code: 'DS3004' })).toMatch(/^# DS3004: /);
  expect(await answer('explain', { code: 'DS9999' })).toMatch(/^error: dsys: unknown finding/);
  expect(await answer('reference', { query: 'outage' })).toMatch(/^outage\(/);
  expect(await answer('reference', { query: 'kafka' })).toContain('import InSyncReplicas from "dsys/replication/in_sync_replicas"');
  expect(await answer('reference', { query: 'qqq' })).toMatch(/^Nothing about `qqq`/);
  expect(await answer('example', {})).toMatch(/^etcd: /m);
  const example = await answer('example', { name: 'etcd' });
  expect(await answer('check', { text: example })).not.toContain('error');
});

it('lists errors and failed scenarios first, and says what it leaves out', () => {
  const finding = (severity: string) => ({ severity, code: 'DS1', message: 'm', path: 'a', range: { start: { line: 1, column: 1 } } });
  const scenario = (mark: string) => ({ system: 'S', scenario: 'T', variant: null, mark, verdicts: [], repeat: 'dsys run' });
  const lines = shortReport(
    JSON.stringify({
      stopped: 'limit',
      statements: [],
      files: [],
      findings: [...Array(13).fill(finding('warning')), finding('error')],
      scenarios: [...Array(14).fill(scenario('holds')), scenario('breaks')],
    }),
  ).split('\n');
  expect(lines).toEqual([
    ...['Stopped early: incomplete.', 'a:1:1 error DS1: m', 'FAIL S.T', '  again: dsys run'],
    ...[...Array(12).fill('a:1:1 warning DS1: m'), 'and 1 more warning'],
    ...[...Array(12).fill('pass S.T'), 'and 2 more passed scenarios'],
  ]);
});

/** Processes that haven't ended. An orphan may remain as a zombie in a container. */
function processes(): { pid: number; parent: number }[] {
  const rows = execFileSync('ps', ['-A', '-o', 'pid=,ppid=,stat='], { encoding: 'utf8' }).trim().split('\n');
  return rows
    .map((row) => row.trim().split(/\s+/))
    .flatMap(([pid, parent, state]) => (state?.startsWith('Z') ? [] : [{ pid: Number(pid), parent: Number(parent) }]));
}

const endings = ['cancellation', 'SIGTERM', 'end of input', 'SIGKILL'];
const hasPs = spawnSync('ps').error === undefined;

it.runIf(hasPs).each(endings)('ends a running simulation at %s', async (how) => {
  const text = `protocol P { timer t  on start { set t after 1ms }  on timeout t { set t after 1ms } }
    system S { node a[3]  run P on a  scenario Long (duration: 10min, seeds: 100000) { expect messages == 0 } }`;
  const transport = new StdioClientTransport({ command: process.execPath, args: [dsys.bundle, 'mcp'], cwd: folder });
  const own = new Client({ name: 'test', version: '1.0.0' });
  await own.connect(transport);
  const server = transport.pid as number;
  const cancel = new AbortController();
  const call = own.callTool({ name: 'test', arguments: { text } }, { signal: cancel.signal }).then(
    () => 'answered',
    () => 'no answer',
  );
  const patiently = { timeout: 30_000, interval: 100 };
  const { pid } = await vi.waitUntil(() => processes().find(({ parent }) => parent === server), patiently);
  const isRunning = (): boolean => processes().some((each) => each.pid === pid);
  try {
    if (how === 'cancellation') cancel.abort();
    else if (how === 'end of input') await own.close();
    else process.kill(server, how);
    await vi.waitUntil(() => !isRunning(), patiently);
    expect(await call).toBe('no answer');
    if (how === 'cancellation') expect((await own.listTools()).tools).toHaveLength(7);
  } finally {
    if (isRunning()) process.kill(pid, 'SIGKILL');
    await own.close();
  }
});
