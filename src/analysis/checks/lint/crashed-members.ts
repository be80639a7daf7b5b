import type { Finding } from '../../../findings/finding.ts';
import type { Expression, Property, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { walkExpression } from '../../../language/model/walk.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { asWritten } from '../../wording/expression-text.ts';
import { atomsOf, decide, truthOf } from './decide.ts';
import { initialValues, type StateValues } from './possible-values.ts';
import { environmentOf } from './small-deployments.ts';
import { sizeReached } from './thresholds.ts';

/** A part of an `eventually` that requires something of members, whether or not they are up. */
export interface MemberWait {
  readonly property: Property;
  /** `forall m in members: …`, or the comparison of a count over members. */
  readonly part: Expression;
  /** The expression `members`, if a quantifier ranges over it. */
  readonly domain: Expression | null;
  /** The comparison and the count in it, or null if every member is needed. */
  readonly count: { readonly comparison: Expression & { readonly kind: 'binary' }; readonly count: Expression } | null;
  /** Whether a crash resets the required state. If not, only a member that crashes too early lacks that state. */
  readonly lost: boolean;
}

/**
 * Finds where `eventually` properties wait for members: a quantifier or count over `members` whose body is false for a
 * node that has done nothing. A crashed member stays in `members`, with its `var` state reset and its `durable` state
 * unchanged.
 */
export function waitsForMembers(protocol: ProtocolCode): MemberWait[] {
  return protocol.eventualities.flatMap((property) => {
    const waits: MemberWait[] = [];
    const look = (expression: Expression): void => {
      if (expression.kind === 'binary' && expression.operator === 'and') {
        look(expression.left);
        look(expression.right);
        return;
      }
      if (expression.kind === 'convert') {
        look(expression.value);
        return;
      }
      if (expression.kind === 'quantifier') {
        const { quantifier, domain, variable, body } = expression;
        const lost = quantifier === 'forall' && isMembers(domain) ? lacks(body, variable, protocol) : null;
        if (lost === null) look(body);
        else waits.push({ property, part: expression, domain, count: null, lost: lost === 'lost' });
        return;
      }
      const all = lambdaOver(expression, 'all');
      if (all) {
        const lost = lacks(all.body, all.variable, protocol);
        if (lost !== null) waits.push({ property, part: expression, domain: all.domain, count: null, lost: lost === 'lost' });
        return;
      }
      const counted = countOfMembers(expression);
      if (counted === null) return;
      const lost = lacks(counted.body, counted.variable, protocol);
      if (lost !== null) waits.push({ property, part: expression, domain: null, count: counted, lost: lost === 'lost' });
    };
    look(property.condition);
    return waits;
  });
}

function isMembers(expression: Expression): boolean {
  return expression.kind === 'given' && expression.name === 'members';
}

function lambdaOver(
  expression: Expression,
  method: string,
): { readonly domain: Expression; readonly variable: string; readonly body: Expression } | null {
  if (expression.kind !== 'method' || expression.method !== method || !isMembers(expression.receiver)) return null;
  const [lambda] = expression.arguments;
  const variable = lambda?.kind === 'lambda' ? lambda.parameters[0] : undefined;
  return lambda?.kind === 'lambda' && variable !== undefined ? { domain: expression.receiver, variable, body: lambda.body } : null;
}

/** `members.count(m => …) >= k` and `members.filter(m => …).size >= k`, either way round. */
function countOfMembers(expression: Expression): (MemberWait['count'] & { readonly variable: string; readonly body: Expression }) | null {
  if (expression.kind !== 'binary' || !['==', '>=', '>', '<=', '<'].includes(expression.operator)) return null;
  for (const count of [expression.left, expression.right]) {
    const inner = count.kind === 'method' && count.method === 'size' ? lambdaOver(count.receiver, 'filter') : lambdaOver(count, 'count');
    if (!inner) continue;
    // Only lower bounds and equalities can fail because of a missing member.
    const more = expression.operator === '==' || (count === expression.left) === expression.operator.startsWith('>');
    return more ? { comparison: expression, count, variable: inner.variable, body: inner.body } : null;
  }
  return null;
}

/**
 * Whether the body is false of a crashed member: `lost` if resetting its `var` state makes it false, `late` if it is false of a
 * member that has done nothing yet. Null if neither is certain.
 */
function lacks(body: Expression, variable: string, protocol: ProtocolCode): 'lost' | 'late' | null {
  if (decide(body, protocol, afterCrash(variable, protocol)).answer === false) return 'lost';
  // Variables that `on start` always sets are set before a node can crash.
  const set = new Set(
    protocol.handlers.flatMap(({ trigger, body: code }) => (trigger.kind === 'start' ? setInAnyCase(code, protocol) : [])),
  );
  const initial = initialValues(protocol);
  const untouched: StateValues = (name, node) => (set.has(name) ? null : initial(name, node));
  return decide(body, protocol, ofNode(variable, untouched)).answer === false ? 'late' : null;
}

function setInAnyCase(statements: readonly Statement[], protocol: ProtocolCode): string[] {
  return statements.flatMap((statement) => {
    if (statement.kind === 'assign') return [statement.place.root.name];
    if (statement.kind !== 'do' || statement.call.kind !== 'call') return [];
    const { call } = statement;
    const code = protocol.functions.find(({ name }) => name === call.function);
    // Follow only one level of calls, since deeper calls may depend on conditions.
    return code?.body.flatMap((inner) => (inner.kind === 'assign' ? [inner.place.root.name] : [])) ?? [];
  });
}

/** The state of the bound node after a crash. The state of other nodes is unknown. */
function afterCrash(variable: string, protocol: ProtocolCode): StateValues {
  const initial = initialValues(protocol);
  const isVolatile = (name: string): boolean => protocol.state.every((state) => state.name !== name || !state.durable);
  return ofNode(variable, (name, node) => (isVolatile(name) ? initial(name, node) : null));
}

function ofNode(variable: string, values: StateValues): StateValues {
  return (name, node) => (node?.kind === 'local' && node.name === variable ? values(name, node) : null);
}

/** DS4022: an `eventually` that waits for every member, even for crashed ones. */
export function waitsForEverybody(protocol: ProtocolCode): Finding[] {
  return waitsForMembers(protocol)
    .filter(({ count }) => count === null || [2, 3, 4, 7, 10].every((n) => neededOf(count, n, protocol) === n))
    .map(({ property, part, domain, lost }) => ({
      code: 'DS4022',
      severity: 'information',
      span: part.span,
      message: `\`${property.name}\` waits for every member, even one that ${lost ? 'has crashed' : 'crashed too early'}.`,
      why: `A crashed node stays in \`members\`, ${lost ? 'and its `var` state is reset' : 'but does nothing more'}. If it never comes back, the property can't become true.`,
      help: 'Use `correct`: the members that are up and not Byzantine.',
      fixes: domain
        ? [{ title: 'Use `correct` instead of `members`', edits: [{ span: domain.span, text: 'correct' }], preferred: true }]
        : [],
    }));
}

/** The number of members out of n that a count must reach, or null if that is unknown. */
function neededOf(count: NonNullable<MemberWait['count']>, n: number, protocol: ProtocolCode): number | null {
  return sizeReached({ ...count, beside: 0 }, n, environmentOf(protocol, n, new Map()));
}

/**
 * DS4023: an invariant over `members` that a crash breaks although nothing is wrong: it compares durable state with a `var` of
 * the same node, and a crash resets the `var`.
 */
export function brokenByCrash(protocol: ProtocolCode): Finding[] {
  return protocol.invariants.flatMap((property) => {
    const { condition } = property;
    if (condition.kind !== 'quantifier' || condition.quantifier !== 'forall' || !isMembers(condition.domain)) return [];
    const { domain, variable, body } = condition;
    const reset = resetBreaks(body, variable, protocol);
    if (reset === null) return [];
    const [name] = reset;
    return [
      {
        code: 'DS4023',
        severity: 'information',
        span: property.nameSpan,
        message: `A crash alone can break \`${property.name}\`: it resets \`${name}\`, but not durable state.`,
        why: 'An invariant over `members` also covers crashed ones. A run would report a violation although the protocol did nothing wrong.',
        help: `Use \`correct\`, or make \`${name}\` durable.`,
        labels: [{ span: body.span, message: `\`${asWritten(body).slice(0, 80)}\`` }],
        fixes: [{ title: 'Use `correct` instead of `members`', edits: [{ span: domain.span, text: 'correct' }] }],
      },
    ];
  });
}

/** The most conditions for which all truth assignments are enumerated. */
const maxParts = 8;

/**
 * The `var`s whose reset turns the condition from true to false for some values of the durable parts; null when none does,
 * or when the condition has parts of other kinds.
 */
function resetBreaks(body: Expression, variable: string, protocol: ProtocolCode): readonly string[] | null {
  const parts = atomsOf(body);
  const kinds = parts.map((part) => readsOf(part, variable, protocol));
  if (parts.length > maxParts || kinds.includes('other') || !kinds.includes('var') || !kinds.includes('durable')) return null;
  const crashed = afterCrash(variable, protocol);
  const reset = parts.map((part, at) => (kinds[at] === 'var' ? decide(part, protocol, crashed).answer : null));
  if (reset.some((answer, at) => kinds[at] === 'var' && answer === null)) return null;
  const holds = (answers: readonly boolean[]): boolean => truthOf(body, (atom) => answers[parts.indexOf(atom)] as boolean);
  for (let bits = 0; bits < 1 << parts.length; bits++) {
    const before = parts.map((_, at) => ((bits >> at) & 1) === 1);
    const after = before.map((answer, at) => reset[at] ?? answer);
    if (!holds(before) || holds(after)) continue;
    const changed = parts.filter((_, at) => before[at] !== after[at]);
    return [...new Set(changed.flatMap(statesIn))];
  }
  return null;
}

/** Whether a part reads only the node's `var`s, only its durable state, or anything else. */
function readsOf(part: Expression, variable: string, protocol: ProtocolCode): 'var' | 'durable' | 'other' {
  const kinds = new Set<'var' | 'durable' | 'other'>();
  walkExpression(part, (inner) => {
    if (inner.kind === 'quantifier' || inner.kind === 'call' || inner.kind === 'state') kinds.add('other');
    if (inner.kind !== 'remote-state') return;
    const own = inner.node.kind === 'local' && inner.node.name === variable;
    const durable = protocol.state.find(({ name }) => name === inner.name)?.durable;
    kinds.add(!own || durable === undefined ? 'other' : durable ? 'durable' : 'var');
  });
  const [kind] = kinds;
  return kinds.size === 1 && kind !== undefined ? kind : 'other';
}

function statesIn(part: Expression): string[] {
  return subexpressions(part).flatMap((inner) => (inner.kind === 'remote-state' ? [inner.name] : []));
}
