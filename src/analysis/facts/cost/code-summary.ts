import { WeakMemo } from '../../../base/memo.ts';
import { once } from '../../../base/once.ts';
import type { Expression, ProtocolCode } from '../../../language/model/code.ts';
import { fingerprintOf } from '../../../language/model/fingerprint.ts';
import type { Type } from '../../../language/model/types.ts';
import { walkExpression, walkStatements } from '../../../language/model/walk.ts';

/** A summary of a protocol's code and of the values that it reads, for use in cache keys. It doesn't depend on source positions. */
export interface CodeSummary {
  /** The protocol without its requirements and properties. */
  readonly code: ProtocolCode;
  /** A fingerprint of `code`, without its documentation. */
  content(): string;
  /** The constants that it names, with their types. */
  readonly constants: ReadonlyMap<string, Type>;
  /** The parameters and quorum systems that the running code reads. The others matter only to requirements. */
  readonly values: ReadonlySet<string>;
  readonly asksForNeighbors: boolean;
}

const readings = new WeakMemo<ProtocolCode, CodeSummary>();

export function codeSummaryOf(protocol: ProtocolCode): CodeSummary {
  return readings.get(protocol, read);
}

function read(protocol: ProtocolCode): CodeSummary {
  const { name, uses, enums, records, messages, events, operations, roles, state, timers, constants, handlers, functions } = protocol;
  const constantTypes = new Map<string, Type>();
  const values = new Set<string>();
  let asksForNeighbors = false;
  const visit = (expression: Expression): void => {
    if (expression.kind === 'constant') constantTypes.set(expression.name, expression.type);
    else if (expression.kind === 'parameter' || expression.kind === 'quorum') values.add(expression.name);
    else if (expression.kind === 'given' && expression.name === 'neighbors') asksForNeighbors = true;
  };
  for (const { value } of constants) walkExpression(value, visit);
  for (const { initial } of state) walkExpression(initial, visit);
  for (const { payload } of messages) if (payload) walkExpression(payload, visit);
  const bodies = [...handlers, ...functions];
  for (const { body } of bodies) walkStatements(body, () => {}, visit);
  const declarations = [
    [name, uses, enums, records, state, timers, constants, roles.map((role) => role.name)],
    [messages, events, operations].map((signatures) => signatures.map((each) => ({ ...each, documentation: '' }))),
    protocol.parameters.map((parameter) => [parameter.name, parameter.type]),
  ];
  return {
    code: { ...protocol, requirements: [], invariants: [], eventualities: [], responses: [], persistences: [], stores: [], shows: [] },
    content: once(() => fingerprintOf([declarations, bodies])),
    constants: constantTypes,
    values,
    asksForNeighbors,
  };
}
