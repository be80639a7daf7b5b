import type { Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { scenarioText } from '../../../language/model/text/scenario-text.ts';
import type { SequentialModel } from '../../history/model.ts';
import { isForeign } from '../foreign-program.ts';
import { Cancelled } from '../limits.ts';
import { type Draws, RecordedDraws } from '../random/draws.ts';
import { type RunOutcome, runWithSample } from '../run-once.ts';
import type { ScenarioSetup } from '../scenario-setup.ts';
import type { Trace } from '../trace/trace.ts';
import { beyondModel } from './allowed.ts';
import { isSameFailure, type RunFailure } from './failure.ts';
import { isFault } from './simpler.ts';

/** The budget for shrinking a run. It counts runs and events rather than time, so the result is the same on any machine. */
export interface ShrinkBudget {
  /** In multiples of the original run. */
  readonly runs: number;
  /** Over all runs. */
  readonly events: number;
}

/** The cost of setting up a run, in events, and how much of the budget a run takes. Programs must start first, and are far slower. */
const costs = { compiled: { setupEvents: 100, weight: 1 }, foreign: { setupEvents: 300, weight: 2 } };
/** The original run counts as at least this many events, which gives short runs more attempts. */
const minEvents = 5_000;
/** If this many seeds give the same run, other seeds are assumed to do so too. */
const maxIdenticalSeeds = 8;

/** A scenario and its run. */
export interface ScenarioRun {
  readonly scenario: Scenario;
  readonly outcome: RunOutcome;
}

/** The seed `step` after the given one. Near the largest possible seed, it counts downwards instead. */
function neighbour(seed: number, step: number): number {
  return seed + step <= Number.MAX_SAFE_INTEGER ? seed + step : seed - step;
}

/** Tests whether candidate scenarios still have the failure, within a budget. */
export class CandidateTester {
  runs = 0;
  /** In runs as long as the original. */
  spent = 0;
  private events = 0;
  /** The digests of the candidates that didn't fail, or '' for a canceled run. */
  private readonly known = new Map<string, string>();
  private readonly eventsBefore: number;
  private readonly cost: (typeof costs)['compiled'];
  /** The number of faults by which the original run exceeds its fault model. */
  private readonly beyondBefore: number;

  constructor(
    private readonly setup: ScenarioSetup,
    private readonly specifications: readonly (SequentialModel | null)[],
    private readonly failure: RunFailure,
    private readonly original: ScenarioRun,
    private readonly budget: ShrinkBudget,
    private readonly hasControl: boolean,
    private readonly shouldStop: () => boolean,
  ) {
    this.cost = setup.programs.some(isForeign) ? costs.foreign : costs.compiled;
    this.eventsBefore = Math.max(minEvents, this.cost.setupEvents + countWork(setup.system, original.outcome));
    this.beyondBefore = beyondModel(setup.system, { ...original.scenario, actions: original.outcome.applied });
  }

  /** Whether nothing more may be tried. */
  get isOver(): boolean {
    return this.hasSpent(1) || this.shouldStop();
  }

  /** Whether `share` of the budget is spent. The rest is reserved for later stages. */
  hasSpent(share: number): boolean {
    return this.spent >= share * this.budget.runs || this.events >= share * this.budget.events;
  }

  /**
   * Finds a run of the candidate with the same failure. Removing a part shifts all later random numbers, so nearby
   * seeds are tried after the candidate's own, until they have cost `work` runs of the original. A smaller candidate
   * thus gets more seeds. Returns null if none fails, or if `share` of the budget is spent. A system that is prepared
   * for its seed keeps that seed.
   */
  failing(candidate: Scenario, work = 0, share = 1): ScenarioRun | null {
    if (!this.isAllowed(candidate)) return null;
    const own = candidate.seed ?? 1;
    const digests = new Set<string>();
    let cost = 0;
    for (let step = -1; step < 0 || (work > 0 && !this.setup.prepareSeed); step += 1) {
      const seed = step < 0 ? own : neighbour(this.failure.seed ?? own, step);
      if (step >= 0 && seed === own) continue;
      const scenario = { ...candidate, seed };
      const key = scenarioText(scenario, this.setup.system);
      let digest = this.known.get(key);
      if (digest === undefined) {
        if (cost > work || this.isOver || this.hasSpent(share)) return null;
        const before = this.spent;
        const outcome = this.run(scenario);
        cost += step < 0 ? 0 : this.spent - before;
        if (outcome && this.shows(scenario, outcome)) return { scenario, outcome };
        digest = outcome?.result.digest ?? '';
        this.known.set(key, digest);
      }
      digests.add(digest);
      // The seed doesn't affect this scenario.
      if (step >= maxIdenticalSeeds && digests.size === 1) return null;
    }
    return null;
  }

  /** Records the random numbers of a run, so that other runs can replay them. */
  record({ scenario }: ScenarioRun): RecordedDraws {
    const draws = new RecordedDraws(scenario.seed ?? 1);
    this.run(scenario, draws);
    return draws;
  }

  /** Whether a candidate has the same failure when the recorded random numbers are replayed. */
  repeating(candidate: Scenario, before: RecordedDraws, share: number): (ScenarioRun & { readonly draws: RecordedDraws }) | null {
    if (!this.isAllowed(candidate) || this.isOver || this.hasSpent(share)) return null;
    const draws = before.again();
    const outcome = this.run(candidate, draws);
    return outcome && this.shows(candidate, outcome) ? { scenario: candidate, outcome, draws } : null;
  }

  /** The trace of a run that replays recorded random numbers. */
  trace(scenario: Scenario, before: RecordedDraws): Trace | null {
    return this.run(scenario, before.again(), true)?.result.trace ?? null;
  }

  private isAllowed(candidate: Scenario): boolean {
    return beyondModel(this.setup.system, candidate) <= this.beyondBefore;
  }

  /** Whether a run shows the failure and is in no way larger than the original. */
  private shows(scenario: Scenario, outcome: RunOutcome): boolean {
    const { outcome: before } = this.original;
    const faults = ({ applied }: RunOutcome): number => applied.filter(isFault).length;
    const hasGrown =
      outcome.result.steps > before.result.steps || outcome.calls.length > before.calls.length || faults(outcome) > faults(before);
    return !hasGrown && isSameFailure(this.failure, scenario, outcome, this.setup.system) && this.isCause(scenario);
  }

  /** The control run: if the scenario also fails without its faults, it only shows that too little happens in it. */
  private isCause(candidate: Scenario): boolean {
    if (!this.hasControl) return true;
    const control = this.run({ ...candidate, actions: [] });
    return control !== null && !isSameFailure(this.failure, candidate, control, this.setup.system);
  }

  private run(scenario: Scenario, draws?: Draws, trace = false): RunOutcome | null {
    const { system, programs, limits } = this.setup;
    this.runs += 1;
    // A candidate with many more events is no longer a reduction of the original.
    const events = Math.min(2 * this.original.outcome.result.steps + 10_000, limits?.events ?? Number.POSITIVE_INFINITY);
    const options = {
      trace,
      logCalls: true,
      limits: { ...limits, events },
      shouldStop: this.shouldStop,
      specifications: this.specifications,
      draws,
    };
    try {
      const outcome = runWithSample(system, programs, scenario, scenario.seed ?? 1, options);
      this.events += countWork(system, outcome);
      this.spent += (this.cost.weight * (this.cost.setupEvents + countWork(system, outcome))) / this.eventsBefore;
      return outcome;
    } catch (failure) {
      if (failure instanceof Cancelled) return null;
      throw failure;
    }
  }
}

/** An attempt to call a service is no event, but counts as this many, since it can wait at several nodes. */
const eventsPerRequest = 20;

function countWork({ traffic = [] }: System, { result: { steps, metrics } }: RunOutcome): number {
  const retries = Math.max(0, ...traffic.map((source) => source.retries));
  const attempts = (metrics.requests ?? []).reduce((sum, { calls, succeeded }) => sum + calls + retries * (calls - succeeded), 0);
  return steps + eventsPerRequest * attempts;
}
