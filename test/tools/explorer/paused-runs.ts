import { Random } from '../../../src/base/random.ts';
import { runWithSample } from '../../../src/execution/simulator/run-once.ts';
import { tries } from '../../support/tries.ts';
import { compared, judgesOf } from './compared.ts';
import { randomStore } from './random-protocol.ts';

/** ms that runs last, a step each. */
const end = 9;

/** A small store whose nodes stand still while clients call: what simulated runs break, and what its exploration finds. */
export function pausedRuns(seed: number) {
  const random = new Random(seed, 'pauses');
  const fronts = 1 + random.nextInt(2);
  const most = 2 + random.nextInt(4);
  const delay = 1 + random.nextInt(2);
  const front = (): string => `f[${random.nextInt(fronts)}]`;
  const calls = Array.from({ length: 2 + random.nextInt(2) }, (_, i) => {
    return `call ${random.nextInt(2) === 0 ? `Put(x: ${i + 1})` : 'Get()'} from c[${i}] to ${front()}`;
  });
  const criteria = ['linearizable', 'sequential'];
  const scenarios = Array.from({ length: 15 }, (_, run) => {
    const paused = `pause(${random.nextInt(2) === 0 ? front() : 'b'}, for: ${1 + random.nextInt(most)}ms)`;
    const slow = delay > 1 ? `at ${random.nextInt(end)}ms delay(c + f, f + b, by: 1ms, for: 3ms)` : '';
    const made = calls.map((call) => `at ${random.nextInt(6)}ms ${call}`).join('  ');
    const asked = criteria.map((name) => `expect ${name}(Cell)`).join('  ');
    return `scenario Run${run} under F (duration: ${end}ms, seeds: 1) { at ${1 + random.nextInt(6)}ms ${paused}  ${slow}  ${made}  ${asked} }`;
  });
  const names = ['One', 'Two', 'Kept'];
  const text = `${randomStore(random)}
specification Cell {
  var value = 0
  operation Put(x: Int) { value = x  reply }
  operation Get(): Int { reply value }
}
system S {
  node f[${fronts}]
  node b
  node c[3]
  link nodes -- nodes with (latency: 1ms, fifo: ${random.nextInt(2) === 0})
  timing synchronous(delay: ${delay}ms)
  faults F { pause 1 of f + b with (for: ${most}ms) }
  run Store on front: f, back: b
  ${scenarios.join('\n  ')}
  explore Q under F (duration: ${end}ms, step: 1ms, states: ${tries(60_000, 20_000)}) {
    ${calls.join('\n    ')}
    ${names.map((name) => `expect violated(${name})`).join('\n    ')}
    ${criteria.map((name) => `expect not ${name}(Cell)`).join('\n    ')}
  }
}`;
  const asked = [...names, ...criteria.map((name) => `${name}(Cell)`)];
  return compared(text, asked, 1, ({ system, explored }, scenario, run) => {
    const judged = { trace: false, specifications: judgesOf(system, scenario) };
    const { violations, expectations } = runWithSample(system, explored.cache.programs, scenario, run, judged).result;
    const refuted = expectations.flatMap(({ held }, at) => (held === false ? [`${criteria[at]}(Cell)`] : []));
    return [...violations.map(({ property }) => property), ...refuted];
  });
}
