import { describe, expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { stepTexts } from '../../../src/tools/explorer/output/steps-text.ts';
import { numbersOf } from '../../support/tries.ts';
import { exploredText } from './kit.ts';
import { plainSearch } from './plain-search.ts';
import { randomProtocol } from './random-protocol.ts';

describe('a plain search finds the same', () => {
  test.each(numbersOf(300))('random protocol %i', (seed) => {
    const random = new Random(seed, 'explorer');
    const loses = [undefined, 'unsynced', 'all'][random.nextInt(3)] as 'unsynced' | 'all' | undefined;
    const recovers = random.nextInt(2) === 0;
    const crashes = random.nextInt(2);
    const timeouts = random.nextInt(2);
    const duplicates = random.nextInt(2);
    const calls = 1 + random.nextInt(2);
    const text = (expected: string): string => `${randomProtocol(new Random(seed, 'protocol'), loses === undefined)}
system S {
  node r[2]
  node c
  faults F { crash ${crashes} of r with (recovers: ${recovers}${loses ? `, loses: ${loses}` : ''})  duplicate ${duplicates === 0 ? '0%' : '1%'} }
  run Small on r
  explore Q under F (timeouts: ${timeouts}) {
    ${Array.from({ length: calls }, (_, i) => `call Do(x: ${i + 1}) from c`).join('\n    ')}
    ${expected}
  }
}`;
    const every = ['One', 'Two', 'Up'].map((name) => `expect violated(${name})`).join('\n');
    // Expected to break, so that the search goes on to the end. Reductions merge states, so they would change the count.
    const { system, explored } = exploredText(text(`${every}`), { maxUnreducedStates: 200_000 });
    const { cache: automata } = explored;
    const plain = plainSearch(automata.programs[0]!, {
      members: automata.nodes,
      timeouts,
      crashes,
      duplicates,
      calls: explored.calls.map(({ handle }) => handle),
      losses: loses === undefined ? [undefined] : [undefined, 'unsynced', ...(loses === 'all' ? (['all'] as const) : [])],
      recovers,
    });
    expect(system.nodes).toHaveLength(3);
    if (!plain) return;
    const depths = ['One', 'Two', 'Up'].map((name) => {
      const found = explored.found.find(({ property: question }) => explored.properties[question]?.text === name);
      return found ? stepTexts(explored, found.path).length : -1;
    });
    expect(depths).toEqual(plain.broken);
    if (explored.ending === 'all') expect(explored.states).toBe(plain.states);
  });
});
