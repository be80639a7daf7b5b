import { formatQuantity, type Unit } from '../../../base/units.ts';
import { phraseOutage } from '../../../findings/words/run-outage.ts';
import { metrics, operationMetrics } from '../../../language/model/builtins/metrics.ts';
import { callersOf } from '../../../language/model/callers.ts';
import type { Expression } from '../../../language/model/code.ts';
import { systemEnvironment } from '../../../language/model/environment.ts';
import { EvaluationError, evaluate } from '../../../language/model/evaluate/evaluate.ts';
import { findUnit, listSides } from '../../../language/model/figure.ts';
import type { Metric } from '../../../language/model/metric.ts';
import { isNetworkMetric, isSpreadMetric, isTurnMetric } from '../../../language/model/metric.ts';
import type { System } from '../../../language/model/system.ts';
import { metricText } from '../../../language/model/text/metric-text.ts';
import type { Value } from '../../../language/model/values.ts';
import { walkExpression } from '../../../language/model/walk.ts';
import { doubtBundles } from './bundles.ts';
import { type Declared, estimateIn, overRuns, type RunSample, sampleKey, spreadsOverRuns, valueIn } from './metrics.ts';

/** A metric as it was measured; null where there was nothing to measure. */
export interface Measured {
  readonly metric: Metric;
  readonly value: number | null;
  /** Why the value is unknown or only a lower bound. */
  readonly doubt?: string | null;
  readonly cause?: string | undefined;
  readonly declared?: Declared | undefined;
  readonly isUnfinished?: boolean | undefined;
}

export interface Judgement {
  readonly held: boolean;
  /** Every metric of the condition, in the order of its text. */
  readonly measured: readonly Measured[];
  /** Why the condition couldn't be evaluated although all metrics were measured, such as a division by zero. */
  readonly problem: string | null;
  /** Whether the condition needed a value that couldn't be measured. */
  readonly isMissing: boolean;
  /** Set if the condition holds only because calls are missing from its metrics. It says why they are missing, or how bundles distort them. */
  readonly gap?: string;
  /** The first side of its comparison, unless that is a single metric. */
  readonly side?: { readonly value: number | null; readonly unit: Unit };
}

/**
 * Evaluates a condition over metrics. `samples` is one run, or all runs for a condition about their distribution
 * (`time_to`). A condition that needs a value which couldn't be measured or computed does not hold.
 */
export function judge(condition: Expression, samples: readonly RunSample[], system: System): Judgement {
  const valuesOf = (metric: Metric): Float64Array =>
    Float64Array.from(samples.map((run) => valueIn(metric, run)).filter((value) => value !== null));
  return judgeValues(condition, metricsOf(condition).map(valuesOf), system);
}

/**
 * Like `judge` for one run, but it also says whether the run decides the condition. It doesn't if the condition needs an
 * unknown value, if its result would change once an unfinished outage has lasted long enough, or if it holds only because
 * calls are missing from its metrics.
 */
export function judgeRun(condition: Expression, run: RunSample, system: System): Judgement & { readonly decided: boolean } {
  const judgement = judge(condition, [run], system);
  const measured = judgement.measured.map((each) => {
    const { doubt = null, cause, aside, outage, declared, isUnfinished } = estimateIn(each.metric, run) ?? {};
    const reason = outage?.facts.length ? phraseOutage(outage) : (cause ?? firstRepeated(each, run));
    return { ...each, doubt, cause: [reason, aside].filter(Boolean).join(', ') || undefined, declared, isUnfinished };
  });
  const distorted = measured.map(({ metric }) => doubtBundles(metric, run)).find(Boolean);
  if (distorted)
    return { ...judgement, measured, gap: `${describe({ ...judgement, measured })}, but ${distorted}`, decided: !judgement.held };
  const gaps = measured.map(({ metric }) => gapIn(metric, run));
  const gap = judgement.held && !spansRuns(condition) && gaps.find(Boolean)?.text;
  if (gap) {
    const worst = measured.map(({ value }, at) => Float64Array.from(value === null ? [] : [gaps[at]?.worst ?? value]));
    if (!judgeValues(condition, worst, system).held) return { ...judgement, measured, gap, decided: false };
  }
  if (measured.every(({ doubt }) => doubt === null)) return { ...judgement, measured, decided: true };
  const longest = measured.map(({ metric, value, doubt }) =>
    Float64Array.from(value === null ? [] : [doubt === null ? value : worstOf(metric)]),
  );
  const isUnknown = judgement.isMissing && measured.some(({ value, doubt }) => value === null && doubt !== null);
  const decided = !spansRuns(condition) && !isUnknown && judgeValues(condition, longest, system).held === judgement.held;
  return { ...judgement, measured: decided ? measured : measured.map(focusOnDoubt), decided };
}

