import type { Expression, Handler, ProtocolCode, Statement } from '../../model/code.ts';
import { walkExpression } from '../../model/walk.ts';
import { contentsOf } from './contents.ts';

/** Where a value may come from: the sender of a message or the signer of what it holds, and the node itself. */
export interface Sources {
  readonly sender: boolean;
  readonly self: boolean;
  /** Whether it may be any member or node of a role, and so the node itself too. */
  readonly anyone: boolean;
}

/**
 * Which state gathers who has sent something: sets and maps into which handlers put the senders of messages, directly or
 * through functions. Flow is followed without regard to order, so that a variable counts as gathered where it may be.
 */
export class Gathered {
  /** State that gathers senders; `self`: whether the node itself is put there too. */
  readonly state = new Map<string, Sources>();
  /** Messages that a node may send to itself. */
  readonly toItself = new Set<string>();
  private readonly parameters = new Map<string, Sources>();

  constructor(private readonly protocol: ProtocolCode) {
    for (let changed = true; changed; ) changed = this.pass();
  }

  /** What an expression in a body may hold. */
  sourcesOf(expression: Expression, locals: ReadonlyMap<string, Sources>): Sources {
    const parts = partsOf(expression);
    const known = [...parts.locals.map((name) => locals.get(name)), ...parts.state.map((name) => this.state.get(name))];
    return known.reduce<Sources>((all, sources) => (sources ? merged(all, sources) : all), parts);
  }

  /** The locals of a body with what they may hold. */
  localsOf(body: readonly Statement[], owner: Handler | { readonly function: string }): Map<string, Sources> {
    const locals = new Map<string, Sources>();
    if ('function' in owner) {
      const code = this.protocol.functions.find(({ name }) => name === owner.function);
      for (const { name } of code?.parameters ?? []) locals.set(name, this.parameters.get(`${owner.function} ${name}`) ?? nowhere);
    } else if (owner.trigger.kind === 'message' && owner.trigger.sender !== null) {
      locals.set(owner.trigger.sender, { sender: true, self: false, anyone: this.toItself.has(owner.trigger.message) });
    }
    for (const { name, value } of flowsOf(body).locals) {
      locals.set(name, merged(locals.get(name) ?? nowhere, this.sourcesOf(value, locals)));
    }
    return locals;
  }

  private pass(): boolean {
    let changed = false;
    const put = (into: Map<string, Sources>, key: string, sources: Sources): void => {
      const before = into.get(key) ?? nowhere;
      const after = merged(before, sources);
      if (after.sender === before.sender && after.self === before.self && after.anyone === before.anyone) return;
      into.set(key, after);
      changed = true;
    };
    const visit = (body: readonly Statement[], owner: Handler | { readonly function: string }): void => {
      const locals = this.localsOf(body, owner);
      const { state, sent } = flowsOf(body);
      const answersItself = 'trigger' in owner && owner.trigger.kind === 'message' && this.toItself.has(owner.trigger.message);
      for (const { message, target } of sent) {
        if (this.toItself.has(message) || !(target === null ? answersItself : this.mayBeItself(target, locals))) continue;
        this.toItself.add(message);
        changed = true;
      }
      for (const { name, value } of state) put(this.state, name, this.sourcesOf(value, locals));
      for (const call of contentsOf(body).calls) {
        const code = this.protocol.functions.find(({ name }) => name === call.function);
        code?.parameters.forEach(({ name }, at) => {
          const argument = call.arguments[at];
          if (argument) put(this.parameters, `${call.function} ${name}`, this.sourcesOf(argument, locals));
        });
      }
    };
    for (const handler of this.protocol.handlers) visit(handler.body, handler);
    for (const code of this.protocol.functions) visit(code.body, { function: code.name });
    return changed;
  }

  private mayBeItself(target: Expression, locals: ReadonlyMap<string, Sources>): boolean {
    if (target.kind === 'binary' && target.operator === '\\' && partsOf(target.right).self) return false;
    const { self, anyone } = this.sourcesOf(target, locals);
    return self || anyone;
  }
}

/** What goes where in a body, in order. */
interface Flows {
  readonly locals: { readonly name: string; readonly value: Expression }[];
  readonly state: { readonly name: string; readonly value: Expression }[];
  /** Messages to nodes that are named; `target` is null for an answer to a message. */
  readonly sent: { readonly message: string; readonly target: Expression | null }[];
}

const knownFlows = new WeakMap<readonly Statement[], Flows>();

/** A body is read once, however many passes there are. */
function flowsOf(body: readonly Statement[]): Flows {
  let flows = knownFlows.get(body);
  if (flows === undefined) {
    flows = readFlows(body);
    knownFlows.set(body, flows);
  }
  return flows;
}

function readFlows(body: readonly Statement[]): Flows {
  const flows: Flows = { locals: [], state: [], sent: [] };
  contentsOf(body).statements.forEach((statement) => {
    if (statement.kind === 'let') flows.locals.push({ name: statement.name, value: statement.value });
    else if (statement.kind === 'for') flows.locals.push({ name: statement.variable, value: statement.domain });
    else if (statement.kind === 'send') flows.sent.push(statement);
    else if (statement.kind === 'reply-message') flows.sent.push({ message: statement.message, target: null });
    if (statement.kind !== 'assign') return;
    const { root, steps } = statement.place;
    if (root.kind === 'local') flows.locals.push({ name: root.name, value: statement.value });
    if (root.kind !== 'state') return;
    flows.state.push({ name: root.name, value: statement.value });
    for (const step of steps) if (step.kind === 'index') flows.state.push({ name: root.name, value: step.index });
  });
  return flows;
}

/** What of an expression tells where its value may come from: the sources that it names itself, and variables. */
interface Parts extends Sources {
  readonly locals: readonly string[];
  readonly state: readonly string[];
}

/** An expression is asked about once a pass. */
const known = new WeakMap<Expression, Parts>();

function partsOf(expression: Expression): Parts {
  let parts = known.get(expression);
  if (parts === undefined) {
    parts = readParts(expression);
    known.set(expression, parts);
  }
  return parts;
}

function readParts(expression: Expression): Parts {
  let sender = false;
  let self = false;
  let anyone = false;
  const locals = new Set<string>();
  const state = new Set<string>();
  walkExpression(expression, (part) => {
    if (part.kind === 'given' && part.name === 'self') self = true;
    else if (part.kind === 'role' || (part.kind === 'given' && part.name === 'members')) anyone = true;
    else if (part.kind === 'method' && part.method === 'signer') sender = true;
    else if (part.kind === 'local') locals.add(part.name);
    else if (part.kind === 'state') state.add(part.name);
  });
  return { sender, self, anyone, locals: [...locals], state: [...state] };
}

const nowhere: Sources = { sender: false, self: false, anyone: false };

function merged(a: Sources, b: Sources): Sources {
  return { sender: a.sender || b.sender, self: a.self || b.self, anyone: a.anyone || b.anyone };
}
