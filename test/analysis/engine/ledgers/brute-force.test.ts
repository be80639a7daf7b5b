// The answers about ledgers, compared with trying every set of faults.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Engine, isRisk } from '../../../../src/analysis/engine/index.ts';
import { longestPause } from '../../../../src/analysis/facts/pause-times.ts';
import { worstPause } from '../../../../src/analysis/facts/worst-pause.ts';
import type { Fix } from '../../../../src/findings/finding.ts';
import { noFaults } from '../../../../src/theory/quorums/fault-sets.ts';
import { casesOf } from '../../../support/tries.ts';
import { analyze, check } from '../commands.ts';

const range = (length: number) => [...Array(length).keys()];
const int = (min: number, max: number) => fc.integer({ min, max });
const subsets = <T>(items: readonly T[], most = Infinity): T[][] =>
  items.reduce<T[][]>((all, item) => all.flatMap((set) => (set.length < most ? [set, [...set, item]] : [set])), [[]]);
const outcomesOf = (text: string) => new Set(check(text).errors.flatMap(({ outcomes = [] }) => outcomes));
const applied = (text: string, { edits }: Fix) =>
  edits
    .toSorted((a, b) => b.span.start - a.span.start)
    .reduce((all, edit) => all.slice(0, edit.span.start) + edit.text + all.slice(edit.span.end), text);

/** One guardian is deceived, and another loses its servers: to Byzantine nodes that it doesn't believe, or to a crash as well. */
const mixed = [
  { rpc: [3, 4], count: 1, verifies: false },
  { rpc: [1, 3, 4], count: 1, verifies: true },
  { rpc: [1, 4], count: 1, verifies: true },
];
const mixedStops = [
  [mixed, 2, 2, false, []],
  [mixed, 2, 1, false, ['rpc[1]']],
];

test('a bridge is unsafe exactly if Byzantine nodes and the guardians that they deceive have enough keys', async () => {
  const guardian = fc
    .record({ rpc: fc.subarray(range(5), { minLength: 1 }), count: int(1, 3), verifies: fc.boolean() })
    .filter(({ rpc, count }) => count <= rpc.length);
  await fc.assert(
    fc.property(
      fc.array(guardian, { minLength: 3, maxLength: 3 }),
      int(1, 3),
      int(1, 2),
      fc.boolean(),
      fc.subarray(
        range(5).map((at) => `rpc[${at}]`),
        { maxLength: 2 },
      ),
      (guardians, k, budget, withKeys, fragile) => {
        const targets = [...range(5).map((at) => `rpc[${at}]`), ...(withKeys ? ['g0', 'g1', 'g2'] : [])];
        const text = `import Bridge from "dsys/transaction/bridge"
        system S {
          node home node away node rpc[5]
          ${guardians.map(({ rpc, count, verifies }, at) => `node g${at} dependencies of g${at} { ${verifies ? 'verifies' : 'needs'} atleast(${count}, {${rpc.map((each) => `rpc[${each}]`)}}) }`).join('\n')}
          run Bridge(k: ${k}) as bridge on source: home, guardian: g0 + g1 + g2, target: away
          faults F { byzantine ${budget} of {${targets}}  ${fragile.length > 0 ? `crash 1 of {${fragile}}` : ''} }
          service Transfers { needs bridge }
        }`;
        const faults = subsets(targets, budget).flatMap((byzantine) => subsets(fragile, 1).map((crashed) => ({ byzantine, crashed })));
        const outcomesUnder = ({ byzantine, crashed }: (typeof faults)[number]) => {
          const states = guardians.map(({ rpc, count, verifies }, at) => {
            const lies = rpc.filter((each) => byzantine.includes(`rpc[${each}]`)).length;
            if (byzantine.includes(`g${at}`) || (!verifies && lies >= count)) return 'wrong';
            const honest = rpc.filter((each) => ![...byzantine, ...crashed].includes(`rpc[${each}]`));
            return honest.length < count ? 'down' : 'up';
          });
          const countOf = (wanted: string) => states.filter((state) => state === wanted).length;
          return [...(countOf('wrong') >= k ? ['unsafe'] : []), ...(countOf('up') < k ? ['stops'] : [])];
        };
        const outcomes = faults.flatMap(outcomesUnder);
        expect(outcomesOf(text)).toEqual(new Set(outcomes));
        const { overview, clickByzantine } = analyze(text);
        for (const byzantine of subsets(targets, budget)) {
          const isHarmful = outcomesUnder({ byzantine, crashed: [] }).length > 0;
          expect(isHarmful ? ['ok', 'pause', 'degraded'] : ['stops', 'unsafe'], `${byzantine}`).not.toContain(clickByzantine(byzantine));
        }
        const { rows, columns } = overview;
        const cells = rows[0]?.cells.filter((_, at) => columns[at]?.faultModels.includes('F')) ?? [];
        expect(new Set(cells.flatMap((cell) => cell.outcomes))).toEqual(new Set(outcomes));
        const assess = (version: string) => {
          const { system } = check(version);
          return new Engine(system).assess(1, system.faultModels[0] ?? null);
        };
        const isUnsafe = (version: string) => assess(version).harms.some((harm) => !isRisk(harm) && harm.outcomes.includes('unsafe'));
        const isWorse = isUnsafe(text) && !isUnsafe(text.replaceAll('needs atleast', 'verifies atleast'));
        expect(isWorse).toBe(outcomes.includes('unsafe') && !(withKeys && budget >= k));
      },
    ),
    { ...casesOf(400, 40), examples: mixedStops },
  );
});

