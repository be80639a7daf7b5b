/**
 * Generates protocols around one statement. In a form, `#Int` is an operand that is evaluated once, from left to right, and `?Int`
 * is one that may be skipped, repeated or evaluated later. Any operand can call a function that changes all variables.
 */
import { Random } from '../../../src/base/random.ts';

const lines = (text: string): string[] => text.trim().split(/\s*[;\n]\s*/);

const types = {
  Int: {
    written: 'Int',
    leaves: ['x', 'x', '1', 'n', 'limit', 'two', 'counted()', 'ranks().min'],
    variable: 'x',
    forms: `#Int + #Int; #Int - #Int; #Int * #Int; 2 * #Int; #Int / 2; #Int mod 3; -#Int; abs(#Int); min(#Int, #Int); max(#Int, #Int)
      if #Bool then ?Int else ?Int; #Maybe.or(?Int); #Table.get(#Int, ?Int); #List.get(#Int, ?Int); #List[#Int mod 2]; #Table[0 * #Int]
      #List.first; #List.last; #List.size; #Ints.size; #Ints.min; #Ints.max; #Ints.first; #Ints.sum(); #Ints.count(@ => @ > ?Int)
      #List.fold(#Int, (@, @e) => 2 * @ + @e); #Ints.min_by(@ => @ - ?Int); #Pair.low; weigh(#Int, #Int); weigh(b: ?Int, a: ?Int)
      hash(#Int) mod 3; floor(#Int / 2.0); choose(#Ints); random(0..1) + ?Int; sign(#Int).value; ranks().max + #Int; if #Bool then ranks().min + ?Int else ranks().min + ?Int; maybe.or(?Int); descend(#Int mod 4)
      if maybe != none and ?Bool then maybe.or(9) else 8; #Table.sum((@, @e) => @e + ?Int)`,
  },
  Bool: {
    written: 'Bool',
    leaves: ['flag', 'true'],
    variable: 'flag',
    forms: `not #Bool; #Bool and ?Bool; #Bool or ?Bool; #Bool implies ?Bool; #Int < #Int; #Int >= #Int; #Int == #Int; #Pair <= #Pair
      #Ints == #Ints; #List != #List; #Maybe == #Maybe; #Node < #Node; #Int in #Ints; #Int in #List; #Int in #Table; #Node in #Nodes
      #Int in #Int..#Int; #Ints.contains(#Int); #List.contains(#Int); (#Int..#Int).contains(#Int); #Ints.is_empty; #Maybe.is_none
      #Ints.any(@ => @ == ?Int); #List.all(@ => @ > ?Int); forall @ in #Ints: @ != ?Int; exists @ in #List: @ == ?Int; Most.met(#Nodes)
      #Nodes.size >= #Int; #Nodes.size >= counted(); #Int < 2 * #Nodes.size; atleast(counted(), members).met(?Nodes); text(#Int) == "1"
      (if #Bool then Phase.A else Phase.B) == Phase.A`,
  },
  Maybe: {
    written: 'Int?',
    leaves: ['maybe'],
    variable: 'maybe',
    forms: '#Table.get(#Int); #List.index_of(#Int); #Ints.find(@ => @ > ?Int); if #Bool then none else ?Int',
  },
  Ints: {
    written: 'Set<Int>',
    leaves: ['ints', 'ints', 'ranks()'],
    variable: 'ints',
    forms: '{#Int, #Int}; #Ints | #Ints; #Ints & #Ints; #Ints \\ #Ints; #Ints.filter(@ => @ != ?Int); #Table.keys; #List.to_set()',
  },
  List: {
    written: 'List<Int>',
    leaves: ['list'],
    variable: 'list',
    forms: `[#Int, #Int]; #List + #List; #List.take(#Int); #List.drop(#Int mod 2); #List[0..#Int mod 2]; #List.map(@ => @ + ?Int)
      #List.reversed(); #Ints.sorted(); #Table.values; #Ints.flat_map(@ => [@, ?Int])`,
  },
  Table: {
    written: 'Map<Int, Int>',
    leaves: ['table'],
    variable: 'table',
    forms: `{#Int: #Int, #Int: #Int}; #Ints.associate(@ => @ + ?Int); #Table.filter((@, @e) => @e > ?Int); #Table.map_values(@ => @ + ?Int)
      #Table.merge(#Table, (@, @e) => @ - @e)`,
  },
  Pair: { written: 'Pair', leaves: ['pair'], variable: 'pair', forms: 'Pair(#Int, #Int); #Pair.with(high: #Int); max(#Pair, #Pair)' },
  Node: { written: 'Node', leaves: ['who', 'self'], variable: 'who', forms: '#Nodes.first; max(#Node, #Node)' },
  Nodes: {
    written: 'Set<Node>',
    leaves: ['nodes', 'nodes', 'peers', 'members'],
    variable: 'nodes',
    forms: '#Nodes | {#Node}; #Nodes \\ #Nodes',
  },
};
type Name = keyof typeof types;

