import { expect } from 'vitest';
import type { RunResult } from '../../src/execution/simulator/result.ts';
import { concludeScenario, SeedRunner } from '../../src/execution/simulator/scenario.ts';
import { requestOutcomes } from '../../src/execution/simulator/trace/annex.ts';
import { judgedSeed, spreadOf } from '../../src/execution/simulator/verdicts/judged-seed.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import { defaultLimits } from '../../src/pipeline/api.ts';
import { planOf, setUp } from '../../src/pipeline/plan.ts';
import { PreparedSystems } from '../../src/pipeline/prepared-system.ts';

/** Runs the first seed of each scenario once, with a trace that has its requests and this many rows. */
export function runRecorded(code: SystemCode, traceEvents = 0, handlerSteps = defaultLimits.handlerSteps) {
  const request = {
    code,
    scenarios: [],
    seed: null,
    runs: null,
    trace: false,
    constants: {},
    limits: { ...defaultLimits, traceEvents, handlerSteps },
  };
  const prepared = new PreparedSystems().of(0, request, {});
  return planOf(request, prepared).parts.map((part) => {
    const setup = setUp(request, part, prepared);
    if ('findings' in setup) throw new Error(setup.findings[0]?.message);
    const runner = new SeedRunner(setup);
    const run = runner.run(part.firstSeed, { trace: setup.scenario.workloads === 'all' })!;
    const seeds = [judgedSeed(setup.scenario, { ...run, spread: spreadOf(setup.scenario, run.sample) })];
    return concludeScenario(runner, { seeds, lost: [], cancelled: false, coverage: null, trace: false });
  });
}

/** Compares the requests in the trace with the metrics, and returns their number. */
export function checkRequests({ trace, metrics }: RunResult): number {
  const table = trace?.annex?.requests;
  const { requests = [] } = metrics;
  const total = requests.reduce((sum, { calls }) => sum + calls, 0);
  expect(table?.source.length ?? 0).toBe(total);
  for (const { service, calls, succeeded, latency } of requests) {
    const { sources, source, outcome, start, end } = table!;
    const rows = [...source.keys()].filter((row) => sources[source[row]!]!.service === service);
    const answered = rows.filter((row) => requestOutcomes[outcome[row]!] === 'answered');
    const mean = answered.reduce((sum, row) => sum + (end[row]! - start[row]!) / answered.length, 0);
    expect([rows.length, answered.length]).toEqual([calls, succeeded]);
    expect(mean).toBeCloseTo(latency?.mean ?? 0, -1);
  }
  return total;
}
