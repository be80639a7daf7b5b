import type { Expression, FunctionCode, Statement } from './code.ts';
import { expressionsOf, someExpression, walkStatements } from './walk.ts';

/** Statements that only compute a value. */
const computing: ReadonlySet<Statement['kind']> = new Set(['let', 'if', 'for', 'match', 'return', 'do']);

/** The functions that assign state, send, set timers or act in another way, directly or through their callees. */
export function functionsWithEffects(functions: readonly FunctionCode[]): ReadonlySet<string> {
  return functionsWith(functions, (each) => (each.kind === 'assign' ? each.place.root.kind === 'state' : !computing.has(each.kind)));
}

/** The functions that contain such a statement, directly or through their callees. */
export function functionsWith(functions: readonly FunctionCode[], isSuch: (statement: Statement) => boolean): ReadonlySet<string> {
  const found = new Set<string>();
  for (let known = -1; known < found.size;) {
    known = found.size;
    for (const { name, body } of functions) {
      if (found.has(name)) continue;
      walkStatements(body, (statement) => {
        if (isSuch(statement) || expressionsOf(statement).some((each) => callsAny(each, found))) found.add(name);
      });
    }
  }
  return found;
}

export function callsAny(expression: Expression, functions: ReadonlySet<string>): boolean {
  return someExpression(expression, (part) => part.kind === 'call' && functions.has(part.function));
}

/** Whether an argument of a method is a default, which is evaluated only if there is no value. */
export function isDefault({ method }: Extract<Expression, { kind: 'method' }>, at: number): boolean {
  return method === 'or' || (method === 'get' && at === 1);
}
