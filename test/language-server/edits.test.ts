import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Diagnostic } from 'vscode-languageserver-protocol';
import { updatingSource } from '../../src/output/editor-api/messages.ts';
import { LspClient } from '../support/lsp-client.ts';
import { casesOf, seedFrom } from '../support/tries.ts';

/* A server remembers what it can across edits. It must say what one says that has just started, and has seen no other text. */

const text = `const spare = 1
system Shop {
  zone a  zone b
  node replica[3] in [a, b] (cpu: 100us)
  node keeper[5] in [a, b] (cpu: 50us)
  node client
  link replica -- replica with (latency: 20ms, bandwidth: 1Gbps)
  link keeper -- keeper with (latency: 15ms)
  link client -- replica with (latency: 5ms)
  link client -- keeper with (latency: 6ms)
  timing partially_synchronous(delay: 150ms, gst: 0s)
  faults Zone { outage 1 of [a, b] }
  faults Slow { crash 1 of keeper  slow 1 of replica }
  run Raft(heartbeat: 100ms, election: 1000ms..2000ms) on replica
  run Serve on keeper
  workload writers on client {
    call Submit(command: unique) to any(replica) with (rate: 40/s, timeout: 2s)
    call Ask() to any(keeper) with (rate: 50/s)
  }
}
protocol Serve {
  quorum Q = atleast(3, members)
  requires liveness available(Q)
  requires liveness quorum_latency(Q) <= 10ms
  requires liveness utilisation < 0.001
  var count = 0
  var unused = 0
  message Note(value: Int)
  operation Ask: Int
  on m: Note { count += m.value }
  on op: Ask { broadcast Note(count) reply 1 to op }
}
${readFileSync(new URL('../../library/consensus/raft.dsys', import.meta.url), 'utf8')}`;

/** What can be replaced, by one of some others. */
const choices: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^/, ['\n', '// a line\n', '/* note */ ']],
  [/(?<=spare =).*/, ['', ' 22', ' 3']],
  [/(?<=replica\[)\d(?=\] in)/, ['3', '4', '5']],
  [/(?<=keeper -- keeper with \(latency: )\d+/, ['3', '15', '120']],
  [/(?<=client -- keeper with \(latency: )\d+/, ['1', '60']],
  [/(?<=bandwidth: )\w+/, ['1Gbps', '20kbps']],
  [/(?<=keeper\[5\] in \[a, b\] \(cpu: )\w+/, ['50us', '9ms', '30ms']],
  [/(?<=crash )\d/, ['1', '2', '3']],
  [/(?<=atleast\()\d(?=, members\)\n {2}requires liveness available\(Q\))/, ['2', '3', '4']],
  [/(?<=on op: Ask \{).*(?= reply)/, ['', ' broadcast Note(7)', ' broadcast Note(1) broadcast Note(unused)']],
  [/(?<=let known = m.previous \+ m.entries.size).*/, ['', ' + 1 - 1', ' + 0']],
];
const edit = fc.record({ choice: fc.nat(choices.length - 1), value: fc.nat(5) });

function edited(before: string, { choice, value }: { readonly choice: number; readonly value: number }): string {
  const [pattern, values] = choices[choice] as (typeof choices)[number];
  return before.replace(pattern, values[value % values.length] as string);
}

let client: LspClient;
beforeAll(async () => {
  client = await LspClient.start();
});
afterAll(() => client.stop());

it('says after any edits what a new server says', async () => {
  const uri = 'file:///edits/random.dsys';
  let said = await client.open(uri, text);
  let now = text;
  // Only first answers compare: a text that is sent again may have got its quick fixes in the background.
  const changeTo = async (next: string) => {
    if (next !== now) said = await client.change(uri, next);
    now = next;
  };
  for (const edits of await fc.sample(fc.array(edit, { minLength: 6, maxLength: 8 }), { ...casesOf(20, 2), seed: seedFrom(1) })) {
    for (const each of edits) await changeTo(edited(now, each));
    await changeTo(now.replace(/spare =\n/, 'spare = 1\n'));
    const fresh = await LspClient.start();
    const fromScratch = await fresh.open(uri, now);
    await fresh.stop();
    expect(fromScratch.length).toBeGreaterThan(2);
    expect(said, now).toEqual(fromScratch);
  }
});

it('keeps earlier findings in their places while it checks, and says that they may change', async () => {
  const uri = 'file:///edits/pending.dsys';
  const pending: Diagnostic[][] = [];
  // Nothing is known of a protocol with another name, so there is something to compute.
  const own = text.replaceAll('Raft', 'Log');
  // The second answer has the quick fixes, and stays.
  let answers = 0;
  const [first, before] = await Promise.all([client.open(uri, own), client.next(uri, () => ++answers === 2)]);
  client.onPending = (diagnostics) => pending.push(diagnostics);
  const slower = own.replace('replica[3] in [a, b]', 'replica[3] in [b, a]');
  const after = await client.change(uri, `\n${slower}`);
  const placed = (diagnostics: readonly Diagnostic[], lines = 0) =>
    diagnostics.map(({ code, range, message }) => [code, range.start.line + lines, range.start.character, range.end.character, message]);
  expect(placed(pending[0] ?? [])).toEqual(placed(before, 1));
  expect(pending[0]?.map(({ source }) => source)).toEqual(before.map(() => updatingSource));
  expect(after.map(({ source }) => source)).toEqual(before.map(() => 'dsys'));
  expect(placed(after)).not.toEqual(placed(first, 1));

  // What only moves the text is answered in one step.
  pending.length = 0;
  expect(placed(await client.change(uri, `\n\n${slower}`))).toEqual(placed(after, 1));
  expect(pending).toEqual([]);
});

it('tells other editors only what is complete', async () => {
  const uri = 'file:///edits/other.dsys';
  const other = await LspClient.start(undefined, {});
  const pending: Diagnostic[][] = [];
  other.onPending = (diagnostics) => pending.push(diagnostics);
  await other.open(uri, text);
  await other.change(uri, text.replace('latency: 15ms', 'latency: 17ms'));
  await other.stop();
  expect(pending).toEqual([]);
});
