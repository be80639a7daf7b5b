import { getOrInsert } from '../../../../base/get-or-insert.ts';
import { called } from './functions.ts';
import { type Expression, type ForExpression, pathOf, splatItem } from './syntax.ts';
import { unified } from './types.ts';
import {
  areEqual,
  asBool,
  asNumber,
  asText,
  EvaluationFailure,
  entriesOf,
  isList,
  isMap,
  itemsOf,
  LazyObject,
  Unknown,
  unknownFrom,
  unknownIn,
  unsupported,
  type Value,
} from './values.ts';

/** Gives each name its value. */
export type Scope = (name: string) => Value;

export function withNames(outer: Scope, names: Readonly<Record<string, Value>>): Scope {
  return (name) => (Object.hasOwn(names, name) ? (names[name] as Value) : outer(name));
}

/** `depth` counts expressions and the references between them, and `size` the items and characters of one value. */
export const evaluationLimits = { depth: 400, size: 200_000, steps: 5_000_000 } as const;

const tooMuch = new Unknown('an expression that is too large or too deeply nested for dsys');
const failed = new Unknown('an expression that Terraform would reject');

const arithmetic: Readonly<Record<string, (a: number, b: number) => number | boolean>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
};

/** Evaluates the expressions of one root module, within one budget. */
export class Evaluator {
  private depth = 0;
  private steps = 0;
  private readonly sizes = new WeakMap<object, number>();

  /** Never throws. */
  valueOf(expression: Expression, scope: Scope): Value {
    return this.attempt(expression, scope, failed) as Value;
  }

  /** Counts work that is done on the evaluator's behalf. False if the budget is used up. */
  spend(steps: number): boolean {
    this.steps += steps;
    return this.steps <= evaluationLimits.steps;
  }

  private attempt(expression: Expression, scope: Scope, otherwise?: Value): Value | undefined {
    try {
      return this.evaluate(expression, scope);
    } catch (error) {
      if (error instanceof EvaluationFailure) return otherwise;
      throw error;
    }
  }

  private evaluate(expression: Expression, scope: Scope): Value {
    if (expression.kind === 'literal') return expression.value;
    if (!this.spend(1) || this.depth >= evaluationLimits.depth) return tooMuch;
    this.depth++;
    try {
      const value = this.compute(expression, scope);
      return this.sizeOf(value) > evaluationLimits.size ? tooMuch : value;
    } finally {
      this.depth--;
    }
  }

  /** Shared parts count each time, which also bounds the time to walk a value. Each level adds 5%, which limits the depth. */
  private sizeOf(value: Value): number {
    if (typeof value === 'string') return 1 + value.length;
    const items = isMap(value) ? value : itemsOf(value);
    if (!items) return 1;
    const known = this.sizes.get(items);
    if (known !== undefined) return known;
    const size = 1.05 * [...items.values()].reduce((sum: number, item) => sum + this.sizeOf(item), 2);
    this.sizes.set(items, size);
    return size;
  }

  private compute(expression: Exclude<Expression, { kind: 'literal' }>, scope: Scope): Value {
    const inner = (each: Expression): Value => this.evaluate(each, scope);
    switch (expression.kind) {
      case 'name':
        return scope(expression.name);
      case 'tuple':
        return expression.items.map(inner);
      case 'object':
        return objectOf(expression.entries.map(([key, value]) => [inner(key), inner(value)]));
      case 'template': {
        const parts = expression.parts.map(inner);
        if (this.sizeOf(parts) > evaluationLimits.size) return tooMuch;
        return parts.some((part) => asText(part) === undefined) ? unknownFrom(parts) : parts.map(asText).join('');
      }
      case 'index':
        return indexed(inner(expression.of), inner(expression.key));
      case 'splat': {
        const of = inner(expression.of);
        if (of instanceof Unknown) return unknownFrom(of);
        const items = of === null ? [] : (itemsOf(of) ?? [of]);
        return this.spend(items.length)
          ? items.map((item) => this.evaluate(expression.each, withNames(scope, { [splatItem]: item })))
          : tooMuch;
      }
      case 'operation':
        return this.operation(expression.operator, expression.operands, scope);
      case 'conditional':
        return this.conditional(inner(expression.condition), expression.ifTrue, expression.ifFalse, scope);
      case 'for':
        return this.repetition(expression, scope);
      case 'call':
        return this.call(expression.name, expression.args, expression.expandsLast, scope);
      case 'unsupported':
        return unsupported;
    }
  }

