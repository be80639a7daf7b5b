import type { Expression, FunctionCode, Handler, ProtocolCode, Statement } from '../../../language/model/code.ts';
import { walkExpression } from '../../../language/model/walk.ts';
import { subexpressions } from '../../facts/expressions.ts';
import { contentsOf } from './contents.ts';

/** Bit flags for the nodes that a value may refer to. */
export enum NodeSource {
  /** The sender of a message, or the signer of its contents. */
  sender = 1,
  self = 2,
  /** Any member or any node of a role, which includes the node itself. */
  anyone = 4,
}

/** The source flags of variables, by name. */
type Variables = Map<string, number>;

/**
 * A data-flow analysis that finds the sets and maps in which handlers collect the senders of messages, directly or
 * through functions. It is flow-insensitive and iterates to a fixed point, so it overapproximates.
 */
export class CollectedSenders {
  /** Messages that a node may send to itself. */
  readonly toItself = new Set<string>();
  private readonly state: Variables = new Map();
  /** The source flags of function parameters, keyed by the names of the function and the parameter. */
  private readonly parameters: Variables = new Map();
  private hasChanged = true;

  constructor(private readonly protocol: ProtocolCode) {
    const all = [...protocol.handlers, ...protocol.functions];
    while (this.hasChanged) {
      this.hasChanged = false;
      for (const code of all) this.follow(code);
    }
  }

  /** Whether a state variable may hold a node from the given source. */
  holds(state: string, source: NodeSource): boolean {
    return ((this.state.get(state) ?? 0) & source) !== 0;
  }

  /** The source flags of an expression in a handler or function. */
  sourcesOf(expression: Expression, locals: Variables): number {
    let sources = 0;
    walkExpression(expression, (part) => {
      if (part.kind === 'local') sources |= locals.get(part.name) ?? 0;
      else if (part.kind === 'state') sources |= this.state.get(part.name) ?? 0;
      else sources |= named(part);
    });
    return sources;
  }

  /** The source flags of the local variables of a handler or function. */
  localsOf(code: Handler | FunctionCode): Variables {
    const locals: Variables = new Map();
    if (!('trigger' in code)) {
      for (const { name } of code.parameters) locals.set(name, this.parameters.get(`${code.name} ${name}`) ?? 0);
    } else if (code.trigger.kind === 'message' && code.trigger.sender !== null) {
      locals.set(code.trigger.sender, NodeSource.sender | (this.toItself.has(code.trigger.message) ? NodeSource.anyone : 0));
    }
    const give = (name: string, value: Expression): void => {
      locals.set(name, (locals.get(name) ?? 0) | this.sourcesOf(value, locals));
    };
    contentsOf(code.body).statements.forEach((statement) => {
      if (statement.kind === 'let') give(statement.name, statement.value);
      else if (statement.kind === 'for') give(statement.variable, statement.domain);
      else if (statement.kind === 'assign' && statement.place.root.kind === 'local') give(statement.place.root.name, statement.value);
    });
    return locals;
  }

  private follow(code: Handler | FunctionCode): void {
    const locals = this.localsOf(code);
    const { statements, calls } = contentsOf(code.body);
    const answersItself = 'trigger' in code && code.trigger.kind === 'message' && this.toItself.has(code.trigger.message);
    statements.forEach((statement) => {
      if (statement.kind === 'assign') this.assign(statement, locals);
      else if (statement.kind === 'send' && this.mayBeItself(statement.target, locals)) this.sendToItself(statement.message);
      else if (statement.kind === 'reply-message' && answersItself) this.sendToItself(statement.message);
    });
    calls.forEach((call) => {
      const called = this.protocol.functions.find(({ name }) => name === call.function);
      called?.parameters.forEach(({ name }, at) => {
        const argument = call.arguments[at];
        if (argument) this.put(this.parameters, `${call.function} ${name}`, this.sourcesOf(argument, locals));
      });
    });
  }

  private assign({ place: { root, steps }, value }: Statement & { readonly kind: 'assign' }, locals: Variables): void {
    if (root.kind !== 'state') return;
    const ofKeys = steps.reduce((all, step) => all | (step.kind === 'index' ? this.sourcesOf(step.index, locals) : 0), 0);
    this.put(this.state, root.name, this.sourcesOf(value, locals) | ofKeys);
  }

  private put(into: Variables, name: string, sources: number): void {
    const before = into.get(name) ?? 0;
    if ((before | sources) === before) return;
    into.set(name, before | sources);
    this.hasChanged = true;
  }

  private sendToItself(message: string): void {
    this.hasChanged ||= !this.toItself.has(message);
    this.toItself.add(message);
  }

  private mayBeItself(target: Expression, locals: Variables): boolean {
    if (target.kind === 'binary' && target.operator === '\\' && namesSelf(target.right)) return false;
    return (this.sourcesOf(target, locals) & (NodeSource.self | NodeSource.anyone)) !== 0;
  }
}

/** The source flag of an expression without its subexpressions, or 0 if it has none. */
function named(part: Expression): number {
  if (part.kind === 'given') return part.name === 'self' ? NodeSource.self : part.name === 'members' ? NodeSource.anyone : 0;
  if (part.kind === 'role') return NodeSource.anyone;
  return part.kind === 'method' && part.method === 'signer' ? NodeSource.sender : 0;
}

function namesSelf(expression: Expression): boolean {
  return subexpressions(expression).some((part) => named(part) === NodeSource.self);
}
