import type { CallHandle, PayloadInfo, Program } from '../../../compiler/program.ts';
import type { ProtocolCode } from '../../../language/model/code.ts';
import type { Type } from '../../../language/model/types.ts';
import type { Value } from '../../../language/model/values.ts';
import { type Datum, type Entries, isSameName, nameOf } from '../datum.ts';
import { jsonValue } from '../json.ts';
import { MismatchError, ValueConverter } from '../value-converter.ts';
import type { LogLine } from './log.ts';
import type { SentMessage } from './log-host.ts';

export type Mail = SentMessage & { readonly from: number };

/** Separates a key's readable part from its exact values. Both are needed, because many durations are shown as `1.235s`. */
const endOfShown = '\0';
const endOfKey = /\0.*$/s;

/** Translates names and values between a log and the compiled protocol. */
export class LogTranslator {
  private readonly typed: ValueConverter;
  /** By its id in the log, a call's number and operation. */
  private readonly calls = new Map<string, { readonly id: number; readonly operation: number }>();
  private readonly callIds = new Map<number, string>();
  private readonly names = new Map<number, string>();
  /** The names of the state variables, without the ghost variables of lemmas, which an implementation doesn't have. */
  readonly variables: readonly string[];

  constructor(
    private readonly program: Program,
    private readonly protocol: ProtocolCode,
    private readonly nodes: ReadonlyMap<string, number>,
    private readonly systemNames: readonly string[],
    /** Whether calls keep the log's ids as their numbers. A protocol can observe these through `hash` and the order of calls in a set. */
    private readonly hasNumberedCalls: boolean,
  ) {
    this.typed = new ValueConverter(protocol, (name) => {
      const node = nodes.get(name);
      if (node === undefined) throw new MismatchError(`has \`${name}\`, but the log has no lines of such a node`);
      return node;
    });
    for (const [name, node] of nodes) this.names.set(node, name);
    this.variables = namesOf(program.state).filter((name) => !protocol.state.some((each) => each.name === name && each.isGhost));
  }

  nodeOf(name: string): number {
    const node = this.nodes.get(name);
    if (node === undefined) throw new MismatchError(`the log has no lines of a node \`${name}\``);
    return node;
  }

  nameOf(node: number): string {
    return this.names.get(node) ?? (this.systemNames[node] as string);
  }

  indexOf(names: readonly string[], name: string, what: string, offered: readonly string[] = names): number {
    const index = names.indexOf(name);
    if (index >= 0) return index;
    throw new MismatchError(`${this.protocol.name} has no ${what} \`${name}\`; it has ${quoted(offered)}`);
  }

  /**
   * Checks a line's names and values against the protocol's declarations, before anything is replayed. The result of a reply is checked
   * later, because its type depends on the call. Throws MismatchError.
   */
  validate(line: LogLine): void {
    const { event, timer, state } = line;
    this.nodeOf(line.node);
    if (event === 'send' || event === 'receive') this.messageOf(line);
    else if (event === 'call') this.argumentsOf(line);
    else if (event === 'timeout') this.indexOf(this.program.timers, timer, 'timer');
    for (const [key, datum] of state?.pairs ?? []) this.stateOf(key, datum);
  }

  /** One entry of a line's `state`: the index of the variable, and the logged value. */
  stateOf(key: Datum, datum: Datum): { readonly index: number; readonly value: unknown } {
    const names = namesOf(this.program.state);
    const index = this.indexOf(names, declaredName(names, nameOf(key) ?? ''), 'state', this.variables);
    const { name, type } = this.program.state[index] as Program['state'][number];
    return { index, value: this.valueOf(datum, type, `state.${name}`) };
  }

  /** A logged value as the program holds it. An error names the `field` of the line. */
  valueOf(datum: Datum | undefined, type: Type, field: string): unknown {
    try {
      return this.program.fromValue(this.unquotedValue(datum, type), type);
    } catch (error) {
      throw error instanceof MismatchError ? new MismatchError(`\`${field}\` ${error.message}`) : error;
    }
  }

  /** Java's MDC holds only strings, so a string that doesn't fit the type may hold the value as JSON. */
  private unquotedValue(datum: Datum | undefined, type: Type): Value {
    try {
      return this.typed.value(datum, type);
    } catch (error) {
      const inner = error instanceof MismatchError && typeof datum === 'string' ? jsonValue(datum) : undefined;
      if (inner === undefined) throw error;
      return this.typed.value(inner, type);
    }
  }

