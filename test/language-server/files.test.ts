import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CancellationTokenSource } from 'vscode-jsonrpc/node';
import type { Location } from 'vscode-languageserver-protocol';
import { writeIndependentServices } from '../../bench/broken-systems.ts';
import { host } from '../../language-server/host/host-node.ts';
import { LspClient } from '../support/lsp-client.ts';

/* Which files there are, as the editor names them and the disk has them. */

const root = mkdtempSync(join(tmpdir(), 'dsys-files-'));
const folder = join(root, 'ws (1)');
const other = join(root, 'other');
const uriOf = (path: string): string => pathToFileURL(path).href;
/** As VS Code writes it: more characters are escaped. */
const escaped = (uri: string): string => uri.replaceAll('(', '%28').replaceAll(')', '%29');
const user = 'import P from "./store"\nsystem S { node a  run P on a }\n';

let client: LspClient;
beforeAll(async () => {
  mkdirSync(folder);
  mkdirSync(other);
  writeFileSync(join(folder, 'store.dsys'), 'protocol P { }');
  writeFileSync(join(folder, 'main.dsys'), user);
  writeFileSync(join(folder, 'latin.dsys'), Buffer.from('protocol Caf\xe9 { }', 'latin1'));
  writeFileSync(join(other, 'new.dsys'), 'const size = 1 +');
  client = await LspClient.start(folder, { workspace: { workspaceFolders: true, didChangeWatchedFiles: { dynamicRegistration: true } } });
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
  rmSync(root, { recursive: true });
});

test('a URI has one spelling in the server', () => {
  expect(host.fileUri('file:///c%3A/my%20files/a.dsys')).toBe('file:///c:/my%20files/a.dsys');
  expect(host.fileUri('file:///C:/my%20files/a.dsys')).toBe('file:///c:/my%20files/a.dsys');
  expect(host.fileUri('file:///ws%20%281%29/gr%c3%b6%c3%9fe.dsys')).toBe(host.fileUri('file:///ws%20(1)/größe.dsys'));
  expect(host.fileUri('untitled:Untitled-1')).toBe('untitled:Untitled-1');
});

describe('a file is the same however the client spells its URI', () => {
  const store = uriOf(join(folder, 'store.dsys'));
  const main = uriOf(join(folder, 'main.dsys'));

  test('an import reads the text that the editor has, and answers have the spelling of the client', async () => {
    expect(escaped(store)).not.toBe(store);
    expect(await client.diagnosticsOf(main)).toEqual([]);
    expect(await client.open(escaped(store), 'protocol P { }\n')).toEqual([]);
    const broken = client.next(main, (diagnostics) => diagnostics.length > 0);
    await client.change(escaped(store), 'protocol Renamed { }\n');
    expect(await broken).toMatchObject([{ code: 'DS1202' }]);
    const fixed = client.next(main, (diagnostics) => diagnostics.length === 0);
    await client.change(escaped(store), 'protocol P { }\n');
    await fixed;
    const place = { textDocument: { uri: escaped(main) }, position: { line: 1, character: 24 } };
    const { uri } = await client.request<Location>('textDocument/definition', place);
    expect(uri).toBe(escaped(store));
  });

  test('a file in another encoding is refused, as on the command line', async () => {
    const text = 'import Café from "./latin"\nsystem S { node a  run Café on a }\n';
    expect(await client.open(uriOf(join(folder, 'user.dsys')), text)).toMatchObject([
      { code: 'DS1203', message: expect.stringContaining('line 1') },
    ]);
  });
});

test('files are watched where the client offers it', () => {
  const watching = client.registered.find(({ method }) => method === 'workspace/didChangeWatchedFiles');
  expect(watching?.registerOptions).toEqual({
    watchers: [
      { globPattern: '**/*.{dsys,DSYS}' },
      { globPattern: '**/dsys.json' },
      {
        globPattern:
          '**/*.{txt,TXT,edges,EDGES,edgelist,EDGELIST,csv,CSV,tsv,TSV,graphml,GRAPHML,xml,XML,gml,GML,dot,DOT,gv,GV,json,JSON,clab.yml,CLAB.YML,clab.yaml,CLAB.YAML}',
      },
      { globPattern: '**/*.{js,cjs,wasm}', kind: 2 },
      { globPattern: '**/*', kind: 5 },
    ],
  });
});

