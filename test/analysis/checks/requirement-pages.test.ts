import { describe, expect, it } from 'vitest';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { checkFile } from '../../../src/pipeline/check.ts';
import { examplesOf, pagesOf } from '../../support/check-pages.ts';
import { library } from '../../support/library.ts';

/** The blocks of each page of a requirement's finding: the first has it, the last has not. */

const uri = 'test:///page.dsys';

function codesOf(text: string, severities: readonly string[]): string[] {
  const workspace = new Workspace({ readText: () => undefined, library });
  workspace.setText(uri, text);
  const { findings } = checkFile(workspace, uri);
  return findings.filter(({ severity }) => severities.includes(severity)).map(({ code }) => code);
}

describe('the page of each requirement check', () => {
  for (const code of pagesOf(/^DS3/)) {
    const blocks = examplesOf(code).map(({ text }) => text);
    // What passes the work limit is too large for a page.
    if (blocks.length === 0) continue;
    it(`${code} shows what has it, and what has not`, () => {
      expect(codesOf(blocks[0] as string, ['error', 'warning', 'information', 'hint'])).toContain(code);
      if (blocks.length > 1) expect(codesOf(blocks[blocks.length - 1] as string, ['error', 'warning'])).toEqual([]);
    });
  }
});
