import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Work } from '../../src/base/work.ts';
import { findCheapestCover } from '../../src/theory/graphs/repair/cheapest-cover.ts';
import { casesOf } from '../support/tries.ts';

const rows = [0, 1, 2, 3, 4, 5];
const covers = fc.record({
  counts: fc.array(fc.constantFrom(1, 1, 1, 2), { minLength: rows.length, maxLength: rows.length }),
  columns: fc.array(fc.record({ cost: fc.constantFrom(0, 1, 1, 1, 2, 3), rows: fc.subarray(rows, { minLength: 2, maxLength: 3 }) }), {
    maxLength: 10,
    size: 'max',
  }),
  below: fc.integer({ min: 1, max: 12 }),
});

test('the cheapest cover is that of a brute force', async () => {
  await fc.assert(
    fc.property(covers, ({ counts, columns, below }) => {
      const costOf = (chosen: readonly number[]): number => {
        const isCover = counts.every((count, row) => chosen.filter((at) => columns[at]!.rows.includes(row)).length >= count);
        return isCover ? chosen.reduce((sum, at) => sum + columns[at]!.cost, 0) : Infinity;
      };
      const choices = Array.from({ length: 2 ** columns.length }, (_, mask) => [...columns.keys()].filter((at) => mask & (1 << at)));
      const least = Math.min(...choices.map(costOf));
      const found = findCheapestCover({ counts, columns, margin: 1 }, below, new Work());
      expect(Array.isArray(found) ? costOf(found) : found).toBe(least < below ? least : 'none');
    }),
    casesOf(3000),
  );
});
