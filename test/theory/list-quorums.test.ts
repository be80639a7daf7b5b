import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Formula } from '../../src/theory/quorums/formula.ts';
import { listQuorums } from '../../src/theory/quorums/list-quorums.ts';
import { casesOf } from '../support/tries.ts';

const upTo = (length: number) => Array.from({ length }, (_, at) => at);
const atLeast = (count: number, of: Formula[]): Formula => ({ kind: 'atleast', count, of });
const nodes = (numbers: number[]) => numbers.map((node): Formula => ({ kind: 'node', node }));

test('the quorums of groups of nodes are the minimal sets that brute force finds', async () => {
  const groups = fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 1, maxLength: 4 });
  const property = fc.property(groups, fc.integer({ min: 1, max: 5 }), (needs, count) => {
    const membersOf = (group: number) => [2 * group, 2 * group + 1];
    const holds = (set: number[]) =>
      needs.filter((need, at) => membersOf(at).filter((node) => set.includes(node)).length >= need).length >= count;
    const sets = upTo(4 ** needs.length).map((bits) => upTo(8).filter((node) => bits & (1 << node)));
    const minimal = sets.filter((set) => holds(set) && set.every((node) => !holds(set.filter((other) => other !== node))));
    const parts = needs.map((need, at) => atLeast(need, nodes(membersOf(at))));
    expect(listQuorums(atLeast(count, parts), 1000)?.sort()).toEqual(minimal.sort());
  });
  await fc.assert(property, casesOf(1000));
});

test('a few large quorums are listed without all their subsets', () => {
  expect(listQuorums(atLeast(60, nodes(upTo(60))), 100)).toEqual([upTo(60)]);
  expect(listQuorums(atLeast(59, nodes(upTo(60))), 100)).toHaveLength(60);
});
