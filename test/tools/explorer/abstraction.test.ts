import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import type { Instance } from '../../../src/compiler/program.ts';
import { searchText } from '../../../src/output/report/exploration-text.ts';
import { AbstractSearch } from '../../../src/tools/explorer/abstraction/abstract-search.ts';
import { resultOf } from '../../../src/tools/explorer/output/result.ts';
import { BreadthFirstSearch } from '../../../src/tools/explorer/search/bfs.ts';
import { setUp } from '../../../src/tools/explorer/search/setup.ts';
import type { TransitionSystem } from '../../../src/tools/explorer/transitions/transition-system.ts';
import { numbersOf } from '../../support/tries.ts';
import { exploredText, reportOf } from './kit.ts';
import { randomTalk } from './random-protocol.ts';

/** Collects every combination of node states and remaining timeouts and crashes that a search expands. */
function watch({ cache, budgets, layout }: TransitionSystem, search: object): Set<string> {
  const seen = new Set<string>();
  const texts: string[] = [];
  const program = cache.programs[0]!;
  const textOf = (state: number) => {
    const table: (Instance | undefined)[][] = [[]];
    cache.nodeStates.loadInto(state, table);
    const instance = table[0]![cache.nodeStates.nodeOf(state)];
    return `${program.state.map(({ type }, at) => instance && program.canonical(instance.read(at), type))} ${cache.nodeStates.status[state]}`;
  };
  // Merging unread data would make the two searches incomparable.
  cache.mergeUnread = () => false;
  const { successors } = search as BreadthFirstSearch;
  const { expand } = successors;
  successors.expand = (vector, length) => {
    const nodes = cache.nodes.map((_, at) => (texts[vector[at]!] ??= textOf(vector[at]!)));
    seen.add(`${nodes.join(' | ')} ${vector[layout.budgets]! % budgets.oneDuplicate}`);
    expand.call(successors, vector, length);
  };
  return seen;
}

test.for(numbersOf(300))('the abstraction includes every state of random protocol %i', (seed, { skip }) => {
  const random = new Random(seed, 'abstraction');
  const rarely = () => Number(random.nextInt(4) === 0);
  const text = `${randomTalk(random, random.nextInt(2) > 0)}
    system S {
      node r[${2 + random.nextInt(2)}]
      node c
      faults F { crash ${rarely()} of r with (recovers: ${random.nextInt(2) === 0})  duplicate ${rarely()}%  byzantine ${rarely()} of r }
      run Talk on r
      explore Q under F (timeouts: ${random.nextInt(2)}) {
        call Do(x: 0) from c to r[0]
        ${rarely() ? 'then' : ''} call Do(x: 1) from c to any(r)
        ${rarely() ? 'constraint Small { members.sum(m => m.a) < 3 }' : ''}
        expect violated(One)  expect violated(Two)  expect violated(All)
      }
    }`;
  const { system, exploration, explored } = exploredText(text, { maxStates: 1 });
  const [exactModel, abstractModel] = [0, 1].map(() => setUp(system, explored.cache.programs, exploration));
  const limits = { maxStates: 20_000, maxBytes: 1e9, maxCacheSize: 1e6, maxStatesAfterRefutation: 0, shouldStop: () => false };
  const exact = new BreadthFirstSearch(exactModel!, limits);
  const abstract = new AbstractSearch(abstractModel!, limits);
  const [reached, covered] = [watch(exactModel!, exact), watch(abstractModel!, abstract)];
  const { ending, suspected } = abstract.run();
  skip(ending !== 'all', 'The search stopped at its state limit.');
  exact.run();
  expect(reached.size).toBeGreaterThan(0);
  expect(
    [...reached].filter((state) => !covered.has(state)),
    text,
  ).toEqual([]);
  expect(suspected).toEqual(expect.arrayContaining(exact.violations.found.map(({ property }) => property)));
});

