import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { listCriticalNodes } from '../../../src/analysis/services/margins.ts';
import { casesOf } from '../../support/tries.ts';
import { subsets } from '../../systems/reference/disasters.ts';

const nodes = [...Array(9).keys()];

const thresholds = fc.record({
  parts: fc.array(fc.record({ nodes: fc.array(fc.constantFrom(...nodes), { maxLength: 3 }), weight: fc.integer({ min: 1, max: 3 }) })),
  spare: fc.integer({ min: 0, max: 8 }),
  faults: fc.integer({ min: 1, max: 4 }),
  perfect: fc.subarray(nodes, { maxLength: 3 }),
});

test('while the critical nodes work, no allowed faults take more than the spare weight', async () => {
  const law = fc.property(thresholds, ({ parts, spare, faults, perfect }) => {
    const critical = listCriticalNodes(parts, spare, { faults, canFail: (node) => !perfect.includes(node) });
    const others = nodes.filter((node) => !perfect.includes(node) && !critical.includes(node));
    const weighLoss = (failed: readonly number[]) =>
      parts.reduce((sum, part) => sum + (part.nodes.some((node) => failed.includes(node)) ? part.weight : 0), 0);
    expect(Math.max(...subsets(others, faults).map(weighLoss))).toBeLessThanOrEqual(spare);
    expect(critical.filter((node) => perfect.includes(node))).toEqual([]);
  });
  await fc.assert(law, casesOf(3000));
});

test('of parts with nodes of their own, only a shared relay is critical', () => {
  const parts = [1, 2, 3, 4].map((node) => ({ nodes: [0, node], weight: 1 }));
  expect(listCriticalNodes(parts, 2, { faults: 2, canFail: () => true })).toEqual([0]);
  expect(listCriticalNodes(parts, 2, { faults: 2, canFail: (node) => node > 0 })).toEqual([]);
});
