/** What people write who come from other languages: one finding, whose quick fix writes it our way. */
import { describe, expect, test } from 'vitest';
import type { Finding } from '../../../src/findings/finding.ts';
import { parseText } from '../../../src/language/frontend/parser.ts';
import { Workspace } from '../../../src/language/frontend/workspace.ts';

const findingsOf = (text: string) => parseText('file:///a.dsys', text).findings;

/** The text with the preferred fix of each finding applied, last first. */
function fixed(text: string, findings = findingsOf(text)): string {
  const edits = findings.flatMap((finding) => finding.fixes?.find(({ preferred }) => preferred)?.edits ?? []);
  edits.sort((a, b) => b.span.start - a.span.start);
  return edits.reduce((now, { span, text: put }) => now.slice(0, span.start) + put + now.slice(span.end), text);
}

/** Where lines stand, and each as it is written elsewhere with how it is written here. */
const cases: Readonly<Record<string, readonly (readonly [wrong: string, right: string])[]>> = {
  $: [
    ['class P { }', 'protocol P { }'],
    ["import A from './a'", 'import A from "./a"'],
    ['import { A, B } from "./a"', 'import A, B from "./a"'],
    ['import A from ./a', 'import A from "./a"'],
    ['from ./a import A', 'import A from "./a"'],
    ['let a = 1', 'const a = 1'],
    ['const a = 10 ms', 'const a = 10ms'],
    ['const a = 5 %', 'const a = 5%'],
    ['const a = 2hours', 'const a = 2h'],
    ['const a = 100rps', 'const a = 100/s'],
    ['const a = 30 seconds', 'const a = 30s'],
    ['const a = 10 per second', 'const a = 10/s'],
    ['CONSTANT a = 1', 'const a = 1'],
    ['const a = “北京，上海” /* ， */ // （。）', 'const a = "北京，上海" /* ， */ // （。）'],
    ['const a = 99。9％ 》＝ 1％', 'const a = 99.9% >= 1%'],
    ['const サーバー・1 = 【"，"、"b"】', 'const サーバー・1 = ["，","b"]'],
    ['const a = .5', 'const a = 0.5'],
    ['const a = 1,5', 'const a = 1.5'],
    ['const a = 1 # one', 'const a = 1 // one'],
    ['const a = (1 + 2', 'const a = (1 + 2)'],
    ['system S { } }', 'system S { } '],
    ['system S {\n  node a', 'system S {\n  node a\n}'],
  ],
  'system S { $ }': [
    ['zone 北京，上海，深圳', 'zone 北京,上海,深圳'],
    ['node a[3] （mtbf： 30d， mttr： 1h）', 'node a[3] (mtbf: 30d, mttr: 1h)'],
    ['node\u3000a[3]', 'node a[3]'],
    ['node a = 3', 'node a[3]'],
    ['node a(3) in z', 'node a[3] in z'],
    ['nodes a[3]', 'node a[3]'],
    ['node a * 3', 'node a[3]'],
    ['node a, b', 'node a  node b'],
    ['node a[2] in eu, us', 'node a[2] in [eu, us]'],
    ['node a { cpu: 1ms }', 'node a (cpu: 1ms)'],
    ['region eu', 'zone eu'],
    ['node a[3] in zone eu', 'node a[3] in eu'],
    ['node a with (cpu: 1ms)', 'node a (cpu: 1ms)'],
    ['faults F { crash 1 of a, b }', 'faults F { crash 1 of [a, b] }'],
    ['faults F { crash 1 of a for 5s }', 'faults F { crash 1 of a with (for: 5s) }'],
    ['link a <-> b', 'link a -- b'],
    ['link a --> b', 'link a -> b'],
    ['link a -- b latency 5ms', 'link a -- b with (latency: 5ms)'],
    ['link a -- b { latency: 5ms }', 'link a -- b with (latency: 5ms)'],
    ['link a -- b latency: 5ms', 'link a -- b with (latency: 5ms)'],
    ['link a -- b with latency: 5ms, loss: 1%', 'link a -- b with (latency: 5ms, loss: 1%)'],
    ['link a -- b with (latency = 5ms)', 'link a -- b with (latency: 5ms)'],
    ['timing synchronous(10ms)', 'timing synchronous(delay: 10ms)'],
    ['faults F { crash a[0] }', 'faults F { crash 1 of a[0] }'],
    ['faults F { crash 1 of a with recovers }', 'faults F { crash 1 of a with (recovers: true) }'],
    ['faults F { pause 1 of a for 20s }', 'faults F { pause 1 of a with (for: 20s) }'],
    ['faults F { slow any a for 1.5s }', 'faults F { slow any a with (for: 1.5s) }'],
    ['faults F { partition for 5s }', 'faults F { partition with (for: 5s) }'],
    ['faults F { loss: 5% }', 'faults F { loss 5% }'],
    ['faults F { crash(1, a) }', 'faults F { crash 1 of a }'],
    ['faults F { crash(a) }', 'faults F { crash 1 of a }'],
    ['faults F {\n outage z\n loss 5% }', 'faults F {\n outage 1 of z\n loss 5% }'],
    ['faults F { partition(for: 5s) }', 'faults F { partition with (for: 5s) }'],
    ['zone q { zone x, zone y }', 'zone q { zone x, y }'],
    ['faults F { crash 1 of a, outage 1 of z }', 'faults F { crash 1 of a  outage 1 of z }'],
    ['run P a', 'run P on a'],
    ['run P on a, b', 'run P on a + b'],
    ['run P on a as server, b as client', 'run P on server: a, client: b'],
    ['run P on server=a, client = b[0]', 'run P on server: a, client: b[0]'],
    ['run P on server = a and client = b', 'run P on server: a, client: b'],
    ['run P on server a, client b', 'run P on server: a, client: b'],
    ['run P with server: a, client: b', 'run P on server: a, client: b'],
    ['run P on a with (size: 3)', 'run P(size: 3) on a'],
    ['run P(size = 3) on a', 'run P(size: 3) on a'],
    ['workload w on a { call Get() (rate: 5/s) }', 'workload w on a { call Get() with (rate: 5/s) }'],
    ['workload w on a { call Get() at 5/s }', 'workload w on a { call Get() with (rate: 5/s) }'],
    ['workload w on a { call Get() with (rate: 5 per second) }', 'workload w on a { call Get() with (rate: 5/s) }'],
    ['scenario A for 10s { }', 'scenario A (duration: 10s) { }'],
    ['scenario A (10s) { }', 'scenario A (duration: 10s) { }'],
    ['scenario A with F (duration: 10s) { }', 'scenario A under F (duration: 10s) { }'],
    ['scenario A (duration: 9s) { when a.x { crash(a) } }', 'scenario A (duration: 9s) { when a.x crash(a) }'],
    ['scenario A { duration: 10s }', 'scenario A (duration: 10s) { }'],
    ['scenario A (duration: 9s) { at 5s: crash(a) }', 'scenario A (duration: 9s) { at 5s crash(a) }'],
    ['scenario A (duration: 9s) { at 5s crash a[0] }', 'scenario A (duration: 9s) { at 5s crash(a[0]) }'],
    ['scenario A (duration: 9s) { after 5s crash(a) }', 'scenario A (duration: 9s) { at 5s crash(a) }'],
    ['scenario A (duration: 9s) { expect messages = 0 }', 'scenario A (duration: 9s) { expect messages == 0 }'],
  ],
  'protocol P { $ }': [
    ['state x = 1', 'var x = 1'],
    ['VARIABLE x = 1', 'var x = 1'],
    ['private var x = 1', 'var x = 1'],
    ['durable var x = 1', 'durable x = 1'],
    ['var x: Map[Int, String] = {}', 'var x: Map<Int, String> = {}'],
    ['var x map[int]string = {}', 'var x: Map<Int, String> = {}'],
    ['var x: [Int] = []', 'var x: List<Int> = []'],
    ['var x: Set<Int> = new HashSet<Int>()', 'var x: Set<Int> = {}'],
    ['var x = {n: 0 for n in members}', 'var x = members.associate(n => 0)'],
    ['enum E = A | B', 'enum E { A, B }'],
    ['enum E { A B }', 'enum E { A, B }'],
    ['operation O(a: Int) -> Int', 'operation O(a: Int): Int'],
    ['Int x = 1', 'var x: Int = 1'],
    ['var x Int = 1', 'var x: Int = 1'],
    ['var x: Int[] = []', 'var x: List<Int> = []'],
    ['var x: Node | null = none', 'var x: Node? = none'],
    ['on start { a = b.get(1) ?? 0 }', 'on start { a = b.get(1).or(0) }'],
    ['function f(): Int = 1', 'fun f(): Int = 1'],
    ['message M { k: Int }', 'message M(k: Int)'],
    ['enum E = [A, B]', 'enum E { A, B }'],
    ['timer t = 5s', 'timer t'],
    ['timer t each 5s', 'timer t every 5s'],
    ['init { }', 'on start { }'],
    ['on restart { }', 'on recover { }'],
    ['on M from p { }', 'on m: M from p { }'],
    ['on M(id, name) { }', 'on m: M { }'],
    ['on m: M() { }', 'on m: M { }'],
    ['on start() { }', 'on start { }'],
    ['on timer t { }', 'on timeout t { }'],
    ['on t { }', 'on timeout t { }'],
    ['on M { }', 'on m: M { }'],
    ['on Hello { }', 'on m: Hello { }'],
    ['on M do { }', 'on m: M { }'],
    ['on M => { }', 'on m: M { }'],
    ['on m: M -> { }', 'on m: M { }'],
    ['fun f(a: Int): Int => a + 1', 'fun f(a: Int): Int = a + 1'],
    ['fun f(a: Int): Int { a + 1 }', 'fun f(a: Int): Int { return a + 1 }'],
    ['timer t 5s', 'timer t'],
    ['x = 1', 'var x = 1'],
    ['invariant I { n ≥ 1 }', 'invariant I { n >= 1 }'],
    ['on M(m) { }', 'on m: M { }'],
    ['requires safety: n > 3', 'requires safety n > 3'],
    ['invariant I { forall m in members { m.x > 0 } }', 'invariant I { forall m in members: m.x > 0 }'],
    ['invariant I { \\A m \\in members : m.x > 0 }', 'invariant I { forall m in members : m.x > 0 }'],
    ['invariant I {\n  for m in members: m.x > 0 }', 'invariant I {\n  forall m in members: m.x > 0 }'],
    ['invariant I { for m in members: m.x > 0 }', 'invariant I { forall m in members: m.x > 0 }'],
    ['invariant I { forall m in members, m.x > 0 }', 'invariant I { forall m in members: m.x > 0 }'],
    ['invariant I { n > 1 => n > 0 }', 'invariant I { n > 1 implies n > 0 }'],
    ['eventually E { n > 0 } within 5s', 'eventually E within 5s { n > 0 }'],
  ],
  'protocol P { on start { $ } }': [
    ['const x = 1', 'let x = 1'],
    ['int x = 1', 'let x = 1'],
    ['x := 1', 'x = 1'],
    ['x == 1', 'x = 1'],
    ['x = 1;', 'x = 1'],
    ['x++', 'x += 1'],
    ['x *= 2', 'x = x * 2'],
    ['x = x % 2', 'x = x mod 2'],
    ['x |= {1}', 'x += {1}'],
    ['x = if a { 1 } else { 2 }', 'x = if a then 1 else 2'],
    ['x = [y * 2 for y in ys if y > 1]', 'x = ys.filter(y => y > 1).map(y => y * 2)'],
    ['x = ys.map(y -> y * 2)', 'x = ys.map(y => y * 2)'],
    ['x = ys.map(lambda y: y * 2)', 'x = ys.map(y => y * 2)'],
    ['x = ys[1:]', 'x = ys.drop(1)'],
    ['if x is not none { }', 'if x != none { }'],
    ['if x not in ys { }', 'if not x in ys { }'],
    ['match x { A -> y = 1 }', 'match x { A => y = 1 }'],
    ['switch x { A => y = 1 }', 'match x { A => y = 1 }'],
    ['match x { case A: y = 1 }', 'match x { A => y = 1 }'],
    ['match x { default -> y = 1 }', 'match x { else => y = 1 }'],
    ['x = HashMap::new()', 'x = {}'],
    ['reply ()', 'reply'],
    ['delete m[k]', 'm -= k'],
    ['for (k, v) in m { x = v }', 'for k, v in m { x = v }'],
    ['for k, v := range m { x = v }', 'for k, v in m { x = v }'],
    ['x = x ** 2', 'x = x ^ 2'],
    ['if a && !b || c === d { }', 'if a and not b or c == d { }'],
    ['if 0 < x < 5 { }', 'if 0 < x and x < 5 { }'],
    ['if a { } elif b { }', 'if a { } else if b { }'],
    ['for (const x of xs) { }', 'for x in xs { }'],
    ['for x of xs { }', 'for x in xs { }'],
    ['send(M(1), p)', 'send M(1) to p'],
    ['send(p, M(1, 2))', 'send M(1, 2) to p'],
    ['broadcast M(1) to ps', 'send M(1) to ps'],
    ['set timer t after 5s', 'set t after 5s'],
    ['assert x > 1, "why"', 'assert x > 1'],
    ['let a, b = x, y', 'let a = x  let b = y'],
    ['x = y if x > 1 else 2', 'x = if x > 1 then y else 2'],
    ['let name = `a b`', 'let name = "a b"'],
    ['send M(1) p', 'send M(1) to p'],
    ['set t 5s', 'set t after 5s'],
    ['set t for 5s', 'set t after 5s'],
  ],
};