test('a table of latencies is read again when it is created or changed', async () => {
  const uri = uriOf(join(folder, 'measured.dsys'));
  const table = join(folder, 'pings.csv');
  const codesAfter = async (text: string, type: number): Promise<readonly unknown[]> => {
    writeFileSync(table, text);
    const told = client.next(uri, () => true);
    await client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes: [{ uri: uriOf(table), type }] });
    return (await told).map(({ code }) => code);
  };
  const text = 'system S { zone eu, us  node a[2] in [eu, us]  timing synchronous(delay: 50ms)  latencies "pings.csv" }\n';
  expect(await client.open(uri, text)).toMatchObject([{ code: 'DS1281' }]);
  expect(await codesAfter('eu,us,200', 1)).toEqual(['DS2104']);
  expect(await codesAfter('eu,us,80', 2)).toEqual([]);
});

test('dsys.json says how serious findings are, and shows its own mistakes', async () => {
  const uri = uriOf(join(folder, 'unused.dsys'));
  const settings = uriOf(join(folder, 'dsys.json'));
  const severities = async (text: string): Promise<readonly unknown[]> => {
    writeFileSync(join(folder, 'dsys.json'), text);
    const told = client.next(uri, () => true);
    await client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes: [{ uri: settings, type: 2 }] });
    return (await told).map(({ code, severity }) => [code, severity]);
  };
  const found = await client.open(uri, 'protocol P { }\nsystem S { node a  node b  run P on a }\n');
  expect(found).toMatchObject([{ code: 'DS2110', severity: 4 }]);
  expect(await severities('{ "severity": { "DS2110": "error" } }')).toEqual([['DS2110', 1]]);
  expect(await severities('{ "severity": { "DS2110": "off" } }')).toEqual([]);
  const mistake = client.next(settings, (diagnostics) => diagnostics.length > 0);
  expect(await severities('{ "severty": { } }')).toEqual([['DS2110', 4]]);
  expect(await mistake).toMatchObject([{ message: 'unknown key `severty`; did you mean `severity`?', range: { start: { character: 2 } } }]);
  const fixed = client.next(settings, (diagnostics) => diagnostics.length === 0);
  await severities('{ }');
  await fixed;
});

test('a folder that is added is checked, and forgotten when it is removed', async () => {
  const uri = uriOf(join(other, 'new.dsys'));
  const change = (added: readonly object[], removed: readonly object[]) =>
    client.connection.sendNotification('workspace/didChangeWorkspaceFolders', { event: { added, removed } });
  const found = client.next(uri, (diagnostics) => diagnostics.length > 0);
  await change([{ uri: uriOf(other), name: 'other' }], []);
  expect(await found).toHaveLength(1);
  const gone = client.next(uri, (diagnostics) => diagnostics.length === 0);
  await change([], [{ uri: uriOf(other), name: 'other' }]);
  await gone;
});

test('parameters may come by position, or not at all', async () => {
  const params = { uri: uriOf(join(folder, 'main.dsys')) };
  expect(await client.connection.sendRequest('dsys/scenarios', params, null)).toEqual([]);
  expect(await client.connection.sendRequest('dsys/checkWorkspace')).toHaveProperty('files');
});

