/* The manual stays short. A word is whatever `wc -w` counts. The pages of single findings and protocols aren't part of it. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const docs = new URL('../docs/', import.meta.url);
const read = (page: string) => readFileSync(new URL(page, docs), 'utf8');
const countWords = (pages: readonly string[]) => pages.flatMap((page) => read(page).match(/\S+/g) ?? []).length;
const references = (...names: string[]) => names.map((name) => `reference/${name}.md`);

const manual = ['', 'guides/', 'reference/', 'background/'].flatMap((folder) =>
  readdirSync(new URL(folder, docs)).flatMap((name) => (name.endsWith('.md') ? folder + name : [])),
);
const guides = manual.filter((page) => page.startsWith('guides/'));

interface Part {
  readonly name: string;
  readonly pages: readonly string[];
  readonly budget: number;
  /** How many words a part that misses its budget may have beyond it. Lower this with each cut, and never raise it. */
  readonly excess?: number;
}

const named: readonly Part[] = [
  { name: 'the index and the one page', pages: ['README.md', ...references('systems')], budget: 1_750 },
  { name: 'the guides', pages: guides, budget: 25_000, excess: 6_000 },
  { name: 'language', pages: references('language'), budget: 4_200, excess: 700 },
  { name: 'parts', pages: references('parts'), budget: 1_000 },
  { name: 'protocols', pages: references('protocols'), budget: 3_200 },
  { name: 'authors', pages: references('authors'), budget: 2_800 },
  { name: 'calculations', pages: references('calculations'), budget: 4_500, excess: 2_000 },
  { name: 'runs', pages: references('runs'), budget: 4_800, excess: 2_600 },
  { name: 'repair and performance', pages: references('repair', 'performance'), budget: 2_600, excess: 1_100 },
  { name: 'built-ins, products and findings', pages: references('built-ins', 'products', 'findings'), budget: 25_000, excess: 2_400 },
];
const others = manual.filter((page) => !named.some(({ pages }) => pages.includes(page)));
const parts: readonly Part[] = [...named, { name: 'all other pages', pages: others, budget: 33_300, excess: 5_100 }];

test.each(parts)('the words of $name stay within their limit', ({ pages, budget, excess = 0 }) => {
  expect(countWords(pages)).toBeLessThanOrEqual(budget + excess);
});

test('there are at most 22 guides', () => {
  expect(guides.length).toBeLessThanOrEqual(22);
});
