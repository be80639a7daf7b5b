import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { questions } from '../../../src/language/model/builtins/questions.ts';
import type { QuestionEntry } from '../../../src/language/model/builtins/word.ts';

it('every page that a question names has a rule, which hovers show', () => {
  const pages = Object.values<QuestionEntry>(questions).flatMap(({ page }) => page ?? []);
  expect(pages.length).toBeGreaterThan(3);
  const textOf = (page: string): string => readFileSync(new URL(`../../../docs/checks/${page}.md`, import.meta.url), 'utf8');
  expect(pages.filter((page) => !textOf(page).includes('\n## The rule\n'))).toEqual([]);
});
