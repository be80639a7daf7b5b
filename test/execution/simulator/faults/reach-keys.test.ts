import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Cut } from '../../../../src/execution/simulator/faults/cut.ts';
import { casesOf } from '../../../support/tries.ts';

const nodes = [0, 1, 2, 3, 4, 5, 6, 7];
const some = fc.oneof(fc.subarray(nodes, { minLength: 1 }), fc.subarray(nodes, { minLength: 1, maxLength: 1 }));
const faults = fc.array(fc.record({ kind: fc.constantFrom('partition', 'cut', 'one way', 'duct'), from: some, to: some }), {
  maxLength: 3,
});

test('nodes with the same key reach each other, and the same other nodes', async () => {
  await fc.assert(
    fc.property(faults, (drawn) => {
      const cut = new Cut(nodes.length);
      for (const [id, { kind, from, to }] of drawn.entries()) {
        if (kind === 'partition') cut.add(id, [from, to]);
        else if (kind === 'duct') cut.countOutage([[from[0]!, to[0]!]], 1);
        else cut.disconnect(id, from, to, kind === 'one way');
      }
      const keys = cut.listReachKeys();
      const listCuts = (node: number) => nodes.map((other) => [cut.separates(node, other, 0), cut.separates(other, node, 0)]);
      for (const node of nodes) expect(listCuts(node)).toEqual(listCuts(keys.indexOf(keys[node]!)));
    }),
    casesOf(3000),
  );
});

test('the sides of a partition have one key each', () => {
  const cut = new Cut(10_000);
  cut.add(0, [[...Array(4_000).keys()]]);
  cut.disconnect(1, [0], [9_999], false);
  expect(new Set(cut.listReachKeys()).size).toBe(4);
});
