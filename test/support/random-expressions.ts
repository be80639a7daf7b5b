import * as fc from 'fast-check';

/** A lambda of one parameter with a name that no other has: the language lets no local hide another. */
let names = 0;
function lambda(body: (x: string) => string): string {
  const x = `x${names++}`;
  return `${x} => ${body(x)}`;
}

export interface Expressions {
  readonly int: fc.Arbitrary<string>;
  readonly bool: fc.Arbitrary<string>;
  readonly list: fc.Arbitrary<string>;
  readonly set: fc.Arbitrary<string>;
}

/** What expressions may name besides what the language gives everywhere. */
export interface Place {
  /** Ints, each as likely as it is often in the list. */
  readonly ints: readonly string[];
  /** Whether `/` of two Ints is an Int, and `boxed(x: Data): Data` there to make a Data with. */
  readonly isProtocol: boolean;
}

/** Random expressions as text, by type. */
export function randomExpressions({ ints, isProtocol }: Place): Expressions {
  const inProtocol = (...more: fc.Arbitrary<string>[]): fc.Arbitrary<string>[] => (isProtocol ? more : []);
  return fc.letrec<Record<'int' | 'bool' | 'list' | 'set' | 'data' | 'map', string>>((tie) => ({
    int: fc.oneof(
      { depthSize: 'small', withCrossShrink: true },
      fc.integer({ min: 0, max: 9 }).map(String),
      fc.constantFrom(...ints, '(-3)', '7', '2', '100', '9007199254740991'),
      fc
        .tuple(tie('int'), fc.constantFrom('+', '-', '+', '-', '*', isProtocol ? '/' : '*', 'mod'), tie('int'))
        .map(([a, op, b]) => `(${a} ${op} ${b})`),
      fc.tuple(tie('int'), fc.integer({ min: 0, max: 5 })).map(([a, k]) => `(${a} ^ ${k})`),
      tie('int').map((a) => `(-${a})`),
      fc.tuple(tie('bool'), tie('int'), tie('int')).map(([c, a, b]) => `(if ${c} then ${a} else ${b})`),
      fc.tuple(fc.constantFrom('min', 'max'), tie('int'), tie('int')).map(([f, a, b]) => `${f}(${a}, ${b})`),
      tie('int').map((a) => `abs(${a})`),
      fc.tuple(fc.constantFrom('size', 'sum', 'min', 'max'), fc.oneof(tie('list'), tie('set'))).map(([m, c]) => `${c}.${m}`),
      fc.tuple(fc.constantFrom('first', 'last'), tie('list')).map(([m, c]) => `${c}.${m}`),
      fc.tuple(tie('list'), tie('list')).map(([c, i]) => `(${c} + [5])[${i}.size - 1]`),
      fc.tuple(tie('list'), tie('int'), tie('int')).map(([c, i, d]) => `${c}.get(${i}, ${d})`),
      fc.tuple(tie('list'), tie('int')).map(([c, d]) => `${c}.fold(${d}, (sum${names}, y${names}) => sum${names} - y${names++})`),
      fc.tuple(tie('list'), tie('int')).map(([c, k]) => `${c}.count(${lambda((x) => `${x} > ${k}`)})`),
      fc.tuple(tie('set'), tie('int')).map(([c, k]) => `${c}.min_by(${lambda((x) => `(${x} - ${k}) ^ 2`)})`),
      fc.tuple(tie('list'), tie('int')).map(([c, x]) => `${c}.index_of(${x}).or(-1)`),
      ...inProtocol(tie('data').map((d) => `(${d} as Int)`)),
      fc.tuple(fc.constantFrom('xor', 'bit_and', 'bit_or'), tie('int'), tie('int')).map(([f, a, b]) => `${f}(${a}, ${b})`),
      tie('int').map((a) => `bit_length(${a})`),
      fc.tuple(tie('list'), tie('int')).map(([c, k]) => `${c}.find(${lambda((x) => `${x} > ${k}`)}).or(-1)`),
      fc
        .tuple(fc.constantFrom('min_by', 'max_by', 'sum'), tie('map'))
        .map(([m, c]) => `${c}.${m}((k${names}, v${names}) => k${names} - v${names++})`),
      fc
        .tuple(tie('map'), tie('map'), tie('int'))
        .map(([a, b, k]) => `${a}.merge(${b}, (k${names}, v${names}) => k${names} - 2 * v${names++}).get(${k}, 7)`),
    ),
    bool: fc.oneof(
      { depthSize: 'small', withCrossShrink: true },
      fc.constantFrom('true', 'false'),
      fc.tuple(tie('int'), fc.constantFrom('==', '!=', '<', '<=', '>', '>='), tie('int')).map(([a, op, b]) => `(${a} ${op} ${b})`),
      fc.tuple(tie('bool'), fc.constantFrom('and', 'or', 'implies'), tie('bool')).map(([a, op, b]) => `(${a} ${op} ${b})`),
      tie('bool').map((a) => `(not ${a})`),
      fc.tuple(tie('int'), fc.oneof(tie('list'), tie('set'))).map(([x, c]) => `(${x} in ${c})`),
      fc
        .tuple(fc.constantFrom('forall', 'exists'), tie('set'), tie('int'))
        .map(([q, c, k]) => `(${q} z${names} in ${c}: z${names++} < ${k})`),
      fc.tuple(tie('set'), tie('set')).map(([a, b]) => `(${a} == ${b})`),
      ...inProtocol(
        fc.tuple(tie('data'), fc.constantFrom('Int', 'Bool', 'List<Int>')).map(([d, type]) => `(${d} is ${type})`),
        fc.tuple(tie('data'), fc.constantFrom('==', '!=', '<', '<='), tie('data')).map(([a, op, b]) => `(${a} ${op} ${b})`),
      ),
    ),
    list: fc.oneof(
      { depthSize: 'small', withCrossShrink: true },
      fc.array(tie('int'), { minLength: 1, maxLength: 3 }).map((items) => `[${items.join(', ')}]`),
      fc.tuple(tie('list'), tie('list')).map(([a, b]) => `(${a} + ${b})`),
      fc.tuple(tie('list'), tie('int')).map(([c, k]) => `${c}.map(${lambda((x) => `${x} * ${k}`)})`),
      fc.tuple(tie('list'), tie('int')).map(([c, k]) => `${c}.filter(${lambda((x) => `${x} != ${k}`)})`),
      fc.tuple(fc.constantFrom('take', 'drop'), tie('list'), fc.integer({ min: 0, max: 4 })).map(([m, c, k]) => `${c}.${m}(${k})`),
      fc.tuple(tie('list'), tie('list')).map(([c, d]) => `${c}.flat_map(${lambda((x) => `${d}.map(${lambda((y) => `${x} - ${y}`)})`)})`),
      fc.tuple(tie('list'), fc.integer({ min: 0, max: 3 }), fc.integer({ min: -1, max: 3 })).map(([c, a, b]) => `${c}[${a}..${b}]`),
      tie('map').map((c) => `${c}.map((k${names}, v${names}) => k${names} * v${names++})`),
      fc.tuple(fc.constantFrom('sorted', 'reversed'), tie('list')).map(([m, c]) => `${c}.${m}`),
      fc.tuple(tie('list'), tie('int')).map(([c, k]) => `${c}.sorted_by(${lambda((x) => `abs(${x} - ${k})`)})`),
      fc.tuple(fc.integer({ min: -2, max: 3 }), fc.integer({ min: 0, max: 6 })).map(([a, b]) => `((${a})..${b}).map(${lambda((x) => x)})`),
      tie('set').map((c) => `${c}.to_list`),
    ),
    set: fc.oneof(
      { depthSize: 'small', withCrossShrink: true },
      fc.array(tie('int'), { minLength: 1, maxLength: 3 }).map((items) => `{${items.join(', ')}}`),
      fc.tuple(tie('set'), fc.constantFrom('|', '&', '\\'), tie('set')).map(([a, op, b]) => `(${a} ${op} ${b})`),
      fc.tuple(tie('set'), tie('int')).map(([c, k]) => `${c}.filter(${lambda((x) => `${x} > ${k}`)})`),
      tie('list').map((c) => `${c}.to_set`),
    ),
    map: fc.tuple(fc.oneof(tie('list'), tie('set')), tie('int')).map(([c, k]) => `${c}.associate(${lambda((x) => `${x} mod 5 + ${k}`)})`),
    data: fc.oneof({ depthSize: 'small' }, tie('int'), tie('bool'), tie('list'), tie('set')).map((value) => `boxed(${value})`),
  }));
}