test('a rollup stops exactly if a sequencer outlives its builders', async () => {
  await fc.assert(
    fc.property(fc.array(fc.subarray(range(3), { minLength: 1 }), { minLength: 3, maxLength: 3 }), int(0, 1), (builders, crashes) => {
      const text = `import Etcd from "dsys/products"
        system S {
          zone z0, z1, z2
          node b[3] in [z0, z1, z2]
          ${builders.map((own, at) => `node s${at} in z${at} dependencies of s${at} { leader needs atleast(1, {${own.map((each) => `b[${each}]`)}}) }`).join('\n')}
          run Etcd on s0 + s1 + s2
          faults F { outage 1 of [z0, z1, z2] ${crashes ? 'crash 1 of b' : ''} }
          service Blocks { needs Etcd }
        }`;
      const stops = (zone: number, most: number) =>
        builders.some((own, at) => at !== zone && own.filter((each) => each !== zone).length <= most);
      expect(check(text).checked.services[0]?.holds).toBe(!range(3).some((zone) => stops(zone, crashes)));
      const { click } = analyze(text);
      expect(range(3).map((zone) => click(`z${zone}`).Blocks === 'stops')).toEqual(range(3).map((zone) => stops(zone, 0)));
    }),
    casesOf(200, 20),
  );
});

const stakes = fc.array(int(1, 40), { minLength: 8, maxLength: 8 }).filter((all) => new Set(all).size > 1);
const disjoint = fc
  .array(int(0, 5), { minLength: 8, maxLength: 8 })
  .map((owners) => [...new Set(owners)].map((owner) => range(8).filter((at) => owners[at] === owner)));
const operators = fc
  .oneof(disjoint, fc.array(fc.subarray(range(8), { minLength: 1, maxLength: 2 }), { minLength: 2, maxLength: 5 }))
  .filter(({ length }) => length > 1);
const chain = (all: readonly number[], domains: readonly number[][], faults: string) => `import CometBFT from "dsys/products"
  system S {
    node v[8] (stake: [${all}])
    ${domains.map((nodes, at) => `domain operator o${at} = {${nodes.map((node) => `v[${node}]`)}}`).join('\n')}
    run CometBFT on v
    faults F { ${faults} of [${domains.map((_, at) => `o${at}`)}] }
  }`;

