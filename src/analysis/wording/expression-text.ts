import { WeakMemo } from '../../base/memo.ts';
import { formatNumber } from '../../base/units.ts';
import { NoValue, OutOfWork } from '../../base/work.ts';
import type { Expression } from '../../language/model/code.ts';
import { type Environment, EvaluationError, evaluate } from '../../language/model/evaluate/evaluate.ts';
import { quantityText } from '../../language/model/evaluate/text.ts';
import { metricText } from '../../language/model/text/metric-text.ts';
import type { Type } from '../../language/model/types.ts';
import type { Value } from '../../language/model/values.ts';

/** Operator precedence, lowest first. An operand with a lower precedence is printed in parentheses. */
const levels: readonly (readonly string[])[] = [
  ['implies'],
  ['or'],
  ['and'],
  ['==', '!=', '<', '<=', '>', '>=', 'in'],
  ['..'],
  ['+', '-', '|', '\\'],
  ['*', '/', 'mod', '&'],
  ['^'],
];

function level(operator: string): number {
  return levels.findIndex((group) => group.includes(operator));
}

/**
 * Prints a requirement with every name replaced by its value: `n >= 2 * crashed + 1` → `5 >= 2 * 4 + 1`. Anything other
 * than an operator is replaced as a whole.
 */
export function withNumbers(expression: Expression, environment: Environment): string {
  return print(expression, 0, (leaf) => valueText(leaf, environment));
}

/** The longest call, in characters, that is shown with its arguments. */
const maxCallLength = 40;

/** The names and calls in a requirement with their values, each once: "`byzantine` is 5". */
export function namedValues(expression: Expression, environment: Environment): string[] {
  const values = new Set<string>();
  print(expression, 0, (leaf) => {
    const [name, value] = [nameText(leaf), valueText(leaf, environment)];
    const short = name.length > maxCallLength && (leaf.kind === 'intrinsic' || leaf.kind === 'call') ? name.replace(/\(.*/s, '(…)') : name;
    if (name !== value) values.add(`\`${short}\` is ${value}`);
    return value;
  });
  return [...values];
}

/** Prints an expression in source syntax. Unsupported parts, such as collection literals, become "…". */
export function asWritten(expression: Expression): string {
  return written.get(expression, () => print(expression, 0, nameText));
}

const written = new WeakMemo<Expression, string>();

function print(expression: Expression, outer: number, leaf: (expression: Expression) => string): string {
  if (expression.kind === 'convert') return print(expression.value, outer, leaf);
  if (expression.kind === 'unary') {
    const operand = print(expression.operand, levels.length, leaf);
    return expression.operator === 'not' ? `not ${operand}` : `-${operand}`;
  }
  if (expression.kind === 'binary') {
    const own = level(expression.operator);
    const left = print(expression.left, own, leaf);
    const right = print(expression.right, own + 1, leaf);
    const text = expression.operator === '..' ? `${left}..${right}` : `${left} ${expression.operator} ${right}`;
    return own < outer ? `(${text})` : text;
  }
  return leaf(expression);
}

function valueText(expression: Expression, environment: Environment): string {
  const value = valueIfAny(expression, environment);
  return value === undefined ? nameText(expression) : formatValue(value, expression.type, environment);
}

/** Undefined if the expression has no value for this deployment, or takes too long to compute. */
export function valueIfAny(expression: Expression, environment: Environment): Value | undefined {
  try {
    return evaluate(expression, environment);
  } catch (error) {
    if (error instanceof EvaluationError || error instanceof NoValue || error instanceof OutOfWork) return undefined;
    throw error;
  }
}

function nameText(expression: Expression): string {
  switch (expression.kind) {
    case 'literal':
      return formatValue(expression.value, expression.type, {});
    case 'local':
    case 'state':
    case 'parameter':
    case 'constant':
    case 'given':
    case 'role':
    case 'quorum':
    case 'group':
    case 'zone':
      return expression.name;
    case 'own':
      return `own(${asWritten(expression.value)})`;
    case 'all-nodes':
      return 'nodes';
    case 'field':
      return `${receiverText(expression.object)}.${expression.name}`;
    case 'index':
      return `${receiverText(expression.object)}[${asWritten(expression.index)}]`;
    case 'enum':
      return `${expression.enum}.${expression.member}`;
    case 'intrinsic':
      return `${expression.name}(${expression.arguments.map(asWritten).join(', ')})`;
    case 'method': {
      const receiver = receiverText(expression.receiver);
      return expression.arguments.length === 0
        ? `${receiver}.${expression.method}`
        : `${receiver}.${expression.method}(${expression.arguments.map(asWritten).join(', ')})`;
    }
    case 'call':
      return `${expression.function}(${expression.arguments.map(asWritten).join(', ')})`;
    case 'lambda':
      return `${expression.parameters.join(', ')} => ${asWritten(expression.body)}`;
    case 'conditional':
      return `if ${asWritten(expression.condition)} then ${asWritten(expression.then)} else ${asWritten(expression.otherwise)}`;
    case 'quantifier':
      return `${expression.quantifier} ${expression.variable} in ${asWritten(expression.domain)}: ${asWritten(expression.body)}`;
    case 'metric':
      return metricText(expression.metric);
    case 'remote-state':
      return `${nameText(expression.node)}.${expression.name}`;
    case 'binary':
    case 'unary':
    case 'convert':
      return asWritten(expression);
    default:
      return '…';
  }
}

/** `.` and `[` bind more tightly than any operator. */
function receiverText(expression: Expression): string {
  return print(expression, levels.length, nameText);
}

/** Probabilities just below 1 differ in their last nines, so digits are counted from the distance to 1. */
function formatShare(value: number): string {
  const gap = 1 - value;
  return gap > 0 && gap < 0.01 ? String(Number(value.toFixed(Math.min(15, Math.ceil(-Math.log10(gap)) + 2)))) : formatNumber(value);
}

/** Formats a value in source syntax, abbreviating long collections. */
export function formatValue(value: Value, type: Type, environment: Environment): string {
  if (value === null) return 'none';
  if (typeof value === 'boolean' || typeof value === 'string') return String(value);
  if (typeof value === 'number') {
    const plain = (): string => (Number.isInteger(value) || !Number.isFinite(value) ? formatNumber(value) : formatShare(value));
    return quantityText(value, type, environment) ?? plain();
  }
  const inner: Type = 'of' in type ? type.of : { kind: 'Never' };
  switch (value.kind) {
    case 'range':
      return `${formatValue(value.min, inner, environment)}..${formatValue(value.max, inner, environment)}`;
    case 'set':
      return `{${items(value.items, inner, environment)}}`;
    case 'list':
      return `[${items(value.items, inner, environment)}]`;
    case 'enum':
      return value.member;
    case 'constant':
      return formatValue(value.value, inner, environment);
    default:
      return '…';
  }
}

function items(values: readonly Value[], type: Type, environment: Environment): string {
  const shown = values.slice(0, 8).map((value) => formatValue(value, type, environment));
  return shown.join(', ') + (values.length > 8 ? ', …' : '');
}
