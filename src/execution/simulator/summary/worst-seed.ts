// Finds the worst run of a passing scenario. Seeds only measure what the expectations name, so they are repeated to observe the rest.

import type { RunResult, ScenarioResult } from '../result.ts';
import { measureFailedShare } from './explain-calls.ts';
import type { Observations } from './observe.ts';

export interface ObservedSeed {
  readonly result: RunResult;
  readonly observations?: Observations | undefined;
}

/** Seeds may have to be repeated in one thread, so only this many steps and seeds are spent on it. */
export const maxMeasuredSteps = 650_000;
export const maxMeasuredSeeds = 100;

/** What each figure of `harmOf` ranks runs by. */
const criteria = ['lost writes', 'downtime', 'time without an answer', 'downtime', 'failed calls', 'the slowest call'] as const;

/** Lost writes, the longest outages of a service, an operation and anything else, the share of failed calls, and the highest latency. */
function harmOf({ operations, services, outages }: Observations): number[] {
  const most = (values: readonly number[]): number => Math.max(0, ...values);
  return [
    most(operations.map(({ lostWrites }) => lostWrites ?? 0)),
    most(services.map(({ outages: [longest] }) => (longest ? longest.to - longest.from : 0))),
    most(operations.map(({ hasOutage, longestWait: { from, to } }) => (hasOutage ? to - from : 0))),
    most(outages.flatMap(({ isTop, from, to }) => (isTop ? [to - from] : []))),
    most(operations.map(measureFailedShare)),
    most(operations.map(({ served }) => served.latencies.at(-1) ?? 0)),
  ];
}

/**
 * The worst of the seeds that could be measured, and those seeds in ascending order. `known` are the runs that are the
 * worst for some expectation, and they are tried first.
 */
export function worstSeed(
  first: ObservedSeed,
  known: readonly RunResult[],
  { runs }: ScenarioResult,
  repeat: (run: Pick<RunResult, 'seed' | 'digest'>) => ObservedSeed | null,
): { readonly worst: ObservedSeed; readonly measured: readonly number[]; readonly criterion: string } {
  const measured = [first.result.seed];
  let worst = first;
  let steps = 0;
  let deciding = criteria.length - 1;
  for (const run of [...known, ...runs.slice(0, maxMeasuredSeeds)]) {
    if (!worst.observations || steps + first.result.steps > maxMeasuredSteps || measured.length >= maxMeasuredSeeds) break;
    if (measured.includes(run.seed)) continue;
    const again = repeat(run);
    if (!again?.observations) break;
    steps += again.result.steps;
    const before = harmOf(worst.observations);
    const excess = harmOf(again.observations).map((harm, at) => harm - (before[at] as number));
    const differing = excess.findIndex((each) => each !== 0);
    if (differing >= 0) deciding = Math.min(deciding, differing);
    if ((excess[differing] ?? 0) > 0) worst = again;
    measured.push(run.seed);
  }
  return { worst, measured: measured.sort((a, b) => a - b), criterion: criteria[deciding]! };
}
