import { describe, expect, it } from 'vitest';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { examplesOf, pagesOf } from '../../support/check-pages.ts';

function findingsOf(text: string): string[] {
  const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
  workspace.setText('file:///page.dsys', text);
  return workspace.check('file:///page.dsys').findings.map((finding) => finding.code);
}

describe('pages of the checks on names and types', () => {
  for (const code of pagesOf(/^DS1[01](?!90)/)) {
    const blocks = examplesOf(code).map(({ text }) => text);
    if (blocks.length === 0) continue;
    it(`${code}: the first example has it and nothing else, the fixed one has no finding`, () => {
      expect([...new Set(findingsOf(blocks[0] as string))]).toEqual([code]);
      expect(findingsOf(blocks[1] as string)).toEqual([]);
    });
  }
});
