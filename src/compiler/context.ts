import type { Span } from '../base/source.ts';
import type { ProtocolCode, Statement } from '../language/model/code.ts';
import type { Deployment, System } from '../language/model/system.ts';
import type { FieldType, Type } from '../language/model/types.ts';
import type { CoveragePoint, CoveragePoints } from './coverage.ts';
import type { Declarations, Scope } from './declarations.ts';
import type { Effects } from './effects.ts';
import { type Layout, layoutOf } from './layout.ts';
import type { Names } from './names.ts';
import type { LocalTrigger } from './program.ts';
import { listRemembered, type Remembered } from './remembered.ts';
import { maxMaskNodes } from './runtime/node-set.ts';
import type { TypeTable } from './runtime/type-operations.ts';

/** The JavaScript module being generated: its constant table, its top-level declarations, and the code that it is compiled from. */
export class Module {
  readonly constants: unknown[] = [];
  /** Top-level declarations after the record and payload classes, in order. */
  readonly top: string[] = [];
  readonly smallNodes: boolean;
  /** Empty if coverage or breakpoints must see every call. */
  readonly remembered: readonly Remembered[];
  readonly rolesAsked = new Map<string, string>();
  /** The names of the top-level functions that were emitted. */
  readonly freeFunctions = new Set<string>();
  /** The name of each top-level `const`, by its source text. */
  readonly topNames = new Map<string, string>();
  /** The field of a node that keeps each set of its neighbors, by the set's source text. */
  readonly neighborhoods = new Map<string, string>();
  /** The value of each `in_flight(…)`, by the name of its local. The explorer sets it before it evaluates a condition. */
  readonly inFlight = new Map<string, { list: unknown }>();
  private readonly constantNames = new Map<unknown, string>();
  private counter = 0;

  constructor(
    readonly system: System,
    readonly deployment: Deployment,
    readonly protocol: ProtocolCode,
    readonly declarations: Declarations,
    readonly effects: Effects,
    readonly types: TypeTable,
    readonly names: Names,
    readonly localTriggers: readonly LocalTrigger[] = [],
    /** Null if coverage is not measured. */
    readonly coverage: CoveragePoints | null = null,
    readonly tracesLines: boolean = false,
  ) {
    this.smallNodes = system.nodes.length <= maxMaskNodes;
    this.remembered = coverage || tracesLines ? [] : listRemembered(declarations, effects, this.smallNodes);
  }

  /** The name of the generated variable that holds the members of a role that properties quantify over. */
  membersOf(role: string): string {
    const variable = this.rolesAsked.get(role) ?? this.fresh('r');
    this.rolesAsked.set(role, variable);
    return variable;
  }

  /** Returns a unique identifier. It consists of a prefix and a number, so user text never ends up in a generated name. */
  fresh(prefix: string): string {
    return `${prefix}${this.counter++}_`;
  }
  constant(value: unknown): string {
    return this.named(value, () => value);
  }
  /** A constant derived from the system. Each `derive` function is evaluated only once. */
  derived(derive: (system: System) => unknown): string {
    return this.named(derive, () => derive(this.system));
  }
  span(span: Span): string {
    return this.named(`${span.start} ${span.end} ${span.uri}`, () => span);
  }
  operations(type: Type): string {
    return this.constant(this.types.of(type));
  }
  /** The constant that identifies the type inside a `Data` value. */
  carried(type: Type): string {
    return this.constant(this.types.carriedAs(type));
  }
  layout(type: Type): Layout {
    return layoutOf(type, this.smallNodes);
  }

  private named(key: unknown, make: () => unknown): string {
    let name = this.constantNames.get(key);
    if (name === undefined) {
      name = `K${this.constants.length}`;
      this.constants.push(make());
      this.constantNames.set(key, name);
    }
    return name;
  }
}

/** The translation of a local name into the generated code. */
export interface Local {
  readonly js: string;
  /** If a property's quantifier binds the name to a node, the expression for that node's instance. */
  readonly instance: string | null;
  /** If the name is a handler's variable, the fields of the message, event or operation being handled. */
  readonly payload:
    | { readonly fields: readonly FieldType[]; readonly kind: 'message' | 'event' | 'operation' }
    /** The payload comes from the used protocol's event or operation with this qualified name. */
    | { readonly used: string }
    | null;
}

/** A local that borrows a value from a variable. The value must be marked as shared before that variable is written. */
export interface Borrow {
  readonly name: string;
  readonly js: string;
  readonly type: Type;
  readonly roots: { readonly state: ReadonlySet<number>; readonly locals: ReadonlySet<string> };
  /** The index in `Context.following` at which the borrow starts. Statements at this depth or deeper may still use it. */
  readonly depth: number;
}

