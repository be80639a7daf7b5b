import type { Span } from '../../../base/source.ts';
import type { AdversaryCode, Expression, ProtocolCode, Statement } from '../../../language/model/code.ts';
import type { Exploration } from '../../../language/model/exploration.ts';
import type { Budget, FaultySide, System } from '../../../language/model/system.ts';
import { walkExpression, walkStatements } from '../../../language/model/walk.ts';
import { drawsTimes } from './random-draws.ts';

/** What a node can run: a protocol or an adversary. */
export type NodeCode = Pick<ProtocolCode, 'handlers' | 'functions' | 'state'>;

export function budgetsOf({ faultModels }: System, { faults }: Exploration): readonly Budget[] {
  return faults === null ? [] : (faultModels[faults]?.budgets ?? []);
}

export function protocolsOf({ deployments, protocols }: System): readonly ProtocolCode[] {
  return deployments.flatMap(({ protocol }) => protocols[protocol] ?? []);
}

/** The written adversaries that the Byzantine nodes of an exploration can follow. */
export function adversariesOf(system: System, exploration: Exploration): readonly AdversaryCode[] {
  const hasByzantine = budgetsOf(system, exploration).some((budget) => budget.kind === 'byzantine' && budget.count > 0);
  if (!hasByzantine || exploration.adversary !== 'written') return [];
  return system.adversaries.filter(({ protocol }) => protocolsOf(system).some(({ name }) => name === protocol));
}

/** All code that an exploration can run. */
export function codeOf(system: System, exploration: Exploration): readonly NodeCode[] {
  return [...protocolsOf(system), ...adversariesOf(system, exploration)];
}

/** The statements of one kind in all handlers and functions. */
export function statementsOf({ handlers, functions }: NodeCode, kind: Statement['kind']): readonly Statement[] {
  const found: Statement[] = [];
  for (const { body } of [...handlers, ...functions]) {
    walkStatements(body, (statement) => {
      if (statement.kind === kind) found.push(statement);
    });
  }
  return found;
}

/** The nodes that run a protocol, ascending. */
export function membersOf({ deployments }: System): readonly number[] {
  return [...new Set(deployments.flatMap(({ members }) => members))].sort((a, b) => a - b);
}

export type OmissionBudget = Extract<Budget, { readonly side: FaultySide }>;
export type PauseBudget = OmissionBudget & { readonly pause: number };

/** The budgets that allow pauses. */
export function pauseBudgetsIn(budgets: readonly Budget[]): readonly PauseBudget[] {
  return budgets.filter((budget): budget is PauseBudget => budget.kind === 'timing' && budget.count > 0 && budget.pause !== undefined);
}

export function readsClock(code: NodeCode): boolean {
  return clockIn(builtinsReadBy(code)) !== undefined;
}

/** The first read of a clock that the code can't do without, because it isn't behind `has_clock`. */
export function findNeededClock({ handlers, functions, state }: NodeCode): Extract<Expression, { kind: 'given' }> | undefined {
  const parts: Expression[] = [];
  const collect = (part: Expression): void => void parts.push(part);
  for (const { body } of [...handlers, ...functions]) walkStatements(body, () => {}, collect);
  for (const { initial } of state) walkExpression(initial, collect);
  const guarded = new Set<Expression>();
  for (const part of parts.flatMap(listBehindClock)) walkExpression(part, (inner) => void guarded.add(inner));
  const reads = parts.filter((part) => part.kind === 'given').filter((part) => !guarded.has(part));
  return reads.find(({ name }) => name === 'now') ?? reads.find(({ name }) => name === 'monotonic');
}

function listBehindClock(part: Expression): Expression[] {
  const asksForClock = (condition: Expression): boolean =>
    condition.kind === 'binary' && condition.operator === 'and'
      ? asksForClock(condition.left) || asksForClock(condition.right)
      : condition.kind === 'given' && condition.name === 'has_clock';
  if (part.kind === 'conditional') return asksForClock(part.condition) ? [part.then] : [];
  return part.kind === 'binary' && part.operator === 'and' && asksForClock(part.left) ? [part.right] : [];
}

