import { readdirSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import picomatch from 'picomatch';
import { expect, test } from 'vitest';
import { sampledFiles } from './support/sampled-files.ts';
import { projectsOf, slowFiles } from './support/suites.ts';

function testFilesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (/^(\.|node_modules$|dist$)/.test(entry.name)) return [];
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory()) return testFilesIn(path);
    return /\.(test|spec)\.[cm]?[jt]s$/.test(path) ? [path] : [];
  });
}

const loadedBy = (suite: 'quick' | 'slow') => projectsOf(suite).map(({ include, exclude }) => picomatch(include, { ignore: exclude }));
const projects = { quick: loadedBy('quick'), slow: loadedBy('slow') };
const isLoaded = (file: string, suite: 'quick' | 'slow') => projects[suite].filter((matches) => matches(file)).length === 1;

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

test('every sampled file is a slow one', () => {
  expect(Object.keys(sampledFiles).filter((file) => !slowFiles.includes(file))).toEqual([]);
});

const foldersIn = (folder: string) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : []));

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

const stages = ['analysis', 'apps', 'execution', 'language', 'output', 'pipeline', 'platforms', 'stored'];

/** The tests of `src/tools` are with the stage that each tool extends. */
const ofTools = ['execution/explorer', 'execution/programs', 'execution/prover', 'execution/recorded', 'platforms/audit'];
const mirrored = foldersIn('src').filter((folder) => folder !== 'tools');

test('the folders of `test` mirror those of `src`', () => {
  expect(foldersIn('test').filter((folder) => !others.includes(folder))).toEqual(mirrored);
  const strays = stages.flatMap((stage) =>
    foldersIn(`test/${stage}`).flatMap((part) => (foldersIn(`src/${stage}`).includes(part) ? [] : `${stage}/${part}`)),
  );
  expect(strays).toEqual(ofTools);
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
