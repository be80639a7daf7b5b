/* `dsys diff` names each changed file that it can't compare. */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { folderWith, Package } from '../../apps/cli/dsys.ts';
import { captured } from '../../tools/audit/audited.ts';
import { set } from '../../tools/audit/manifests.ts';

let dsys: Package;
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());

/** Versions of each file. Null stands for its absence. */
const unknown: readonly (string | null)[] = [null, '', '{"size": 1}', '{"size": 2}', '{"cut": ['];
const versions: Readonly<Record<string, readonly (string | null)[]>> = {
  'plan.json': unknown,
  'chart/values.yaml': unknown,
  'members.txt': [null, captured('etcd-simple.txt'), captured('redis-healthy.txt')],
  'plan.out': [null, captured('aws-plan.txt')],
};
const cases = Object.entries(versions).flatMap(([path, texts]) => texts.flatMap((old) => texts.map((now) => ({ path, old, now }))));

it.each(cases)('names $path once if it has changed from $old to $now', async ({ path, old, now }) => {
  const files: Record<string, string> = { 'old/db.yaml': set(), 'new/db.yaml': set() };
  if (old !== null) files[`old/${path}`] = old;
  if (now !== null) files[`new/${path}`] = now;
  const folder = folderWith(files);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { code, stdout } = await dsys.runNext(['diff', 'old', 'new'], folder);
  expect(code).toBe(0);
  expect(stdout.split(path).length - 1).toBe(old === now ? 0 : 1);
});
