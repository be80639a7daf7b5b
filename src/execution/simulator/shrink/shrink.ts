import { counted } from '../../../base/units.ts';
import type { Expectation, Scenario, VariedConstant } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { scenarioText } from '../../../language/model/text/scenario-text.ts';
import { Cancelled } from '../limits.ts';
import { type RunOutcome, runWithSample } from '../run-once.ts';
import type { ScenarioSetup } from '../scenario-setup.ts';
import { listPayers } from '../verdicts/payment.ts';
import { specificationsFor } from '../verdicts/specifications.ts';
import { CandidateTester, type ScenarioRun, type ShrinkBudget } from './candidate-tester.ts';
import { allowedReductions, isSameFailure, isShrinkable, type RunFailure, withUnmetParts } from './failure.ts';
import type { RunSize, ShrinkReport } from './report.ts';
import { Shrinker } from './shrinker.ts';
import { isFault, staysAway } from './simpler.ts';

export interface ShrinkHooks {
  readonly shouldStop?: () => boolean;
  /** Receives progress messages such as `3 of 12 faults, 4 of 240 requests left`. */
  readonly onProgress?: (text: string) => void;
}

/** For a run with at least this many events, a seed that fails sooner is searched, at this cost per duration, in runs of the original. */
const eventsWorthLess = 200;
const soonerWork = 15;

/** The shrunk run with the number of runs that it cost. Null if it wasn't shrunk. */
export type Shrunk = { readonly report: Omit<ShrinkReport, 'finding'>; readonly spent: number } | null;

/**
 * Shrinks the run of `failure.seed` to a small run with the same failure, and returns it as a scenario. First the run
 * is made explicit: generated faults become actions, and workloads become single calls. Then parts are removed as long
 * as the failure remains, with the same seed or a nearby one.
 *
 * A lack of progress, such as a missed `eventually` or a low count, is easy to cause by removing work. For such
 * failures, a candidate counts only if it passes without its faults, provided that the original run does too.
 *
 * @param taken scenario names to avoid, besides those of the system.
 */
export function shrink(
  setup: ScenarioSetup,
  failure: RunFailure,
  budget: ShrinkBudget,
  hooks: ShrinkHooks = {},
  taken: readonly string[] = [],
): Shrunk {
  const { system, scenario } = setup;
  if (!isShrinkable(failure, scenario) || failure.seed === null) return null;
  const shouldStop = hooks.shouldStop ?? (() => false);
  const specifications = specificationsFor(system, scenario);
  const base: Scenario = {
    ...scenario,
    vary: [],
    measures: undefined,
    seeds: 1,
    seed: failure.seed,
    expectations: keptExpectations(setup, failure),
  };
  const rerun = (of: Scenario): RunOutcome =>
    runWithSample(system, setup.programs, of, failure.seed as number, {
      trace: false,
      logCalls: true,
      limits: setup.limits,
      shouldStop,
      specifications,
    });
  try {
    const original = rerun(base);
    const exact = withUnmetParts(failure, base, original, system);
    if (!isSameFailure(exact, base, original, system)) return null;
    const allowed = allowedReductions(exact, scenario);
    const hasControl = allowed.dependsOnProgress && !isSameFailure(exact, base, rerun({ ...base, actions: [] }), system);
    const trial = new CandidateTester(setup, specifications, exact, { scenario: base, outcome: original }, budget, hasControl, shouldStop);
    // If the run fails even without faults, removing calls would only show that nothing happens without calls. A
    // property whose deadline is after the end of the run is open rather than missed, so ending earlier is still safe
    // for properties.
    const ways =
      hasControl || !allowed.dependsOnProgress ? allowed : { ...allowed, mayDropCalls: false, mayEndEarlier: failure.kind === 'property' };
    const before = sizeOf(system, base, original);
    const start = allowed.dependsOnProgress ? { scenario: base, outcome: original } : sooner({ scenario: base, outcome: original }, trial);
    const told = makeExplicit(start, trial, ways.mayDropCalls);
    const shrinker = new Shrinker(system, failure, ways, trial, told, (now) => hooks.onProgress?.(progressOf(before, now)));
    const { scenario: smallest, outcome, isCutShort } = shrinker.shrink();
    const name = nameFor([...taken, ...system.scenarios.map((each) => each.name)], `${scenario.name}_Seed${failure.seed}`);
    const named: Scenario = { ...smallest, name, vary: scenario.vary.flatMap((line) => narrowLine(setup, line)) };
    return {
      spent: trial.spent,
      report: {
        failure: titleOf(failure, scenario),
        name,
        text: scenarioText(named, system),
        seed: smallest.seed ?? failure.seed,
        digest: outcome.result.digest,
        before,
        after: sizeOf(system, smallest, outcome),
        runs: trial.runs,
        isCutShort,
      },
    };
  } catch (stopped) {
    if (stopped instanceof Cancelled) return null;
    throw stopped;
  }
}

