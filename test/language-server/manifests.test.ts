import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { CodeAction, Diagnostic } from 'vscode-languageserver-protocol';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { hasWorkload, manifestLimits } from '../../src/output/editor-api/manifests.ts';
import { codeAction, LspClient } from '../support/lsp-client.ts';

const whole = readFileSync(new URL('../vscode/workspace/etcd.yaml', import.meta.url), 'utf8');
const [statefulSet = '', budget = ''] = whole.split('---\n');
const root = mkdtempSync(join(tmpdir(), 'dsys-manifests-'));
let client: LspClient;
let isEnabled = true;

/** Writes files into a new folder, and returns a function for the URIs in it. */
function folder(files: Record<string, string>) {
  const path = mkdtempSync(join(root, 'a b'));
  for (const name of ['below', 'infra']) mkdirSync(join(path, name));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(path, name), text);
  return (name: string) => pathToFileURL(join(path, name)).href;
}
const allowsTwo = (diagnostics: readonly Diagnostic[]) => diagnostics.find(({ code, severity }) => code === 'DS6002' && severity === 1);
async function opened(uri: string, text: string) {
  const diagnostics = await client.open(uri, text, 'yaml');
  await client.connection.sendNotification('textDocument/didClose', { textDocument: { uri } });
  return diagnostics;
}

beforeAll(async () => {
  const capabilities = { textDocument: { codeAction, synchronization: { dynamicRegistration: true } }, workspace: { configuration: true } };
  client = await LspClient.start(undefined, capabilities, true);
  client.connection.onRequest('workspace/configuration', () => [{ enabled: isEnabled }]);
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
  rmSync(root, { recursive: true });
});

test('a fix applies to a document with CRLF, whose workload is in the next file', async () => {
  const uri = folder({ 'etcd.yml': statefulSet, 'broken.yaml': 'apiVersion: [', 'notes.yaml': 'a: b' })('budget.yaml');
  const text = budget.replaceAll('\n', '\r\n');
  const diagnostic = allowsTwo(await client.open(uri, text, 'yaml'));
  expect(diagnostic).toMatchObject({ source: 'dsys', range: { start: { line: 4 } } });
  const params = { textDocument: { uri }, range: diagnostic?.range, context: { diagnostics: [] } };
  const [action] = await client.request<CodeAction[]>('textDocument/codeAction', params);
  const fixed = TextDocument.applyEdits(TextDocument.create(uri, 'yaml', 0, text), action?.edit?.changes?.[uri] ?? []);
  expect(fixed).toBe(text.replace('maxUnavailable: 2', 'maxUnavailable: 1'));
  expect(allowsTwo(await client.change(uri, fixed))).toBeUndefined();
  await client.connection.sendNotification('textDocument/didClose', { textDocument: { uri } });
});

test('only text changes and code actions are registered for YAML', async () => {
  await opened(folder({})('empty.yaml'), '');
  const methods = client.registered.filter(({ registerOptions }) => JSON.stringify(registerOptions).includes('"language":"yaml"'));
  expect(methods.map(({ method }) => method.replace('textDocument/', '')).sort()).toEqual([
    'codeAction',
    'didChange',
    'didClose',
    'didOpen',
  ]);
});

test('it follows the files next to it and the setting, and closing it clears its findings', async () => {
  const uriOf = folder({ 'below/etcd.yaml': statefulSet });
  const uri = uriOf('budget.yaml');
  expect(allowsTwo(await client.open(uri, budget, 'yaml'))).toBeUndefined();
  const after = async (method: string, params: object, accept: (diagnostics: readonly Diagnostic[]) => boolean) => {
    const published = client.next(uri, accept);
    await client.connection.sendNotification(method, params);
    return published;
  };
  const isFound = (diagnostics: readonly Diagnostic[]) => allowsTwo(diagnostics) !== undefined;
  writeFileSync(new URL(uriOf('etcd.yaml')), statefulSet);
  await after('workspace/didChangeWatchedFiles', { changes: [{ uri: uriOf('etcd.yaml'), type: 1 }] }, isFound);
  isEnabled = false;
  expect(await after('workspace/didChangeConfiguration', { settings: {} }, () => true)).toEqual([]);
  isEnabled = true;
  await after('workspace/didChangeConfiguration', { settings: {} }, isFound);
  expect(await after('textDocument/didClose', { textDocument: { uri } }, () => true)).toEqual([]);
});

test("a variant of a manifest doesn't hide its findings", async () => {
  const uri = folder({ 'dev.yaml': whole.replace('replicas: 3', 'replicas: 1') })('prod.yaml');
  expect(allowsTwo(await opened(uri, whole))).toBeDefined();
});

test.each([
  ['other YAML', 'services:\n  db: { image: etcd }\n'],
  ['a ConfigMap', 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\n'],
  ['a Helm template that is valid YAML', whole.replace('name: etcd', 'name: "{{ .Release.Name }}"')],
])("%s gets nothing, and doesn't start the server", async (_, text) => {
  expect(hasWorkload(text)).toBe(false);
  expect(await opened(folder({})('a.yaml'), text)).toEqual([]);
});

test("an operator's resource starts the server", () => {
  expect(hasWorkload('apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\n')).toBe(true);
  expect(hasWorkload('apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\n')).toBe(false);
});

test('invalid YAML is left to the YAML extension', async () => {
  expect(await opened(folder({})('a.yaml'), `${whole}\n  {{- if $x }}\n]`)).toEqual([]);
});

test('a folder beyond the limits is not checked', async () => {
  const uri = folder({ 'large.yaml': `${statefulSet}#${' '.repeat(manifestLimits.mebibytes * 2 ** 20)}` })('a.yaml');
  expect(await opened(uri, whole)).toMatchObject([{ message: expect.stringMatching(/^Not checked: this file, .* run `dsys audit`/) }]);
});

test.each(['plan.json', 'infra/main.tf'])(
  "a manifest shows the goal that it breaks in its environment's model with %s, and the fix restores it",
  async (terraform) => {
    const drift = (name: string) => readFileSync(new URL(`../tools/audit/reported/infrastructure/drift/${name}`, import.meta.url), 'utf8');
    const uri = folder({
      'dsys.json': JSON.stringify({ environments: { live: ['shop.dsys', 'below', terraform.replace(/\/.*/, '')] } }),
      'shop.dsys': drift('shop.dsys'),
      [terraform]: drift(terraform),
      'below/web.yaml': drift('k8s/web.yaml'),
      'below/locks.yaml': drift('k8s/locks.yaml'),
    })('below/web.yaml');
    const text = drift('changes/01-web.yaml');
    const errorsIn = (diagnostics: readonly Diagnostic[]) => diagnostics.filter(({ severity }) => severity === 1);
    const [error] = errorsIn(await client.open(uri, text, 'yaml'));
    expect(error).toMatchObject({
      message: expect.stringMatching(/^`Checkout` .* zone `eu_west_1a` fails/),
      range: { start: { line: 6 } },
    });
    const params = { textDocument: { uri }, range: error?.range, context: { diagnostics: [] } };
    const [action] = await client.request<CodeAction[]>('textDocument/codeAction', params);
    const fixed = TextDocument.applyEdits(TextDocument.create(uri, 'yaml', 0, text), action?.edit?.changes?.[uri] ?? []);
    expect(fixed).toBe(drift('k8s/web.yaml'));
    const remaining = await client.change(uri, fixed);
    expect(errorsIn(remaining)).toEqual([]);
    expect(JSON.stringify(remaining)).not.toContain('the environment `live`');
  },
);
