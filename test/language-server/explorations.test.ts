import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { CodeAction, CodeLens, CompletionItem, InlayHint } from 'vscode-languageserver-protocol';
import { explorationAttributes } from '../../src/language/model/builtins/attributes.ts';
import type { RunResult, ScenariosResult } from '../../src/output/editor-api/messages.ts';
import { LspClient } from '../support/lsp-client.ts';

/* Explorations in the editor: a lens over each, its result behind its line, the same sentence as on the command line. */

let client: LspClient;
beforeAll(async () => {
  client = await LspClient.start();
});
afterAll(async () => {
  expect(await client.stop()).toBe(0);
});

/** Two nodes add up what a client raises; `calls` times. */
const counting = (calls: number, limit: number) => `protocol Counter {
  message Add(amount: Int)
  var sum = 0
  operation Raise(by: Int)
  on op: Raise { broadcast Add(op.by)  reply }
  on m: Add { sum += m.amount }
  invariant Small { forall m in members: m.sum < ${limit} }
}
system Count {
  node replica[2]
  node client
  run Counter on replica
  explore Raised {
${Array.from({ length: calls }, (_, call) => `    call Raise(by: ${2 ** call}) from client to replica[0]\n`).join('')}  }
}
`;
const exploreLine = 12;

let files = 0;
async function open(text: string): Promise<string> {
  const uri = `file:///explorations/${++files}.dsys`;
  await client.open(uri, text);
  return uri;
}

const labelsOf = async (uri: string): Promise<readonly string[]> => {
  const range = { start: { line: exploreLine, character: 0 }, end: { line: exploreLine, character: 99 } };
  const hints = await client.request<InlayHint[]>('textDocument/inlayHint', { textDocument: { uri }, range });
  return hints.map(({ label }) => String(label));
};

/** What stands behind the exploration once that is known. */
async function resultBehindLine(uri: string): Promise<string | undefined> {
  for (;;) {
    const news = client.nextRefresh();
    const [label] = await labelsOf(uri);
    if (label !== 'trying every run…') return label;
    await news;
  }
}

describe('a small exploration runs while one types', () => {
  test('what is proved, and what breaks after an edit, stand behind its line', async () => {
    const uri = await open(counting(2, 4));
    expect(await resultBehindLine(uri)).toBe('✓ no run breaks Small');
    await client.change(uri, counting(2, 3));
    expect(await resultBehindLine(uri)).toBe('✗ breaks');
  });

  test('the verdict above the system goes by it', async () => {
    const verdictOf = async (uri: string) =>
      (await client.request<CodeLens[]>('textDocument/codeLens', { textDocument: { uri } }))[0]?.command?.title;
    const uri = await open(counting(2, 4));
    await resultBehindLine(uri);
    // The promise of the invariant is open until the generated runs end.
    await expect.poll(() => verdictOf(uri), { timeout: 30_000 }).toBe('$(info) 2 not checked');
    await client.change(uri, counting(2, 3));
    await resultBehindLine(uri);
    expect(await verdictOf(uri)).toBe('$(error) breaks in Raised');
  });

  test('an edit that leaves the system as it was leaves the words', async () => {
    const uri = await open(counting(2, 4));
    await resultBehindLine(uri);
    await client.change(uri, `${counting(2, 4)}\n// Done.`);
    expect(await labelsOf(uri)).toEqual(['✓ no run breaks Small']);
  });

  test('one with too many states says so', async () => {
    const uri = await open(counting(12, 9999));
    expect(await resultBehindLine(uri)).toBe('more than 50,000 states');
  });

  test('the tooltip of the hint says what is proved', async () => {
    const uri = await open(counting(2, 4));
    await resultBehindLine(uri);
    const range = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } };
    const [hint] = await client.request<InlayHint[]>('textDocument/inlayHint', { textDocument: { uri }, range });
    expect(JSON.stringify(hint?.tooltip)).toContain('No run breaks Small. Bounds: the 2 listed calls');
  });
});

