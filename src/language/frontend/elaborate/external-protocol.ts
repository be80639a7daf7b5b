import type { ProtocolCode } from '../../model/code.ts';
import type { Type } from '../../model/types.ts';
import type { ProtocolMember } from '../generated/ast.ts';
import { spanOf } from '../syntax.ts';
import { typeToString } from '../types/type.ts';
import type { Elaboration } from './context.ts';

/* An `external protocol` declares what clients can call and what it needs. Its behavior is the user's program. */

const behavior: ReadonlySet<ProtocolMember['$type']> = new Set([
  ...(['StateVariable', 'Message', 'Timer', 'Event', 'Handler', 'Uses', 'Stores', 'Show'] as const),
  ...(['Invariant', 'Eventually', 'Always'] as const),
]);

/** Reports a member that only a protocol with handlers can have. */
export function isAllowedInExternal(member: ProtocolMember, context: Elaboration): boolean {
  if (!behavior.has(member.$type)) return true;
  context.error('DS1037', spanOf(member), "an external protocol can't have state, messages, timers, handlers or properties", {
    help: 'Its program provides the behavior. Declare its operations here, and check their results with `expect` in a scenario.',
  });
  return false;
}

const isScalar = ({ kind }: Type): boolean => ['Bool', 'Int', 'Real', 'String', 'Error'].includes(kind);

function isJson(type: Type): boolean {
  if (type.kind === 'Optional') return isJson(type.of);
  return type.kind === 'List' || type.kind === 'Set' ? isScalar(type.of) : isScalar(type);
}

/** Reports the types that have no form in JSON. */
export function checkExternalOperations(operations: ProtocolCode['operations'], context: Elaboration): void {
  for (const { name, nameSpan, fields, result } of operations) {
    const wrong = fields.find(({ type }) => !isScalar(type))?.type ?? (result.kind === 'Unit' || isJson(result) ? null : result);
    if (wrong === null) continue;
    context.error('DS1037', nameSpan, `\`${name}\` can't exchange a value of type ${typeToString(wrong)} with a program`, {
      help: 'Use Bool, Int, Real or String. A result can also be a List or Set of one of these, or optional.',
    });
  }
}