function clockIn(given: ReturnType<typeof builtinsReadBy>): 'now' | 'monotonic' | undefined {
  return (['now', 'monotonic'] as const).find((name) => given.has(name));
}

/** The Boolean parameter at the start of `SWITCH and …` or `not SWITCH and …`, and the value that lets the rest be evaluated. */
interface Guard {
  readonly name: string;
  readonly opensAt: boolean;
}

function guardOf(condition: Expression): Guard | null {
  if (condition.kind === 'binary' && condition.operator === 'and') return guardOf(condition.left);
  if (condition.kind === 'parameter') return { name: condition.name, opensAt: true };
  const isNegated = condition.kind === 'unary' && condition.operator === 'not' && condition.operand.kind === 'parameter';
  return isNegated ? { name: condition.operand.name, opensAt: false } : null;
}

/** Whether every deployment with this parameter keeps the guard closed. */
function isClosed({ deployments }: System, guard: Guard | null): boolean {
  const given = deployments.flatMap((deployment) => deployment.arguments).filter(({ name }) => name === guard?.name);
  return given.length > 0 && given.every(({ value }) => value === !guard?.opensAt);
}

/** The built-in names, such as `now`, that the code reads, each with its first occurrence, except behind the guards to skip. */
export function builtinsReadBy(code: NodeCode | undefined, skips: (guard: Guard) => boolean = () => false): ReadonlyMap<string, Span> {
  const found = new Map<string, Span>();
  if (!code) return found;
  const { handlers, functions, state } = code;
  const skipped = new Set<Expression>();
  const visit = (expression: Expression): void => {
    if (expression.kind === 'binary' && expression.operator === 'and') {
      const guard = guardOf(expression);
      if (guard && skips(guard)) walkExpression(expression.right, (part) => void skipped.add(part));
    }
    if (expression.kind === 'given' && !found.has(expression.name) && !skipped.has(expression)) found.set(expression.name, expression.span);
  };
  for (const { body } of [...handlers, ...functions]) walkStatements(body, () => {}, visit);
  for (const { initial } of state) walkExpression(initial, visit);
  return found;
}

/** Whether an exploration can draw a time. A draw under `if SWITCH and …` doesn't count if no deployment turns the switch on. */
export function canDrawTimes(system: System, exploration: Exploration): boolean {
  const isOff = (condition: Expression): boolean => isClosed(system, guardOf(condition));
  const reachable = (body: readonly Statement[]): readonly Statement[] =>
    body.flatMap((statement) => {
      if (statement.kind !== 'if') return [statement];
      const otherwise = reachable(statement.otherwise);
      // biome-ignore lint/suspicious/noThenProperty: the code's word for the branch; nobody awaits it
      return isOff(statement.condition) ? otherwise : [{ ...statement, then: reachable(statement.then), otherwise }];
    });
  return codeOf(system, exploration).some(({ handlers, functions }) =>
    drawsTimes({ handlers: handlers.map((handler) => ({ ...handler, body: reachable(handler.body) })), functions }),
  );
}

/** The first place at which the code can read `refusing`, given the system's arguments. */
function refusingReadBy(code: NodeCode, system: System): Span | undefined {
  return builtinsReadBy(code, (guard) => isClosed(system, guard)).get('refusing');
}

/** The first read of `refusing` that the code can't do without. Behind `not SWITCH and …`, a read is only a shortcut. */
export function refusingNeededBy(code: NodeCode, system: System): Span | undefined {
  return builtinsReadBy(code, (guard) => !guard.opensAt || isClosed(system, guard)).get('refusing');
}

/** Whether the search can show crashed nodes in `refusing`. If it can't, the set stays empty. */
export function canTrackRefusing(system: System, exploration: Exploration): boolean {
  return !exploration.liveness && !budgetsOf(system, exploration).some(({ kind }) => kind === 'outage');
}

export function readsRefusing(system: System, exploration: Exploration): boolean {
  return codeOf(system, exploration).some((code) => refusingReadBy(code, system));
}

/** Whether states record which messages can be lost. Otherwise, any message may stay in flight forever, which covers its loss. */
export function tracksLosses({ duration, liveness, rules }: Exploration): boolean {
  return duration !== null || liveness || (rules !== undefined && rules.instant.length + rules.inFlight.length > 0);
}
