import { afterEach, describe, expect, test, vi } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import type { Instance } from '../../../src/compiler/program.ts';
import type { StepCache } from '../../../src/tools/explorer/nodes/step-cache.ts';
import { replayOf } from '../../../src/tools/explorer/output/replay.ts';
import { Properties } from '../../../src/tools/explorer/properties/properties.ts';
import { PersistentSets } from '../../../src/tools/explorer/reductions/persistent-sets.ts';
import { arePropertiesSymmetric } from '../../../src/tools/explorer/reductions/symmetric-properties.ts';
import { Symmetry } from '../../../src/tools/explorer/reductions/symmetry.ts';
import { BreadthFirstSearch } from '../../../src/tools/explorer/search/bfs.ts';
import { numbersOf } from '../../support/tries.ts';
import { exploredText, outcomeOf } from './kit.ts';
import { ringElection, twoPhaseCommit } from './known-models.ts';
import { randomBookkeeping, randomCrowd, randomRelay } from './reducible-systems.ts';

/* Persistent sets, large symmetry groups and unread data, each compared with a search that uses none of them. */

afterEach(() => vi.restoreAllMocks());

/** The values of the variables that properties read. */
function viewText(cache: StepCache, state: number): string {
  const table: (Instance | undefined)[][] = [[]];
  cache.nodeStates.loadInto(state, table);
  const program = cache.programs[0]!;
  const instance = table[0]![cache.nodeStates.nodeOf(state)]!;
  const values = program.state.map(
    ({ type }, at) => cache.nodeStates.isReadByProperty(0, at) && program.canonical(instance.read(at), type),
  );
  return `${values} ${cache.nodeStates.isUp(state)}`;
}

/** A search, with all that its last pass showed to the properties, and the reductions that took effect in that pass. */
function searched(text: string, maxUnreducedStates: number) {
  const shown = new Set<string>();
  const texts: string[] = [];
  const effects = { usesPersistentSets: false, postponed: 0, interchangeable: 0 };
  const { run } = BreadthFirstSearch.prototype;
  const { checkNodes, checkHistory } = Properties.prototype;
  const { checkOrbit } = Symmetry.prototype;
  const { select } = PersistentSets.prototype;
  let lastCache: StepCache;
  const show = (states: ArrayLike<number>) =>
    shown.add(lastCache.nodes.map((_, at) => (texts[states[at]!] ??= viewText(lastCache, states[at]!))).join(' '));
  // Plain replacements, because a spy would record millions of calls.
  BreadthFirstSearch.prototype.run = function () {
    shown.clear();
    Object.assign(effects, { usesPersistentSets: false, postponed: 0, interchangeable: 0 });
    return run.call(this);
  };
  Properties.prototype.checkNodes = function (cache, states, ...rest) {
    lastCache = cache;
    show(states);
    return checkNodes.call(this, cache, states, ...rest);
  };
  Properties.prototype.checkHistory = function (histories, id) {
    shown.add(JSON.stringify(histories.histories(id, 0, lastCache.system.specifications[0]!)));
    return checkHistory.call(this, histories, id);
  };
  Symmetry.prototype.checkOrbit = function (states, ...rest) {
    effects.interchangeable = this.blocks[0]!.length;
    for (const image of this.images(states)) show(image);
    return checkOrbit.call(this, states, ...rest);
  };
  PersistentSets.prototype.select = function (...state) {
    const nodes = select.apply(this, state);
    effects.usesPersistentSets = true;
    // They are tested even where they save too little to be used.
    if (nodes) this.reduced = Number.POSITIVE_INFINITY;
    if (nodes) effects.postponed += 1;
    return nodes;
  };
  try {
    return { ...exploredText(text, { maxUnreducedStates }), shown, ...effects };
  } finally {
    Object.assign(BreadthFirstSearch.prototype, { run });
    Object.assign(Properties.prototype, { checkNodes, checkHistory });
    Object.assign(Symmetry.prototype, { checkOrbit });
    Object.assign(PersistentSets.prototype, { select });
  }
}

