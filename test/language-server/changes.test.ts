import { afterAll, beforeAll, expect, test } from 'vitest';
import type { CompletionItem, DocumentSymbol, Hover, TextEdit, WorkspaceEdit } from 'vscode-languageserver-protocol';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { cluster, crash } from '../analysis/checks/changes/cases.ts';
import { LspClient } from '../support/lsp-client.ts';

/* Changes in the editor. `|` marks the cursor. */

let client: LspClient;
beforeAll(async () => {
  client = await LspClient.start();
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
});
let files = 0;
async function ask<Answer>(method: string, marked: string, more = {}) {
  const uri = `file:///changes/${++files}.dsys`;
  const document = TextDocument.create(uri, 'dsys', 1, marked.replace('|', ''));
  await client.open(uri, document.getText());
  const position = document.positionAt(marked.indexOf('|'));
  return { document, answer: await client.request<Answer>(`textDocument/${method}`, { textDocument: { uri }, position, ...more }) };
}
const change = (lines: string) => cluster('Etcd', 'a, b, c', crash, lines);
const labels = async (marked: string) => (await ask<CompletionItem[]>('completion', marked)).answer.map(({ label }) => label);
const hover = async (marked: string) => ((await ask<Hover>('hover', marked)).answer.contents as { value: string }).value;
const replace = change('node fresh in c\n    move s[2] to fresh');

test('completion offers steps, nodes, settings, deployments and fault models', async () => {
  expect(await labels(change('|'))).toEqual(expect.arrayContaining(['goal', 'add … as learner', 'promote', 'restart']));
  expect(await labels(change('node fresh in c\n    add |'))).toEqual(expect.arrayContaining(['fresh', 's']));
  expect(await labels(change('set |'))).toEqual(expect.arrayContaining(['election_timeout', 'max_learners']));
  expect(await labels(replace.replace('change C', 'change C of |'))).toEqual(['Etcd']);
  expect(await labels(replace.replace('change C', 'change C under |'))).toEqual(['F']);
  expect(await labels('product P {\n  step add with (run: [], |)\n}')).toEqual(expect.arrayContaining(['verify', 'caught_up']));
});

test('hovers show the steps of a change, and explain its words', async () => {
  expect(await hover(replace.replace('change C', 'change |C'))).toContain('1. `add fresh as learner`\n2. `promote fresh`');
  expect(await hover(replace.replace('move', 'mo|ve'))).toContain('Replaces a member');
});

test('a change is in the outline, and its nodes can be renamed', async () => {
  const { answer } = await ask<DocumentSymbol[]>('documentSymbol', replace);
  expect(answer[0]?.children?.at(-1)).toMatchObject({ name: 'C', children: [{ name: 'fresh' }] });
  const renamed = await ask<WorkspaceEdit>('rename', replace.replace('to fresh', 'to fr|esh'), { newName: 'next' });
  expect(TextDocument.applyEdits(renamed.document, renamed.answer.changes![renamed.document.uri]!)).toBe(
    replace.replaceAll('fresh', 'next'),
  );
});

test('the formatter indents the steps', async () => {
  const text = change(
    'add node fresh in c as learner\n    promote fresh accept stops because "Short."\n    set election_timeout = 2s',
  ).replace('  \n', '\n');
  const { document, answer } = await ask<TextEdit[]>('formatting', text.replace(/^ +/gm, ''), {
    options: { tabSize: 2, insertSpaces: true },
  });
  expect(TextDocument.applyEdits(document, answer)).toBe(text);
});
