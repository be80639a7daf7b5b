import { expect, test } from 'vitest';
import { Engine } from '../../../../src/analysis/engine/engine.ts';
import { YearlyDowntime } from '../../../../src/analysis/engine/yearly-downtime.ts';
import { Facts } from '../../../../src/analysis/facts/facts.ts';
import { isSplit } from '../../../../src/analysis/facts/network-figures.ts';
import { Random } from '../../../../src/base/random.ts';
import { Work } from '../../../../src/base/work.ts';
import { excessOf } from '../../../../src/language/model/fault-budget.ts';
import type { FaultAction } from '../../../../src/language/model/scenario.ts';
import type { System } from '../../../../src/language/model/system.ts';
import { reliability } from '../../../../src/theory/probability/reliability.ts';
import { uptimesOf } from '../../../../src/theory/probability/uptimes.ts';
import { type FaultSet, goneNodes } from '../../../../src/theory/quorums/fault-sets.ts';
import { compile } from '../../../../src/theory/quorums/formula.ts';
import { systemOf } from '../../../support/compile-text.ts';
import { seedsOf } from '../../../support/tries.ts';

/* Sets of nodes are bit masks. The expected answers come from the generator's own lists, not from the expanded budgets. */

const maskOf = (nodes: readonly number[]) => nodes.reduce((mask, node) => mask | (1 << node), 0);
const range = (length: number) => Array.from({ length }, (_, at) => at);

function generate(seed: number) {
  const random = new Random(seed, 'domains');
  const n = 3 + random.nextInt(5);
  const weights = range(n).map(() => (seed % 2 === 0 ? 1 : 1 + random.nextInt(4)));
  const places = range(n).map(() => random.nextInt(2));
  const subset = (chance: number) => [...new Set([random.nextInt(n), ...range(n).filter(() => random.chance(chance))])];
  const written = (nodes: number[]) => `{${nodes.map((node) => `v[${node}]`).join(', ')}}`;
  const zones = range(2).map((zone) => ({
    name: `z${zone}`,
    nodes: range(n).filter((node) => places[node] === zone),
    up: seed % 3 ? 0.9 : 1,
  }));
  const domains = range(2 + random.nextInt(3)).map((at) => ({
    name: `d${at}`,
    nodes: subset(0.15),
    up: [1, 0.7, 0.95][random.nextInt(3)]!,
  }));
  const units = [...zones, ...domains];
  const budgets = range(1 + random.nextInt(3)).map(() => {
    const kind = ['crash', 'byzantine', 'byzantine', 'omission'][random.nextInt(4)]!;
    if (random.chance(0.3)) {
      const nodes = subset(0.4);
      return { kind, count: 1, parts: nodes.map((node) => 1 << node), text: `${kind} 1 of ${written(nodes)}` };
    }
    const listed = units.filter((unit) => unit === domains[0] || random.chance(0.5));
    const count = Math.min(listed.length, random.chance(0.25) ? 2 : 1);
    return {
      kind,
      count,
      parts: listed.map(({ nodes }) => maskOf(nodes)),
      text: `${kind === 'crash' ? `outage ${count}` : `${kind} ${count} domain`} of [${listed.map(({ name }) => name)}]`,
    };
  });
  const total = weights.reduce((sum, weight) => sum + weight);
  const threshold = 1 + random.nextInt(total);
  const isRing = seed % 5 === 0;
  const system = systemOf(`protocol P { }
system S {
  ${zones.map(({ name, up }) => `zone ${name} (availability: ${up})`).join('\n')}
  node v[${n}] in [${places.map((zone) => `z${zone}`)}] (stake: [${weights}], availability: 0.8)
  ${domains.map(({ name, nodes, up }) => `domain ${name} = ${written(nodes)} with (availability: ${up})`).join('\n')}
  ${isRing ? 'link ring(v)' : ''}
  faults F { ${budgets.map(({ text }) => text).join('\n')} }
  run P on v
  service Front { needs atleast(2, v) }
}`);
  /** The largest sets of nodes that can have these kinds of fault at once. */
  const failing = (...kinds: string[]) => {
    let sets = [0];
    for (const { count, parts } of budgets.filter(({ kind }) => kinds.includes(kind))) {
      for (const _ of range(count)) sets = [...new Set(sets.flatMap((set) => parts.map((part) => set | part)))];
    }
    return sets;
  };
  const weightOf = (mask: number) => weights.reduce((sum, weight, node) => sum + ((mask >> node) & 1) * weight, 0);
  const quorum = { kind: 'weighted', threshold, nodes: range(n), weights } as const;
  const facts = new Facts(system, system.deployments[0]!, system.faultModels[0]!);
  return { n, all: 2 ** n - 1, system, facts, quorum, threshold, weightOf, failing, units, isRing, random };
}

const sizeOf = (mask: number) => mask.toString(2).replaceAll('0', '').length;
const isWithin = (mask: number, sets: number[]) => sets.some((set) => (mask & ~set) === 0);
const unresponsive = ['crash', 'byzantine', 'omission'];

/** The connected parts of a ring that remain. */
function arcsOf(alive: number, n: number): number[] {
  const around = (mask: number) => (mask | (mask << 1) | (mask >> 1) | (mask << (n - 1)) | (mask >> (n - 1))) & alive;
  return [...new Set(range(n).map((node) => range(n).reduce(around, (1 << node) & alive)))].filter((arc) => arc !== 0);
}

