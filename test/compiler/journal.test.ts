import { expect, test } from 'vitest';
import { compileDeployment } from '../../src/compiler/compile.ts';
import { IntMap } from '../../src/compiler/runtime/int-map.ts';
import { compareChanges } from '../../src/compiler/runtime/journal.ts';
import { runOnce } from '../../src/execution/simulator/run-once.ts';
import { systemOf } from '../support/compile-text.ts';
import { seedsOf } from '../support/tries.ts';

/** Each kind of key and of value, with the changes that `M` makes at the key `K` for the number `x`. */
const keys = { Int: 'k', Real: 'k + 0.5', Name: 'Name(k, "n")' };
const values = {
  Int: { first: '0', changes: ['M[K] += x - 1'] },
  'Set<Int>': { first: '{0}', changes: ['M[K] += x', 'M[K] -= x'] },
  Box: { first: 'Box(0, [0, 0])', changes: ['M[K].size = x', 'M[K].items[0] = x', 'M[K].items[if a == b then 1 else 1] = x'] },
  'Map<Int, Set<Int>>': { first: '{0: {0}}', changes: ['M[K][0] += x', 'M[K][1] = {x}'] },
};

/** `b` gets the changes of `a` a little later, so the two are often equal and often not. */
function write(keyType: keyof typeof keys, valueType: keyof typeof values): string {
  const { first, changes } = values[valueType];
  const all = [
    ...changes.map((change) => `if K in M { ${change} }`),
    `M[K] = ${first}`,
    'if x == 0 { M -= K }',
    `if x == 0 { let old = M  M[K] = ${first}  M = old }`,
    `if x == 0 and k < 5 { M[K] = ${first}  for i in 1..100 { M[key(k + 1)] = ${first} } }`,
  ];
  const apply = (map: string): string =>
    all.map((change, at) => `if what == ${at} { ${change.replaceAll('M', map).replaceAll('K', 'key(k)')} }`).join('\n');
  return `protocol P {
    record Name(number: Int, text: String)
    record Box(size: Int, items: List<Int>)
    var a: Map<${keyType}, ${valueType}> = {}
    var b: Map<${keyType}, ${valueType}> = {}
    var late: List<List<Int>> = []
    timer tick every 1ms
    event Equal
    event Different
    event Wrong
    fun key(k: Int): ${keyType} = ${keys[keyType]}
    fun change_a(what: Int, k: Int, x: Int) { ${apply('a')} }
    fun change_b(what: Int, k: Int, x: Int) { ${apply('b')} }
    on start { for k in 0..49 { a[key(k)] = ${first}  b[key(k)] = ${first} } }
    on timeout tick {
      if random(0..1) == 0 {
        let change = [random(0..${all.length - 1}), random(0..49), random(0..2)]
        change_a(change[0], change[1], change[2])
        late += change
      } else {
        for change in late { change_b(change[0], change[1], change[2]) }
        late = []
      }
      let is_equal = a.size == b.size and a.keys.all(k => k in b and a[k] == b[k])
      if is_equal { emit Equal } else { emit Different }
      if (a == b) != is_equal or (random(0..3) == 0 and (b == a) != is_equal) { emit Wrong }
    }
  }`;
}

const kinds = [
  ['Int', 'Int'],
  ['Int', 'Box'],
  ['Real', 'Set<Int>'],
  ['Name', 'Box'],
  ['Name', 'Map<Int, Set<Int>>'],
] as const;

test.each(kinds)('maps from %s to %s are equal exactly if they are at each key', (keyType, valueType) => {
  const system = systemOf(write(keyType, valueType), { system: 'system S { node m  run P on m  scenario X (duration: 400ms) { } }' });
  const programs = [compileDeployment(system, 0)];
  for (const seed of seedsOf(100, 5)) {
    const { error, metrics } = runOnce(system, programs, system.scenarios[0]!, seed);
    expect([error, metrics.counts.Wrong ?? 0]).toEqual([null, 0]);
    expect(Math.min(metrics.counts.Equal!, metrics.counts.Different!)).toBeGreaterThan(40);
  }
});

test('maps that were equal are compared only at the keys that have changed since', () => {
  const [a, b] = [new IntMap(), new IntMap()];
  for (let key = 0; key < 1000; key++) for (const map of [a, b]) map.put(key, 0);
  const asked: unknown[] = [];
  const equals = compareChanges(
    () => asked.push('all') > 0,
    (_a, _b, key) => asked.push(key) > 0,
  );
  equals(a, b);
  a.put(7, 1);
  b.put(9, 1);
  equals(a, b);
  equals(a, b);
  expect(asked).toEqual(['all', 7, 9]);
});
