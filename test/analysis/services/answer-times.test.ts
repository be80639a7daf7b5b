/* A probe keeps a summary of its answers. It must give the periods that the list of all answers gives. */

import { serialize } from 'node:v8';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '../../../src/base/random.ts';
import { AnswerTimes, type Period } from '../../../src/execution/simulator/services/answer-times.ts';
import { tries } from '../../support/tries.ts';

const interval = 1e8;

function periodsOfList(times: readonly number[], end: number): Period[] {
  const gaps = times.slice(1).map((time, at) => time - times[at]!);
  const betweenBatches = gaps.filter((gap) => gap > interval / 2).sort((a, b) => a - b);
  const rhythm = betweenBatches.length < 5 ? interval : Math.max(interval, betweenBatches[betweenBatches.length >> 1]!);
  const untilOf = (time: number): number => (end - time <= 2 * rhythm ? Infinity : time + rhythm);
  const periods: Period[] = [];
  for (let at = 0; at < times.length; at += 1) {
    const from = times[at]!;
    while (at + 1 < times.length && times[at + 1]! <= untilOf(times[at]!) + rhythm) at += 1;
    periods.push({ from, until: untilOf(times[at]!), lastAnswer: times[at]! });
  }
  return periods;
}

function timesAfter(gaps: readonly number[]): number[] {
  const times: number[] = [];
  for (const gap of gaps) times.push((times.at(-1) ?? 0) + gap);
  return times;
}

function summaryOf(times: readonly number[]): AnswerTimes {
  const answers = new AnswerTimes(interval);
  for (const time of times) answers.add(time);
  return answers;
}

/** Answers at intervals of 100 to 110 ms. */
function jittered(count: number): number[] {
  const random = new Random(1, 'gaps');
  return timesAfter(Array.from({ length: count }, () => interval + random.nextInt(interval / 10)));
}

test('the periods are those of the whole list', async () => {
  const gap = fc.oneof(
    fc.constantFrom(0, 0.5, 1, 2, 3, 6).map((share) => share * interval),
    fc.integer({ min: 0, max: 20 * interval }),
  );
  const property = fc.property(fc.array(gap, { maxLength: 60, size: 'max' }), gap, (gaps, rest) => {
    const times = timesAfter(gaps);
    const end = (times.at(-1) ?? 0) + rest;
    expect(summaryOf(times).periods(interval, end)).toEqual(periodsOfList(times, end));
  });
  await fc.assert(property, { numRuns: tries(20_000, 500) });
});

test('after many answers, an outage begins within 33 µs of the exact time', () => {
  const times = jittered(20_000);
  const end = times.at(-1)! + 100 * interval;
  const periods = summaryOf(times).periods(interval, end);
  expect(periods).toHaveLength(1);
  expect(Math.abs(periods[0]!.until - periodsOfList(times, end)[0]!.until)).toBeLessThanOrEqual(33_000);
});

test('steady answers take a fraction of a byte each', () => {
  expect(serialize(summaryOf(jittered(500_000))).length).toBeLessThan(25_000);
});
