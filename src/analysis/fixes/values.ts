import type { AttributeCode } from '../../language/model/system-code.ts';
import type { FixCandidate } from './candidates.ts';

/** Another value of a decision. Its edits refer to the text that the search started from. */
export interface Value extends Pick<FixCandidate, 'title' | 'edits' | 'cost'> {
  /** Set if it is neither local nor ordinary, so that a repair never applies it. */
  readonly isProposal?: boolean;
  /** Set if a warning isn't reason enough for it. */
  readonly needsError?: boolean;
}

type Literal = Extract<AttributeCode['value'], { readonly kind: 'literal' }>;

export function literalOf(attributes: readonly AttributeCode[], name: string): Literal | undefined {
  const value = attributes.find((each) => each.name === name)?.value;
  return value?.kind === 'literal' ? value : undefined;
}