describe('Explore', () => {
  const run = (uri: string) => client.request<RunResult>('dsys/run', { uri, system: 'Count', scenario: 'Raised' });

  test('is offered above each exploration, and as something to run', async () => {
    const uri = await open(counting(1, 4));
    const lenses = await client.request<CodeLens[]>('textDocument/codeLens', { textDocument: { uri } });
    const lens = lenses.find(({ command }) => command?.title === '$(play) Explore');
    expect(lens).toMatchObject({
      range: { start: { line: exploreLine } },
      command: { command: 'dsys.run', arguments: [uri, { system: 'Count', scenario: 'Raised' }] },
    });
    const offered = await client.request<ScenariosResult>('dsys/scenarios', { uri });
    expect(offered).toMatchObject([{ scenario: 'Raised', explores: true, startLine: exploreLine }]);
  });

  test('ends with the sentence of the command line', async () => {
    const { passed, explored, digest } = await run(await open(counting(2, 4)));
    expect({ passed, explored, digest }).toMatchObject({
      passed: true,
      explored: { claims: ['No run breaks Small. Bounds: the 2 listed calls'], isOpen: false },
      digest: '',
    });
  });

  test('shows a run that breaks something like any other, and offers it as a scenario', async () => {
    const uri = await open(counting(2, 3));
    const view = await run(uri);
    expect(view.explored?.claims).toEqual(['A run of 4 steps breaks Small']);
    expect(view.cause?.property).toBe('Small');
    expect(view.messages.type.map((type) => view.messageTypes[type])).toContain('Add');
    const [broken] = await client.diagnosticsOf(uri);
    expect(broken).toMatchObject({ code: 'DS5002', range: { start: { line: 6 } } });
    const actions = await client.request<CodeAction[]>('textDocument/codeAction', {
      textDocument: { uri },
      range: broken?.range,
      context: { diagnostics: [] },
    });
    expect(actions.map(({ title }) => title)).toContain("Add this run as scenario 'Raised_Small'");
  });

  test('can be cancelled', async () => {
    const uri = await open(counting(12, 9999));
    const { CancellationTokenSource } = await import('vscode-jsonrpc/node');
    const source = new CancellationTokenSource();
    const asked = client.request('dsys/run', { uri, system: 'Count', scenario: 'Raised' }, source.token);
    setTimeout(() => source.cancel(), 300);
    await expect(asked).rejects.toThrow(/cancel/);
  });
});

describe('completion', () => {
  /** The first suggestions at the cursor `|` in an exploration that is being written. */
  async function offered(marked: string): Promise<readonly string[]> {
    const text = counting(1, 4).replace(/ {2}explore[\s\S]*/, `  ${marked}\n}\n`);
    const uri = await open(text.replace('|', ''));
    const before = text.slice(0, text.indexOf('|')).split('\n');
    const position = { line: before.length - 1, character: before.at(-1)?.length ?? 0 };
    const items = await client.request<CompletionItem[]>('textDocument/completion', { textDocument: { uri }, position });
    const order = ({ sortText, label }: CompletionItem): string => sortText ?? label;
    return items.sort((a, b) => (order(a) < order(b) ? -1 : 1)).map(({ label }) => label);
  }

  test('offers what an exploration can have, and nothing that only scenarios can', async () => {
    expect(await offered('explore Raised (|) { }')).toEqual(Object.keys(explorationAttributes));
    expect(await offered('explore Raised { | }')).toEqual([
      'call',
      'expect',
      'then call',
      'constraint',
      'invariant',
      'instant',
      'timeouts',
      'fairness',
    ]);
    expect(await offered('explore Raised { call | }')).toEqual(['Raise']);
    const expectations = await offered('explore Raised {\n    expect |\n  }');
    expect(expectations.slice(0, 2)).toEqual(['violated', 'linearizable']);
    expect(expectations).not.toContain('success');
  });
});
