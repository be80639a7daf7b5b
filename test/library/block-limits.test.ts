// The limits of a block, in the static check and in runs.
import { describe, expect, test } from 'vitest';
import { checkOne, runScenarioOf } from '../support/one-system.ts';
import { systemText, verdictOf } from './verdict.ts';

function describeLoad(run: string, rate: number, call: string = 'Submit(payload(10KB))'): string {
  return systemText(`node v[4]  node client  channel v -- v with (latency: 50ms)  run ${run} on v
    workload w on client { call ${call} to any(v) with (rate: ${rate}/s) }
    scenario R (duration: 25s, measure_from: 13s) { expect throughput(${call.split('(')[0]}) > 0/s }`);
}

const isOverloaded = (text: string): boolean => verdictOf(text).report.findings.some(({ code }) => code === 'DS3601');

describe.each([
  // The blocks per second.
  ['CometBFT(', 1 / 1.15],
  ['BesuQbft(', 1 / 1.15],
  ['Ethereum(seconds_per_slot: 1s, slots_per_epoch: 2, ', 1],
  ['GethClique(period: 1s, ', 1],
  ['Steem(max_witnesses: 4, block_interval: 1s, ', 1],
  ['Aptos(', 10],
  ['Sui(min_round_delay: 500ms, ', 8],
])('%s…)', (start, blocks) => {
  test.each(['block_calls: 2', 'max_block_bytes: 21KB'])('with %s, a block holds two calls', (limit) => {
    const tooMuch = describeLoad(`${start}${limit})`, 4 * blocks);
    const carried = runScenarioOf(checkOne(tooMuch).system).expectations[0]!.measured!;
    expect(carried / blocks).toBeGreaterThan(1.6);
    expect(carried / blocks).toBeLessThan(2.2);
    expect([isOverloaded(describeLoad(`${start}${limit})`, blocks)), isOverloaded(tooMuch)]).toEqual([false, true]);
  });
});

test.each([
  ['Bitcoin', 7, 8],
  ['Bitcoin(payment_size: 500B, max_block_bytes: 1MB)', 3, 4],
])('%s carries %d payments a second, but not %d', (run, fits, exceeds) => {
  expect([fits, exceeds].map((rate) => isOverloaded(describeLoad(run, rate, 'Spend(unique, 1)')))).toEqual([false, true]);
});

test.each([400, 500])('CometBFT is not overloaded at %d/s, and leaves loads above 400/s open', (rate) => {
  const { messages, said } = verdictOf(describeLoad('CometBFT(timeout_commit: 5s)', rate, 'Submit(payload(250B))'));
  expect([messages, said('not-checked').includes('gossips')]).toEqual(['', rate > 400]);
});

test('Bitcoin mines, undoes and settles blocks with thousands of payments', () => {
  const text = systemText(`node v[2]  node client  run Bitcoin on v
    workload w on client { call Spend(unique, 1) to any(v) with (rate: 7/s, limit: 6000, timeout: 7h) }
    scenario R (duration: 8h) {
      at 15min partition(v[0], v[1], for: 50min)
      expect success(Spend) == 100%
      expect count(Reorganised) > 0
    }`);
  const { error, expectations } = runScenarioOf(checkOne(text).system);
  expect([error, ...expectations.map(({ measured }) => measured)]).toEqual([null, 1, 1]);
});
