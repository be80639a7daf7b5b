import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';

const folder = new URL('../../../src/tools/explorer/', import.meta.url);
const read = (file: string) => readFileSync(new URL(file, folder), 'utf8');

/** By file, the explorer's files that it imports, including imports of types. */
const imports = new Map(
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => file.replaceAll('\\', '/'))
    .map((file) => {
      const targets = [...read(file).matchAll(/from '(\.[^']+)'/g)].map(([, path]) => posix.join(file, '../../execution', path!));
      return [file, targets.filter((target) => !target.startsWith('../../execution'))];
    }),
);

test('each part imports only the parts above it in the README', () => {
  const parts = [...read('README.md').matchAll(/^\| `([\w.]+)\/?` \|/gm)].map(([, part]) => part);
  const rankOf = (file: string) => parts.indexOf(file.split('/')[0]);
  expect([...imports.keys()].filter((file) => rankOf(file) < 0)).toEqual([]);
  const upward = [...imports].flatMap(([file, targets]) =>
    targets.filter((to) => rankOf(to) > rankOf(file)).map((to) => `${file} → ${to}`),
  );
  expect(upward).toEqual([]);
});

test('no imports form a cycle', () => {
  const left = new Map(imports);
  for (let size = -1; size !== left.size;) {
    size = left.size;
    for (const [file, targets] of left) if (!targets.some((target) => left.has(target))) left.delete(file);
  }
  expect([...left.keys()]).toEqual([]);
});
