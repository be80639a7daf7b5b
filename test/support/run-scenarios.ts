import type { ScenarioResult } from '../../src/execution/simulator/result.ts';
import { concludeScenario, SeedRunner } from '../../src/execution/simulator/scenario.ts';
import type { ScenarioSetup, SeedOutcome } from '../../src/execution/simulator/scenario-setup.ts';
import type { ShrinkOptions } from '../../src/execution/simulator/shrink/shrink-result.ts';
import { addCoverage, type CoverageData } from '../../src/execution/simulator/verdicts/coverage.ts';
import { judgedSeed, reachedLimit } from '../../src/execution/simulator/verdicts/judged-seed.ts';
import type { Finding } from '../../src/findings/finding.ts';
import type { SystemCode } from '../../src/language/model/system-code.ts';
import type { RunProgress, RunReport, RunRequest } from '../../src/pipeline/api.ts';
import { withContradictedSpreads } from '../../src/pipeline/contradicted-spreads.ts';
import { planOf, setUp } from '../../src/pipeline/plan.ts';
import { PreparedSystems } from '../../src/pipeline/prepared-system.ts';

/* Scenarios in the calling thread, by the parts that the workers of src/pipeline use. */

interface ScenarioRequest extends ScenarioSetup {
  readonly firstSeed: number;
  /** How many seeds, `firstSeed` and those after it. */
  readonly seeds: number;
  /** Whether the shown run carries its trace. */
  readonly trace: RunRequest['trace'];
  readonly summary?: boolean | undefined;
  readonly shrink?: ShrinkOptions | null;
  readonly onProgress?: (done: number, total: number) => void;
  readonly shouldStop?: () => boolean;
}

/** Runs a scenario over its seeds and says what holds. A run that reaches a limit is the last one. */
export function runScenario(request: ScenarioRequest): ScenarioResult {
  const runner = new SeedRunner(request, request.shouldStop);
  const outcomes: SeedOutcome[] = [];
  let cancelled = false;
  let coverage: CoverageData | null = null;
  for (let turn = 0; turn < request.seeds && !cancelled; turn += 1) {
    const covered = request.shouldStop?.() ? null : runner.outcome(request.firstSeed + turn);
    if (!covered) cancelled = true;
    else {
      const { outcome, coverage: more } = covered;
      if (more && coverage) addCoverage(coverage, more);
      coverage ??= more;
      outcomes.push(outcome);
      if (reachedLimit(outcome)) break;
      request.onProgress?.(turn + 1, request.seeds);
    }
  }
  const seeds = outcomes.map((outcome) => judgedSeed(request.scenario, outcome));
  return concludeScenario(runner, {
    seeds,
    lost: [],
    cancelled,
    coverage,
    trace: request.trace,
    summary: request.summary,
    shrink: request.shrink,
  });
}

/** As in a worker of the pool: the scenarios of a system, and requests that follow each other, share its compiled code. */
const systems = new PreparedSystems();
const codes = new WeakMap<SystemCode, number>();
let codesCount = 0;

function numberOf(code: SystemCode): number {
  const number = codes.get(code) ?? ++codesCount;
  codes.set(code, number);
  return number;
}

interface RunHooks {
  readonly onProgress?: (progress: RunProgress) => void;
  readonly shouldStop?: () => boolean;
}

/**
 * Runs the scenarios of a system over all their seeds, each `vary` value with a system expanded anew. The product gives the
 * same seeds to workers, which a hostile specification cannot bring down.
 */
export function runScenarios(request: RunRequest, hooks: RunHooks = {}): RunReport {
  const code = numberOf(request.code);
  const plan = planOf(request, systems.of(code, request, request.constants));
  const results: ScenarioResult[] = [];
  const findings: Finding[] = [...plan.findings];
  for (const part of plan.parts) {
    const setup = setUp(request, part, systems.of(code, request, part.constants));
    if ('findings' in setup) {
      findings.push(...setup.findings);
      continue;
    }
    const result = runScenario({
      ...setup,
      firstSeed: part.firstSeed,
      seeds: part.seeds,
      trace: request.trace,
      summary: request.summary,
      shrink: request.shrink ?? null,
      onProgress: (done, total) => hooks.onProgress?.({ scenario: part.scenario, variant: part.variant, done, total, failing: 0 }),
      shouldStop: hooks.shouldStop,
    });
    results.push(withContradictedSpreads(new SeedRunner(setup, hooks.shouldStop), result));
    if (result.stopped === 'cancelled') return { results, findings, stopped: 'cancelled' };
  }
  return { results, findings, stopped: results.some((result) => result.stopped === 'limit') ? 'limit' : 'no' };
}
