// The time from a keystroke to its diagnostics, over stdio, in a server that is warmed up. Where a check takes long, the first
// diagnostics update only syntax, names and types, so both times are reported.
import { LspClient } from '../test/support/lsp-client.ts';
import { handler, positionOf, type Replaced, typing, values } from './edits.ts';
import { loaded, specificationOf } from './generated.ts';
import { percentile, report } from './report.ts';

const edits = 120;
const warmUp = 30;
const maxMs = { first: 30, complete: 100 } as const;
const uri = 'file:///bench/edit.dsys';

interface Times {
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
  const text = specificationOf(lines, system);
  const times = await timeEdits(text, edit(text));
  for (const what of ['first', 'complete'] as const) {
    report({
      name: `edit to ${what} diagnostics, ${name}, 95th percentile`,
      value: percentile(times[what].slice(warmUp), 0.95),
      unit: 'ms',
      maxValue: maxMs[what],
    });
  }
}

async function timeEdits(text: string, changes: Generator<Replaced>): Promise<Times> {
  const client = await LspClient.start();
  const mistake = (await client.open(uri, text)).find(({ code, severity }) => severity === 1 && `${code}`.startsWith('DS1'));
  if (mistake) throw new Error(`this error would skip the checks: ${mistake.message}`);
  const times: Times = { first: [], complete: [] };
  let now = text;
  for (let count = 0; count < edits + warmUp; count++) {
    const { at, length, text: put } = changes.next().value as Replaced;
    const range = { start: positionOf(now, at), end: positionOf(now, at + length) };
    now = now.slice(0, at) + put + now.slice(at + length);
    const started = performance.now();
    let tookFirst: number | undefined;
    client.onPending = () => {
      tookFirst ??= performance.now() - started;
    };
    await client.replace(uri, range, put);
    const took = performance.now() - started;
    times.first.push(tookFirst ?? took);
    times.complete.push(took);
  }
  await client.stop();
  return times;
}
