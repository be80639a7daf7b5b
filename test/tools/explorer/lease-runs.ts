import { Random } from '../../../src/base/random.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { compared } from './compared.ts';

/** ms that runs last. */
const end = 14;

/**
 * A lock with a lease that may be too long for its holder: what simulated runs break, whose messages and calls come between the steps
 * of the exploration, and what that finds.
 */
export function leaseRuns(seed: number) {
  const random = new Random(seed, 'lease');
  const one = <T>(items: readonly T[]): T => items[random.nextInt(items.length)] as T;
  const lease = 4 + random.nextInt(4);
  const delay = 1 + random.nextInt(3);
  const over = one(['>', '>', '>=']);
  const from = one(['now', 'now', 'm.asked']);
  const margin = random.nextInt(4);
  const between = (most: number): string => `${random.nextInt(most)}.${String(random.nextInt(1000)).padStart(3, '0')}ms`;
  const scenarios = Array.from({ length: 20 }, (_, run) => {
    const [first, second] = [between(3), between(end - 3)];
    return `scenario Run${run} (duration: ${end}ms, seeds: 1) { at ${first} call Work() from c to w[0]  at ${second} call Work() from c to w[1] }`;
  });
  const text = `protocol Lock {
  role server {
    var owner: Node? = none
    var until = 0ms
    message Acquire(asked: Duration)
    on m: Acquire from p {
      if owner == none or owner == p or now ${over} until { owner = p  until = now + ${lease}ms  reply Granted(${lease}ms, m.asked) }
    }
  }
  role holder {
    message Granted(lease: Duration, asked: Duration)
    var holds = false
    timer expires
    operation Work()
    on op: Work { send Acquire(now) to server  reply }
    on m: Granted { let left = ${from} + m.lease - ${margin}ms - now  if left > 0ms { holds = true  set expires after left } }
    on timeout expires { holds = false }
  }
  invariant Mutex { holder.count(h => h.holds) <= 1 }
}
system S {
  node s
  node w[2]
  node c
  link nodes -- nodes with (latency: uniform(0.001ms, ${delay}ms))
  timing synchronous(delay: ${delay}ms)
  run Lock on server: s, holder: w
  ${scenarios.join('\n  ')}
  explore Q (duration: ${end}ms, step: 1ms) {
    call Work() from c to w[0]
    call Work() from c to w[1]
    expect violated(Mutex)
  }
}`;
  return compared(text, ['Mutex'], 15, ({ system, explored }, scenario, run) =>
    runOnce(system, explored.cache.programs, scenario, run).violations.map(({ property }) => property),
  );
}
