/* The designs of `bench/designs`: the lines that their open cells name decide them. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cardOf, cellsOf } from './cells.ts';

type Edit = readonly [old: string | RegExp, replacement: string];

function edit(text: string, edits: readonly Edit[]): string {
  return edits.reduce((before, [old, replacement]) => {
    const after = before.replace(old, replacement);
    expect(after, `${old}`).not.toBe(before);
    return after;
  }, text);
}

const read = (name: string) => readFileSync(new URL(`../../bench/designs/${name}.dsys`, import.meta.url), 'utf8');

function listOpen(text: string): string[] {
  const cells = cellsOf(cardOf(text, { effort: 20 }));
  return Object.keys(cells).filter((key) => cells[key] === 'open');
}

const ratesOfDomains: Edit = [/^ {2}domain (provider|power) .*/gm, '$& with (mtbf: 3650d, mttr: 2h)'];

test('a chain is decided once its calls, places and failure rates are stated, and its RPC nodes do not lie', () => {
  const complete = edit(read('chain'), [
    ratesOfDomains,
    ['prefers chain', 'prefers serving(chain, calls: 0)'],
    [/node (lockbox|ethereum)$/gm, '$& in virginia'],
    [/faults PoisonedRpc.*/, ''],
  ]);
  expect(listOpen(complete)).toEqual([]);
});

const linesOfStorage: readonly Edit[] = [
  ratesOfDomains,
  [/node (drive|index)\[\d+\] in sites \(/g, '$&cpu: 1ms, '],
  ['serving(gateway), hot', 'serving(gateway), serving(drive), hot'],
  ['{ needs catalog }', '{ needs serving(index), catalog }  assume hot (failover: 10s) because "Measured."'],
];

const ownRouters = ['paris', 'belgium', 'london', 'holland', 'milan', 'zurich'].map(
  (zone, at) => `link ${zone} \\ border \\ validator -- border[${at}] + border[${at + 6}]`,
);

test.each<[string, Edit[]]>([
  ['all routers', []],
  ['the routers of its site', [[/link shelf .*\n.*/, ownRouters.join('\n')]]],
])('a storage network in which each host links to %s is decided once its times and failure rates are stated', (_, links) => {
  expect(listOpen(edit(read('storage'), [...links, ...linesOfStorage]))).toEqual([]);
});

test('a payment platform leaves only cut links under its protocols to runs', () => {
  const complete = edit(read('payments'), [
    ['node pg[3] in [w1, c1, n1] (', '$&cpu: 0.1ms, '],
    ['Score, ledger', 'Score, serving(pg), ledger'],
  ]);
  const open = listOpen(complete).filter((key) => !/(staying up|downtime goal outages) +under (Fiber|Cable)$/.test(key));
  expect(open).toEqual(['Authorize: downtime goal total under undefined', 'Settle: downtime goal total under undefined']);
});
