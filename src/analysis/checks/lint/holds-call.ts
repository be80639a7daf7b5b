import type { ProtocolCode } from '../../../language/model/code.ts';
import type { Type } from '../../../language/model/types.ts';
import { isNamed } from './possible-values.ts';

/** Whether a variable of this type can keep a call. */
export function holdsCall(type: Type, protocol: ProtocolCode, seen = new Set<string>()): boolean {
  switch (type.kind) {
    case 'Call':
      return true;
    case 'Optional':
    case 'List':
    case 'Set':
      return holdsCall(type.of, protocol, seen);
    case 'Map':
      return holdsCall(type.value, protocol, seen) || holdsCall(type.key, protocol, seen);
    case 'Record': {
      if (seen.has(type.name)) return false;
      seen.add(type.name);
      return (
        protocol.records.find(({ name }) => isNamed(name, type.name))?.fields.some((field) => holdsCall(field.type, protocol, seen)) ??
        false
      );
    }
    default:
      return false;
  }
}
