// The time from a keystroke to its diagnostics, over stdio, in a server that is warmed up. Where a check takes long, the first
// diagnostics update only syntax, names and types, so both times are reported.
import { join } from 'node:path';
import type { Range } from 'vscode-languageserver';
import { LspClient } from '../test/support/lsp-client.ts';
import { handler, positionOf, type Replaced, typing, values } from './edits.ts';
import { loaded, specificationOf } from './generated.ts';
import { percentile, report } from './report.ts';

const edits = 120;
const warmUp = 30;
const maxMs = { first: 30, complete: 100 } as const;
const uri = 'file:///bench/edit.dsys';
/** A built copy of release 0.6, whose server then gets the same edits in turns. */
const released = process.env.DSYS_BENCH_RELEASE_06;

interface Editor {
  readonly client: LspClient;
  readonly first: number[];
  readonly complete: number[];
}

for (const { name, lines, system, edit } of [
  { name: '150 lines', lines: 150, system: undefined, edit: typing },
  { name: '1000 lines', lines: 1000, system: undefined, edit: typing },
  { name: '1000 lines with every kind of check', lines: 1000, system: loaded, edit: typing },
  { name: '1000 lines, values of the system that has every kind of check', lines: 1000, system: loaded, edit: values },
  { name: '1000 lines, handlers that this system runs', lines: 1000, system: loaded, edit: handler },
]) {
  const text = specificationOf(lines, system, released);
  const now = await openEditor(text);
  const before = released ? await openEditor(text, join(released, 'dist/server/server.cjs')) : undefined;
  const editors = before ? [now, before] : [now];
  let edited = text;
  const changes = edit(text);
  for (let count = 0; count < edits + warmUp; count++) {
    const { at, length, text: put } = changes.next().value as Replaced;
    const range = { start: positionOf(edited, at), end: positionOf(edited, at + length) };
    edited = edited.slice(0, at) + put + edited.slice(at + length);
    for (const editor of editors) await timeEdit(editor, range, put);
  }
  for (const { client } of editors) await client.stop();
  for (const what of ['first', 'complete'] as const) {
    const measure = (editor: Editor): number => percentile(editor[what].slice(warmUp), 0.95);
    const reference = before && { name: 'release 0.6', value: measure(before) };
    report({
      name: `edit to ${what} diagnostics, ${name}, 95th percentile`,
      value: measure(now),
      unit: 'ms',
      reference,
      maxValue: maxMs[what],
    });
  }
}

async function openEditor(text: string, script?: string): Promise<Editor> {
  const client = await LspClient.start(undefined, undefined, false, script);
  const mistake = (await client.open(uri, text)).find(({ code, severity }) => severity === 1 && `${code}`.startsWith('DS1'));
  if (mistake) throw new Error(`this error would skip the checks: ${mistake.message}`);
  return { client, first: [], complete: [] };
}

async function timeEdit({ client, first, complete }: Editor, range: Range, text: string): Promise<void> {
  const started = performance.now();
  let tookFirst: number | undefined;
  client.onPending = () => {
    tookFirst ??= performance.now() - started;
  };
  await client.replace(uri, range, text);
  const took = performance.now() - started;
  first.push(tookFirst ?? took);
  complete.push(took);
}
