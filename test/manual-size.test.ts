/* The manual stays short. A word is whatever `wc -w` counts. The pages of single findings and protocols aren't part of it. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readPage } from './support/manual.ts';

/** The most words of each written page. Lower a limit with each cut, and never raise it. */
const limits: Readonly<Record<string, number>> = {
  README: 234,
  'guides/audit': 5_266,
  'guides/editor': 2_594,
  'guides/exploring': 4_585,
  'guides/networks': 1_579,
  'guides/programs': 4_309,
  'guides/proving': 1_736,
  'guides/review': 2_661,
  'guides/services': 3_919,
  'guides/simulation': 1_849,
  'guides/tutorial': 1_124,
  'guides/validators': 2_236,
  'reference/calculations': 8_336,
  'reference/cli': 6_260,
  'reference/fixes': 3_289,
  'reference/formats': 6_185,
  'reference/language': 8_672,
  'reference/maps': 1_819,
  'reference/protocols': 8_331,
  'reference/runs': 6_949,
  'reference/studies': 603,
  'reference/systems': 1_311,
  'background/measurements': 7_075,
  'background/trust': 1_499,
};

const generated: readonly string[] = ['reference/built-ins', 'reference/products', 'reference/findings'];
const forContributors: readonly string[] = ['architecture', 'background/dependencies', 'background/marketplace'];

const countWords = (...pages: string[]): number => pages.flatMap((page) => readPage(page).match(/\S+/g) ?? []).length;

test.each(Object.entries(limits))('%s has at most %i words', (page, limit) => {
  expect(countWords(page)).toBeLessThanOrEqual(limit);
});

test('the generated lists and the pages for contributors stay within their limits', () => {
  expect(countWords(...generated)).toBeLessThanOrEqual(27_400);
  expect(countWords(...forContributors)).toBeLessThanOrEqual(3_157);
});

test('every page has a limit', () => {
  const pages: string[] = ['', 'guides/', 'reference/', 'background/'].flatMap((folder) =>
    readdirSync(new URL(`../docs/${folder}`, import.meta.url)).flatMap((name) => (name.endsWith('.md') ? folder + name.slice(0, -3) : [])),
  );
  expect(pages.toSorted()).toEqual([...Object.keys(limits), ...generated, ...forContributors].toSorted());
});
