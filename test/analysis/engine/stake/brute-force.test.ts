/* A stake budget has the worst verdict of all sets that fit it. The sets are listed here, and judged by arithmetic or one by one. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Engine } from '../../../../src/analysis/engine/index.ts';
import { Facts } from '../../../../src/analysis/facts/facts.ts';
import { pack } from '../../../../src/theory/quorums/knapsack.ts';
import { casesOf } from '../../../support/tries.ts';
import { check } from '../commands.ts';

const int = (min: number, max: number) => fc.integer({ min, max });
const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);
const subsets = <T>(items: readonly T[]): T[][] => items.reduce<T[][]>((all, item) => all.flatMap((set) => [set, [...set, item]]), [[]]);
const weigh = (stakes: readonly number[], nodes: readonly number[]) => sum([...new Set(nodes)].map((node) => stakes[node]!));
const fitting = (stakes: readonly number[], percent: number) =>
  subsets([...stakes.keys()]).filter((set) => 100 * weigh(stakes, set) <= percent * sum(stakes));

test('the knapsack finds the most valuable set that fits', async () => {
  const items = fc.array(fc.record({ cost: int(0, 12), value: int(0, 12) }), { maxLength: 9 });
  await fc.assert(
    fc.property(items, int(0, 40), (drawn, limit) => {
      const all = drawn.map((item, node) => ({ ...item, node }));
      const allowed = subsets(all).filter((set) => sum(set.map(({ cost }) => cost)) <= limit);
      const best = Math.max(...allowed.map((set) => sum(set.map(({ value }) => value))));
      const { nodes, atMost } = pack(all, limit);
      expect(sum(nodes.map((node) => all[node]!.cost))).toBeLessThanOrEqual(limit);
      expect([sum(nodes.map((node) => all[node]!.value)), atMost]).toEqual([best, best]);
    }),
    casesOf(2000),
  );
});

test('a chain halts exactly if the budgets together can take a third of its stake', async () => {
  const stakes = fc.array(int(1, 20), { minLength: 4, maxLength: 7 });
  await fc.assert(
    fc.property(stakes, int(5, 45), int(0, 25), fc.boolean(), (stake, lying, crashing, losesZone) => {
      const { system, errors } = check(`import CometBFT from "dsys/products"
        system S {
          zone a, b, c, d
          node v[${stake.length}] in [a, b, c, d] (stake: [${stake}])
          node rpc[3] in a
          run CometBFT on v
          faults F { byzantine ${lying}% of stake  crash ${crashing}% of stake  ${losesZone ? 'outage 1 of [c, d]' : ''} }
        }`);
      const zones = losesZone ? [2, 3].map((zone) => [...stake.keys()].filter((node) => node % 4 === zone)) : [[]];
      const gone = fitting(stake, lying).flatMap((byzantine) =>
        fitting(stake, crashing).flatMap((crashed) => zones.map((out) => [...new Set([...byzantine, ...crashed, ...out])])),
      );
      const halts = gone.some((nodes) => 3 * weigh(stake, nodes) >= sum(stake));
      expect(errors.some(({ outcomes }) => outcomes?.includes('stops'))).toBe(halts);
      const facts = new Facts(system, system.deployments[0]!, system.faultModels[0]!);
      expect(facts.given('byzantine_weight')).toBe(Math.max(...fitting(stake, lying).map((set) => weigh(stake, set))));
      expect(facts.given('byzantine')).toBe(Math.max(...fitting(stake, lying).map(({ length }) => length)));
      expect(facts.given('faulty')).toBe(gone.reduce((most, { length }) => Math.max(most, length), 0));
    }),
    casesOf(400),
  );
});

test('quorums mask exactly if no two sets that fit cover what two quorums share', async () => {
  await fc.assert(
    fc.property(fc.array(int(1, 6), { minLength: 5, maxLength: 5 }), int(10, 45), int(3, 5), (stake, percent, size) => {
      const { errors } = check(`protocol P { requires safety masking(atleast(${size}, members)) else unsafe }
        system S { node v[5] (stake: [${stake}])  run P on v  faults F { byzantine ${percent}% of stake } }`);
      const sets = fitting(stake, percent);
      const isCovered = sets.some((first) => sets.some((second) => new Set([...first, ...second]).size >= 2 * size - 5));
      expect(errors.some(({ outcomes }) => outcomes?.includes('unsafe'))).toBe(isCovered);
    }),
    casesOf(300),
  );
});

const requirements = ['intersect(Q)', 'available(Q)', 'byzantine_in(Q) < 2', '3 * byzantine_weight < weight(members)'];
const quorums = ['majority(members)', 'atleast(4, members)', 'weighted(members, 0.7 * weight(members))'];
const surroundings = [
  '',
  'link ring(v)',
  'link v -- hub  link hub -- spare  link spare -- v[0..1]',
  'dependencies of hub { needs atleast(2, v[0..2]) }',
  'dependencies of v { needs hub }',
  'dependencies of hub { starts_after atleast(2, v[0..2]) }',
  'dependencies of hub { needs p }',
];
const others = ['', '', 'crash 1 of v[0..1] + hub', 'outage 1 of [a, b]', 'byzantine 1 domain of [x]', 'partition with (for: 1min)'];

test('a stake budget has the harms that one of its sets has', async () => {
  const drawn = fc.record({
    stake: fc.array(int(1, 6), { minLength: 5, maxLength: 5 }),
    percent: int(15, 55),
    verb: fc.constantFrom('crash', 'byzantine'),
    requirement: fc.constantFrom(...requirements),
    quorum: fc.constantFrom(...quorums),
    around: fc.constantFrom(...surroundings),
    other: fc.constantFrom(...others),
  });
  await fc.assert(
    fc.property(drawn, ({ stake, percent, verb, requirement, quorum, around, other }) => {
      const sets = fitting(stake, percent).map((set) =>
        set.length === 0 ? '' : `${verb} ${set.length} of {${set.map((at) => `v[${at}]`)}}`,
      );
      const { system } = check(`protocol P {
          quorum Q = ${quorum}
          requires safety ${requirement} else unsafe
          requires liveness available(majority(members))
        }
        system S {
          zone a, b, c
          node v[5] in [c, c, c, a, b] (stake: [${stake}])
          node hub in c
          node spare in c
          domain x = v[1]
          run P as p on v
          service Front { needs p, hub }
          ${around}
          faults Stake { ${verb} ${percent}% of stake  ${other} }
          ${sets.map((budget, at) => `faults Set${at} { ${budget}  ${other} }`).join('\n')}
        }`);
      const engine = Engine.of(system);
      // The service comes first, and then the deployment.
      for (const component of [0, 1]) {
        const [whole, ...parts] = system.faultModels.map((model) => engine.assess(component, model));
        const outcomesOf = (all: typeof parts) => new Set(all.flatMap(({ harms }) => harms.flatMap(({ outcomes }) => outcomes)));
        expect(outcomesOf([whole!])).toEqual(outcomesOf(parts));
        if (whole!.harms.length === 0) expect(whole!.gaps.length > 0).toBe(parts.some(({ gaps }) => gaps.length > 0));
      }
    }),
    casesOf(400),
  );
});
