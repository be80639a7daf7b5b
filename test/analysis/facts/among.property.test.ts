import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { NodeSubset } from '../../../src/analysis/facts/node-subset.ts';
import { availability, availabilityQuestion, blockingSet, intersection, mostFailing } from '../../../src/analysis/facts/quorum-facts.ts';
import { Work } from '../../../src/base/work.ts';
import { nodesOfQuorum } from '../../../src/language/model/quorum-values.ts';
import type { QuorumSystem } from '../../../src/language/model/values.ts';
import { goneNodes, unresponsive } from '../../../src/theory/quorums/fault-sets.ts';
import { admissible, bits, maskOf, met } from '../../theory/brute-force.ts';
import { cases, runs } from '../checks/random-systems.ts';
import { atleast, faults, range, sketch, strike } from '../checks/systems.ts';

/** Questions that are asked among the members alone, against the same among all nodes. The memos stay from case to case. */

const subjects = fc.tuple(cases, fc.nat(127), fc.boolean(), fc.boolean()).map(([each, more, areLinked, isFederated]) => {
  const { system: written, model, links, q1, q2 } = each;
  const named = nodesOfQuorum(atleast(1, [q1, q2]));
  const slices: QuorumSystem = { kind: 'slices', slices: named.map((node) => ({ node, needs: node % 2 ? q1 : q2 })) };
  // Mostly those who are named; now and then one fewer or more.
  const members = range(written.nodes.length).filter((node) => named.includes(node) !== (more % 16 === node));
  const mesh = members.flatMap((a) => members.map((b) => [a, b] as const));
  const nodes = written.nodes.length;
  const system =
    links && areLinked ? { ...written, network: sketch({ nodes, links: [...links, ...mesh], directed: true }).network } : written;
  return {
    own: { system, model, members: NodeSubset.of(members) },
    whole: { system, model, members: NodeSubset.all(system) },
    quorums: isFederated ? [slices, slices] : [q1, q2],
  };
});

describe('among the members', () => {
  it('a quorum is available exactly when it is among all nodes, and the faults that are named are allowed and take it away', async () => {
    await fc.assert(
      fc.property(subjects, ({ own, whole, quorums: [quorum] }) => {
        const found = availability(own, quorum as QuorumSystem, new Work());
        expect(found.verdict).toBe(availability(whole, quorum as QuorumSystem, new Work()).verdict);
        if (found.verdict !== 'fails') return;
        const gone = maskOf(goneNodes(own.system, found.faults));
        expect(admissible(own.system, own.model, unresponsive).has(gone)).toBe(true);
        expect(maskOf(found.left) & gone).toBe(0);
        for (const side of found.how === 'too-few' ? [found.left] : found.sides)
          expect(met(quorum as QuorumSystem, maskOf(side))).toBe(false);
      }),
      runs,
    );
  });

  it('quorums meet exactly when they do among all nodes, and those that are named share only allowed liars', async () => {
    await fc.assert(
      fc.property(subjects, ({ own, whole, quorums }) => {
        const found = intersection(own, quorums, 1, new Work());
        expect(found.verdict).toBe(intersection(whole, quorums, 1, new Work()).verdict);
        if (found.verdict !== 'fails') return;
        const { first, second, faulty } = found.split;
        expect(bits(maskOf(first) & maskOf(second))).toEqual(faulty);
        expect(admissible(own.system, own.model, ['byzantine']).has(maskOf(faulty))).toBe(true);
        if (quorums[0]?.kind !== 'slices')
          expect([first, second].map((of, i) => met(quorums[i] as QuorumSystem, maskOf(of)))).toEqual([true, true]);
      }),
      runs,
    );
  });

  it('the smallest blocking set is as small, and blocks', async () => {
    await fc.assert(
      fc.property(subjects, ({ own, whole, quorums: [quorum] }) => {
        const { nodes, size } = blockingSet(own, quorum as QuorumSystem, new Work());
        const expected = blockingSet(whole, quorum as QuorumSystem, new Work());
        expect([nodes?.length, size]).toEqual([expected.nodes?.length, expected.size]);
        if (nodes !== null) expect(met(quorum as QuorumSystem, maskOf(whole.members.nodes) & ~maskOf(nodes))).toBe(false);
      }),
      runs,
    );
  });

  it('as many can fail as the largest allowed fault set takes', async () => {
    await fc.assert(
      fc.property(subjects, fc.constantFrom(unresponsive, ['crash'] as const, ['byzantine'] as const), ({ own }, kinds) => {
        const taken = (gone: number) => bits(gone & maskOf(own.members.nodes)).length;
        const allowed = admissible(own.system, own.model, kinds);
        const found = mostFailing(own, kinds, false, new Work());
        const gone = maskOf(goneNodes(own.system, found.faults));
        expect(found.value).toBe(Math.max(...[...allowed].map(taken)));
        expect([allowed.has(gone), taken(gone)]).toEqual([true, found.value]);
      }),
      runs,
    );
  });

  it('a question stays the same while other nodes and their faults change, unless members depend on them for links', () => {
    const asked = (others: number, links?: [number, number][]) => {
      const members = range(3).map((node) => node + others);
      const model = faults(strike('crash', others, range(others)), strike('crash', 1, members));
      const subject = { system: sketch({ nodes: others + 3, links }), model, members: NodeSubset.of(members) };
      return availabilityQuestion(subject, atleast(2, members)).content;
    };
    const star = (hub: number): [number, number][] => range(3).map((i) => [hub, hub + 1 + i]);
    expect(asked(1)).toBe(asked(2));
    expect(
      asked(1, [
        [1, 2],
        [2, 3],
        [1, 3],
      ]),
    ).toBe(asked(2));
    expect(asked(1, star(0))).not.toBe(asked(2, star(1)));
  });
});
