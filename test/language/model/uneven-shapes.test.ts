import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { countNeighbors } from '../../../src/language/model/degrees.ts';
import type { EdgeList } from '../../../src/language/model/network/edges.ts';
import { dial, linkByDegree } from '../../../src/language/model/network/uneven-shapes.ts';
import { systemOf } from '../../support/compile-text.ts';
import { casesOf } from '../../support/tries.ts';

const counts = fc.array(fc.nat(), { minLength: 2, maxLength: 12 }).map((all) => all.map((count) => count % all.length));

/** It fails on a loop or a repeated link. */
function listNeighbors(edges: EdgeList, length: number): Set<number>[] {
  const neighbors = Array.from({ length }, () => new Set<number>());
  for (let at = 0; at < edges.length; at++) {
    neighbors[edges.from(at)]!.add(edges.to(at));
    neighbors[edges.to(at)]!.add(edges.from(at));
  }
  expect(neighbors.reduce((sum, { size }) => sum + size, 0)).toBe(2 * edges.length);
  return neighbors;
}

test('no node exceeds its degree, and those that lack links are linked already', async () => {
  const property = fc.property(counts, fc.nat(), (degrees, seed) => {
    const neighbors = listNeighbors(linkByDegree(degrees, new Random(seed, '')), degrees.length);
    expect(neighbors.every(({ size }, node) => size <= degrees[node]!)).toBe(true);
    const short = [...degrees.keys()].filter((node) => neighbors[node]!.size < degrees[node]!);
    expect(short.every((a) => short.every((b) => a === b || neighbors[a]!.has(b)))).toBe(true);
  });
  await fc.assert(property, casesOf(2000));
});

test('a node opens its links, unless it has one to everybody', async () => {
  const property = fc.property(counts, fc.nat(), (dials, seed) => {
    const edges = dial(dials, new Random(seed, ''));
    const callers = Array.from({ length: edges.length }, (_, at) => edges.from(at));
    for (const [node, { size }] of listNeighbors(edges, dials.length).entries())
      if (size < dials.length - 1) expect(callers.filter((caller) => caller === node)).toHaveLength(dials[node]!);
  });
  await fc.assert(property, casesOf(2000));
});

const degreesOf = (size: number, degrees: string) => {
  const { network } = systemOf('', { system: `system S { node v[${size}]  link by_degree(v, degrees: ${degrees}) }` });
  return [...countNeighbors(network, size)];
};

test('a list is drawn from, unless it has an entry for each node', () => {
  expect(degreesOf(4, '[1, 3, 1, 1]')).toEqual([1, 3, 1, 1]);
  expect(degreesOf(1000, '[3, 3, 3, 20]').filter((degree) => degree === 20).length / 1000).toBeCloseTo(0.25, 1);
  for (const wrong of ['[]', '1.5', '[1, -1]', '4']) expect(() => degreesOf(4, wrong)).toThrow('whole numbers from 0 to 3');
});
