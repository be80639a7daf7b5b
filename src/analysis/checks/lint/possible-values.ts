import { WeakMemo } from '../../../base/memo.ts';
import type { Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { type Environment, evaluate } from '../../../language/model/evaluate/evaluate.ts';
import type { Value } from '../../../language/model/values.ts';
import { childrenOf } from '../../../language/model/walk.ts';
import { tryEvaluate } from '../../facts/expressions.ts';
import { contentsOf } from './contents.ts';
import { usesOf } from './uses.ts';

/*
 * A value-set analysis of state variables. Each variable starts with its initial value and gains the values of all
 * assignments to it, until a fixed point is reached. A set that grows too large, or that depends on a run, widens to
 * "any value".
 */

/** The values that a variable or expression may have, or null for any value. */
export type PossibleValues = readonly Value[] | null;

/** Looks up the possible values of a state variable. `node` is its owner in a property, or null for the current node. */
export type StateValues = (name: string, node: Expression | null) => PossibleValues;

/** Limits on the values tracked per variable, and on the combinations evaluated per expression. */
const maxValues = 24;
const maxCombinations = 256;

const known = new WeakMemo<ProtocolCode, ReadonlyMap<string, PossibleValues>>();

/**
 * The values that each state variable of an honest node can ever have: its initial value and what handlers assign, where
 * that is a constant, a choice of constants or other such state. Sound: every value that a run can give is among them.
 */
export function possibleValues(protocol: ProtocolCode): StateValues {
  const values = known.get(protocol, reachable);
  return (name) => values.get(name) ?? null;
}

/** Only the initial values. They are null if they depend on the deployment or the node, and for the state of used protocols. */
export function initialValues(protocol: ProtocolCode): StateValues {
  return (name) => {
    const variables = protocol.state.filter((variable) => variable.name === name);
    return variables.length === 0 ? null : joined(variables.map(({ initial }) => valuesOf(initial, protocol, () => null)));
  };
}

function reachable(protocol: ProtocolCode): Map<string, PossibleValues> {
  const assignments = bodiesThatRun(protocol)
    .flatMap((body) => contentsOf(body).statements.filter((statement) => statement.kind === 'assign'))
    .filter(({ place }) => place.root.kind === 'state');
  // Most variables can hold any value, which a quick look at their assignments shows.
  const open = new Set(assignments.filter(isOpen).map(({ place }) => place.root.name));
  const initial = initialValues(protocol);
  const values = new Map(protocol.state.filter(({ name }) => !open.has(name)).map(({ name }) => [name, initial(name, null)]));
  const of: StateValues = (name) => values.get(name) ?? null;
  const others = assignments.filter(({ place }) => !open.has(place.root.name));
  for (let changed = true; changed;) {
    changed = false;
    for (const { place, value } of others) {
      const { root } = place;
      const before = of(root.name, null);
      if (before === null) continue;
      const after = joined([before, valuesOf(value, protocol, of)]);
      if (after !== null && after.length === before.length) continue;
      values.set(root.name, after);
      changed = true;
    }
  }
  return values;
}

function isOpen({ place, operator, value }: Statement & { readonly kind: 'assign' }): boolean {
  return place.steps.length > 0 || operator !== 'set' || needsRun(value);
}

/** All bodies except handlers of timers that are never set and uncalled functions. A Byzantine node can send any message. */
function bodiesThatRun(protocol: ProtocolCode): readonly (readonly Statement[])[] {
  const { timersSet, called } = usesOf(protocol);
  return [
    ...protocol.handlers.filter(({ trigger }) => trigger.kind !== 'timeout' || timersSet.has(trigger.timer)).map(({ body }) => body),
    ...protocol.functions.filter(({ name }) => called.has(name)).map(({ body }) => body),
  ];
}

/** The possible values of an expression, found by evaluating it for all combinations of the state that it reads. */
export function valuesOf(expression: Expression, protocol: ProtocolCode, state: StateValues): PossibleValues {
  if (expression.kind === 'state') return state(expression.name, null);
  if (expression.kind === 'remote-state') return state(expression.name, expression.node);
  if (expression.kind === 'literal') return [expression.value];
  if (expression.kind === 'convert' && expression.type.kind === 'Data') return null;
  if (expression.kind === 'convert') return valuesOf(expression.value, protocol, state);
  if (expression.kind === 'conditional') {
    return joined([valuesOf(expression.then, protocol, state), valuesOf(expression.otherwise, protocol, state)]);
  }
  if (needsRun(expression)) return null;
  const leaves = stateIn(expression);
  const choices: Value[][] = [];
  for (const leaf of leaves) {
    const values = state(leaf.name, leaf.kind === 'remote-state' ? leaf.node : null);
    if (values === null) return null;
    choices.push([...values]);
  }
  if (choices.reduce((product, { length }) => product * length, 1) > maxCombinations) return null;
  const environment = constantEnvironment(protocol);
  let results: PossibleValues = [];
  for (const combination of combinations(choices)) {
    const at = new Map(leaves.map((leaf, index) => [leaf as Expression, combination[index] as Value]));
    const result = tryEvaluate(replaced(expression, at), environment);
    results = result === undefined ? null : joined([results, [result]]);
    if (results === null) return null;
  }
  return results;
}

/** Whether the first operand has no value before a run. This shortcut avoids an exception for most expressions. */
function needsRun(expression: Expression): boolean {
  switch (expression.kind) {
    case 'binary':
      return needsRun(expression.left);
    case 'field':
    case 'index':
      return needsRun(expression.object);
    default:
      return expression.kind === 'local' || expression.kind === 'given' || expression.kind === 'parameter' || expression.kind === 'call';
  }
}

function stateIn(expression: Expression): (Expression & { readonly kind: 'state' | 'remote-state' })[] {
  if (expression.kind === 'state' || expression.kind === 'remote-state') return [expression];
  return childrenOf(expression).flatMap(stateIn);
}

export function* combinations<T>(choices: readonly (readonly T[])[]): Generator<T[]> {
  const [first, ...rest] = choices;
  if (first === undefined) {
    yield [];
    return;
  }
  for (const value of first) for (const others of combinations(rest)) yield [value, ...others];
}

/** Copies an expression with some parts replaced by literals. Expressions are plain data, so a generic traversal suffices. */
function replaced(expression: Expression, values: ReadonlyMap<Expression, Value>): Expression {
  if (values.size === 0) return expression;
  const visit = (part: unknown): unknown => {
    if (typeof part !== 'object' || part === null) return part;
    if (Array.isArray(part)) return part.map(visit);
    const value = values.get(part as Expression);
    if (value !== undefined) {
      const { type, span } = part as Expression;
      return { kind: 'literal', value, type, span };
    }
    return Object.fromEntries(Object.entries(part).map(([key, inner]) => [key, key === 'span' || key === 'type' ? inner : visit(inner)]));
  };
  return visit(expression) as Expression;
}

/** The union of value sets. It is null if any of them is null, or if the union is too large. */
export function joined(all: readonly PossibleValues[]): PossibleValues {
  if (all.includes(null)) return null;
  const distinct = new Map<string, Value>();
  for (const values of all) for (const value of values ?? []) distinct.set(JSON.stringify(value), value);
  return distinct.size > maxValues ? null : [...distinct.values()];
}

/** An environment with only the deployment-independent parts of a protocol: constants, records and enums. */
function constantEnvironment(protocol: ProtocolCode): Environment {
  const environment: Environment = {
    constant: (name) => {
      const constant = protocol.constants.find((candidate) => candidate.name === name);
      return constant && evaluate(constant.value, environment);
    },
    recordFields: (name) => protocol.records.find((record) => isNamed(record.name, name))?.fields.map((field) => field.name),
    enumMembers: (name) => protocol.enums.find((candidate) => isNamed(candidate.name, name))?.members,
  };
  return environment;
}

/** Whether a declaration has the name that a type gives, which may be qualified by its owner. */
export function isNamed(declared: string, name: string): boolean {
  return declared === name || declared === name.slice(name.indexOf('.') + 1);
}
