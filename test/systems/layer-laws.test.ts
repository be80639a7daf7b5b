/* `run A over B`, against a plain search and against the same systems without `over`. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { elaborateRuns } from '../../src/pipeline/promises/elaborate.ts';
import { planRuns } from '../../src/pipeline/promises/plan.ts';
import { check } from '../analysis/engine/commands.ts';
import { judge } from '../support/promises.ts';
import { fileWith, resultsOf } from '../support/replays.ts';
import { casesOf, scaleToSample } from '../support/tries.ts';
import { addLayerParts, addLayers, hasPlainRun } from './draw-layers.ts';
import { textOf } from './print.ts';
import { runnableTextOf } from './runnable.ts';
import { systems } from './systems.ts';

const size = 8;
const all = [...Array(size).keys()];
const node = fc.nat(size - 1);
const lists = fc.array(
  fc.array(fc.integer({ min: 0, max: 9 }), { minLength: size, maxLength: size }).map((rolls) => all.filter((at) => rolls[at]! < 7)),
  { minLength: size, maxLength: size },
);

/** The lower layer changes from `early` to `late` lists after the first broadcast. */
const stacks = fc.record({
  early: lists,
  late: lists,
  middle: fc.option(lists),
  members: fc.subarray(all, { minLength: 2 }),
  relays: fc.option(fc.subarray(all)),
  fault: fc.constantFrom('crash(#)', 'omission(#)', 'byzantine(#, silent)', 'pause(#, for: 1min)', 'isolate(#)'),
  faulty: node,
  cut: fc.tuple(node, node),
  hasRouter: fc.boolean(),
});
type Stack = typeof stacks extends fc.Arbitrary<infer T> ? T : never;

const setOf = (nodes: number[]) => `{${nodes.map((at) => `p[${at}]`).join(', ')}}`;
const listsOf = (each: number[][]) => `[${each.map(setOf).join(', ')}]`;

function writeStack({ early, late, middle, members, relays, fault, faulty, cut, hasRouter }: Stack) {
  return `protocol Fixed(early: List<Set<Node>>, late: List<Set<Node>>) {
  connects kept
  var kept: Set<Node> = {}
  timer change
  on start { kept = early[members.count(m => m < self)]  set change after 3s }
  on timeout change { kept = late[members.count(m => m < self)] }
}
protocol Hello(relays: Set<Node> = {}) {
  carried by ${relays ? 'routers + members + relays' : 'members'}
  message Hi
  timer go every 2s
  event Got()
  on timeout go { broadcast Hi }
  on m: Hi { emit Got }
}
system S {
  node p[${size}]${hasRouter ? ' (forwards: false)  node hub (forwards: true)  link p -- hub' : ''}
  run Fixed(${listsOf(early)}, ${listsOf(late)}) as low on p
  ${middle ? `run Fixed(${listsOf(middle)}, ${listsOf(middle)}) as middle over low on p` : ''}
  run Hello(${setOf(relays ?? [])}) over ${middle ? 'middle' : 'low'} on ${setOf(members)}
  scenario Twice (duration: 5s, seeds: 1) {
    at 2500ms ${fault.replace('#', `p[${faulty}]`)}
    ${hasRouter || cut[0] === cut[1] ? '' : `at 1s cut(p[${cut[0]}], p[${cut[1]}])`}
    expect count(Got) >= 0
  }
}`;
}

function countDeliveries({ middle, members, relays, cut, hasRouter }: Stack, low: number[][], faulty: number) {
  const isListed = (a: number, b: number) => low[a]!.includes(b) && (middle?.[a]?.includes(b) ?? true);
  const isCut = (a: number, b: number) => !hasRouter && cut.includes(a) && cut.includes(b);
  const peersOf = (a: number) => all.filter((b) => a !== b && b !== faulty && isListed(a, b) && isListed(b, a) && !isCut(a, b));
  const reachedFrom = (sender: number) => {
    const found = new Set([sender]);
    for (const a of found) if (a === sender || (relays && [...members, ...relays].includes(a))) for (const b of peersOf(a)) found.add(b);
    return members.filter((member) => member !== sender && found.has(member)).length;
  };
  return members.reduce((sum, sender) => sum + (sender === faulty ? 0 : reachedFrom(sender)), 0);
}

test('a broadcast reaches exactly those whom a plain search of the connections finds', async () => {
  const law = fc.property(stacks, (stack) => {
    const { verdicts } = resultsOf(fileWith(writeStack(stack)).systems[0]!)[0]!;
    const expected = countDeliveries(stack, stack.early, -1) + countDeliveries(stack, stack.late, stack.faulty);
    expect(verdicts[0]?.measured?.[0]?.value, writeStack(stack)).toBe(expected);
  });
  await fc.assert(law, casesOf(scaleToSample(1000)));
});

