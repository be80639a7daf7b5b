import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { solve } from 'yalps';
import { Work } from '../../src/base/work.ts';
import { type Formula, holds, leaves } from '../../src/theory/quorums/formula.ts';
import { factor } from '../../src/theory/strategy/factor.ts';
import type { Goal, Workload } from '../../src/theory/strategy/mix.ts';
import { searchSystem } from '../../src/theory/strategy/search.ts';
import { sizeOf, smallest } from '../../src/theory/strategy/sets.ts';
import type { OptimizationTask } from '../../src/theory/strategy/task.ts';
import { runs } from '../analysis/checks/random-systems.ts';
import { range } from '../analysis/checks/systems.ts';
import { bits, maskOf } from './brute-force.ts';

const asSet = (mask: number, nodes: number): Uint8Array => Uint8Array.from(range(nodes), (node) => (mask >> node) & 1);

/** Every family of sets over so many nodes that has, with each set, all that contain it. Of four nodes there are 168. */
function monotoneFamilies(nodes: number): Uint8Array[] {
  if (nodes === 0) return [Uint8Array.of(0), Uint8Array.of(1)];
  const fewer = monotoneFamilies(nodes - 1);
  return fewer.flatMap((without) =>
    fewer
      .filter((having) => without.every((is, set) => is <= (having[set] as number)))
      .map((having) => Uint8Array.of(...without, ...having)),
  );
}

interface Case {
  readonly nodes: number;
  readonly readCapacity: readonly number[];
  readonly writeCapacity: readonly number[];
  readonly latency: readonly number[];
  readonly workload: Workload;
  /** Sets of nodes that may be lost together, and all their parts. */
  readonly losses: readonly number[];
  /** How many nodes of a quorum may fail during an operation. */
  readonly failures: number;
  readonly minimize: Goal;
  readonly limits: Readonly<Partial<Record<Goal, number>>>;
}

/** Sets that are quorums whichever so many of their nodes fail. */
function withSpare(family: Uint8Array, failures: number): Uint8Array {
  if (failures === 0) return family;
  const before = withSpare(family, failures - 1);
  return before.map((is, set) => (is && bits(set).every((node) => before[set & ~(1 << node)]) ? 1 : 0));
}

/** The least value of one quorum system, with every quorum spelled out; Infinity where the limits can't be met. */
function leastValue(reads: Uint8Array, given: Case): number {
  const last = reads.length - 1;
  const writes = reads.map((_, set) => 1 - (reads[last & ~set] as number));
  const quorums = { read: smallest(withSpare(reads, given.failures)), write: smallest(withSpare(writes, given.failures)) };
  if (quorums.read.length === 0 || quorums.write.length === 0) return Number.POSITIVE_INFINITY;
  const constraints: Record<string, { equal?: number; max?: number }> = { read: { equal: 1 }, write: { equal: 1 } };
  const variables: Record<string, Record<string, number>> = {};
  const share = given.workload.reduce((sum, { reads: of, weight }) => sum + of * weight, 0);
  for (const kind of ['read', 'write'] as const) {
    for (const quorum of quorums[kind]) {
      const often = kind === 'read' ? share : 1 - share;
      const variable: Record<string, number> = {
        [kind]: 1,
        network: often * sizeOf(quorum),
        latency: often * Math.max(...bits(quorum).map((node) => given.latency[node] as number)),
      };
      given.workload.forEach(({ reads: of }, w) => {
        for (const node of bits(quorum)) {
          variable[`${w}/${node}`] =
            kind === 'read' ? of / (given.readCapacity[node] as number) : (1 - of) / (given.writeCapacity[node] as number);
        }
      });
      variables[`${kind} ${quorum}`] = variable;
    }
  }
  given.workload.forEach(({ weight }, w) => {
    const busiest: Record<string, number> = { load: weight };
    for (const node of range(given.nodes)) {
      constraints[`${w}/${node}`] = { max: 0 };
      busiest[`${w}/${node}`] = -1;
    }
    variables[`busiest ${w}`] = busiest;
  });
  for (const [goal, limit] of Object.entries(given.limits)) constraints[goal] = { max: limit };
  const { status, result } = solve({ direction: 'minimize', objective: given.minimize, constraints, variables }, { precision: 1e-10 });
  return status === 'optimal' ? result : Number.POSITIVE_INFINITY;
}

function bruteForce(given: Case): number {
  const last = (1 << given.nodes) - 1;
  const all = monotoneFamilies(given.nodes).filter((reads) => given.losses.every((lost) => reads[last & ~lost] === 1 && reads[lost] === 0));
  return Math.min(Number.POSITIVE_INFINITY, ...all.map((reads) => leastValue(reads, given)));
}

function taskOf(given: Case): OptimizationTask {
  const survives = (formula: Formula): boolean =>
    given.losses.every((lost) => holds(formula, asSet(((1 << given.nodes) - 1) & ~lost, given.nodes)));
  const { load, network, latency } = given.limits;
  return {
    nodes: range(given.nodes),
    figures: {
      nodeCount: given.nodes,
      readCapacity: (node) => given.readCapacity[node] as number,
      writeCapacity: (node) => given.writeCapacity[node] as number,
      latency: (node) => given.latency[node] as number,
    },
    workload: given.workload,
    failures: given.failures,
    survives,
    groupings: [],
    minimize: given.minimize,
    ...(load === undefined ? {} : { loadLimit: load }),
    ...(network === undefined ? {} : { networkLimit: network }),
    ...(latency === undefined ? {} : { latencyLimit: latency }),
  };
}

