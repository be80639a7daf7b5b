import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Flights } from '../../../../src/apps/panel/stage/flights.ts';
import type { Scene } from '../../../../src/output/editor-api/scene.ts';
import { casesOf } from '../../../support/tries.ts';

const rows = fc.array(fc.record({ start: fc.nat(100), length: fc.nat(40) }), { maxLength: 30 });

test('the messages on their way at any time are those that a scan of all finds', async () => {
  const property = fc.property(rows, fc.nat(150), (unsorted, time) => {
    const sorted = unsorted.toSorted((a, b) => a.start - b.start);
    const flights = {
      type: sorted.map(() => 0),
      from: sorted.map(() => 0),
      to: sorted.map(() => 1),
      startMs: sorted.map(({ start }) => start),
      endMs: sorted.map(({ start, length }) => start + length),
      rank: [...sorted.keys()],
    };
    const found = new Flights({ flights } as unknown as Scene, 200);
    const expected = sorted.flatMap(({ start, length }, rank) =>
      start <= time && time < start + length ? [{ rank, progress: (time - start) / length }] : [],
    );
    expect(found.at(time)).toMatchObject(expected);
    expect(found.endOfLull(time)).toBe(expected.length > 0 ? null : (sorted.find(({ start }) => start > time)?.start ?? 200));
  });
  await fc.assert(property, casesOf(2000));
});
