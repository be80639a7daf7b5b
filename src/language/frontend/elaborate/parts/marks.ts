import type { ArgumentSlot } from '../../../../findings/argument-slot.ts';
import type { Type } from '../../../model/types.ts';
import type { Const, Domain, Expression, Parenthesized } from '../../generated/ast.ts';

/* What written-out lines tell the elaborator beyond their syntax. Parsed nodes have none of these properties. */

export type MarkedConst = Const & {
  /** The value that a variant replaces. It decides the type. */
  readonly replaced?: Expression;
  /** Set if it lists zones by name, for the copies of a part. */
  readonly isZoneList?: true;
  /** Set if it stands for a parameter. While the part itself is checked, it can lack a value. */
  readonly isParameter?: true;
  readonly slot?: ArgumentSlot | undefined;
};

export type MarkedDomain = Domain & { readonly isImplicit?: true };

/** An argument in the place of its parameter, which converts it to the parameter's type. */
export type TypedExpression = Parenthesized & { readonly declared?: Type };
