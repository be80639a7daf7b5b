import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { reportOf } from './kit.ts';

const examples = ['exploring', 'exploring-byzantine'].flatMap((page) =>
  [...readFileSync(new URL(`../../../docs/guides/${page}.md`, import.meta.url), 'utf8').matchAll(/^```dsys\n(.*?)^```/gms)].flatMap(
    ([, text], at) => (text?.includes('explore ') ? [[at + 1, page, text] as const] : []),
  ),
);

test.each(examples)('the explorations in example %i of docs/guides/%s.md pass', (_, __, text) => {
  expect(reportOf(text).results.map(({ passed }) => passed)).toEqual(text.match(/^ +explore /gm)?.map(() => true));
});

const blocksOf = (page: string, kind: string) =>
  [...readFileSync(new URL(`../../../docs/guides/${page}.md`, import.meta.url), 'utf8').matchAll(/^```(\w+)\n(.*?)^```/gms)].flatMap(
    ([, own, text]) => (own === kind ? [text as string] : []),
  );

test('the worker that checks its clock still writes late', () => {
  const worker = blocksOf('exploring-time', 'text').find((text) => text.startsWith('role worker'));
  const lock = blocksOf('exploring-time', 'dsys')[0]!.replace(/ {2}role worker \{.*?\n {2}\}\n/s, worker!);
  expect(lock).toContain('expiry');
  expect(reportOf(lock).results[0]?.explored?.found[0]?.what).toBe('NoLateWrite');
});

test('the written adversary breaks agreement', () => {
  const adversary = blocksOf('exploring-byzantine', 'text').find((text) => text.startsWith('adversary'));
  const echo = blocksOf('exploring-byzantine', 'dsys')[0]!.replace('under OneByzantine', 'under OneByzantine (adversary: written)');
  expect(reportOf(adversary + echo).results[0]?.explored?.found[0]?.what).toBe('Agreement');
});

test('a lease with too small a margin has two holders', () => {
  const lease = blocksOf('exploring-time', 'dsys')[1]!.replace('run Lease', 'run Lease(margin: 10ms)');
  expect(reportOf(lease).results[0]?.explored?.found[0]?.what).toBe('OneHolder');
});
