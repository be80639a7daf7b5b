// Each place of the editor says one short thing, in every example: as it is, and with faults that it doesn't survive.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type CodeAction, Diagnostic, type TextEdit } from 'vscode-languageserver-protocol';
import { TextDocument } from 'vscode-languageserver-textdocument';
import type { PreviewParams, RepairResult } from '../../src/output/editor-api/messages.ts';
import type { Change } from '../../src/output/editor-api/system-view.ts';
import { LspClient } from '../support/lsp-client.ts';
import { listFiles } from '../support/shipped-harms.ts';
import { readEditor, render, spoil } from './editor-texts.ts';

let client: LspClient;
beforeAll(async () => {
  client = await LspClient.start();
});
afterAll(() => client.stop());

function apply(text: string, edits: readonly TextEdit[]): string {
  return TextDocument.applyEdits(TextDocument.create('', 'dsys', 1, text), [...edits]);
}

function listEdits({ edits }: Change): TextEdit[] {
  return edits.map(({ span, text }) => ({
    range: { start: span, end: { line: span.endLine, character: span.endCharacter } },
    newText: text,
  }));
}

function editsOf({ edit, command }: CodeAction, uri: string): TextEdit[] | undefined {
  if (command?.command === 'dsys.previewFix') return listEdits((command.arguments![0] as PreviewParams).preview.change!);
  return edit?.changes?.[uri];
}

async function diagnose(uri: string, text: string): Promise<Diagnostic[]> {
  const diagnostics = await client.open(uri, text);
  await client.connection.sendNotification('textDocument/didClose', { textDocument: { uri } });
  return diagnostics;
}

async function listExcesses(uri: string, text: string): Promise<string[]> {
  const { diagnostics, menus, hovers, hints, lenses } = await readEditor(client, uri, text);
  const titles = menus.flatMap(({ actions }) => actions.map(({ title }) => title));
  const messages = diagnostics.map(Diagnostic.getMessageString);
  const places = diagnostics.map(({ relatedInformation = [] }) => relatedInformation);
  const hovered = [...hovers.values()].map(render);
  const isOwn = (diagnostic: Diagnostic) => (action: CodeAction) =>
    action.diagnostics?.some((each) => JSON.stringify(each) === JSON.stringify(diagnostic));
  const broken: Record<string, string[]> = {
    'long diagnostic': messages.filter(({ length }) => length > 80),
    'long hover': hovered.filter(({ length }) => length > 240),
    'long hint': hints.filter(({ length }) => length > 25),
    'long lens': lenses.filter(({ length }) => length > 40),
    'long fix': titles.filter(({ length }) => length > 60),
    'cut off': [...messages, ...hints, ...lenses].filter((each) => each.includes('…') && each !== 'trying every run…'),
    backticks: [...messages, ...hints, ...lenses, ...titles, ...places.flat().map(({ message }) => message)].filter((each) =>
      /`/.test(each),
    ),
    'no title': titles.filter((title) => /^[^A-Z]|\.$| \(/.test(title.replace(/'.*'/, 'x'))),
    'finding in a hover': hovered.filter((each) => each.includes('Fix:') || messages.some((message) => each.includes(message))),
    'many places': places.flatMap((related) => related.slice(2).map(({ message }) => message)),
    'place in the library': places.flat().flatMap(({ location }) => (location.uri.startsWith('file:') ? [] : location.uri)),
    'many fixes': menus.flatMap(({ diagnostic, actions }) =>
      actions.filter(isOwn(diagnostic)).length > 5 ? Diagnostic.getMessageString(diagnostic) : [],
    ),
    'same title': menus.flatMap(({ actions }) => actions.map(({ title }) => title).filter((title, at, all) => all.indexOf(title) < at)),
    'no effect': [],
  };
  const listErrors = (all: Diagnostic[]) => all.filter(({ severity }) => severity === 1).map(Diagnostic.getMessageString);
  // Another error can take over the words of the one that is gone.
  const remains = (after: string[], diagnostic: Diagnostic) =>
    after.includes(Diagnostic.getMessageString(diagnostic)) && after.length >= listErrors(diagnostics).length;
  for (const { diagnostic, actions } of menus.filter((menu) => menu.diagnostic.severity === 1)) {
    for (const action of actions.filter(isOwn(diagnostic))) {
      const edits = editsOf(action, uri);
      const after = edits && (await diagnose(uri, apply(text, edits)));
      if (after && remains(listErrors(after), diagnostic)) broken['no effect']!.push(action.title);
    }
  }
  return Object.entries(broken).flatMap(([rule, texts]) => [...new Set(texts)].map((each) => `${rule}: ${each}`));
}

test.each(listFiles('examples', '.dsys'))('%s stays within the limits', { timeout: 120_000 }, async (path) => {
  const url = new URL(`../../${path}`, import.meta.url);
  const healthy = readFileSync(url, 'utf8');
  const excesses = [];
  for (const text of new Set([healthy, spoil(healthy)])) excesses.push(...(await listExcesses(url.href, text)));
  expect(excesses).toEqual([]);
});

const uri = 'file:///quiet/mesh.dsys';
const mesh = `import Raft from "dsys/consensus/raft"

system Mesh {
  node peer[12]
  link ring(peer) with (latency: 20ms)
  faults Two { crash 2 of peer }
  requires stays_connected
  run Raft on peer
}
`;

test('two errors on one name share a menu, and the hover repeats neither', async () => {
  const { diagnostics, menus, hovers, hints, lenses } = await readEditor(client, uri, mesh);
  expect(diagnostics[1]?.message).toBe('Raft stops if peer[0] and peer[5] crash');
  expect(menus[1]?.actions.map(({ title, isPreferred }) => (isPreferred ? `${title} *` : title))).toEqual([
    'Repair Mesh…',
    'Add 2 links *',
    'Add link mesh(peer)',
    'Assume delays up to 150ms, and change election…',
    'Simulate this failure',
    'Accept that Raft can stop',
  ]);
  expect(render(hovers.get('run Raft')!)).toBe('Raft replicates a log on a small group of members. Needs 7 of 12. System view · Details');
  expect([hints, lenses]).toEqual([[], ["doesn't survive Two", 'System view']]);
});

test('the preview of a repair counts the errors that it removes', { timeout: 60_000 }, async () => {
  await client.open(uri, mesh);
  const { preview } = await client.request<RepairResult>('dsys/repair', { uri });
  expect(preview).toMatchObject({ title: 'Add 6 links', effect: 'Removes 2 of 3 errors.', notes: [] });
  expect(preview!.also?.title).toMatch(/^Also assume delays up to .*\. Removes the last\.$/);
  const countErrors = async (change: Change) =>
    (await client.change(uri, apply(mesh, listEdits(change)))).filter(({ severity }) => severity === 1).length;
  expect([await countErrors(preview!.change!), await countErrors(preview!.also!.change)]).toEqual([1, 0]);
});

test('a quick fix gives a scenario its duration', async () => {
  for (const head of ['Calm', 'Calm under Two', 'Calm (seeds: 2)', 'Calm ()']) {
    const text = `system S {\n  node a[3]\n  faults Two { crash 2 of a }\n  scenario ${head} { }\n}\n`;
    const [menu] = (await readEditor(client, `${uri}.dsys`, text)).menus;
    expect(menu?.actions.map(({ title }) => title)).toEqual(["Add 'duration: 30s'"]);
    const after = await diagnose(`${uri}.dsys`, apply(text, editsOf(menu!.actions[0]!, `${uri}.dsys`)!));
    expect(after.filter(({ severity }) => severity === 1)).toEqual([]);
  }
});
