import { afterAll, beforeAll, expect, test } from 'vitest';
import type { CodeAction, CompletionItem, DocumentSymbol, Location, WorkspaceEdit } from 'vscode-languageserver-protocol';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { LspClient } from '../support/lsp-client.ts';

/* Parts and variants in the editor. `|` marks the cursor. */

let client: LspClient;
beforeAll(async () => {
  client = await LspClient.start();
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
});

const parts = `import Etcd from "dsys/products"
part Rack { node host[2] }
part Site(home: Zone, size: Int = 2) {
  node signer[size] in home
  part rack[2] = Rack
  run Etcd as key on signer
}
`;
const system = (line: string): string => `${parts}system S {\n  zone a\n  const n = 2\n  part site[n] = Site(a)\n  ${line}\n}\n`;

let files = 0;
async function at(marked: string) {
  const text = marked.replace('|', '');
  const uri = `file:///parts/${++files}.dsys`;
  const diagnostics = await client.open(uri, text);
  const document = TextDocument.create(uri, 'dsys', 0, text);
  return { uri, document, diagnostics, place: { textDocument: { uri }, position: document.positionAt(marked.indexOf('|')) } };
}

test.each([
  [system('link site.|'), ['signer', 'rack', 'key']],
  [system('link site[0].rack.|'), ['host']],
  [system('accept stops of site[1].|'), ['key']],
  [system('faults F { crash any site.| }'), ['signer']],
  [system('dependencies of site[0].key { | }'), ['needs', 'starts_after']],
  [system('scenario T { at 1s call site[0].key.| }'), ['Put']],
  [system('part other = |'), ['Site', 'Rack']],
  [system('part other = Site(|)'), ['home', 'size']],
  [`${system('')}system V = |`, ['S']],
  [`${system('')}system V = S with (|)`, ['n']],
  [`${system('')}system V = S { link | }`, ['site']],
  [`${parts}part P(home: Zone) {\n  |\n}`, ['node', 'part']],
  [`${parts}part P(home: Zone) {\n  node x in |\n}`, ['home']],
])('completion %#', async (marked, wanted) => {
  const items = await client.request<CompletionItem[]>('textDocument/completion', (await at(marked)).place);
  expect(items.map(({ label }) => label)).toEqual(expect.arrayContaining(wanted));
});

test('a step of a path leads to the declaration in its part, and is renamed with it', async () => {
  const { uri, document, place } = await at(system('accept stops of site[0].k|ey because "x"  service A { needs site.key }'));
  const found = await client.request<Location | Location[]>('textDocument/definition', place);
  expect([found].flat().map(({ range }) => range.start.line)).toEqual([5]);
  const { changes } = await client.request<WorkspaceEdit>('textDocument/rename', { ...place, newName: 'lock' });
  expect(TextDocument.applyEdits(document, changes![uri]!)).toBe(document.getText().replace(/\bkey\b/g, 'lock'));
});

test('equal copies get one diagnostic, and the outline has each line once', async () => {
  const { uri, diagnostics } = await at(system('faults F { crash any site.signer }|'));
  expect(diagnostics.filter(({ severity }) => severity === 1)).toHaveLength(1);
  const symbols = await client.request<DocumentSymbol[]>('textDocument/documentSymbol', { textDocument: { uri } });
  expect(symbols.map(({ name, children = [] }) => [name, children.map((child) => child.name)])).toEqual([
    ['Rack', ['host']],
    ['Site', ['home', 'size', 'signer', 'rack']],
    ['S', ['a', 'n', 'site', 'F']],
  ]);
});

const risky = `import Kafka from "dsys/products"
part Bus(zones: List<Zone>) {
  node broker[3] in zones
  run Kafka(replication_factor: 2) as log on broker
}
system S {
  zone a, b, c
  part bus[2] = Bus([a, b, c])
  faults Power { outage any zone }
}
`;

test.each([
  ['an error', system('faults F { crash any site.signer }'), 'DS3004', 'of site.key '],
  ['a risk', risky, 'risk', 'of bus.log '],
])('one quick fix accepts %s of all equal copies', async (_, text, code, subject) => {
  const { uri, document, diagnostics: before } = await at(`${text}|`);
  const [diagnostic, twin] = before.filter((each) => each.code === code);
  expect(twin).toBeUndefined();
  const params = { textDocument: { uri }, range: diagnostic!.range, context: { diagnostics: [diagnostic] } };
  const actions = await client.request<CodeAction[]>('textDocument/codeAction', params);
  const edits = actions.flatMap(({ edit }) => edit?.changes?.[uri] ?? []).filter(({ newText }) => newText.startsWith('accept '));
  expect(edits[0]?.newText).toContain(subject);
  const { diagnostics } = await at(`${TextDocument.applyEdits(document, edits.slice(0, 1))}|`);
  expect(diagnostics.filter((each) => each.severity === 1 || (code === 'risk' && each.code === code))).toEqual([]);
});
