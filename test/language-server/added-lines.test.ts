import { afterAll, beforeAll, expect, test } from 'vitest';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { offerFaults, type Target } from '../../src/apps/panel/stage/fault-lines.ts';
import { Film } from '../../src/apps/panel/stage/film.ts';
import { type AddLinesResult, requests } from '../../src/output/editor-api/messages.ts';
import type { RunView } from '../../src/output/editor-api/view-model.ts';
import { LspClient } from '../support/lsp-client.ts';

const uri = 'file:///added/ring.dsys';
const text = `protocol Beat {
  message Ping(count: Int)
  timer tick
  on start { set tick after 100ms }
  on timeout tick { send Ping(1) to neighbors  set tick after 100ms }
  on m: Ping { }
}
system Ring {
  zone east, west
  node a[2] in east
  node b in west
  domain acme = a
  link ring(nodes) with (latency: 10ms)
  run Beat on nodes
  scenario Trouble (duration: 2s, seeds: 1) {
    at 200ms crash(b)
    at 200ms cut(a[0], a[1]) // the last line
  }
  scenario Empty (duration: 2s, seeds: 1) {}
}
`;

let client: LspClient;
beforeAll(async () => {
  client = await LspClient.start(undefined, undefined, true);
  await client.open(uri, text);
});
afterAll(() => client.stop());

const run = (scenario: string, lines: string[] = []) => client.request<RunView>(requests.run, { uri, scenario, seed: 1, lines });

test('each line that the stage offers runs, and changes the faults from just after that time', async () => {
  await client.change(uri, text);
  const before = await run('Trouble');
  const { faults } = new Film({ ...before, scene: before.scene! }).momentAt(1000.5);
  const targets: Target[] = [
    { kind: 'zone', zone: 0 },
    { kind: 'domain', name: 'acme' },
    ...[[0, 1, 2], [1], [2]].map((nodes): Target => ({ kind: 'box', box: { ...before.playback!.diagram.boxes[0]!, nodes } })),
    { kind: 'node', node: 0 },
    { kind: 'node', node: 2 },
    { kind: 'link', from: 0, to: 1 },
    { kind: 'link', from: 0, to: 2 },
  ];
  const offers = targets.flatMap((target) => offerFaults(target, 1000.5, before.topology, faults));
  expect(new Set(offers.map(({ line }) => /\w+(?=\()/.exec(line)?.[0]))).toEqual(
    new Set(['outage', 'isolate', 'crash', 'slow', 'byzantine', 'recover', 'heal', 'cut']),
  );
  for (const { line } of offers) {
    const { bands } = await run('Trouble', [line]);
    expect(
      bands.flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
      line,
    ).toContain(1001);
  }
  expect((await run('Trouble')).digest).toBe(before.digest);
});

test.each([
  ['Trouble', '\n'],
  ['Trouble', '\r\n'],
  ['Empty', '\n'],
])('lines that are saved in %s with %j give the run that was shown', async (scenario, newline) => {
  const original = text.replaceAll('\n', newline);
  await client.change(uri, original);
  const lines = ['at 1s crash(a[0])', 'at 1.5s recover(a[0])'];
  const shown = await run(scenario, lines);
  const { span, text: newText } = await client.request<AddLinesResult>(requests.addLines, { uri, scenario, lines });
  const range = { start: { line: span.line, character: span.character }, end: { line: span.endLine, character: span.endCharacter } };
  const saved = TextDocument.applyEdits(TextDocument.create(uri, 'dsys', 0, original), [{ range, newText }]);
  expect(saved).toContain(['', '    at 1s crash(a[0])', '    at 1.5s recover(a[0])', '  }'].join(newline));
  await client.change(uri, saved);
  expect((await run(scenario)).digest).toBe(shown.digest);
});

test('a scenario that is gone is refused', async () => {
  await expect(client.request(requests.addLines, { uri, scenario: 'Gone', lines: ['at 1s heal()'] })).rejects.toThrow('no scenario Gone');
});
