import type { Random } from '../../../src/base/random.ts';

/** A small protocol of random handlers over numbers below three: whatever they do, there are few states. */
export function randomProtocol(random: Random, syncs: boolean): string {
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const value = (from: string): string =>
    one(['a', 'b', 'kept', '0', '1', '2', `(a + ${from}) mod 3`, '(b + 1) mod 3', 'random(0..1)', from]);
  const statement = (from: string, sends: boolean): string => {
    const assign = `${one(['a', 'b', 'kept'])} = ${value(from)}`;
    const effects = sends
      ? [
          `send ${one(['Ask', 'Tell'])}(${value(from)}) to ${one(['members.first', 'choose(peers)', 'members.last'])}`,
          `broadcast Tell(${value(from)})`,
        ]
      : [];
    const one_ = one([assign, assign, ...effects, one(['set late after 5ms', 'cancel late', syncs ? 'sync' : 'b = 0'])]);
    return random.nextInt(3) === 0 ? `if ${one(['a', 'b', 'kept', from])} == ${random.nextInt(3)} { ${one_} }` : one_;
  };
  const body = (from: string, sends = true): string =>
    Array.from({ length: 1 + random.nextInt(2) }, () => statement(from, sends)).join('  ');
  // What is sent in answer to a message is never asked for again, or there would be no end.
  return `protocol Small {
  message Ask(x: Int)
  message Tell(x: Int)
  timer late
  var a = 0
  var b = 0
  durable kept = 0
  operation Do(x: Int)
  on start { ${random.nextInt(2) === 0 ? 'set late after 1ms' : 'a = 1'} }
  on recover { ${body('kept', false)} }
  on op: Do { ${body('op.x')}  reply }
  on timeout late { ${body('a')} }
  on m: Ask from p { ${body('m.x', false)}  reply Tell(${value('m.x')}) }
  on m: Tell { ${body('m.x', false)} }
  invariant One { forall m in members: not (m.a == ${random.nextInt(3)} and m.b == ${random.nextInt(3)}) }
  invariant Two { forall m, o in members: m == o or m.a != 2 or o.kept != ${random.nextInt(3)} }
  invariant Up { exists m in correct: m.a < 2 }
}`;
}

/** One in which nodes remember others and react to a message only in some states; `isAlike`: none is special. */
export function randomTalk(random: Random, isAlike: boolean): string {
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const number = (): number => random.nextInt(3);
  const guard = (from: string): string =>
    one([`a == ${number()}`, `b != ${number()}`, `${from} == ${number()}`, `heard.size > ${random.nextInt(2)}`, 'who == none']);
  const change = (from: string): string =>
    one([`a = ${number()}`, `a = (a + 1) mod 3`, `b = ${from}`, `b = ${number()}`, 'heard = {}', 'who = none']);
  const message = (from: string, left: string): string => `Say(${one([from, 'a', 'b', String(number())])}, ${left})`;
  const broadcast = `broadcast ${message('op.x', '1')}`;
  return `protocol Talk {
  message Say(x: Int, left: Int)
  timer late
  var a = 0
  var b = 0
  var who: Node? = none
  var heard: Set<Node> = {}
  operation Do(x: Int)
  on start { ${one(['set late after 1ms', 'a = 0'])} }
  on op: Do { ${change('op.x')}  ${one([broadcast, broadcast, `send ${message('op.x', '1')} to choose(peers)`])}  reply }
  on timeout late { ${change('a')}  broadcast ${message('a', '0')} }
  on m: Say from p {
    if ${guard('m.x')} { ${change('m.x')}  ${one(['who = p', 'heard += p', change('m.x')])} }
    if ${guard('m.x')} and m.left > 0 { ${one(['reply', 'broadcast'])} ${message('m.x', '0')} }
    else if ${isAlike ? guard('m.x') : one(['self == members.first', 'p > self', 'p == members.last'])} { ${one(['heard += p', change('a')])} }
  }
  invariant One { forall m in members: not (m.a == ${number()} and m.b == ${number()}) }
  invariant Two { forall m, o in members: m.who != o or o.a != ${number()} }
  eventually Some { exists m in members: m.b == ${number()} and m.who != none }
  eventually Told { forall m, o in members: m.a == ${number()} leads_to o.b == ${number()} }
  invariant All { forall m in members: m.a + m.b + m.heard.size < 99 and (m.who != m or m.a < 99) }
}`;
}

