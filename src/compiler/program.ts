import type { Span } from '../base/source.ts';
import type { ValueTree } from '../base/value-tree.ts';
import type { StoresAttribute } from '../language/model/builtins/stores.ts';
import type { ShowCode } from '../language/model/code.ts';
import type { Cargo } from '../language/model/network/message-size.ts';
import type { Loss } from '../language/model/system.ts';
import type { FieldType, Type } from '../language/model/types.ts';
import type { Distribution, Value } from '../language/model/values.ts';
import type { ProgramCoverage } from './coverage.ts';
import type { Writer } from './runtime/writer.ts';

/*
 * The interface between compiled code and the simulator, explorer or analysis that runs it. A `Program` creates an
 * `Instance` for each node. The caller invokes the instance's handlers, and they act on the outside world only through
 * a `Host`.
 */

/**
 * A deployment compiled to JavaScript. Messages, timers, events, operations and state variables are identified by their
 * index in declaration order.
 *
 * At run time, Bool, Int, Real, Duration (in nanoseconds), Rate, Size and String are JavaScript primitives. A node is
 * its index in the system, an enum member is its index in the enum, and `none` is null. Records, collections, Signed
 * and Call are objects (see `runtime/`) that only compiled code may mutate.
 */
export interface Program {
  readonly protocol: string;
  readonly deployment: number;
  /** A free message takes no CPU time. */
  readonly messages: readonly (PayloadInfo & { readonly isFree?: true; readonly hasOwnCpu?: true })[];
  readonly events: readonly PayloadInfo[];
  /** `failure` is the reply that reports an error. */
  readonly operations: readonly (PayloadInfo & { readonly result: Type; readonly failure?: false | null })[];
  readonly timers: readonly string[];
  /** The events and replies of used protocols on the same node that this protocol handles. */
  readonly localTriggers: readonly LocalTrigger[];
  readonly state: readonly { readonly name: string; readonly type: Type; readonly durable: boolean }[];
  /** Present only if the program was compiled with coverage. */
  readonly coverage?: ProgramCoverage;
  /** Creates a node in its initial state, without running any handler. */
  instantiate(node: number, host: Host): Instance;
  /** Like `instantiate`, with an adversary's handlers overriding the protocol's. `adversary` is an index into `System.adversaries`. */
  instantiateAdversary(node: number, host: Host, adversary: number): Instance;
  readonly invariants: readonly CompiledProperty[];
  /** The steps that the latest check of a property has taken. */
  countPropertySteps(): number;
  readonly eventualities: readonly (CompiledProperty & { /** ns, null for none */ readonly within: number | null })[];
  readonly responses: readonly CompiledResponse[];
  readonly persistences: readonly (CompiledProperty & { /** ns */ readonly after: number })[];
  /** The scenarios' `when` conditions and their state-dependent node selections, by the `spanKey` of the expression. */
  readonly conditions: ReadonlyMap<string, CompiledProperty>;
  readonly selections: ReadonlyMap<string, CompiledSelection>;
  readonly stores: readonly CompiledStore[];
  readonly shows: readonly CompiledShow[];
  /** Builds the payload of message `message` from field values in declared order (for built-in Byzantine behaviors). */
  makeMessage(message: number, fields: readonly unknown[]): Payload;
  /** Makes an element of `in_flight(…)`, and sets the list of them that conditions see, by the name of their record. */
  makeInFlight?(message: number, from: number, to: number, payload: Payload): unknown;
  setInFlight?(record: string, items: unknown[]): void;
  /** Field values of a payload in declared order. */
  fieldsOf(message: number, payload: Payload): unknown[];
  /** Like `fieldsOf`, for the payload that `Host.emit` receives. */
  fieldsOfEvent(event: number, payload: Payload): unknown[];
  fieldsOfOperation(operation: number, payload: Payload): unknown[];
  fieldsOfRecord(name: string, record: object): { readonly value: unknown; readonly type: Type }[];
  /** Builds `CallHandle.fields` from run-time values in declared order. */
  makeOperation(operation: number, fields: readonly unknown[]): Payload;
  /** Converts a compile-time value to its run-time representation. */
  fromValue(value: Value, type: Type): unknown;
  /**
   * Formats a run-time value in dsys syntax, such as `{replica[0], replica[2]}` or `Entry(term: 3, command: "x")`. Text
   * beyond the maximum length is replaced by an ellipsis and is never computed.
   */
  format(value: unknown, type: Type, maxLength?: number): string;
  /** Formats the fields of a payload, such as `term: 3, command: "x"`. */
  writeFields(kind: PayloadKind, index: number, payload: Payload, out: Writer): void;
  /** Formats the result of an operation. Writes nothing if the operation returns no value. */
  writeAnswer(operation: number, value: unknown, out: Writer): void;
  /**
   * Formats a state variable's value and records the parts that were shown in `into`. Mutable parts are marked as
   * watched, so a later write copies them and `matchesPreview` can detect the change by identity.
   */
  preview(variable: number, value: unknown, out: Writer, into: ValuePreview): void;
  /** Whether the value still has the recorded parts and would be formatted identically. Always false for values without parts. */
  matchesPreview(variable: number, value: unknown, preview: ValuePreview): boolean;
  treeOf(value: unknown, type: Type): ValueTree;
  /** The items of a collection, or null for other values. They are marked as watched, so a later write replaces them by copies. */
  partsOf(value: unknown, type: Type): ValueParts | null;
  /** A canonical JSON-like text of the value, for digests and for comparing results in histories. */
  canonical(value: unknown, type: Type): string;
  /** Returns a copy of the value in which every node `n` is replaced by `names[n]`. */
  renamed(value: unknown, type: Type, names: readonly number[]): unknown;
  /** Resolves the type tag that starts the canonical text of a `Data` value. Undefined if this program never wrapped that type. */
  carriedType(text: string): Type | undefined;
  /** Bytes of a message on the wire: `src/language/model/network/message-size.ts`. */
  sizeOf(message: number, payload: Payload): number;
  /** The `cpu` that a message declares, in ns. */
  declaredCpuOf(message: number, payload: Payload): number | undefined;
  cargoOf(values: readonly unknown[], fields: readonly FieldType[]): Cargo;
  sizeOfValue(value: unknown, type: Type): number;
}

