import type { Random } from '../../../src/base/random.ts';

/* Random systems on which the reductions take effect, with the features that could make them unsound. */

function dice(random: Random) {
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  return { one, number: () => random.nextInt(3), oneIn: (count: number) => random.nextInt(count) === 0 };
}

/** Nodes pass messages around a ring or down a line. Properties see only `shown`. Some messages circle forever or take a shortcut. */
export function randomRelay(random: Random): string {
  const { one, number, oneIn } = dice(random);
  const isRing = !oneIn(3);
  const change = (from: string): string =>
    one([
      `hidden = (hidden + ${from}) mod 3`,
      `hidden = ${from}`,
      'hidden = random(0..1)',
      `if hidden == ${number()} { shown = ${from} }`,
      `if ${from} == ${number()} { shown = hidden }`,
      `check(${from})`,
      `if hidden == ${number()} { set late after 1ms }`,
      'cancel late',
    ]);
  const rare = one([
    'send Note(m.x) to members.first',
    'send Note(hidden) to self',
    'reply Note(hidden)',
    'send Spin to self',
    'pass(hidden, 0)',
    'if waiting != none { reply hidden to waiting  waiting = none }',
    'if waiting != none { reply shown to waiting  waiting = none }',
    oneIn(3) ? 'hidden = [0, 1][m.x]' : 'shown = 0',
  ]);
  const hasCalls = rare.includes('waiting') || oneIn(5);
  const faults = one(['', '', '', '', 'duplicate 1%', 'loss 1%', 'crash 1 of [r[0]]', 'crash 1 of [r[1]] with (recovers: true)']);
  return `protocol Relay {
  message Pass(x: Int, left: Int)
  message Note(x: Int)
  message Spin
  timer late
  var hidden = 0
  var shown = 0
  var waiting: Call? = none
  operation Get(): Int
  fun pass(x: Int, left: Int) {
    let next = members.find(p => p > self)
    if next != none { send Pass(x, left) to next } ${isRing ? 'else { send Pass(x, left) to members.first }' : ''}
  }
  fun check(x: Int) { assert hidden != ${number()} or x != ${number()} }
  on start {
    pass(members.count(p => p < self) mod 3, ${1 + random.nextInt(2)})
    ${one(['', '', 'if self == members.first { send Spin to self }', 'if self == members.last { set late after 1ms }'])}
  }
  on op: Get { waiting = op  ${change('1')} }
  on timeout late { ${change('2')}  ${one(['', 'pass(hidden, 0)'])} }
  on m: Spin { ${one(['', 'hidden = (hidden + 1) mod 3'])}  send Spin to self }
  on m: Note { ${change('m.x')} }
  on m: Pass {
    ${change('m.x')}
    if m.left > 0 { pass(${one(['m.x', 'hidden', '(m.x + 1) mod 3'])}, m.left - 1) }
    ${change('m.x')}
    if m.left == ${random.nextInt(2)} and ${one(['hidden', 'm.x'])} == ${number()} { ${rare} }
  }
  invariant Two { forall m, o in members: m == o or m.shown != 2 or o.shown != ${number()} }
  invariant All { forall m in correct: m.shown < ${oneIn(8) ? 2 : 9} }
}
specification Constant {
  operation Get(): Int { reply 0 }
}
system S {
  node r[${3 + random.nextInt(2)}]
  node c[2]
  link nodes -- nodes with (latency: 1ms, fifo: ${!isRing ? oneIn(2) : !oneIn(8)})
  faults F { ${faults} }
  run Relay on r
  explore Q under F (timeouts: ${random.nextInt(2)}, states: 20000) {
    ${hasCalls ? `call Get() from c[0] to r[1]\n    call Get() from c[1] to ${one(['r[2]', 'any(r)'])}\n    expect not linearizable(Constant)` : ''}
    expect violated(Two)
    expect violated(check)
    expect reachable(members.first.shown == ${number()} and members.last.shown == ${number()})
  }
}`;
}

