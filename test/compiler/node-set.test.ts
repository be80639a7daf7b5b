import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { NodeSet } from '../../src/compiler/runtime/node-set.ts';

const node = fc.oneof(fc.nat(60), fc.integer({ min: 490, max: 560 }));
const nodes = fc.oneof(fc.array(fc.nat(60)), fc.array(node), fc.array(node, { minLength: 70, maxLength: 120 }));
const sorted = (items: readonly number[]) => [...new Set(items)].sort((a, b) => a - b);

function expectItems(set: NodeSet, items: readonly number[]) {
  const walked: number[] = [];
  for (let at = set.next(-1); at >= 0; at = set.next(at)) walked.push(at);
  expect([set.items(), walked, set.size]).toEqual([sorted(items), sorted(items), sorted(items).length]);
  expect(set.equals(NodeSet.of(sorted(items)))).toBe(true);
}

test('sets of nodes behave alike as bits and as lists', async () => {
  const law = (a: number[], b: number[], one: number) => {
    const [left, right] = [NodeSet.of(a), NodeSet.of(b)];
    const [both, onlyLeft] = [a.filter((each) => b.includes(each)), a.filter((each) => !b.includes(each))];
    expectItems(left.union(right), [...a, ...b]);
    expectItems(left.intersection(right), both);
    expectItems(left.difference(right).with(one), [...onlyLeft, one]);
    expectItems(
      left.without(one),
      a.filter((each) => each !== one),
    );
    expect([left.has(one), left.sharedWith(right)]).toEqual([a.includes(one), sorted(both).length]);
    expectItems(left, a);
  };
  await fc.assert(fc.property(nodes, nodes, node, law), { numRuns: 500 });
});