/** A much shorter run of the same scenario that also fails, if a nearby seed has one. */
function sooner(original: ScenarioRun, trial: CandidateTester): ScenarioRun {
  const { scenario, outcome } = original;
  if (outcome.result.steps < eventsWorthLess) return original;
  for (const share of [1 / 16, 1 / 8, 1 / 4, 1 / 2]) {
    const found = trial.failing({ ...scenario, duration: Math.ceil(scenario.duration * share) }, soonerWork);
    if (found) return found;
  }
  return original;
}

/** The scenario with explicit faults and calls, as far as such a scenario still fails. */
function makeExplicit({ scenario, outcome }: ScenarioRun, trial: CandidateTester, withCalls: boolean): ScenarioRun {
  const { applied: actions, replay, calls } = outcome;
  // If all calls must stay, the workloads describe them more briefly.
  const told = withCalls ? trial.failing({ ...scenario, actions, calls, workloads: 'none' }) : null;
  const timed = told ?? trial.failing({ ...scenario, actions });
  const differs = replay.some((line, at) => line !== actions[at]);
  return timed ?? (differs ? trial.failing({ ...scenario, actions: replay }) : null) ?? { scenario, outcome };
}

/**
 * Keeps only the failing expectation with the lines that pay for its failed calls, or else the `expect violated` of the shrunk property, which would otherwise be
 * reported as a failure.
 */
function keptExpectations(setup: ScenarioSetup, failure: RunFailure): Expectation[] {
  const { expectations } = setup.scenario;
  const failed = failure.kind === 'expectation' ? expectations[failure.index] : undefined;
  if (failed) return [failed, ...listPayers(setup, failed)];
  return expectations.filter(
    ({ expect }) =>
      failure.kind === 'property' &&
      expect.kind === 'violated' &&
      expect.property === failure.violation.property &&
      expect.deployment === failure.violation.deployment,
  );
}

function narrowLine({ system }: ScenarioSetup, vary: VariedConstant): VariedConstant[] {
  const value = system.constants.findLast(({ name }) => name === vary.name)?.value;
  return value === undefined ? [] : [{ name: vary.name, type: vary.type, span: vary.span, values: [value] }];
}

function titleOf(failure: RunFailure, scenario: Scenario): string {
  if (failure.kind === 'error') return failure.error.message;
  if (failure.kind === 'property') return failure.violation.property;
  return scenario.expectations[failure.index]?.text ?? '';
}

/** The name, followed by a number if it is taken. */
export function nameFor(taken: readonly string[], wanted: string): string {
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? wanted : `${wanted}_${number}`;
    if (!taken.includes(name)) return name;
  }
}

function sizeOf(system: System, scenario: Scenario, { result, applied, calls }: RunOutcome): RunSize {
  const away = new Set(applied.filter(staysAway).flatMap(({ action }) => ('nodes' in action ? action.nodes : [])));
  const busy = new Set([
    ...system.deployments.flatMap(({ members }) => members),
    ...calls.flatMap(({ clients }) => clients),
    ...(scenario.workloads === 'all' ? system.workloads.flatMap(({ clients }) => clients) : []),
  ]);
  return {
    faults: applied.filter(isFault).length,
    requests: calls.length,
    nodes: [...busy].filter((node) => !away.has(node)).length,
    events: result.steps,
    end: result.end,
  };
}

function progressOf(before: RunSize, { actions, calls, workloads }: Scenario): string {
  const requests = workloads === 'all' ? before.requests : calls.length;
  const faults = actions.filter(isFault).length;
  return `${faults} of ${counted(before.faults, 'fault')}, ${requests} of ${counted(before.requests, 'request')} left`;
}
