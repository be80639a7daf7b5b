import { describe, expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { isSoak, numbersOf } from '../../support/tries.ts';
import { exploredText } from './kit.ts';
import { plainFaults } from './plain-faults.ts';
import { randomTalk } from './random-protocol.ts';

const ms = 1_000_000;
/** What has more isn't compared. */
const maxStates = isSoak ? 300_000 : 30_000;

/** A small system with random faults, explored and searched plainly; `plain` is null where it isn't small after all. */
function both(seed: number, mode: 'in time' | 'to the end' | 'at all') {
  const hasClock = mode === 'in time';
  const random = new Random(seed, hasClock ? 'faults in time' : 'faults to the end');
  const fifo = random.nextInt(2) === 0;
  const coin = (): boolean => random.nextInt(2) === 0;
  const recovers = coin();
  const crashes = random.nextInt(3) === 0 ? 1 : 0;
  const hasOutage = random.nextInt(3) === 0;
  const partitions = coin() ? 1 : 0;
  const heals = coin() ? 2 * ms : null;
  const omits = random.nextInt(3) === 0;
  const members = hasClock && random.nextInt(4) > 0 ? 2 : 2 + random.nextInt(2);
  const faults = [
    ...(crashes > 0 ? [`crash 1 of r with (recovers: ${recovers})`] : []),
    ...(hasOutage ? [`outage 1 of [east] with (recovers: ${recovers})`] : []),
    ...(partitions > 0 ? [`partition${heals === null ? '' : ' with (for: 2ms)'}`] : []),
    ...(omits ? ['omission 1 of [r[0]]'] : []),
  ];
  const protocol = randomTalk(random, coin())
    .replace('on start { set late after 1ms }', hasClock ? 'on start { set late after 1ms }' : 'on start { b = 1 }')
    .replace(
      '  invariant One',
      `  on recover { b = ${random.nextInt(3)} }\n  always Later after 2ms { exists m in correct: m.b != 1 }\n  invariant One`,
    );
  const met = ['m.a != 0', `m.b == ${random.nextInt(3)}`, 'm.heard.size > 0', 'm.who != none'].filter(() => coin());
  const goal = `eventually Goal { ${coin() ? 'exists' : 'forall'} m in correct: ${['m.a == 1', ...met].join(' or ')} }\n  `;
  const names = ['One', 'Two', ...{ 'in time': ['Later'], 'to the end': ['Goal', 'Some', 'Told'], 'at all': [] }[mode]];
  const attributes = { 'in time': 'duration: 4ms, step: 2ms, ', 'to the end': 'liveness: true, ', 'at all': '' }[mode];
  const text = `${protocol.replace('invariant One', `${goal}invariant One`)}
system S {
  zone east
  zone west
  node r[${members}] in [west, ${members === 2 ? '' : 'east, '}east]
  node c in [west]
  timing ${hasClock ? 'synchronous(delay: 1ms)' : 'asynchronous'}
  link nodes -- nodes with (latency: uniform(0ms, 1ms), fifo: ${fifo})
  faults F { ${faults.join('  ')} }
  run Talk on r
  explore Q under F (${attributes}states: ${maxStates}) {
    call Do(x: ${random.nextInt(3)}) from c
    ${names.map((name) => `expect violated(${name})`).join('\n    ')}
  }
}`;
  const { system, explored } = exploredText(text, { maxUnreducedStates: coin() ? 100 : Number.POSITIVE_INFINITY });
  const { cache, calls, properties, found, ending, undecided } = explored;
  const zone = system.zones.find(({ name }) => name === 'east')?.nodes.filter((node) => cache.nodes.includes(node)) ?? [];
  const options = {
    members: cache.nodes,
    calls: calls.map(({ handle }) => handle),
    clock: hasClock ? { end: 4 * ms, step: 2 * ms, delay: ms } : null,
    crashes,
    recovers,
    zone: hasOutage ? zone : null,
    omitting: omits ? [0] : [],
    partitions,
    heals,
    fifo,
  };
  const plain = ending === 'states' ? null : plainFaults(cache.programs[0]!, options, maxStates / 10);
  expect(undecided.filter((reason) => reason !== undefined)).toEqual([]);
  const broken = new Set(found.map(({ property }) => properties[property]?.text ?? 'error'));
  return { plain: plain && [...plain].filter((name) => names.includes(name)).sort(), broken: [...broken].sort(), text };
}

const tooLarge = 'The state space is too large to compare.';
const seeds = numbersOf(400);

describe('a plain search finds the same under partitions, omissions, outages and crashes', () => {
  test.for(seeds)('with a clock: %i', (seed, { skip }) => {
    const { plain, broken, text } = both(seed, 'in time');
    skip(!plain, tooLarge);
    expect(broken, text).toEqual(plain);
  });
  test.for(seeds)('to the end: %i', (seed, { skip }) => {
    const { plain, broken, text } = both(seed, 'to the end');
    skip(!plain, tooLarge);
    expect(broken, text).toEqual(plain);
  });
  test.for(seeds)('in whatever order: %i', (seed, { skip }) => {
    const { plain, broken, text } = both(seed, 'at all');
    if (!plain) return skip(tooLarge);
    // There the network may split as often as it likes.
    if (text.includes('partition')) expect(broken, text).toEqual(expect.arrayContaining(plain));
    else expect(broken, text).toEqual(plain);
  });
});
