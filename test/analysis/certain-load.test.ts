// What is certain about a load is judged, and what is unknown stays open.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { casesOf } from '../support/tries.ts';
import { check } from './engine/commands.ts';

const pool = (target: string, rate: number, more = '') => `protocol Echo { operation Ask(body: Data)  on op: Ask { reply } }
  system Pool {
    zone near, far
    node server[2] in [near, far] (capacity: 100/s)
    node user[3] in [near, near, far]
    channel near -- far with (latency: 40ms)
    run Echo on server
    workload w on user { call Ask(payload(100B)) to ${target} with (rate: ${rate}/s${more}) }
  }`;

const isOverloaded = (text: string) => check(text).errors.some(({ code }) => code === 'DS3601');

test('`bundle` neither hides an overload nor invents one', async () => {
  await fc.assert(
    fc.property(fc.constantFrom('any(server)', 'server[0]', 'nearest(server)'), fc.integer({ min: 1, max: 200 }), (target, rate) => {
      const busiest = { 'any(server)': 1.5, 'server[0]': 3, 'nearest(server)': 2 }[target] * rate;
      fc.pre(Math.abs(busiest - 100) > 15);
      expect([isOverloaded(pool(target, rate)), isOverloaded(pool(target, rate, ', bundle: 10ms'))]).toEqual([
        busiest > 100,
        busiest > 100,
      ]);
    }),
    casesOf(200),
  );
});

test.each([
  ['cut 1 of spine', true],
  ['crash 1 of spine & leaf', true],
  ['outage 1 of [unused]', true],
  ['outage 1 of [unused, hall]', false],
  ['cut 1 of spine + leaf', false],
])('`%s` is an error: %s', (budget, isIdle) => {
  const { checked } = check(`system Fabric {
    zone hall, unused
    node spine[2] in hall (forwards: true)
    node leaf[2] (forwards: true)
    link spine -- leaf
    faults F { ${budget} }
    requires connected_share >= 10%
  }`);
  expect(checked.findings.some(({ code, severity }) => code === 'DS2107' && severity === 'error')).toBe(isIdle);
  expect(checked.findings.some(({ code }) => code === 'DS2107')).toBe(isIdle || budget.includes('unused'));
});
