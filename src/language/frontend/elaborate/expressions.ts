import type { Expression } from '../../model/code.ts';
import { parseNumber, parseQuantity } from '../../model/quantities.ts';
import type { Type } from '../../model/types.ts';
import type {
  BraceLiteral,
  Conditional,
  Expression as ExpressionNode,
  Lambda,
  ListLiteral,
  NumberLiteral,
  Quantifier,
  Unary,
} from '../generated/ast.ts';
import { spanOf } from '../syntax.ts';
import { convert, rangeToList, tryConvert } from '../types/convert.ts';
import {
  BOOL,
  ERROR,
  functionOf,
  INT,
  isError,
  isQuantity,
  join,
  listOf,
  mapOf,
  NEVER,
  NODE,
  REAL,
  STRING,
  setOf,
  typeToString,
} from '../types/type.ts';
import { elaborateBinary } from './binary.ts';
import { elaborateCarried } from './carried.ts';
import { type Elaboration, errorExpression } from './context.ts';
import { declareLocal } from './locals.ts';
import { elaborateIndex, elaborateMember, elaborateName } from './names.ts';
import { assuming, forgetAssignedBy, narrowingsOf } from './narrowing.ts';
import type { TypedExpression } from './parts/marks.ts';
import type { Scope } from './scope.ts';

/*
 * Type-checks expressions and translates them to checked code. Checking is bidirectional: the expected type is passed
 * down as a hint, which gives a type to `none`, empty collections and lambdas, and the inferred type is then converted
 * to the expected one.
 */

/** Hand-written code never nests this deeply, and the stack overflows not much deeper. */
const maxExpressionDepth = 500;

/**
 * Checks an expression and returns it as typed code, converted to `expected` if that is given. An error is reported
 * once, and the faulty expression gets the type Error.
 */
export function elaborateExpression(node: ExpressionNode, expected: Type | null, scope: Scope, context: Elaboration): Expression {
  const expression = inferExpression(node, expected, scope, context);
  return expected ? convert(expression, expected, context) : expression;
}

/** Infers an expression's type without converting it. `hint` only decides open types: `{}`, `none`, number literals and lambdas. */
export function inferExpression(node: ExpressionNode, hint: Type | null, scope: Scope, context: Elaboration): Expression {
  if (context.depth >= maxExpressionDepth) {
    context.tooDeep(spanOf(node));
    return errorExpression(spanOf(node));
  }
  context.depth++;
  const expression = inferByKind(node, hint && isUsefulHint(node, hint) ? hint : null, scope, context);
  context.depth--;
  return context.loosen?.(node, expression, hint) ?? expression;
}

/** Whether the hint is useful. A Data accepts a value of any type, so it only helps to unify the branches of a conditional. */
function isUsefulHint(node: ExpressionNode, hint: Type): boolean {
  const plain = hint.kind === 'Optional' ? hint.of : hint;
  return plain.kind !== 'Data' || node.$type === 'Conditional' || node.$type === 'Parenthesized';
}

/** Like `inferExpression`, but reports a call that returns nothing. */
export function elaborateValue(node: ExpressionNode, hint: Type | null, scope: Scope, context: Elaboration): Expression {
  const expression = inferExpression(node, hint, scope, context);
  if (expression.type.kind !== 'Unit') return expression;
  return context.invalid('DS1003', expression.span, 'expected a value, but this call returns nothing', {
    help: 'Call it on its own line, or give the function a result type and a `return`.',
  });
}

function inferByKind(node: ExpressionNode, hint: Type | null, scope: Scope, context: Elaboration): Expression {
  switch (node.$type) {
    case 'NameUse':
      return elaborateName(node, hint, scope, context);
    case 'Member':
      return elaborateMember(node, hint, scope, context);
    case 'Binary':
      return elaborateBinary(node, hint, scope, context);
    case 'NumberLiteral':
      return elaborateNumber(node, context);
    case 'Index':
      return elaborateIndex(node, scope, context);
    case 'Unary':
      return elaborateUnary(node, hint, scope, context);
    case 'Carried':
      return elaborateCarried(node, scope, context);
    case 'Parenthesized': {
      if (!node.value) return errorExpression(spanOf(node));
      const { declared } = node as TypedExpression;
      const value = declared
        ? elaborateExpression(node.value, declared, scope, context)
        : inferExpression(node.value, hint, scope, context);
      return { ...value, span: spanOf(node) };
    }
    case 'Quantity': {
      const quantity = parseQuantity(node.text);
      if (!quantity) return errorExpression(spanOf(node));
      return { kind: 'literal', ...quantity, span: spanOf(node), ...(node.text.endsWith('%') && { hasPercentSign: true }) };
    }
    case 'StringLiteral':
      return { kind: 'literal', value: node.value, type: STRING, span: spanOf(node) };
    case 'BooleanLiteral':
      return { kind: 'literal', value: node.value === 'true', type: BOOL, span: spanOf(node) };
    case 'NoneLiteral':
      return { kind: 'literal', value: null, type: hint?.kind === 'Optional' ? hint : NEVER, span: spanOf(node) };
    case 'ListLiteral':
      return elaborateList(node, hint, scope, context);
    case 'BraceLiteral':
      return elaborateBraces(node, hint, scope, context);
    case 'Conditional':
      return elaborateConditional(node, hint, scope, context);
    case 'Quantifier':
      return elaborateQuantifier(node, scope, context);
    case 'Lambda':
      return elaborateLambda(node, hint, scope, context);
    default:
      // Error recovery created this node. The parser has already reported what is missing.
      return errorExpression(spanOf(node));
  }
}