/**
 * The kind of code being generated. In a node's handlers and functions, `this` is the instance. Properties and
 * constants have no node; properties find the instances in the module's variable `I`.
 */
export type Mode = 'node' | 'property' | 'constant';

/** The local that holds the list of changed keys in a pointwise property. Its name contains a space, so no user name can clash with it. */
export const TOUCHED = 'touched keys';

/** The state of code generation for one JavaScript function. */
export class Context {
  readonly captured: string[] = [];
  private readonly temps: string[] = [];
  private scopes: Map<string, Local>[] = [new Map()];
  /** The statements that may run after the current one, for each enclosing block from the outermost. Loop bodies are included in full. */
  readonly following: (readonly Statement[])[] = [];
  borrows: Borrow[] = [];

  constructor(
    readonly module: Module,
    readonly mode: Mode,
    readonly scope: Scope,
    /** Collects the helper functions that this one needs: class members in `node` mode, otherwise top-level declarations. */
    readonly sink: string[],
    private readonly parent: Context | null = null,
  ) {
    if (mode !== 'property') return;
    this.declare(TOUCHED, { js: 'TOUCHED' });
    for (const [name, value] of module.inFlight) this.declare(name, { js: `${module.constant(value)}.list` });
  }

  /** Whether the code tells the host what it does. */
  get isTraced(): boolean {
    return this.mode === 'node' && this.module.tracesLines;
  }

  /** The statement that tells the host that some code runs, if it is traced. */
  reach(span: Span): string {
    return this.isTraced ? `this.h.reached?.(${this.module.span(span)});` : '';
  }

  /** The statement that counts a coverage point. It is empty outside `node` mode, and if coverage is not measured. */
  hit(kind: CoveragePoint['kind'], name: string, span: Span): string {
    return this.mode === 'node' ? (this.module.coverage?.hit(kind, name, span) ?? '') : '';
  }

  /** The expression for the object that holds the fuel (the step budget). In `node` mode, this is the `Host`. */
  get host(): string {
    return this.mode === 'node' ? 'this.h' : 'G';
  }

  /** The active borrows, including those of enclosing functions. */
  activeBorrows(): readonly Borrow[] {
    return this.parent === null ? this.borrows : [...this.parent.activeBorrows(), ...this.borrows];
  }

  lookup(name: string): Local {
    const own = this.find(name);
    if (own !== null) return own;
    if (this.parent === null) throw new Error(`unknown local ${name}`);
    const local = this.parent.lookup(name);
    for (const js of [local.js, local.instance]) {
      if (js === null) continue;
      // `p.fields.f0` is reached by way of `p`.
      const name = js.split('.')[0] as string;
      if (!this.captured.includes(name)) this.captured.push(name);
    }
    return local;
  }
  private find(name: string): Local | null {
    for (let i = this.scopes.length - 1; i >= 0; i--) {
      const local = (this.scopes[i] as Map<string, Local>).get(name);
      if (local !== undefined) return local;
    }
    return null;
  }
  declare(name: string, details: Partial<Local> = {}): string {
    const js = details.js ?? this.module.fresh('l');
    (this.scopes[this.scopes.length - 1] as Map<string, Local>).set(name, {
      js,
      instance: details.instance ?? null,
      payload: details.payload ?? null,
    });
    return js;
  }
  /** Runs `emit` in a new lexical scope, which ends the declarations and borrows made inside it. */
  block<T>(emit: () => T): T {
    const { borrows } = this;
    this.scopes.push(new Map());
    const result = emit();
    this.scopes.pop();
    this.borrows = borrows;
    return result;
  }
  /** Allocates a temporary for use within one expression. It is declared at the top of the function. */
  temp(): string {
    const name = this.module.fresh('t');
    this.temps.push(name);
    return name;
  }

  /** The source of a function with `body`, preceded by the declarations of this context's temporaries. */
  functionText(head: string, parameters: readonly string[], body: string): string {
    const temps = this.temps.length === 0 ? '' : `let ${this.temps.join(',')};`;
    return `${head}(${parameters.join(',')}){${temps}${body}}`;
  }

  /**
   * Lambda lifting: moves code that needs statements, such as a loop inside an expression, into a separate function and
   * returns the call. Captured locals become parameters, so no closure is allocated at run time.
   */
  lift(build: (inner: Context) => string): string {
    const inner = new Context(this.module, this.mode, this.scope, this.sink, this);
    const body = build(inner);
    const name = this.module.fresh('q');
    // Captured names are looked up in this context too, so that a function around this one passes them on.
    const text = inner.functionText(this.mode === 'node' ? name : `function ${name}`, inner.captured, body);
    this.sink.push(text);
    return `${this.mode === 'node' ? 'this.' : ''}${name}(${inner.captured.join(',')})`;
  }
}
