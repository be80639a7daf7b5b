import { describe, expect, it, vi } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import type { Program } from '../../../src/compiler/program.ts';
import type { RunResult } from '../../../src/execution/simulator/result.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import type { Scenario } from '../../../src/language/model/scenario.ts';
import { systemOf } from '../../support/compile-text.ts';
import { seedsOf } from '../../support/tries.ts';

/** Asked about the keys that a step has touched. */
const pointwise = [
  'invariant Apart { forall x, y in members: x == y or (x.a & y.b & y.c).is_empty }',
  'invariant Within { forall x, y in members: ((x.a & y.b) \\ (x.c | y.a)).is_empty }',
  'invariant Far { forall x in correct, t in x.a: forall y in members: not (y.b.contains(t) and t in y.counts.keys) }',
  'invariant Values { forall x, y in members: x.counts.all((t, count) => count + y.counts.get(t, 0) < 5) }',
  'invariant Missing { forall x in members, t in x.a & x.b: x.counts[t] > 0 }',
  'invariant Guarded { forall x in members: x.level > 4 implies x.b.all(t => not (t in x.c)) }',
  'invariant Level { forall x in members, t in x.b: t != x.level * 7 or not (t + 1 in x.c) }',
  'invariant Names { forall x, y in members, t in x.names: not (t in y.owners and t.number > 20) }',
  'invariant Words { forall x, y in members, t in x.words.keys: x == y or x.words[t] != y.words.get(t, 0) }',
  'invariant Lists { forall x in members, t in x.kept: t in x.lists }',
  'invariant Inner { forall x in members, t in x.a: not (3 in x.nested.get(t, {})) }',
  'invariant Inside { forall x in members, t in x.nested.keys: not (3 in x.nested[t]) }',
  'eventually Leaves within 150ms { forall x in members, t in x.a: t in x.a leads_to not (t in x.a) }',
  'eventually Spreads within 80ms { forall x in correct, t in x.b: t in x.c leads_to (exists y in members: t in y.a) }',
  'eventually Owned within 120ms { forall x, y in members, t in x.owners.keys: x.level > 1 leads_to t in y.names or not (t in x.owners) }',
];
/** Asked about all keys. */
const whole = [
  'invariant Named { forall x in members, t in x.a: not (t in x.friend.b and t in x.c) }',
  'invariant Called { forall x in members: (x.b + 31).all(t => not (t in x.a)) }',
  'invariant Some { forall x in members: x.level < 5 or (exists t in x.a: t in x.b) }',
  'eventually Emptied within 30ms { forall x in members: x.level > 3 leads_to x.c.is_empty }',
];

const system = systemOf(
  `protocol P {
    record Name(home: Node, number: Int)
    timer tick
    durable a: Set<Int> = {}
    var b: Set<Int> = {}
    var c: Set<Int> = {}
    var counts: Map<Int, Int> = {}
    var names: Set<Name> = {}
    var owners: Map<Name, Int> = {}
    var words: Map<String, Int> = {}
    var lists: Set<List<Int>> = {}
    var kept: Set<List<Int>> = {}
    var nested: Map<Int, Set<Int>> = {}
    var level = 0
    var friend = self
    on start { set tick after 1ms }
    on recover { set tick after 1ms }
    on timeout tick {
      for i in 1..random(1..3) { change(random(0..30)) }
      set tick after random(1ms..5ms)
    }
    fun change(t: Int) {
      let what = random(0..24)
      let name = Name(choose(members), t)
      if what == 0 { a += t }
      if what == 1 { b += t }
      if what == 2 { c += t }
      if what == 3 { a -= {t, t + 1, t + 2} }
      if what == 4 { b -= t  c -= t }
      if what == 5 { counts[t] = random(1..3) }
      if what == 6 and t in counts { counts[t] += 1 }
      if what == 7 { counts -= t }
      if what == 8 { names += name }
      if what == 9 { names -= {name} }
      if what == 10 { owners[name] = t }
      if what == 11 { owners -= name }
      if what == 12 { words[["x", "y", "z"][t mod 3]] = random(1..2) }
      if what == 13 { words -= ["x", "y", "z"][t mod 3] }
      if what == 14 { level = random(0..6) }
      if what == 15 and t < 3 { c = b }
      if what == 16 and t < 3 { b = {t} }
      if what == 17 and t < 3 { c += t  for u in 100..200 { c += u  c -= u } }
      if what == 18 { lists += [t mod 8]  kept += [t mod 8] }
      if what == 19 { let list = [t]  lists -= list  list += 1 }
      if what == 20 { nested[t] = {t + 4} }
      if what == 21 and t in nested { nested[t] += 3 }
      if what == 22 { friend = choose(members) }
      if what == 23 { a += {t, 30 - t} }
    }
    ${[...pointwise, ...whole].join('\n')}
  }`,
  {
    system: `system S {
      node m[3]
      link m -- m with (latency: 1ms)
      faults F { crash 1 of m with (recovers: true) }
      run P on m
      scenario Calm (duration: 600ms) { }
      scenario Crashes under F (duration: 600ms) { chaos(rate: 20/s, until: 200ms) }
    }`,
  },
);
const program = compileDeployment(system, 0);
const properties = [...program.invariants, ...program.responses];
const nameOf = (text: string): string => text.split(' ')[1] as string;