describe('an exploration with `abstraction`', () => {
  /** The rungs take 12 steps. Meanwhile, any of 24 pings and their pongs can be in flight. */
  const ladder = (properties: string, lines = '', options = 'states: 2000') => `protocol Ladder {
      message Climb(rung: Int)
      message Ping(n: Int)
      message Pong(n: Int)
      message Top
      var rung = 0
      var pongs = 0
      on start { if self == members.first { broadcast Climb(1) }  for n in 1..12 { broadcast Ping(n) } }
      on m: Ping { reply Pong(m.n) }
      on m: Pong { if m.n == 1 or rung == 12 { pongs = min(pongs + 1, 2) } }
      on m: Climb { rung = m.rung  if rung < 12 { reply Climb(rung + 1) } else { reply Top } }
      on m: Top { }
      ${properties}
    }
    system S { node r[2]  run Ladder on r  explore E (abstraction: true, ${options}) { ${lines} } }`;
  const below = (top: number) => `invariant Low { forall m in members: m.rung < ${top} }`;
  const resultFor = (text: string) => {
    const { system, exploration, explored } = exploredText(text, { maxUnreducedStates: 20 });
    return resultOf(system, exploration, explored);
  };

  test('proves a model that is too large for the exact search, which suggests it', () => {
    const exact = resultFor(ladder(below(13)).replace('abstraction: true, ', ''));
    expect(exact.stopped).toBe('limit');
    expect(exact.explored?.growth.join()).toContain('add `abstraction: true`');
    const { passed, explored } = resultFor(ladder(below(13)));
    expect([passed, explored?.isProof, explored?.claims]).toEqual([true, true, ['No run breaks Low']]);
    expect(searchText(explored!, undefined)).toMatch(/^\d+ abstract states plus/);
  });

  test('names the handlers that only the abstraction reached', () => {
    expect(resultFor(ladder(below(13))).explored?.notChecked.map(({ text }) => text)).toEqual([
      expect.stringContaining('whether a real run reaches `on Top`'),
    ]);
  });

  test.each([
    ['a deep bug', ladder(below(12)), '`Low` breaks'],
    ['a false alarm', ladder('invariant Once { members.last.pongs < 2 }'), '`Once` breaks'],
    ['a deep assert', ladder(below(13)).replace('Top { }', 'Top { assert rung == 0 }'), 'a handler fails'],
  ])('neither passes nor fails after %s', (_, text, suspicion) => {
    const result = resultFor(text);
    expect(result).toMatchObject({ passed: false, stopped: 'limit', findings: [], explored: { isProof: false } });
    expect(result.explored?.growth[0]).toContain(`couldn't rule out that ${suspicion}`);
  });

  test('confirms a suspicion with a real run', () => {
    const { findings, explored } = resultFor(ladder(below(3)));
    expect(findings.map(({ code }) => code)).toEqual(['DS5002']);
    expect(explored?.found[0]?.steps).toHaveLength(3);
  });

  test.each([
    [1, { passed: true }],
    [3, { passed: true }],
    [12, { passed: false, stopped: 'limit', findings: [] }],
    [13, { passed: false, stopped: 'no', findings: [{ code: 'DS5007' }] }],
  ])('reaches rung %i only with a real run', (rung, expected) => {
    expect(resultFor(ladder(below(13), `expect reachable(exists m in members: m.rung == ${rung})`))).toMatchObject(expected);
  });

  test('names a constraint that only the abstraction reached', () => {
    const { explored } = resultFor(ladder(below(12), 'constraint Short { forall m in members: m.rung < 10 }'));
    expect(explored).toMatchObject({ isProof: false, claims: ['No run within the constraint `Short` breaks Low'] });
  });

  test.each([
    ['', 'liveness: true', '`liveness`'],
    ['instant Top', 'states: 9', '`instant`'],
    ['invariant Few { in_flight(Top).size < 2 }', 'states: 9', '`in_flight`'],
  ])('refuses %s with %s', (lines, options, obstacle) => {
    expect(reportOf(ladder(below(13), lines, options)).findings[0]?.message).toContain(`can't be combined with ${obstacle}`);
  });
});

test('the example of docs/guides/exploring.md is proved with the stated number of states', () => {
  const page = readFileSync(new URL('../../../docs/guides/exploring.md', import.meta.url), 'utf8').split('## Prove a larger model')[1]!;
  const { explored } = reportOf(/```dsys\n([^`]*)/.exec(page)![1]!).results[0]!;
  expect(explored?.isProof).toBe(true);
  expect(searchText(explored!, undefined)).toContain(/[\d,]+ abstract states/.exec(page)![0]);
});

test.each([
  ['', '`loses` in a protocol that calls `sync`'],
  ['uses inner: Inner', 'crashes in a protocol with `uses`'],
])('a refusal names only the crashes that apply: "%s"', (uses, obstacle) => {
  const { findings } = reportOf(`protocol Inner { operation Go()  on op: Go { reply } }
protocol P {
  ${uses}
  durable n = 0
  on start { n = 1  sync }
  invariant Low { forall m in members: m.n < 2 }
}
system S {
  node r[2]
  faults F { crash 1 of r with (recovers: true, loses: unsynced) }
  run Inner on r
  run P on r
  explore Q under F (abstraction: true) { }
}`);
  expect(findings.map(({ message }) => message)).toContainEqual(expect.stringContaining(`combined with ${obstacle}. Remove`));
});
