import { messageAttributes, operationAttributes } from '../../model/builtins/load-attributes.ts';
import type { OperationCode, ProtocolCode } from '../../model/code.ts';
import type { AttributeCode } from '../../model/system-code.ts';
import type { Type } from '../../model/types.ts';
import type { Message, Operation } from '../generated/ast.ts';
import { spanOf } from '../syntax.ts';
import type { SignatureSymbol } from '../types/environment.ts';
import { ERROR, typeToString } from '../types/type.ts';
import { elaborateAttributes } from './attributes.ts';
import type { Elaboration } from './context.ts';
import { localSymbol } from './locals.ts';
import type { Scope } from './scope.ts';

type MessageAttributes = Pick<ProtocolCode['messages'][number], 'isFree' | 'cpu' | 'payload' | 'isVerified'>;

/** `message Check with (cpu: 0s, payload: 1KB)` */
export function elaborateMessageAttributes(
  node: Message,
  { fields }: SignatureSymbol,
  scope: Scope,
  context: Elaboration,
): MessageAttributes {
  if (!node.attributes) return {};
  for (const { declaration, type } of fields) scope.declare(localSymbol(declaration, type, false));
  const written = elaborateAttributes(node.attributes, messageAttributes, 'a message', spanOf(node), scope, context);
  const [cpu, payload, verified] = ['cpu', 'payload', 'verified'].map((wanted) => written.find(({ name }) => name === wanted));
  return { ...elaborateCpu(cpu), ...(payload && { payload: payload.value }), ...elaborateVerified(verified, context) };
}

function elaborateVerified(verified: AttributeCode | undefined, context: Elaboration): Pick<MessageAttributes, 'isVerified'> {
  if (verified === undefined || verified.value.type === ERROR) return {};
  const { value } = verified;
  if (value.kind === 'literal') return { isVerified: value.value === true };
  context.error('DS1215', value.span, '`verified` must be `true` or `false`', {
    help: 'It describes the handlers, so it depends on no value.',
  });
  return {};
}

function elaborateCpu(cpu: AttributeCode | undefined): Pick<MessageAttributes, 'isFree' | 'cpu'> {
  if (cpu === undefined || cpu.value.type === ERROR) return {};
  if (cpu.value.kind === 'literal' && cpu.value.value === 0) return { isFree: true };
  return { cpu: cpu.value };
}

/** `operation Request(): Bool with (fails: false)` */
export function elaborateFailure(node: Operation, result: Type, scope: Scope, context: Elaboration): Pick<OperationCode, 'failure'> {
  const [fails] = elaborateAttributes(node.attributes, operationAttributes, 'an operation', spanOf(node), scope, context);
  return checkFailure(fails, node.name, result, context);
}

/** Reports a `fails` that names a reply which the operation can't give. */
export function checkFailure(
  fails: AttributeCode | undefined,
  operation: string,
  result: Type,
  context: Elaboration,
): Pick<OperationCode, 'failure'> {
  if (fails?.value.kind !== 'literal' || fails.value.type === ERROR || result === ERROR) return {};
  const word = fails.value.value;
  if (word === 'none' && result.kind === 'Optional') return { failure: null };
  if (word === 'false' && (result.kind === 'Optional' ? result.of : result).kind === 'Bool') return { failure: false };
  const returned = result.kind === 'Unit' ? 'nothing' : `\`${typeToString(result)}\``;
  context.error('DS1215', fails.value.span, `\`${operation}\` returns ${returned}, so it never replies \`${word}\``, {
    help: 'Use `false` for a `Bool`, and `none` for an optional result.',
  });
  return {};
}
