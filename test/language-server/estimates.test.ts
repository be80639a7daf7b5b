import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import type { InlayHint } from 'vscode-languageserver-protocol';
import { LspClient } from '../support/lsp-client.ts';
import { readSection } from '../support/manual.ts';

test('the estimate stands after its `expect` line, and moves with it', async () => {
  const client = await LspClient.start();
  onTestFinished(async () => void (await client.stop()));
  const uri = 'file:///estimates/beacon.dsys';
  const text = readFileSync(new URL('../../examples/block-gossip.dsys', import.meta.url), 'utf8');
  await client.open(uri, `\n\n${text}`);
  await client.change(uri, text);
  const lines = text.split('\n');
  const line = lines.findIndex((each) => each.includes('expect max'));
  const range = { start: { line, character: 0 }, end: { line: lines.length, character: 0 } };
  expect(await client.request<InlayHint[]>('textDocument/inlayHint', { textDocument: { uri }, range })).toMatchObject([
    {
      position: { line, character: lines[line]!.length },
      label: expect.stringMatching(/^≈ 1\.\ds$/),
      tooltip: { value: expect.stringMatching(/holds.*`home` needs uplinks of about \dMbps/) },
    },
  ]);
});

test('the guide quotes the hint for 10,000 nodes, whose uplink comes from the background', async () => {
  const client = await LspClient.start(undefined, undefined, true);
  onTestFinished(async () => void (await client.stop()));
  const uri = 'file:///estimates/guide.dsys';
  const page = readSection('guides/networks', 'Spread a block');
  await client.open(uri, /```dsys\n(.*?)```/s.exec(page)![1]!.replace('[80]', '[8000]').replace('[20]', '[2000]'));
  const range = { start: { line: 0, character: 0 }, end: { line: 20, character: 0 } };
  const labels = async () =>
    (await client.request<InlayHint[]>('textDocument/inlayHint', { textDocument: { uri }, range })).map(
      ({ label, tooltip }) => `${label} ${/uplinks of about \w+/.exec(JSON.stringify(tooltip))}`,
    );
  await expect
    .poll(labels, { interval: 250, timeout: 60_000 })
    .toContain(`${/```text\n(.*)/.exec(page)![1]} ${/uplinks of about \w+/.exec(page)}`);
});
