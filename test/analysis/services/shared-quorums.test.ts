import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Component, type Condition, isMet, type ServiceGraph } from '../../../src/analysis/services/graph.ts';
import { Unavailability } from '../../../src/analysis/services/unavailability.ts';
import { Work } from '../../../src/base/work.ts';
import { casesOf } from '../../support/tries.ts';

const node = (at: number): Condition => ({ kind: 'node', node: at });
const atleast = (count: number, of: Condition[]): Condition => ({ kind: 'atleast', count, of });

// The last two overlap the others, so that some quorums are modules of the fault tree and some aren't.
const parts = [
  atleast(2, [0, 1, 2].map(node)),
  atleast(1, [3, 4].map(node)),
  atleast(1, [5, 6].map(node)),
  atleast(1, [2, 3].map(node)),
  node(6),
];
const choice = (part: fc.Arbitrary<Condition>) =>
  fc.tuple(fc.integer({ min: 1, max: 2 }), fc.array(part, { minLength: 2, maxLength: 3 })).map(([count, of]) => atleast(count, of));
const quorum = fc.constantFrom(...parts);
const needLists = fc.array(fc.oneof(quorum, choice(choice(quorum)), choice(quorum)), { minLength: 1, maxLength: 4 });

test('the availability of alternatives that share quorums agrees with brute force', async () => {
  const downs = [0.1, 0.2, 0.3, 0.15, 0.25, 0.05, 0.35, 0.12];
  const reliability = (at: number) => ({ chance: { down: downs[at] as number, up: 1 - (downs[at] as number) }, repair: null });
  const agrees = fc.property(needLists, fc.subarray([0, 1, 3, 5]), (needs, zone) => {
    const plain = { prefers: [], startsAfter: [], members: [], uses: [], chance: null, unmodelled: null };
    const service: Component = { ...plain, kind: 'service', name: 'S', index: 0, needs };
    const graph: ServiceGraph = {
      components: [service],
      nodes: downs.slice(0, 7).map((_, at) => ({ name: `n${at}`, group: 'n', component: -1, ...reliability(at) })),
      domains: [{ kind: 'zone', name: 'a', nodes: zone, ...reliability(7) }],
    };
    let down = 0;
    for (let failed = 0; failed < 256; failed++) {
      const isUp = (at: number) => !(failed & (1 << at)) && !(failed & 128 && (zone as number[]).includes(at));
      if (needs.every((need) => isMet(need, isUp, () => true))) continue;
      down += downs.reduce((chance, own, at) => chance * (failed & (1 << at) ? own : 1 - own), 1);
    }
    const { low, high } = new Unavailability(graph).of(0, new Work());
    expect(low).toBe(high);
    expect(high).toBeCloseTo(down, 12);
  });
  await fc.assert(agrees, casesOf(2_000));
});
