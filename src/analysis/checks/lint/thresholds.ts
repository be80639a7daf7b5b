import { WeakMemo } from '../../../base/memo.ts';
import type { Span } from '../../../base/source.ts';
import type { BinaryOperator, Expression, FunctionCode, Handler, ProtocolCode, Statement } from '../../../language/model/code.ts';
import type { Environment } from '../../../language/model/evaluate/evaluate.ts';
import { blocksOf, childrenOf, expressionsOf } from '../../../language/model/walk.ts';
import { subexpressions, tryEvaluate } from '../../facts/expressions.ts';
import { mentioned } from '../../facts/mentions.ts';
import { CollectedSenders, NodeSource } from './collected-senders.ts';
import { codeWith } from './contents.ts';
import { countersOf, type MessageCounter } from './counters.ts';
import { statementsReached } from './reached.ts';
import { alwaysReturns } from './unreachable.ts';

/** A comparison in code between the number of senders collected so far and the number needed. */
export interface Threshold {
  readonly comparison: Expression & { readonly kind: 'binary' };
  /** The counted value: a set of nodes, a map keyed by node, or a message counter. */
  readonly collected: Expression;
  /** The expression that counts: `votes.size`. */
  readonly count: Expression;
  /** The first state variable that collects the senders, or an empty string if it is unknown. */
  readonly state: string;
  /** The nodes that count implicitly: any number added to the count, plus the node itself if it is never collected. */
  readonly beside: number;
  /** The other side of the comparison, if the count is alone on its side. */
  readonly needed: Expression | null;
  /**
   * The group that the senders come from: null for all members, or the name of a role. It is undefined if the protocol
   * has roles and the comparison mentions none or several of them.
   */
  readonly among: string | null | undefined;
  /** The role of the node that counts; null in a protocol without roles. */
  readonly role: string | null;
  /** Whether the node itself may be among those counted. */
  readonly countsItself: boolean;
  /** Whether the node may send itself a counted message, in which case it doesn't also count implicitly. */
  readonly mayHearItself: boolean;
  /** A statement that makes a decision once the threshold is reached, or null if there is none. */
  readonly decides: Span | null;
  /** Whether a decision is also made below the threshold. It then separates cases, as a rate limit does, and waits for nobody. */
  readonly decidesBelow: boolean;
}

const comparisons: ReadonlySet<BinaryOperator> = new Set(['<', '<=', '>', '>=', '==', '!=']);

const known = new WeakMemo<ProtocolCode, readonly Threshold[]>();

/** The thresholds on collected senders in a protocol's handlers and functions, in order. */
export function thresholdsOf(protocol: ProtocolCode): readonly Threshold[] {
  return known.get(protocol, findThresholds);
}

function findThresholds(protocol: ProtocolCode): Threshold[] {
  const counters = countersOf(protocol);
  const counting = codeWith(
    protocol,
    (part) => part.kind === 'binary' && comparisons.has(part.operator) && countIn(part, counters) !== null,
  );
  if (counting.length === 0) return [];
  const gathered = new CollectedSenders(protocol);
  const found: Threshold[] = [];
  const visit = (code: Handler | FunctionCode): void => {
    const { body, role } = code;
    const locals = gathered.localsOf(code);
    const look = (expression: Expression, positive: boolean, gate: (reached: boolean) => Span | null): void => {
      if (expression.kind === 'unary' && expression.operator === 'not') {
        look(expression.operand, !positive, gate);
        return;
      }
      if (expression.kind === 'binary' && comparisons.has(expression.operator)) {
        const counted = countIn(expression, counters);
        const { collected } = counted ?? {};
        const counter = collected?.kind === 'state' ? counters.get(collected.name) : undefined;
        const sources = counter
          ? NodeSource.sender | (counter.self ? NodeSource.self : 0)
          : collected
            ? gathered.sourcesOf(collected, locals)
            : 0;
        if (counted && sources & NodeSource.sender) {
          const countsItself = (sources & NodeSource.self) !== 0;
          const state = collected?.kind === 'state' ? collected.name : gatheringState(counted.collected, gathered);
          const isReached = isReachedWhenTrue(expression, counted.count) === positive;
          const decides = gate(isReached);
          const decidesBelow = gate(!isReached) !== null;
          const among = rolesIn(expression, protocol);
          // A node of a different role isn't among the counted nodes.
          const beside = counted.added + (countsItself || role !== among ? 0 : 1);
          const mayHearItself = counter
            ? [...counter.messages].some((message) => gathered.toItself.has(message))
            : gathered.holds(state, NodeSource.anyone);
          found.push({
            ...counted,
            comparison: expression,
            state,
            beside,
            among,
            role,
            countsItself,
            mayHearItself,
            decides,
            decidesBelow,
          });
          return;
        }
      }
      for (const child of childrenOf(expression)) look(child, positive, gate);
    };
    const block = (statements: readonly Statement[], after: readonly Statement[]): void => {
      statements.forEach((statement, at) => {
        const rest = [...statements.slice(at + 1), ...after];
        const gate = (reached: boolean): Span | null => {
          if (statement.kind !== 'if') return decision([statement, ...rest], protocol);
          if (reached) return decision(statement.then, protocol);
          return decision([...statement.otherwise, ...(statement.then.some(alwaysReturns) ? rest : [])], protocol);
        };
        for (const expression of expressionsOf(statement)) look(expression, true, gate);
        for (const inner of blocksOf(statement)) block(inner, rest);
      });
    };
    block(body, []);
  };
  counting.forEach(visit);
  return found;
}

