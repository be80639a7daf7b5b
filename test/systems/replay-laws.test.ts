// A validator that was down for T signs again after about T ÷ (block time ÷ `replay` − 1).
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { casesOf } from '../support/tries.ts';
import { playTurns } from '../support/turns.ts';

const restarts = fc.record({
  size: fc.integer({ min: 4, max: 7 }),
  pause: fc.constantFrom(0.5, 1, 2),
  pace: fc.constantFrom(0, 0.05, 0.3, 0.5, 0.7),
  down: fc.constantFrom(15, 40, 90),
  latency: fc.constantFrom(1, 30),
});

test('a validator catches up as fast as it outruns the chain, within a quarter and 5 s', async () => {
  await fc.assert(
    fc.property(restarts, ({ size, pause, pace, down, latency }) => {
      // With so little stake it never proposes, so its absence doesn't slow the chain.
      const { find } = playTurns(`import CometBFT from "dsys/products"
      system S {
        node v[${size}] (stake: [1${', 1_000_000'.repeat(size - 1)}])
        link mesh(v) with (latency: ${latency}ms)
        run CometBFT(timeout_commit: ${pause}s, replay: ${pace * pause * 1000}ms) on v
        scenario X (duration: ${30 + 4.5 * down}s, seeds: 1) {
          at 10s crash(v[0], for: ${down}s)
          expect success(Signed) >= 1%
        }
      }`);
      const { members } = find('missed-turns', 'Signed')!;
      expect(members.map(({ name }) => name)).toEqual(['v[0]']);
      const measured = members[0]!.missed.at(-1)!.to / 1e9 - 10 - down;
      const blockTime = pause + (3 * latency) / 1000;
      const predicted = down / (blockTime / (pace * pause) - 1);
      expect(Math.abs(measured - predicted)).toBeLessThanOrEqual(predicted / 4 + 5);
    }),
    casesOf(80, 8),
  );
});
