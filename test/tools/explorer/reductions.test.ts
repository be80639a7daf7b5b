import { afterEach, describe, expect, test, vi } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import type { Instance } from '../../../src/compiler/program.ts';
import type { ExplorationResult, ExploreOptions } from '../../../src/tools/explorer/explore.ts';
import type { StepCache } from '../../../src/tools/explorer/nodes/step-cache.ts';
import { Properties } from '../../../src/tools/explorer/properties/properties.ts';
import { SleepSets } from '../../../src/tools/explorer/reductions/sleep-sets.ts';
import { Symmetry } from '../../../src/tools/explorer/reductions/symmetry.ts';
import { BreadthFirstSearch } from '../../../src/tools/explorer/search/bfs.ts';
import type { TraceStep } from '../../../src/tools/explorer/transitions/transition-system.ts';
import { numbersOf } from '../../support/tries.ts';
import { exploredText, outcomeOf } from './kit.ts';
import { randomTalk } from './random-protocol.ts';

afterEach(() => vi.restoreAllMocks());

/**
 * What a search comes to, and every combination of nodes' states that its last pass showed to properties. `isAwake`: every message arrives
 * wherever it can.
 */
function searched(text: string, options: ExploreOptions, isAwake = false) {
  const seen = new Set<string>();
  if (isAwake) vi.spyOn(SleepSets.prototype, 'isAsleep').mockReturnValue(false);
  const show = (cache: StepCache, states: ArrayLike<number>) =>
    seen.add(Array.from(cache.nodes, (_, place) => stateText(cache, states[place]!)).join(' '));
  const { run } = BreadthFirstSearch.prototype;
  const { checkNodes } = Properties.prototype;
  const { checkOrbit } = Symmetry.prototype;
  let lastCache: StepCache;
  vi.spyOn(BreadthFirstSearch.prototype, 'run').mockImplementation(function (this: BreadthFirstSearch) {
    seen.clear();
    return run.call(this);
  });
  vi.spyOn(Properties.prototype, 'checkNodes').mockImplementation(function (this: Properties, cache, states, due) {
    lastCache = cache;
    show(cache, states);
    return checkNodes.call(this, cache, states, due);
  });
  vi.spyOn(Symmetry.prototype, 'checkOrbit').mockImplementation(function (this: Symmetry, states, due) {
    const violations = checkOrbit.call(this, states, due);
    for (const image of this.images(states)) show(lastCache, image);
    return violations;
  });
  const { explored } = exploredText(text, options);
  vi.restoreAllMocks();
  const broken = explored.found
    .map(({ property, path, failure }) => `${explored.properties[property]?.text ?? failure?.span.start} after ${path.length}`)
    .sort();
  return { explored, broken, seen };
}

/** By cache and state: most states of nodes come back in many combinations. */
const texts = new WeakMap<StepCache, string[]>();

function stateText(cache: StepCache, state: number): string {
  const known = texts.get(cache) ?? [];
  texts.set(cache, known);
  known[state] ??= writtenState(cache, state);
  return known[state];
}

function writtenState(cache: StepCache, state: number): string {
  const shown: (Instance | undefined)[][] = cache.programs.map(() => []);
  cache.nodeStates.loadInto(state, shown);
  return cache.programs
    .flatMap((program, deployment) =>
      (shown[deployment] ?? []).flatMap(
        (instance) => instance && program.state.map(({ type }, at) => program.canonical(instance.read(at), type)),
      ),
    )
    .concat(String(cache.nodeStates.isUp(state)))
    .join();
}

/** Outcomes are numbered as they are first computed, which a sleeping step delays. So this has their contents instead. */
function contentsOf(explored: ExplorationResult) {
  const { cache } = explored;
  const { outcomes } = cache;
  const contentOf = ({ outcome, leavesCopy }: TraceStep) => ({
    node: cache.nodeOf(outcome),
    action: outcomes.action[outcome],
    draws: outcomes.draws[outcome],
    next: stateText(cache, outcomes.nextOf(outcome)),
    emitted: outcomes.emitted[outcome],
    crash: outcomes.midStepCrashes.get(outcome),
    leavesCopy,
  });
  const { broken, ...rest } = outcomeOf(explored);
  return { ...rest, broken: broken.map((each) => ({ ...each, path: each.path.map(contentOf) })) };
}

describe('what a search leaves out changes neither verdicts nor what properties see', () => {
  test.for(numbersOf(300))('random protocol %i', (seed, { skip }) => {
    const random = new Random(seed, 'reductions');
    const members = 2 + random.nextInt(2);
    const faults = `crash ${random.nextInt(2)} of r with (recovers: ${random.nextInt(2) === 0})  duplicate ${random.nextInt(4) === 0 ? 1 : 0}%  byzantine ${random.nextInt(4) === 0 ? 1 : 0} of r`;
    const calls = [0, 1].map((x) => `call Do(x: ${x}) from c to ${random.nextInt(3) === 0 ? 'r[0]' : 'any(r)'}`);
    const text = `${randomTalk(random, random.nextInt(2) > 0)}
system S {
  node r[${members}]
  node c
  link nodes -- nodes with (latency: 1ms, fifo: ${random.nextInt(4) === 0})
  faults F { ${faults} }
  run Talk on r
  explore Q under F (timeouts: ${random.nextInt(2)}, states: 10000) {
    ${calls.join('\n    ')}
    expect violated(One)
    expect violated(Two)
    expect violated(All)
    expect reachable(members.first.b == ${random.nextInt(3)} and members.last.a == ${random.nextInt(3)})
  }
}`;
    const plain = searched(text, { maxUnreducedStates: Number.POSITIVE_INFINITY });
    skip(plain.explored.ending === 'states', 'The search stopped at its state limit.');
    const maxUnreducedStates = random.nextInt(3) * 100;
    const reduced = searched(text, { maxUnreducedStates: maxUnreducedStates });
    expect(reduced.explored.ending).toBe(plain.explored.ending);
    expect(reduced.broken).toEqual(plain.broken);
    expect(reduced.explored.states).toBeLessThanOrEqual(plain.explored.states);
    if (plain.explored.ending === 'all') expect(reduced.seen).toEqual(plain.seen);
    const isPlain = random.nextInt(2) === 0;
    const awake = searched(text, { maxUnreducedStates: isPlain ? Number.POSITIVE_INFINITY : maxUnreducedStates }, true);
    const asleep = isPlain ? plain : reduced;
    expect(contentsOf(awake.explored)).toEqual(contentsOf(asleep.explored));
    expect([...awake.seen]).toEqual([...asleep.seen]);
  });
});
