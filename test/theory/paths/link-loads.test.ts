// The searches against every allowed fault set, each with its routes computed from scratch.

import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { Cancelled, Work } from '../../../src/base/work.ts';
import { canCut, linksAmong } from '../../../src/language/model/cut-links.ts';
import { accessOf } from '../../../src/language/model/network/access.ts';
import type { System } from '../../../src/language/model/system.ts';
import type { Damage } from '../../../src/theory/graphs/faults/fallible-graph.ts';
import { arcsOf } from '../../../src/theory/paths/arcs.ts';
import { noDamage, toPathFaults } from '../../../src/theory/paths/failures.ts';
import { findCarried, listCapacities, measureGauges } from '../../../src/theory/paths/gauges.ts';
import { findLostRoute } from '../../../src/theory/paths/lost-routes.ts';
import { findWorstLoads, type LoadQuestion } from '../../../src/theory/paths/worst-loads.ts';
import { FaultFamily } from '../../../src/theory/quorums/fault-sets.ts';
import { systemOf } from '../../support/compile-text.ts';
import { seedsOf } from '../../support/tries.ts';

/** Lines between whole groups make equal nodes, and those between single nodes tell some of them apart. */
function drawSystem(seed: number): System {
  const random = new Random(seed, 'loads');
  const pick = <T>(...items: T[]): T => items[random.nextInt(items.length)]!;
  const groups = ['a', 'b', 'c'];
  const part = (group: string): string => pick(group, group, group, `${group}[0]`, `${group}[1]`);
  const pair = (): string =>
    pick(['a', 'b'], ['b', 'c'], ['a', 'c'], ['c', 'a'])
      .map(part)
      .join(pick(' -- ', ' -- ', ' -> '));
  const attributes = (): string => `with (metric: ${pick(1, 1, 2, 5)}, bandwidth: ${pick(1, 4, 10)}Gbps)`;
  const budget = (): string =>
    pick(
      ...['cut 1 of nodes', 'cut 2 of south', 'cut 1 of a + b', 'crash 1 of nodes', 'crash 2 of b + c', 'crash 3 of b'],
      ...['omission 1 of b', 'omission 1 zone of [x, y]', 'outage 1 of [pipe, x]', 'outage 2 of [pipe, x, y]'],
    );
  const system = systemOf('', {
    system: `system S {
    zone x, y
    ${groups.map((name) => `node ${name}[${pick(2, 3)}] in ${pick('x', 'y', '[x, y]')} ${pick('', '', '', '(forwards: false)', '(uplink: 5Gbps)')}`).join('\n')}
    link a -- b ${attributes()}
    link south = b -- c ${attributes()}
    link north = ${pair()} ${attributes()}
    ${pick('', `link west = ${pair()} ${attributes()}`)}
    domain duct pipe = north
    traffic ${pair()} with (rate: ${pick(1, 3)}Gbps)
    traffic ${pick(pair(), 'a -> a', 'nodes -> nodes')} with (rate: ${pick(10, 700)}Mbps)
    faults F { ${budget()} ${pick('', budget())} }
  }`,
  });
  const { isMultipath: _, ...direct } = system.network;
  return seed % 3 === 0 ? { ...system, network: direct } : system;
}

function ask(system: System, count: number = 1, floor: number = 0): LoadQuestion {
  const { network, nodes, demands, faultModels } = system;
  const flows = [{ ...demands!, hosts: network.hosts }];
  const capacity = listCapacities(network, accessOf(system));
  return { network, nodeCount: nodes.length, flows, capacity, family: new FaultFamily(system, faultModels[0]!), count, floor };
}

function listSubsets<T>(items: readonly T[], most: number): T[][] {
  return most === 0
    ? [[]]
    : [[], ...items.flatMap((item, at) => listSubsets(items.slice(at + 1), most - 1).map((rest) => [item, ...rest]))];
}

function listDamages(system: System): Damage[] {
  const { budgets, cuts = [] } = system.faultModels[0]!;
  let all = [noDamage];
  for (const budget of budgets) {
    if (!('count' in budget)) continue;
    const list = budget.kind === 'outage' ? 'outages' : 'crashed';
    const pools =
      budget.kind === 'outage' ? [budget.zones] : (budget.whole?.zones.map((zone) => system.zones[zone]!.nodes) ?? [budget.nodes]);
    const sets = pools.flatMap((pool) => listSubsets(pool, budget.count));
    all = all.flatMap(({ faults, cut }) => sets.map((set) => ({ faults: { ...faults, [list]: [...faults[list], ...set] }, cut })));
  }
  for (const budget of cuts) {
    const sets = listSubsets(linksAmong(system, budget.nodes).filter(canCut(budget)), budget.count);
    all = all.flatMap(({ faults, cut }) => sets.map((set) => ({ faults, cut: [...cut, ...set] })));
  }
  return all;
}

function identify(system: System, damage: Damage): string {
  const { down, cut } = toPathFaults(system, damage);
  return `${down} ${[...new Set(cut.map(String))].sort().join(' ')}`;
}

