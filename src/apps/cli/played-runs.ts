// Repeats some runs of `dsys test` with a trace, so that its HTML report can play them.

import { parseSchedule } from '../../language/model/text/schedule-text.ts';
import { toPlayedRun } from '../../output/editor-api/to-view-model.ts';
import type { PlayedRun } from '../../output/editor-api/view-model.ts';
import type { ScenarioReport } from '../../output/report/report.ts';
import type { CheckReport } from '../../pipeline/api.ts';
import type { SimulationPool } from '../../pipeline/workers/pool.ts';
import { type SimulateOptions, simulate } from '../api/simulate.ts';
import type { ReportedSystem } from './html-report.ts';
import type { Terminal } from './terminal.ts';

/** With these limits, a report stays small enough to mail. */
const maxRuns = 20;
const maxMessages = 5_000;

export async function recordRuns(
  terminal: Terminal,
  pool: SimulationPool,
  scenarios: readonly ScenarioReport[],
  checks: readonly CheckReport[],
  options: Pick<SimulateOptions, 'constants' | 'programs'>,
): Promise<ReportedSystem['played']> {
  const plain = scenarios.filter(({ result }) => result.variant === null && !result.explored);
  const chosen = plain.toSorted((a, b) => Number(a.result.passed) - Number(b.result.passed)).slice(0, maxRuns);
  const played = new Map<ScenarioReport, PlayedRun>();
  for (const scenario of chosen) {
    const { uri, system: name, scenario: title, summary, shown, schedule } = scenario.result;
    const checked = checks.find((check) => check.uri === uri)?.systems.find(({ code }) => code.name === name);
    if (!checked?.system || !shown || terminal.signal.aborted) continue;
    const search = schedule === undefined ? {} : { schedule: parseSchedule(schedule) ?? undefined, safetyOnly: true };
    const asked = { ...options, ...search, seed: summary?.seed ?? shown.seed, runs: 1, trace: true, tracesLines: true, shrink: false };
    const [again] = (await simulate(terminal, pool, checked.code, title, asked)).results;
    const run = again && toPlayedRun(checked.system, again, maxMessages);
    if (run) played.set(scenario, run);
  }
  return played;
}
