import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { CompletionItem, DocumentSymbol, Hover, InlayHint, TextEdit, WorkspaceEdit } from 'vscode-languageserver-protocol';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { LspClient } from '../support/lsp-client.ts';

/* Services in the editor. `|` marks the cursor. */

let client: LspClient;
beforeAll(async () => {
  client = await LspClient.start();
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
});
let files = 0;
async function at(marked: string) {
  const offset = marked.indexOf('|');
  const text = marked.replace('|', '');
  const uri = `file:///services/${++files}.dsys`;
  const diagnostics = await client.open(uri, text);
  const before = text.slice(0, offset).split('\n');
  const position = { line: before.length - 1, character: (before.at(-1) as string).length };
  return { uri, text, diagnostics, place: { textDocument: { uri }, position } };
}
const items = async (marked: string) => client.request<CompletionItem[]>('textDocument/completion', (await at(marked)).place);
const labels = async (marked: string) => (await items(marked)).map(({ label }) => label);
const hover = async (marked: string) => {
  const found = await client.request<Hover | null>('textDocument/hover', (await at(marked)).place);
  return (found?.contents as { value: string } | undefined)?.value ?? '';
};

const system = (lines: string) => `import Etcd from "dsys/products"
system S {
  zone a, b
  node web[2] in [a, b]
  node store[3] in [a, a, b]
  faults F { outage 1 of [a, b] }
  run Etcd as kv on store
  external Pay (availability: 99.9%)
  service Site { needs atleast(1, web) }
  ${lines}
}
`;

describe('completion', () => {
  test('offers the lines of a service, and what it can need', async () => {
    expect(await labels(system('|'))).toEqual(expect.arrayContaining(['service', 'external', 'dependencies of']));
    expect(await labels(system('service Shop {\n|\n}'))).toEqual(expect.arrayContaining(['needs', 'prefers', 'requires downtime']));
    for (const line of ['needs |', 'needs kv, |', 'starts_after atleast(1, [Site, |])']) {
      expect((await labels(system(`service Shop {\n${line}\n}`))).sort()).toEqual([
        'Pay',
        'Site',
        'atleast',
        'kv',
        'majority',
        'store',
        'web',
      ]);
    }
  });

  test('offers goals, attributes and targets', async () => {
    expect(await labels(system('service Shop {\nneeds kv\nrequires |\n}'))).toEqual(['availability', 'downtime']);
    expect(await labels(system('external Mail (|)'))).toEqual(['availability', 'mtbf', 'mttr']);
    expect(await labels(system('dependencies of | { }'))).toEqual(['kv', 'web', 'store']);
    expect(await labels(system('dependencies of kv {\n|\n}'))).toEqual(expect.arrayContaining(['needs', 'starts_after']));
    expect(await labels(system('accept stops of |'))).toEqual(expect.arrayContaining(['kv', 'Site']));
  });
});

test('a hover has the headline and what each failure does', async () => {
  const text = await hover(system('service Sh|op { needs Site, kv }'));
  expect(text).toMatch(/\*\*Shop stops if zone `a` fails: it needs `kv`, and 1 of its 3 members is left.\*\*/);
  expect(text).toMatch(/\| zone `a` \| zone `b` \| any one node \|\n.*\n\| Shop \| ✗ stops, loses writes \| ◔ pauses .* \| ◔ pauses .* \|/);
  expect(await hover(system('service Shop { nee|ds Site }'))).toMatch(/is down if any/);
});

test('hints, the outline, renaming and formatting know services', async () => {
  const { uri, place, text } = await at(
    system('service Shop   {\nneeds Si|te,kv\nrequires downtime<=1min\n}\n  accept stops of Site because "No."'),
  );
  const { textDocument } = place;
  const range = { start: { line: 0, character: 0 }, end: { line: 20, character: 0 } };
  const hints = await client.request<InlayHint[]>('textDocument/inlayHint', { textDocument, range });
  expect(hints.map(({ label }) => label)).toEqual(expect.arrayContaining(['stays up under F', 'stops if zone a fails']));
  const [outline] = await client.request<DocumentSymbol[]>('textDocument/documentSymbol', { textDocument });
  expect(outline?.children?.map(({ name }) => name)).toEqual(expect.arrayContaining(['Pay', 'Site', 'Shop']));
  const { changes } = await client.request<WorkspaceEdit>('textDocument/rename', { ...place, newName: 'Front' });
  expect(changes?.[uri]).toHaveLength(3);
  const options = { tabSize: 2, insertSpaces: true };
  const edits = await client.request<TextEdit[]>('textDocument/formatting', { textDocument, options });
  const formatted = TextDocument.applyEdits(TextDocument.create(uri, 'dsys', 1, text), edits);
  expect(formatted).toContain('  service Shop {\n    needs Site, kv\n    requires downtime <= 1min\n  }\n');
});
