import { WeakMemo } from '../../../base/memo.ts';
import type { Span } from '../../../base/source.ts';
import type { Expression, Handler, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { blocksOf, childrenOf, expressionsOf } from '../../../language/model/walk.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { contentsOf } from './contents.ts';
import { statementsReached } from './reached.ts';
import { alwaysReturns } from './unreachable.ts';

/*
 * A taint analysis of handlers, used by the lints about state that a crash loses. It tracks which values come from
 * received data, the clock or state variables, through both data flow and control flow, with function calls inlined. A
 * variable that is set from received data before a reply is a promise: the receiver may rely on the node to remember
 * it.
 */

/**
 * The receiver of a reply. Peers and clients are kept apart: a promise to peers shows in later replies to peers,
 * whereas a hint for clients, such as the current leader, is no promise.
 */
export type Audience = 'peer' | 'client';

/** How the replies of one handler relate to state variables. */
export interface AnswerEffects {
  /** State that is set from received data (or at the start) before a reply or announcement, with the spans of both. */
  readonly promised: readonly { readonly state: string; readonly audience: Audience; readonly assigned: Span; readonly answered: Span }[];
  /** State that a reply contains, or that determines the reply through a test-and-set or a comparison with received data or the clock. */
  readonly deciding: readonly { readonly state: string; readonly audience: Audience; readonly answered: Span }[];
}

/** The inputs that the value of an expression depends on. */
interface Origin {
  /** Whether the value depends on the message, its sender or the call. */
  readonly received: boolean;
  /** Whether the value depends on the node's clock, as the expiry of a lease does. */
  readonly clock: boolean;
  /** Whether the value is the sender itself. */
  readonly sender: boolean;
  readonly states: ReadonlySet<string>;
  /** State compared with received data or the clock on the way to this value. */
  readonly compared: ReadonlySet<string>;
}

const nothing: Origin = { received: false, clock: false, sender: false, states: new Set(), compared: new Set() };

/** The work limit for one handler, including inlined functions. Code beyond the limit isn't analyzed. */
const maxSteps = 20_000;

const known = new WeakMemo<Handler, AnswerEffects>();

/** Analyzes a handler, with its function calls inlined, for the state that it promises and the state that decides its replies. */
export function answerEffects(protocol: ProtocolCode, handler: Handler): AnswerEffects {
  return known.get(handler, () => (mayAnswer(protocol, handler) ? readEffects(protocol, handler) : { promised: [], deciding: [] }));
}

/** Whether a handler can reply at all. Most can't, which saves inlining their functions. */
function mayAnswer(protocol: ProtocolCode, { trigger, body }: Handler): boolean {
  if (trigger.kind === 'start') return true;
  const knowsSender = trigger.kind === 'message' && trigger.sender !== null;
  if (knowsSender && contentsOf(body).statements.some(({ kind }) => kind === 'send')) return true;
  return statementsReached(protocol, body).some(
    ({ kind }) => kind === 'reply-message' || (kind === 'reply-call' && trigger.kind === 'operation'),
  );
}

function readEffects(protocol: ProtocolCode, handler: Handler): AnswerEffects {
  const reading = new TaintAnalysis(protocol, handler);
  const { trigger } = handler;
  const received: Origin = { ...nothing, received: true };
  const locals = new Map<string, Origin>();
  if (trigger.kind === 'message' || trigger.kind === 'operation') locals.set(trigger.variable, received);
  if (trigger.kind === 'message' && trigger.sender) locals.set(trigger.sender, { ...received, sender: true });
  reading.block(handler.body, { locals, enclosing: nothing, control: nothing, assigned: new Map(), returned: [] });
  return { promised: reading.promised, deciding: reading.deciding };
}

/** The state of the analysis along one path through the code. */
interface Path {
  readonly locals: Map<string, Origin>;
  /** The origin of the conditions of the enclosing statements. */
  enclosing: Origin;
  /** Like `enclosing`, plus the guards passed so far: conditions whose other branch has returned. */
  control: Origin;
  /** The state that has been set from received data so far. Paths share the map and copy it on write. */
  assigned: ReadonlyMap<string, Span>;
  /** The origins of the values that the current function may return. */
  readonly returned: Origin[];
}

class TaintAnalysis {
  readonly promised: AnswerEffects['promised'][number][] = [];
  readonly deciding: AnswerEffects['deciding'][number][] = [];
  private readonly active: string[] = [];
  /** The state that the handler's own conditions have read so far. A flag that only its functions test is usually a mode, not a vote. */
  private readonly tested = new Set<string>();
  /** Whether this is `on start`. State that is set there is treated like received data, because it is produced only once. */
  private readonly starts: boolean;
  private steps = 0;

  constructor(
    private readonly protocol: ProtocolCode,
    private readonly handler: Handler,
  ) {
    this.starts = handler.trigger.kind === 'start';
  }

  block(statements: readonly Statement[], path: Path): void {
    for (const statement of statements) {
      if (++this.steps > maxSteps) return;
      this.statement(statement, path);
      if (alwaysReturns(statement)) return;
    }
  }

  private statement(statement: Statement, path: Path): void {
    switch (statement.kind) {
      case 'let':
        path.locals.set(statement.name, this.origin(statement.value, path));
        break;
      case 'assign': {
        // The expressions of an assignment are its indices, followed by its value.
        const parts = this.origins(expressionsOf(statement), path);
        const value = joinAll([parts.pop() as Origin].concat(parts));
        const { root } = statement.place;
        if (root.kind === 'local') path.locals.set(root.name, join(path.locals.get(root.name) ?? nothing, value));
        else if (value.received || path.enclosing.received || this.starts)
          path.assigned = new Map(path.assigned).set(root.name, statement.span);
        // A test-and-set, such as `if votedFor == none { votedFor = p  reply Vote }`, decides the replies that follow it in the block.
        const raisesFlag = statement.value.kind === 'literal' && statement.value.value === true && this.tested.has(root.name);
        if (statement.operator === 'set' && (value.received || raisesFlag) && path.control.states.has(root.name))
          path.control = join(path.control, { ...nothing, compared: new Set([root.name]) });
        break;
      }
      case 'if':
        for (const part of subexpressions(statement.condition))
          if (part.kind === 'state' && this.active.length === 0) this.tested.add(part.name);
        this.branches(this.origin(statement.condition, path), [statement.then, statement.otherwise], path);
        break;
      case 'match':
        this.branches(joinAll(this.origins(expressionsOf(statement), path)), blocksOf(statement), path);
        break;
      case 'for': {
        const domain = this.origin(statement.domain, path);
        path.locals.set(statement.variable, domain);
        this.branches(domain, [statement.body], path);
        break;
      }
      case 'return':
        path.returned.push(join(statement.value ? this.origin(statement.value, path) : nothing, path.control));
        break;
      case 'send': {
        const target = this.origin(statement.target, path);
        const told = this.origins(statement.fields, path);
        if (target.sender) this.answer('peer', statement.span, told, path);
        this.announce(statement.span, told, path);
        break;
      }
      case 'reply-message':
        this.answer('peer', statement.span, this.origins(statement.fields, path), path);
        break;
      case 'reply-call': {
        const { trigger } = this.handler;
        // Inside a function, the same name may refer to another call, which was kept in state rather than received now.
        const own =
          trigger.kind === 'operation' &&
          statement.call.kind === 'local' &&
          statement.call.name === trigger.variable &&
          this.origin(statement.call, path).received;
        const told = statement.value ? [this.origin(statement.value, path)] : [];
        if (own) this.answer('client', statement.span, told, path);
        break;
      }
      case 'broadcast':
        this.announce(statement.span, this.origins(statement.fields, path), path);
        break;
      case 'emit':
        this.origins(statement.fields, path);
        break;
      case 'set-timer':
        this.origin(statement.delay, path);
        break;
      case 'assert':
        this.origin(statement.condition, path);
        break;
      case 'do':
        this.origin(statement.call, path);
        break;
      case 'sync': {
        const unsafe = new Map(path.assigned);
        for (const { name, durable } of this.protocol.state) if (durable) unsafe.delete(name);
        path.assigned = unsafe;
        break;
      }
      case 'cancel-timer':
        break;
    }
  }

  /** Analyzes alternative branches and merges their assignments. A branch that returns makes its condition a guard for the rest. */
  private branches(condition: Origin, blocks: readonly (readonly Statement[])[], path: Path): void {
    const { locals, assigned, returned } = path;
    const enclosing = join(path.enclosing, condition);
    const control = join(path.control, condition);
    blocks.forEach((block) => {
      const branch: Path = { locals, enclosing, control, assigned, returned };
      this.block(block, branch);
      if (block.some(alwaysReturns)) path.control = control;
      else if (branch.assigned !== path.assigned) path.assigned = new Map([...path.assigned, ...branch.assigned]);
    });
  }

  private answer(audience: Audience, span: Span, told: readonly Origin[], path: Path): void {
    for (const [state, assigned] of path.assigned) this.promised.push({ state, audience, assigned, answered: span });
    const all = joinAll(told);
    const deciding = union(all.states, join(all, path.control).compared);
    for (const state of deciding) this.deciding.push({ state, audience, answered: span });
  }

  /** Records state that a node announces unasked when it starts. Other nodes may rely on it as they would on a reply. */
  private announce(span: Span, told: readonly Origin[], path: Path): void {
    if (!this.starts) return;
    const states = new Set(told.flatMap((origin) => [...origin.states]));
    for (const [state, assigned] of path.assigned) {
      if (states.has(state)) this.promised.push({ state, audience: 'peer', assigned, answered: span });
    }
  }

  private origins(expressions: readonly Expression[], path: Path): Origin[] {
    return expressions.map((expression) => this.origin(expression, path));
  }

  private origin(expression: Expression, path: Path): Origin {
    if (++this.steps > maxSteps) return nothing;
    switch (expression.kind) {
      case 'local':
        return path.locals.get(expression.name) ?? nothing;
      case 'state':
        return { received: false, clock: false, sender: false, states: new Set<string>().add(expression.name), compared: nothing.compared };
      case 'literal':
        return nothing;
      case 'field':
        return withoutSender(this.origin(expression.object, path));
      case 'given':
        return expression.name === 'now' || expression.name === 'monotonic' ? { ...nothing, clock: true } : nothing;
      case 'convert':
        return this.origin(expression.value, path);
      case 'call':
        return this.call(expression, path);
      case 'lambda':
        return withoutSender(this.origin(expression.body, path));
      case 'binary': {
        const left = this.origin(expression.left, path);
        const right = this.origin(expression.right, path);
        return comparisons.has(expression.operator) ? compare(left, right) : join(left, right);
      }
      case 'method': {
        const receiver = this.origin(expression.receiver, path);
        for (const argument of expression.arguments) {
          if (argument.kind === 'lambda') for (const name of argument.parameters) path.locals.set(name, withoutSender(receiver));
        }
        const parts = joinAll(this.origins(expression.arguments, path));
        return expression.method === 'contains' ? compare(receiver, parts) : join(receiver, parts);
      }
      case 'quantifier': {
        const domain = this.origin(expression.domain, path);
        path.locals.set(expression.variable, withoutSender(domain));
        return join(domain, this.origin(expression.body, path));
      }
      default:
        return joinAll(this.origins(childrenOf(expression), path));
    }
  }

  /**
   * Inlines a function call with the origins of its arguments, and cuts off recursion. Inside a function, a `send` to
   * the sender doesn't count as a reply, because it just as often starts something new, such as the next batch or
   * round.
   */
  private call(expression: Expression & { readonly kind: 'call' }, path: Path): Origin {
    const parts = this.origins(expression.arguments, path);
    const code = this.protocol.functions.find(({ name }) => name === expression.function);
    if (!code || this.active.includes(code.name)) return joinAll(parts);
    const locals = new Map(code.parameters.map(({ name }, at) => [name, withoutSender(parts[at] ?? nothing)]));
    const inner: Path = { ...path, locals, returned: [] };
    this.active.push(code.name);
    this.block(code.body, inner);
    this.active.pop();
    path.assigned = inner.assigned;
    return joinAll(inner.returned);
  }
}

const comparisons: ReadonlySet<string> = new Set(['==', '!=', '<', '<=', '>', '>=', 'in']);

function compare(left: Origin, right: Origin): Origin {
  const joined = join(left, right);
  let { compared } = joined;
  if (left.received || left.clock) compared = union(compared, right.states);
  if (right.received || right.clock) compared = union(compared, left.states);
  return compared === joined.compared ? joined : { ...joined, compared };
}

function joinAll(origins: readonly Origin[]): Origin {
  return origins.reduce(join, nothing);
}

/** Merges two origins. One usually subsumes the other and is then reused, which avoids an allocation. */
function join(left: Origin, right: Origin): Origin {
  if (right === nothing) return withoutSender(left);
  if (left === nothing) return withoutSender(right);
  const received = left.received || right.received;
  const clock = left.clock || right.clock;
  const states = union(left.states, right.states);
  const compared = union(left.compared, right.compared);
  const same = !left.sender && received === left.received && clock === left.clock && states === left.states && compared === left.compared;
  return same ? left : { received, clock, sender: false, states, compared };
}

/** The union of two sets, which reuses an argument where possible. */
function union(left: ReadonlySet<string>, right: ReadonlySet<string>): ReadonlySet<string> {
  if (right.size === 0) return left;
  return left.size === 0 ? right : new Set([...left, ...right]);
}

function withoutSender(origin: Origin): Origin {
  return origin.sender ? { ...origin, sender: false } : origin;
}
