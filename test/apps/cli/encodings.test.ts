/* Every command refuses a file in an older encoding with its first bad line, and leaves it as it is. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { folderWith, Package } from './dsys.ts';

let dsys: Package;
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());

const files = {
  'importer.dsys': 'import size from "./old"\nsystem S { node a[size] }\n',
  'mapped.dsys': 'system S { node a from "old.csv" }\n',
  'measured.dsys': 'system S { zone x, y  latencies "old.csv"  node a[2] across [x, y] }\n',
};

it.each([
  ['check old.dsys', 'old.dsys'],
  ['check old.dsys --fix', 'old.dsys'],
  ['fmt old.dsys', 'old.dsys'],
  ['check importer.dsys', 'old.dsys'],
  ['check mapped.dsys', 'old.csv'],
  ['check measured.dsys', 'old.csv'],
  ['import validators old.csv', 'old.csv'],
  ['audit old.yaml', 'old.yaml'],
  ['audit .', 'old.yaml'],
])('dsys %s', async (command, name) => {
  const folder = folderWith(files);
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const bytes = Buffer.from('\n\n// Z\xfcrich\nconst  size=2\n', 'latin1');
  writeFileSync(join(folder, name), bytes);
  const { code, stdout, stderr } = await dsys.runNext(command.split(' '), folder);
  expect(`${stdout}${stderr}`.match(/line 3 .*UTF-8/g)).toHaveLength(1);
  expect(code).not.toBe(0);
  expect(readFileSync(join(folder, name))).toEqual(bytes);
});