function changed(change: <Property extends (typeof properties)[number]>(property: Property) => Property): Program {
  return Object.assign(Object.create(program), { invariants: program.invariants.map(change), responses: program.responses.map(change) });
}

describe('properties that ask the same of each key', () => {
  it('are told from others', () => {
    expect(properties.filter((property) => property.pointwise).map(({ name }) => name)).toEqual(pointwise.map(nameOf));
  });

  it.each(system.scenarios)(
    'break at the same step, with the same counterexample, as when all keys and nodes are asked: $name',
    (scenario) => {
      const plain = changed((property) => {
        if (!('scan' in property)) return { ...property, pointwise: undefined };
        const scan: typeof property.scan = (instances, members, correct, _, pending) =>
          property.scan(instances, members, correct, -1, pending);
        return { ...property, pointwise: undefined, scan };
      });
      const broken = new Set<string>();
      for (const seed of seedsOf(400, 40)) {
        const run = (of: Program): RunResult => runOnce(system, [of], scenario, seed);
        const result = run(program);
        expect(result).toEqual({ ...run(plain), invariantSteps: result.invariantSteps });
        for (const { property } of result.violations) broken.add(property);
      }
      expect([...broken].sort()).toEqual([...pointwise, ...whole].map(nameOf).sort());
    },
  );

  it('are asked about all keys only at the beginning, where collections change by single keys', () => {
    let asked = 0;
    const counting = changed((property) => {
      if (property.name !== 'Words' || !('check' in property)) return property;
      const check: typeof property.check = () => {
        asked += 1;
        return null;
      };
      return { ...property, check, pointwise: { ...property.pointwise, about: () => () => null } };
    });
    const { steps } = runOnce(system, [counting], system.scenarios[0] as Scenario, 1);
    expect(steps).toBeGreaterThan(500);
    expect(asked).toBeLessThan(12);
  });

  it('leave the obligations of untouched keys alone', () => {
    const backlog = systemOf(
      `protocol P {
        var open: Set<Int> = {}
        timer tick every 1ms
        on timeout tick { open += open.size }
        eventually Closed within 1h { forall x in members, t in x.open: t in x.open leads_to not (t in x.open) }
      }`,
      { system: 'system S { node m  run P on m  scenario X (duration: 1s) { } }' },
    );
    const compiled = compileDeployment(backlog, 0);
    const met = vi.fn(() => false);
    const responses = compiled.responses.map((response) => ({ ...response, met }));
    runOnce(backlog, [Object.assign(Object.create(compiled), { responses })], backlog.scenarios[0] as Scenario, 1);
    expect(met).not.toHaveBeenCalled();
  });
});
