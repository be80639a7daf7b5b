import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { DesignPoint, DesignRequest } from '../../../src/analysis/design/request.ts';
import { Work } from '../../../src/base/work.ts';
import { designFor } from '../../../src/pipeline/design.ts';
import { holds } from '../../../src/theory/quorums/formula.ts';
import { sameCost } from '../../../src/theory/strategy/branch-and-bound.ts';
import { bestOverFew } from '../../../src/theory/strategy/few-nodes.ts';
import { leastCost } from '../../../src/theory/strategy/linear-programme.ts';
import { lowerBoundOf } from '../../../src/theory/strategy/lower-bound.ts';
import type { OptimizationTask } from '../../../src/theory/strategy/task.ts';
import { casesOf } from '../../support/tries.ts';
import { bits, maskOf } from '../../theory/brute-force.ts';
import { checkText } from '../checks/findings-of.ts';
import { range } from '../checks/systems.ts';

/*
 * Quorums over several regions, compared with every quorum system there is: each with all its quorums, and every client
 * choosing by itself.
 */

/** A system of up to four stores and a client in each zone. */
interface Regions {
  readonly stores: readonly { readonly zone: number; readonly reads: number; readonly writes: number }[];
  /** Calls a second of the client in each zone. */
  readonly rates: readonly number[];
  /** One way, ms, between each two zones; inside one it is 1 ms. */
  readonly apart: readonly number[];
  readonly crashes: number;
  readonly outages: number;
}

const zones = ['eu', 'us', 'asia'] as const;
const pairs = [
  [0, 1],
  [0, 2],
  [1, 2],
] as const;

const store = fc.record({
  zone: fc.integer({ min: 0, max: 2 }),
  reads: fc.integer({ min: 10, max: 40 }),
  writes: fc.integer({ min: 5, max: 40 }),
});
const regions: fc.Arbitrary<Regions> = fc.record({
  // No two are alike: then a strategy names each quorum.
  stores: fc
    .array(store, { minLength: 2, maxLength: 4 })
    .map((stores) => stores.map((store, i) => ({ ...store, reads: store.reads + i / 10 }))),
  rates: fc.array(fc.constantFrom(1, 1, 5, 20), { minLength: 3, maxLength: 3 }),
  apart: fc.array(fc.integer({ min: 2, max: 120 }), { minLength: 3, maxLength: 3 }),
  crashes: fc.constantFrom(0, 0, 1),
  outages: fc.constantFrom(0, 1, 1),
});

function textOf({ stores, rates, apart, crashes, outages }: Regions): string {
  return `
    protocol Shop { operation Buy() on c: Buy { reply to c } }
    system Regions {
      zone ${zones.join('  zone ')}
      ${stores.map(({ zone, reads, writes }, i) => `node s${i} in ${zones[zone]} (read_capacity: ${reads}/s, write_capacity: ${writes}/s)`).join('\n')}
      ${zones.map((zone) => `node ${zone}_app in ${zone}`).join('\n')}
      channel nodes -- nodes with (latency: 1ms)
      ${pairs.map(([a, b], i) => `channel ${zones[a]} -- ${zones[b]} with (latency: ${apart[i]}ms)`).join('\n')}
      faults Some { crash ${crashes} of ${stores.map((_, i) => `s${i}`).join(' + ')}  outage ${outages} of [${zones.join(', ')}] }
      quorum Read = ${stores.map((_, i) => `s${i}`).join(' * ')}
      quorum Write = ${stores.map((_, i) => `s${i}`).join(' + ')}
      run Shop on ${stores.map((_, i) => `s${i}`).join(' + ')}
      ${zones.map((zone, i) => `workload ${zone}_buys on ${zone}_app { call Buy() to s0 with (rate: ${rates[i]}/s) }`).join('\n')}
    }`;
}

const wishes = fc.record({
  goal: fc.constantFrom('throughput' as const, 'latency' as const, 'network' as const),
  reads: fc.constantFrom(0, 0.2, 0.5, 0.9, 1),
  minThroughput: fc.constantFrom(null, null, 12, 25),
  maxLatency: fc.constantFrom(null, null, 40e6, 120e6),
});
type Wish = typeof wishes extends fc.Arbitrary<infer T> ? T : never;

