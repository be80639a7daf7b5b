import { Random } from '../../../src/base/random.ts';
import { runWithSample } from '../../../src/execution/simulator/run-once.ts';
import { tries } from '../../support/tries.ts';
import { compared, judgesOf } from './compared.ts';
import { randomStore } from './random-protocol.ts';

const specifications = `specification Cell {
  var value = 0
  operation Put(x: Int) { value = x  reply }
  operation Get(): Int { reply value }
}`;

/** A small store with roles, whose clients call again when they hear nothing: what simulated runs break, and what its exploration finds. */
export function clientRuns(seed: number) {
  const random = new Random(seed, 'clients');
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const fronts = 1 + random.nextInt(2);
  const back = random.nextInt(2) === 0;
  const node = (): string => one([`f[${random.nextInt(fronts)}]`, 'b']);
  const [model, strike] = one<readonly [string, () => string]>([
    ['crash 0 of f', () => ''],
    [`crash 1 of f + b with (recovers: ${back})`, () => `at ${random.nextInt(5)}ms crash(${node()}${back ? ', for: 3ms' : ''})`],
    [
      `crash 1 of f + b with (recovers: ${back}, loses: unsynced)`,
      () => `at 0ms crash(${node()}, after_sends: ${1 + random.nextInt(3)}, loses: unsynced${back ? ', for: 3ms' : ''})`,
    ],
    [
      `crash 1 of f + b with (recovers: ${back}, loses: unsynced)`,
      () => `at ${random.nextInt(5)}ms crash(${node()}, loses: unsynced${back ? ', for: 3ms' : ''})`,
    ],
    [
      `crash 1 of f + b with (recovers: ${back})  partition with (for: 4ms)`,
      () => `at ${random.nextInt(5)}ms crash(${node()})  at ${random.nextInt(6)}ms isolate(${node()}, for: ${1 + random.nextInt(4)}ms)`,
    ],
    ['loss 10%', () => 'at 0ms loss(probability: 30%)'],
    ['duplicate 10%', () => 'at 0ms duplicate(probability: 30%)'],
    ['slow 1 of [b]', () => 'at 1ms slow(b, factor: 4, for: 5ms)'],
  ]);
  const calls = Array.from({ length: 2 + random.nextInt(2) }, (_, i) => {
    const retries = random.nextInt(3) === 0 ? ' with (timeout: 3ms, retries: 1)' : '';
    const to = `f[${random.nextInt(fronts)}]`;
    return `call ${random.nextInt(2) === 0 ? `Put(x: ${i + 1})` : 'Get()'} from c[${i}] to ${to}${retries}`;
  });
  const criteria = ['linearizable', 'sequential'];
  const scenarios = Array.from({ length: 6 }, (_, run) => {
    const made = calls.map((call) => `at ${random.nextInt(8)}ms ${call}`);
    return `scenario Run${run} under F (duration: 1s, seeds: 1) { ${[strike(), ...made].join('  ')}  ${criteria.map((name) => `expect ${name}(Cell)`).join('  ')} }`;
  });
  const names = ['One', 'Two', 'Kept'];
  const text = `${randomStore(random)}
${specifications}
system S {
  node f[${fronts}]
  node b
  node c[3]
  link nodes -- nodes with (latency: exponential(1ms), fifo: ${random.nextInt(2) === 0})
  timing asynchronous
  faults F { ${model} }
  run Store on front: f, back: b
  ${scenarios.join('\n  ')}
  explore Q under F (timeouts: ${fronts}, states: ${tries(60_000, 20_000)}) {
    ${calls.join('\n    ')}
    ${names.map((name) => `expect violated(${name})`).join('\n    ')}
    ${criteria.map((name) => `expect not ${name}(Cell)`).join('\n    ')}
  }
}`;
  const asked = [...names, ...criteria.map((name) => `${name}(Cell)`)];
  return compared(text, asked, 8, ({ system, explored }, scenario, seed) => {
    const judged = { trace: false, specifications: judgesOf(system, scenario) };
    const { result } = runWithSample(system, explored.cache.programs, scenario, seed, judged);
    return [
      ...result.violations.map(({ property }) => property),
      ...result.expectations.flatMap(({ held }, at) => (held === false ? [`${criteria[at]}(Cell)`] : [])),
    ];
  });
}
