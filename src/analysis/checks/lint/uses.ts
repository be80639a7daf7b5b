import { WeakMemo } from '../../../base/memo.ts';
import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { pauseExpressions } from '../../../language/model/pauses.ts';
import { listServesExpressions } from '../../../language/model/serving.ts';
import type { SystemCode } from '../../../language/model/system-code.ts';
import { walkExpression } from '../../../language/model/walk.ts';
import { mentioned } from '../../facts/mentions.ts';
import { contentsOf } from './contents.ts';

/** Which of its own declarations a protocol uses, by declared name. It is computed once for all lints. */
export interface DeclarationUses {
  /** Messages sent, broadcast or replied. */
  readonly sent: ReadonlySet<string>;
  readonly handledMessages: ReadonlySet<string>;
  readonly handledOperations: ReadonlySet<string>;
  readonly timersSet: ReadonlySet<string>;
  readonly timersHandled: ReadonlySet<string>;
  readonly emitted: ReadonlySet<string>;
  /** State that some expression reads, in a handler, function or property; an update of itself (`x += 1`) is no read. */
  readonly stateRead: ReadonlySet<string>;
  readonly stateWritten: ReadonlySet<string>;
  /** Functions called from anywhere but themselves. */
  readonly called: ReadonlySet<string>;
  readonly quorumsUsed: ReadonlySet<string>;
  readonly parametersUsed: ReadonlySet<string>;
  readonly constantsUsed: ReadonlySet<string>;
}

const known = new WeakMemo<ProtocolCode, DeclarationUses>();

export function usesOf(protocol: ProtocolCode): DeclarationUses {
  return known.get(protocol, gather);
}

/** The state, quorums and parameters of `used` that other protocols or scenarios read, by their names in `used`. */
export function readOf(used: ProtocolCode, others: readonly ProtocolCode[], systems: readonly SystemCode[]): ReadonlySet<string> {
  // Scenarios choose moments and nodes by state: `crash(replica.filter(m => m.leading))`.
  const scenarios = systems.map((system) => system.scenarios);
  const read = new Set(mentioned(scenarios, 'remote-state'));
  for (const protocol of others) {
    for (const { name, protocol: of } of protocol.uses) {
      if (of !== used.name) continue;
      const { stateRead, quorumsUsed, parametersUsed } = usesOf(protocol);
      for (const each of [...stateRead, ...quorumsUsed, ...parametersUsed])
        if (each.startsWith(`${name}.`)) read.add(each.slice(name.length + 1));
    }
  }
  return read;
}

function gather(protocol: ProtocolCode): DeclarationUses {
  const uses = {
    sent: new Set<string>(),
    handledMessages: new Set<string>(),
    handledOperations: new Set<string>(),
    timersSet: new Set<string>(),
    timersHandled: new Set<string>(),
    emitted: new Set<string>(),
    stateRead: new Set<string>(),
    stateWritten: new Set<string>(),
    called: new Set<string>(),
    quorumsUsed: new Set<string>(),
    parametersUsed: new Set<string>(),
    constantsUsed: new Set<string>(),
  };

  const readIn = (within: string | null) => (expression: Expression) => {
    const { kind } = expression;
    if (kind === 'state' || kind === 'remote-state') uses.stateRead.add(expression.name);
    else if (kind === 'call' && expression.function !== within) uses.called.add(expression.function);
    else if (kind === 'quorum') uses.quorumsUsed.add(expression.name);
    else if (kind === 'parameter') uses.parametersUsed.add(expression.name);
    else if (kind === 'constant') uses.constantsUsed.add(expression.name);
  };
  const effect = (statement: Statement): void => {
    switch (statement.kind) {
      case 'send':
      case 'broadcast':
      case 'reply-message':
        uses.sent.add(statement.message);
        break;
      case 'set-timer':
        uses.timersSet.add(statement.timer);
        break;
      case 'emit':
        uses.emitted.add(statement.event);
        break;
      case 'assign':
        if (statement.place.root.kind === 'state') uses.stateWritten.add(statement.place.root.name);
        break;
      default:
        break;
    }
  };
  const body = (statements: readonly Statement[], within: string | null): void => {
    const contents = contentsOf(statements);
    contents.statements.forEach(effect);
    contents.expressions.forEach(readIn(within));
  };
  const expression = (item: Expression | null): void => {
    if (item) walkExpression(item, readIn(null));
  };

  for (const handler of protocol.handlers) {
    if (handler.trigger.kind === 'message') uses.handledMessages.add(handler.trigger.message);
    else if (handler.trigger.kind === 'operation') uses.handledOperations.add(handler.trigger.operation);
    else if (handler.trigger.kind === 'timeout') uses.timersHandled.add(handler.trigger.timer);
    body(handler.body, null);
  }
  for (const code of protocol.functions) body(code.body, code.name);
  for (const property of protocol.invariants) expression(property.condition);
  for (const property of [...protocol.eventualities, ...protocol.responses]) {
    expression(property.condition);
    expression(property.within);
  }
  for (const property of protocol.persistences) {
    expression(property.condition);
    expression(property.after);
  }
  for (const { condition, sentences } of protocol.requirements) {
    expression(condition);
    for (const piece of sentences.flat()) if (typeof piece !== 'string') expression(piece.value);
  }
  for (const { duration, condition, trigger, sentence } of protocol.risks) {
    expression(duration);
    expression(condition);
    expression(trigger);
    for (const piece of sentence) if (typeof piece !== 'string') expression(piece.value);
  }
  for (const { payload, cpu } of protocol.messages) for (const cost of [payload, cpu]) expression(cost ?? null);
  for (const { attributes } of protocol.spreads ?? []) Object.values(attributes).forEach(expression);
  listServesExpressions(protocol.serves).forEach(expression);
  protocol.carriers?.sets.forEach(expression);
  for (const name of protocol.connects ?? []) uses.stateRead.add(name);
  for (const each of pauseExpressions(protocol.pauses)) expression(each);
  for (const { holders, parts } of protocol.stores) [holders, ...Object.values(parts)].forEach(expression);
  for (const { value } of protocol.shows ?? []) expression(value ?? null);
  for (const value of Object.values(protocol.scaling ?? {})) if (value !== null && 'kind' in value) expression(value);
  for (const { value } of protocol.sharding?.attributes ?? []) expression(value);
  for (const quorum of protocol.quorums) expression(quorum.value);
  for (const constant of protocol.constants) expression(constant.value);
  for (const parameter of protocol.parameters) expression(parameter.value);
  for (const variable of protocol.state) expression(variable.initial);
  return uses;
}
