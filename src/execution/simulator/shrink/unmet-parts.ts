import type { Expression } from '../../../language/model/code.ts';
import { systemEnvironment } from '../../../language/model/environment.ts';
import { EvaluationError, evaluate } from '../../../language/model/evaluate/evaluate.ts';
import type { System } from '../../../language/model/system.ts';
import type { Value } from '../../../language/model/values.ts';
import type { Period } from '../summary/summary.ts';
import { growsWorse, judge, metricsOf } from '../verdicts/expectations.ts';
import { estimateKey, isFailoverMetric, type RunSample } from '../verdicts/metrics.ts';

/** A comparison that makes a condition on metrics false. */
export interface UnmetPart {
  readonly part: Expression;
  /** For `in` and `==`, whether the left side is too low (-1) or too high (1). Otherwise 0. */
  readonly side: number;
  /** Whether a run could fail like this merely because less happens in it. */
  readonly lacksProgress: boolean;
}

/** The longest outage behind each `downtime` in a comparison. Undefined for one that measured no outage. */
export function outagesIn({ part }: UnmetPart, { estimates }: RunSample): (Period | undefined)[] {
  return metricsOf(part).flatMap((metric) => {
    if (!isFailoverMetric(metric) || metric.kind !== 'downtime') return [];
    const estimate = estimates?.get(estimateKey(metric));
    return [estimate?.value ? estimate.outage : undefined];
  });
}

/** How a run fails a condition on metrics. */
export function unmetParts(condition: Expression, run: RunSample, system: System): UnmetPart[] {
  const values = new Map(judge(condition, [run], system).measured.map(({ metric, value }) => [metric, value ?? undefined]));
  const base = systemEnvironment(system);
  const computed = (part: Expression): Value => {
    try {
      return evaluate(part, { ...base, metric: (metric) => values.get(metric), toleratesGaps: true });
    } catch (error) {
      if (error instanceof EvaluationError) return null;
      throw error;
    }
  };
  const unmet = (part: Expression, wanted: boolean): UnmetPart[] => {
    if (computed(part) === wanted) return [];
    if (part.kind === 'unary') return unmet(part.operand, !wanted);
    const plain = { part, side: 0, lacksProgress: growsWorse(part) !== wanted };
    if (part.kind !== 'binary') return [plain];
    const { operator, left, right } = part;
    if (['and', 'or', 'implies'].includes(operator)) return [...unmet(left, wanted !== (operator === 'implies')), ...unmet(right, wanted)];
    if (!['in', '==', '!='].includes(operator)) return [plain];
    const [value, allowed] = [computed(left), computed(right)];
    const low = typeof allowed === 'object' && allowed?.kind === 'range' ? allowed.min : allowed;
    if (typeof value !== 'number' || typeof low !== 'number') return [plain];
    const overshoots = value > low && metricsOf(right).length === 0;
    if (operator !== 'in') return [{ part, side: Math.sign(value - low), lacksProgress: !overshoots && !growsWorse(part) }];
    return [wanted ? { part, side: Math.sign(value - low), lacksProgress: value < low } : plain];
  };
  return unmet(condition, true);
}