type Counted = Pick<Threshold, 'collected' | 'count' | 'needed'> & { readonly added: number };

/** Extracts the count and its offset from comparisons such as `votes.size >= k`, `k < votes.size + 1` and `2 * votes.size > n`. */
function countIn(comparison: Expression & { readonly kind: 'binary' }, counters: ReadonlyMap<string, MessageCounter>): Counted | null {
  return countOn(comparison.left, comparison.right, counters) ?? countOn(comparison.right, comparison.left, counters);
}

function countOn(side: Expression, other: Expression, counters: ReadonlyMap<string, MessageCounter>): Counted | null {
  const direct = countOf(side, counters);
  if (direct) return { ...direct, added: 0, needed: other };
  if (side.kind !== 'binary' || (side.operator !== '+' && side.operator !== '*')) return null;
  const left = countOf(side.left, counters);
  const counted = left ?? countOf(side.right, counters);
  const factor = left ? side.right : side.left;
  if (!counted || factor.kind !== 'literal' || typeof factor.value !== 'number') return null;
  return { ...counted, added: side.operator === '+' ? factor.value : 0, needed: null };
}

function countOf(
  expression: Expression,
  counters: ReadonlyMap<string, MessageCounter>,
): { collected: Expression; count: Expression } | null {
  if (expression.kind === 'convert') return countOf(expression.value, counters);
  if (expression.kind === 'state' && counters.has(expression.name)) return { collected: expression, count: expression };
  if (expression.kind !== 'method' || (expression.method !== 'size' && expression.method !== 'count')) return null;
  const { receiver } = expression;
  const { type } = receiver;
  const ofNodes = (type.kind === 'Set' && type.of.kind === 'Node') || (type.kind === 'Map' && type.key.kind === 'Node');
  if (!ofNodes) return null;
  // In `members.count(m => m in acks)`, the collected nodes appear in the condition.
  return { collected: expression.method === 'count' ? expression : receiver, count: expression };
}

function rolesIn(comparison: Expression, protocol: ProtocolCode): string | null | undefined {
  if (protocol.roles.length === 0) return null;
  const [role, ...others] = mentioned(comparison, 'role');
  return others.length === 0 ? role : undefined;
}

function gatheringState(collected: Expression, gathered: CollectedSenders): string {
  const states = subexpressions(collected).filter((part) => part.kind === 'state');
  return states.find(({ name }) => gathered.holds(name, NodeSource.sender))?.name ?? '';
}

/** Whether a larger count makes the comparison true. */
function isReachedWhenTrue({ operator, left }: Expression & { readonly kind: 'binary' }, count: Expression): boolean {
  const onLeft = subexpressions(left).includes(count);
  if (operator === '==') return true;
  if (operator === '!=') return false;
  return onLeft === (operator === '>' || operator === '>=');
}

/** The first statement, including those in called functions, that has a visible or durable effect. */
function decision(statements: readonly Statement[], protocol: ProtocolCode): Span | null {
  return statementsReached(protocol, statements).find((statement) => isDecisive(statement, protocol))?.span ?? null;
}

function isDecisive(statement: Statement, protocol: ProtocolCode): boolean {
  switch (statement.kind) {
    case 'emit':
    case 'send':
    case 'broadcast':
    case 'reply-message':
    case 'reply-call':
      return true;
    case 'assign': {
      const { root } = statement.place;
      return root.kind === 'state' && (protocol.state.find(({ name }) => name === root.name)?.durable ?? false);
    }
    default:
      return false;
  }
}

/**
 * The fewest nodes that reach a threshold among `n` members, including those that count implicitly. Null if no count
 * reaches it, or if it can't be evaluated before a run.
 */
export function sizeReached(
  threshold: Pick<Threshold, 'comparison' | 'count' | 'beside'>,
  n: number,
  environment: Environment,
): number | null {
  const { comparison, count, beside } = threshold;
  const wanted = isReachedWhenTrue(comparison, count);
  for (let size = 0; size <= 2 * n + 64; size++) {
    const value = tryEvaluate(replaced(comparison, count, size), environment);
    if (value === undefined) return null;
    if ((value === true) === wanted) return size + beside;
  }
  return null;
}

/** Substitutes a number for one part of an expression. Only binary operators and conversions are searched. */
function replaced(expression: Expression, part: Expression, value: number): Expression {
  if (expression === part) return { kind: 'literal', value, type: part.type, span: part.span };
  if (expression.kind === 'binary')
    return { ...expression, left: replaced(expression.left, part, value), right: replaced(expression.right, part, value) };
  if (expression.kind === 'convert') return { ...expression, value: replaced(expression.value, part, value) };
  return expression;
}