/** The part of a state variable's value that was visible when it was last formatted. */
export interface ValuePreview {
  /** The top-level parts that the text shows: elements, alternating keys and values, or fields. */
  readonly parts: unknown[];
  /** Whether the text shows all parts, rather than being truncated. */
  whole: boolean;
}

export interface ValueParts {
  readonly kind: 'list' | 'set' | 'map';
  /** The keys of a map. The items of a list or set are their own keys. */
  readonly keys: readonly unknown[];
  readonly items: readonly unknown[];
  treeAt(index: number): ValueTree;
  keyTextAt(index: number): string;
}

export type PayloadKind = 'message' | 'event' | 'operation';

export interface PayloadInfo {
  readonly name: string;
  readonly fields: readonly FieldType[];
  /** The role whose nodes handle it; null for all members. */
  readonly role: string | null;
  /** Whether the protocol has a handler for it. */
  readonly handled: boolean;
}

/** A message's or event's fields: an object of a fixed shape per message, shared by all receivers of a broadcast. */
export type Payload = object;

/** The run-time representation of `Call`: a pending invocation of an operation. */
export interface CallHandle {
  readonly id: number;
  /** The operation's index. */
  readonly operation: number;
  readonly fields: Payload;
  /** The client that made the call. */
  readonly client: number;
  /** The index of the deployment that owns the operation. Set when protocols are composed. */
  readonly deployment?: number;
}

/** The payload of a handler for a used protocol's reply, such as `on r: log.Submit`. */
export interface UsedAnswer {
  readonly call: CallHandle;
  readonly value: unknown;
}

/**
 * The environment in which compiled code runs. `node` is always the acting node. All methods are called synchronously
 * from within a handler.
 */
