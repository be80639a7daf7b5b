/* Plays generated runs within a budget of events, which is the same on every machine. */

import { listOwnProperties } from '../../analysis/rules/gaps/own-properties.ts';
import type { ScenarioResult } from '../../execution/simulator/result.ts';
import type { Scenario } from '../../language/model/scenario.ts';
import type { System } from '../../language/model/system.ts';
import { defaultLimits, type RunReport, type RunRequest } from '../api.ts';
import { type GeneratedRun, judgedIn, seedsPerRun } from './plan.ts';

export type Play = (request: RunRequest) => Promise<RunReport>;

export interface Playable extends GeneratedRun {
  readonly expanded: Scenario;
}

export interface Played {
  readonly run: Playable;
  /** Of its first seed, and then of the others. A result that a limit has ended is left out. */
  readonly results: ScenarioResult[];
}

export interface RunBudget {
  events: number;
  /** Runs confirm nothing unless all of a fault model finish, so those that can't are given up early. Each seed can refute, however. */
  readonly needsAllSeeds: boolean;
}

/** So many steps of handlers, or of invariants, take as long as one event. A request to a service takes as long as this many events. */
const stepsPerEvent = 20;
const invariantStepsPerEvent = 50;
const eventsPerRequest = 4;

/** These runs are longer than most scenarios, so a view change has more to go through. The budget bounds them anyway. */
const handlerStepsFactor = 10;

/** Before this time (ns), the cost of a run is mostly that of its start. */
const shortestSample = 5e9;

export const generatedLimits: RunRequest['limits'] = { ...defaultLimits, handlerSteps: handlerStepsFactor * defaultLimits.handlerSteps };

function limitTo(events: number): RunRequest['limits'] {
  return { ...generatedLimits, events: Math.floor(events), runSteps: Math.floor(events * stepsPerEvent) };
}

export function countSeeds({ results }: Played): number {
  return results.reduce((sum, { seeds }) => sum + seeds.count, 0);
}

export class RunPlayer {
  isCancelled: boolean = false;
  /** The fewest events that a run has taken for each simulated ns. */
  private leastRate: number | null = null;

  constructor(
    private readonly system: System,
    private readonly common: Pick<RunRequest, 'code' | 'constants'>,
    private readonly play: Play,
  ) {}

  /** Every run gets its first seed before any gets more. It ends with the first one that `isHarmful`. */
  async playAll(runs: readonly Playable[], budget: RunBudget, isHarmful: (played: Played) => boolean): Promise<Played[]> {
    const all = runs.map((run): Played => ({ run, results: [] }));
    const givenUp = new Set<Playable['model']>();
    for (const played of [...all, ...all]) {
      const { model } = played.run;
      if (this.isCancelled || givenUp.has(model)) continue;
      const isDone = await this.playNext(played, budget);
      if (isHarmful(played)) break;
      const waiting = all.filter(({ run, results }) => run.model === model && results.length === 1);
      const needed = waiting.reduce((sum, each) => sum + this.costOfNext(each), 0);
      if (budget.needsAllSeeds && (!isDone || needed > budget.events)) givenUp.add(model);
    }
    return all;
  }

  /** Plays the first seed, or else the others. Returns whether the budget was enough. */
  private async playNext(played: Played, budget: RunBudget): Promise<boolean> {
    if (budget.events <= this.costOfNext(played)) return false;
    const { run, results } = played;
    const [first] = results;
    const seeds = first ? seedsPerRun - 1 : 1;
    const skipsProperties = first !== undefined && this.maySkipProperties(run, first);
    const limits = limitTo(budget.events / (!first && budget.needsAllSeeds ? seedsPerRun : seeds));
    const result = await this.playSeeds(run, { seed: first ? 2 : 1, runs: seeds, limits, skipsProperties });
    // One run that reaches a limit of its own must leave the rest of the budget to the others.
    budget.events -= result ? seeds * this.costOf(run, result) : budget.events;
    if (result) this.recordRate(run, result);
    if (result?.stopped !== 'no') return false;
    results.push(result);
    return true;
  }

  private recordRate(run: Playable, result: ScenarioResult): void {
    const end = result.shown?.end ?? 0;
    if (end < shortestSample) return;
    this.leastRate = Math.min(this.leastRate ?? Infinity, (this.costOf(run, result, true) - this.costOfRequests(run)) / end);
  }

  /** A low estimate for all seeds, from what has been played so far. */
  estimateCost(runs: readonly Playable[]): number {
    return seedsPerRun * runs.reduce((sum, run) => sum + (this.leastRate ?? 0) * run.duration + this.costOfRequests(run), 0);
  }

  private costOfNext({ run, results: [first] }: Played): number {
    return first ? (seedsPerRun - 1) * this.costOf(run, first, this.maySkipProperties(run, first)) : this.costOfRequests(run);
  }

  async playSeeds(
    { scenario, kind }: GeneratedRun,
    asked: Pick<RunRequest, 'seed' | 'runs' | 'limits' | 'summary' | 'skipsProperties'>,
  ): Promise<ScenarioResult | null> {
    const { results, stopped } = await this.play({
      ...this.common,
      ...asked,
      scenarios: [scenario.name],
      trace: false,
      skipsProperties: asked.skipsProperties || !judgedIn[kind].properties,
    });
    this.isCancelled ||= stopped === 'cancelled';
    return results[0] ?? null;
  }

  /** The library's invariants have been tested. Where they are most of the cost of a run with lines, they get only its first seed. */
  private maySkipProperties(run: Playable, first: ScenarioResult): boolean {
    const { system } = this;
    if (run.lines.length === 0 || system.deployments.some((each) => listOwnProperties(system, each).length > 0)) return false;
    return this.costOf(run, first) > 2 * this.costOf(run, first, true);
  }

  /** Of one seed. Goals about services take a second run. */
  private costOf(run: Playable, { shown }: ScenarioResult, skipsProperties = false): number {
    const { steps = 0, handlerSteps = 0, invariantSteps = 0 } = shown ?? {};
    const repeats = run.expanded.expectations.some(({ isCalculated }) => isCalculated) ? 2 : 1;
    const ofInvariants = skipsProperties ? 0 : invariantSteps / invariantStepsPerEvent;
    return repeats * (steps + handlerSteps / stepsPerEvent + ofInvariants) + this.costOfRequests(run);
  }

  private costOfRequests({ duration }: GeneratedRun): number {
    return (eventsPerRequest * (this.system.traffic ?? []).reduce((sum, { rate }) => sum + rate, 0) * duration) / 1e9;
  }
}
