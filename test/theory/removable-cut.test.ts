import { expect, test } from 'vitest';
import { Random } from '../../src/base/random.ts';
import { Work } from '../../src/base/work.ts';
import { removableCut, sidesOf } from '../../src/theory/graphs/connectivity.ts';
import { makeGraph } from '../../src/theory/graphs/graph.ts';
import { mark } from '../../src/theory/node-marks.ts';
import { seedFrom } from '../support/tries.ts';

test('a cut among the removable nodes is found exactly if some of them separate two others', () => {
  const random = new Random(seedFrom(1), 'cuts');
  const nodes = [0, 1, 2, 3, 4, 5];
  for (let round = 0; round < 300; round++) {
    const arcs = nodes.flatMap((a) => nodes.filter((b) => a !== b && random.chance(0.7)).map((b) => [a, b] as const));
    const graph = { ...makeGraph(6, arcs), ...(random.chance(0.3) && { hosts: mark([0], 6) }) };
    const removable = nodes.filter(() => random.chance(0.4));
    const subsets = Array.from({ length: 2 ** removable.length }, (_, bits) => removable.filter((_, at) => (bits >> at) & 1));
    const cut = removableCut(graph, nodes, removable.length + 1, mark(removable, 6), new Work());
    expect(cut !== null, `round ${round}`).toBe(subsets.some((down) => sidesOf(graph, nodes, down).length > 1));
  }
});
