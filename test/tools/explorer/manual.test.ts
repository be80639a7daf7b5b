import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { reportOf } from './kit.ts';

const page = readFileSync(new URL('../../../docs/guides/exploring.md', import.meta.url), 'utf8');
// abstraction.test.ts and hunt.test.ts run the large models.
const [small = ''] = page.split('\n## Explore a large model\n');
const blocks = Array.from(small.matchAll(/^```\w+\n(.*?)^```/gms), ([, text]) => text as string);
const blockWith = (part: string): string => blocks.find((text) => text.includes(part))!;
const explore = (text: string) => reportOf(text).results[0]?.explored;

test.each(blocks.filter((text) => /^system /m.test(text)))('the explorations in example %$ of docs/guides/exploring.md pass', (text) => {
  expect(reportOf(text).results.map(({ passed }) => passed)).toEqual(text.match(/^ +explore /gm)?.map(() => true));
});

test('the worker that checks its clock still writes late', () => {
  const lock = blockWith('protocol Lock')
    .replace('var token = 0', '$&  var expiry = 0s')
    .replace('token = m.token', '$&  expiry = now + 80ms')
    .replace('send Write(token) to store', 'if now < expiry { $& }');
  expect(lock.match(/expiry/g)).toHaveLength(3);
  expect(explore(lock)?.found[0]?.what).toBe('NoLateWrite');
});

test('the written adversary breaks agreement', () => {
  const echo = blockWith('protocol Echo').replace('under OneByzantine', '$& (adversary: written)');
  expect(explore(blockWith('adversary ') + echo)?.found[0]?.what).toBe('Agreement');
});

test('the exploration in docs/guides/proving.md finds a false lemma', () => {
  const guide = readFileSync(new URL('../../../docs/guides/proving.md', import.meta.url), 'utf8');
  const election = /```dsys election.dsys\n(.*?)```/s.exec(guide)![1]!;
  const lemma = 'lemma Counted { forall a in members, p in a.votes: p.choice == p }';
  expect(explore(election.replace('proof OneLeader', `$&\n${lemma}`))?.found[0]?.what).toBe('Counted');
});
