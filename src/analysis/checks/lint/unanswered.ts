import type { Span } from '../../../base/source.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Expression, Handler, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { childrenOf, expressionsOf } from '../../../language/model/walk.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { contentsOf } from './contents.ts';
import { alwaysReturns } from './unreachable.ts';

/**
 * DS4015: an operation's handler neither replies, nor passes the call to a function, nor stores it. Another handler may
 * reply later, so any use of the call counts as handling it.
 * DS4024: the handler handles the call on only some of its paths.
 */
export function unansweredOperations(protocol: ProtocolCode): Finding[] {
  return protocol.handlers.flatMap((handler) => {
    const { trigger } = handler;
    if (trigger.kind !== 'operation') return [];
    return handlesCall(handler, trigger.variable)
      ? unansweredPaths(handler, trigger, protocol)
      : [neverAnswered(handler, trigger.operation)];
  });
}

function neverAnswered(handler: Handler, operation: string): Finding {
  return {
    code: 'DS4015',
    severity: 'warning',
    span: handler.headSpan,
    message: `\`${operation}\` is never answered: its handler neither replies nor keeps the call.`,
    why: 'The client waits until its timeout, then counts the call as failed.',
    help: 'Write `reply …`, or keep the call in state and answer it later with `reply … to`.',
  };
}

function handlesCall(handler: Handler, variable: string): boolean {
  return contentsOf(handler.body).statements.some((statement) => statement.kind === 'reply-call' || usesItself(statement, variable));
}

/** Whether a statement uses a call as a whole, not only a field of it. */
function usesItself(statement: Statement, variable: string): boolean {
  return expressionsOf(statement).some((expression) => holdsItself(expression, variable));
}

function holdsItself(expression: Expression, variable: string): boolean {
  if (expression.kind === 'local') return expression.name === variable;
  if (expression.kind === 'field' && expression.object.kind === 'local') return false;
  return childrenOf(expression).some((child) => holdsItself(child, variable));
}

function unansweredPaths(
  handler: Handler,
  trigger: Handler['trigger'] & { readonly kind: 'operation' },
  protocol: ProtocolCode,
): Finding[] {
  const paths = new Paths(protocol);
  const left = paths.block(handler.body, trigger.variable, { byCall: false });
  const ends = [...paths.ends, ...(left ? [{ ...left, span: left.span ?? handler.headSpan }] : [])];
  return ends.map(({ span, byCall }) => ({
    code: 'DS4024',
    // A call that was seen before may rightly be left: its first attempt is kept, and an answer to that one counts.
    severity: byCall ? 'information' : 'warning',
    span,
    message: `\`${trigger.operation}\` can go unanswered: ${span === handler.headSpan ? 'a path through this handler' : 'this path'} neither replies nor keeps the call.`,
    why: 'The client waits until its timeout, or forever without one.',
    help: 'Write `reply …` before the end, keep the call and answer it later, or pass it on.',
    labels: span === handler.headSpan ? [] : [{ span: handler.headSpan, message: 'the call arrives here' }],
  }));
}

/** Summarizes the paths on which a call hasn't been handled yet. */
interface Open {
  /** Whether these paths are taken only under a condition on the call's fields. */
  readonly byCall: boolean;
  /** Where a called function dropped the call. It is absent for the handler itself. */
  readonly span?: Span;
}

/** Follows a call through statements, branch by branch, and into the functions that it is passed to. */
class Paths {
  readonly ends: { readonly span: Span; readonly byCall: boolean }[] = [];
  private readonly active = new Set<string>();

  constructor(private readonly protocol: ProtocolCode) {}

  /** The paths that leave the call unhandled after the statements, or null if there are none. */
  block(statements: readonly Statement[], variable: string, before: Open, ends: Open[] | null = null): Open | null {
    let open: Open | null = before;
    for (const statement of statements) {
      if (open === null) return null;
      open = this.statement(statement, variable, open, ends);
      if (alwaysReturns(statement)) return null;
    }
    return open;
  }

