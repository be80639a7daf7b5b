import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BoundedMemo, Memo, WeakMemo, withoutCaches } from '../../src/base/memo.ts';
import { orOutOfWork, Work } from '../../src/base/work.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { deploymentCards } from '../../src/pipeline/cards.ts';
import { checkFile, soundSystems } from '../../src/pipeline/check.ts';
import { summaryOf } from '../../src/pipeline/summary.ts';
import { library } from '../support/library.ts';
import { casesOf, isSoak, someOf } from '../support/tries.ts';

// No cache may change an answer. The reference is a new workspace with every module-level cache switched off.

const folder = new URL('../../examples/', import.meta.url);
const examples = readdirSync(folder).filter((name) => name.endsWith('.dsys'));
/** Without caches, a check of a large example takes seconds. Only the soak takes others than these. */
const smallExamples = ['cart.dsys', 'proof-of-stake.dsys', 'small-write-quorums.dsys'];
const readText = (uri: string) => readFileSync(new URL(uri), 'utf8');
const newWorkspace = () => new Workspace({ readText, library });

/** As JSON, which reads every lazy field before the caches are switched on again. */
function answers(workspace: Workspace, uri: string, text: string, withFullCards: boolean): unknown {
  workspace.setText(uri, text);
  const report = checkFile(workspace, uri);
  return JSON.parse(
    JSON.stringify({
      findings: report.findings,
      systems: report.systems.map(({ cards, caveats, leftOpen, runnable }) => ({ cards, caveats, leftOpen, runnable })),
      summary: summaryOf(report, { scenarios: 'skipped' }),
      fullCards: withFullCards ? soundSystems(workspace.check(uri)).flatMap((code) => [...deploymentCards(code)]) : [],
    }),
  );
}

function expectSameWithoutCaches(workspace: Workspace, uri: string, text: string, withFullCards = false): void {
  const cached = answers(workspace, uri, text, withFullCards);
  expect(cached).toEqual(withoutCaches(() => answers(newWorkspace(), uri, text, withFullCards)));
}

it('switches both kinds of cache off, and on again', () => {
  const [memo, weakMemo, key] = [new Memo<number>(), new WeakMemo<object, number>(), {}];
  const get = (value: number) => [memo.get('key', () => value), weakMemo.get(key, () => value), weakMemo.peek(key)];
  expect([get(1), get(2), withoutCaches(() => get(3)), get(4)]).toEqual([
    [1, 1, 1],
    [1, 1, 1],
    [3, 3, undefined],
    [1, 1, 1],
  ]);
});

it('answers a search from its own work limit, whatever was asked before', () => {
  const memo = new BoundedMemo<{ samples: number }>();
  const samplesWithin = (limit: number) =>
    memo.get('key', new Work(limit), (work) => {
      let samples = 0;
      orOutOfWork(() => {
        for (; samples < 5; samples++) work.spend(10);
      });
      return { samples };
    }).samples;
  expect([samplesWithin(25), samplesWithin(1_000), samplesWithin(25)]).toEqual([2, 5, 2]);
});

/** Replaces one match of a pattern outside the comments. */
const replacing =
  (pattern: RegExp, replacement: (match: string, choice: number) => string) => (text: string, place: number, choice: number) => {
    const matches = [...text.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, (comment) => '#'.repeat(comment.length)).matchAll(pattern)];
    const match = matches[place % matches.length];
    return match ? text.slice(0, match.index) + replacement(match[0], choice) + text.slice(match.index + match[0].length) : text;
  };

const edits = {
  changeCount: replacing(/(?<=\[|crash |outage |byzantine |omission |= )\d\b/g, (_, choice) => `${1 + (choice % 5)}`),
  changeQuantity: replacing(/\b\d+(?=us|ms|s\b|\/s|Mbps)/g, (number, choice) => `${Math.ceil(Number(number) * 2 ** ((choice % 7) - 3))}`),
  changeOperator: replacing(/ (>|>=|<|<=|==|!=) /g, (_, choice) => [' > ', ' >= ', ' == ', ' != '][choice % 4] as string),
  moveText: replacing(/^/gm, (_, choice) => ['  ', '\n', '// A note.\n'][choice % 3] as string),
  deleteLine: replacing(/^ +\w[^{}\n]*\n/gm, () => ''),
  repeatLine: replacing(/^ +(send|broadcast|link|crash) [^{}\n]*\n/gm, (line) => line + line),
};

const steps = fc.array(
  fc.record({
    edit: fc.constantFrom(...(Object.keys(edits) as (keyof typeof edits)[])),
    place: fc.noBias(fc.nat()),
    choice: fc.noBias(fc.nat()),
    isUndone: fc.boolean(),
  }),
  { minLength: 4, maxLength: 4 },
);

it.each(isSoak ? someOf(examples) : smallExamples)(
  '%s has the same findings, cards and summary without caches, also after edits',
  async (name) => {
    const uri = new URL(name, folder).href;
    const workspace = newWorkspace();
    expectSameWithoutCaches(workspace, uri, readText(uri));
    const property = fc.property(steps, (sequence) => {
      let text = readText(uri);
      for (const { edit, place, choice, isUndone } of sequence) {
        const edited = edits[edit](text, place, choice);
        expectSameWithoutCaches(workspace, uri, edited);
        if (!isUndone) text = edited;
      }
    });
    // Shrinking would run on other cache contents, so it could not reproduce the failure.
    await fc.assert(property, { ...casesOf(smallExamples.includes(name) ? 10 : 1, 1), endOnFailure: true });
    // Without caches, these cards can take seconds. Stellar's timing section needs a bound that only its capacity section has the work for.
    if (isSoak && name !== 'stellar.dsys') expectSameWithoutCaches(workspace, uri, readText(uri), true);
  },
);

/** A small system whose numbers are the inputs of cached results: flows, load, latencies, quorums and availability. */
const service = `const copies = 2
protocol Store(patience: Duration, least: Int) {
  quorum Q = atleast(least, members)
  requires liveness available(Q)
  requires safety intersect(Q, Q)
  message Write(values: List<Int>)
  message Ack()
  operation Put(): Int
  timer retry
  var waiting: Call? = none
  var acks: Set<Node> = {}
  on op: Put { waiting = op  acks = {self}  for i in 1..copies { broadcast Write([i]) }  set retry after patience }
  on timeout retry { broadcast Write([]) }
  on m: Write { if m.values.size < 3 { reply Ack() } }
  on m: Ack from p { acks += p  if waiting != none and Q.met(acks) { reply 0 to waiting  waiting = none  cancel retry } }
}
system Shop {
  node server[3] (cpu: 2ms, availability: 96%)
  node user
  link server -- server with (latency: normal(20ms, 2ms), bandwidth: 4Mbps)
  link user -- server with (latency: 6ms)
  timing partially_synchronous(delay: 30ms, gst: 0s)
  faults F { crash 1 of server }
  run Store(patience: 60ms, least: 2) on server
  workload w on user { call Put() to server[0] with (rate: 90/s, timeout: 70ms) }
}
`;

it('has the same answers without caches after a change of any one number', () => {
  const uri = 'file:///caches/service.dsys';
  const workspace = newWorkspace();
  expectSameWithoutCaches(workspace, uri, service, true);
  expect(soundSystems(workspace.check(uri))).toHaveLength(1);
  for (const { 0: number, index } of someOf([...service.matchAll(/[1-9]\d*/g)], 8)) {
    const other = number === '1' ? 2 : Math.floor(Number(number) / 2);
    expectSameWithoutCaches(workspace, uri, service.slice(0, index) + other + service.slice(index + number.length), true);
  }
});
