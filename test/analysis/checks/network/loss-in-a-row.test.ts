import { expect, it } from 'vitest';
import { Facts } from '../../../../src/analysis/facts/facts.ts';
import { lossInARow } from '../../../../src/analysis/facts/message-loss.ts';
import type { Deployment } from '../../../../src/language/model/system.ts';
import { librarySystem } from '../simulated.ts';

/** The probability that messages in a row are lost, against the sum over all ways in which a link can be good or bad meanwhile. */
it.each([
  [0.03, 20, 0, 5],
  [0.03, 20, 0.1, 6],
  [0.2, 3, 0.05, 8],
  [0.05, null, 0.1, 4],
])('loss %s in bursts of %s and a fault model that loses %s: %s in a row', (loss, burst, dropped, count) => {
  const system = librarySystem(`
    protocol Talk { message Hi on start { broadcast Hi } on m: Hi { } }
    system S {
      node a[3]
      link a -- a with (loss: ${burst === null ? loss : `bursty(${loss}, length: ${burst})`})
      faults Bad { loss ${dropped} }
      run Talk on a
    }`);
  const facts = new Facts(system, system.deployments[0] as Deployment, system.faultModels[0] ?? null);
  const leavesBad = burst === null ? 1 - loss : 1 / burst;
  const leavesGood = burst === null ? loss : (loss * leavesBad) / (1 - loss);
  let sum = 0;
  for (let path = 0; path < 1 << count; path++) {
    const isBad = (at: number): boolean => ((path >> at) & 1) === 1;
    let probability = isBad(0) ? loss : 1 - loss;
    for (let at = 0; at < count; at++) {
      if (at > 0) {
        const leaves = isBad(at - 1) ? leavesBad : leavesGood;
        probability *= isBad(at) === isBad(at - 1) ? 1 - leaves : leaves;
      }
      if (!isBad(at)) probability *= dropped;
    }
    sum += probability;
  }
  expect(lossInARow(facts, count)).toBeCloseTo(sum, 12);
});
