import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import { Work } from '../../base/work.ts';
import type { Expression, ProtocolCode, Statement } from '../../language/model/code.ts';
import type { Deployment, System } from '../../language/model/system.ts';
import { deploymentsBehind } from '../../language/model/used-deployments.ts';
import { blocksOf, expressionsOf, someExpression } from '../../language/model/walk.ts';
import { StaticValues } from './cost/static-values.ts';
import { byTimer, effectsOf } from './timer-code.ts';
import { durationRange, shortestTimer } from './timer-durations.ts';

const known = new WeakMemo<System, Map<Deployment, number>>();

/** The shortest time, in ns, after which a deployment or one that it uses may send everything that waits again. Infinity if none does. */
export function findRepeatPeriod(system: System, deployment: Deployment): number {
  const byDeployment = known.get(system, () => new Map());
  return getOrInsert(byDeployment, deployment, () =>
    Math.min(...deploymentsBehind(system, deployment).flatMap((each) => listPeriods(system, each))),
  );
}

/** The periods of the timers that set themselves again, and send a message for each item of a collection. */
function listPeriods(system: System, deployment: Deployment): number[] {
  const protocol = system.protocols[deployment.protocol];
  if (!protocol) return [];
  const values = new StaticValues(system, deployment, new Work(Infinity));
  return [...byTimer(effectsOf(protocol))].flatMap(([name, { handler, sets }]) => {
    const own = sets.filter(({ timer }) => timer === name);
    if (own.length === 0 || !new ItemSends(protocol, values).isIn(handler.body, new Set())) return [];
    return own.map(({ delay }) => durationRange(system, deployment, delay)?.shortest || shortestTimer(system, deployment));
  });
}

const sending: ReadonlySet<Statement['kind']> = new Set(['send', 'broadcast', 'call-used']);

/** A taint analysis from the variables of loops to the messages that are sent in them. */
class ItemSends {
  private readonly entered = new Set<string>();

  constructor(
    private readonly protocol: ProtocolCode,
    private readonly values: StaticValues,
  ) {}

  /** @param outer the locals whose value comes from the item of a loop. */
  isIn(statements: readonly Statement[], outer: ReadonlySet<string>): boolean {
    const items = new Set(outer);
    return statements.some((statement) => {
      const expressions = expressionsOf(statement);
      if (expressions.some((each) => someExpression(each, (part) => this.isInCall(part, items)))) return true;
      const isOfItem = expressions.some((each) => mentions(each, items));
      if (statement.kind === 'let' && isOfItem) items.add(statement.name);
      if (sending.has(statement.kind)) return isOfItem;
      if (statement.kind !== 'for') return this.listPossibleBlocks(statement).some((block) => this.isIn(block, items));
      return this.isIn(statement.body, isOfItem || growsWithItems(statement.domain) ? new Set([...items, statement.variable]) : items);
    });
  }

  private isInCall(call: Expression, items: ReadonlySet<string>): boolean {
    if (call.kind !== 'call') return false;
    const { parameters = [], body = [] } = this.protocol.functions.find(({ name }) => name === call.function) ?? {};
    const passed = call.arguments.flatMap((argument, at) => (mentions(argument, items) ? (parameters[at]?.name ?? []) : []));
    const key = `${call.function} ${passed}`;
    if (this.entered.has(key) || makesProgress(body)) return false;
    this.entered.add(key);
    return this.isIn(body, new Set(passed));
  }

  private listPossibleBlocks(statement: Statement): readonly (readonly Statement[])[] {
    if (statement.kind !== 'if') return blocksOf(statement);
    const isTrue = this.values.condition(statement.condition, null);
    if (isTrue === null) return blocksOf(statement);
    return [isTrue ? statement.then : statement.otherwise];
  }
}

/** A function that changes more than the entry of an item moves on to new work, rather than repeating the old. */
function makesProgress(statements: readonly Statement[]): boolean {
  return statements.some((each) =>
    each.kind === 'assign' ? each.place.root.kind === 'state' && each.place.steps.length === 0 : blocksOf(each).some(makesProgress),
  );
}

function mentions(expression: Expression, locals: ReadonlySet<string>): boolean {
  return someExpression(expression, (part) => part.kind === 'local' && locals.has(part.name));
}

/** A backlog adds no nodes, and a range up to a quotient counts batches. */
function growsWithItems(domain: Expression): boolean {
  const { type } = domain;
  if (type.kind === 'Range') return !someExpression(domain, (part) => part.kind === 'binary' && part.operator === '/');
  if (type.kind === 'Map') return type.key.kind !== 'Node';
  return 'of' in type && type.of.kind !== 'Node';
}