  private statement(statement: Statement, variable: string, open: Open, ends: Open[] | null): Open | null {
    switch (statement.kind) {
      case 'reply-call':
        return holdsItself(statement.call, variable) ? null : open;
      case 'return': {
        if (statement.value && holdsItself(statement.value, variable)) return null;
        const end = { span: statement.span, byCall: open.byCall };
        if (ends) ends.push(end);
        else this.ends.push(end);
        return null;
      }
      case 'if': {
        if (holdsItself(statement.condition, variable)) return null;
        const inner = { ...open, byCall: open.byCall || mentions(statement.condition, variable) };
        const then = this.block(statement.then, variable, inner, ends);
        const otherwise = this.block(statement.otherwise, variable, inner, ends);
        return after(open, inner, [then, otherwise], statement.then.some(alwaysReturns) || statement.otherwise.some(alwaysReturns));
      }
      case 'match': {
        const inner = { ...open, byCall: open.byCall || mentions(statement.subject, variable) };
        const arms = statement.arms.map((arm) => this.block(arm.body, variable, inner, ends));
        const complete = statement.arms.some((arm) => arm.patterns.length === 0);
        return after(
          open,
          inner,
          complete ? arms : [...arms, inner],
          statement.arms.some((arm) => arm.body.some(alwaysReturns)),
        );
      }
      case 'for':
        // A loop may run zero times.
        this.block(statement.body, variable, open, ends);
        return open;
      case 'do':
        return this.call(statement.call, variable, open);
      default:
        return usesItself(statement, variable) ? null : open;
    }
  }

  /** Follows the call into a function that is invoked as a statement and receives it directly as an argument. */
  private call(call: Expression, variable: string, open: Open): Open | null {
    if (!holdsItself(call, variable)) return open;
    if (call.kind !== 'call') return null;
    const code = this.protocol.functions.find(({ name }) => name === call.function);
    const at = call.arguments.findIndex((argument) => argument.kind === 'local' && argument.name === variable);
    const parameter = code?.parameters[at];
    if (!code || !parameter || this.active.has(code.name)) return null;
    this.active.add(code.name);
    const ends: Open[] = [];
    const left = this.block(code.body, parameter.name, open, ends);
    this.active.delete(code.name);
    if (left) ends.push({ ...left, span: left.span ?? code.nameSpan });
    return ends.find(({ byCall }) => !byCall) ?? ends[0] ?? null;
  }
}

/** Merges the unhandled paths of branches. If one branch has returned, the others remain subject to the condition. */
function after(outer: Open, inner: Open, branches: readonly (Open | null)[], guarded: boolean): Open | null {
  const open = branches.filter((branch) => branch !== null);
  const first = open.find(({ span }) => span !== undefined) ?? open[0];
  if (first === undefined) return null;
  const whole = open.length === branches.length && !guarded;
  return { ...first, byCall: whole ? outer.byCall : inner.byCall };
}

function mentions(expression: Expression, variable: string): boolean {
  return subexpressions(expression).some((part) => part.kind === 'local' && part.name === variable);
}

/**
 * DS4025: an operation's handler that replaces a kept call with the next one, even if the first still waits. A handler that
 * looks at the state first may know that no call is waiting, and isn't reported.
 */
export function overwrittenCalls(protocol: ProtocolCode): Finding[] {
  return protocol.handlers.flatMap((handler) => {
    const { trigger, body } = handler;
    if (trigger.kind !== 'operation') return [];
    const findings: Finding[] = [];
    // Look only at top-level statements, since an assignment inside a branch is guarded by its condition.
    for (const statement of body) {
      if (readsState(statement)) break;
      if (statement.kind !== 'assign' || statement.operator !== 'set' || statement.place.steps.length > 0) continue;
      const { root, type } = statement.place;
      const isCollection = type.kind === 'List' || type.kind === 'Set' || type.kind === 'Map';
      if (root.kind !== 'state' || isCollection || !holdsItself(statement.value, trigger.variable)) continue;
      findings.push({
        code: 'DS4025',
        severity: 'warning',
        span: statement.span,
        message: `\`${trigger.operation}\` calls can get lost: \`${root.name}\` keeps only one, and the next call replaces it.`,
        why: 'The earlier call is never answered, and its client waits until its timeout. Calls overlap if there are several clients, or one that calls at a rate.',
        help: `Keep the calls in a list or map, or check first: \`if ${root.name} != none { … }\`.`,
      });
    }
    return findings;
  });
}

/** Whether a branch, loop, `let` or function call may depend on the node's state. */
function readsState(statement: Statement): boolean {
  if (!['if', 'match', 'for', 'let', 'do'].includes(statement.kind)) return false;
  return contentsOf([statement]).expressions.some(({ kind }) => kind === 'state' || kind === 'call');
}