describe('a cancelled request is answered as such', () => {
  const symbols = { textDocument: { uri: uriOf(join(folder, 'main.dsys')) } };

  test('if it has not begun', async () => {
    // While the server reads a long text, the request and its cancelling arrive.
    const long = uriOf(join(folder, 'symbols.dsys'));
    void client.open(long, Array.from({ length: 2_000 }, (_, at) => `const a${at} = ${at}`).join('\n'));
    const first = client.request('textDocument/documentSymbol', { textDocument: { uri: long } });
    const source = new CancellationTokenSource();
    const second = client.request('textDocument/documentSymbol', symbols, source.token);
    source.cancel();
    await expect(second).rejects.toMatchObject({ code: -32800 });
    expect(await first).toHaveLength(2_000);
  });

  test('and so is a repair, which reports its progress', async () => {
    const uri = uriOf(join(folder, 'broken.dsys'));
    await client.open(uri, writeIndependentServices(10));
    const source = new CancellationTokenSource();
    const reported = new Promise((resolve) =>
      client.connection.onNotification('$/progress', ({ token, value }) => token === 'repair' && value.message && resolve(value.message)),
    );
    const repairing = client.request('dsys/repair', { uri, workDoneToken: 'repair' }, source.token);
    expect(await reported).toBe('1 version tried');
    source.cancel();
    await expect(repairing).rejects.toMatchObject({ code: -32800 });
  });

  test('and so is a run', async () => {
    const text = `protocol Clock { timer t  on start { set t after 1ms }  on timeout t { set t after 1ms } }
system S { node a[9]  run Clock on a  scenario Long (duration: 10000s, seeds: 5) { expect messages >= 0 } }`;
    const uri = uriOf(join(folder, 'long.dsys'));
    await client.open(uri, text);
    const source = new CancellationTokenSource();
    const begun = new Promise<void>((resolve) => client.connection.onNotification('$/progress', () => resolve()));
    const running = client.request('dsys/run', { uri, workDoneToken: 'run' }, source.token);
    await begun;
    source.cancel();
    await expect(running).rejects.toMatchObject({ code: -32800 });
  });
});

test.each([
  ['node p from "lab.clab.yml"', 'lab.clab.yml', 'topology: {nodes: {a: }}'],
  ['node a  node b  link a -- b with (bandwidth: 1Gbps)  traffic "peak.csv"', 'peak.csv', 'a,b,1Mbps'],
])('the file of `%s` is watched', async (line, name, content) => {
  const uri = uriOf(join(folder, `${name}.dsys`));
  expect(await client.open(uri, `system S { ${line} }`)).toHaveLength(1);
  writeFileSync(join(folder, name), content);
  const told = client.next(uri, () => true);
  await client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes: [{ uri: uriOf(join(folder, name)), type: 1 }] });
  expect(await told).toEqual([]);
});

test('a map is watched, and completes its nodes and options', async () => {
  const uri = uriOf(join(folder, 'mapped.dsys'));
  const text = 'system S {\n  node pop from "net.gv"\n  link pop["DK"] -- pop["New York"]\n}\n';
  expect(await client.open(uri, text)).toMatchObject([{ code: 'DS1282' }]);
  writeFileSync(join(folder, 'net.gv'), 'graph { DK -- SE -- "New York" }');
  const told = client.next(uri, () => true);
  await client.connection.sendNotification('workspace/didChangeWatchedFiles', {
    changes: [{ uri: uriOf(join(folder, 'net.gv')), type: 1 }],
  });
  expect(await told).toEqual([]);
  const labelsIn = async (line: string): Promise<string[]> => {
    await client.change(uri, `system S {\n  node pop from "net.gv"\n${line.replace('|', '')}\n}\n`);
    const place = { textDocument: { uri }, position: { line: 2, character: line.indexOf('|') } };
    const found = await client.request<{ label: string }[] | { items: { label: string }[] }>('textDocument/completion', place);
    return ('items' in found ? found.items : found).map(({ label }) => label);
  };
  expect(await labelsIn('traffic pop -> pop with (|)')).toEqual(['rate']);
  expect(await labelsIn('traffic "a--b.csv" with (|)')).toEqual(['scale', 'unit']);
  expect(await labelsIn('traffic pop -> |')).toContain('pop');
  for (const line of ['link pop[|]', 'link pop["D|"] -- pop', 'link pop["|'])
    expect(await labelsIn(line), line).toEqual(['"DK"', '"SE"', '"New York"']);
  expect(await labelsIn('node more |')).toContain('from');
  expect(await labelsIn('node more from "|"')).toEqual([]);
  expect(await labelsIn('node more from "net.gv" (|)')).toEqual(expect.arrayContaining(['columns', 'zones', 'one_way', 'mtbf']));
  expect(await labelsIn('node more[2] (|)')).not.toContain('zones');
});
