/* A campaign of 0.8 whose source accepts items by their sentences, of which one can't be converted to a name. */
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import type { Report } from '../../src/output/report/json-report.ts';
import { folderWith, Package } from '../apps/cli/dsys.ts';

const stored = join(import.meta.dirname, '../released/stored');
const campaign = '2d15481c-quoted.campaign';
const released: Report = JSON.parse(readFileSync(join(stored, '2d15481c-quoted.json'), 'utf8'));

let dsys: Package;
beforeAll(() => {
  dsys = new Package();
});
afterAll(() => dsys.remove());

function resultsOf({ scenarios }: Report) {
  return scenarios.map(({ runs, verdicts }) => ({
    runs,
    verdicts: verdicts.map(({ text, passed, measured, range }) => ({ text, passed, measured, range })),
  }));
}

it.each([
  ['alone', []],
  ['beside its source', ['quoted.dsys']],
])('`merge` reads it %s, with its results', async (_, sources) => {
  const folder = folderWith({});
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of [campaign, ...sources]) cpSync(join(stored, name), join(folder, name));
  const { stdout } = await dsys.runNext(['merge', campaign, '--format', 'json'], folder);
  const report: Report = JSON.parse(stdout);
  expect(resultsOf(report)).toEqual(resultsOf(released));
  expect(report.scenarios[0]?.runs).toHaveLength(3);
  expect(readFileSync(join(folder, campaign))).toEqual(readFileSync(join(stored, campaign)));
});
