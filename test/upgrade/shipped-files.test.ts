/*
 * The examples, templates and library tests of the last release get the same verdicts today, once they are upgraded.
 * `scripts/archive-release.mjs` has recorded their findings and marks. The release passed all their scenarios.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import type { Report } from '../../src/output/report/json-report.ts';
import { upgradeText } from '../../src/stored/text/upgrade-text.ts';
import { folderWith, Package } from '../apps/cli/dsys.ts';
import { library } from '../support/library.ts';
import { isSample, isSoak } from '../support/tries.ts';
import { findCoveredScenarios } from './covered-scenarios.ts';
import { differences } from './differences.ts';
import { findFailingScenarios } from './failing-scenarios.ts';
import { listVerdicts } from './verdicts.ts';

/** The step that users of the release are told to take. Both the argument and the result have each text by its path. */
function upgrade(texts: Readonly<Record<string, string>>): Record<string, string> {
  const results = upgradeText(Object.keys(texts).map(uriOf), { readText: (uri) => texts[pathOf(uri)], library });
  return Object.fromEntries(Object.entries(texts).map(([path, text]) => [path, results.get(uriOf(path))?.text ?? text]));
}

const uriOf = (path: string): string => `file:///${path}`;
const pathOf = (uri: string): string => uri.slice(uriOf('').length);

interface Archive {
  readonly files: readonly { readonly path: string; readonly text: string; readonly verdicts: readonly string[] }[];
}

const archive = readFileSync(new URL('../released/shipped-files.json.br', import.meta.url));
const { files }: Archive = JSON.parse(brotliDecompressSync(archive).toString());
const upgraded = upgrade(Object.fromEntries(files.map(({ path, text }) => [path, text])));
const readUpgraded = (path: string): string | undefined => upgraded[path];
const workspace = new Workspace({ readText: (uri) => readUpgraded(pathOf(uri)), library });

const isLibraryTest = (path: string) => path.startsWith('test/');
/** Generated runs make the check of a library test take seconds. */
const checked = files.filter(({ path }, at) => !isSample || !isLibraryTest(path) || at % 4 === 0);

let dsys: Package;
let folder: string;
let report: Report;
beforeAll(async () => {
  dsys = new Package();
  folder = folderWith(upgraded);
  const { stdout } = await dsys.runNext(['check', ...checked.map(({ path }) => path), '--format', 'json'], folder);
  report = JSON.parse(stdout);
});
afterAll(() => {
  dsys.remove();
  rmSync(folder, { recursive: true });
});

test.each(checked.map(({ path, verdicts }) => [path, verdicts] as const))('%s has the same or listed verdicts', (path, recorded) => {
  const verdicts = keepComparable(recorded);
  const today = [...keepComparable(listVerdicts(report, path)), ...listOpenSystems(path), ...listFailedRuns(path)];
  const intended = differences.filter((difference) => difference.path === path);
  expect({ gone: subtract(verdicts, today), added: subtract(today, verdicts) }).toEqual({
    gone: intended.flatMap(({ gone = [] }) => gone).sort(),
    added: intended.flatMap(({ added = [] }) => added).sort(),
  });
});

test('each listed difference is in a shipped file', () => {
  expect(differences.filter(({ path }) => !(path in upgraded))).toEqual([]);
});

test("a scenario runs here once today's file changes its system, an import or itself", () => {
  const text = 'import Raft from "dsys/consensus/raft"  system A { node a  scenario S { } }  system B { node b  scenario T { } }';
  const readReleased = () => text;
  const coveredBy = (today: string | undefined) => findCoveredScenarios('a.dsys', readReleased, () => today);
  expect(coveredBy(`// A new comment.\n${text}`)).toEqual(['A.S', 'B.T']);
  expect(coveredBy(text.replace('node a', 'node a[2]'))).toEqual(['B.T']);
  expect(coveredBy(text.replace('T {', 'T { expect true'))).toEqual(['A.S']);
  expect(coveredBy(text.replace('/raft', '/other'))).toEqual([]);
  expect(coveredBy(undefined)).toEqual([]);
});

/** The record doesn't say which unchecked items were promises, and a system can say in several sentences that it holds. */
function keepComparable(verdicts: readonly string[]): string[] {
  const isClaim = (line: string) => line.endsWith(': holds');
  const kept = verdicts.filter((line) => !/(^|: )(not-checked|accepted)$/.test(line));
  return kept.filter((line, at) => !isClaim(line) || kept.indexOf(line) === at);
}

/** These passed, and now exit with 3. The systems of library tests take all faults at once, and are seldom decided. */
function listOpenSystems(path: string): string[] {
  if (isLibraryTest(path)) return [];
  const open = report.statements.filter((each) => each.path === path && each.kind === 'not-checked' && each.mark === 'not-checked');
  return [...new Set(open.map(({ subject }) => `${subject}: open`))];
}

function listFailedRuns(path: string): string[] {
  const skipped = isSoak ? [] : findCoveredScenarios(path, readUpgraded, readToday);
  // A release searches message orders only in its examples, so for other files the answer isn't known.
  const searches = path.startsWith('examples/');
  const { systems } = workspace.check(uriOf(path));
  return systems.flatMap((code) => findFailingScenarios(code, { skipped, searches })).map((name) => `${name} fails`);
}

function readToday(path: string): string | undefined {
  const url = new URL(`../../${path}`, import.meta.url);
  return existsSync(url) ? readFileSync(url, 'utf8') : undefined;
}

/** A line that is there twice must be subtracted twice. */
function subtract(lines: readonly string[], others: readonly string[]): string[] {
  const left = [...lines];
  for (const line of others) {
    const at = left.indexOf(line);
    if (at >= 0) left.splice(at, 1);
  }
  return left.sort();
}
