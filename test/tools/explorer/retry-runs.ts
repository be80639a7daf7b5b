import { Random } from '../../../src/base/random.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { compared } from './compared.ts';

/** ms that runs last, a step each. */
const end = 10;
const gaps = Array.from({ length: end - 1 }, (_, gap) => gap);

/** A counter whose client calls again in time: how often, and how far apart its calls can arrive, in simulated runs and in an exploration. */
export function retryRuns(seed: number) {
  const random = new Random(seed, 'retries');
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const upTo = (most: number): number => 1 + random.nextInt(most);
  const members = upTo(2);
  const delay = upTo(3);
  const node = (): string => `r[${random.nextInt(members)}]`;
  const back = random.nextInt(2) === 0;
  const [model, strike] = one<readonly [string, (at: number) => string]>([
    ['', () => ''],
    [`crash 1 of r with (recovers: ${back})`, (at) => `at ${at}ms crash(${node()}${back ? `, for: ${upTo(3)}ms` : ''})`],
    ['partition with (for: 2ms)', (at) => `at ${at}ms isolate(${one([node(), 'c'])}, for: ${upTo(2)}ms)`],
    ['omission 1 of [r[0]]', () => 'at 0ms omission(r[0], 50%)'],
    ['loss 10%', () => 'at 0ms loss(probability: 30%)'],
    ['slow 1 of r with (factor: 2)', (at) => `at ${at}ms slow(${node()}, factor: 2, for: ${upTo(5)}ms)`],
  ]);
  const call = `call Add() from c to ${one(['any(r)', 'r[0]'])} with (timeout: ${upTo(4)}ms, retries: ${upTo(2)})`;
  const scenarios = Array.from({ length: 12 }, (_, run) => {
    const slow = delay > 1 ? `at ${random.nextInt(end)}ms delay(c, r, by: ${upTo(delay - 1)}ms, for: ${upTo(4)}ms)` : '';
    return `scenario Run${run} under F (duration: ${end}ms, seeds: 1) { ${strike(upTo(end - 1))}  ${slow}  at ${random.nextInt(4)}ms ${call} }`;
  });
  const names = ['Once', 'Twice', ...gaps.map((gap) => `Gap${gap}`)];
  const text = `protocol Counter {
  timer later
  durable total = 0
  durable last = 0ms
  durable gap = 1s
  var waiting: Call? = none
  operation Add()
  on op: Add {
    if total > 0 { gap = now - last }
    total += 1
    last = now
    ${one(['reply', 'reply', 'if total > 1 { reply }', 'set later after 1ms  waiting = op'])}
  }
  on timeout later { if waiting != none { reply to waiting } }
  invariant Once { forall m in members: m.total < 2 }
  invariant Twice { forall m in members: m.total < 3 }
  ${gaps.map((gap) => `invariant Gap${gap} { forall m in members: m.gap != ${gap}ms }`).join('\n  ')}
}
system S {
  node r[${members}]
  node c
  link nodes -- nodes with (latency: 1ms)
  timing synchronous(delay: ${delay}ms)
  faults F { ${model} }
  run Counter on r
  ${scenarios.join('\n  ')}
  explore Q under F (duration: ${end}ms, step: 1ms) {
    ${call}
    ${names.map((name) => `expect violated(${name})`).join('\n    ')}
  }
}`;
  return compared(text, names, 2, ({ system, explored }, scenario, run) =>
    runOnce(system, explored.cache.programs, scenario, run).violations.map(({ property }) => property),
  );
}
