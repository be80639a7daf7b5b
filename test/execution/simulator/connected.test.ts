import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { areConnected } from '../../../src/execution/simulator/network/connected.ts';
import { RouteState } from '../../../src/execution/simulator/network/route-state.ts';
import { arcsOf } from '../../../src/theory/paths/arcs.ts';
import { systemOf } from '../../support/compile-text.ts';
import { seedsOf } from '../../support/tries.ts';

test('two walks find a network connected exactly if all its pairs have routes', () => {
  const system = systemOf('protocol P { }', { system: 'system S { node m[12]  link random(m, degree: 3)  run P on m }' });
  const arcs = arcsOf(system.network, system.nodes.length);
  const answers = new Set<boolean>();
  for (const seed of seedsOf(1000, 200)) {
    const random = new Random(seed, 'faults');
    const down = [...system.nodes.keys()].filter(() => random.chance(0.1));
    const faults = { down, cut: new Set([...arcs.to.keys()].filter(() => random.chance(0.15))), unnoticed: new Set<number>() };
    const asked = [...system.nodes.keys()].filter((node) => !down.includes(node) && random.chance(0.9));
    const routes = new RouteState(system, system.network, faults);
    const expected = asked.every((from) => asked.every((to) => from === to || routes.delivers(from, to)));
    expect(areConnected(arcs, faults, asked)).toBe(expected);
    answers.add(expected);
  }
  expect(answers.size).toBe(2);
});
