import { expect, test } from 'vitest';
import { quotedBy } from '../../../src/analysis/views/summary/accepted-gaps.ts';

const gap = (service: string, sequence: string) =>
  `whether \`${service}\` can stop through one failure after another: \`F\` doesn't say whether its faults recover, and with \`recovers: true\` it stops if ${sequence}`;

test('a quotation with a sequence of faults in the words of 0.6 still matches its own item', () => {
  const item = gap('Shop', '`dns` crashes, then `e[0]` and `e[1]` restart one after another, and then `e[2]` crashes');
  const today = ['Shop', 'Search'].map((name) =>
    gap(name, '`dns` crashes, then `e[0]` restarts, then `e[1]` restarts, then `e[2]` crashes'),
  );
  expect(quotedBy({ item }, today)).toEqual(today.slice(0, 1));
});
