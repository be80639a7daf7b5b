// The built API at a glance. `installed.test.ts` tests the whole package, as another one uses it.
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';

const { check } = createRequire(import.meta.url)('../../../dist/api/index.cjs');

test('`check` takes a text and constants', async () => {
  const text = 'const size = 3  system S { node a[size]  faults F { crash 1 of a }  service Api { needs majority(a) } }';
  const errorsWith = async (size: number) => (await check({ path: 'draft.dsys', text }, { set: { size } })).summary.error;
  expect([await errorsWith(2), await errorsWith(3)]).toEqual([1, 0]);
});
