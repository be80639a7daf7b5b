import { describe, expect, it } from 'vitest';
import { Workspace } from '../../../src/language/frontend/workspace.ts';
import { examplesOf, pagesOf } from '../../support/check-pages.ts';

/** Codes that `main.dsys` gets among the files beside it. */
function findingsOf(text: string, files: ReadonlyMap<string, string>): string[] {
  const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
  for (const [name, other] of files) workspace.setText(`file:///${name}`, other);
  workspace.setText('file:///main.dsys', text);
  return [...new Set(workspace.check('file:///main.dsys').findings.map((finding) => finding.code))];
}

describe('pages of the checks on texts, imports and systems', () => {
  // DS1284 and DS1285 need a map, and maps/unread.test.ts checks their pages.
  for (const code of pagesOf(/^DS(0|12(?!8[45]))/)) {
    const blocks = examplesOf(code);
    const files = new Map(blocks.flatMap(({ name, text }) => (name ? [[name, text] as const] : [])));
    const [wrong, fixed] = blocks.filter(({ name }) => !name);
    if (!wrong) continue;
    it(`${code}: the first example has it and nothing else, the fixed one has no finding`, () => {
      expect(findingsOf(wrong.text, files)).toEqual([code]);
      expect(findingsOf(fixed?.text ?? 'wrong', files)).toEqual([]);
    });
  }
});