test('fault counts, weights, availability and intersection equal brute force, with admissible witnesses', () => {
  const seen = new Set<string>();
  for (const seed of seedsOf(1200)) {
    const { n, all, system, facts, quorum, threshold, weightOf, failing, isRing } = generate(seed);
    const expectAdmissible = (faults: FaultSet) => {
      expect(isWithin(maskOf(goneNodes(system, faults)), failing(...unresponsive)), `seed ${seed}`).toBe(true);
      expect(isWithin(maskOf(faults.byzantine), failing('byzantine')), `seed ${seed}`).toBe(true);
    };
    const lying = failing('byzantine');
    expect(
      [facts.given('byzantine'), facts.given('byzantine_weight'), facts.given('crashed_weight'), facts.given('faulty')],
      `seed ${seed}`,
    ).toEqual([
      Math.max(...lying.map(sizeOf)),
      Math.max(...lying.map(weightOf)),
      Math.max(...failing('crash').map(weightOf)),
      Math.max(...failing(...unresponsive).map(sizeOf)),
    ]);
    const most = facts.quantity('faulty')!;
    expectAdmissible(most.faults);
    expect(goneNodes(system, most.faults), `seed ${seed}`).toHaveLength(most.value);

    const works = (gone: number) => (isRing ? arcsOf(all & ~gone, n) : [all & ~gone]).some((side) => weightOf(side) >= threshold);
    const available = facts.available(quorum);
    expect(available.verdict === 'holds', `seed ${seed}`).toBe(failing(...unresponsive).every(works));
    if (available.verdict === 'fails') {
      expectAdmissible(available.faults);
      expect(works(maskOf(goneNodes(system, available.faults)))).toBe(false);
    }
    if (isRing && failing('crash').join() === '0') {
      const cuts = range(all + 1).filter((gone) => isWithin(gone, failing(...unresponsive)) && arcsOf(all & ~gone, n).length > 1);
      expect(isSplit(facts.figures.get('stays_connected')), `seed ${seed}`).toBe(cuts.length > 0);
    }

    const quorums = range(all + 1).filter((mask) => weightOf(mask) >= threshold);
    const overlaps = [...new Set(quorums.flatMap((one) => quorums.map((other) => one & other)))];
    const twice = lying.flatMap((one) => lying.map((other) => one | other));
    const meets = facts.intersect(quorum, quorum).verdict;
    expect(meets === 'fails', `seed ${seed}`).toBe(overlaps.some((shared) => isWithin(shared, lying)));
    expect(facts.meet([quorum, quorum], 2).verdict === 'fails', `seed ${seed}`).toBe(overlaps.some((shared) => isWithin(shared, twice)));

    const cover = facts.cover(range(n), 2, ['byzantine']);
    expect(cover !== null, `seed ${seed}`).toBe(twice.includes(all));
    if (cover) {
      cover.forEach(expectAdmissible);
      expect([cover.length <= 2, maskOf(cover.flatMap((set) => set.byzantine))], `seed ${seed}`).toEqual([true, all]);
    }
    seen
      .add(`available ${available.verdict}`)
      .add(`intersect ${meets}`)
      .add(`cover ${cover !== null}`);
  }
  expect(seen.size).toBe(6);
}, 120_000);

test('the availability of a quorum and of a service equals brute force', () => {
  for (const seed of seedsOf(600).filter((each) => each % 5 !== 0)) {
    const { n, all, system, quorum, threshold, weightOf, units } = generate(seed);
    let chances = new Map([[0, 1]]);
    for (const { nodes, up } of [...units, ...range(n).map((node) => ({ nodes: [node], up: 0.8 }))]) {
      const next = new Map<number, number>();
      const add = (gone: number, chance: number) => next.set(gone, (next.get(gone) ?? 0) + chance);
      for (const [gone, chance] of chances) {
        add(gone, chance * up);
        add(gone | maskOf(nodes), chance * (1 - up));
      }
      chances = next;
    }
    const down = (works: (alive: number) => boolean) =>
      [...chances].reduce((sum, [gone, chance]) => sum + (works(all & ~gone) ? 0 : chance), 0);
    const found = reliability({ kind: 'formula', formula: compile(quorum) }, uptimesOf(system), () => new Work());
    expect(found.down, `seed ${seed}`).toBeCloseTo(
      down((alive) => weightOf(alive) >= threshold),
      12,
    );
    expect(serviceDowntime(system), `seed ${seed}`).toBeCloseTo(
      down((alive) => sizeOf(alive) >= 2),
      12,
    );
  }
}, 120_000);

function serviceDowntime(system: System): number {
  return new YearlyDowntime(new Engine(system), () => new Work()).of(0).low;
}

test('the Byzantine nodes of a scenario exceed the fault model exactly if no choice of domains covers them', () => {
  for (const seed of seedsOf(600)) {
    const { n, system, failing, random } = generate(seed);
    const nodes = range(n).filter(() => random.chance(0.35));
    const action = { at: 0, action: { kind: 'byzantine', nodes, for: null } } as unknown as FaultAction;
    expect(excessOf(system, system.faultModels[0]!, [action]).length === 0, `seed ${seed}`).toBe(
      isWithin(maskOf(nodes), failing('byzantine')),
    );
  }
}, 120_000);