const statements = `x += #Int; ints += #Int; ints -= #Ints; ints = ints | ?Ints; list = list + ?List; list += #Int; table -= #Int
  table[?Int] = #Int; list[?Int mod 2] += #Int; pair.low += #Int; send Note(#Int, #Int) to #Node; send Note(#Int, #Int) to #Nodes
  broadcast Note(#Int, #Int); emit Seen(#Int); assert #Bool or true; set alarm after pause(#Int); for @ in #Ints { table[@] = ?Int }
  for @ in #List { outInt += @ + ?Int }; match #Int { 1 => { outInt = ?Int }  else => { outBool = ?Bool } }; if #Bool { return }  outInt = ?Int
  if maybe != none and ?Bool { outMaybe = maybe }; if maybe == none or ?Bool { outInt = 1 } else { outMaybe = maybe }
  if maybe != none and ?Int < 9 { outMaybe = maybe }; if maybe == ?Int { outMaybe = maybe }; if maybe != none { outInt = ?Int  outMaybe = maybe }
  if maybe != none { outMaybe = second(b: maybe, a: ?Int) }; match maybe { nothing() => { outMaybe = maybe }  else => { outInt = ?Int } }`;

export const forms = [
  ...lines(statements),
  ...Object.entries(types).flatMap(([name, type]) => lines(type.forms).map((form) => `out${name} = ${form}`)),
];

export interface RandomCode {
  readonly statement: string;
  /** The same statement after a `let` for each `#` operand. */
  readonly sequenced: string;
  /** A protocol with the variables, the functions and some more members, a system for it, and lemmas. */
  file(members: string, lemmas?: string): string;
}

/** Consecutive seeds go through all forms. */
export function randomCode(seed: number): RandomCode {
  const random = new Random(seed, 'code');
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  let names = 0;
  const filled = (form: string, fill: (type: Name, isStrict: boolean) => string): string =>
    form.replaceAll('@', `v${names++}`).replace(/([#?])([A-Z]\w+)/g, (_, mark, type) => fill(type, mark === '#'));
  const effect = (type: Name): string => `next${type}(${1 + random.nextInt(4)})`;
  const operand = (type: Name, depth: number): string => {
    if (depth > 0 && random.chance(0.2)) return `(${filled(one(lines(types[type].forms)), (inner) => operand(inner, depth - 1))})`;
    return random.chance(0.55) ? effect(type) : one(types[type].leaves);
  };
  const strict: string[] = [];
  const lets: string[] = [];
  const shape = filled(forms[seed % forms.length] as string, (type, isStrict) => {
    // In every other pass through the forms, all operands have side effects.
    const text = Math.floor(seed / forms.length) % 2 === 0 ? effect(type) : operand(type, 2);
    if (!isStrict) return text;
    lets.push(`let held${strict.length}: ${types[type].written} = ${text}\n`);
    return `held${strict.push(text) - 1}`;
  });
  const isBranched = random.chance(0.3);
  const placed = (text: string): string => (isBranched ? `if x < 2 { ${text} } else { ${text} }` : text);
  const start = random.nextInt(5);
  const initial = {
    ...{ Int: start, Bool: random.chance(0.5), Maybe: one(['none', '1', '2']), Ints: `{${start}, 7}`, List: '[1, 2]' },
    ...{ Table: `{0: 1, ${start + 1}: 2}`, Pair: 'Pair(1, 2)', Node: 'self', Nodes: '{self}' },
  };
  const declarations = Object.entries(types).map(
    ([name, { written, variable }]) => `  durable ${variable}: ${written} = ${initial[name as Name]}
  durable out${name}: ${written} = ${initial[name as Name]}
  fun next${name}(k: Int): ${written} { stir(k)  return ${variable} }`,
  );
  const period = random.chance(0.1) ? ` every pause(${operand('Int', 0)})` : '';
  const changeInts = one(['ints = {x, 7}', 'if x in ints { ints -= x } else { ints += x }']);
  return {
    statement: placed(shape.replace(/held(\d+)/g, (_, at) => strict[at] as string)),
    sequenced: placed(lets.join('') + shape),
    file: (members, lemmas = '') => `protocol P(limit: Int = 2) {
  requires safety byzantine == 0 and wiped == 0
  const two = 2
  quorum Most = majority(members)
  enum Phase { A, B }
  record Pair(low: Int, high: Int)
  message Note(a: Int, b: Int)
  event Seen(a: Int)
  timer alarm${period}
  durable calls = 0
${declarations.join('\n')}
  fun stir(k: Int) {
    x = (2 * x + k) mod 5
    flag = if k == 1 then x < 3 else not flag
    maybe = if maybe == none then x else none
    ${changeInts}
    list[1] = x
    table[x] = k
    pair.low = x
    who = if who == self then members.first else self
    nodes = if who in nodes then members \\ {who} else {who}
  }
  fun counted(): Int { calls += 1  return 2 }
  fun ranks(): Set<Int> { if n > 0 { return {1} }  return {2} }
  fun weigh(a: Int, b: Int): Int = 3 * a + b
  fun second(a: Int, b: Int?): Int? = b
  fun nothing(): Int? = none
  fun pause(k: Int): Duration = 1s
  fun descend(k: Int): Int { if k <= 0 { return 0 }  calls += 1  return descend(k - 1) + 1 }
  ${members}
}
lemmas L for P { ${lemmas} }
system S { node r[2]  run P on r  explore All { } }`,
  };
}
