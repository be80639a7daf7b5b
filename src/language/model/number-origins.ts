import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { isSpan } from '../../base/source.ts';
import type { Expression, FunctionCode, ProtocolCode, Statement } from './code.ts';
import type { ScenarioCode } from './system-code.ts';
import { childrenOf, walkExpression, walkStatements } from './walk.ts';

/* Follows a number back through constants, parameters, variables and functions to the places where it is written. */

/** A literal above 1 without `%`. */
export type PlainNumber = Extract<Expression, { kind: 'literal' }>;

/** How a number is written. A `fraction` is a plain number between 0 and 1. A `number` comes with its literal, if it is above 1. */
export type Origin = 'percentage' | 'fraction' | 'number' | PlainNumber;

/** A protocol, an adversary or a system. */
export type Unit = Partial<Pick<ProtocolCode, 'functions' | 'state' | 'records'>> & {
  readonly constants?: readonly { readonly name: string; readonly value: Expression }[];
  readonly scenarios?: readonly ScenarioCode[];
};

interface Definitions {
  /** Every value that a name can get, by `keyOf`. */
  readonly values: ReadonlyMap<string, readonly Expression[]>;
  readonly keyOf: (use: Expression) => string | undefined;
}

type Binary = Extract<Expression, { kind: 'binary' }>;

const definitions = new WeakMemo<Unit, Definitions>();
const keysWithoutCode: ReadonlySet<string> = new Set(['type', 'span', 'map', 'table', 'protocols', 'adversaries', 'shape', 'shapes']);

export const holdsCode = (key: string, part: unknown): part is object =>
  typeof part === 'object' && part !== null && !keysWithoutCode.has(key) && !isSpan(part);

function collectDefinitions(unit: Unit): Definitions {
  const values = new Map<string, Expression[]>();
  const owners = new Map<Expression, string>();
  const define = (key: string, value: Expression): number => getOrInsert(values, key, () => []).push(value);
  const defineEach = (prefix: string, names: readonly { readonly name: string }[] = [], given: readonly Expression[]): void => {
    for (const [at, value] of given.entries()) define(`${prefix} ${names[at]?.name}`, value);
  };
  const note = (part: Expression | Statement, owner: string): void => {
    if (part.kind === 'let') define(`${owner} ${part.name}`, part.value);
    else if (part.kind === 'for') define(`${owner} ${part.variable}`, part.domain);
    else if (part.kind === 'assign') define(`${part.place.root.kind === 'local' ? owner : 'state'} ${part.place.root.name}`, part.value);
    else if (part.kind === 'return' && part.value) define(owner, part.value);
    else if (part.kind === 'local') owners.set(part, owner);
    else if (part.kind === 'record') defineEach(part.record, unit.records?.find(({ name }) => name === part.record)?.fields, part.fields);
    else if (part.kind === 'call')
      defineEach(`fun ${part.function}`, unit.functions?.find(({ name }) => name === part.function)?.parameters, part.arguments);
  };
  walkUnit(unit, note);
  for (const { name, value } of unit.constants ?? []) values.set(`constant ${name}`, [value]);
  for (const { name, initial } of unit.state ?? []) define(`state ${name}`, initial);
  for (const line of unit.scenarios?.flatMap(({ vary }) => vary) ?? []) define(`constant ${line.name}`, line.values);
  const keyOf = (use: Expression): string | undefined => {
    if (use.kind === 'local') return `${owners.get(use)} ${use.name}`;
    if (use.kind === 'constant') return `constant ${use.name}`;
    if (use.kind === 'state' || use.kind === 'remote-state') return `state ${use.name}`;
    if (use.kind === 'field' && use.object.type.kind === 'Record') return `${use.object.type.name} ${use.name}`;
    return use.kind === 'call' ? `fun ${use.function}` : undefined;
  };
  return { values, keyOf };
}

/** Visits all code, with the function or handler that owns it. This runs at every keystroke, so only declarations are searched key by key. */
export function walkUnit(unit: Unit, note: (part: Expression | Statement, owner: string) => void): void {
  let bodies = 0;
  let owner = '';
  const noteOwned = (part: Expression | Statement): void => note(part, owner);
  const visit = (part: unknown): void => {
    if (typeof part !== 'object' || part === null) return;
    if (Array.isArray(part)) part.forEach(visit);
    else if ('kind' in part && 'type' in part && 'span' in part) walkExpression(part as Expression, noteOwned);
    else if (!isSpan(part)) visitDeclaration(part);
  };
  const visitDeclaration = (part: Partial<FunctionCode>): void => {
    if (part.body) owner = `fun ${part.name ?? bodies++}`;
    for (const key in part) if (key !== 'body' && !keysWithoutCode.has(key)) visit(part[key as keyof FunctionCode]);
    if (!part.body) return;
    walkStatements(part.body, noteOwned, noteOwned);
    owner = '';
  };
  visit(unit);
}