  private operation(operator: string, operands: readonly Expression[], scope: Scope): Value {
    const isLogical = operator === '&&' || operator === '||';
    // Whether a failing operand fails `&&` and `||` depends on Terraform's version.
    const values = operands.map((each) => (isLogical ? this.valueOf(each, scope) : this.evaluate(each, scope)));
    const [a = null, b] = values;
    if (isLogical) {
      const decisive = operator === '||';
      const truths = values.map(asBool);
      if (truths.includes(decisive)) return decisive;
      return truths.includes(undefined) ? unknownFrom(a, b) : !decisive;
    }
    if (operator === '!') return asBool(a) === undefined ? unknownFrom(a) : !asBool(a);
    if (b !== undefined && (operator === '==' || operator === '!=')) {
      const isEqual = this.spend(this.sizeOf(values) / 16) ? areEqual(a, b) : tooMuch;
      return isEqual instanceof Unknown ? isEqual : isEqual === (operator === '==');
    }
    const [left, right] = b === undefined ? [0, asNumber(a)] : [asNumber(a), asNumber(b)];
    const result = left === undefined || right === undefined ? undefined : arithmetic[operator]?.(left, right);
    // Only multiples of a power of two are exact, as all of Terraform's results are.
    const isExact = typeof result === 'boolean' || (result !== undefined && Number.isSafeInteger(result * 1024));
    return isExact ? (result as Value) : unknownFrom(a, b);
  }

  private conditional(condition: Value, ifTrue: Expression, ifFalse: Expression, scope: Scope): Value {
    const truth = asBool(condition);
    if (truth === undefined) return unknownFrom(condition);
    const value = this.evaluate(truth ? ifTrue : ifFalse, scope);
    if (typeof value !== 'number' && typeof value !== 'boolean') return value;
    // Both results have the same type.
    return unified([value, this.valueOf(truth ? ifFalse : ifTrue, scope)])[0] as Value;
  }

  private repetition({ of, keyName, valueName, key, value, condition, isGrouped }: ForExpression, outer: Scope): Value {
    const collection = this.evaluate(of, outer);
    const entries = entriesOf(collection);
    if (!entries) return unknownFrom(collection);
    if (!this.spend(entries.length)) return tooMuch;
    const results: (readonly [Value, Value])[] = [];
    for (const [index, item] of entries) {
      const scope = withNames(outer, { [keyName ?? valueName]: index, [valueName]: item });
      const isKept = condition ? this.evaluate(condition, scope) : true;
      if (asBool(isKept) === undefined) return unknownFrom(isKept);
      if (asBool(isKept)) results.push([key ? this.evaluate(key, scope) : null, this.evaluate(value, scope)]);
    }
    if (!key) return results.map(([, result]) => result);
    const groups = new Map<Value, Value[]>();
    for (const [name, result] of results) getOrInsert(groups, asText(name) ?? name, () => []).push(result);
    if (isGrouped) return objectOf([...groups]);
    return groups.size < results.length ? unknownFrom([...groups.keys()]) : objectOf(results);
  }

  private call(name: string, args: readonly Expression[], expandsLast: boolean, scope: Scope): Value {
    if (name === 'try' || name === 'can') {
      const value = this.firstSuccess(args, scope);
      if (name === 'can') return value instanceof Unknown ? unknownFrom(value) : value !== undefined;
      if (value === undefined) throw new EvaluationFailure();
      return value;
    }
    const values = args.map((each) => this.evaluate(each, scope));
    const expanded = expandsLast ? itemsOf(values.at(-1)) : [];
    if (!expanded) return unknownFrom(values);
    const size = this.sizeOf(values);
    if (size > evaluationLimits.size || !this.spend(size / 16)) return tooMuch;
    return called(name, expandsLast ? [...values.slice(0, -1), ...expanded] : values);
  }

  /** An unknown part of a computed value may yet turn out to fail, and with it the whole argument. */
  private firstSuccess(args: readonly Expression[], scope: Scope): Value | undefined {
    for (const each of args) {
      const value = this.attempt(each, scope);
      if (value === undefined) continue;
      return value instanceof Unknown || pathOf(each) || !unknownIn(value) ? value : unknownFrom(value);
    }
    return undefined;
  }
}

function objectOf(entries: readonly (readonly [Value, Value])[]): Value {
  const unnamed = entries.find(([key]) => asText(key) === undefined);
  return unnamed ? unknownFrom(unnamed[0]) : new Map(entries.map(([key, value]) => [asText(key) as string, value]));
}

function indexed(of: Value, key: Value): Value {
  const name = asText(key);
  if (of instanceof Unknown || name === undefined) return unknownFrom(of instanceof Unknown ? of : key);
  if (of instanceof LazyObject) return of.attribute(name);
  const value = isMap(of) ? of.get(name) : isList(of) ? of[asNumber(key) ?? -1] : undefined;
  if (value === undefined) throw new EvaluationFailure();
  return value;
}