export interface Host {
  send(node: number, target: number, message: number, payload: Payload): void;
  /** Sends to all members of the deployment except `node`, in ascending order. */
  broadcast(node: number, message: number, payload: Payload): void;
  setTimer(node: number, timer: number, delay: number): void;
  cancelTimer(node: number, timer: number): void;
  emit(node: number, event: number, payload: Payload): void;
  replyCall(node: number, call: CallHandle, value: unknown): void;
  /** False if `now` can't be called. */
  readonly hasClock?: boolean;
  /** The node's local clock in nanoseconds. With `monotonic`, clock jumps are left out. */
  now(node: number, monotonic?: boolean): number;
  /** A uniform draw in [0, 1) from the protocol's own random stream of that node. */
  random(node: number): number;
  /** A uniform draw of a duration between `min` and `max` nanoseconds, from the same stream. */
  length(node: number, min: number, max: number): number;
  /** A draw of a whole number from 0 to `count` - 1, from the same stream. It is uniform unless each has a positive weight. */
  pick(node: number, count: number, weights?: readonly number[]): number;
  /** A draw from a distribution. */
  draw(node: number, distribution: Distribution): number;
  /** A statement or function is about to run. Only programs that were compiled with `tracesLines` call it. */
  reached?(span: Span): void;
  /** Likewise, a node passes a mask of nodes to `met`. */
  counted?(node: number, voters: number): void;
  /** Likewise, a node hashes a record that never changes. */
  hashed?(hash: number, value: unknown, type: Type): void;
  /** An `assert` that failed. */
  assertionFailed(node: number, text: string, span: Span): void;
  /** Whether a `sync` reaches the disk. It doesn't if the node crashes partway through the handler and has sent its last message. */
  canSync(node: number): boolean;
  /** The members that are currently Byzantine, in ascending order. */
  byzantineNodes(): readonly number[];
  /** The instance that a member runs, whose state an adversary reads. Undefined for other nodes. */
  instanceOf(node: number): Instance | undefined;
  /** The node's instance of a used protocol, by its index in `ProtocolCode.uses`. Only needed when protocols are composed. */
  used?(node: number, use: number): Instance;
  /** Calls an operation of a used protocol, on the node itself or, if `target` >= 0, on another node. */
  callUsed?(node: number, use: number, operation: number, fields: Payload, target: number, span: Span): CallHandle;
  /** The nodes that have a direct link to this node, members or not, in ascending order. The array never changes. */
  neighbors(node: number): readonly number[];
  /** The members whose machines refuse connections from the node, ascending. */
  refusing(node: number): readonly number[];
  /**
   * Steps left for the handler that is running. Compiled code lowers it at each loop iteration, call and collection
   * operation over many elements, and throws RuntimeFailure (kind `limit`) below zero.
   */
  fuel: number;
  /** Compiled code counts the values of `payload(…)` here, to make each unique. */
  payloadsMade?: number;
  /** Set by compiled code once this method has let a bundle exceed its limit. */
  miscounted?: 'take' | 'fill';
  /** Called for each `sign`, if some node has `signatures`. */
  signed?(node: number): void;
}

/** The `fuel` that a handler starts with. */
export const maxHandlerSteps = 100_000;

/** One node's protocol state and its handlers. */
export interface Instance {
  readonly node: number;
  start(): void;
  recover(): void;
  /**
   * Resets volatile state (`var`) to its initial value. Durable state survives, unless `loses` says otherwise:
   * `unsynced` rolls it back to the last `sync` (if the protocol uses `sync` at all), and `all` resets it too.
   */
  crash(loses?: Loss): void;
  message(message: number, payload: Payload, sender: number): void;
  timeout(timer: number): void;
  operation(operation: number, call: CallHandle): void;
  /** Handles an event or reply of a used protocol. `trigger` is an index into `Program.localTriggers`. Absent if that list is empty. */
  local?(trigger: number, payload: Payload | UsedAnswer): void;
  /** The current value of a state variable, by its index in `Program.state`. The next step may mutate it, so don't keep it. */
  read(variable: number): unknown;
  /** Takes an immutable snapshot of all state, including an adversary's, for use with `restore`. */
  save(): readonly unknown[];
  restore(state: readonly unknown[]): void;
  /**
   * Every write sets the bit of its state variable; bit 31 stands for all variables after the first 31. After each
   * step, the simulator evaluates the invariants whose `reads` overlap this mask, and clears it.
   */
  dirty: number;
}

/** The instances of a deployment, by system node. */
type Instances = readonly (Instance | undefined)[];

/** An item of a `show` line. Reading it leaves no mark on the state, and may throw a `RuntimeFailure`. */
export interface CompiledShow extends Pick<ShowCode, 'kind' | 'name'> {
  /** The state variables that it reads, as a mask of dirty bits. */
  readonly reads: number;
  /** The index of the event that spreads, or -1. */
  readonly event: number;
  /** Where the value of a label has a node. */
  readonly points: 'value' | 'first' | null;
  isShownBy(node: number): boolean;
  /** The value at a member. For `decided`, it is the list of decisions from the position `first` on. */
  read(instances: Instances, members: readonly number[], node: number, first: number): ValueTree;
  /** The number of decisions. */
  count(instances: Instances, members: readonly number[], node: number): number;
}

/** Evaluates a state-dependent set of nodes, in ascending order. The arguments are those of `CompiledProperty.check`. */
export type CompiledSelection = (instances: Instances, members: readonly number[], correct: readonly number[]) => readonly number[];