test('the fewest operators that halt or fork a chain, and its longest pause', async () => {
  await fc.assert(
    fc.property(stakes, operators, int(1, 2), fc.boolean(), (all, domains, count, lie) => {
      const isQuorum = (nodes: number[]) => 3 * nodes.reduce((sum, at) => sum + (all[at] ?? 0), 0) > 2 * all.reduce((a, b) => a + b);
      const without = (nodes: number[]) => range(8).filter((at) => !nodes.includes(at));
      const halts = (bad: number[]) => !isQuorum(without(bad));
      const forks = (bad: number[]) => subsets(without(bad)).some((side) => isQuorum([...side, ...bad]) && isQuorum(without(side)));
      const [halt = 0, fork = 0] = [halts, forks].map((breaks) =>
        Math.min(
          ...subsets(domains)
            .filter((set) => breaks([...new Set(set.flat())]))
            .map(({ length }) => length),
        ),
      );
      const text = chain(all, domains, lie ? `byzantine ${count} domain` : `outage ${count}`);
      const found = analyze(text).overview.coalitions?.find(({ kind }) => kind === 'operator');
      expect([found?.halt, found?.fork].map((each) => each?.isExact && (each.count ?? Infinity))).toEqual([halt, fork]);
      expect([outcomesOf(text).has('stops'), outcomesOf(text).has('split_brain')]).toEqual([halt <= count, lie && fork <= count]);
      const { system } = check(text);
      const pauses = subsets(domains, count).map(
        (set) => longestPause(system, system.deployments, { ...noFaults, crashed: set.flat() }).time,
      );
      expect(worstPause(system, system.deployments, system.faultModels[0] ?? null).time).toBe(Math.max(...pauses));
    }),
    casesOf(400, 40),
  );
});

test('a fix keeps the total stake, and moves only what operators have too much', async () => {
  await fc.assert(
    fc.property(stakes, disjoint, (all, domains) => {
      const total = all.reduce((a, b) => a + b);
      const limit = Math.ceil(total / 3) - 1;
      const excess = domains.reduce((sum, nodes) => sum + Math.max(0, nodes.reduce((own, at) => own + (all[at] ?? 0), 0) - limit), 0);
      fc.pre(excess > 0 && domains.length > 3 && total > 30);
      const text = chain(all, domains, 'byzantine 1 domain');
      const { errors, system } = check(applied(text, check(text, true).errors[0]?.fixes?.[0] as Fix));
      const changes = system.nodes.map(({ weight }, at) => weight - (all[at] ?? 0));
      expect(errors).toEqual([]);
      expect([1, -1].map((sign) => changes.reduce((sum, change) => sum + Math.max(0, sign * change), 0))).toEqual([excess, excess]);
    }),
    casesOf(200, 20),
  );
});

test('a suggested size is the smallest that passes', async () => {
  const protocols = [
    'CometBFT from "dsys/products"',
    'Qbft from "dsys/consensus/qbft"',
    'HotStuff from "dsys/consensus/hotstuff"',
    'Ethereum from "dsys/products"',
    'Etcd from "dsys/products"',
  ];
  await fc.assert(
    fc.property(
      fc.constantFrom(...protocols),
      int(3, 9),
      int(1, 3),
      fc.boolean(),
      fc.boolean(),
      (protocol, size, count, lie, hasService) => {
        const textOf = (members: number) => `import ${protocol}
        system S {
          node v[${members}]
          timing partially_synchronous(delay: 10ms)
          run ${protocol.split(' ')[0]} as chain on v
          faults F { ${lie && !protocol.startsWith('Etcd') ? 'byzantine' : 'crash'} ${count} of v }
          ${hasService ? 'service Blocks { needs chain }' : ''}
        }`;
        const smallest = range(12).find((members) => members >= size && check(textOf(members)).errors.length === 0);
        fc.pre(smallest !== size && count < size);
        const fix = check(textOf(size), true)
          .errors.findLast(({ outcome }) => outcome === 'stops')
          ?.fixes?.find(({ preferred }) => preferred);
        fc.pre(outcomesOf(textOf(size)).has('stops'));
        expect(fix?.edits[0]?.text).toBe(`${smallest}`);
      },
    ),
    { ...casesOf(300, 30), examples: [[protocols[0] as string, 6, 2, true, false]] },
  );
});
