import { expect, test } from 'vitest';
import { bundlesOf, zonedByGroup } from '../../../src/apps/panel/topology/bundles.ts';
import { layOut } from '../../../src/apps/panel/topology/layout.ts';
import { topologyView } from '../../../src/output/editor-api/topology-view.ts';
import { madeUpSystem } from './made-up-run.ts';

const groups = (size: number) => ['a', 'b', 'c', 'd', 'e', 'f', 'g'].map((name) => ({ name, size }));
const every = (count: number) => Array.from({ length: count }, (_, a) => Array.from({ length: a }, (_, b) => [b, a] as const)).flat();

test('a large network without zones is drawn by its groups, with one line between any two', () => {
  const topology = zonedByGroup(topologyView(madeUpSystem({ groups: groups(3), links: every(21) })));
  expect(topology.zones.map(({ name }) => name)).toEqual(['a', 'b', 'c', 'd', 'e', 'f', 'g']);
  const bundles = bundlesOf(topology);
  const between = bundles.filter(({ zones: [a, b] }) => a !== b);
  expect(between).toHaveLength(21);
  expect(between.every(({ links }) => links.length === 9)).toBe(true);
  expect(bundles.flatMap(({ links }) => links)).toHaveLength(210);
});

test('the zones of such a network lie around a circle and do not overlap', () => {
  const topology = zonedByGroup(topologyView(madeUpSystem({ groups: groups(3), links: every(21) })));
  const { zones } = layOut(topology, true);
  for (const [at, a] of zones.entries()) {
    for (const b of zones.slice(at + 1)) {
      expect(a.x + a.width <= b.x || b.x + b.width <= a.x || a.y + a.height <= b.y || b.y + b.height <= a.y).toBe(true);
    }
  }
});

test('a small one keeps its links', () => {
  const topology = topologyView(madeUpSystem({ groups: groups(1), links: every(7) }));
  expect(zonedByGroup(topology)).toBe(topology);
  expect(bundlesOf(topology)).toEqual([]);
});
