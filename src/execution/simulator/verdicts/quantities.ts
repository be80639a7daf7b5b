/* The values that the verdict of an expectation shows. */

import { metrics } from '../../../language/model/builtins/metrics.ts';
import type { Expression } from '../../../language/model/code.ts';
import { findUnit, listSides } from '../../../language/model/figure.ts';
import type { Expectation } from '../../../language/model/scenario.ts';
import { metricText } from '../../../language/model/text/metric-text.ts';
import type { Quantity } from '../result.ts';
import type { SeedOutcome } from '../scenario-setup.ts';
import { isNever } from '../summary/limit.ts';
import { type Judgement, metricsOf } from './expectations.ts';
import { nameSide } from './figures.ts';

/** The first side of the comparison, or else each metric. */
export function listQuantities(
  line: Expectation,
  condition: Expression,
  { measured, side }: Pick<Judgement, 'measured' | 'side'>,
): Quantity[] {
  const toQuantity = (text: string, value: number | null, unit: Quantity['unit'], never: boolean): Quantity => ({
    text,
    value: Number.isFinite(value) ? value : null,
    unit,
    ...(never && { isNever: true }),
  });
  if (side) return [toQuantity(nameSide(line, listSides(condition)[0]!, 0), side.value, side.unit, side.value === Infinity)];
  return measured.map(({ metric, value }) => toQuantity(metricText(metric), value, metrics[metric.kind].unit, isNever(metric, value)));
}

/** A seed keeps one value for the expectation at `index`. Without figures, it is that of the first metric. */
export function listWorstQuantities(line: Expectation, condition: Expression, { result, figures }: SeedOutcome, index: number): Quantity[] {
  const value = result.expectations[index]!.measured;
  const [side] = listSides(condition);
  if (figures && side && side.kind !== 'metric')
    return listQuantities(line, condition, { measured: [], side: { value, unit: findUnit(side) } });
  const measured = metricsOf(condition).map((metric) => ({ metric, value }));
  return listQuantities(line, condition, { measured: measured.slice(0, 1) });
}
