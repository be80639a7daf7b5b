/*
 * Finds the random draws that have too many outcomes to enumerate. A random real number or time can be explored only if few of its values
 * matter, which is the case if it is just a timer's delay or an operand of a comparison.
 */

import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { callsAny, functionsWith, functionsWithEffects } from '../../../language/model/side-effects.ts';
import { blocksOf, childrenOf, expressionsOf, someExpression } from '../../../language/model/walk.ts';

/** For these operators, the two ends of a draw's range produce every possible result. */
const comparing: ReadonlySet<string> = new Set(['<', '<=', '>', '>=']);

type Code = Pick<ProtocolCode, 'handlers' | 'functions'>;
type Use = 'delay' | 'compared' | 'other';
type Visit = (expression: Expression, use: Use) => void;

/**
 * The random times and real numbers that affect more than a timer's delay or one comparison. A draw in a function or a local variable is
 * accepted if its value is used only for delays.
 */
export function drawsThatMatter(code: Code): readonly Expression[] {
  return drawsOf(code).flatMap(({ draw, use }) => (use === 'delay' || (use === 'compared' && !isOfDistribution(draw)) ? [] : [draw]));
}

/**
 * The draws that can't be explored with a clock. Random times can be enumerated in the clock's steps. Other real numbers can't, not even in
 * a delay, because it now matters when the timer fires.
 */
export function drawsThatMatterInTime(code: Code): readonly Expression[] {
  return drawsOf(code).flatMap(({ draw, use }) => {
    if (draw.type.kind === 'Duration') return isOfDistribution(draw) && use !== 'delay' ? [draw] : [];
    return use === 'compared' && !isOfDistribution(draw) ? [] : [draw];
  });
}

/** Whether the code draws a time. With a clock, only some of its values are tried. */
export function drawsTimes(code: Code): boolean {
  return drawsOf(code).some(({ draw }) => draw.type.kind === 'Duration');
}

/** Whether real numbers are drawn anywhere but in the delay of a timer. */
export function drawsBesidesDelays(code: Code): boolean {
  const uses = new Uses(code);
  let found = false;
  for (const { body } of [...code.handlers, ...code.functions]) {
    uses.visit(body, isTimer, (expression, use) => {
      found ||= use !== 'delay' && drawsReal(expression);
    });
  }
  return found;
}

/** All draws of real numbers and times, each with the use of its value. */
function drawsOf(code: Code): readonly { readonly draw: Expression; readonly use: Use }[] {
  const uses = new Uses(code);
  const calledElsewhere = new Set<string>();
  for (const { body } of [...code.handlers, ...code.functions]) {
    uses.visit(body, isTimer, (expression, use) => {
      if (expression.kind === 'call' && use !== 'delay') calledElsewhere.add(expression.function);
    });
  }
  const found: { readonly draw: Expression; readonly use: Use }[] = [];
  const look = (body: readonly Statement[], returnsDelay: boolean): void => {
    const readElsewhere = new Set<string>();
    uses.visit(body, isTimer, (expression, use) => {
      if (expression.kind === 'local' && use !== 'delay') readElsewhere.add(expression.name);
    });
    const isDelay = (statement: Statement): boolean =>
      isTimer(statement) ||
      (statement.kind === 'return' && returnsDelay) ||
      (statement.kind === 'let' && !readElsewhere.has(statement.name));
    uses.visit(body, isDelay, (draw, use) => {
      if (drawsReal(draw)) found.push({ draw, use });
    });
  };
  for (const { body } of code.handlers) look(body, false);
  for (const { body, name } of code.functions) look(body, !calledElsewhere.has(name));
  return found;
}

function isTimer({ kind }: Statement): boolean {
  return kind === 'set-timer';
}

function isOfDistribution(draw: Expression): boolean {
  return draw.kind === 'intrinsic' && draw.arguments[0]?.type.kind === 'Distribution';
}

function drawsReal(expression: Expression): boolean {
  if (expression.kind !== 'intrinsic' || expression.name !== 'random') return false;
  return expression.type.kind !== 'Int' || isOfDistribution(expression);
}

