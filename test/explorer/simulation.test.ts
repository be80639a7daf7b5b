import { describe, expect, type TestContext, test } from 'vitest';
import { numbersOf } from '../support/tries.ts';
import { clientRuns } from './client-runs.ts';
import { clockedRuns } from './clocked-runs.ts';
import type { compared } from './compared.ts';
import { leaseRuns } from './lease-runs.ts';
import { pausedRuns } from './paused-runs.ts';
import { plainRuns } from './plain-runs.ts';
import { retryRuns } from './retry-runs.ts';

function agree({ ending, missed, unrepeated, text }: ReturnType<typeof compared>, { skip }: TestContext) {
  expect(unrepeated, text).toEqual([]);
  skip(ending === 'states', 'The search stopped at its state limit.');
  expect(missed, text).toEqual([]);
}

describe('an exploration finds whatever a simulation finds within its limits', () => {
  test.for(numbersOf(400))('random protocol %i', (seed, context) => {
    agree(plainRuns(seed), context);
  });
  test.for(numbersOf(300))('with clocks: %i', (seed, context) => {
    agree(clockedRuns(seed), context);
  });
  test.for(numbersOf(100))('with leases that end between two steps: %i', (seed, context) => {
    agree(leaseRuns(seed), context);
  });
  test.for(numbersOf(200))('with nodes that stand still: %i', (seed, context) => {
    agree(pausedRuns(seed), context);
  });
  test.for(numbersOf(300))('with clients that try again in time: %i', (seed, context) => {
    agree(retryRuns(seed), context);
  });
  test.for(numbersOf(300))('with clients that try again: %i', (seed, context) => {
    agree(clientRuns(seed), context);
  });
});
