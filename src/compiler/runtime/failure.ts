import type { Span } from '../../base/source.ts';
import { emptyCollection, outsideInt } from '../../language/model/arithmetic.ts';
import { RuntimeFailure } from '../program.ts';

/** Thrown when the fuel runs out. The handler's dispatcher converts it to a `RuntimeFailure` that names the budget. */
export class OutOfFuel {
  constructor(readonly span: Span) {}
}

/** Holds the remaining step budget. Handlers use the host, and properties use a counter in the generated module. */
export interface Fuel {
  fuel: number;
}

export function fail(message: string, span: Span): never {
  throw new RuntimeFailure(message, span);
}

export function limit(span: Span): never {
  throw new OutOfFuel(span);
}

/** Charges fuel for an operation on `count` elements. */
export function charge(fuel: Fuel, count: number, span: Span): void {
  fuel.fuel -= count;
  if (fuel.fuel < 0) throw new OutOfFuel(span);
}

/** The maximum depth of recursion in a handler. It is reached before JavaScript's own stack overflows. */
export const maxCallDepth = 1000;

export function tooDeep(name: string, span: Span): never {
  throw new RuntimeFailure(`\`${name}\` calls itself more than ${maxCallDepth} levels deep`, span, 'limit');
}

/** Converts an exhausted limit to a `RuntimeFailure`. `what` names the code that was running, such as "handler" or "property". */
export function translate(error: unknown, budget: number, what: string, span: Span): unknown {
  if (error instanceof OutOfFuel) return new RuntimeFailure(`this ${what} took more than ${budget} steps`, error.span, 'limit');
  if (error instanceof RangeError) return new RuntimeFailure(`this ${what} needs more memory or stack than it may use`, span, 'limit');
  return error;
}

export function indexFailure(index: number, size: number, span: Span): never {
  const list = size === 0 ? 'an empty list' : `a list of ${size} (0 to ${size - 1})`;
  throw new RuntimeFailure(`index ${index} is outside ${list}`, span, 'error', 'index');
}

export function keyFailure(key: string, size: number, span: Span): never {
  const map = size === 0 ? 'an empty map' : `a map of ${size} ${size === 1 ? 'entry' : 'entries'}`;
  throw new RuntimeFailure(`no key ${key} in ${map}`, span, 'error', 'key');
}

export function emptyFailure(method: string, span: Span): never {
  return fail(emptyCollection(method), span);
}

export function overflow(span: Span): never {
  return fail(outsideInt, span);
}
