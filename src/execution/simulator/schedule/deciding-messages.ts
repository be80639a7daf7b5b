import { WeakMemo } from '../../../base/memo.ts';
import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { walkExpression, walkWithCalls } from '../../../language/model/walk.ts';
import { propertiesOf } from '../cause/property.ts';

/**
 * A static analysis that marks the message types which can decide something. A message decides if its handler, or a
 * function that it calls, tests a quorum, writes state that a property reads, emits an event, or calls a used protocol.
 */
export function decidingMessages(protocol: ProtocolCode): readonly boolean[] {
  return known.get(protocol, findDeciding);
}

const known = new WeakMemo<ProtocolCode, readonly boolean[]>();

function findDeciding(protocol: ProtocolCode): boolean[] {
  const watched = stateOfProperties(protocol);
  return protocol.messages.map(({ name }) =>
    protocol.handlers.some(
      ({ trigger, body }) => trigger.kind === 'message' && trigger.message === name && decides(body, protocol, watched),
    ),
  );
}

function stateOfProperties(protocol: ProtocolCode): ReadonlySet<string> {
  const watched = new Set<string>();
  const bodyOf = bodiesIn(protocol);
  const look = (expression: Expression): void => {
    if (expression.kind === 'remote-state' || expression.kind === 'state') watched.add(expression.name);
  };
  for (const { condition } of propertiesOf(protocol)) {
    walkExpression(condition, (expression) => {
      look(expression);
      if (expression.kind === 'call') walkWithCalls(bodyOf(expression.function), bodyOf, () => {}, look);
    });
  }
  return watched;
}

function decides(body: readonly Statement[], protocol: ProtocolCode, watched: ReadonlySet<string>): boolean {
  let found = false;
  const statement = (each: Statement): void => {
    if (each.kind === 'emit' || each.kind === 'call-used') found = true;
    if (each.kind === 'assign' && each.place.root.kind === 'state' && watched.has(each.place.root.name)) found = true;
  };
  const expression = (each: Expression): void => {
    if (each.kind === 'method' && ['met', 'satisfied', 'blocked'].includes(each.method)) found = true;
  };
  walkWithCalls(body, bodiesIn(protocol), statement, expression);
  return found;
}

function bodiesIn({ functions }: ProtocolCode): (name: string) => readonly Statement[] {
  return (name) => functions.flatMap((code) => (code.name === name ? code.body : []));
}
