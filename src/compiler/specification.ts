import type { Handler, ProtocolCode, SpecificationCode } from '../language/model/code.ts';
import type { Deployment, System } from '../language/model/system.ts';
import type { Type } from '../language/model/types.ts';
import type { Value } from '../language/model/values.ts';
import { adopt } from './adopt.ts';
import { type Generated, generate } from './generate.ts';
import type { CallHandle, Host, Instance } from './program.ts';
import { runtimeValue } from './run-time-value.ts';
import type { AnySet } from './runtime/sets.ts';
import { type OperationShape, operationShapes } from './specification-shape.ts';
import { type UninspectedArguments, uninspectedArguments } from './uninspected-arguments.ts';

/** An immutable state of a specification. Its key is computed on first use. */
export interface SpecificationState {
  readonly values: readonly unknown[];
  key: string | null;
}

/** A sequential specification that can be run: what the linearizability check compares histories with. */
export interface SpecificationModel {
  initial(): SpecificationState;
  /** Converts a compile-time value to the run-time representation used in calls. */
  held(value: Value, type: Type): unknown;
  /**
   * Runs an operation by name, without changing the given state. The arguments are run-time values of a program or of
   * this model. Throws `RuntimeFailure` if the specification fails.
   */
  apply(
    state: SpecificationState,
    operation: string,
    args: readonly unknown[],
  ): { readonly state: SpecificationState; readonly result: unknown };
  /** A key that is the same exactly for equal states. */
  stateKey(state: SpecificationState): string;
  /** A key that is the same exactly for equal results, including results that a protocol's program returned. */
  resultKey(operation: string, result: unknown): string;
  /** A `read` never changes the state, and a `write` returns no value. */
  kind(operation: string): 'read' | 'write' | 'both';
  /** Identifies the independent object that a call accesses: a group of variables, and the key if they are maps accessed by key. */
  partition(call: SpecificationCall): string;
  /** Describes the call as a register access if its partition is a register or a map of registers. Otherwise returns null. */
  register(call: SpecificationCall): RegisterAccess | null;
  /** The arguments that the call only stores for later retrieval, each with the `resultKey` that it would have when returned. */
  stored(call: SpecificationCall): readonly { readonly at: number; readonly key: string }[];
  /** Whether the operation only adds to a set or to a whole number, so that the order of such calls doesn't matter. */
  commutes(operation: string): boolean;
  /** The keys of the elements that a read of a set returned, or that the initial set has after an addition. Null for other calls. */
  elements(call: SpecificationCall): readonly string[] | null;
  /** The positions of arguments that an operation never mentions. */
  unused(operation: string): readonly number[];
  /** Whether the operation can return one of the `stored` values. */
  shows(operation: string): boolean;
  /**
   * If the calls only read, write and append to one value, returns a test for states whose value is not a prefix of any
   * read result. No call can observe such a state before the next write. Otherwise returns null.
   */
  lost(calls: readonly SpecificationCall[]): ((state: unknown) => boolean) | null;
}

export interface SpecificationCall {
  readonly operation: string;
  readonly args: readonly unknown[];
  /** The result of the call. Ignored for writes. */
  readonly result: unknown;
}

/** `value` is the result key of the read, or of a read directly after the write. `initial` is that of a read before any write. */
export interface RegisterAccess {
  readonly kind: 'read' | 'write';
  readonly key: string;
  readonly value: string;
  readonly initial: string;
}

/** The step budget for one operation. */
const maxOperationSteps = 1_000_000;

/**
 * Compiles a specification by treating its operations as the handlers of a single node. `nodes` is the size of the
 * system whose histories are checked, which determines the layout of node sets.
 */
export function compileSpecification(specification: SpecificationCode, nodes = 0): SpecificationModel {
  const system = placeholderSystem(specification, nodes);
  const protocol = asProtocol(specification);
  const generated = generate(system, system.deployments[0] as Deployment, protocol, [], { specification: true });
  return new CompiledSpecification(specification, generated);
}

class CompiledSpecification implements SpecificationModel {
  private readonly instance: Instance & { result: unknown };
  private readonly host: Host;
  private readonly operations: ReadonlyMap<string, number>;
  private readonly first: SpecificationState;
  private readonly shapes: readonly OperationShape[];
  private readonly unseen: readonly UninspectedArguments[];

  constructor(
    private readonly code: SpecificationCode,
    private readonly generated: Generated,
  ) {
    this.host = stubHost();
    this.instance = new generated.node(0, this.host, 0) as Instance & { result: unknown };
    this.operations = new Map(code.operations.map(({ name }, i) => [name, i]));
    this.first = { values: this.instance.save(), key: null };
    this.shapes = operationShapes(code);
    this.unseen = uninspectedArguments(code);
  }

  kind(operation: string): 'read' | 'write' | 'both' {
    if (!this.shapeOf(operation).writes) return 'read';
    return this.declared(operation).result.kind === 'Unit' ? 'write' : 'both';
  }

