/* The numbers that every run of a scenario keeps. */

import { WeakMemo } from '../../../base/memo.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import type { Limit } from '../../../findings/explanation/run-facts.ts';
import type { Expression } from '../../../language/model/code.ts';
import { conjuncts } from '../../../language/model/conjuncts.ts';
import { type Figure, listSides } from '../../../language/model/figure.ts';
import type { Expectation, Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { metricText } from '../../../language/model/text/metric-text.ts';
import { isMeasuredApart } from './asked-metrics.ts';
import { evaluateOver, findDoubt, metricsOf, spansRuns } from './expectations.ts';
import { type RunSample, valueIn } from './metrics.ts';

export interface ScenarioFigure extends Figure {
  /** Whether a `measure` line has it. */
  readonly isMeasure: boolean;
  /** What an expectation compares it with, as if the figure stood on the left. */
  readonly bound: { readonly operator: Limit['operator']; readonly value: Expression } | undefined;
}

/** One run's value of each of `listFigures`. */
export interface RunFigures {
  /** NaN where there is none. */
  readonly values: readonly number[];
  /** Why a value is missing, where that is known. */
  readonly doubts: readonly (string | null)[];
}

const known = new WeakMemo<Scenario, readonly ScenarioFigure[]>();

/** Those of `measure` lines come first. Each text occurs once. */
export function listFigures(scenario: Scenario): readonly ScenarioFigure[] {
  return known.get(scenario, () => {
    const expected = scenario.expectations.flatMap(listExpectedFigures);
    const measured = (scenario.measures ?? []).map((figure): ScenarioFigure => {
      const text = figure.value.kind === 'metric' ? metricText(figure.value.metric) : figure.text;
      return { ...figure, text, isMeasure: true, bound: expected.find((each) => each.text === text)?.bound };
    });
    return uniqueBy([...measured, ...expected], ({ text }) => text);
  });
}

export function nameSide({ sideTexts, text }: Expectation, side: Expression, at: number): string {
  return side.kind === 'metric' ? metricText(side.metric) : (sideTexts?.[at] ?? text);
}

function listExpectedFigures(expectation: Expectation): ScenarioFigure[] {
  const { expect, span } = expectation;
  if (expect.kind !== 'metric') return [];
  return listSides(expect.condition).flatMap((value, at): ScenarioFigure | [] => {
    if (value.kind !== 'metric' && spansRuns(value)) return [];
    // The copies of a part write the same text for different nodes.
    const text = `${nameSide(expectation, value, at)}${span.copy ? ` in ${span.copy}` : ''}`;
    return { text, span, value, isMeasure: false, bound: findBound(expect.condition, value) };
  });
}

export const mirrored = { '<': '>', '<=': '>=', '>': '<', '>=': '<=', '==': '==' } as const;

function findBound(condition: Expression, side: Expression): ScenarioFigure['bound'] {
  for (const clause of conjuncts(condition)) {
    if (clause.kind !== 'binary' || !Object.hasOwn(mirrored, clause.operator)) continue;
    const [only, other] = listSides(clause);
    if (only !== side || other) continue;
    const operator = clause.operator as Limit['operator'];
    return metricsOf(clause.left).length > 0 ? { operator, value: clause.right } : { operator: mirrored[operator], value: clause.left };
  }
  return undefined;
}

/** The scenario for the extra run of each seed, or null if no `measure` needs one. Its other lines only pay for failed calls. */
export function planRunApart(scenario: Scenario): Scenario | null {
  if (!scenario.measures?.some((figure) => isMeasuredApart(scenario, figure))) return null;
  const { deployments: _, expectations, ...rest } = scenario;
  const goalsApart = expectations.filter(({ expect }) => expect.kind === 'metric');
  return { ...rest, expectations: [], goalsApart, takesAllMeasures: true, skipsProperties: true };
}

/** A sample is null if its run ended in an error. */
export function takeFigures(system: System, scenario: Scenario, own: RunSample | null, apart: RunSample | null): RunFigures {
  const taken = listFigures(scenario).map((figure) => {
    const sample = figure.isMeasure && isMeasuredApart(scenario, figure) ? apart : own;
    return sample ? takeFigure(figure, sample, system) : { value: null, problem: 'the run ended in an error' };
  });
  return { values: taken.map(({ value }) => value ?? Number.NaN), doubts: taken.map(({ problem }) => problem) };
}

/** A lower bound is no value, because a mean of it would look exact. */
function takeFigure({ value: code }: Figure, sample: RunSample, system: System): { value: number | null; problem: string | null } {
  const doubt = metricsOf(code)
    .map((metric) => findDoubt(metric, sample))
    .find(Boolean);
  if (doubt) return { value: null, problem: doubt };
  const { value, problem } = evaluateOver(code, (metric) => valueIn(metric, sample), system);
  return { value: typeof value === 'number' ? value : null, problem };
}
