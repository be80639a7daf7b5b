import type { Span } from '../base/source.ts';

/** The place in a `part` line where one copy gets its own value for a parameter. */
export interface ArgumentSlot {
  /** The written argument. For a default, it is the empty place where the argument goes. */
  readonly span: Span;
  /** The text around a new argument, such as `, stake: `. */
  readonly before: string;
  readonly after: string;
  /** Set if the copies of an array share the value, with its text and the place of this copy among them. */
  readonly shared?: { readonly text: string; readonly at: number; readonly count: number };
  /** Set if a variant may have another number of copies. They then change together, because a list wouldn't fit it. */
  readonly staysShared?: true;
}

/** The new value for the parameter of one copy. */
export interface ArgumentChange {
  /** The copy's constant, such as `site[0].stake`. */
  readonly constant: string;
  readonly slot: ArgumentSlot;
  readonly text: string;
}
