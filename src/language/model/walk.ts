import type { Expression, Statement } from './code.ts';

/** Most expressions are leaves, so they share one empty array. */
const none: readonly never[] = [];

/** The direct children of an expression, in source order. */
export function childrenOf(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    // Cases are tried in turn, and these are the most frequent.
    case 'local':
    case 'state':
    case 'literal':
      return none;
    case 'remote-state':
      return [expression.node];
    case 'unary':
      return [expression.operand];
    case 'binary':
      return [expression.left, expression.right];
    case 'conditional':
      return [expression.condition, expression.then, expression.otherwise];
    case 'quantifier':
      return [expression.domain, expression.body];
    case 'lambda':
      return [expression.body];
    case 'call':
    case 'intrinsic':
      return expression.arguments;
    case 'method':
      return [expression.receiver].concat(expression.arguments);
    case 'field':
      return [expression.object];
    case 'index':
      return [expression.object, expression.index];
    case 'record':
      return expression.fields;
    case 'with':
      return [expression.object, ...expression.updates.map((update) => update.value)];
    case 'list':
    case 'set':
      return expression.items;
    case 'map':
      return expression.entries.flatMap(({ key, value }) => [key, value]);
    case 'convert':
    case 'carries':
    case 'own':
      return [expression.value];
    case 'slices':
      return expression.entries.flatMap(({ nodes, needs }) => [nodes, needs]);
    default:
      return none;
  }
}

/** The expressions that belong directly to a statement, excluding those of nested statements. */
export function expressionsOf(statement: Statement): readonly Expression[] {
  switch (statement.kind) {
    case 'let':
      return [statement.value];
    case 'assign':
      if (statement.place.steps.length === 0) return [statement.value];
      return statement.place.steps.flatMap((step) => (step.kind === 'index' ? step.index : none)).concat(statement.value);
    case 'if':
    case 'assert':
      return [statement.condition];
    case 'for':
      return [statement.domain];
    case 'match':
      return [statement.subject, ...statement.arms.flatMap((arm) => arm.patterns)];
    case 'return':
      return statement.value ? [statement.value] : [];
    case 'send':
      return statement.fields.concat(statement.target);
    case 'broadcast':
    case 'reply-message':
    case 'emit':
      return statement.fields;
    case 'call-used':
      return statement.target ? [...statement.arguments, statement.target] : statement.arguments;
    case 'reply-call':
      return statement.value ? [statement.call, statement.value] : [statement.call];
    case 'set-timer':
      return [statement.delay];
    case 'cancel-timer':
    case 'sync':
      return none;
    case 'do':
      return [statement.call];
  }
}

/** The blocks nested directly in a statement: its branches, loop body or match arms. */
export function blocksOf(statement: Statement): readonly (readonly Statement[])[] {
  switch (statement.kind) {
    case 'if':
      return [statement.then, statement.otherwise];
    case 'for':
      return [statement.body];
    case 'match':
      return statement.arms.map((arm) => arm.body);
    default:
      return none;
  }
}

/** Whether the expression itself makes a random choice or a new value. Its subexpressions are not examined. */
export function draws(expression: Expression): boolean {
  if (expression.kind !== 'intrinsic') return false;
  return expression.name === 'random' || expression.name === 'choose' || expression.name === 'shuffle' || expression.name === 'payload';
}

/** Whether the expression is the literal `none`. */
export function isNone(expression: Expression): boolean {
  return expression.kind === 'literal' && expression.value === null;
}

/** Visits an expression and all its subexpressions in preorder. */
export function walkExpression(expression: Expression, visit: (expression: Expression) => void): void {
  visit(expression);
  const { kind } = expression;
  // Handle the most frequent kinds directly, to avoid allocating an array of children.
  if (kind === 'local' || kind === 'state' || kind === 'literal') return;
  if (kind === 'field') walkExpression(expression.object, visit);
  else if (kind === 'binary') {
    walkExpression(expression.left, visit);
    walkExpression(expression.right, visit);
  } else if (kind === 'method') {
    walkExpression(expression.receiver, visit);
    walkExpressions(expression.arguments, visit);
  } else walkExpressions(childrenOf(expression), visit);
}

function walkExpressions(expressions: readonly Expression[], visit: (expression: Expression) => void): void {
  // Until V8 has optimized it, `for … of` takes three times as long.
  for (let at = 0; at < expressions.length; at++) walkExpression(expressions[at] as Expression, visit);
}

/** Visits all statements, including nested ones, in source order, and optionally every expression in them. */
export function walkStatements(
  statements: readonly Statement[],
  visit: (statement: Statement) => void,
  visitExpression?: (expression: Expression) => void,
): void {
  for (let index = 0; index < statements.length; index++) {
    const statement = statements[index] as Statement;
    visit(statement);
    if (visitExpression) walkExpressions(expressionsOf(statement), visitExpression);
    const blocks = blocksOf(statement);
    for (let at = 0; at < blocks.length; at++) walkStatements(blocks[at] as readonly Statement[], visit, visitExpression);
  }
}

/** Whether the expression or one of its subexpressions satisfies the predicate. */
export function someExpression(expression: Expression, isSuch: (part: Expression) => boolean): boolean {
  if (isSuch(expression)) return true;
  for (const child of childrenOf(expression)) if (someExpression(child, isSuch)) return true;
  return false;
}

/** Like `walkStatements`, but also walks each function that is called, directly or not, once. `bodyOf` looks it up by name. */
export function walkWithCalls(
  statements: readonly Statement[],
  bodyOf: (name: string) => readonly Statement[],
  visit: (statement: Statement) => void,
  visitExpression?: (expression: Expression) => void,
): void {
  const called = new Set<string>();
  const follow = (expression: Expression): void => {
    visitExpression?.(expression);
    if (expression.kind !== 'call' || called.has(expression.function)) return;
    called.add(expression.function);
    walkStatements(bodyOf(expression.function), visit, follow);
  };
  walkStatements(statements, visit, follow);
}
