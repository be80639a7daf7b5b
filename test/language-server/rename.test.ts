// A rename never changes a meaning. `|` marks the cursor.
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { CompletionItem, Hover, WorkspaceEdit } from 'vscode-languageserver-protocol';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { LspClient } from '../support/lsp-client.ts';

let client: LspClient;
beforeAll(async () => {
  client = await LspClient.start();
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
});

let files = 0;
async function ask<Answer>(method: string, marked: string, more = {}) {
  const document = TextDocument.create(`file:///rename/${++files}.dsys`, 'dsys', 1, marked.replace('|', ''));
  await client.open(document.uri, document.getText());
  const params = { textDocument: { uri: document.uri }, position: document.positionAt(marked.indexOf('|')), ...more };
  return { document, answer: await client.request<Answer>(`textDocument/${method}`, params) };
}

async function rename(marked: string, newName: string): Promise<string> {
  const { document, answer } = await ask<WorkspaceEdit>('rename', marked, { newName });
  return TextDocument.applyEdits(document, answer.changes?.[document.uri] ?? []);
}

const lab = `const limit = 3
protocol Count {
  var total = 0
  fun add(step: Int): Int { return [1, 2].map(each => each + step).sum }
  on start { total = add(limit) }
}
system Lab {
  zone eu
  node web[3] in eu
  node db[2] in eu
  domain provider aws = web
  domain provider ovh = db
  domain rack top = web[0]
  faults Any { crash 1 of nodes }
  faults Webs { crash any web }
  faults Down { outage 2 providers }
  run Count on web
}`;
const at = (name: string) => lab.replace(new RegExp(`\\b${name}\\b`), `|${name}`);

test.each([
  ['web', 'db', 'another group has it'],
  ['web', 'eu', 'a zone has it'],
  ['Any', 'Down', 'another fault model has it'],
  ['db', 'nodes', 'it would capture a built-in'],
  ['web', 'zone', 'a budget would count zones'],
  ['web', 'rack', 'a budget would count racks'],
  ['each', 'step', 'it would capture a parameter'],
  ['step', 'each', 'it would be captured'],
  ['limit', 'total', 'a variable would hide it'],
  ['provider', 'rack', 'two labels would become one'],
  ['provider', 'zone', 'the label would count zones'],
  ['web', 'if', 'it is reserved'],
])('%s is not renamed to %s: %s', async (name, newName) => {
  await expect(rename(at(name), newName)).rejects.toThrow(newName);
});

test.each(['limit', 'Count', 'total', 'step', 'web', 'aws', 'provider'])('%s is renamed to a free name', async (name) => {
  expect(await rename(at(name), 'other')).toBe(lab.replace(new RegExp(`\\b${name}(?=s?\\b)`, 'g'), 'other'));
});

test('a mistyped declaration can take the name that its uses have', async () => {
  expect(await rename(lab.replace('node web', 'node |wbe'), 'web')).toBe(lab);
});

test("other files count too, and keep an import's other name", async () => {
  await client.open('file:///rename/user.dsys', `import size as count, taken from "./${files + 1}"\nconst both = count + taken`);
  const { answer } = await ask<WorkspaceEdit>('rename', 'const |size = 1\nconst taken = 2', { newName: 'length' });
  expect(answer.changes?.['file:///rename/user.dsys']).toMatchObject([{ range: { start: { line: 0, character: 7 } } }]);
  await client.open('file:///rename/clash.dsys', `import size from "./${files + 1}"\nconst length = size`);
  await expect(rename('const |size = 1', 'length')).rejects.toThrow('clash.dsys');
});

test('a label that an imported part shares is not renamed in one file alone', async () => {
  await client.open('file:///rename/site.dsys', 'part Site { node box  domain provider own = box }');
  const text = 'import Site from "./site"\nsystem S { part eu = Site()  node web  domain |provider aws = web }';
  await expect(rename(text, 'vendor')).rejects.toThrow('site.dsys');
});

test('a label has a hover with its domains, and is completed', async () => {
  const { answer } = await ask<Hover>('hover', lab.replace('2 providers', '2 prov|iders'));
  expect(JSON.stringify(answer.contents)).toMatch(/aws.*ovh/);
  const completed = await ask<CompletionItem[]>('completion', lab.replace('  faults Any', '  domain |\n  faults Any'));
  expect(completed.answer.map(({ label }) => label).sort()).toEqual(['provider', 'rack']);
});
