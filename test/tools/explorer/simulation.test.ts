import { describe, expect, type TestContext, test } from 'vitest';
import { compileDeployment } from '../../../src/compiler/compile.ts';
import { runOnce } from '../../../src/execution/simulator/run-once.ts';
import type { System } from '../../../src/language/model/system.ts';
import { numbersOf } from '../../support/tries.ts';
import { clientRuns } from './client-runs.ts';
import { clockedRuns } from './clocked-runs.ts';
import type { compared } from './compared.ts';
import { instantRuns, outageRuns, randomDelay } from './instant-runs.ts';
import { checked, exploredText } from './kit.ts';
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
  test.for(numbersOf(200))('with events that take no time: %i', (seed, context) => {
    agree(instantRuns(seed), context);
  });
  test.for(numbersOf(100))('with an outage and another fault: %i', (seed, context) => {
    agree(outageRuns(seed), context);
  });
  test.for(numbersOf(200))('with random delays, unless it is refused: %i', (seed) => {
    const text = randomDelay(seed);
    const { findings, systems } = checked(text);
    const system = systems[0]?.system as System;
    const programs = [compileDeployment(system, 0)];
    const runs = system.scenarios.flatMap((scenario) => Array.from({ length: 20 }, (_, at) => runOnce(system, programs, scenario, at + 1)));
    const isRefused = findings.some(({ code }) => code === 'DS1090');
    if (isRefused) expect(text).toMatch(/set retry after .*(floor|sqrt|looked_up)/);
    else expect(exploredText(text).explored.found.length > 0, text).toBe(runs.some(({ error }) => error !== null));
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
