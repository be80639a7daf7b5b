// What faults leave of a network, and the links that repair it, against brute force.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Work } from '../../src/base/work.ts';
import { type NetworkFigure, networkFigures } from '../../src/language/model/network-goal.ts';
import type { FaultModel, System } from '../../src/language/model/system.ts';
import { articulation } from '../../src/theory/graphs/articulation.ts';
import { connectivity } from '../../src/theory/graphs/connectivity.ts';
import { GreedyFan } from '../../src/theory/graphs/fan.ts';
import { findFigure } from '../../src/theory/graphs/faults/figures.ts';
import { graphOf } from '../../src/theory/graphs/graph.ts';
import { pack } from '../../src/theory/graphs/packed.ts';
import { profileNetwork } from '../../src/theory/graphs/profile.ts';
import { augment, withLinks } from '../../src/theory/graphs/repair/augment.ts';
import { FaultFamily, goneNodes, unresponsive } from '../../src/theory/quorums/fault-sets.ts';
import { type Pairs, randomFaults } from '../analysis/checks/network/random-systems.ts';
import { faults, range, sketch, strike } from '../analysis/checks/systems.ts';
import { casesOf } from '../support/tries.ts';
import { admissible, bits, maskOf } from './brute-force.ts';
import { findCosts, findLatencies } from './paths/brute-force.ts';

type Pair = Pairs[number];

function subsets<Item>(items: readonly Item[], most: number): Item[][] {
  return most <= 0 ? [[]] : [[], ...items.flatMap((item, at) => subsets(items.slice(at + 1), most - 1).map((rest) => [item, ...rest]))];
}

const allPairs = (n: number): Pairs => range(n).flatMap((b) => range(b).map((a): Pair => [a, b]));
const has = (links: Pairs, a: number, b: number) => links.some((link) => link.includes(a) && link.includes(b));
const linksOf = ({ network, nodes }: System): Pairs =>
  network.complete ? allPairs(nodes.length) : Array.from(network.from, (from, at): Pair => [from, network.to[at]!]);

/** The latency of a link is the index of its class. */
function distances(system: System, isTimed: boolean, gone: readonly number[], cut: Pairs): number[][] {
  const ways = linksOf(system).flatMap(([from, to], at) => {
    if (gone.includes(from) || gone.includes(to) || has(cut, from, to)) return [];
    const latency = isTimed ? (system.network.linkClass[at] ?? 0) : 1;
    const way = { from, to, latency, cost: Math.max(1, latency) };
    return system.network.directed[at] ? [way] : [way, { ...way, from: to, to: from }];
  });
  return isTimed ? findLatencies(system.nodes.length, ways, [], false) : findCosts(system.nodes.length, ways, []);
}

function measure(figure: NetworkFigure, system: System, members: readonly number[], gone: readonly number[], cut: Pairs): number {
  const far = distances(system, figure === 'worst_latency', gone, cut);
  const left = members.filter((node) => !gone.includes(node));
  const sizes = left.map((a) => left.filter((b) => far[a]![b]! + far[b]![a]! < Infinity).length);
  if (figure === 'connected_share') return left.length === 0 ? 1 : Math.max(...sizes) / left.length;
  const longest = Math.max(0, ...left.flatMap((a) => left.map((b) => far[a]![b]!)));
  return figure === 'stays_connected' && longest < Infinity ? 0 : longest;
}

function* measureAll(figure: NetworkFigure, system: System, members: readonly number[], model: FaultModel): Generator<number> {
  const { count = 0, nodes = [] } = model.cuts?.[0] ?? {};
  const cuttable = allPairs(system.nodes.length).filter(([a, b]) => has(linksOf(system), a, b) && nodes.includes(a) && nodes.includes(b));
  for (const gone of admissible(system, model, unresponsive))
    for (const cut of subsets(cuttable, count)) yield measure(figure, system, members, bits(gone), cut);
}

