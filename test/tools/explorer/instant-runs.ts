import { Random } from '../../../src/base/random.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { compared } from './compared.ts';

const brokenIn: Parameters<typeof compared>[3] = ({ system, explored }, scenario, seed) =>
  runOnce(system, explored.cache.programs, scenario, seed).violations.map(({ property }) => property);

/** One invariant for each value of an expression, so that the explorer must reach every value that a simulation does. */
function claimsAbout(values: readonly (number | string)[], condition: (value: number | string) => string) {
  const names = values.map((_, at) => `Not${at}`);
  return {
    names,
    invariants: values.map((value, at) => `invariant ${names[at]} { not (${condition(value)}) }`).join('\n  '),
    expectations: names.map((name) => `expect violated(${name})`).join('  '),
  };
}

/** Messages and timers that take no time, so that only their order within one moment differs. */
export function instantRuns(seed: number) {
  const random = new Random(seed, 'instant');
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const send = (message: string): string => `send ${message} to ${one(['self', 'self', 'peers', 'members.first'])}`;
  const actions = random.shuffle([send('First'), send('Second'), `set soon after ${one(['0ms', '0ms', '1ms'])}`]).join('  ');
  const claims = claimsAbout([12, 13, 21, 23, 31, 32], (value) => `exists m in members: m.order == ${value}`);
  const text = `protocol Instant {
  message First
  message Second
  timer soon
  timer begin
  var order = 0
  on start { ${one([actions, 'set begin after 1ms'])} }
  on timeout begin { ${actions} }
  on m: First { note(1) }
  on m: Second { note(2) }
  on timeout soon { note(3) }
  fun note(k: Int) { if order < 10 { order = 10 * order + k } }
  ${claims.invariants}
}
system S {
  node r[2]
  link r -- r with (latency: ${one(['0ms', '1ms'])})
  timing synchronous(delay: 1ms)
  run Instant on r
  scenario Runs (duration: 3ms, seeds: 1) { }
  explore Q (duration: 3ms, step: 1ms) { ${claims.expectations} }
}`;
  return compared(text, claims.names, 3, brokenIn);
}

/** An outage together with another fault, and properties that see only which nodes are honest and up. */
export function outageRuns(seed: number) {
  const random = new Random(seed, 'outage');
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const victim = `r[${random.nextInt(3)}]`;
  const [budget, action] = random.chance(0.7) ? ['byzantine', `byzantine(${victim}, Quiet)`] : ['crash', `crash(${victim})`];
  const claims = claimsAbout([20, 21, 22, 30, 31, 32], (value) => `10 * members.size + correct.size == ${value}`);
  const text = `protocol Counted {
  on start { }
  ${claims.invariants}
}
adversary Quiet for Counted { on start { } }
system S {
  zone east, west
  node r[3] in [${random.shuffle(['east', 'east', one(['east', 'west'])])}]
  faults F { outage 1 of [east]  ${budget} 1 of ${victim} }
  run Counted on r
  scenario Runs under F (duration: 5ms, seeds: 1) { at 1ms ${action}  at 2ms outage(east) }
  explore Q under F ${budget === 'byzantine' ? '(adversary: written)' : ''} { ${claims.expectations} }
}`;
  return compared(text, claims.names, 1, brokenIn);
}

/** A timer whose delay is computed from a random real number, by operations that may fail inside its range. */
export function randomDelay(seed: number): string {
  const random = new Random(seed, 'delay');
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const harmless = ['# + 0.01', '# * 1.01', 'max(#, 0.1)', '# / 1.01', 'same(#)', 'if # > 1.5 then 2.0 else 0.0'];
  const failing = [
    'gaps[floor(#)]',
    '2.0 / (floor(#) - 1)',
    'sqrt(abs(# - 1.5) - 0.5)',
    'looked_up(#)',
    'if floor(#) == 1 then gaps[1] else 1.0',
    '{1}.filter(k => k != floor(#)).min * 1.0',
  ];
  const around = (forms: readonly string[], inner: string): string => `(${one(forms).replace('#', inner)})`;
  const draw = around(harmless, 'random(0.0..2.9)');
  const [before, value] = one([
    ['', draw],
    [`let r = ${draw}`, 'r'],
    ['', 'drawn()'],
  ] as const);
  return `protocol Delayed {
  const gaps = {0: 1.0, 2: 2.0}
  timer retry
  fun same(x: Real): Real = x
  fun looked_up(x: Real): Real = gaps[floor(x)]
  fun drawn(): Real = ${draw}
  on start { ${before}  set retry after ${around(one([harmless, failing]), value)} * 1ms }
  on timeout retry { }
}
system S {
  node r
  run Delayed on r
  scenario Runs (duration: 10ms, seeds: 1) { }
  explore Q (timeouts: 1) { }
}`;
}