/** Seven or eight interchangeable nodes, which remember each other. Some are not quite interchangeable, or their properties are not. */
export function randomCrowd(random: Random): string {
  const { one, number, oneIn } = dice(random);
  const change = (): string => one([`a = ${number()}`, 'a = (a + 1) mod 3', 'who = p', 'heard += p', 'who = m.about', 'heard += m.about']);
  const guard = (): string => one([`a == ${number()}`, `a != ${number()}`, 'who == none', 'heard.is_empty', 'm.about != self']);
  const special = oneIn(5) ? `if a == 2 and ${one(['self == members.last', 'p > self'])} { a = 0 }` : '';
  return `protocol Crowd {
  message Say(about: Node, left: Int)
  var a = 0
  var who: Node? = none
  var heard: Set<Node> = {}
  operation Do()
  on op: Do { a = 1  send Say(self, ${random.nextInt(2)}) to choose(peers)  reply }
  on m: Say from p {
    if ${guard()} { ${change()} }
    ${change()}
    ${special}
    if m.left > 0 { reply Say(${one(['self', 'p'])}, 0) }
  }
  invariant Two { forall m, o in members: m.who != o or o.a != ${number()} }
  invariant Few { members.count(m => m.a == ${1 + random.nextInt(2)}) <= ${1 + random.nextInt(2)} }
  invariant All { forall m in members: m.a + m.heard.size < 99 }
}
system S {
  node r[${oneIn(4) ? 8 : 7}]
  node c
  run Crowd on r
  explore Q (states: 40000) {
    call Do() from c to any(r)
    call Do() from c to any(r)
    expect violated(Two)
    expect violated(Few)
    ${one(['', '', 'expect reachable(members.last.a == 2 and members.first.a == 1)', 'expect reachable(exists m, o in members: m < o and m.who == o and o.a == 2)'])}
  }
}`;
}

/** Each variable, field and sender is read in one of several ways, or not at all. */
export function randomBookkeeping(random: Random): string {
  const { one, number, oneIn } = dice(random);
  const reads = [
    'a = m.note',
    'a = noted(m.note)',
    'if p == members.first { a = 2 }',
    'if m.left > 0 { reply Say(a, 0, 0) }',
    'if count > 1 { a = 2 }',
    'a = kept',
    'check()',
    'tally[1] += 1',
  ];
  const write = (from: string): string => one(['count += 1', `last = ${from}`, `kept = ${from}`, `seen += ${from}`, `tally[${from}] = 1`]);
  const faults = one(['', '', 'duplicate 1%', 'crash 1 of [r[0]] with (recovers: true, loses: unsynced)', 'crash 1 of r']);
  return `protocol Books {
  message Say(x: Int, note: Int, left: Int)
  var a = 0
  var count = 0
  var last = 0
  var seen: Set<Int> = {}
  var tally: Map<Int, Int> = {}
  durable kept = 0
  operation Do(x: Int)
  fun noted(x: Int): Int = (x + last) mod 3
  fun check() { assert count != 1 or a != ${number()} }
  on op: Do { ${write('op.x')}  broadcast Say(${one(['1', '1', 'a', 'op.x'])}, op.x, 1)  ${one(['', 'sync'])}\n    reply }
  on m: Say from p {
    ${write('m.x')}
    if a != ${number()} { a = (a + m.x) mod 3 }
    ${oneIn(3) ? '' : one(reads)}
    ${write('a')}
  }
  invariant Two { forall m, o in members: m == o or m.a != 2 or o.a != ${number()} }
  invariant All { forall m in members: m.a ${one(['', '', '+ m.seen.size'])} < 99 }
}
system S {
  node r[3]
  node c
  link nodes -- nodes with (latency: 1ms, fifo: ${oneIn(6)})
  faults F { ${faults} }
  run Books on r
  explore Q under F (states: 20000) {
    call Do(x: 1) from c to any(r)
    call Do(x: 2) from c to ${one(['r[0]', 'any(r)'])}
    expect violated(Two)
    expect violated(check)
  }
}`
    .replace(/ {2}fun noted.*\n/, (line, _, text) => (text.includes('= noted(') ? line : ''))
    .replace(/assert count != 1 or /, (start, _, text) => (text.includes('    check()') ? start : 'assert '));
}