const workloads = fc.oneof(
  fc.constantFrom(0, 0.3, 0.5, 0.9, 1).map((reads): Workload => [{ reads, weight: 1 }]),
  fc.constantFrom(0.2, 0.5, 0.75).map(
    (weight): Workload => [
      { reads: 0.9, weight },
      { reads: 0.2, weight: 1 - weight },
    ],
  ),
);

const cases: fc.Arbitrary<Case> = fc.integer({ min: 1, max: 4 }).chain((nodes) => {
  const numbers = (...of: number[]): fc.Arbitrary<number[]> => fc.array(fc.constantFrom(...of), { minLength: nodes, maxLength: nodes });
  return (
    fc
      .record({
        nodes: fc.constant(nodes),
        readCapacity: numbers(1, 2, 4),
        writeCapacity: numbers(1, 1.5, 2),
        latency: numbers(1, 2, 5),
        workload: workloads,
        losses: fc.oneof(
          fc.constant(range(nodes).map((node) => 1 << node)),
          fc.array(fc.subarray(range(nodes), { maxLength: Math.min(2, nodes) }).map(maskOf), { maxLength: 3 }),
        ),
        failures: fc.constantFrom(0, 0, 1),
        minimize: fc.constantFrom<Goal>('load', 'network', 'latency'),
        limits: fc.record(
          { load: fc.constantFrom(0.5, 0.8, 1), network: fc.constantFrom(1.5, 2, 2.5), latency: fc.constantFrom(1.5, 2, 4) },
          { requiredKeys: [] },
        ),
      })
      // With nodes to spare the latency depends on the quorum system itself, and the search says that it proves nothing.
      .map((given) => (given.minimize === 'latency' || given.limits.latency !== undefined ? { ...given, failures: 0 } : given))
  );
});

describe('the best quorum system', () => {
  it('is the best of all that there are', async () => {
    await fc.assert(
      fc.property(cases, (given) => {
        const expected = bruteForce(given);
        const { found, bound, isProved } = searchSystem(taskOf(given), new Work());
        expect(isProved).toBe(true);
        if (expected === Number.POSITIVE_INFINITY) {
          expect(found).toBeNull();
          return;
        }
        expect(found?.value).toBeCloseTo(expected, 6);
        expect(bound).toBeCloseTo(expected, 6);
      }),
      { numRuns: runs.numRuns },
    );
  });

  it('is never claimed when the search ends early', async () => {
    await fc.assert(
      fc.property(cases, fc.integer({ min: 1, max: 20_000 }), (given, steps) => {
        const expected = bruteForce(given);
        const { found, bound, isProved } = searchSystem(taskOf(given), new Work(steps));
        expect(bound).toBeLessThanOrEqual(expected * (1 + 1e-6));
        const value = found?.value ?? Number.POSITIVE_INFINITY;
        expect(value).toBeGreaterThanOrEqual(expected * (1 - 1e-6));
        if (isProved) expect(value === expected || Math.abs(value / expected - 1) < 1e-6).toBe(true);
      }),
      { numRuns: runs.numRuns },
    );
  });
});

describe('a formula for quorums', () => {
  it('has these quorums', async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.integer({ min: 1, max: 63 }), { minLength: 1, maxLength: 8 }), (sets) => {
        const family = Uint8Array.from(range(64), (set) => (sets.some((quorum) => (quorum & ~set) === 0) ? 1 : 0));
        const formula = factor(smallest(family), 6);
        for (const set of range(64)) expect(holds(formula, asSet(set, 6))).toBe(family[set] === 1);
      }),
      runs,
    );
  });

  it('names every node once if that is possible', async () => {
    const tree = (nodes: readonly number[]): fc.Arbitrary<Formula> =>
      nodes.length === 1
        ? fc.constant({ kind: 'node', node: nodes[0] as number })
        : fc.integer({ min: 2, max: nodes.length }).chain((parts) => {
            const groups = range(parts).map((part) => nodes.filter((_, i) => i % parts === part));
            return fc
              .tuple(fc.integer({ min: 1, max: parts }), fc.tuple(...groups.map(tree)))
              .map(([count, of]): Formula => ({ kind: 'atleast', count, of }));
          });
    await fc.assert(
      fc.property(tree(range(7)), (formula) => {
        const family = Uint8Array.from(range(128), (set) => (holds(formula, asSet(set, 7)) ? 1 : 0));
        const found = factor(smallest(family), 7);
        const named: number[] = [];
        const visit = (part: Formula): void => {
          if (part.kind === 'node') named.push(part.node);
          else if (part.kind === 'atleast') part.of.forEach(visit);
        };
        visit(found);
        expect(named.length).toBe(leaves(found).length);
      }),
      runs,
    );
  });
});