const protocols = fc.constantFrom(
  ['Raft', 'consensus/raft', 'Submit(command: unique)'],
  ['Tendermint', 'consensus/tendermint', 'Submit(command: unique)'],
  ['Pbft', 'consensus/pbft', 'Submit(command: unique)'],
  ['Flooding', 'broadcast/flooding', 'Publish(payload(1KB))'],
  ['GossipSub', 'broadcast/gossipsub', 'Publish(payload(1KB))'],
);

test('if all list all on a mesh with one latency, `over` changes no count', async () => {
  const law = fc.property(protocols, fc.integer({ min: 4, max: 9 }), fc.integer({ min: 1, max: 20 }), ([name, path, call], count, ms) => {
    const text = `import ${name} from "dsys/${path}"
system S {
  node p[${count}]
  channel p -- p with (latency: ${ms}ms)
  timing partially_synchronous(delay: 50ms, gst: 0s)
  run ${name} as top on p
  workload users on p[0] { call ${call} to p[0] with (rate: 3/s, timeout: 2s) }
  scenario Calm (duration: 4s, seeds: 1) { expect messages >= 0  expect bytes >= 0B  expect throughput(${call.split('(')[0]}) >= 0/s }
}`;
    const measure = (place: 'over' | 'beside') =>
      resultsOf(fileWith(addLayers(text, place)).systems[0]!)[0]!.verdicts.flatMap(({ measured = [] }) =>
        measured.map(({ value }) => value),
      );
    expect(measure('over')).toEqual(measure('beside'));
    expect(measure('over')[0]).toBeGreaterThan(0);
  });
  await fc.assert(law, casesOf(scaleToSample(200), 10));
});

const layered = systems.filter((design) => hasPlainRun(textOf(design)));

test('`over` removes no ✗, and only runs give its ✓', async () => {
  const marks = new Set<string>();
  const law = fc.property(layered, async (design) => {
    const text = runnableTextOf(design);
    const beside = await judge(addLayers(text, 'beside'));
    fc.pre(beside.errors.every(({ code }) => code >= 'DS2100'));
    const over = await judge(addLayers(text, 'over'));
    marks.add(over.mark);
    const listCalculated = ({ errors }: typeof over) =>
      errors.filter(({ code }) => code !== 'DS5040').map(({ code, faultModel, numbers }) => ({ code, faultModel, numbers }));
    expect(listCalculated(over)).toEqual(listCalculated(beside));
    if (beside.mark === 'breaks') expect(over.mark).not.toBe('holds');
    if (over.mark === 'holds') expect(over.requests.length).toBeGreaterThan(0);
  });
  await fc.assert(law, casesOf(scaleToSample(400), 12));
  expect(marks).toContain('breaks');
});

test('a layer in a part gives the same verdict as one in the system', async () => {
  const law = fc.property(layered, async (design) => {
    const text = runnableTextOf(design);
    const [plain, inPart] = [await judge(addLayers(text, 'over')), await judge(addLayerParts(text))];
    fc.pre(plain.errors.every(({ code }) => code >= 'DS2100'));
    // Findings are in the order of the text, and the part comes after the system.
    expect(inPart.errors.map(({ code }) => code).sort()).toEqual(plain.errors.map(({ code }) => code).sort());
    expect(inPart.mark).toBe(plain.mark);
  });
  await fc.assert(law, casesOf(scaleToSample(100), 6));
});

test('the runs for layers are valid, and stay within their fault model', async () => {
  let eclipses = 0;
  const law = fc.property(layered, (design) => {
    const text = addLayers(textOf(design), 'over');
    fc.pre(fileWith(text).findings.every(({ severity }) => severity !== 'error'));
    const { checked, system } = check(text);
    const runs = system.faultModels.flatMap((model) => planRuns(checked.code, system, model));
    const { scenarios } = elaborateRuns({ text, code: checked.code, fileAs: fileWith }, system, runs);
    expect(runs.filter(({ scenario }) => !scenarios.has(scenario.name)).map(({ scenario }) => scenario.lines.join('\n'))).toEqual([]);
    eclipses += runs.filter(({ scenario }) => scenario.lines.join().includes('connections(')).length;
  });
  await fc.assert(law, casesOf(scaleToSample(600)));
  expect(eclipses).toBeGreaterThan(0);
});