/** Dense enough to survive some faults, with latencies and a `cut` budget. */
const networks = (most: number, kinds: readonly ('two-way' | 'one-way' | 'mesh')[], densities: readonly number[]) =>
  randomFaults(most).chain(({ system, model, random: { n, members } }) =>
    fc
      .record({
        kind: fc.constantFrom(...kinds),
        density: fc.constantFrom(...densities),
        dice: fc.array(fc.noBias(fc.nat(99)), { minLength: n * n, maxLength: n * n }),
        count: fc.constantFrom(0, 0, 1, 1, 2),
        nodes: fc.oneof(fc.constant(range(n)), fc.subarray(range(n))),
      })
      .map(({ kind, density, dice, count, nodes }) => {
        const pairs =
          kind === 'one-way'
            ? allPairs(n).flatMap(
                ([a, b]): Pairs => [
                  [a, b],
                  [b, a],
                ],
              )
            : allPairs(n);
        const links = pairs.filter(([a, b]) => dice[a * n + b]! < density);
        const plain = sketch({ nodes: n, ...(kind !== 'mesh' && { links, directed: kind === 'one-way' }) }).network;
        const classes = range(5).map((value) => ({ ...plain.classes[0]!, latency: { kind: 'constant' as const, value } }));
        const network = { ...plain, classes, linkClass: plain.from.map((a, at) => dice[a * n + plain.to[at]!]! % 5) };
        return {
          system: { ...system, network },
          members,
          model: { ...model, ...(count > 0 && { cuts: [{ count, nodes, span: model.span }] }) },
        };
      }),
  );

/** Runs out after a few traversals, whatever a search adds for the size of the network. */
class Scarce extends Work {
  override again(): Work {
    return new Scarce(this.limit);
  }
}

test.each(networkFigures)('%s is the worst of all allowed faults, and too little work only widens its range', async (figure) => {
  await fc.assert(
    fc.property(
      networks(7, ['two-way', 'two-way', 'one-way', 'mesh'], [50, 70, 90]),
      fc.integer({ min: 200, max: 2000 }),
      ({ system, model, members }, steps) => {
        const sign = figure === 'connected_share' ? -1 : 1;
        const worst = [...measureAll(figure, system, members, model)].reduce((a, b) => (sign * b > sign * a ? b : a));
        const question = { figure, members, family: new FaultFamily(system, model), seed: 1 };
        const found = findFigure(question, new Work());
        expect([found.value, found.bound]).toEqual([worst, worst]);
        const gone = goneNodes(system, found.faults);
        expect(admissible(system, model, unresponsive).has(maskOf(gone))).toBe(true);
        expect(found.cut.length).toBeLessThanOrEqual(model.cuts?.[0]?.count ?? 0);
        expect(
          measure(
            figure,
            system,
            members,
            gone,
            found.cut.map(([a, b]): Pair => [a, b]),
          ),
        ).toBe(worst);
        if (system.network.complete) return;
        const { value, bound } = findFigure(question, new Scarce(steps));
        expect(sign * value <= sign * worst && sign * worst <= sign * bound).toBe(true);
      },
    ),
    casesOf(2000),
  );
});

test.each(['links', 'length'] as const)('a repair has the least %s of all that work', async (minimize) => {
  const lengthOf = ([a, b]: Pair) => 1 + (((a + 2) * (b + 2)) % 7);
  const costOf = (links: Pairs) => links.reduce((sum, link) => sum + (minimize === 'links' ? 1 : lengthOf(link)), 0);
  await fc.assert(
    fc.property(networks(6, ['two-way'], [45, 65]), ({ system, model, members }) => {
      const works = (links: Pairs) => {
        for (const value of measureAll('stays_connected', { ...system, network: withLinks(system.network, links) }, members, model))
          if (value > 0) return false;
        return true;
      };
      const missing = allPairs(system.nodes.length).filter(([a, b]) => !has(linksOf(system), a, b));
      const found = augment(new FaultFamily(system, model), members, { lengthOf, minimize }, new Work());
      if (found === null) return void expect(works(missing)).toBe(false);
      expect([found.isOptimal, works(found.links)]).toEqual([true, true]);
      expect(subsets(missing, missing.length).find((links) => costOf(links) < costOf(found.links) && works(links))).toBeUndefined();
    }),
    casesOf(1500),
  );
});

