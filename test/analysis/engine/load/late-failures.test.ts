/* Failed requests count as infinitely late, in `check` as in a run. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fileWith, resultsOf } from '../../../support/replays.ts';
import { casesOf } from '../../../support/tries.ts';
import { check } from '../commands.ts';

const shop = ({ need = '', node = '', call = '', rate = 50, goals = 'requires p99(latency) <= 4s' }) => `system S {
  node web[2] (capacity: 1000/s, cpu: 1ms)
  node db (capacity: 100/s, cpu: exponential(10ms)${node})
  dependencies of web { needs serving(db${need}) }
  workload Users { call Shop with (rate: ${rate}/s${call}) }
  service Shop { needs serving(web)  ${goals} }
  scenario Calm (duration: 100s, seeds: 1) { }
}`;

const isMet = (text: string) => {
  const { findings } = check(text).report;
  return !findings.some(({ code }) => code === 'DS3090' || code === 'DS3907') && check(text).checked.services[0]!.holds === true;
};

test('a goal for latency that `check` calls met passes in a run, whatever fails requests', async () => {
  const limits = fc.record({
    need: fc.constantFrom('', ', concurrency: 2', ', concurrency: 6', ', timeout: 50ms'),
    node: fc.constantFrom('', ', queue: 20ms', ', queue: 1s'),
    call: fc.constantFrom('', ', timeout: 60ms', ', timeout: 1s, retries: 1'),
    rate: fc.constantFrom(10, 30, 50),
    goals: fc.constantFrom('mean', 'p50', 'p99').map((statistic) => `requires ${statistic}(latency) <= 4s`),
  });
  const verdicts = new Set<boolean>();
  await fc.assert(
    fc.property(limits.map(shop), (text) => {
      verdicts.add(isMet(text));
      if (!isMet(text)) return;
      const [result] = resultsOf(fileWith(text).systems[0]!);
      expect(result!.verdicts.filter(({ passed }) => !passed)).toEqual([]);
    }),
    casesOf(400, 40),
  );
  expect(verdicts.size).toBe(2);
});

test('a goal for `success` pays for them', () => {
  const need = ', concurrency: 2';
  expect(isMet(shop({ need }))).toBe(false);
  expect(isMet(shop({ need, goals: 'requires p99(latency) <= 4s  requires success >= 50%' }))).toBe(true);
});

test.each([
  ['A', true],
  ['B', false],
])('under `A`, a goal for `success` under `%s` pays: %s', (model, pays) => {
  const goals = `requires p99(latency) <= 4s under A  requires success >= 50% under ${model}`;
  const text = shop({ need: ', concurrency: 6', node: ', queue: 20ms', goals });
  expect(isMet(text.replace('scenario', 'faults A { crash 1 of web }  faults B { crash 1 of web }  scenario'))).toBe(pays);
});