export class NumberOrigins {
  private readonly known = new Map<string, readonly Origin[]>();

  /** @param traceOutside has the origins of what the unit doesn't define itself, such as a parameter. */
  constructor(
    private readonly unit: Unit,
    private readonly traceOutside: (use: Expression) => readonly Origin[],
  ) {}

  trace(expression: Expression): readonly Origin[] {
    if (expression.kind === 'literal') return this.traceParts(expression);
    const own = definitions.get(this.unit, () => collectDefinitions(this.unit));
    const key = expression.kind === 'parameter' ? `parameter ${expression.name}` : own.keyOf(expression);
    if (key === undefined) return this.traceParts(expression);
    const known = this.known.get(key);
    if (known) return known;
    const isOutermost = this.known.size === 0;
    // A name that is defined by itself adds nothing. The other names of such a cycle are then incomplete, so none is kept.
    this.known.set(key, []);
    const values = own.values.get(key);
    const origins = values ? this.traceAll(values) : this.traceOutside(expression);
    this.known.set(key, origins);
    if (isOutermost) this.known.clear();
    return origins;
  }

  private traceAll(expressions: readonly Expression[]): readonly Origin[] {
    return [...new Set(expressions.flatMap((each) => this.trace(each)))];
  }

  private traceParts(expression: Expression): readonly Origin[] {
    switch (expression.kind) {
      case 'literal':
        if (typeof expression.value !== 'number') return [];
        if (expression.hasPercentSign) return ['percentage'];
        return expression.value > 1 ? ['number', expression] : [classifyPlain(expression.value)];
      case 'binary':
        return this.traceArithmetic(expression).filter((origin) => expression.operator === '..' || typeof origin === 'string');
      case 'conditional':
        return this.traceAll([expression.then, expression.otherwise]);
      case 'index':
        return this.trace(expression.object);
      case 'map':
        return this.traceAll(expression.entries.map(({ value }) => value));
      case 'convert':
      case 'list':
      case 'set':
        return this.traceAll(childrenOf(expression));
      case 'method':
        return selectingMethods.has(expression.method) ? this.traceAll(childrenOf(expression)) : ['number'];
      case 'intrinsic':
        return selectingFunctions.has(expression.name) ? this.traceAll(expression.arguments) : ['number'];
      default:
        return ['number'];
    }
  }

  /** `1 - 20%` and `80% / 2` are percentages, whereas `80% * total` is a number. */
  private traceArithmetic(expression: Binary): readonly Origin[] {
    const { operator, left, right } = expression;
    const [first, second] = [this.trace(left), this.trace(right)];
    const [isFirst, isSecond] = [first.includes('percentage'), second.includes('percentage')];
    if (isFirst && isSecond && operator !== '/') return [...new Set([...first, ...second])];
    if (operator === '/' && isFirst && !isSecond) return first;
    if (operator !== '+' && operator !== '-' && operator !== '..') return [classifyPlain(multiplyOut(expression))];
    if (isFirst && isAtMostOne(right)) return first;
    return isSecond && isAtMostOne(left) ? second : [...new Set(['number' as const, ...first, ...second].filter(isNoFraction))];
  }
}

const selectingMethods: ReadonlySet<string> = new Set(['or', 'first', 'last', 'min', 'max']);
const selectingFunctions: ReadonlySet<string> = new Set(['min', 'max', 'abs', 'choose', 'random']);

const classifyPlain = (value: number): Origin => (value > 0 && value < 1 ? 'fraction' : 'number');
const isNoFraction = (origin: Origin): boolean => origin !== 'fraction';
const isAtMostOne = (operand: Expression): boolean => isPlainLiteral(operand) && Number(operand.value) <= 1;

function isPlainLiteral(expression: Expression): expression is Extract<Expression, { kind: 'literal' }> {
  return expression.kind === 'literal' && !expression.hasPercentSign;
}

/** NaN unless the expression only multiplies and divides literals. */
function multiplyOut(expression: Expression): number {
  if (expression.kind === 'literal') return Number(expression.value);
  if (expression.kind !== 'binary' || expression.type.kind !== 'Real') return Number.NaN;
  const [left, right] = [multiplyOut(expression.left), multiplyOut(expression.right)];
  if (expression.operator === '*') return left * right;
  return expression.operator === '/' ? left / right : Number.NaN;
}
