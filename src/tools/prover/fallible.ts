import type { Expression, Statement } from '../../language/model/code.ts';
import { Untranslatable } from './frame.ts';
import { mayOverflow } from './overflow.ts';
import { positiveLiteral } from './syntax.ts';

/* Which code can end in a run-time error other than a limit. A built-in that isn't listed here is assumed to. */

const totalMethods: ReadonlySet<string> = new Set([
  ...['size', 'is_empty', 'contains', 'map', 'flat_map', 'filter', 'find', 'count', 'any', 'all', 'fold', 'sorted', 'sorted_by'],
  ...['associate', 'to_list', 'to_set', 'get', 'index_of', 'reversed', 'keys', 'values', 'map_values', 'merge', 'or', 'is_none'],
  ...['value', 'signer', 'met', 'satisfied', 'blocked'],
]);
const totalFunctions: ReadonlySet<string> = new Set(['abs', 'hash', 'text']);

const refusal =
  "an invariant is broken if this fails at run time, and the code around it can't be translated to logic. Use an operation that can't fail, such as `get` with a default";

/** An arbitrary value can't stand for code in an invariant that may fail instead of having a value. */
export function refuseFallible(part: Expression): void {
  if (canFail(part)) throw new Untranslatable(refusal, part.span);
}

export function refuseFallibleStatement(statement: Statement): void {
  const hasIndex = statement.kind === 'assign' && statement.place.steps.some(({ kind }) => kind === 'index');
  const addsUp = statement.kind === 'assign' && statement.operator !== 'set' && ['Int', 'Duration'].includes(statement.place.type.kind);
  if (statement.kind === 'assert' || hasIndex || addsUp) throw new Untranslatable(refusal, statement.span);
}

/** Whether the outermost operation of an expression can fail. */
function canFail(part: Expression): boolean {
  switch (part.kind) {
    case 'binary':
      if (mayOverflow(part) || part.operator === '^') return true;
      return (part.operator === '/' || part.operator === 'mod') && !positiveLiteral(part.right) && !isGiven(part.right, 'n');
    case 'method':
      return (
        !totalMethods.has(part.method) && !(isGiven(part.receiver, 'members') && ['first', 'last', 'min', 'max'].includes(part.method))
      );
    case 'intrinsic':
      return part.name === 'min' || part.name === 'max' ? part.arguments.length < 2 : !totalFunctions.has(part.name);
    case 'convert':
      return part.conversion === 'from-data';
    case 'field':
      return part.object.type.kind === 'Call';
    default:
      return part.kind === 'index';
  }
}

const isGiven = (part: Expression, name: string): boolean => part.kind === 'given' && part.name === name;
