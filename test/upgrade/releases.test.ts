import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fullyRecordedReleases, releasedFiles, releasedLibrary, releasedSurface, releases } from './releases.ts';

/** Oldest first. The table writes 0.4.0 as 0.4, but a patch release needs a row of its own. */
function versionsIn(changelog: string): string[] {
  const headings = changelog.match(/^## .*/gm) ?? [];
  const versions = headings.flatMap((heading) => /\d+(\.\d+)+/.exec(heading)?.[0] ?? []);
  return versions.map((version) => version.replace(/^(\d+\.\d+)\.0$/, '$1')).reverse();
}

test('every version in the changelog is in the table of releases', () => {
  const changelog = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8');
  const recorded = releases.map(({ version }) => version);
  expect(recorded, 'See "How to release" in CONTRIBUTING.md').toEqual(versionsIn(changelog));
});

test('only a heading with a number is a version', () => {
  const changelog = '# Changelog\n## Unreleased\n- Since 0.9.\n## 1.0.1\n## 1.0.0\n## 0.3 (b52c062c)\n';
  expect(versionsIn(changelog)).toEqual(['0.3', '1.0', '1.0.1']);
});

test.each(releases)('$version has its specifications', ({ commit }) => {
  expect(releasedFiles.filter(({ release }) => release === commit)).not.toEqual([]);
});

test.each(fullyRecordedReleases)('$version has its surface, with each file of its library', ({ commit }) => {
  const modules = [...releasedSurface(commit).keys()].flatMap((item) => /^library (\S+)$/.exec(item)?.[1] ?? []);
  expect(modules).toContain('consensus/raft');
  expect(modules.sort()).toEqual([...releasedLibrary(commit).list()].sort());
});
