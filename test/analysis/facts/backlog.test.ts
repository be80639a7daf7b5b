import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { boundCatchUp } from '../../../src/analysis/facts/backlog.ts';
import { systemLoad } from '../../../src/analysis/facts/load.ts';
import { checkOne } from '../../support/one-system.ts';
import { casesOf } from '../../support/tries.ts';

const queues = fc.record({
  rate: fc.integer({ min: 5, max: 60 }),
  timeout: fc.integer({ min: 1, max: 5 }),
  retries: fc.integer({ min: 0, max: 3 }),
  stop: fc.integer({ min: 1, max: 40 }),
});

const work = 0.01;

/** Plays one server that keeps every attempt. Returns how many seconds after the stop it first answers in time. */
function playQueue({ rate, timeout, retries, stop }: { rate: number; timeout: number; retries: number; stop: number }): number {
  const pending = Array.from({ length: retries + 1 }, (): number[] => []);
  let free = stop;
  for (let calls = 0; free < 2000;) {
    const heads = [calls / rate, ...pending.slice(1).map((times) => times[0] ?? Infinity)];
    const arrival = Math.min(...heads);
    const attempt = heads.indexOf(arrival);
    if (attempt === 0) calls++;
    else pending[attempt]!.shift();
    free = Math.max(free, arrival) + work;
    if (free - arrival <= timeout) return Math.max(0, arrival - stop);
    pending[attempt + 1]?.push(arrival + timeout);
  }
  return Infinity;
}

/** The same without retries, but each waiting call is queued again every `period` seconds. */
function playRepeats({ rate, timeout, stop }: { rate: number; timeout: number; stop: number }, period: number): number {
  let answers: number[] = [];
  let free = stop;
  let ticks = 1;
  for (let calls = 0; free < 2000; calls++) {
    const arrival = calls / rate;
    for (; ticks * period <= arrival; ticks++) {
      answers = answers.filter((time) => time > ticks * period);
      if (answers.length > 0) free = Math.max(free, ticks * period) + answers.length * work;
    }
    free = Math.max(free, arrival) + work;
    if (free - arrival <= timeout && arrival >= stop) return arrival - stop;
    answers.push(free);
  }
  return Infinity;
}

function boundOf({ rate, timeout, retries, stop }: { rate: number; timeout: number; retries: number; stop: number }, period = Infinity) {
  const { system } = checkOne(`protocol Echo { operation Ask(): Int  on op: Ask { reply 1 to op } }
    system S {
      node server (cpu: ${work}s)  node app  run Echo on server
      workload users on app { call Ask() to server with (rate: ${rate}/s, timeout: ${timeout}s, retries: ${retries}) }
    }`);
  return boundCatchUp(systemLoad(system), system.deployments[0]!, { length: stop * 1e9, repeatPeriod: period * 1e9 }, timeout * 1e9) / 1e9;
}

test('the time to catch up covers that of a played queue whose calls are repeated', async () => {
  let late = 0;
  await fc.assert(
    fc.property(queues, fc.constantFrom(1, 4, 10, 30), (drawn, period) => {
      const queue = { ...drawn, retries: 0 };
      const bound = boundOf(queue, period);
      if (bound === Infinity) return;
      const played = playRepeats(queue, period);
      late += Number(played > 1);
      expect(Math.min(played, 1900)).toBeLessThanOrEqual(bound + 1 / queue.rate);
    }),
    casesOf(1000),
  );
  expect(late).toBeGreaterThan(3);
});

test('the time to catch up covers that of a played queue', async () => {
  let late = 0;
  await fc.assert(
    fc.property(queues, (queue) => {
      const bound = boundOf(queue);
      const played = playQueue(queue);
      late += Number(played > 0 && bound < Infinity);
      expect(Math.min(played, 1900)).toBeLessThanOrEqual(bound + 1 / queue.rate);
    }),
    casesOf(600),
  );
  expect(late).toBeGreaterThan(5);
});
