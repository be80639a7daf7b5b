import { counted } from '../../base/units.ts';
import type { RunRequest } from '../../pipeline/api.ts';
import { ChangeTrials, type Plan, type SimulatedStep, type TrialResult, type TrialRun } from '../../pipeline/simulate-change.ts';
import type { SimulationPool } from '../../pipeline/workers/pool.ts';
import type { Terminal } from './terminal.ts';

/** Starts the runs of all steps of a change at once, and yields each step as soon as it and all earlier ones are complete. */
export async function* simulateSteps(
  terminal: Terminal,
  pool: SimulationPool,
  request: RunRequest,
  change: string,
  plan: Plan,
): AsyncGenerator<SimulatedStep, void> {
  const trials = new ChangeTrials(plan);
  const byStep = plan.steps.map((_, step) => trials.listRuns(step, request.runs ?? 1));
  const runs = [...new Set(byStep.flat())];
  const results = new Map<TrialRun, TrialResult | string>();
  let wake = (): void => {};
  const showProgress = (): void =>
    terminal.progress.update(`${request.code.name}.${change}: ${results.size} of ${counted(runs.length, 'run')}`);
  const onTrial = (index: number, result: TrialResult | string): void => {
    results.set(runs[index]!, result);
    showProgress();
    wake();
  };
  const choices = runs.map((run) => ({ ...run, change }));
  const all = pool.tryChange(request, choices, onTrial, terminal.signal);
  for (const [step, own] of byStep.entries()) {
    while (!own.every((run) => results.has(run))) {
      showProgress();
      await Promise.race([all, new Promise<void>((resolve) => (wake = resolve))]);
    }
    yield trials.conclude(
      step,
      own.map((run) => results.get(run)!),
    );
  }
}