function elaborateNumber(node: NumberLiteral, context: Elaboration): Expression {
  const span = spanOf(node);
  const { value, isInt } = parseNumber(node.text);
  // The lexer has already reported a malformed number such as `10sec`.
  if (Number.isNaN(value)) return errorExpression(span);
  if (isInt ? !Number.isSafeInteger(value) : !Number.isFinite(value)) {
    return context.invalid('DS1039', span, `${node.text} is too large`, {
      why: isInt ? 'An Int is between −(2⁵³ − 1) and 2⁵³ − 1.' : 'A Real is a double, at most 1.8e308.',
    });
  }
  return { kind: 'literal', value, type: isInt ? INT : REAL, span };
}

function elaborateUnary(node: Unary, hint: Type | null, scope: Scope, context: Elaboration): Expression {
  const span = spanOf(node);
  if (node.operator === 'not') {
    const operand = elaborateExpression(node.operand, BOOL, scope, context);
    return { kind: 'unary', operator: 'not', operand, type: BOOL, span };
  }
  const operand = inferExpression(node.operand, hint, scope, context);
  if (isError(operand.type)) return errorExpression(span);
  if (!isQuantity(operand.type)) {
    return context.invalid('DS1005', span, `\`-\` needs a number or a quantity, but this is ${typeToString(operand.type)}`);
  }
  return { kind: 'unary', operator: '-', operand, type: operand.type, span };
}

/** Finds the common type of a literal's items and converts them to it. `wanted` is the type that the context expects. */
function unifyItems(nodes: readonly ExpressionNode[], wanted: Type | null, what: string, scope: Scope, context: Elaboration) {
  if (wanted && wanted.kind !== 'Never') {
    return { of: wanted, items: nodes.map((node) => elaborateExpression(node, wanted, scope, context)) };
  }
  let of: Type = NEVER;
  const items = nodes.map((node) => elaborateValue(node, of.kind === 'Never' ? null : of, scope, context));
  items.forEach((item, at) => {
    const joined = at === 0 ? item.type : join(of, item.type);
    if (joined) {
      of = joined;
      return;
    }
    context.error('DS1003', item.span, `this ${what} is ${typeToString(item.type)}, but the ones before it are ${typeToString(of)}`);
    of = ERROR;
  });
  return { of, items: items.map((item) => tryConvert(item, of) ?? item) };
}

function elaborateList(node: ListLiteral, hint: Type | null, scope: Scope, context: Elaboration): Expression {
  const wanted = hint?.kind === 'Optional' ? hint.of : hint;
  const { of, items } = unifyItems(node.items, wanted?.kind === 'List' ? wanted.of : null, 'element', scope, context);
  return { kind: 'list', items, type: listOf(of), span: spanOf(node) };
}

function elaborateBraces(node: BraceLiteral, hint: Type | null, scope: Scope, context: Elaboration): Expression {
  const span = spanOf(node);
  const wanted = hint?.kind === 'Optional' ? hint.of : hint;
  if (node.entries.length === 0) {
    if (wanted?.kind === 'Map') return { kind: 'map', entries: [], type: wanted, span };
    return { kind: 'set', items: [], type: wanted?.kind === 'Set' ? wanted : setOf(NEVER), span };
  }
  const pairs = node.entries.filter((entry) => entry.value);
  if (pairs.length === 0) {
    const keys = node.entries.map((entry) => entry.key);
    const { of, items } = unifyItems(keys, wanted?.kind === 'Set' ? wanted.of : null, 'element', scope, context);
    return { kind: 'set', items, type: setOf(of), span };
  }
  if (pairs.length !== node.entries.length) {
    const lone = node.entries.find((entry) => !entry.value)!;
    context.error('DS1003', spanOf(lone), 'this entry of a map has no value', {
      help: 'Write a map as `{key: value, …}` and a set as `{element, …}`.',
    });
    return errorExpression(span);
  }
  const map = wanted?.kind === 'Map' ? wanted : null;
  // Keys and values are evaluated in turn, but all keys are elaborated first.
  for (const entry of node.entries.slice(0, -1)) forgetAssignedBy(entry.value, scope);
  const keys = unifyItems(
    node.entries.map((entry) => entry.key),
    map?.key ?? null,
    'key',
    scope,
    context,
  );
  const values = unifyItems(
    node.entries.map((entry) => entry.value!),
    map?.value ?? null,
    'value',
    scope,
    context,
  );
  const entries = keys.items.map((key, at) => ({ key, value: values.items[at]! }));
  return { kind: 'map', entries, type: mapOf(keys.of, values.of), span };
}

