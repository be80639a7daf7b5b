/* Goals never change a run. Probes and monitors would, so the goals about services and networks get a second run of the same seed. */

import { WeakMemo } from '../../base/memo.ts';
import { isNetworkMetric } from '../../language/model/metric.ts';
import type { Expectation, Scenario } from '../../language/model/scenario.ts';
import type { RunOptions, RunOutcome } from './run-outcome.ts';
import { metricsOf } from './verdicts/expectations.ts';

/** The first is the scenario without those goals. The second has all metrics, but checks no history. */
type Parts = readonly [own: Scenario, ofGoals: Scenario];

const known = new WeakMemo<Scenario, Parts | null>();

/** The first run gives the digest. The second is the one to show if only a goal is missed, or if the scenario has no other line. */
export function runWithGoals(
  scenario: Scenario,
  options: RunOptions,
  run: (part: Scenario, options: RunOptions) => RunOutcome,
): RunOutcome {
  const parts = known.get(scenario, () => split(scenario));
  if (parts === null) return run(scenario, options);
  const [own, ofGoals] = parts;
  const first = run(own, options);
  const isSound = first.result.error === null && first.result.violations.length === 0;
  const mayBeShown = isSound && !own.expectations.some((line) => isMissed(readLine(line, own, first)));
  const second = run(ofGoals, { ...options, coverage: null, trace: options.trace === true && mayBeShown, endsWhenLost: false });
  const judged = scenario.expectations.map((line) => (isApart(line) ? readLine(line, ofGoals, second) : readLine(line, own, first)));
  const missed = scenario.expectations.filter((_, at) => isMissed(judged[at] as JudgedLine));
  const tellsMore = missed.length > 0 ? missed.every(isApart) : own.expectations.length === 0 && second.result.error === null;
  const { result, observations } = isSound && tellsMore ? second : first;
  return {
    ...first,
    result: {
      ...first.result,
      expectations: judged.map((each) => each.result),
      metrics: { ...first.result.metrics, ...(result.metrics.requests && { requests: result.metrics.requests }) },
      trace: result.trace,
      ...(result.course && { course: result.course }),
    },
    sample: { ...first.sample, estimates: new Map([...(second.sample.estimates ?? []), ...(first.sample.estimates ?? [])]) },
    undecided: judged.map(({ isUndecided }) => isUndecided),
    ...(observations && { observations: { ...observations, conflicts: judged.map(({ conflict }) => conflict) } }),
  };
}

function isApart({ isGoal, expect }: Expectation): boolean {
  return (
    isGoal === true && expect.kind === 'metric' && metricsOf(expect.condition).some((each) => 'service' in each || isNetworkMetric(each))
  );
}

function split(scenario: Scenario): Parts | null {
  const { expectations } = scenario;
  const goalsApart = expectations.filter(isApart);
  if (goalsApart.length === 0) return null;
  return [
    { ...scenario, expectations: expectations.filter((line) => !isApart(line)), goalsApart },
    { ...scenario, expectations: expectations.filter(({ expect }) => expect.kind === 'metric'), goalsApart: [] },
  ];
}

interface JudgedLine {
  readonly result: RunOutcome['result']['expectations'][number];
  readonly isUndecided: boolean;
  readonly conflict: NonNullable<RunOutcome['observations']>['conflicts'][number];
}

function isMissed({ result, isUndecided }: JudgedLine): boolean {
  return result.held === false && !isUndecided;
}

function readLine(line: Expectation, { expectations }: Scenario, { result, undecided, observations }: RunOutcome): JudgedLine {
  const at = expectations.indexOf(line);
  const own = result.expectations[at] as JudgedLine['result'];
  const isOpen = (isApart(line) && result.error !== null) || (line.isCalculated === true && own.measured === null);
  return { result: own, isUndecided: undecided[at] === true || isOpen, conflict: observations?.conflicts[at] };
}