type Searched = ReturnType<typeof searched>;

function brokenIn({ explored: { found, properties } }: Searched, withLengths: boolean): string[] {
  return found.map(({ property, path }) => `${properties[property]?.text ?? 'an error'} ${withLengths ? path.length : ''}`).sort();
}

function unrepeatedIn({ system, exploration, explored }: Searched): number[] {
  return explored.found.filter((each) => replayOf(system, exploration, explored, each) === null).map(({ property }) => property);
}

/** Null if the plain search is too large. */
function compared(text: string, maxUnreducedStates: number) {
  const plain = searched(text, Number.POSITIVE_INFINITY);
  if (plain.explored.ending === 'states') return null;
  const reduced = searched(text, maxUnreducedStates);
  expect(reduced.explored.ending, text).toBe(plain.explored.ending);
  expect(unrepeatedIn(plain), text).toEqual(expect.arrayContaining(unrepeatedIn(reduced)));
  if (plain.explored.ending === 'all') {
    const { isShortest } = reduced.explored;
    expect(isShortest || reduced.usesPersistentSets, text).toBe(true);
    expect(brokenIn(reduced, isShortest), text).toEqual(brokenIn(plain, isShortest));
    expect(reduced.shown, text).toEqual(plain.shown);
    expect(outcomeOf(reduced.explored).covered, text).toEqual(outcomeOf(plain.explored).covered);
    expect(reduced.explored.states, text).toBeLessThanOrEqual(plain.explored.states);
  } else {
    // The search ends at its first unexpected violation, which must be a shortest one.
    const lengthOf = ({ explored: { found, properties } }: Searched) =>
      found.find(({ property }) => !properties[property]?.shouldBreak)?.path.length;
    expect(lengthOf(reduced), text).toBe(lengthOf(plain));
  }
  return { plain, reduced };
}

describe.for([
  { name: 'persistent sets', generate: randomRelay, seeds: numbersOf(120, 12), isUsed: ({ postponed }: Searched) => postponed > 0 },
  {
    name: 'large symmetry groups',
    generate: randomCrowd,
    seeds: numbersOf(30, 3),
    isUsed: ({ interchangeable }: Searched) => interchangeable > 6,
  },
  {
    name: 'unread data',
    generate: randomBookkeeping,
    seeds: numbersOf(120, 12),
    isUsed: ({ explored: { cache } }: Searched) => cache.messages.kind.some((_, id) => cache.messages.representativeOf(id) !== id),
  },
])('$name', ({ name, generate, seeds, isUsed }) => {
  test('change no verdict, and properties see the same', { timeout: 300_000 }, () => {
    const results = seeds.flatMap((seed) => {
      const random = new Random(seed, name);
      return compared(generate(random), random.nextInt(3) * 20) ?? [];
    });
    const effective = results.filter(({ plain, reduced }) => isUsed(reduced) && reduced.explored.states < plain.explored.states);
    expect(effective.length).toBeGreaterThan(seeds.length / 8);
  });
});