/** Of every set of nodes whether it is a quorum: all families to which a set belongs if a part of it does. */
const families = new Map(
  [2, 3, 4].map((nodes) => {
    const sets = 1 << nodes;
    const all = range(2 ** sets).filter((family) =>
      range(sets).every((set) => !((family >> set) & 1) || range(nodes).every((node) => (family >> (set | (1 << node))) & 1)),
    );
    return [nodes, all.map((family) => range(sets).filter((set) => (family >> set) & 1))] as const;
  }),
);

/** How long each client waits for each store, ns. */
function waits({ stores, apart }: Regions): number[][] {
  const between = (a: number, b: number): number => (a === b ? 1 : (apart[pairs.findIndex(([x, y]) => x + y === a + b)] as number));
  return zones.map((_, zone) => stores.map((store) => 2e6 * between(zone, store.zone)));
}

/** The sets of stores that can fail together. */
function lossesOf({ stores, crashes, outages }: Regions): number[] {
  const inZone = zones.map((_, zone) => maskOf(range(stores.length).filter((i) => stores[i]?.zone === zone)));
  return [0, ...(outages ? inZone : [])].flatMap((gone) => [gone, ...(crashes ? stores.map((_, i) => gone | (1 << i)) : [])]);
}

/** The best value of any quorum system: operations a second, ns, or nodes asked; null if none is within the limits. */
function bestOfAll(of: Regions, wish: Wish): number | null {
  const { stores } = of;
  const everything = 2 ** stores.length - 1;
  const losses = lossesOf(of);
  const values = (families.get(stores.length) ?? []).flatMap((reads) => {
    const writes = range(everything + 1).filter((set) => reads.every((read) => read & set));
    if (reads.includes(0) || writes.includes(0)) return [];
    if (!losses.every((gone) => reads.includes(everything & ~gone) && writes.includes(everything & ~gone))) return [];
    return priceOf(of, wish, minimal(reads), minimal(writes)) ?? [];
  });
  if (values.length === 0) return null;
  return wish.goal === 'throughput' ? Math.max(...values) : Math.min(...values);
}

function minimal(sets: readonly number[]): number[] {
  return sets.filter((set) => !sets.some((other) => other !== set && (other & ~set) === 0));
}

function priceOf(of: Regions, wish: Wish, reads: readonly number[], writes: readonly number[]): number | null {
  const { stores, rates } = of;
  const total = rates.reduce((sum, rate) => sum + rate, 0);
  const wait = waits(of);
  const choices = rates.flatMap((rate, client) =>
    [reads, writes].flatMap((quorums, kind) =>
      quorums.map((quorum) => {
        const often = kind === 0 ? wish.reads : 1 - wish.reads;
        const nodes = bits(quorum);
        return {
          group: 2 * client + kind,
          rate: rate / total,
          latency: (often * Math.max(...nodes.map((node) => wait[client]?.[node] as number))) / 1e8,
          size: often * nodes.length,
          loads: stores.map((store, i) => (nodes.includes(i) ? (10 * often) / (kind === 0 ? store.reads : store.writes) : 0)),
        };
      }),
    ),
  );
  // The last variable is the load of the busiest node, in tenths.
  const row = (each: (choice: (typeof choices)[number]) => number, busiest: number): number[] => [...choices.map(each), busiest];
  const rows = range(6).map((group) => row((choice) => (choice.group === group ? 1 : 0), 0));
  const limits = range(6).map((group) => (rates[group >> 1] as number) / total);
  stores.forEach((_, i) => {
    rows.push(row(({ loads }) => loads[i] as number, -1));
    limits.push(0);
  });
  if (wish.minThroughput !== null) {
    rows.push(row(() => 0, 1));
    limits.push(10 / wish.minThroughput);
  }
  if (wish.maxLatency !== null) {
    rows.push(row(({ latency }) => latency, 0));
    limits.push(wish.maxLatency / 1e8);
  }
  const costs = wish.goal === 'throughput' ? row(() => 0, 1) : row((choice) => (wish.goal === 'latency' ? choice.latency : choice.size), 0);
  const found = leastCost({ costs, rows, limits, equalities: 6 }, new Work());
  return found && (wish.goal === 'throughput' ? 10 / found.cost : wish.goal === 'latency' ? 1e8 * found.cost : found.cost);
}

