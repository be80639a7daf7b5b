// Prepares the results of a scenario for `--trace` and `--export`.

import type { ScenarioResult } from '../../execution/simulator/result.ts';
import { answersOf } from '../../language/model/answers.ts';
import { toOpening } from '../../output/editor-api/stored-run.ts';
import { toLightView } from '../../output/editor-api/to-view-model.ts';
import { markOfScenario } from '../../output/report/scenario-mark.ts';
import type { RunRequest } from '../../pipeline/api.ts';
import { listPossibleParts, planOf } from '../../pipeline/plan.ts';
import { PreparedSystem } from '../../pipeline/prepared-system.ts';
import type { SimulationPool } from '../../pipeline/workers/pool.ts';
import { contentOf } from '../../stored/campaign/campaign-file.ts';
import type { TraceOrigin } from '../../stored/trace/trace-file.ts';
import type { TraceOpening } from '../../stored/trace/trace-opening.ts';
import { toolVersion } from '../api/installation.ts';
import { retracing } from './pool.ts';
import type { Terminal } from './terminal.ts';
import type { TracedResult } from './trace-target.ts';

/** @param request one that repeats the runs of the result, with a trace. */
export function toTraced(
  terminal: Terminal,
  pool: SimulationPool,
  request: RunRequest,
  result: ScenarioResult,
  source: Pick<TraceOrigin, 'file' | 'constants'>,
): TracedResult {
  const { code } = request;
  const { file, constants } = source;
  const runAlone = async (seed: number): Promise<ScenarioResult | undefined> => {
    const alone = { ...request, seed, runs: 1, variant: result.variant ?? undefined, shrink: undefined };
    return (await pool.run(alone, { signal: terminal.signal })).results.find(({ variant }) => variant === result.variant);
  };
  return {
    result,
    origin: { tool: toolVersion(), file, content: contentOf(code), constants, operations: answersOf(code) },
    again: retracing(terminal, pool, request, result.scenario),
    describe: async ({ seed, digest }) => {
      const own = result.shown?.seed === seed && result.shown.trace ? result : await runAlone(seed);
      if (own?.shown?.digest !== digest || own.stopped === 'cancelled') return null;
      return { trace: own.shown.trace, opening: describeResult(request, own) };
    },
  };
}

function describeResult(request: RunRequest, result: ScenarioResult): TraceOpening | undefined {
  const varied = result.variant === null ? request : listPossibleParts(planOf(request)).find(({ variant }) => variant === result.variant);
  const system = varied && new PreparedSystem(request, varied.constants).system;
  if (!system) return undefined;
  const mark = markOfScenario({ result, acceptedGaps: request.code.acceptedGaps });
  return toOpening({ ...toLightView(system, result, () => null, ''), mark, schedule: result.schedule });
}