/** One that reads its clock, has two operations and two timers, and sends times. Delays are whole milliseconds. */
export function randomClocked(random: Random): string {
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const number = (): number => random.nextInt(3);
  const time = (): string => `${1 + random.nextInt(4)}ms`;
  const guard = (from: string): string =>
    one([
      `a == ${number()}`,
      `b != ${number()}`,
      `${from} == ${number()}`,
      `now < ${time()}`,
      `now >= ${time()}`,
      `now > seen + ${time()}`,
    ]);
  const change = (from: string): string =>
    one([
      `a = ${number()}`,
      `a = (a + 1) mod 3`,
      `b = ${from}`,
      'seen = now',
      `kept = ${number()}`,
      `set tick after ${time()}`,
      `set once after ${time()}`,
      'cancel once',
      `set once after random(1ms..3ms)`,
      `if now > ${time()} { b = ${number()} }`,
      `a = random(0..1)`,
    ]);
  const say = (from: string, left: number): string => `Say(${one([from, 'a', 'b'])}, ${one(['now', 'seen'])}, ${left})`;
  return `protocol Clocked {
  message Say(x: Int, at: Duration, left: Int)
  timer tick${one(['', ` every ${time()}`, ' every random(1ms..3ms)'])}
  timer once${one(['', '', ` every ${time()}`])}
  var a = 0
  var b = 0
  var seen = 0ms
  durable kept = 0
  operation Do(x: Int): Int
  operation Undo(x: Int)
  on start { ${one([`set tick after ${time()}`, 'a = 0', 'if self == members.first { set once after 1ms }'])} }
  on recover { ${change('kept')} }
  on op: Do { ${change('op.x')}  broadcast ${say('op.x', 1)}  reply a }
  on op: Undo { if ${guard('op.x')} { ${change('op.x')}  reply } }
  on timeout tick { ${change('b')}  if ${guard('a')} { send ${say('a', 0)} to ${one(['members.first', 'members.last', 'choose(peers)'])} } }
  on timeout once { ${change('a')} }
  on m: Say from p {
    if ${guard('m.x')} { ${change('m.x')} }
    if m.at + ${time()} < now { ${change('m.x')} }
    if m.left > 0 and ${guard('m.x')} { reply ${say('m.x', 0)} }
  }
  invariant One { forall m in members: not (m.a == ${number()} and m.b == ${number()}) }
  invariant Two { forall m, o in members: m == o or m.a != ${number()} or o.kept != ${number()} or m.seen <= o.seen }
  always Later after 3ms { exists m in correct: m.b != ${number()} }
}`;
}

/** One with two roles, whose fronts answer clients by themselves or after they have asked the back. */
export function randomStore(random: Random): string {
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const number = (): number => random.nextInt(3);
  const guard = (from: string): string =>
    one([`value == ${number()}`, `${from} != ${number()}`, `${from} > value`, 'waiting == none', 'refusing.is_empty']);
  const sync = (): string => one(['', '', '\n    sync\n    ']);
  const answer = (): string => one(['reply value to waiting', 'reply value to waiting', 'reply count to waiting']);
  return `protocol Store {
  message Save(x: Int)
  message Saved(x: Int)
  message Load()
  message Have(x: Int)
  role front {
    timer late
    durable value = 0
    var count = 0
    var sure = 0
    var waiting: Call? = none
    operation Put(x: Int)
    operation Get(): Int
    on start { ${one(['set late after 4ms', 'count = 0'])} }
    on op: Put { ${one(['value = op.x', 'count += 1', `if ${guard('op.x')} { value = op.x }`])}  ${one(['send Save(op.x) to back', 'if count < 2 { send Save(op.x) to back }'])}  ${sync()}${one(['reply', 'count += 1  reply'])}${sync()} }
    on op: Get { ${one(['reply value', 'waiting = op  send Load() to back', `if ${guard('count')} { reply value } else { waiting = op  send Load() to back }`])} }
    on timeout late { value = ${number()} }
    on m: Saved { sure = m.x }
    on m: Have { if waiting != none { ${one(['value = m.x', 'count = m.x', 'count += 1'])}  ${answer()}  waiting = none } }
  }
  role back {
    ${one(['durable', 'var'])} last = 0
    on m: Save from p { ${one(['last = m.x', 'last = max(last, m.x)', `if last != ${number()} { last = m.x }`])}  ${sync()}reply Saved(last)${sync()} }
    on m: Load from p { ${sync()}reply Have(last)${sync()} }
  }
  invariant One { forall f in front: f.count < 2 or f.value != ${number()} }
  invariant Kept { forall f in front, b in back: f.sure <= b.last }
  invariant Two { forall f in front, b in back: f.value != ${number()} or b.last != ${number()} }
}`;
}