function elaborateConditional(node: Conditional, hint: Type | null, scope: Scope, context: Elaboration): Expression {
  const span = spanOf(node);
  const condition = elaborateExpression(node.condition, BOOL, scope, context);
  const then = assuming(narrowingsOf(condition, true, scope), scope, () => inferExpression(node.then, hint, scope, context));
  const otherwise = assuming(narrowingsOf(condition, false, scope), scope, () =>
    inferExpression(node.otherwise, hint ?? then.type, scope, context),
  );
  const type = (hint && tryConvert(then, hint) && tryConvert(otherwise, hint) && hint) || join(then.type, otherwise.type);
  if (!type) {
    return context.invalid(
      'DS1003',
      span,
      `the branches have different types: ${typeToString(then.type)} after \`then\`, ${typeToString(otherwise.type)} after \`else\``,
    );
  }
  return {
    kind: 'conditional',
    condition,
    // biome-ignore lint/suspicious/noThenProperty: the code's word for the branch; nobody awaits it
    then: tryConvert(then, type) ?? then,
    otherwise: tryConvert(otherwise, type) ?? otherwise,
    type,
    span,
  };
}

/** Elaborates the collection that a `for` loop or quantifier iterates over, and returns its element type too. */
export function elaborateDomain(node: ExpressionNode, scope: Scope, context: Elaboration): { domain: Expression; element: Type } {
  const domain = elaborateValue(node, null, scope, context);
  const { type } = domain;
  if (type.kind === 'List' || type.kind === 'Set') return { domain, element: type.of };
  if (type.kind === 'Map') return { domain, element: type.key };
  if (type.kind === 'Range' && type.of.kind === 'Int') return { domain, element: INT };
  if (type.kind === 'Error') return { domain, element: ERROR };
  // In a system, a group that consists of a single node counts as a set.
  if (type.kind === 'Node' && domain.kind === 'group') return { domain: convert(domain, setOf(NODE), context), element: NODE };
  if (type.kind === 'Optional' && ['List', 'Set', 'Map'].includes(type.of.kind)) {
    convert(domain, type.of, context);
  } else {
    context.error('DS1003', domain.span, `expected a collection, but this is ${typeToString(type)}`, {
      help:
        type.kind === 'Int' ? 'To count, write a range: `0..n - 1`.' : 'You can loop over lists, sets, maps (by key) and ranges of Int.',
    });
  }
  return { domain: errorExpression(domain.span), element: ERROR };
}

function elaborateQuantifier(node: Quantifier, scope: Scope, context: Elaboration): Expression {
  const span = spanOf(node);
  const inner = scope.child();
  const bound: { variable: string; domain: Expression }[] = [];
  for (const binding of node.bindings) {
    // Only the domain of the first variable is evaluated just once.
    if (bound.length + binding.variables.length > 1) forgetAssignedBy(node, scope);
    const { domain, element } = elaborateDomain(binding.domain, inner, context);
    for (const variable of binding.variables) {
      declareLocal(variable, element, 'bound by a quantifier', inner, context);
      bound.push({ variable: variable.name, domain });
    }
  }
  forgetAssignedBy(node.body, scope);
  let body = elaborateExpression(node.body, BOOL, inner, context);
  for (let at = bound.length - 1; at >= 0; at--) {
    const { variable, domain } = bound[at]!;
    body = { kind: 'quantifier', quantifier: node.kind, variable, domain, body, type: BOOL, span };
  }
  return body;
}

function elaborateLambda(node: Lambda, hint: Type | null, scope: Scope, context: Elaboration): Expression {
  const span = spanOf(node);
  if (hint?.kind !== 'Function') {
    return context.invalid('DS1034', span, 'only methods such as `map` and `filter` take a lambda', {
      help: 'To name a piece of code, declare a `fun`.',
    });
  }
  if (node.parameters.length !== hint.parameters.length) {
    const wanted = hint.parameters.length === 1 ? 'one parameter' : `${hint.parameters.length} parameters`;
    return context.invalid('DS1034', span, `expected a lambda with ${wanted}, but this one has ${node.parameters.length}`, {
      help: `It gets (${hint.parameters.map(typeToString).join(', ')}).`,
    });
  }
  const inner = scope.child();
  node.parameters.forEach((parameter, at) => {
    declareLocal(parameter, hint.parameters[at] as Type, "a lambda's parameter", inner, context);
  });
  forgetAssignedBy(node.body, scope);
  const open = hint.result.kind === 'Never';
  let body = open ? elaborateValue(node.body, null, inner, context) : inferExpression(node.body, hint.result, inner, context);
  if (!open) body = convert(body, hint.result, context);
  return {
    kind: 'lambda',
    parameters: node.parameters.map((parameter) => parameter.name),
    body,
    type: functionOf(hint.parameters, body.type),
    span,
  };
}

/** Converts a Range of Int to a List, so that list methods apply to it. Other expressions are unchanged. */
export function asCollection(expression: Expression): Expression {
  return expression.type.kind === 'Range' && expression.type.of.kind === 'Int' ? rangeToList(expression) : expression;
}
