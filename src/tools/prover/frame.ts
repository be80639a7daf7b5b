import type { Span } from '../../base/source.ts';
import type { Type } from '../../language/model/types.ts';
import { type Term, TRUE } from './formula.ts';
import type { SetValue, Symbolic } from './values.ts';

/** A state of the whole system. */
export interface World {
  state(variable: string, node: Symbolic): Symbolic;
  /** All messages of a type that honest members have ever sent, as the records of `sent(…)`. */
  sent(message: string): SetValue;
  /** How many copies of such a record have been sent but not handled. Only defined for `LemmasCode.undelivered`. */
  copies(message: string, record: Symbolic): Term;
}

/** The messages of one statement. `mayRepeat` says whether it can send one of them more than once. */
export interface Send {
  readonly message: string;
  readonly records: SetValue;
  readonly mayRepeat: boolean;
}

/** The state of the symbolic execution of a handler, a function or a property. */
export interface Frame {
  readonly world: World;
  readonly self: Symbolic;
  /** The sender of the message that is being handled. */
  readonly sender?: Symbolic;
  /** The state variables that have been assigned so far. Functions share this and `sends` with their callers. */
  readonly assigned: Map<string, Symbolic>;
  readonly sends: Send[];
  readonly locals: Map<string, { readonly type: Type; readonly value: Symbolic }>;
  /** The condition under which the execution gets here. */
  path: Term;
  readonly returns: { readonly path: Term; readonly value: Symbolic }[];
  /** The functions that are being inlined. */
  readonly calls: readonly string[];
  /** In a property, `members` and the roles leave out Byzantine nodes. */
  readonly isProperty: boolean;
  /** If set, collects the conditions under which the code has no run-time error. */
  readonly checks: Term[] | null;
}

export function frameOf(world: World, self: Symbolic, more: Partial<Frame> = {}): Frame {
  return {
    world,
    self,
    assigned: new Map(),
    sends: [],
    locals: new Map(),
    path: TRUE,
    returns: [],
    calls: [],
    isProperty: false,
    checks: null,
    ...more,
  };
}

/** Thrown for code whose translation would have to leave out behavior, or would be too large. */
export class Untranslatable extends Error {
  constructor(
    message: string,
    readonly span: Span,
  ) {
    super(message);
  }
}

/** Code that is translated to an arbitrary value. If `isFixed`, that value depends only on the code's local variables. */
export interface Approximation {
  readonly symbol: string;
  readonly span: Span;
  readonly isFixed: boolean;
}