/** What a strategy comes to if clients choose as it says. */
function told(of: Regions, { strategy }: DesignPoint, { reads }: Wish): { throughput: number; latency: number; network: number } {
  const total = of.rates.reduce((sum, rate) => sum + rate, 0);
  const loads = of.stores.map(() => 0);
  const sums = { latency: 0, network: 0 };
  of.rates.forEach((rate, client) => {
    const own = strategy.clients.find(({ nodes }) => nodes.includes(`${zones[client]}_app`)) ?? strategy;
    for (const kind of ['reads', 'writes'] as const) {
      for (const { share, nodes } of own[kind].quorums) {
        const often = (rate / total) * share * (kind === 'reads' ? reads : 1 - reads);
        const asked = nodes.map((name) => Number(name.slice(1)));
        sums.latency += often * Math.max(...asked.map((node) => waits(of)[client]?.[node] as number));
        sums.network += often * asked.length;
        for (const node of asked) loads[node] = (loads[node] as number) + often / (of.stores[node]?.[kind] as number);
      }
    }
  });
  return { ...sums, throughput: 1 / Math.max(...loads) };
}

function wishFor({ crashes, outages }: Regions, { goal, reads, minThroughput, maxLatency }: Wish): DesignRequest {
  const workload = [{ reads, weight: 1 }];
  // Without any faults in the file, one node would have to be able to fail.
  const survive = crashes + outages > 0 ? null : { nodes: 0, zones: null };
  return {
    goal,
    workload,
    minThroughput,
    maxLatency,
    maxNodes: null,
    spare: 0,
    survive,
    from: null,
    quorums: null,
    nodes: [],
  };
}

/** The solver cycles when it breaks the tie between the quickest strategies. */
const cycling: [Regions, Wish] = [
  {
    stores: [
      { zone: 2, reads: 10, writes: 5 },
      { zone: 0, reads: 11.1, writes: 5 },
      { zone: 2, reads: 10.2, writes: 5 },
      { zone: 1, reads: 29.3, writes: 5 },
    ],
    rates: [1, 1, 1],
    apart: [106, 109, 11],
    crashes: 1,
    outages: 0,
  },
  { goal: 'latency', reads: 1, minThroughput: null, maxLatency: null },
];

describe('quorums over several regions', () => {
  it('are the best of all, with a strategy that does what it says', async () => {
    await fc.assert(
      fc.property(regions, wishes, (of, wish) => {
        const [code] = checkText(textOf(of)).systems;
        const answer = designFor(code as NonNullable<typeof code>, wishFor(of, wish), { effort: 1 });
        if ('refused' in answer) throw new Error(answer.refused);
        const { best, isProved } = answer.design;
        const expected = bestOfAll(of, wish);
        expect(isProved).toBe(true);
        if (expected === null || best === null) {
          expect(best?.[wish.goal] ?? null).toBe(expected);
          return;
        }
        const near = (actual: number | null, value: number): void => {
          expect((actual ?? Number.NaN) / value).toBeCloseTo(1, 5);
        };
        near(best[wish.goal], expected);
        const seen = told(of, best, wish);
        near(best.throughput, seen.throughput);
        near(best.latency, seen.latency);
        near(best.network, seen.network);
      }),
      { ...casesOf(300), examples: [cycling] },
    );
  });

  it('are never better than what is known of systems too large to try all quorums', async () => {
    await fc.assert(
      fc.property(regions, wishes, (of, { goal, reads }) => {
        const { stores, rates } = of;
        const wait = waits(of);
        const losses = lossesOf(of).map((gone) => Uint8Array.from(stores, (_, i) => 1 - ((gone >> i) & 1)));
        const task: OptimizationTask = {
          nodes: range(stores.length),
          figures: {
            nodeCount: stores.length,
            readCapacity: (node) => stores[node]?.reads as number,
            writeCapacity: (node) => stores[node]?.writes as number,
            latency: (node, client) => wait[client]?.[node] as number,
            askers: rates.map((rate) => rate / rates.reduce((sum, each) => sum + each, 0)),
          },
          workload: [{ reads, weight: 1 }],
          failures: 0,
          survives: (formula) => losses.every((left) => holds(formula, left)),
          groupings: [],
          minimize: goal === 'throughput' ? 'load' : goal,
        };
        const { bound, isProved } = bestOverFew(task, new Work());
        expect(isProved).toBe(true);
        expect(lowerBoundOf(task, new Work())).toBeLessThanOrEqual(bound * (1 + sameCost));
      }),
      casesOf(1000, 100),
    );
  });
});