/** Follows values to where they are used. A value that can decide about a side effect or a run-time error is more than a delay. */
class Uses {
  /** The functions that have side effects or can fail, directly or through their callees. */
  private readonly observable: ReadonlySet<string>;

  constructor({ functions }: Code) {
    const fails = (statement: Statement): boolean =>
      (statement.kind === 'assign' && statement.place.steps.length > 0) ||
      expressionsOf(statement).some((each) => someExpression(each, canFail));
    this.observable = new Set([...functionsWithEffects(functions), ...functionsWith(functions, fails)]);
  }

  /** Visits all expressions of statements. `isDelay`: whether the value of a statement ends up only in the delay of a timer. */
  visit(statements: readonly Statement[], isDelay: (statement: Statement) => boolean, visit: Visit): void {
    for (const statement of statements) {
      for (const outer of expressionsOf(statement)) this.visitParts(outer, isDelay(statement) ? 'delay' : 'other', visit);
      for (const block of blocksOf(statement)) this.visit(block, isDelay, visit);
    }
  }

  private visitParts(expression: Expression, use: Use, visit: Visit): void {
    visit(expression, use);
    const isComparison = expression.kind === 'binary' && comparing.has(expression.operator);
    for (const child of childrenOf(expression)) {
      const isCompared = isComparison && drawsReal(child) && !isOfDistribution(child);
      const isDelay = use === 'delay' && (onlyPassesOn(expression, child) || !this.isObservable(expression));
      this.visitParts(child, isCompared ? 'compared' : isDelay ? 'delay' : 'other', visit);
    }
  }

  private isObservable(expression: Expression): boolean {
    return callsAny(expression, this.observable) || someExpression(expression, canFail);
  }
}

/** The built-in functions and methods that accept all values. */
const totalFunctions: ReadonlySet<string> = new Set(['min', 'max', 'abs', 'floor', 'ceil', 'round']);
const totalMethods: ReadonlySet<string> = new Set(['or', 'get', 'is_none', 'size', 'is_empty', 'contains']);

/** Whether the operation itself can end in a run-time error other than an overflow. */
function canFail(expression: Expression): boolean {
  switch (expression.kind) {
    case 'binary':
      return expression.operator === '^' || (['/', 'mod'].includes(expression.operator) && !isFixed(expression.right));
    case 'intrinsic':
      return !totalFunctions.has(expression.name) && !expression.arguments.every(isFixed);
    case 'method':
      return !totalMethods.has(expression.method);
    case 'convert':
      return expression.conversion === 'from-data';
    default:
      return expression.kind === 'index';
  }
}

/** Whether the values inside an operand's range cause nothing that the two ends of the range don't. */
function onlyPassesOn(expression: Expression, operand: Expression): boolean {
  switch (expression.kind) {
    case 'binary':
      return isLinear(expression) || (['/', 'mod'].includes(expression.operator) && operand === expression.left);
    case 'conditional':
      return operand !== expression.condition;
    case 'intrinsic':
      // The other functions, such as `sqrt`, accept an interval.
      return totalFunctions.has(expression.name) || hasExtremesAtEnds(operand);
    default:
      return isLinear(expression);
  }
}

function isLinear(expression: Expression): boolean {
  if (expression.kind === 'binary') return ['+', '-', '*', '..'].includes(expression.operator);
  return expression.kind === 'unary' || (expression.kind === 'convert' && !canFail(expression));
}

function hasExtremesAtEnds(expression: Expression): boolean {
  if (drawsReal(expression)) return !isOfDistribution(expression);
  if (isLinear(expression)) return childrenOf(expression).every(hasExtremesAtEnds);
  return !someExpression(expression, (part) => part.kind === 'local' || part.kind === 'call' || drawsReal(part));
}

function isFixed(expression: Expression): boolean {
  return isLinear(expression) ? childrenOf(expression).every(isFixed) : expression.kind === 'literal';
}