test('a tree needs half as many links as it has leaves, or one fewer than its largest degree', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(), { minLength: 2, maxLength: 60, size: 'max' }), fc.integer({ min: 1, max: 40 }), (parents, inner) => {
      const n = parents.length + 1;
      const system = sketch({ nodes: n, links: parents.map((parent, at): Pair => [parent % Math.min(inner, at + 1), at + 1]) });
      const degrees = graphOf(system.network, n).out.map(({ length }) => length);
      const family = new FaultFamily(system, faults(strike('crash', 1, range(n))));
      const { links } = augment(family, range(n), { lengthOf: () => 1, minimize: 'links' }, new Work())!;
      expect(links.length).toBe(Math.max(Math.ceil(degrees.filter((degree) => degree === 1).length / 2), Math.max(...degrees) - 1));
      expect(articulation(graphOf(withLinks(system.network, links), n), range(n), new Work()).points).toEqual([]);
    }),
    casesOf(3000),
  );
});

test('random faults are judged by their true probability', () => {
  // The hub of a star is among 2 of 40 nodes in 5% of all draws.
  const system = sketch({ nodes: 40, links: range(39).map((leaf): Pair => [39, leaf]) });
  const judge = (risk: number, seed: number) => {
    const family = new FaultFamily(system, faults({ ...strike('crash', 2, range(40)), risk } as never));
    return findFigure({ figure: 'stays_connected', family, members: range(40), seed }, new Work());
  };
  const { value, faults: drawn, sample } = judge(0.001, 1);
  expect([value, drawn.crashed.length, drawn.crashed[1]]).toEqual([Infinity, 2, 39]);
  expect(Math.abs(sample!.values.filter(Boolean).length / 3000 - 0.05)).toBeLessThan(0.012);
  // At the very edge, each verdict is allowed in 5% of the samples.
  const atEdge = range(200).map((seed) => judge(0.05, seed));
  expect(atEdge.filter(({ bound }) => bound === 0).length).toBeLessThan(19);
  expect(atEdge.filter(({ value }) => value > 0).length).toBeLessThan(19);
});

test('the profile has the paths, clustering and hubs of the definitions', async () => {
  const graphs = fc
    .integer({ min: 2, max: 45 })
    .chain((n) =>
      fc.tuple(fc.constant(n), fc.subarray([...allPairs(n)], { minLength: 1, maxLength: Math.min(3 * n, allPairs(n).length) })),
    );
  await fc.assert(
    fc.property(graphs, ([n, links]) => {
      const system = sketch({ nodes: n, links });
      const { paths, clustering, percolation } = profileNetwork(system.network, n, false);
      const far = distances(system, false, [], []);
      const [part] = far.map((row) => range(n).filter((b) => row[b]! < Infinity)).sort((a, b) => b.length - a.length);
      const hops = part!.flatMap((a) => part!.map((b) => far[a]![b]!)).filter(Boolean);
      expect(paths.meanHops).toBeCloseTo(hops.reduce((sum, each) => sum + each) / hops.length, 9);
      expect(paths.hops.most).toBe(Math.max(...hops));
      const near = far.map((row) => range(n).filter((b) => row[b] === 1));
      const local = near.map(
        (own) => own.flatMap((a) => own.filter((b) => far[a]![b] === 1)).length / (own.length * (own.length - 1) || 1),
      );
      expect(clustering).toBeCloseTo(local.reduce((sum, each) => sum + each) / n, 9);
      const hubs = range(n).sort((a, b) => near[b]!.length - near[a]!.length);
      expect(percolation.hubs[20]).toBeCloseTo(measure('connected_share', system, range(n), hubs.slice(0, Math.floor(n / 5)), []), 5);
    }),
    casesOf(300),
  );
});

test('the greedy search never finds more disjoint paths than there are', async () => {
  await fc.assert(
    fc.property(fc.subarray(allPairs(8).slice(1)), (links) => {
      const graph = graphOf(sketch({ nodes: 8, links }).network, 8);
      const { value } = connectivity(graph, [0, 1], new Work());
      const fan = new GreedyFan(pack(graph.out));
      const target = Uint8Array.from(range(8), (node) => Number(graph.out[1]!.includes(node)));
      expect(fan.hasPaths(0, target, value + 1, new Work())).toBe(false);
      expect(fan.hasPaths(0, target, 1, new Work())).toBe(value > 0);
    }),
    casesOf(2000),
  );
});
