/* Can a ✓ be trusted, and does a healthy system get one? The third judge in `call-records.ts` decides what is healthy. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fateOf } from '../../src/findings/gap-fates.ts';
import { judge } from '../support/promises.ts';
import { casesOf, isSample, isSoak } from '../support/tries.ts';
import { judgeByCalls } from './call-records.ts';
import { ordinarySystems } from './ordinary.ts';

/** Of the healthy systems. The aim is 5%, but about half of these alarms ask for a value that the file lacks. */
const mostAlarms = 0.1;

test('no ✓ of `test` is wrong, and few healthy systems lack one', { timeout: 3_600_000 }, async ({ annotate }) => {
  const counts: Record<string, number> = {};
  const wrong: string[] = [];
  for (const system of await fc.sample(ordinarySystems, isSample && !isSoak ? { numRuns: 40 } : casesOf(1000))) {
    const { mark, errors, open } = await judge(system.text, 'test');
    expect(
      errors.filter(({ code }) => code < 'DS2100'),
      system.text,
    ).toEqual([]);
    const { kind, why } = judgeByCalls(system);
    const lacksLine = mark === 'open' && open.every((gap) => fateOf(gap) === 'line');
    const key = `${kind} ${lacksLine ? 'lacks a line' : mark}`;
    counts[key] = (counts[key] ?? 0) + 1;
    if (kind === 'broken' && mark === 'holds') wrong.push(`${why}\n${system.text}`);
  }
  await annotate(JSON.stringify(counts));
  const count = (...keys: string[]): number => keys.reduce((sum, key) => sum + (counts[key] ?? 0), 0);
  const alarms = count('healthy open', 'healthy lacks a line', 'healthy breaks');
  const healthy = alarms + count('healthy holds');
  expect(wrong).toEqual([]);
  expect(Math.min(count('healthy holds'), count('broken breaks'))).toBeGreaterThan(0);
  // A small sample may exceed the share by chance.
  expect(alarms).toBeLessThanOrEqual(mostAlarms * healthy + Math.sqrt(mostAlarms * healthy));
});
