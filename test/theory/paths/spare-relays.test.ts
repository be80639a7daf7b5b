import { expect, test } from 'vitest';
import { buildRoutingState, Paths } from '../../../src/theory/paths/paths.ts';
import { RouteTree } from '../../../src/theory/paths/route-tree.ts';
import { systemOf } from '../../support/compile-text.ts';
import { Draws } from '../../support/random-program.ts';

/** Groups of equal nodes, some behind NAT, whose links cost so little that ties are common. */
function draw(seed: number) {
  const draws = new Draws(Math.imul(seed, 0x9e3779b1));
  const groups = ['a', 'b', 'c', 'd', 'e'];
  const nodes = groups.map((name, at) => `node ${name}[${12 + draws.below(4)}] (nat: ${at === 0 || draws.below(4) === 0})`);
  const channels = groups.flatMap((from, at) =>
    groups.slice(at).map((to) => `channel ${from} -- ${to} with (latency: ${1 + draws.below(3)}ms)`),
  );
  const { network, nodes: all } = systemOf('', { system: `system S { ${nodes.join('\n')}\nnode hub[20]\n${channels.join('\n')} }` });
  const cuts = new Set(Array.from({ length: draws.below(20) }, () => draws.below(network.from.length)));
  const down = all.flatMap((_, node) => (draws.below(5) === 0 ? [node] : []));
  return { network, nodeCount: all.length, faults: { down, isCut: (arc: number) => cuts.has(arc) } };
}

test.each([1, 2, 3, 4, 5, 6])('searches that pass by spare relays find the same routes (seed %d)', (seed) => {
  const { network, nodeCount, faults } = draw(seed);
  const paths = new Paths(network, nodeCount, faults);
  const full = new RouteTree(buildRoutingState(network, nodeCount, faults));
  expect(paths.treeTo(0).state.spare).toContain(1);
  for (let target = 0; target < nodeCount; target++) {
    const { distance, firstArc } = full.growTo(target);
    expect(paths.treeTo(target)).toMatchObject({ distance, firstArc });
  }
});
