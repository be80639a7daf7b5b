import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { Finding } from '../src/findings/finding.ts';
import { nodeLibrary } from '../src/language/frontend/node-library.ts';
import { Workspace } from '../src/language/frontend/workspace.ts';
import { differences, type FindingsOf, readFixtures, updateFixtures } from './support/fixture.ts';

/*
 * Runs the literate tests in test/specs: see support/fixture.ts for how they are written. `npm run test:update` (or
 * UPDATE=1) rewrites what they expect; UPDATE=language/names only in files whose path has that in it.
 */
const root = join(dirname(fileURLToPath(import.meta.url)), 'specs');
const library = nodeLibrary(import.meta.url);
const update = process.env.UPDATE;

/** Of all tests, so that what they import of the library is read once. */
const workspace = new Workspace({ readText: () => undefined, library });

/** What a stage has to say of each file, with no others beside them. */
function findingsIn(files: ReadonlyMap<string, string>, of: (uri: string) => readonly Finding[]): ReadonlyMap<string, readonly Finding[]> {
  for (const [name, text] of files) workspace.setText(uriOf(name), text);
  const found = new Map([...files.keys()].map((name) => [name, of(uriOf(name))]));
  for (const name of files.keys()) workspace.delete(uriOf(name));
  return found;
}

const uriOf = (name: string): string => `file:///spec/${name}`;

/** The folders of test/specs: which stage speaks in each. */
const stages: Record<string, FindingsOf> = {
  // Names and types alone.
  language: (files) => findingsIn(files, (uri) => workspace.check(uri).findings),
};

/** Everywhere else: everything that there is to say of a file. Loaded late, so that the language's tests need no later stage. */
const everything: FindingsOf = (files) => findingsIn(files, (uri) => checkFile!(workspace, uri).findings);

/** The folder of test/specs that a file stands in. */
function stageOf(path: string): string {
  return relative(root, path).split(sep, 1)[0]!;
}

function markdownFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return markdownFiles(path);
    return entry.name.endsWith('.md') ? [path] : [];
  });
}

const paths = markdownFiles(root);
const { checkFile } = paths.some((path) => !(stageOf(path) in stages)) ? await import('../src/pipeline/check.ts') : { checkFile: null };

for (const path of paths) {
  const name = relative(root, path).split(sep).join('/');
  const findingsOf = stages[stageOf(path)] ?? everything;
  if (update && (update === '1' || name.includes(update))) updateFixtures(path, findingsOf);
  describe(name, () => {
    for (const fixture of readFixtures(readFileSync(path, 'utf8'))) {
      test(fixture.title, () => {
        expect(differences(fixture, findingsOf)).toEqual([]);
      });
    }
  });
}
