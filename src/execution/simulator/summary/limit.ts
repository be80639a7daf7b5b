import { formatQuantity, roundTo, type Unit } from '../../../base/units.ts';
import type { Limit } from '../../../findings/explanation/run-facts.ts';
import { metrics } from '../../../language/model/builtins/metrics.ts';
import { systemEnvironment } from '../../../language/model/environment.ts';
import { EvaluationError, evaluate } from '../../../language/model/evaluate/evaluate.ts';
import { isNetworkMetric, type Metric } from '../../../language/model/metric.ts';
import type { Expectation } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { metricsOf } from '../verdicts/expectations.ts';
import { mirrored } from '../verdicts/figures.ts';
import { spreadsOverRuns } from '../verdicts/metrics.ts';

/** The metric and the bound of an expectation that compares one metric with a constant. Null for any other expectation. */
export function limitOf(system: System, { expect }: Expectation): { readonly metric: Metric; readonly limit: Limit } | null {
  if (expect.kind !== 'metric' || expect.condition.kind !== 'binary') return null;
  const { left, right } = expect.condition;
  const [metric, ...others] = metricsOf(expect.condition);
  if (!metric || others.length > 0 || !Object.hasOwn(mirrored, expect.condition.operator)) return null;
  const operator = expect.condition.operator as Limit['operator'];
  const isLeft = metricsOf(left).length > 0;
  try {
    // The side with the metric must pass its value on unchanged, as a conversion from Int to Real does.
    const isBare = [3, 7].every(
      (value) => evaluate(isLeft ? left : right, { ...systemEnvironment(system), metric: () => value }) === value,
    );
    const value = evaluate(isLeft ? right : left, systemEnvironment(system));
    if (!isBare || typeof value !== 'number') return null;
    return { metric, limit: { value, unit: metrics[metric.kind].unit, operator: isLeft ? operator : mirrored[operator] } };
  } catch (error) {
    if (error instanceof EvaluationError) return null;
    throw error;
  }
}

/** Whether a value is the wait for something that never came. */
export function isNever(metric: Metric, value: number | null): boolean {
  if (value === null) return spreadsOverRuns(metric);
  return value === Infinity && metric.kind !== 'lost_data' && !isNetworkMetric(metric);
}

/** A measurement in two significant digits, or in more if rounding would move it onto or across its limit. */
export function roundedText(value: number, unit: Unit, limit: number | null = null): string {
  if (unit !== 'duration' && unit !== 'rate') return formatQuantity(value, unit);
  const rounded = roundTo(value, unit === 'duration' && value >= 100e9 ? 3 : 2);
  return formatQuantity(limit === null || Math.sign(rounded - limit) === Math.sign(value - limit) ? rounded : value, unit);
}
