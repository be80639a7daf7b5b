import type { Expression, ProtocolCode } from '../language/model/code.ts';
import type { SystemCode } from '../language/model/system-code.ts';

/** Leaves out the settings that stored libraries predate, if runs are the same without them. */
export function withoutUnsetSettings(code: SystemCode): SystemCode {
  const given = new Set(code.runs.flatMap((run) => run.arguments.map(({ name }) => name)));
  return { ...code, protocols: code.protocols.map((protocol) => dropCarriers(dropSizes(protocol, given), given)) };
}

/** The parameters of a `carried by` line that are left empty. */
function dropCarriers(protocol: ProtocolCode, given: ReadonlySet<string>): ProtocolCode {
  const unset = protocol.carriers?.sets.flatMap((set) => (set.kind === 'parameter' && !given.has(set.name) ? set.name : [])) ?? [];
  const isEmpty = (value: Expression | null): boolean => value?.kind === 'set' && value.items.length === 0;
  return { ...protocol, parameters: protocol.parameters.filter(({ name, value }) => !unset.includes(name) || !isEmpty(value)) };
}

/** The payloads that are a multiple of a parameter left at 0B, and those parameters. */
function dropSizes(protocol: ProtocolCode, given: ReadonlySet<string>): ProtocolCode {
  const { parameters, messages } = protocol;
  const unset = parameters.filter(({ name, value }) => !given.has(name) && isWrittenZero(value));
  const factors = messages.map(({ payload }) => payload && unset.find(({ name }) => hasFactor(payload, name)));
  return {
    ...protocol,
    parameters: parameters.filter((each) => !factors.includes(each)),
    messages: messages.map((message, at) => {
      const { payload: _, ...plain } = message;
      return factors[at] ? plain : message;
    }),
  };
}

/** An inlined constant doesn't count, because `--set` can change it. */
function isWrittenZero(value: Expression | null): boolean {
  return value?.kind === 'literal' && value.value === 0 && !('inlines' in value);
}

function hasFactor(size: Expression, parameter: string): boolean {
  if (size.kind === 'parameter') return size.name === parameter;
  return size.kind === 'binary' && size.operator === '*' && (hasFactor(size.left, parameter) || hasFactor(size.right, parameter));
}
