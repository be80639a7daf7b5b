import type { Span } from '../../../base/source.ts';
import type { Expression, Statement } from '../../model/code.ts';
import type { FieldType, Type } from '../../model/types.ts';
import type { Declaration } from '../elaborate/context.ts';
import type { ElaboratedProtocol } from '../elaborate/protocol.ts';

export interface FieldSymbol extends FieldType {
  /** The field's default value. */
  readonly otherwise?: Expression | undefined;
  readonly declaration: Declaration;
}

export interface RecordSymbol {
  /** Qualified by its owner: `Store.Entry`. */
  readonly name: string;
  readonly fields: readonly FieldSymbol[];
  readonly declaration: Declaration;
}

export interface EnumSymbol {
  /** Qualified by its owner. */
  readonly name: string;
  readonly members: readonly string[];
  readonly memberDeclarations: readonly Declaration[];
  readonly declaration: Declaration;
}

/** A message, event or operation. */
export interface SignatureSymbol {
  readonly name: string;
  readonly fields: readonly FieldSymbol[];
  /** The result type of an operation. */
  readonly result: Type;
  readonly role: string | null;
  readonly declaration: Declaration;
}

export interface ParameterSymbol {
  readonly name: string;
  readonly type: Type;
  readonly required: boolean;
  readonly declaration: Declaration;
}

export interface StateSymbol {
  readonly name: string;
  readonly type: Type;
  readonly role: string | null;
  readonly declaration: Declaration;
}

/** `uses log: Raft`. */
export interface UseSymbol {
  readonly name: string;
  /** The role whose nodes use the protocol. Null if all nodes do. */
  readonly role: string | null;
  readonly declaration: Declaration;
  /** Null if the protocol is unknown, which has been reported. */
  readonly protocol: ElaboratedProtocol | null;
  /**
   * `local` is the first reference that needs an instance on the same node, and `single` the first that needs all nodes
   * to share one instance. Each is null if there is no such reference.
   */
  local: Span | null;
  single: Span | null;
}

/** The record and enum types that are available in a file, by qualified name. */
export class TypeTable {
  readonly records = new Map<string, RecordSymbol>();
  readonly enums = new Map<string, EnumSymbol>();

  /** Adds the types of an imported protocol. */
  adopt(other: TypeTable): void {
    for (const [name, record] of other.records) this.records.set(name, record);
    for (const [name, symbol] of other.enums) this.enums.set(name, symbol);
  }
}

export interface TimerSymbol {
  readonly role: string | null;
  readonly declaration: Declaration;
  /** The statement that restarts a timer declared with `every`. */
  restart: Statement | null;
}

/** The declarations of a protocol or specification, by kind. Names in expressions are looked up in a `Scope` instead. */
export class Environment {
  readonly types = new TypeTable();
  readonly parameters = new Map<string, ParameterSymbol>();
  readonly messages = new Map<string, SignatureSymbol>();
  readonly events = new Map<string, SignatureSymbol>();
  readonly operations = new Map<string, SignatureSymbol>();
  readonly timers = new Map<string, TimerSymbol>();
  readonly state = new Map<string, StateSymbol>();
  readonly roles = new Map<string, Declaration>();
  /** The used protocols, by the name in their `uses` line. */
  readonly uses = new Map<string, UseSymbol>();
  /** The protocol's properties, for `expect violated(…)`. */
  readonly properties = new Map<string, Declaration>();

  constructor(
    readonly name: string,
    readonly kind: 'protocol' | 'specification',
  ) {}
}
