import { WeakMemo } from '../../base/memo.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import type { Type } from '../../language/model/types.ts';
import { mentions } from '../facts/mentions.ts';

const signing = new WeakMemo<ProtocolCode, boolean>();

/** Whether any message, state or expression of the protocol is signed. */
export function usesSignatures(protocol: ProtocolCode): boolean {
  return signing.get(protocol, () => {
    const found = mentions([protocol.handlers, protocol.functions], 'intrinsic', 'sign');
    return found || JSON.stringify([protocol.messages, protocol.state]).includes('"kind":"Signed"');
  });
}

/** The messages that a relay can forge or alter, because they have no fields or some data outside a signature. */
export function unsignedMessages({ name: owner, messages, records }: ProtocolCode): ProtocolCode['messages'] {
  const isSigned = (type: Type, around: readonly string[]): boolean => {
    if (type.kind === 'Signed') return true;
    if (type.kind !== 'Record') return 'of' in type && isSigned(type.of, around);
    const fields = records.find(({ name }) => name === type.name || `${owner}.${name}` === type.name)?.fields;
    return around.includes(type.name) || (fields?.every((field) => isSigned(field.type, [...around, type.name])) ?? false);
  };
  return messages.filter(({ fields }) => fields.length === 0 || !fields.every(({ type }) => isSigned(type, [])));
}
