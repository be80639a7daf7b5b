import { expect, it } from 'vitest';
import { sizesText } from '../../../src/execution/simulator/shrink/report.ts';

it('counts the faults of the smallest failing run even if none was removed', () => {
  const before = { faults: 1, requests: 9, nodes: 3, events: 5, end: 1 };
  expect(sizesText({ before, after: { ...before, requests: 2 } })).toBe('1 fault, 2 requests (down from 1 fault, 9 requests)');
});
