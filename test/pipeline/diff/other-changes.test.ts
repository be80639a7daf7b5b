import { expect, test } from 'vitest';
import { linesOf } from './compare.ts';

const system = (settings: string, more = ''): string => `import Etcd from "dsys/products"
system S {
  zone a, b, c
  node etcd[3] in [a, b, c]
  faults One { crash 1 of etcd }
  run Etcd${settings} on etcd
  ${more}
}`;

test('a changed setting is named, whether it is added, removed or taken from a constant', () => {
  const line = (from: boolean): string => `neutral: The setting \`pre_vote\` of \`Etcd\` changed from \`${from}\` to \`${!from}\``;
  expect(linesOf(system(''), system('(pre_vote: false)'))).toContain(line(true));
  expect(linesOf(system('(pre_vote: false)'), system(''))).toContain(line(false));
  expect(linesOf(system('(pre_vote: p)', 'const p = true'), system('(pre_vote: p)', 'const p = false'))).toContain(line(true));
  expect(linesOf(system(''), system('(pre_vote: true)'))).toEqual([]);
});

test.each([
  'change Move { node n in c  goal etcd[0..1] + n }',
  'change Move { restart etcd accept stops because "It takes seconds." }',
  'faults Cut { cut 1 of etcd }  change Move { node n in c  move etcd[2] to n }',
])('deleting a finished migration is no improvement: %s', (more) => {
  expect(linesOf(system('', more), system('', more.replace(/change .*/, '')))).toEqual(['neutral: The migration `Move` was deleted']);
});

test('a change in cost is named', () => {
  const priced = (count: number): string => `system S { node api[${count}] (cost: 70)  node db (cost: 0.1) }`;
  expect(linesOf(priced(2), priced(3))).toContain('neutral: The nodes now cost 210.1 instead of 140.1');
});
