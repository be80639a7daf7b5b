import { Random } from '../../../src/base/random.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { tries } from '../../support/tries.ts';
import { compared } from './compared.ts';
import { randomClocked } from './random-protocol.ts';

const runs = 12;

/** A small system with clocks, what simulated runs of it break, and what its exploration finds. */
export function clockedRuns(seed: number) {
  // The state space grows quickly with time, so this takes the longest duration that can be explored completely.
  for (const end of [6, 4, 3]) {
    const result = runsUntil(end, seed);
    if (result.ending !== 'states' || result.unrepeated.length > 0) return result;
  }
  return runsUntil(2, seed);
}

/** @param end the duration in ms. A step takes one, so all that a simulation does falls on a step as well. */
function runsUntil(end: number, seed: number) {
  const random = new Random(seed, 'timed');
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  // Each of these multiplies the state space, so a case has only one of them.
  const extra = one(['member', 'fault', 'call']);
  const members = extra === 'member' ? 3 : 2;
  const node = (): string => `r[${random.nextInt(members)}]`;
  const back = random.nextInt(2) === 0;
  const troubles: readonly (readonly [string, (at: number) => string])[] = [
    ['crash 0 of r', () => ''],
    [`crash 1 of r with (recovers: ${back})`, (at) => `at ${at}ms crash(${node()}${back ? ', for: 2ms' : ''})`],
    ['partition with (for: 2ms)', (at) => `at ${at}ms isolate(${node()}, for: ${1 + random.nextInt(2)}ms)`],
    ['omission 1 of [r[0]]', () => 'at 0ms omission(r[0], 50%)'],
    ['loss 10%', () => 'at 0ms loss(probability: 30%)'],
    ['duplicate 10%', () => 'at 0ms duplicate(probability: 30%)'],
    ['outage 1 of [east]', (at) => `at ${at}ms outage(east)`],
    // Earlier, the node would start late.
    ['pause 1 of r with (for: 3ms)', (at) => `at ${Math.max(1, at)}ms pause(${node()}, for: ${1 + random.nextInt(3)}ms)`],
    ['slow 1 of r with (factor: 2)', (at) => `at ${at}ms slow(${node()}, factor: 2, for: 3ms)`],
  ];
  const picked = new Set([one(troubles), ...(extra === 'fault' ? [one(troubles)] : [])]);
  const model = Array.from(picked, ([budget]) => budget).join('  ');
  // Whether a call that waits at a node that stands still is made again isn't explored.
  const patience = (): string =>
    model.includes('pause') || random.nextInt(2) === 0 ? '' : ` with (timeout: ${1 + random.nextInt(3)}ms, retries: 1)`;
  const clients = extra === 'call' ? [0, 1] : [1];
  const calls = clients.map((x) => `call ${one(['Do', 'Undo'])}(x: ${x}) from c[${x}] to ${node()}${patience()}`);
  const scenarios = Array.from({ length: runs }, (_, run) => {
    // Links take 1 or 2 ms.
    const slow = Array.from({ length: random.nextInt(4) }, () => `at ${random.nextInt(end)}ms delay(${node()}, r, by: 1ms, for: 2ms)`);
    const made = calls.map((call) => `at ${random.nextInt(end - 1)}ms ${call}`);
    return `scenario Run${run} under F (duration: ${end}ms, seeds: 1) { ${[...Array.from(picked, ([, strike]) => strike(random.nextInt(end))), ...slow.slice(0, 1), ...made].join('  ')} }`;
  });
  const names = ['One', 'Two', 'Later'];
  const text = `${randomClocked(random)}
system S {
  zone east
  zone west
  node r[${members}] in [west, ${members === 2 ? '' : 'east, '}east]
  node c[2] in [west]
  link nodes -- nodes with (latency: 1ms, fifo: ${random.nextInt(2) === 0})
  timing synchronous(delay: 2ms)
  faults F { ${model} }
  run Clocked on r
  ${scenarios.join('\n  ')}
  explore Q under F (duration: ${end}ms, step: 1ms, states: ${tries(60_000, 20_000)}) {
    ${calls.join('\n    ')}
    ${names.map((name) => `expect violated(${name})`).join('\n    ')}
  }
}`;
  return compared(text, names, 3, ({ system, explored }, scenario, seed) =>
    runOnce(system, explored.cache.programs, scenario, seed).violations.map(({ property }) => property),
  );
}