  partition({ operation, args }: SpecificationCall): string {
    const { part, key } = this.shapeOf(operation);
    if (part === null) return operation;
    return key === null ? `${part}` : `${part} ${this.argumentKey(operation, args, key)}`;
  }

  register(call: SpecificationCall): RegisterAccess | null {
    const shape = this.shapeOf(call.operation);
    const reader = this.readerOf(shape.part);
    if (!shape.access || shape.access.kind === 'append' || !reader) return null;
    const read = (state: SpecificationState): string => this.resultKey(reader.name, this.read(state, reader, call));
    const { kind } = shape.access;
    const value =
      kind === 'read' ? this.resultKey(call.operation, call.result) : read(this.apply(this.first, call.operation, call.args).state);
    return { kind, key: this.partition(call), value, initial: read(this.first) };
  }

  lost(calls: readonly SpecificationCall[]): ((state: unknown) => boolean) | null {
    const [call] = calls;
    const shapes = calls.map(({ operation }) => this.shapeOf(operation));
    const reader = this.readerOf(shapes[0]?.part ?? null);
    if (!call || !reader || !shapes.some(({ access }) => access?.kind === 'append')) return null;
    if (!shapes.every(({ access }) => access) || new Set(calls.map((each) => this.partition(each))).size > 1) return null;
    const type = this.declared(reader.name).result;
    const beginning = (value: unknown): string | null => {
      if (type.kind === 'String') return value as string;
      // Drop the closing bracket, so that a prefix of the list is a prefix of the text.
      return type.kind === 'List' ? this.canonical(value, type).slice(0, -1) : null;
    };
    const answers = calls
      .filter((_, at) => shapes[at]?.access?.kind === 'read')
      .map(({ result }) => (result === null ? null : beginning(adopt(result, type, this.generated))));
    const shown = answers.filter((answer) => answer !== null).sort();
    return (state) => {
      // The value that a read returns in the initial state may differ from the value that the first append extends.
      const now = state === this.first ? null : beginning(this.read(state as SpecificationState, reader, call));
      return now !== null && !firstFrom(shown, now).startsWith(now);
    };
  }

  commutes(operation: string): boolean {
    const { access, part, key } = this.shapeOf(operation);
    const reader = this.readerOf(part);
    return access?.kind === 'append' && key === null && reader !== null && ['Set', 'Int'].includes(this.declared(reader.name).result.kind);
  }

  elements(call: SpecificationCall): readonly string[] | null {
    const reader = this.readerOf(this.shapeOf(call.operation).part);
    const type = reader && this.declared(reader.name).result;
    if (!reader || reader.key !== null || type?.kind !== 'Set' || type.of.kind === 'Node') return null;
    const isRead = reader.name === call.operation;
    if (!isRead && !this.commutes(call.operation)) return null;
    const set = isRead ? call.result : this.read(this.apply(this.first, call.operation, call.args).state, reader, call);
    return (adopt(set, type, this.generated) as AnySet | null)?.items().map((item) => this.canonical(item, type.of)) ?? null;
  }

  /** The operation that reads a partition's only variable. */
  private readerOf(part: number | null): OperationShape | null {
    const readers = this.shapes.filter((shape) => shape.part === part && shape.access?.kind === 'read');
    // Two different read operations might distinguish different values, so there must be exactly one.
    return readers.length === 1 ? (readers[0] as OperationShape) : null;
  }

  /** The result of the read operation in a state, at the key of a call. */
  private read(state: SpecificationState, reader: OperationShape, { operation, args }: SpecificationCall): unknown {
    const { key } = this.shapeOf(operation);
    const given = this.declared(reader.name).fields.map(() => (key === null ? null : args[key]));
    return this.apply(state, reader.name, given).result;
  }

  stored({ operation, args }: SpecificationCall): readonly { readonly at: number; readonly key: string }[] {
    const { stored = [] } = this.unseen[this.operations.get(operation) ?? -1] ?? {};
    return stored.map((at) => ({ at, key: this.argumentKey(operation, args, at) }));
  }

  unused(operation: string): readonly number[] {
    return this.unseen[this.operations.get(operation) ?? -1]?.unused ?? [];
  }

  shows(operation: string): boolean {
    return this.unseen[this.operations.get(operation) ?? -1]?.shows ?? true;
  }

  private shapeOf(operation: string): OperationShape {
    const shape = this.shapes[this.operations.get(operation) ?? -1];
    if (!shape) throw new Error(`the specification ${this.code.name} has no operation ${operation}`);
    return shape;
  }

  private declared(operation: string): SpecificationCode['operations'][number] {
    const declared = this.code.operations[this.operations.get(operation) ?? -1];
    if (!declared) throw new Error(`the specification ${this.code.name} has no operation ${operation}`);
    return declared;
  }

  private argumentKey(operation: string, args: readonly unknown[], at: number): string {
    const type = this.declared(operation).fields[at]?.type;
    return type === undefined ? '' : this.canonical(adopt(args[at], type, this.generated), type);
  }

  initial(): SpecificationState {
    return this.first;
  }

  held(value: Value, type: Type): unknown {
    return runtimeValue(value, type, this.generated);
  }