describe.each(Object.entries(cases))('%s', (place, pairs) => {
  test.each(pairs)('%s', (wrong, right) => {
    const text = place.replace('$', () => wrong);
    expect(findingsOf(text).length).toBeGreaterThan(0);
    expect(fixed(text)).toBe(place.replace('$', () => right));
    expect(findingsOf(fixed(text))).toEqual([]);
  });
});

test('where no text fits, the message says how the same is done', () => {
  const messages = (text: string) => findingsOf(text).map(({ message, help }) => `${message} ${help}`);
  const inSystem = (line: string) => messages(`system S {\n  ${line}\n}`);
  const inHandler = (line: string) => messages(`protocol P {\n  on start {\n    ${line}\n  }\n}`);
  expect(messages('protocol P { message M(a: Int, to: Node) }')).toEqual([
    "`to` is a reserved word, so it can't be used as a name Choose another one.",
  ]);
  expect(inSystem('run P on a + b, backup: c')).toEqual([expect.stringContaining('`on ROLE: a + b, backup: c`')]);
  expect(inSystem('run P(server: a)')).toEqual([expect.stringMatching(/^a run needs `on` and its nodes /)]);
  expect(inSystem('scenario A (duration: 9s) { slow 10% }')).toEqual([
    expect.stringMatching(/^the arguments of `slow` go in parentheses /),
  ]);
  expect(inSystem('faults { crash 1 of a }')).toEqual(['`faults` needs a name Write `faults Name { … }`.']);
  expect(inHandler('set t every 5s')).toEqual([expect.stringMatching(/^a repeating timer gets its period .*`timer t every 5s`/)]);
  expect(inHandler('let (a, b) = xs')).toEqual([
    expect.stringMatching(/^destructuring isn't supported .*`let a = xs\[0\] {2}let b = xs\[1\]`/),
  ]);
  expect(inHandler('a, b = b, a')).toEqual([expect.stringMatching(/^an assignment can have only one target .*swap/)]);
  expect(inHandler('xs[0], xs[1] = xs[1], xs[0]')).toEqual([expect.stringMatching(/^an assignment can have only one target/)]);
  expect(inHandler('return (1, 2)')).toEqual([expect.stringMatching(/^values that belong together are a `record`/)]);
  expect(inHandler('let best = xs.max_by(v => (v, x))')).toEqual([expect.stringMatching(/^values that belong together are a `record`/)]);
  expect(inHandler('while x < xs.size { x += 1 }')).toEqual([expect.stringMatching(/To count, write `for k in x..xs.size - 1 /)]);
  expect(inHandler('throw Error("x")')).toEqual([expect.stringMatching(/^the language has no exceptions/)]);
  expect(inHandler('if x > 1 return')).toEqual(['a block needs braces Write `{ … }` around it.']);
  expect(inHandler('if x > 1 then x = 2')).toEqual(['a block needs braces Write `{ … }` instead of `then`.']);
  expect(messages('protocol P {\n  message M(call: Int)\n}')).toEqual([expect.stringMatching(/^`call` is a reserved word/)]);
  expect(messages('protocol P(size = 3) { }')).toEqual([expect.stringMatching(/^a parameter needs a type .*`size: Int = 3`/)]);
});

test('what belongs elsewhere is sent there', () => {
  const messages = (text: string) => findingsOf(text).map(({ message }) => message);
  expect(messages('node a[3]\nzone eu\n')).toEqual(['`node` goes inside a `system`']);
  expect(messages('system S {\n  message M()\n  on start { }\n}')).toEqual(['`message` goes inside a `protocol`']);
  expect(messages('protocol P {\n  on start {\n    timer t\n  }\n}')).toEqual(['`timer` goes inside a `protocol`']);
  expect(messages('protocol P {\n  import A from "./a"\n}')).toEqual(['`import` goes at the top level']);
});

describe('names and methods', () => {
  const check = (text: string): readonly Finding[] => {
    const workspace = new Workspace({ readText: () => undefined, library: { list: () => [], read: () => undefined } });
    workspace.setText('file:///a.dsys', text);
    return workspace.check('file:///a.dsys').findings;
  };
  const around = (line: string): string =>
    `protocol P { enum Mode { Idle, Busy }  var mode = Mode.Idle  var log = [1]  var seen: Set<Node> = {}  var m = {"a": 1}  var at = 0s  var leader: Node? = none  on start { ${line} } }`;

  test.each([
    ['log.push(1)', 'log += 1'],
    ['seen.add(self)', 'seen += self'],
    ['seen.remove(self)', 'seen -= self'],
    ['m.set("a", 2)', 'm["a"] = 2'],
    ['let x = len(log)', 'let x = log.size'],
    ['let x = log.length', 'let x = log.size'],
    ['let x = map(log, x => x)', 'let x = log.map(x => x)'],
    ['leader = null', 'leader = none'],
    ['leader = this', 'leader = self'],
    ['at = now()', 'at = now'],
    ['seen = []', 'seen = {}'],
    ['mode = Busy', 'mode = Mode.Busy'],
    ['log = List()', 'log = []'],
    ['log = append(log, 2)', 'log = log + 2'],
    ['log.clear()', 'log = []'],
    ['log = log.sort()', 'log = log.sorted()'],
    ['let x = log.distinct()', 'let x = log.to_set'],
    ['let x = seen.take(1)', 'let x = seen.to_list.take(1)'],
    ['let x = seen.union({self})', 'let x = seen + {self}'],
    ['let x = m.getOrDefault("a", 0)', 'let x = m.get("a", default: 0)'],
    ['let x = str(log)', 'let x = text(log)'],
    ['let x: Option<Node> = leader', 'let x: Node? = leader'],
    ['let x: HashMap<String, Int> = m', 'let x: Map<String, Int> = m'],
    ['let x = 100/sec', 'let x = 100/s'],
    ['token = 1', 'let token = 1'],
    ['at = 5 * seconds', 'at = 5s'],
    ['log = {}', 'log = []'],
    ['if leader { }', 'if leader != none { }'],
    ['if log { }', 'if not log.is_empty { }'],
    ['match mode { Mode.Idle => log = []  _ => log = [2] }', 'match mode { Mode.Idle => log = []  else => log = [2] }'],
  ])('%s', (wrong, right) => {
    const findings = check(around(wrong));
    expect(findings).toHaveLength(1);
    expect(fixed(around(wrong), findings)).toBe(around(right));
    expect(check(around(right))).toEqual([]);
  });

  test.each([
    ['if now > 5 { }', /`10ms`/],
    ['let x = random(1, 6)', /random\(0\.\.9\)/],
    ['let x: Node = none', /`Node\?`/],
    ['log.pop()', /log\.take\(log\.size - 1\)/],
    ['log.pop(0)', /log\.drop\(1\)/],
    ['break', /move it into a `fun` and `return`/],
    ['let x = format("{}", 1)', /join the parts/],
    ['log.remove(1)', /log\.filter/],
    ['let x = m.items()', /for k, v in m/],
    ['if mode == "Busy" { }', /`Mode\.Busy`/],
    ['for i in range(3) { }', /0\.\.9/],
    ['let x = at.seconds', /d \/ 1s/],
    ['let x = log.join(",")', /It has `size`/],
  ])('%s is explained', (line, help) => {
    expect(check(around(line)).map((finding) => finding.help)).toEqual([expect.stringMatching(help)]);
  });

  test('one mistake gives one finding', () => {
    const messages = (text: string) => check(text).map(({ message }) => message);
    expect(messages('protocol P { var x = 1  on start { ask() }\n  func ask() { x = 2 }\n}')).toEqual(['write `fun` instead of `func`']);
    const handler = (line: string): string => `protocol P { operation Do(id: Int)  on op: Do { ${line} } }`;
    const inSystem = (line: string): string => `protocol P { var up = true }  system S { node a  run P on a  ${line} }`;
    expect(messages(around('at = 10sec'))).toEqual(["`sec` isn't a unit"]);
    expect(messages(handler('reply ok'))).toEqual(['operation `Do` has no result, so `reply` takes no value']);
    expect(messages(handler('let who = op.client'))).toEqual(['Do has no `client`']);
    expect(messages(inSystem('scenario A (duration: 1s) { kill(a) }'))).toEqual(["`kill` isn't a fault action"]);
    expect(messages(inSystem('scenario A (duration: 1s) { expect a.up }'))).toEqual([
      'an `expect` measures a whole run, and reads no state of nodes',
    ]);
    const everywhere = 'protocol P { var up = true }  system S { node a  run P on all }';
    expect(check(fixed(everywhere, check(everywhere)))).toEqual([]);
    const ofRole = (property: string): string => `protocol P { role db { var rows = 1 }  invariant I { ${property} } }`;
    expect(messages(ofRole('db.rows > 0'))).toEqual(['`db` is a set of nodes, and each has its own `rows`']);
    expect(messages(ofRole('rows > 0'))).toEqual(['every node of role `db` has its own `rows`, so say which one you mean']);
    const braced = 'protocol P { role db { var rows = 1 } }  system S { node a  run P on { db: a } }';
    expect(messages(braced)).toEqual(['protocol `P` has the roles `db`, and each needs nodes']);
    expect(check(fixed(braced, check(braced)))).toEqual([]);
    const fields = fixed('protocol P { var x = 0  operation Do(id: Int, n: Int)\n  on Do(id, n) { x = id  reply } }');
    expect(fixed(fields, check(fields))).toBe('protocol P { var x = 0  operation Do(id: Int, n: Int)\n  on m: Do { x = m.id  reply } }');
    const answered = 'protocol P { operation Do(): Int  on op: Do { return 1 } }';
    expect(check(fixed(answered, check(answered)))).toEqual([]);
  });
});
