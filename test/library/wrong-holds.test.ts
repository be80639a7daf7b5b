import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { targetsOf, wrongHold } from '../support/called-safe.ts';
import { allOf, seedsOf } from '../support/tries.ts';

/*
 * The checks and the simulator agree: where all requirements for safety hold, no run within the faults breaks a safety
 * property. The systems of the library's tests and of the examples are struck with random faults, some at a time or one after
 * the other, with lost disks and late messages, as far as the checks call them safe.
 */

const root = fileURLToPath(new URL('../..', import.meta.url));
const files = ['test/library-tests', 'examples'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.dsys'))
    .map((name) => `${folder}/${name}`),
);

const seeds = seedsOf(3, 1);

test.each(allOf(files.sort()))('what is called safe in %s is', (file) => {
  const wrong = targetsOf(file).flatMap((target) => seeds.map((seed) => wrongHold(target, seed)));
  expect(wrong.filter((each) => each !== null)).toEqual([]);
});
