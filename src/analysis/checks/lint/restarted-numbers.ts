import type { Finding } from '../../../findings/finding.ts';
import type { Expression, ProtocolCode, Statement, StateVariable } from '../../../language/model/code.ts';
import { childrenOf, walkStatements } from '../../../language/model/walk.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { contentsOf } from './contents.ts';
import { makeDurable } from './fixes.ts';
import { expectsRecovery } from './lost-promise.ts';
import { statementsReached } from './reached.ts';

/**
 * DS4028: a `var` provides sequence numbers, and the receiver drops messages below the highest number that it has seen
 * from each sender. After a crash the sender counts from the beginning, so all its messages are dropped as stale.
 */
export function restartedNumbers(protocol: ProtocolCode): Finding[] {
  if (!expectsRecovery(protocol)) return [];
  const counters = countersOf(protocol);
  if (counters.length === 0) return [];
  const { numbered, remembered, compared } = uses(protocol, new Set(counters.map(({ name }) => name)));
  return counters.flatMap((counter): Finding[] => {
    const field = [...(numbered.get(counter.name) ?? [])].find((name) => remembered.has(name) && compared.has(name));
    const comparison = field === undefined ? undefined : compared.get(field);
    if (comparison === undefined) return [];
    return [
      {
        code: 'DS4028',
        severity: 'warning',
        span: counter.nameSpan,
        message: `After a crash, \`${counter.name}\` is reset, so the node's new messages look stale: the receiver remembers the highest number it has seen.`,
        why: 'All new messages are dropped until their numbers exceed those from before the crash, and no error is reported.',
        help: `Declare it \`durable ${counter.name}\`, so that numbers are never reused.`,
        labels: [{ span: comparison, message: 'lower numbers are dropped here' }],
        fixes: [{ ...makeDurable(counter), preferred: true }],
      },
    ];
  });
}

/** Volatile integer variables that are only ever increased. */
function countersOf(protocol: ProtocolCode): readonly StateVariable[] {
  const added = new Set<string>();
  const set = new Set<string>();
  const visit = (statement: Statement): void => {
    if (statement.kind !== 'assign' || statement.place.root.kind !== 'state') return;
    (statement.operator === 'add' ? added : set).add(statement.place.root.name);
  };
  for (const { body } of [...protocol.handlers, ...protocol.functions]) contentsOf(body).statements.forEach(visit);
  const recovery = protocol.handlers.filter(({ trigger }) => trigger.kind === 'recover');
  for (const statement of recovery.flatMap(({ body }) => statementsReached(protocol, body))) {
    if (statement.kind === 'assign') set.add(statement.place.root.name);
  }
  return protocol.state.filter(({ name, type, durable }) => !durable && type.kind === 'Int' && added.has(name) && !set.has(name));
}

interface CounterUses {
  /** For each counter, the fields of messages and records that it is written to, such as `Reading.seq`. */
  readonly numbered: ReadonlyMap<string, ReadonlySet<string>>;
  /** The fields that are stored in a map keyed by node. */
  readonly remembered: ReadonlySet<string>;
  /** The fields that are compared with an entry of such a map, with the span of the comparison. */
  readonly compared: ReadonlyMap<string, Finding['span']>;
}

function uses(protocol: ProtocolCode, counters: ReadonlySet<string>): CounterUses {
  const numbered = new Map<string, Set<string>>();
  const remembered = new Set<string>();
  const compared = new Map<string, Finding['span']>();
  const byNode = new Set(protocol.state.filter(({ type }) => type.kind === 'Map' && type.key.kind === 'Node').map(({ name }) => name));
  const fill = (of: string, names: readonly { readonly name: string }[] | undefined, values: readonly Expression[]): void =>
    values.forEach((value, at) => {
      for (const state of statesIn(value)) {
        if (counters.has(state)) numbered.set(state, (numbered.get(state) ?? new Set()).add(`${of}.${names?.[at]?.name}`));
      }
    });
  const look = (expression: Expression): void => {
    if (expression.kind === 'record') {
      fill(expression.record, protocol.records.find(({ name }) => name === expression.record)?.fields, expression.fields);
    }
    if (expression.kind !== 'binary' || !orders.has(expression.operator)) return;
    for (const [received, kept] of [
      [expression.left, expression.right],
      [expression.right, expression.left],
    ] as const) {
      if ([...statesIn(kept)].some((name) => byNode.has(name)))
        for (const field of fieldsIn(received)) compared.set(field, expression.span);
    }
  };
  for (const { body } of [...protocol.handlers, ...protocol.functions]) {
    walkStatements(
      body,
      (statement) => {
        if (statement.kind === 'send' || statement.kind === 'broadcast' || statement.kind === 'reply-message') {
          fill(statement.message, protocol.messages.find(({ name }) => name === statement.message)?.fields, statement.fields);
        }
        if (statement.kind === 'assign' && byNode.has(statement.place.root.name))
          for (const field of fieldsIn(statement.value)) remembered.add(field);
      },
      look,
    );
  }
  return { numbered, remembered, compared };
}

const orders: ReadonlySet<string> = new Set(['<', '<=', '>', '>=']);

/** The state variables that an expression mentions. */
function statesIn(expression: Expression): ReadonlySet<string> {
  return new Set(subexpressions(expression).flatMap((part) => (part.kind === 'state' ? [part.name] : [])));
}

/** The fields of messages and records, such as `Reading.seq`, that an expression reads. */
function fieldsIn(expression: Expression): readonly string[] {
  if (expression.kind === 'field') {
    const { type } = expression.object;
    return type.kind === 'Record' || type.kind === 'Message' ? [`${type.name}.${expression.name}`] : [];
  }
  return childrenOf(expression).flatMap(fieldsIn);
}
