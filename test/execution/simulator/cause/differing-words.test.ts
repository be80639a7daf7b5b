import { expect, test } from 'vitest';
import { differingWords } from '../../../../src/execution/simulator/cause/differing-words.ts';

const marked = (a: string, b: string): readonly string[] =>
  differingWords(a, b).map((stretches) => stretches.map(({ text, differs }) => (differs ? `«${text}»` : text)).join(''));

test('only the words that differ are marked', () => {
  expect(marked('[Request(ticket: 1, command: "v1")]', '[Request(ticket: 2, command: "v2")]')).toEqual([
    '[Request(ticket: «1», command: «"v1"»)]',
    '[Request(ticket: «2», command: «"v2"»)]',
  ]);
});

test('names, members of enums and numbers with a unit are one word', () => {
  expect(marked('replica[1]', 'replica[2]')).toEqual(['«replica[1]»', '«replica[2]»']);
  expect(marked('Role.Leader 5ms', 'Role.Follower 5s')).toEqual(['«Role.Leader» «5ms»', '«Role.Follower» «5s»']);
});

test('what one of them has more is marked there', () => {
  expect(marked('{a, b}', '{a, b, c}')).toEqual(['{a, b}', '{a, b«, c»}']);
  expect(marked('', 'x')).toEqual(['', '«x»']);
});