/** The cause of an outage would hide why the run can't judge it, unless that is because it hasn't ended. */
function focusOnDoubt(measured: Measured): Measured {
  const { metric, value, doubt } = measured;
  return doubt && !measured.isUnfinished ? { metric, value, doubt } : measured;
}

/** An example for `repeated_results`. */
function firstRepeated({ metric, value }: Measured, run: RunSample): string | undefined {
  if (metric.kind !== 'repeated_results' || !value) return undefined;
  const seen = new Set<string>();
  const results = run.operations.get(sampleKey(metric.deployment, metric.operation))?.results?.() ?? [];
  return `(the first is ${results.find((each) => seen.size === seen.add(each).size)?.slice(0, 80)})`;
}

/** Why calls are missing from a metric, and the value that it would have if none of them were ever answered. */
function gapIn(metric: Metric, run: RunSample): { readonly text: string; readonly worst: number } | undefined {
  if ('service' in metric || isTurnMetric(metric) || (metric.kind !== 'success' && metric.kind !== 'latency')) return undefined;
  const {
    calls = 0,
    succeeded = 0,
    pending,
    awaitsTimeout,
    isStuck,
  } = run.operations.get(sampleKey(metric.deployment, metric.operation, metric.callers)) ?? {};
  if (isStuck) return { text: `${stuckText(metric.operation)}; ${stuckAdvice}`, worst: metric.kind === 'success' ? 0 : aeon };
  if (!pending || metric.kind === 'latency') return undefined;
  const cause = awaitsTimeout
    ? "the run ended during an outage, whose calls don't count until they time out"
    : 'the run ended while calls had waited longer than any answered one';
  return { text: `${cause}; raise \`duration\``, worst: succeeded / (calls + pending) };
}

export function stuckText(operation: string): string {
  return `a client stopped calling ${operation}, because its last call was never answered`;
}

export const stuckAdvice: string = 'give the call a `timeout` that expires during the run';

/** About 50 days in ns: longer than any run, and still exact in arithmetic. */
const aeon = 2 ** 52;

/** The far end of what a metric with a doubt may be. */
function worstOf(metric: Metric): number {
  return metric.kind === 'connected_share' || isTurnMetric(metric) ? 0 : aeon;
}

/** Like `judge`, given each metric's values in all runs, in the order in which the condition names the metrics. */
export function judgeValues(condition: Expression, valuesOf: readonly Float64Array[], system: System): Judgement {
  const measured = metricsOf(condition).map((metric, at) => ({ metric, value: overRuns(metric, valuesOf[at] as Float64Array) }));
  const values = new Map(measured.map(({ metric, value }) => [metric, value]));
  const readMetric = (metric: Metric): number | null => values.get(metric) ?? null;
  const { value, problem, isMissing } = evaluateOver(condition, readMetric, system);
  const [side] = listSides(condition);
  if (!side || side.kind === 'metric') return { held: value === true, measured, problem, isMissing };
  const computed = evaluateOver(side, readMetric, system).value;
  const unit = isShareOfMetrics(condition) ? 'ratio' : findUnit(side);
  return { held: value === true, measured, problem, isMissing, side: { value: typeof computed === 'number' ? computed : null, unit } };
}

/** The value of code with metrics. It is undefined if one that it needs has none, or after a problem. */
export function evaluateOver(
  code: Expression,
  readMetric: (metric: Metric) => number | null,
  system: System,
): Pick<Judgement, 'problem' | 'isMissing'> & { readonly value: Value | undefined } {
  const metric = (asked: Metric): Value | undefined => {
    const value = readMetric(asked);
    return asked.kind === 'stays_connected' && value !== null ? value === 1 : (value ?? undefined);
  };
  try {
    return { value: evaluate(code, { ...systemEnvironment(system), metric, toleratesGaps: true }), problem: null, isMissing: false };
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error;
    const isMissing = error.kind === 'missing';
    return { value: undefined, problem: isMissing ? null : error.message, isMissing };
  }
}

