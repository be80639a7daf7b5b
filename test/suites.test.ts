import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import picomatch from 'picomatch';
import { expect, test } from 'vitest';
import { sampledFiles } from './support/sampled-files.ts';
import { projectsOf, type Suite, slowFiles, toolTests } from './support/suites.ts';

function testFilesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (/^(\.|node_modules$|dist$)/.test(entry.name)) return [];
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory()) return testFilesIn(path);
    return /\.(test|spec)\.[cm]?[jt]s$/.test(path) ? [path] : [];
  });
}

const loadedBy = (suite: Suite) => projectsOf(suite).map(({ include, exclude }) => picomatch(include, { ignore: exclude }));
const projects = { quick: loadedBy('quick'), sample: loadedBy('sample'), slow: loadedBy('slow') };
const isLoaded = (file: string, suite: Suite) => projects[suite].filter((matches) => matches(file)).length === 1;

const files = testFilesIn('.');

test('every test file is loaded once', () => {
  const missed = files.filter((file) => {
    if (file.startsWith('site/')) return !readFileSync('site/run.mjs', 'utf8').includes(`'${file}'`);
    return isLoaded(file, 'quick') === isLoaded(file, 'slow');
  });
  expect(missed).toEqual([]);
});

test('every file of the slow suite exists', () => {
  expect(slowFiles.filter((file) => !files.includes(file))).toEqual([]);
});

test('every sampled file is in the sample', () => {
  expect(Object.keys(sampledFiles).filter((file) => !isLoaded(file, 'sample'))).toEqual([]);
});

const filesAt = (path: string) => files.filter((file) => file.startsWith(path));

test('the sample leaves out only the tests of tools', () => {
  const ofTools = Object.values(toolTests).flatMap(({ paths }) => paths.flatMap(filesAt));
  expect(files.filter((file) => !ofTools.includes(file) && isLoaded(file, 'sample') !== isLoaded(file, 'slow'))).toEqual([]);
});

test.each(Object.entries(toolTests))('CI runs the quick tests of %s, and one real run', (_, { realRun, paths }) => {
  expect(paths.filter((path) => filesAt(path).length === 0)).toEqual([]);
  const own = paths.flatMap(filesAt);
  expect(own.filter((file) => isLoaded(file, 'quick'))).not.toEqual([]);
  expect(own.filter((file) => isLoaded(file, 'sample'))).toEqual([realRun]);
});

const foldersIn = (folder: string) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : []));

test('every tool has its list of tests', () => {
  expect(Object.keys(toolTests)).toEqual(foldersIn('src/tools'));
});

/** These test the product as a whole, or what is outside `src`. */
const others = [
  'fuzz',
  'language-server',
  'library',
  'library-tests',
  'released',
  'servers',
  'specs',
  'support',
  'surface',
  'systems',
  'upgrade',
  'vscode',
];

const stages = ['analysis', 'apps', 'execution', 'language', 'output', 'pipeline', 'readers', 'stored', 'tools'];
const mirrored = foldersIn('src');

test('the folders of `test` mirror those of `src`', () => {
  expect(foldersIn('test').filter((folder) => !others.includes(folder))).toEqual(mirrored);
  const strays = stages.flatMap((stage) =>
    foldersIn(`test/${stage}`).flatMap((part) => (foldersIn(`src/${stage}`).includes(part) ? [] : `${stage}/${part}`)),
  );
  expect(strays).toEqual([]);
});

test('the quick suite has tests of every part', () => {
  const parts = [
    ...mirrored,
    'language-server',
    'library',
    ...stages.flatMap((stage) => foldersIn(`test/${stage}`).map((part) => `${stage}/${part}`)),
  ];
  expect(parts.filter((part) => !files.some((file) => file.startsWith(`test/${part}/`) && isLoaded(file, 'quick')))).toEqual([]);
});

test.each([
  { seconds: { a: 100, b: 50 }, demoted: [] },
  { seconds: { a: 40, b: 70, c: 60, d: 55 }, demoted: ['b', 'c'] },
  { seconds: { 'tool/a': 100, b: 30, c: 40 }, demoted: ['c'] },
])('`--demote` moves $demoted of $seconds, so that the quick suite fits', ({ seconds, demoted }) => {
  const measured = Object.entries(seconds).map(([file, each]) => ({ file, seconds: each }));
  const script = `import { chooseDemoted } from './scripts/quick-limit.mjs';
    console.log(JSON.stringify(chooseDemoted(${JSON.stringify(measured)}, ['tool/'])));`;
  expect(JSON.parse(execFileSync(process.execPath, ['--input-type=module', '--eval', script], { encoding: 'utf8' }))).toEqual(demoted);
});
