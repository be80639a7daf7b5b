import { WeakMemo } from '../../base/memo.ts';
import { flowQuestions } from '../../language/model/builtins/questions.ts';
import type { ProtocolCode } from '../../language/model/code.ts';
import type { Budget, System } from '../../language/model/system.ts';
import type { SystemCode } from '../../language/model/system-code.ts';

type Mentions = ReadonlyMap<string, ReadonlySet<string>>;

/** The names that each subtree of the (immutable) code mentions, grouped by kind. */
const known = new WeakMemo<object, Mentions>();

const none: ReadonlySet<string> = new Set();

/**
 * The names of one kind (`parameter`, `constant`, `quorum`, …) that the code mentions at any depth. It works on any subtree, since
 * every expression carries its kind and name.
 */
export function mentioned(code: unknown, kind: string): ReadonlySet<string> {
  if (typeof code !== 'object' || code === null) return none;
  if (!Array.isArray(code)) return known.get(code, mentionsIn).get(kind) ?? none;
  // Cache the elements rather than the array, which callers often create just for this query.
  const found = new Set<string>();
  for (const part of code) for (const name of mentioned(part, kind)) found.add(name);
  return found;
}

/** Whether the code mentions this name of one kind at any depth. */
export function mentions(code: unknown, kind: string, name: string): boolean {
  if (Array.isArray(code)) return code.some((part) => mentions(part, kind, name));
  return typeof code === 'object' && code !== null && known.get(code, mentionsIn).get(kind)?.has(name) === true;
}

function mentionsIn(code: object): Mentions {
  return collect(code, new Map());
}

function collect(code: object, found: Map<string, Set<string>>): Mentions {
  if ('kind' in code && typeof code.kind === 'string' && 'name' in code && typeof code.name === 'string') add(found, code.kind, code.name);
  if ('function' in code && typeof code.function === 'string') add(found, 'function', code.function);
  for (const key in code) {
    const part = (code as Record<string, unknown>)[key];
    // A name in a requirement's sentence is only shown. It must not count as something that the requirement checks.
    if (typeof part === 'object' && part !== null && key !== 'sentences' && key !== 'hints') collect(part, found);
  }
  return found;
}

function add(found: Map<string, Set<string>>, kind: string, name: string): void {
  const names = found.get(kind);
  if (names === undefined) found.set(kind, new Set([name]));
  else names.add(name);
}

/** Whether clauses depend on load, message counts or delays, which require an analysis of the handlers. */
export function asksForFlow(clauses: unknown, protocol: ProtocolCode, system: System): boolean {
  return asksForLoad(clauses, protocol, system) || asksForCosts(clauses, protocol);
}

/** Whether the clauses depend on the utilization of members. */
function asksForLoad(clauses: unknown, protocol: ProtocolCode, { faultModels }: System): boolean {
  const given = mentioned([clauses, definitionsOf(protocol)], 'given');
  return (
    given.has('utilisation') ||
    given.has('handling_time') ||
    (given.has('slow_utilisation') && faultModels.some(({ budgets }) => budgets.some(isSlow)))
  );
}

/** Whether the clauses depend on the messages or delays of a call. */
export function asksForCosts(clauses: unknown, protocol: ProtocolCode): boolean {
  return [...mentioned([clauses, definitionsOf(protocol)], 'intrinsic')].some((name) => Object.hasOwn(flowQuestions, name));
}

const definitions = new WeakMemo<ProtocolCode, object>();

/** The constants and functions as one subtree, whose mentions are then cached together. */
function definitionsOf(protocol: ProtocolCode): object {
  return definitions.get(protocol, ({ constants, functions }) => ({ constants, functions }));
}

const isSlow = (budget: Budget): boolean => budget.kind === 'timing' && budget.factor > 1;

/** The protocol's parameters on which a requirement depends, through its quorums, constants, functions and placement too. */
export function parametersOf(protocol: ProtocolCode, requirement: number): ReadonlySet<string> {
  return parametersIn(protocol, protocol.requirements[requirement]?.condition);
}

/** The same for any condition. */
export function parametersIn(protocol: ProtocolCode, condition: unknown): ReadonlySet<string> {
  const code = withDependencies(protocol, condition);
  const { sharding } = protocol;
  const isPlaced = sharding !== undefined && (sharding.name === null || mentioned(code, 'constant').has(sharding.name));
  return mentioned(isPlaced ? [code, withDependencies(protocol, sharding.attributes)] : code, 'parameter');
}

/** The parameters on which the lengths of a protocol's own pauses depend. */
export function parametersOfPauses(protocol: ProtocolCode): ReadonlySet<string> {
  const attributes = protocol.pauses?.own.map((pause) => pause.attributes);
  return mentioned(withDependencies(protocol, attributes), 'parameter');
}

/** Some code of a protocol, with the definitions of all quorums, constants, functions and derived parameters on which it depends. */
export function withDependencies(protocol: ProtocolCode, start: unknown): readonly unknown[] {
  if (typeof start !== 'object' || start === null) return collectDependencies(protocol, start);
  return dependencies.get(protocol, () => new WeakMemo()).get(start, () => collectDependencies(protocol, start));
}

const dependencies = new WeakMemo<ProtocolCode, WeakMemo<object, readonly unknown[]>>();

function collectDependencies(protocol: ProtocolCode, start: unknown): unknown[] {
  const seen = new Set<unknown>();
  const visit = (code: unknown): void => {
    if (code === undefined || seen.has(code)) return;
    seen.add(code);
    for (const name of mentioned(code, 'quorum')) visit(protocol.quorums.find((quorum) => quorum.name === name)?.value);
    for (const name of mentioned(code, 'constant')) visit(protocol.constants.find((constant) => constant.name === name)?.value);
    for (const name of protocol.product ? mentioned(code, 'parameter') : []) {
      visit(protocol.parameters.find((parameter) => parameter.name === name && parameter.isDerived)?.value ?? undefined);
    }
    for (const name of mentioned(code, 'function')) visit(protocol.functions.find((known) => known.name === name)?.body);
  };
  visit(start);
  return [...seen];
}

/** The constants on which group sizes, a run's arguments or a fault model's budgets depend, directly or through other constants. */
export function constantsOf(code: SystemCode, groups: readonly string[], run: number, faultModel: string | null): Set<string> {
  const direct = mentioned(
    [
      code.groups.filter((group) => groups.includes(group.name)).map((group) => group.size),
      code.runs[run],
      code.faultModels.find((model) => model.name === faultModel),
      code.quorums,
    ],
    'constant',
  );
  // Later constants may be made of earlier ones.
  const found = new Set(direct);
  for (const constant of code.constants.toReversed()) {
    if (found.has(constant.name)) for (const name of mentioned(constant.value, 'constant')) found.add(name);
  }
  return found;
}