/** A real number that is compared with a literal between 0 and 1 is taken to be a share. */
function isShareOfMetrics(condition: Expression): boolean {
  if (condition.kind !== 'binary' || condition.left.type.kind !== 'Real' || metricsOf(condition.left).length < 2) return false;
  const limit = condition.right.kind === 'literal' ? Number(condition.right.value) : 0;
  return limit > 0 && limit < 1;
}

/** Why a run's value of a metric is unknown, or only a bound. */
export function findDoubt(metric: Metric, run: RunSample): string | undefined {
  return estimateIn(metric, run)?.doubt ?? (doubtBundles(metric, run) || gapIn(metric, run)?.text);
}

/** The metrics of a condition, in the order of its text. */
export function metricsOf(condition: Expression): Metric[] {
  const found: Metric[] = [];
  walkExpression(condition, (expression) => {
    if (expression.kind === 'metric') found.push(expression.metric);
  });
  return found;
}

/** Whether the condition is about a distribution over runs. If so, it is judged once for all of them. */
export function spansRuns(condition: Expression): boolean {
  return metricsOf(condition).some(spreadsOverRuns);
}

/** Whether larger values of the first metric make the condition fail: `latency <= 5ms`, not `count >= 10`. */
export function growsWorse(condition: Expression): boolean {
  if (condition.kind !== 'binary') return condition.kind !== 'metric';
  const { operator, left, right } = condition;
  if (operator === 'and' || operator === 'or') return growsWorse(left);
  if (operator === '==' && right.kind === 'literal' && right.value === 0) return true;
  const upper = operator === '<' || operator === '<=' || operator === 'in';
  return metricsOf(left).length > 0 ? upper : !upper;
}

/** Whether the condition has a rate, an average or a percentile of calls, which means something else in a run with fewer calls. */
export function isAboutAllCalls(condition: Expression): boolean {
  return metricsOf(condition).some((metric) => {
    // The single calls that replace a workload don't belong to it.
    if (isSpreadMetric(metric) || callersOf(metric)?.workload !== undefined) return true;
    if (metric.kind === 'latency') return metric.statistic !== 'max';
    return metric.kind !== 'repeated_results' && Object.hasOwn(operationMetrics, metric.kind);
  });
}

/** The measured values as text: `p99(latency(Submit)) = 312ms, messages = 40`. */
export function describe({ measured, problem, gap, side }: Judgement): string {
  if (gap) return gap;
  const values = [...new Set(measured.map((each) => describeMetric(each) + declaredText(each)))].join(', ');
  if (side && Number.isFinite(side.value) && problem === null) return `${values}, which gives ${formatQuantity(side.value!, side.unit)}`;
  if (problem === null) return values || 'it measures nothing of a run';
  return `it can't be computed: ${problem}${values && `, with ${values}`}`;
}

/** `p99(latency(Submit)) = 312 ms`. */
function describeMetric({ metric, value, doubt, cause }: Measured): string {
  const bound = worstOf(metric) === 0 ? 'at most' : 'at least';
  if (cause !== undefined) {
    return `${metricText(metric)} ${doubt ? `is ${bound}` : '='} ${valueText(metric, value)} ${cause}${doubt ? `; ${doubt}` : ''}`;
  }
  if (doubt) return `${metricText(metric)} is ${value === null ? 'unknown' : `${bound} ${valueText(metric, value)}`}: ${doubt}`;
  return `${metricText(metric)} = ${valueText(metric, value)}`;
}

function declaredText({ value, declared }: Measured): string {
  if (declared === undefined) return '';
  const part = declared.amount >= (value ?? 0) ? 'all' : formatQuantity(declared.amount, 'duration');
  return `; ${part} of it is calculated from your settings, not simulated: ${declared.reasons.join(', ')}`;
}

function valueText(metric: Metric, value: number | null): string {
  if (value === null) return spreadsOverRuns(metric) ? 'never' : 'nothing to measure';
  if (metric.kind === 'stays_connected') return `${value === 1}`;
  if (value === Number.POSITIVE_INFINITY && isNetworkMetric(metric)) return 'infinite';
  if (value === Number.POSITIVE_INFINITY && metric.kind === 'lost_data') return 'everything';
  return value === Number.POSITIVE_INFINITY ? 'never' : formatQuantity(value, metrics[metric.kind].unit);
}