  messageOf(line: LogLine): Mail {
    const { messages } = this.program;
    const message = this.indexOf(namesOf(messages), line.message, 'message');
    const payload = this.program.makeMessage(message, this.valuesOf(messages[message] as PayloadInfo, line.fields, 'fields'));
    const [from, to] = line.event === 'send' ? [line.node, line.peer] : [line.peer, line.node];
    return { from: this.nodeOf(from), to: this.nodeOf(to), message, payload };
  }

  callOf(line: LogLine): CallHandle {
    const { operation, values } = this.argumentsOf(line);
    const id = this.calls.get(line.id)?.id ?? (this.hasNumberedCalls ? Number(line.id) : this.callIds.size);
    this.callIds.set(id, line.id);
    this.calls.set(line.id, { id, operation });
    return { id, operation, fields: this.program.makeOperation(operation, values), client: this.clientOf(line) };
  }

  /** The node that made a call; -1 if the line names no node of the system. */
  clientOf({ client }: LogLine): number {
    return this.nodes.get(client) ?? this.systemNames.indexOf(client);
  }

  private argumentsOf(line: LogLine): { readonly operation: number; readonly values: readonly unknown[] } {
    const { operations } = this.program;
    const operation = this.indexOf(namesOf(operations), line.operation, 'operation');
    return { operation, values: this.valuesOf(operations[operation] as PayloadInfo, line.fields, 'args') };
  }

  /** The operation of the call with this id in the log. */
  operationOf(id: string): Program['operations'][number] | undefined {
    return this.program.operations[this.calls.get(id)?.operation ?? -1];
  }

  /** A key that identifies a line's message by its sender, receiver and content. */
  keyOf(line: LogLine): string {
    const { from, ...message } = this.messageOf(line);
    return this.keyOfMessage(from, message);
  }

  /** `0>2 Vote(term: 1, granted: true)`. */
  keyOfMessage(from: number, { to, message, payload }: SentMessage): string {
    const { name, fields } = this.program.messages[message] as PayloadInfo;
    const values = this.program.fieldsOf(message, payload);
    const given = fields.map((field, at) => `${field.name}: ${this.program.format(values[at], field.type)}`);
    const exact = fields.map((field, at) => this.program.canonical(values[at], field.type));
    return `${from}>${to} ${name}${given.length === 0 ? '' : `(${given.join(', ')})`}${endOfShown}${exact}`;
  }

  /** `Vote(term: 1, granted: true) to s2`. */
  text(key: string, end: 'from' | 'to'): string {
    const [, from, to, message = ''] = /^(\d+)>(\d+) (.*)$/s.exec(key) ?? [];
    return `${this.shown(message)} ${end} ${this.nameOf(Number(end === 'from' ? from : to))}`;
  }

  /** A call's id in the log. */
  idOf(call: CallHandle): string {
    return this.callIds.get(call.id) as string;
  }

  /** A key that identifies a reply by its call's id in the log and its value. */
  replyKey(id: string, value: unknown): string {
    const { result } = this.operationOf(id) as Program['operations'][number];
    return `${id} ${this.program.format(value, result)}${endOfShown}${this.program.canonical(value, result)}`;
  }

  /** The readable part of a key or text, with nodes renamed as in the log, such as `s2` for `server[2]`. */
  shown(text: string): string {
    return text
      .replace(endOfKey, '')
      .replace(/[\w\u00a1-\uffff]+\[(?:\d+|"(?:[^"\\]|\\.)*")\]/g, (name) => this.names.get(this.systemNames.indexOf(name)) ?? name);
  }

  private valuesOf({ name: owner, fields }: PayloadInfo, given: Entries, entry: 'fields' | 'args'): readonly unknown[] {
    const names = namesOf(fields);
    const written = given.pairs.map(([key]) => declaredName(names, nameOf(key) ?? ''));
    const twice = written.find((name, at) => written.indexOf(name) < at);
    if (twice !== undefined) throw new MismatchError(`\`${entry}\` has \`${twice}\` twice, in different spellings`);
    const other = given.pairs.find((_, at) => !names.includes(written[at] as string));
    if (other) throw new MismatchError(`${owner} has no field \`${nameOf(other[0])}\`; it has ${quoted(namesOf(fields))}`);
    return fields.map(({ name, type }) => this.valueOf(given.pairs[written.indexOf(name)]?.[1], type, `${entry}.${name}`));
  }
}

function namesOf(words: readonly { readonly name: string }[]): readonly string[] {
  return words.map(({ name }) => name);
}

/** The declared name that a logged one stands for, such as `votedFor` for Go's `VotedFor` or for `voted_for`. */
function declaredName(names: readonly string[], logged: string): string {
  return names.includes(logged) ? logged : (names.find((name) => isSameName(logged, name)) ?? logged);
}

function quoted(names: readonly string[]): string {
  return names.map((name) => `\`${name}\``).join(', ') || 'none';
}
