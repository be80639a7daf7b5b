/* The upgrade guide lists the protocols whose stored campaigns can't be continued. UPDATE=1 rewrites the list. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { changedProtocols } from '../../src/apps/cli/campaign-specification.ts';
import { type Library, libraryUri } from '../../src/language/frontend/library.ts';
import { Workspace } from '../../src/language/frontend/workspace.ts';
import { displayName } from '../../src/language/model/product.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { library } from '../support/library.ts';
import { fullyRecordedReleases, releasedLibrary } from './releases.ts';

/** A system with all protocols and products of a library. */
function everythingIn(files: Library): SystemCode {
  const workspace = new Workspace({ readText: () => undefined, library: files });
  const exports = files.list().flatMap((path) => [...workspace.check(libraryUri(path)).exports.values()]);
  return {
    runs: [],
    services: [],
    dependencies: [],
    protocols: exports.flatMap((each) => (each.kind === 'protocol' ? [each.value.code] : [])),
  } as unknown as SystemCode;
}

test('the upgrade guide lists the protocols and products whose code has changed', () => {
  const today = everythingIn(library);
  const items = fullyRecordedReleases.toReversed().flatMap(({ version, commit }) => {
    const names = changedProtocols(everythingIn(releasedLibrary(commit)), today).map((code) => `\`${displayName(code)}\``);
    if (names.length === 0) return [];
    return `- **Stored by ${version}:** ${[...new Set(names)].sort().join(', ')}.`.replace(/(.{1,116})(?: |$)/g, '$1\n  ').trimEnd();
  });
  const page = new URL('../../docs/guides/upgrading.md', import.meta.url);
  const expected = readFileSync(page, 'utf8').replace(/^- \*\*Stored by .*?(?=\n(?!- | {2}))/ms, items.join('\n'));
  if (process.env.UPDATE) writeFileSync(page, expected);
  expect(readFileSync(page, 'utf8')).toBe(expected);
  expect(expected).toContain(items.join('\n'));
});