  apply(state: SpecificationState, operation: string, args: readonly unknown[]) {
    const index = this.operations.get(operation);
    const declared = index === undefined ? undefined : this.code.operations[index];
    if (index === undefined || declared === undefined) throw new Error(`the specification ${this.code.name} has no operation ${operation}`);
    const fields = new (this.generated.operations[index] as Generated['operations'][number])(
      ...declared.fields.map(({ type }, i) => adopt(args[i], type, this.generated)),
    );
    const call: CallHandle = { id: 0, operation: index, fields, client: -1 };
    this.instance.restore(state.values);
    this.instance.result = null;
    this.host.fuel = maxOperationSteps;
    this.instance.dirty = 0;
    this.instance.operation(index, call);
    // Most operations only read, so the previous state and its cached key can be reused.
    const after = this.instance.dirty === 0 ? state : { values: this.instance.save(), key: null };
    return { state: after, result: this.instance.result };
  }

  stateKey(state: SpecificationState): string {
    state.key ??= state.values.map((value, i) => this.canonical(value, this.code.state[i]?.type)).join(';');
    return state.key;
  }

  resultKey(operation: string, result: unknown): string {
    const type = this.code.operations[this.operations.get(operation) ?? -1]?.result;
    if (type === undefined || type.kind === 'Unit') return '';
    return this.canonical(adopt(result, type, this.generated), type);
  }

  private canonical(value: unknown, type: Type | undefined): string {
    return type === undefined ? '' : this.generated.types.of(type).canonical(value);
  }
}

/** The first of the sorted texts that is not less than `text`, or '' if there is none. */
function firstFrom(sorted: readonly string[], text: string): string {
  let [from, to] = [0, sorted.length];
  while (from < to) {
    const middle = (from + to) >>> 1;
    if ((sorted[middle] as string) < text) from = middle + 1;
    else to = middle;
  }
  return sorted[from] ?? '';
}

/** A host that only counts steps, because a specification neither sends messages nor draws random values. */
function stubHost(): Host {
  const none = () => {
    throw new Error('a specification does nothing but compute');
  };
  return {
    fuel: maxOperationSteps,
    send: none,
    broadcast: none,
    setTimer: none,
    cancelTimer: none,
    emit: none,
    replyCall: none,
    now: none,
    random: none,
    pick: none,
    length: none,
    draw: none,
    // A failed `assert` is ignored, because it says nothing about the history that is being checked (DS4037).
    assertionFailed: () => {},
    canSync: () => false,
    byzantineNodes: () => [],
    instanceOf: () => undefined,
    neighbors: () => [],
    refusing: () => [],
  };
}

function asProtocol(specification: SpecificationCode): ProtocolCode {
  const { span, nameSpan } = specification;
  const handlers = specification.operations.map(
    (operation): Handler => ({
      trigger: { kind: 'operation', operation: operation.name, variable: '$call', sender: null },
      role: null,
      body: operation.body,
      span: operation.span,
      headSpan: operation.nameSpan,
    }),
  );
  return {
    name: specification.name,
    uri: span.uri,
    span,
    nameSpan,
    documentation: '',
    parameters: [],
    constants: [],
    quorums: [],
    requirements: [],
    risks: [],
    pauses: null,
    solves: [],
    uses: [],
    scaling: null,
    enums: specification.enums,
    records: specification.records,
    messages: [],
    events: [],
    operations: specification.operations.map((operation) => ({ ...operation, role: null })),
    roles: [],
    state: specification.state,
    timers: [],
    handlers,
    functions: specification.functions,
    invariants: [],
    eventualities: [],
    responses: [],
    persistences: [],
    stores: [],
    shows: [],
  };
}

/** A placeholder system with `count` unnamed nodes. Only their number matters here. */
function placeholderSystem(specification: SpecificationCode, count: number): System {
  const { span, nameSpan, name } = specification;
  const deployment: Deployment = {
    index: 0,
    called: name,
    protocol: 0,
    span,
    nameSpan,
    members: [0],
    roles: [],
    arguments: [],
    uses: [],
    quorums: [],
  };
  return {
    name,
    uri: span.uri,
    span,
    nameSpan,
    seed: 0,
    constants: [],
    zones: [],
    groups: [],
    nodes: Array.from({ length: count }, (_, index) => ({ index, name: `node ${index}`, group: 0, position: index, zone: -1, weight: 1 })),
    network: {
      complete: true,
      from: new Int32Array(),
      to: new Int32Array(),
      directed: new Uint8Array(),
      linkClass: new Int32Array(),
      classes: [],
      kind: new Int32Array(),
      kinds: 0,
      pairClass: new Int32Array(),
    },
    timing: { model: 'asynchronous', delay: null, gst: null, span: null },
    quorums: [],
    faultModels: [],
    protocols: [],
    adversaries: [],
    specifications: [],
    deployments: [deployment],
    workloads: [],
    scenarios: [],
    explorations: [],
    services: [],
    dependencies: [],
    expectedFindings: [],
  };
}
