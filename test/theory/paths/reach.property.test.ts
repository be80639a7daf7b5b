// Networks with hosts, carriers, parallel links, ducts and metrics, from their text to the facts, against brute force.
import { expect, test } from 'vitest';
import { Facts } from '../../../src/analysis/facts/facts.ts';
import { articulationOf, edgeConnectivityOf } from '../../../src/analysis/facts/network-facts.ts';
import { ifDecided } from '../../../src/base/work.ts';
import { networkFigures } from '../../../src/language/model/network-goal.ts';
import { Paths } from '../../../src/theory/paths/paths.ts';
import { listSides } from '../../../src/theory/paths/sides.ts';
import { systemOf } from '../../support/compile-text.ts';
import { Draws } from '../../support/random-program.ts';
import { seedsOf } from '../../support/tries.ts';
import { findCosts, findLatencies } from './brute-force.ts';

function subsets<T>(items: readonly T[], most = items.length): T[][] {
  return items.reduce<T[][]>((all, item) => all.concat(all.filter(({ length }) => length < most).map((some) => [...some, item])), [[]]);
}

function draw(seed: number) {
  const draws = new Draws(Math.imul(seed, 0x9e3779b1));
  const some = <T>(items: readonly T[], percent: number) => items.filter(() => draws.below(100) < percent);
  const nodes = [...Array(4 + draws.below(4)).keys()];
  const members = [0, 1, ...some(nodes.slice(2), 55)];
  const stated = some(nodes, draws.of([0, 30, 50, 80]));
  const carriedBy = draws.of(['routers', 'routers', 'routers', 'routers + members', 'members', '{}']);
  const hosts = nodes.filter(
    (node) => !(carriedBy.includes('routers') && !stated.includes(node)) && !(carriedBy.includes('members') && members.includes(node)),
  );
  const [hasMetrics, oneWay, density] = [draws.below(3) === 0, draws.of([0, 0, 0, 30]), draws.of([45, 65, 85])];
  const pairs = [
    [1, 2],
    ...some(
      nodes.flatMap((a) => nodes.slice(0, a).map((b) => [a, b])),
      density,
    ),
  ];
  const links = [...pairs, ...some(pairs, draws.of([0, 25]))].map((pair, at) => {
    const [from, to] = (draws.below(2) ? pair : pair.toReversed()) as [number, number];
    const latency = draws.of([1, 1, 2, 3, 9]) * 1e6;
    return { name: `l${at}`, from, to, latency, cost: hasMetrics ? 1 + draws.below(2) : latency, isOneWay: draws.below(100) < oneWay };
  });
  const ducts = some([0, 1], 35).map(() => [draws.of(links), draws.of(links)]);
  const [fallible, cuttable] = [
    [2, ...some(nodes.toSpliced(2, 1), 70)],
    [links[0]!, ...some(links.slice(1), 70)],
  ];
  const [crashes, cuts] = draws.of([
    [0, 0],
    [1, 0],
    [2, 0],
    [0, 1],
    [0, 2],
    [1, 1],
  ] as const);
  const named = (list: readonly number[]) => list.map((node) => `v${node}`).join(' + ');
  const joined = (list: typeof links) => list.map(({ name }) => name).join(' + ');
  const text = `protocol P {
      carried by ${carriedBy}
      quorum Most = majority(members)
    }
    system S {
      ${nodes.map((node) => `node v${node} (forwards: ${!stated.includes(node)})`).join('\n')}
      ${links.map((l) => `link ${l.name} = v${l.from} ${l.isOneWay ? '->' : '--'} v${l.to} with (latency: ${l.latency}ns${hasMetrics ? `, metric: ${l.cost}` : ''})`).join('\n')}
      ${ducts.map((duct, at) => `domain d${at} = ${joined(duct)}`).join('\n')}
      faults F {
        crash ${crashes} of ${named(fallible)}
        ${cuts > 0 ? `cut ${cuts} of ${joined(cuttable)}` : ''}
        ${ducts.length > 0 ? `outage 1 of [${ducts.map((_, at) => `d${at}`)}]` : ''}
      }
      run P on ${named(members)}
    }`;
  const system = systemOf(text);
  function after(down: readonly number[], cut: typeof links) {
    const working = links.filter((link) => !cut.includes(link) && !down.includes(link.from) && !down.includes(link.to));
    const ways = working.flatMap((link) => (link.isOneWay ? [link] : [link, { ...link, from: link.to, to: link.from }]));
    const hops = findCosts(
      nodes.length,
      ways.map((way) => ({ ...way, cost: 1 })),
      hosts,
    );
    const left = members.filter((node) => !down.includes(node));
    const meet = (a: number, b: number) => hops[a]![b]! + hops[b]![a]! < Infinity;
    const isSide = (side: number[]) => side.every((a) => side.every((b) => meet(a, b)));
    return {
      left,
      hops,
      meet,
      isSplit: !isSide(left),
      sides: () => subsets(left).filter(isSide),
      latencies: () => findLatencies(nodes.length, ways, hosts, hasMetrics),
    };
  }
  const listStates = (most: number) =>
    subsets(fallible, crashes).flatMap((down) =>
      [[], ...ducts].flatMap((duct) => subsets(cuttable, most).map((cut) => after(down, [...duct, ...cut]))),
    );
  return { text, nodes, members, links, cuts, after, listStates, facts: new Facts(system, system.deployments[0]!, system.faultModels[0]!) };
}

