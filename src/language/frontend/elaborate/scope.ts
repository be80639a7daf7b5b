import type { Span } from '../../../base/source.ts';
import type { AssignmentTarget, Expression } from '../../model/code.ts';
import type { Type } from '../../model/types.ts';
import type { NameUse } from '../generated/ast.ts';
import { nearest } from '../suggestions.ts';
import type { Environment, StateSymbol, UseSymbol } from '../types/environment.ts';
import type { Body } from './body.ts';
import type { Declaration, Elaboration } from './context.ts';

/**
 * The context of an expression, which decides the names that it may use. For example, handlers and functions have
 * `self` and `now`, properties read the state of all nodes, requirements read fault budgets, and expectations read
 * metrics.
 */
export type Setting =
  'handler' | 'function' | 'initial' | 'constant' | 'property' | 'requirement' | 'specification' | 'system' | 'expectation';

/** A use of a name in an expression, with its arguments if it has any. */
export interface UseSite {
  readonly node: NameUse;
  /** The span of the name without its arguments. */
  readonly span: Span;
  /** The type that the context expects. It is only a hint, because the caller converts the result. */
  readonly expected: Type | null;
  readonly scope: Scope;
  readonly context: Elaboration;
  /** The span of the whole expression if it extends beyond `node`, as in `log.Entry(…)`. */
  readonly whole?: Span;
}

/** A name that expressions may use. */
export interface NamedSymbol {
  readonly name: string;
  readonly declaration: Declaration;
  /** Whether `name(…)` is valid. Lookup for a call skips symbols that aren't callable. */
  readonly callable: boolean;
  /** True for built-ins, which locals may shadow without an error. */
  readonly isBuiltin?: boolean;
  /** The contexts in which a built-in may be used. Undefined means all of them. */
  readonly settings?: ReadonlySet<Setting> | undefined;
  /** The variable that an assignment writes. Undefined if the symbol can't be assigned. */
  readonly assignable?: { readonly root: AssignmentTarget['root']; readonly type: Type };
  /** Elaborates a use of the symbol. After reporting an error, it returns an expression of type Error. */
  use(site: UseSite): Expression;
  /** The used protocol, if the symbol comes from a `uses` line. */
  readonly uses?: UseSymbol;
  /** For a function, the state variables that a call may assign. Null while that is unknown, which means any of them. */
  writes?(): ReadonlySet<string> | null;
  /** For a function, the names that its text and that of its callees assign. Unlike `writes`, it is known during a recursion. */
  readonly assigns?: () => ReadonlySet<string>;
  /** Elaborates `Name.member` for a name that isn't a value, such as an enum. Undefined for values. */
  member?(member: string, site: UseSite, memberSpan: Span): Expression;
}

/** A lexical scope. Lookup follows the chain of parents, innermost first. */
export class Scope {
  /** Allocated lazily, because most scopes declare nothing. */
  private symbols: Map<string, NamedSymbol> | null = null;
  private revealedState: ReadonlyMap<string, StateSymbol> | null = null;

  constructor(
    readonly parent: Scope | null,
    readonly setting: Setting,
    /** The handler, function or property whose code this is. */
    readonly body: Body | null,
    /** The declarations of the enclosing protocol or specification. Null in systems. */
    readonly environment: Environment | null,
  ) {}

  child(setting: Setting = this.setting, body: Body | null = this.body): Scope {
    return new Scope(this, setting, body, this.environment);
  }

  /** Creates a child scope for the names of a protocol or specification. */
  within(environment: Environment, setting: Setting): Scope {
    return new Scope(this, setting, null, environment);
  }

  /** Lets code in this scope read the state of Byzantine nodes: the variables of an adversary and of its protocol. */
  reveal(own: ReadonlyMap<string, StateSymbol>): void {
    this.revealedState = own;
  }

  /** The variables passed to `reveal` in this scope or an enclosing one. Null outside adversaries. */
  get revealed(): ReadonlyMap<string, StateSymbol> | null {
    return this.revealedState ?? this.parent?.revealed ?? null;
  }

  /** Adds a symbol. If this scope already has one with that name, keeps and returns the earlier symbol. */
  declare(symbol: NamedSymbol): NamedSymbol | null {
    this.symbols ??= new Map();
    const earlier = this.symbols.get(symbol.name);
    if (earlier) return earlier;
    this.symbols.set(symbol.name, symbol);
    return null;
  }

  /** Looks up a name. With `called`, a callable symbol in an outer scope is preferred to a non-callable inner one. */
  find(name: string, called = false): NamedSymbol | null {
    let first: NamedSymbol | null = null;
    for (let scope: Scope | null = this; scope; scope = scope.parent) {
      const symbol = scope.symbols?.get(name);
      if (!symbol) continue;
      if (!called || symbol.callable) return symbol;
      first ??= symbol;
    }
    return first;
  }

  /** All visible symbols, innermost first, for completion and suggestions. */
  *visible(): Generator<NamedSymbol> {
    const seen = new Set<string>();
    for (let scope: Scope | null = this; scope; scope = scope.parent) {
      for (const symbol of scope.symbols?.values() ?? []) {
        if (seen.has(symbol.name)) continue;
        seen.add(symbol.name);
        yield symbol;
      }
    }
  }

  /** The visible name that is most similar to `name`, if any is close enough. */
  suggest(name: string): string | null {
    const names: string[] = [];
    for (const symbol of this.visible()) names.push(symbol.name);
    return nearest(name, names);
  }
}
