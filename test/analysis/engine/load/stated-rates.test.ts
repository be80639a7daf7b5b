/* A rate in `serving` is a floor under the requests that reach the need. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { constantRate, raisedTo, substituted, sumOf, variableRate } from '../../../../src/language/model/expand/rates.ts';
import { judgeBoth } from '../../../support/both-judges.ts';
import { protocols } from '../../../systems/protocols.ts';
import { loadOf, systemOf } from './support.ts';

const shop = (stated: number, sent: number, retries = 0) => `node web[2] (capacity: 50/s)
  faults One { crash 1 of web }
  service Checkout { needs serving(${stated}/s, web) }
  workload buyers { call Checkout with (rate: ${sent}/s, timeout: 1s, retries: ${retries}) }
  scenario Calm (duration: 20s, seeds: 1) { expect success(Checkout) >= 90% }
  scenario Busy (duration: 200s, seeds: 1) { expect utilization(Checkout) <= 100% }`;

test('a larger workload overloads the nodes, in the check and in a run', () => {
  const { errors, measure } = judgeBoth(shop(40, 300));
  expect(errors.map(({ service }) => service)).toContain('Checkout');
  expect(measure('Calm')).toBeLessThan(0.1);
});

test.each([
  [40, 10, 40],
  [40, 39, 40],
  [10, 40, 40],
])('a stated %d/s and a workload of %d/s load the nodes with %d/s', (stated, sent, load) => {
  const { codes, measure } = judgeBoth(shop(stated, sent));
  expect(codes).toEqual([]);
  expect(loadOf(systemOf(shop(stated, sent))).shares('Checkout')).toEqual({ web: load });
  expect(Math.abs(measure('Busy') - load / 100)).toBeLessThan(0.025);
  expect(measure('Calm')).toBe(1);
});

test('retries come on top of a stated rate', () => {
  expect(judgeBoth(shop(40, 30, 0)).warnings).not.toContain('DS3908');
  const { codes, warnings } = judgeBoth(shop(40, 30, 3));
  expect([...codes, ...warnings]).toContain('DS3908');
});

test('the calls of operations exceed the rate that a dependency states', () => {
  const front = (rate: number) =>
    judgeBoth(
      `node api[3]  node db (capacity: 100/s)  node user
      run Vote(takes: 1s) as front on api
      dependencies of front { needs serving(40/s, db) }
      workload direct on user { call Put(unique) with (rate: ${rate}/s) }`,
      protocols.Vote.source,
    ).codes;
  expect(front(30)).toEqual([]);
  expect(front(300)).not.toEqual([]);
});

test('a raised rate is the larger one after each set of failures, and never less', async () => {
  const amount = fc.integer({ min: 0, max: 50 });
  await fc.assert(
    fc.property(amount, amount, fc.array(fc.tuple(amount, fc.boolean()), { maxLength: 8 }), (floor, least, extras) => {
      const rate = sumOf([constantRate(least), ...extras.map(([extra], at) => variableRate(at, extra))]);
      const raised = substituted(raisedTo(floor, rate), (at) => (extras[at]![1] ? 1 : 0)).get('') ?? 0;
      const exact = Math.max(
        floor,
        extras.reduce((sum, [extra, isOn]) => sum + Number(isOn) * extra, least),
      );
      return extras.length <= 6 ? raised === exact : raised >= exact;
    }),
    { seed: 1 },
  );
});
