import { Cancelled } from '../execution/simulator/limits.ts';
import { runOnce } from '../execution/simulator/run-once.ts';
import { type ScenarioSetup, setUpSeed } from '../execution/simulator/scenario-setup.ts';
import type { TraceSink } from '../execution/simulator/trace/trace.ts';

/**
 * Performs a run in the calling thread, and streams its full trace to a sink. Returns the run's digest, which tracing
 * doesn't affect, or null if the run was canceled.
 */
export function streamTrace(setup: ScenarioSetup, seed: number, sink: TraceSink, shouldStop: () => boolean): string | null {
  const { system, programs, scenario, limits } = setUpSeed(setup, seed);
  try {
    return runOnce(system, programs, scenario, seed, { trace: sink, limits, shouldStop }).digest;
  } catch (failure) {
    if (failure instanceof Cancelled) return null;
    throw failure;
  }
}