const cases = seedsOf(1500).map(draw);
const largest = (sides: number[][]) => Math.max(...sides.map(({ length }) => length));

test('routes and sides', () => {
  for (const { text, nodes, members, after, facts } of cases) {
    const calm = after([], []);
    const paths = new Paths(facts.carried.network, nodes.length);
    expect(
      nodes.map((a) => nodes.map((b) => paths.summarizeLatencies(a, b))),
      text,
    ).toEqual(calm.latencies());
    const all = calm.sides();
    const maximal = all.filter((side) => !all.some((other) => other !== side && side.every((node) => other.includes(node))));
    expect(listSides(facts.graph, new Uint8Array(nodes.length).fill(1), members).sort(), text).toEqual(maximal.sort());
  }
});

test('a quorum holds if its members all reach each other, fails if no member reaches one, and is otherwise open', () => {
  const verdicts = cases.map(({ text, members, listStates, facts }) => {
    const states = listStates(0);
    const holds = states.every(({ sides }) => 2 * largest(sides()) > members.length);
    const fails = states.some(({ left, meet }) => left.every((a) => 2 * left.filter((b) => meet(a, b)).length <= members.length));
    const verdict = ifDecided(() => facts.available(facts.deployment.quorums[0]!.system!).verdict);
    expect([verdict === 'holds', verdict === 'fails'], text).toEqual([holds, fails]);
    return verdict;
  });
  expect(new Set(verdicts).size).toBe(3);
});

test('the figures under faults', () => {
  for (const { text, cuts, listStates, facts } of cases) {
    const states = listStates(cuts);
    const longest = (of: (state: (typeof states)[number]) => number[][]) =>
      Math.max(
        0,
        ...states.flatMap((state) => of(state).flatMap((row, a) => (state.left.includes(a) ? state.left.map((b) => row[b]!) : []))),
      );
    const expected = {
      stays_connected: states.some(({ isSplit }) => isSplit) ? Infinity : 0,
      connected_share: Math.min(...states.map(({ left, sides }) => largest(sides()) / left.length || 1)),
      worst_diameter: longest(({ hops }) => hops),
      worst_latency: longest(({ latencies }) => latencies()),
    };
    for (const figure of networkFigures)
      expect(facts.figures.get(figure), `${figure} ${text}`).toMatchObject({ value: expected[figure], bound: expected[figure] });
  }
});

test('the smallest cuts', () => {
  for (const { text, nodes, members, links, after, facts } of cases) {
    const separators = subsets(nodes).filter((down) => after(down, []).isSplit);
    const fewest = separators.length > 0 ? Math.min(...separators.map(({ length }) => length)) : members.length - 1;
    expect(facts.connectivity().value, text).toBe(fewest);
    const cuts = subsets(links, 2).filter((cut) => after([], cut).isSplit);
    expect(Math.min(3, edgeConnectivityOf(facts).value), text).toBe(Math.min(3, ...cuts.map(({ length }) => length)));
    if (fewest > 0) expect(articulationOf(facts).points, text).toEqual(separators.filter(({ length }) => length === 1).flat());
  }
});