describe('persistent sets', () => {
  test('the ring election needs four states for each node', () => {
    const { explored } = exploredText(ringElection(20), { maxUnreducedStates: 100 });
    expect(explored).toMatchObject({ ending: 'all', states: 81, isShortest: false, found: [{ failure: null }] });
  });

  const brokenRing = (size: number) => ringElection(size).replace('<= 1', '<= 0');

  test('a violation is looked for again, to find a shortest run', () => {
    const [reduced, plain] = [10, Number.POSITIVE_INFINITY].map((maxUnreducedStates) =>
      exploredText(brokenRing(6), { maxUnreducedStates }),
    );
    expect(reduced!.explored.isShortest).toBe(true);
    expect(reduced!.explored.found[0]!.path.length).toBe(plain!.explored.found[0]!.path.length);
  });

  test('if that search is too large, the run is not called shortest', () => {
    const { system, exploration, explored } = exploredText(brokenRing(14), { maxUnreducedStates: 10, maxStates: 1000 });
    expect(explored).toMatchObject({ ending: 'settled', isShortest: false });
    expect(replayOf(system, exploration, explored, explored.found[0]!)).not.toBeNull();
  });

  test('a node that is busy forever hides nothing, and the depth of an unfinished search holds for all runs', () => {
    const text = (limit: number) => `protocol Busy {
  message Spin
  message Step
  var turns = 0
  var steps = 0
  on start { if self == members.first { send Spin to self } else { send Step to self } }
  on m: Spin { turns = turns + 1  send Spin to self }
  on m: Step { steps += 1  send Step to self }
  invariant Few { forall m in members: m.steps < ${limit} }
}
system S {
  node r[2]
  run Busy on r
  explore Q (states: 500) { }
}`;
    expect(exploredText(text(10), { maxUnreducedStates: 5 }).explored).toMatchObject({ ending: 'settled', isShortest: true });
    const { ending, depth } = exploredText(text(100), { maxUnreducedStates: 5 }).explored;
    expect({ ending, depth }).toEqual({ ending: 'states', depth: 30 });
  });
});

describe('large symmetry groups', () => {
  test('two-phase commit with eight participants has as many states as it has orbits', () => {
    // An orbit is a multiset of the participants' phases. They have 4 before the decision, 2 after a commit, and 5 after an abort.
    const orbits = (11 * 10 * 9) / 6 - 1 + 9 + (11 * 10 * 9 * 8) / 24;
    expect(exploredText(twoPhaseCommit(8), { maxUnreducedStates: 100 }).explored).toMatchObject({ ending: 'all', states: orbits });
  });

  test.for([
    ['members.count(m => m.a > 0) <= 1', true],
    ['forall m, o in members: m.log.is_empty or m.log[0] == o.a or o in m.heard', true],
    ['exists m in correct: isSet(m.a) and m.who != m', true],
    ['members.first.a == 0', false],
    ['forall m, o in members: m < o implies m.a <= o.a', false],
    ['forall m in members: m.who != chief', false],
    ['forall m in members: m.heard.is_empty or m.heard.min == m', false],
    ['members.map(m => m.a) != [1, 0, 0]', false],
    ['members.find(m => m.a > 0) == members.find(m => m.a > 1)', false],
    ['forall m in members: isFirst(m) or m.a == 0', false],
    ['exists m in members: m.a == 0 or m.log[0] == 1', false],
  ] as const)('%s is symmetric: %s', ([condition, isSymmetric]) => {
    const { system, explored } = exploredText(`protocol P(chief: Node) {
  var a = 0
  var who: Node? = none
  var heard: Set<Node> = {}
  var log: List<Int> = []
  fun isSet(x: Int): Bool = x > 0
  fun isFirst(p: Node): Bool = p == members.first
  invariant I { ${condition} }
}
system S {
  node r[3]
  run P(chief: r[0]) on r
  explore Q { }
}`);
    expect(arePropertiesSymmetric(system, explored.properties)).toBe(isSymmetric);
  });
});

describe('unread data', () => {
  const counting = (initial: string) => `protocol Counting {
  message Tick
  var ticks = ${initial}
  on start { send Tick to self }
  on m: Tick { ticks += 1  send Tick to self }
}
system S {
  node r
  run Counting on r
  explore Q (states: 500) { }
}`;

  test('a counter that nothing reads leaves the state space finite', () => {
    expect(exploredText(counting('0'), { maxUnreducedStates: 5 }).explored).toMatchObject({ ending: 'all', states: 1 });
  });

  test('a counter that is about to overflow is kept', () => {
    const { found } = exploredText(counting(`${Number.MAX_SAFE_INTEGER - 20}`), { maxUnreducedStates: 5 }).explored;
    expect(found).toMatchObject([{ failure: { kind: 'error' } }]);
  });
});
