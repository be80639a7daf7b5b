import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import { systemOf } from '../../support/compile-text.ts';
import { casesOf } from '../../support/tries.ts';

/** The server handles 1,000 calls a second, except while it is paused. */
const trials = fc.record({
  rate: fc.constantFrom(600, 900, 1100, 2000),
  arrival: fc.constantFrom('arrival: constant', 'arrival: poisson', 'bundle: 2ms'),
  timeout: fc.constantFrom('', ', timeout: 50ms', ', timeout: 50ms, retries: 1'),
  pause: fc.constantFrom(1, 80, 400),
  from: fc.constantFrom(0, 300),
  goal: fc.constantFrom(
    'p99(latency(Put)) <= 20ms',
    'p50(latency(Put)) < 20ms',
    '100ms >= max(latency(Put))',
    'mean(latency(Put)) <= 50ms',
    'success(Put) >= 80%',
    'throughput(Put) >= 500/s',
    'p99(latency(Put)) >= 20ms',
  ),
});

test('a run ends early only if the whole run misses its goal, and is otherwise the same', async () => {
  const ended = new Set<string>();
  const law = fc.property(trials, fc.integer({ min: 1, max: 99 }), ({ rate, arrival, timeout, pause, from, goal }, seed) => {
    const system = systemOf('protocol Store { operation Put(body: String)  on op: Put { reply } }', {
      system: `system S {
        node user
        node server (cpu: 1ms)
        run Store on server
        workload w on user { call Put(payload(10B)) to server with (rate: ${rate}/s, ${arrival}${timeout}) }
        scenario Trial (duration: 1500ms, measure_from: ${from}ms) { at 200ms pause(server, for: ${pause}ms)  expect ${goal} }
      }`,
    });
    const run = (endsWhenLost: boolean) =>
      runOnce(system, [compileDeployment(system, 0)], system.scenarios[0]!, seed, { trace: false, endsWhenLost });
    const [trial, whole] = [run(true), run(false)];
    if (!trial.isPartial) return void expect(trial).toEqual(whole);
    ended.add(goal);
    expect([trial.expectations[0]!.held, whole.expectations[0]!.held, trial.end < whole.end]).toEqual([false, false, true]);
  });
  await fc.assert(law, casesOf(600));
  expect(ended.size).toBeGreaterThan(1);
});
