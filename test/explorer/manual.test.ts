import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { reportOf } from './kit.ts';

const examples = ['exploring', 'exploring-byzantine'].flatMap((page) =>
  [...readFileSync(new URL(`../../docs/${page}.md`, import.meta.url), 'utf8').matchAll(/^```dsys\n(.*?)^```/gms)].flatMap(([, text], at) =>
    text?.includes('explore ') ? [[at + 1, page, text] as const] : [],
  ),
);

test.each(examples)('the explorations in example %i of docs/%s.md pass', (_, __, text) => {
  expect(reportOf(text).results.map(({ passed }) => passed)).toEqual(text.match(/^ +explore /gm)?.map(() => true));
});
