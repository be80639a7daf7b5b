import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Work } from '../../src/base/work.ts';
import { ReachTree } from '../../src/theory/graphs/reach-tree.ts';
import { casesOf } from '../support/tries.ts';
import { findCosts } from './paths/brute-force.ts';

const nodes = [...Array(9).keys()];
const node = fc.constantFrom(...nodes);

const questions = fc.record({
  pairs: fc.array(fc.tuple(node, node), { minLength: 8, maxLength: 30, size: 'max' }),
  hosts: fc.subarray(nodes, { maxLength: 4 }),
  failed: fc.subarray(nodes, { maxLength: 2 }),
  // The tree grows with each answer, so their order matters.
  order: fc.shuffledSubarray(nodes, { minLength: nodes.length }),
  direction: fc.constantFrom('out', 'in'),
});

test('it finds a route with the fewest live routers, exactly if there is one', async () => {
  const lengths = new Set<number | undefined>();
  const law = fc.property(questions, ({ pairs, hosts, failed, order, direction }) => {
    const has = (from: number, to: number) => from !== to && pairs.some(([a, b]) => a === from && b === to);
    const leads = (near: number, far: number) => (direction === 'out' ? has(near, far) : has(far, near));
    const [start = 0, ...targets] = order.filter((each) => !failed.includes(each));
    const graph = {
      nodeCount: nodes.length,
      complete: false,
      directed: true,
      out: nodes.map((from) => nodes.filter((to) => has(from, to))),
      in: nodes.map((to) => nodes.filter((from) => has(from, to))),
      hosts: Uint8Array.from(nodes, (each) => Number(hosts.includes(each))),
    };
    const live = Uint8Array.from(nodes, (each) => Number(!failed.includes(each)));
    const tree = new ReachTree(graph, live, start, direction, new Work());
    const ways = nodes.flatMap((from) => nodes.filter((to) => leads(from, to)).map((to) => ({ from, to, cost: 1, latency: 1 })));
    const hops = findCosts(nodes.length, ways, [...hosts, ...failed])[start]!;
    for (const target of targets) {
      const relays = tree.findRelays(target);
      lengths.add(relays?.length);
      expect(relays ? relays.length + 1 : Infinity).toBe(hops[target]);
      if (relays === null) continue;
      const route = [start, ...relays.toReversed(), target];
      expect(relays.filter((each) => hosts.includes(each) || failed.includes(each))).toEqual([]);
      expect(route.slice(1).every((each, at) => leads(route[at]!, each))).toBe(true);
    }
  });
  await fc.assert(law, casesOf(3000));
  expect([...lengths]).toEqual(expect.arrayContaining([undefined, 0, 1, 2]));
});
