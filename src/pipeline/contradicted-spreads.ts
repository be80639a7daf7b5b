import { estimateScenario, estimateSteps } from '../analysis/goals/spread/estimate.ts';
import { contradictionFinding } from '../analysis/goals/spread/words.ts';
import { once } from '../base/once.ts';
import { Work } from '../base/work.ts';
import type { ScenarioResult } from '../execution/simulator/result.ts';
import type { SeedRunner } from '../execution/simulator/scenario.ts';
import { metricsOf } from '../execution/simulator/verdicts/expectations.ts';
import { valueIn } from '../execution/simulator/verdicts/metrics.ts';
import { spanKey } from '../language/model/span-key.ts';

/** Adds DS5030 for each metric whose measured value is outside the margin of its estimate. */
export function withContradictedSpreads(runner: SeedRunner, result: ScenarioResult): ScenarioResult {
  if (result.stopped !== 'no' || result.isPartial || result.shown?.error || result.shown?.violations.length) return result;
  const { system, scenario } = runner.setup;
  // The outcome of a seed keeps only the first metric of each line, so the others need one more run.
  const repeat = once(() => result.shown && (runner.observed.get(result.shown.seed) ?? runner.run(result.shown.seed)));
  const warnings = estimateScenario(system, scenario, new Work(10 * estimateSteps)).flatMap((estimate) => {
    const verdict = result.verdicts.find(({ span }) => spanKey(span) === spanKey(estimate.expectation.span));
    const { expect } = estimate.expectation;
    const metrics = expect.kind === 'metric' ? metricsOf(expect.condition) : [];
    return estimate.figures.flatMap((figure) => {
      if (figure.low === 0 && figure.high === Infinity) return [];
      const quantity = verdict?.measured?.[metrics.indexOf(figure.metric)];
      const run = verdict?.measured && !quantity ? repeat() : null;
      if (!quantity && !run) return [];
      const value = (run ? valueIn(figure.metric, run.sample) : quantity?.value) ?? Infinity;
      return value < figure.low || value > figure.high ? [contradictionFinding(estimate, figure, value)] : [];
    });
  });
  return { ...result, findings: [...result.findings, ...warnings] };
}
