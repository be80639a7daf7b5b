import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { CodeLens, CompletionItem, Hover, Location, WorkspaceEdit } from 'vscode-languageserver-protocol';
import { codeAction, LspClient } from '../support/lsp-client.ts';

/* An editor without our extension: it has files and messages, and nothing of VS Code's. */

const uri = 'file:///other-editors/bank.dsys';
const text = `import Raft from "dsys/consensus/raft"
system Bank {
  zone eu  zone us
  node replica[3] in [eu, us, eu]
  timing partially_synchronous(delay: 10ms, gst: 0s)
  faults One { crash 1 of replica }
  run Raft on replica
  scenario Quiet (duration: 3s, seeds: 2) { expect count(Elected) >= 1 }
  scenario Loud (duration: 3s, seeds: 2) { expect count(Elected) >= 1000 }
}
`;
const at = (word: string, within = text) => {
  const before = within.slice(0, within.indexOf(word) + 1).split('\n');
  return { line: before.length - 1, character: before.at(-1)?.length ?? 0 };
};

let client: LspClient;
beforeAll(async () => {
  client = await LspClient.start(undefined, { textDocument: { codeAction } });
  expect(await client.open(uri, text)).toEqual([]);
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
});

describe('the library', () => {
  test('is files: the definition opens, and everything works in there too', async () => {
    const definition = await client.request<Location>('textDocument/definition', { textDocument: { uri }, position: at('Raft on') });
    expect(definition.uri).toMatch(/^file:.*\/library\/consensus\/raft\.dsys$/);
    const raft = readFileSync(fileURLToPath(definition.uri), 'utf8');
    expect(raft.split('\n')[definition.range.start.line]).toMatch(/^protocol Raft\b/);

    const found = await client.open(definition.uri, raft);
    expect(found.filter(({ severity }) => severity === 1)).toEqual([]);
    const place = { textDocument: { uri: definition.uri }, position: at('Raft(', raft) };
    expect(JSON.stringify(await client.request<Hover>('textDocument/hover', place))).toContain('protocol Raft');
    const references = await client.request<Location[]>('textDocument/references', { ...place, context: { includeDeclaration: true } });
    expect(references.map((reference) => reference.uri)).toEqual(expect.arrayContaining([uri, definition.uri]));
    // It is the same for everybody.
    await expect(client.request<WorkspaceEdit>('textDocument/rename', { ...place, newName: 'Mine' })).rejects.toThrow();
  });
});

test('without the panel, a hover has the reason and the fix, and an edit with a price needs no preview', async () => {
  const textDocument = { uri: 'file:///other-editors/broken.dsys' };
  const source = 'import Raft from "dsys/consensus/raft"\nsystem S {\n  node a[3]\n  run Raft on a\n}';
  const [error] = await client.open(textDocument.uri, source);
  expect(error?.message).toBe('Raft can stop, even without faults');
  const hover = await client.request('textDocument/hover', { textDocument, position: error?.range.start });
  expect(JSON.stringify(hover)).toMatch(/limit on message delay.*Fix:.*Assume.*Raft replicates a log/);
  const actions = await client.request('textDocument/codeAction', { textDocument, range: error?.range, context: { diagnostics: [] } });
  expect(actions).toMatchObject([
    { title: expect.stringMatching(/^Assume delays up to \w+$/), edit: {} },
    { title: 'Accept that Raft can stop', edit: {} },
  ]);
});

test('an editor that takes only commands as code actions gets no literals', async () => {
  const plain = await LspClient.start(undefined, {});
  const [error] = await plain.open(uri, 'import Raft from "dsys/consensus/raft"\nsystem S {\n  node a[3]\n  run Raft on a\n}');
  const params = { textDocument: { uri }, range: error?.range, context: { diagnostics: [] } };
  const actions = await plain.request<{ command?: unknown }[]>('textDocument/codeAction', params);
  expect(actions.filter(({ command }) => typeof command !== 'string')).toEqual([]);
  expect(await plain.stop()).toBe(0);
});

describe('code lenses', () => {
  const lenses = () => client.request<CodeLens[]>('textDocument/codeLens', { textDocument: { uri } });
  const click = async (title: string) => {
    const lens = (await lenses()).find(({ command }) => command?.title.startsWith(title));
    const before = client.messages.length;
    await client.request('workspace/executeCommand', { command: lens?.command?.command, arguments: lens?.command?.arguments });
    return client.messages.slice(before);
  };

  test('have no icons, and the server executes every command of theirs', async () => {
    const titles = (await lenses()).map(({ command }) => command?.title);
    expect(titles).toEqual(['survives One', 'System view', 'Simulate', 'Simulate']);
    expect(await click('survives')).toEqual([
      {
        type: 3,
        message: expect.stringMatching(/^no problems in Bank\n`Bank` survives 1 crash\. Failover takes up to \d+ms .*\.\nAssumed: .*$/),
      },
    ]);
    expect(await click('System view')).toEqual([{ type: 3, message: 'Bank\neu: `replica[0]` and `replica[2]`\nus: `replica[1]`' }]);
    expect(await click('Simulate')).toEqual([{ type: 3, message: 'Quiet passed with 2 seeds' }]);
    expect((await lenses()).map(({ command }) => command?.title)).toContain('passed (2 seeds)');
  });

  test('tell why a scenario failed', async () => {
    const [, , , , loud] = await lenses();
    const before = client.messages.length;
    await client.request('workspace/executeCommand', { command: loud?.command?.command, arguments: loud?.command?.arguments });
    const [told] = client.messages.slice(before);
    expect(told?.type).toBe(1);
    expect(told?.message).toMatch(/^Loud failed, for example with seed \d+\ncount\(Elected\) >= 1000: /);
  });
});

describe('completion', () => {
  const itemsAfter = async (typed: string) => {
    const file = 'file:///other-editors/typed.dsys';
    const whole = text.replace('{ expect', `{\n${typed}\n expect`);
    await client.open(file, whole);
    const line = whole.split('\n').indexOf(typed);
    return client.request<CompletionItem[]>('textDocument/completion', {
      textDocument: { uri: file },
      position: { line, character: typed.length },
    });
  };

  test('inserts plain words, and asks for nothing that only VS Code has', async () => {
    const items = [...(await itemsAfter('at 1s ')), ...(await itemsAfter('at 1s omission(replica, '))];
    expect(items.find(({ label }) => label === 'crash')?.insertText).toBe('crash');
    expect(items.find(({ label }) => label === 'side')?.insertText).toBe('side: ');
    expect(items.filter(({ insertTextFormat, command }) => insertTextFormat !== undefined || command !== undefined)).toEqual([]);
    expect(items.filter(({ insertText }) => insertText?.includes('$'))).toEqual([]);
  });
});
