import type { Expression } from '../../../language/model/code.ts';
import type { Metric } from '../../../language/model/metric.ts';
import type { Scenario } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import type { Value } from '../../../language/model/values.ts';
import {
  anyNumber,
  anyTruth,
  arithmetic,
  between,
  compared,
  connected,
  either,
  hull,
  monotone,
  type NumberRange,
  negated,
  opposite,
  type TruthRange,
  truth,
  type ValueRange,
} from './range.ts';

export function keyOf(metric: Metric): string {
  return JSON.stringify(metric);
}

/** The possible values of each constant. A varied constant has all the values of its `vary`. */
export function constantsOf(scenario: Scenario, system: System): ReadonlyMap<string, readonly Value[]> {
  const values = new Map<string, readonly Value[]>(system.constants.map(({ name, value }) => [name, [value]]));
  const { vary } = scenario;
  if (vary.length === 0) return values;
  // Other constants may depend on the varied one, which isn't tracked, so their values are unknown.
  for (const { name } of system.constants) values.set(name, []);
  for (const line of vary) values.set(line.name, line.values);
  return values;
}

/** The truth values that a condition can take while its metrics stay within these ranges. Other metrics can have any value. */
export function truthWithin(
  condition: Expression,
  ranges: ReadonlyMap<Metric, NumberRange>,
  scenario: Scenario,
  system: System,
): TruthRange {
  const value = evaluated(condition, new Map([...ranges].map(([metric, range]) => [keyOf(metric), range])), constantsOf(scenario, system));
  return value.kind === 'truth' ? value : anyTruth;
}

export function evaluated(
  expression: Expression,
  metrics: ReadonlyMap<string, NumberRange>,
  constants: ReadonlyMap<string, readonly Value[]>,
): ValueRange {
  const of = (inner: Expression): ValueRange => evaluated(inner, metrics, constants);
  const unknown = expression.type.kind === 'Bool' ? anyTruth : anyNumber;
  switch (expression.kind) {
    case 'literal':
      return known([expression.value]) ?? unknown;
    case 'constant':
      return known(constants.get(expression.name) ?? []) ?? unknown;
    case 'convert':
      return of(expression.value);
    case 'metric':
      return metrics.get(keyOf(expression.metric)) ?? unknown;
    case 'unary': {
      const operand = of(expression.operand);
      return operand.kind === 'truth' ? opposite(operand) : negated(operand);
    }
    case 'binary': {
      const left = of(expression.left);
      const right = of(expression.right);
      if (left.kind === 'truth' && right.kind === 'truth') return connected(expression.operator, left, right);
      if (left.kind === 'truth' || right.kind === 'truth') return unknown;
      return expression.type.kind === 'Bool' ? compared(expression.operator, left, right) : arithmetic(expression.operator, left, right);
    }
    case 'conditional':
      return chosen(of(expression.condition), of(expression.then), of(expression.otherwise)) ?? unknown;
    case 'intrinsic':
      return applied(expression.name, expression.arguments.map(of)) ?? unknown;
    default:
      return unknown;
  }
}

function known(values: readonly Value[]): ValueRange | null {
  const ranges = values.map((value) => (typeof value === 'number' ? between(value, value) : null));
  const numbers = ranges.filter((range) => range !== null);
  if (numbers.length > 0 && numbers.length === values.length) return numbers.reduce(hull);
  const truths = values.filter((value) => typeof value === 'boolean');
  return truths.length > 0 && truths.length === values.length ? truth(truths.includes(true), truths.includes(false)) : null;
}

function chosen(condition: ValueRange, then: ValueRange, otherwise: ValueRange): ValueRange | null {
  if (condition.kind !== 'truth') return null;
  const { unmeasured } = condition;
  const taken = condition.yes ? then : otherwise;
  if (then.kind === 'truth' && otherwise.kind === 'truth') {
    const both = condition.yes && condition.no ? either(then, otherwise) : taken;
    return { ...both, unmeasured: both.unmeasured || unmeasured };
  }
  if (then.kind !== 'number' || otherwise.kind !== 'number') return null;
  const both = condition.yes && condition.no ? hull(then, otherwise) : taken;
  return { ...both, unmeasured: both.unmeasured || unmeasured };
}

function applied(name: string, values: readonly ValueRange[]): NumberRange | null {
  const numbers = values.filter((value) => value.kind === 'number');
  const [first] = numbers;
  if (first === undefined || numbers.length < values.length) return null;
  const unmeasured = numbers.some((range) => range.unmeasured);
  switch (name) {
    case 'min':
      return between(Math.min(...numbers.map(({ low }) => low)), Math.min(...numbers.map(({ high }) => high)), unmeasured);
    case 'max':
      return between(Math.max(...numbers.map(({ low }) => low)), Math.max(...numbers.map(({ high }) => high)), unmeasured);
    case 'abs':
      if (first.low >= 0) return first;
      return first.high <= 0 ? negated(first) : between(0, Math.max(-first.low, first.high), unmeasured);
    case 'floor':
      return monotone(first, Math.floor);
    case 'ceil':
      return monotone(first, Math.ceil);
    case 'round':
      return monotone(first, Math.round);
    case 'sqrt':
      return first.low >= 0 ? monotone(first, Math.sqrt) : null;
    default:
      return null;
  }
}
