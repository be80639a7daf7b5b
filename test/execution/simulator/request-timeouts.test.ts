import { expect, test } from 'vitest';
import { type Process, Scheduler } from '../../../src/execution/simulator/traffic/scheduler.ts';
import { prepared } from '../../analysis/services/runs.ts';

/** In µs. One worker serves all attempts in order, also those whose caller has given up. Each attempt has a timer. */
function playPlainly(gap: number, work: number, timeout: number, retries: number, end: number) {
  const attempts = Array.from({ length: Math.ceil(end / gap) }, (_, at) => ({ first: at * gap, start: at * gap, left: retries }));
  const latencies: number[] = [];
  const calls = attempts.length;
  let freeAt = 0;
  for (let attempt = attempts.shift(); attempt; attempt = attempts.shift()) {
    const { first, start, left } = attempt;
    freeAt = Math.max(freeAt, start) + work;
    if (freeAt <= start + timeout) latencies.push(freeAt - first);
    else if (left > 0) attempts.push({ first, start: start + timeout, left: left - 1 });
    attempts.sort((a, b) => a.start - b.start);
  }
  return { calls, succeeded: latencies.length, longest: Math.max(...latencies) };
}

test.each([
  { work: 8_000, timeout: 50_003, retries: 2 },
  { work: 10_700, timeout: 50_003, retries: 0 },
  { work: 10_300, timeout: 23_003, retries: 1 },
  { work: 12_000, timeout: 91_003, retries: 3 },
])('requests time out as with a timer for each: %o', ({ work, timeout, retries }) => {
  const { runs } = prepared(`system S {
    node server (cpu: ${work}us, queue: 1h)
    service Shop { needs serving(server) }
    workload users { call Shop with (rate: 100/s, arrival: constant, timeout: ${timeout}us, retries: ${retries}) }
    scenario X (duration: 1s, seeds: 1) { expect success(Shop) >= 0% }
  }`);
  const { calls, succeeded, latency } = runs()[0]![0]!.metrics.requests![0]!;
  expect({ calls, succeeded, longest: latency!.max / 1e3 }).toEqual(playPlainly(10_000, work, timeout, retries, 1e6));
});

test('a watch is settled once: when its process ends, or before a wait that may outlast the deadline', () => {
  const clock = new Scheduler();
  const settled: string[] = [];
  function* waitUntil(times: readonly number[]): Process {
    for (const time of times) yield time;
  }
  function* waitForOthers(): Process {
    yield 4;
    yield* clock.waitFor(() => {}, 6);
  }
  const processes = { early: waitUntil([1, 2]), late: waitUntil([3, 20, 30]), exact: waitUntil([5, 10]), unknown: waitForOthers() };
  for (const [name, process] of Object.entries(processes))
    clock.start(process, { deadline: 10, settle: () => void settled.push(`${name} ${clock.now}`) });
  clock.run(100);
  expect(settled).toEqual(['early 2', 'late 3', 'unknown 4', 'exact 5']);
});