/** A `stores` line: where the members keep the writes of an operation. */
export interface CompiledStore {
  readonly operation: number;
  /** The index of the parameter whose value identifies a write. */
  readonly field: number;
  readonly holders: CompiledSelection;
  /** Evaluates each given attribute for one member. */
  readonly parts: Readonly<Partial<Record<StoresAttribute, (...observed: Parameters<CompiledProperty['check']>) => unknown>>>;
  /** Like `parts.values`, but it may leave out all but the last `wanted` items. Null unless the store has a `length`. */
  readonly newest: ((...observed: [...Parameters<CompiledProperty['check']>, wanted: number]) => unknown) | null;
  readonly versionType: Type | null;
}

export interface CompiledProperty {
  readonly name: string;
  readonly span: Span;
  /** The mask of state variables that it reads, in the bits of Instance.dirty. */
  readonly reads: number;
  /** The same kind of mask for each used protocol. Empty if the property reads none of their state. */
  readonly readsUsed?: readonly number[];
  /**
   * Evaluates the property. Returns null if it holds, and otherwise the bindings of the first counterexample.
   *
   * `instances` is indexed by system node and is undefined outside the deployment. `members` are the deployment's
   * honest nodes, and `correct` are the members that are up. `changed` is the node that just took a step, or -1 to
   * check everything: a property whose outer quantifiers range over members may check only the tuples that contain this
   * node.
   */
  check(instances: Instances, members: readonly number[], correct: readonly number[], changed: number): string | null;
  /** `check` counts an error, such as an index out of range, as a counterexample. This returns that error, or null if there is none. */
  failure(...observed: Parameters<CompiledProperty['check']>): RuntimeFailure | null;
  /** Only invariants have this. It detects the same violations as `check`, but doesn't describe them, and it throws run-time errors. */
  readonly pointwise?: Pointwise<CompiledProperty['check']>;
}

/** Checks a property for only a few keys of its sets and maps (see `pointwise.ts`). */
export interface Pointwise<Ask> {
  /** The state variables in which the property looks up each key. */
  readonly collections: readonly number[];
  /** The state variables that the property reads in any other way, in the bits of `Instance.dirty`. */
  readonly others: number;
  /** The number of quantified variables that precede the key. */
  readonly position: number;
  /** A primitive that identifies a key. */
  idOf(key: unknown): number | string;
  /** Returns the check for these keys. Call it immediately, because the keys are kept in a variable that all properties share. */
  about(keys: unknown[]): Ask;
}

/** Receives the results of scanning `P leads_to Q`, and tracks the bindings that are still waiting for Q. */
export interface PendingBindings {
  /** The members for which `canOpen` holds, if they are known. */
  readonly openers?: readonly number[] | undefined;
  /** P holds for some binding. */
  holds(): void;
  /** P holds for a binding, but Q does not. `key` identifies the binding, and `text` describes the values of its variables. */
  wait(key: number | string, values: readonly unknown[], text: () => string): void;
}

/** `forall x…: P leads_to Q`. */
export interface CompiledResponse {
  readonly name: string;
  readonly span: Span;
  readonly reads: number;
  readonly readsUsed?: readonly number[];
  /** The deadline in nanoseconds, or null if there is none. */
  readonly within: number | null;
  /** Whether P and Q depend only on the state of a binding's own nodes, so that a step of another node can change neither. */
  readonly local: boolean;
  /** Evaluates all bindings. If the property is `local` and `changed` is not -1, only the bindings with that node are evaluated. */
  scan(instances: Instances, members: readonly number[], correct: readonly number[], changed: number, pending: PendingBindings): void;
  readonly pointwise?: Pointwise<CompiledResponse['scan']>;
  /** False if P fails for every binding whose first node is this one. Only `local` properties of large systems may have it. */
  readonly canOpen?: ((instances: Instances, members: readonly number[], correct: readonly number[], node: number) => boolean) | undefined;
  /** Whether Q holds for the values of a binding. */
  met(instances: Instances, members: readonly number[], correct: readonly number[], values: readonly unknown[]): boolean;
}

/** A run-time error in the user's code, with its source location. */
export class RuntimeFailure extends Error {
  /** For an error in a property, the values of its `forall` variables, formatted as in a counterexample. */
  declare bindings?: string;

  constructor(
    message: string,
    readonly span: Span,
    readonly kind: 'error' | 'limit' = 'error',
    /** Set if a lookup in a list or map found nothing. */
    readonly missing?: 'index' | 'key',
  ) {
    super(message);
    this.name = 'RuntimeFailure';
  }
}

/** An event or a reply that a node receives from a used protocol on the same node. */
export interface LocalTrigger {
  readonly kind: 'event' | 'answer';
  /** Index into ProtocolCode.uses. */
  readonly use: number;
  /** The index of the event or operation in the used protocol. */
  readonly index: number;
  /** The qualified name, such as `health.Suspected`. */
  readonly name: string;
}
