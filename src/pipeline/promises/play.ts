/* Plays generated runs within a budget of events, which is the same on every machine. */

import type { ScenarioResult } from '../../execution/simulator/result.ts';
import type { Scenario } from '../../language/model/scenario.ts';
import type { System } from '../../language/model/system.ts';
import { defaultLimits, type RunReport, type RunRequest } from '../api.ts';
import { type GeneratedRun, seedsPerRun } from './plan.ts';

export type Play = (request: RunRequest) => Promise<RunReport>;

export interface Playable extends GeneratedRun {
  readonly expanded: Scenario;
}

export interface Played {
  readonly run: Playable;
  /** Of its first seed, and then of the others. A result that a limit has ended is left out. */
  readonly results: ScenarioResult[];
}

/** So many steps of handlers and invariants take as long as one event. A request to a service takes as long as this many events. */
const stepsPerEvent = 20;
const eventsPerRequest = 4;

function limitTo(events: number): RunRequest['limits'] {
  return { ...defaultLimits, events: Math.floor(events), runSteps: Math.floor(events * stepsPerEvent) };
}

export function countSeeds({ results }: Played): number {
  return results.reduce((sum, { seeds }) => sum + seeds.count, 0);
}

export class RunPlayer {
  isCancelled: boolean = false;

  constructor(
    private readonly system: System,
    private readonly common: Pick<RunRequest, 'code' | 'constants'>,
    private readonly play: Play,
  ) {}

  /** Every run gets its first seed before any gets more. It ends with the first one that `isHarmful`. */
  async playAll(runs: readonly Playable[], budget: { events: number }, isHarmful: (played: Played) => boolean): Promise<Played[]> {
    const all = runs.map((run): Played => ({ run, results: [] }));
    for (const played of [...all, ...all]) {
      const [first] = played.results;
      const seeds = first ? seedsPerRun - 1 : 1;
      const least = first ? seeds * this.costOf(played.run, first) : this.costOfRequests(played.run);
      if (budget.events <= least || this.isCancelled) continue;
      const limits = limitTo(budget.events / seeds);
      const result = await this.playSeeds(played.run, { seed: first ? 2 : 1, runs: seeds, limits });
      budget.events -= result ? seeds * this.costOf(played.run, result) : budget.events;
      if (result) played.results.push(result);
      if (isHarmful(played)) break;
    }
    return all;
  }

  /** Null if it didn't finish. */
  async playSeeds(
    { scenario, kind }: GeneratedRun,
    asked: Pick<RunRequest, 'seed' | 'runs' | 'limits' | 'summary'>,
  ): Promise<ScenarioResult | null> {
    const { results, stopped } = await this.play({
      ...this.common,
      ...asked,
      scenarios: [scenario.name],
      trace: false,
      skipsProperties: kind === 'probes',
    });
    this.isCancelled ||= stopped === 'cancelled';
    return stopped === 'no' ? (results[0] ?? null) : null;
  }

  /** Of one seed. Goals about services take a second run. */
  private costOf(run: Playable, { shown }: ScenarioResult): number {
    const repeats = run.expanded.expectations.some(({ isCalculated }) => isCalculated) ? 2 : 1;
    return (
      repeats * ((shown?.steps ?? 0) + ((shown?.handlerSteps ?? 0) + (shown?.invariantSteps ?? 0)) / stepsPerEvent) +
      this.costOfRequests(run)
    );
  }

  private costOfRequests({ duration }: GeneratedRun): number {
    return (eventsPerRequest * (this.system.traffic ?? []).reduce((sum, { rate }) => sum + rate, 0) * duration) / 1e9;
  }
}
