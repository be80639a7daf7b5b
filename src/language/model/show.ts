import type { Span } from '../../base/source.ts';
import type { Expression } from './code.ts';

/** An item of a `show` line. It affects only the picture of a run, so it is no part of any digest. */
export type ShowCode = {
  /** A label's name, or the event that spreads. */
  readonly name: string;
  /** Null if all members show it. */
  readonly role: string | null;
  readonly span: Span;
} & (
  | { readonly kind: 'spread'; readonly value?: undefined }
  | { readonly kind: 'label' | 'leader' | 'decided'; readonly value: Expression }
);

/** The local that holds the member in the value of a `ShowCode`. No name in the source can hide it. */
export const shownMember = 'shown member';