/** Bellman and Ford, and then each demand by itself. */
function routeNaively(system: System, damage: Damage): { load: number[]; lost: number } {
  const { network, nodes, demands } = system;
  const arcs = arcsOf(network, nodes.length);
  const { from, to, cost } = arcs;
  const { down, cut } = toPathFaults(system, damage);
  const gone = new Set(cut.flatMap((link) => arcs.listDirections(link)));
  const load = new Array<number>(to.length + 2 * nodes.length).fill(0);
  let lost = 0;
  for (const target of [...new Set(demands!.to)].filter((node) => !down.includes(node))) {
    const usable = [...to.keys()].filter(
      (arc) => !gone.has(arc) && !down.includes(from[arc]!) && (to[arc] === target || !network.hosts?.[to[arc]!]),
    );
    const distance = nodes.map(({ index }) => (index === target ? 0 : Infinity));
    const total = (arc: number): number => distance[to[arc]!]! + cost[arc]!;
    for (const _ of nodes) for (const arc of usable) distance[from[arc]!] = Math.min(distance[from[arc]!]!, total(arc));
    const send = (node: number, rate: number): void => {
      if (node === target) return;
      const own = usable.filter((arc) => from[arc] === node);
      const best = own.filter((arc) => total(arc) === distance[node]);
      const first = own.find((arc) => to[arc] === target) ?? best[0]!;
      const next = network.isMultipath ? best : own.filter((arc) => to[arc] === to[first] && cost[arc] === cost[first]);
      for (const arc of next) {
        for (const gauge of [arc, to.length + node, to.length + nodes.length + to[arc]!]) load[gauge]! += rate / next.length;
        send(to[arc]!, rate / next.length);
      }
    };
    demands!.from.forEach((sender, at) => {
      if (demands!.to[at] !== target || down.includes(sender)) return;
      if (distance[sender] === Infinity) lost += demands!.rate[at]!;
      else send(sender, demands!.rate[at]!);
    });
  }
  return { load, lost };
}

test.each(seedsOf(600))('pruning changes no answer, seed %i', (seed) => {
  const system = drawSystem(seed);
  const damages = new Map(listDamages(system).map((damage) => [identify(system, damage), damage]));
  const results = new Map(Array.from(damages, ([key, damage]) => [key, routeNaively(system, damage)]));
  const { capacity, family } = ask(system);
  const worst = Array.from(capacity, (each, gauge) => Math.max(...Array.from(results.values(), ({ load }) => load[gauge]! / each)));
  for (const [count, floor] of [
    [1, 0],
    [5, 0],
    [1, 0.801234],
    [Infinity, 0.501234],
  ] as const) {
    const { peaks, isComplete } = findWorstLoads(ask(system, count, floor), new Work(1e9));
    const expected = worst.filter((each) => each > floor).sort((a, b) => b - a);
    expect(isComplete).toBe(true);
    expect(peaks.map(({ utilization }) => utilization)).toEqual(expected.slice(0, count).map((each) => expect.closeTo(each, 6)));
    for (const peak of peaks) {
      const { gauge, utilization } = peak;
      expect(results.get(identify(system, peak))!.load[gauge]! / capacity[gauge]!).toBeCloseTo(utilization, 6);
      expect(measureGauges(ask(system), toPathFaults(system, peak))[gauge]! / capacity[gauge]!).toBeCloseTo(utilization, 6);
    }
  }
  const lost = findLostRoute(family, system.demands!, new Work(1e9));
  expect(lost !== null).toBe([...results.values()].some((each) => each.lost > 0));
  if (lost) expect(results.get(identify(system, lost))!.lost / lost.rate).toBeCloseTo(1, 6);
});

test.each(seedsOf(200))('more traffic never lowers the worst load, seed %i', (seed) => {
  const system = drawSystem(seed);
  const random = new Random(seed, 'more');
  const rate = system.demands!.rate.map((each) => each * (1 + random.nextInt(2) * random.nextFloat()));
  const measure = (each: System): number => findWorstLoads(ask(each), new Work(1e9)).peaks[0]?.utilization ?? 0;
  expect(measure({ ...system, demands: { ...system.demands!, rate } })).toBeGreaterThanOrEqual(measure(system) - 1e-8);
});

const fabric = systemOf('', {
  system: `system S {
  node spine[8]  node leaf[32]
  link spine -- leaf with (bandwidth: 100Gbps)
  traffic leaf -> leaf with (rate: 400Gbps)
  faults F { crash 2 of nodes  cut 1 of nodes }
}`,
});

test('tries only a few of equal nodes', () => {
  expect(findWorstLoads(ask(fabric), new Work(2e7))).toMatchObject({ isComplete: true, peaks: [{ utilization: expect.closeTo(0.8) }] });
});

test('says when the work has run out, and can be canceled', () => {
  expect(findWorstLoads(ask(fabric), new Work(2e5)).isComplete).toBe(false);
  expect(() => findWorstLoads(ask(fabric), new Work(1e9, () => true))).toThrow(Cancelled);
});

test('the demand that is named for a gauge loads it by the stated rate', () => {
  for (const seed of seedsOf(200)) {
    const question = ask(drawSystem(seed));
    const flow = question.flows[0]!;
    const faults = { down: [seed % 6] };
    for (const [gauge, load] of measureGauges(question, faults).entries()) {
      const carried = findCarried(question, gauge, faults);
      expect((carried?.rate ?? 0) > 1).toBe(load > 0);
      const rate = flow.rate.map((own, at) => (flow.from[at] === carried?.from && flow.to[at] === carried?.to ? own : 0));
      expect(measureGauges({ ...question, flows: [{ ...flow, rate }] }, faults)[gauge]).toBeCloseTo(carried?.rate ?? 0);
    }
  }
});
