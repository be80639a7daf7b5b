import { Random } from '../../../src/base/random.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { compared } from './compared.ts';

/** ms that runs last. */
const end = 12;

/**
 * A lease on wrong clocks and slow links, with deadlines: what simulated runs break, and what the exploration finds. The runs use the
 * clock rates and offsets that it tries, but their calls, faults and messages come between its steps.
 */
export function clockFaultRuns(seed: number) {
  const random = new Random(seed, 'clock faults');
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const between = (most: number): string => `${random.nextInt(most)}.${String(random.nextInt(1000)).padStart(3, '0')}ms`;
  const [lease, least, skew] = [3 + random.nextInt(3), one([0, 1, 1.3, 2]), 1 + random.nextInt(2)];
  const delay = Math.max(1, least + one([0, 0.5, 1]));
  const faultCases: readonly (readonly [string, string, () => string])[] = [
    ['', 'crash 0 of w', () => ''],
    ['(drift: 25%)', 'crash 0 of w', () => `at 0s drift(s, ${one(['-25%', '0%', '25%'])})`],
    ['', `skew 1 of [s] with (offset: ${skew}ms)`, () => `at ${between(end)} skew(s, ${one(['-', ''])}${skew}ms)`],
    ['', 'crash 1 of [s]', () => `at ${between(end)} crash(s)`],
  ];
  const [drift, budget, injection] = one(faultCases);
  const scenarios = Array.from(
    { length: 12 },
    (_, run) =>
      `scenario Run${run} under F (duration: ${end}ms, seeds: 1) { ${injection()}  at ${between(end)} call Work() from c to w[1] }`,
  );
  const names = ['Mutex', 'Answered', 'Held'];
  const text = `protocol Lock {
  role server {
    var until = -5ms
    message Acquire
    on m: Acquire { if now ${one(['>', '>='])} until { until = now + ${lease}ms  reply Granted() } else { reply Refused() } }
  }
  role holder {
    message Granted
    message Refused
    var holds = false
    var waits = false
    timer expires
    operation Work()
    on start { if self == holder.first { ask() } }
    on op: Work { ask()  reply }
    fun ask() { waits = true  send Acquire() to server }
    on m: Granted { waits = false  holds = true  set expires after ${lease - random.nextInt(3)}ms }
    on m: Refused { waits = false }
    on timeout expires { holds = false }
  }
  invariant Mutex { holder.count(h => h.holds) <= 1 }
  eventually Answered within ${2 * delay - one([0, 0, 0.4])}ms { forall h in holder: h.waits leads_to not h.waits }
  eventually Held within ${one([2, 4, 6])}ms { exists h in holder: h.holds }
}
system S {
  node s ${drift}
  node w[2]
  node c
  link nodes -- nodes with (latency: ${least === delay ? `${least}ms` : `uniform(${least}ms, ${delay}ms)`})
  timing partially_synchronous(delay: ${delay}ms, gst: ${one([0, 0, 0, 1.5])}ms)
  faults F { ${budget} }
  run Lock on server: s, holder: w
  ${scenarios.join('\n  ')}
  explore Q under F (duration: ${end}ms, step: 2ms, liveness: true, states: 60000) {
    call Work() from c to w[1]
    ${names.map((name) => `expect violated(${name})`).join('\n    ')}
  }
}`;
  return compared(text, names, 4, ({ system, explored }, scenario, run) =>
    runOnce(system, explored.cache.programs, scenario, run).violations.map(({ property }) => property),
  );
}
