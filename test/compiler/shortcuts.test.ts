import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileDeployment } from '../../src/compiler/compile.ts';
import { Measure, measureOf } from '../../src/compiler/runtime/measure.ts';
import { sortedBy } from '../../src/compiler/runtime/sequences.ts';
import { runOnce } from '../../src/execution/simulator/run-once.ts';
import { systemOf } from '../support/compile-text.ts';
import { casesOf } from '../support/tries.ts';

test('sorting by primitive keys is stable, for short and long lists', async () => {
  const law = (keys: number[]): void => {
    const places = [...keys.keys()];
    const sorted = sortedBy([...places], [...keys], null, { fuel: 1e6 }, { uri: '', start: 0, end: 0 });
    expect(sorted).toEqual(places.toSorted((a, b) => keys[a]! - keys[b]!));
  };
  await fc.assert(fc.property(fc.array(fc.integer({ min: -9, max: 9 }), { maxLength: 100, size: 'max' }), law), casesOf(500));
});

test('a value is measured once for each program that asks in a row', () => {
  const holder: { measure: Measure | null } = { measure: null };
  let asked = 0;
  const [small, large] = [1, 2].map((bytes) => ({ size: () => bytes + 0 * asked++ }));
  expect([small, small, large, large].map((each) => measureOf(holder, each!).sizeOf(null))).toEqual([1, 1, 2, 2]);
  expect(asked).toBe(2);
  const measure = new Measure({ size: () => 0, addCargo: (_, cargo) => void Object.assign(cargo, { cpu: cargo.cpu + 5, calls: 1 }) });
  const total = { cpu: 1, calls: 0 };
  for (const _ of [1, 2]) measure.addCargoOf(null, total);
  expect(total).toEqual({ cpu: 11, calls: 2 });
});

test.each([6, 40, 600])('each of %i nodes keeps its own neighbors, whatever it does with copies of them', (count) => {
  const system = systemOf(
    `protocol P {
      record Pair(first: Int, second: String)
      var others: Set<Node> = neighbors & members
      timer tick every 1ms
      event Checked
      on timeout tick {
        let all = members.to_list()
        let place = all.index_of(self).or(0)
        let expected = {all[(place + 1) mod n], all[(place + n - 1) mod n]}
        let near = neighbors & members
        assert near == expected and neighbors \\ members == {} and (neighbors | members).size == n
        near += self
        others -= others.to_list().get(0, self)
        assert (neighbors & members) \\ others == expected \\ others
        let pairs = {Pair(3, "a"), Pair(1, "b"), Pair(2, "c"), Pair(1, "a")}
        assert pairs.filter(p => p.first != 2).fold("", (text, p) => text + p.second) == "aba"
        emit Checked
      }
    }`,
    { system: `system S { node m[${count}]  link ring(m)  run P on m  scenario X (duration: 2ms) { } }` },
  );
  const { error, violations, metrics } = runOnce(system, [compileDeployment(system, 0)], system.scenarios[0]!, 1);
  expect([error, violations, metrics.counts.Checked]).toEqual([null, [], 2 * count]);
});

test('constant numbers are kept, but fail only where they are reached, and never include what differs by node', () => {
  const system = systemOf(
    `protocol P(bits: Int = 40) {
      timer tick every 1ms
      event Checked
      on timeout tick {
        let forty = 40
        let three = 3
        assert 2 ^ bits == 2 ^ forty and log2(n + 1) == log2(three + 1) and weight(members) == members.sum(m => weight({m}))
        assert members.all(m => (hash(m) == hash(self)) == (m == self))
        if now > 2ms { assert 2 ^ (2 * bits) > 0 }
        emit Checked
      }
    }`,
    { system: 'system S { node m[3] (stake: [1, 2, 4])  run P on m  scenario X (duration: 1s) { } }' },
  );
  const { error, violations, metrics, end } = runOnce(system, [compileDeployment(system, 0)], system.scenarios[0]!, 1);
  expect([error === null, violations, metrics.counts.Checked, end]).toEqual([false, [], 6, 3e6]);
});
