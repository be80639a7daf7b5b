import { toFraction } from '../../base/exact-weights.ts';
import { bounds } from '../../language/model/bounds.ts';
import type { Expression, ProtocolCode } from '../../language/model/code.ts';
import type { Term } from './formula.ts';

/** The count that `atleast` makes of a share of `size` nodes. Null unless the share is written out, here or in a constant. */
export function translateShare(share: Expression, size: Term, { constants }: ProtocolCode): Term | null {
  const written = share.kind === 'constant' ? constants.find(({ name }) => name === share.name)?.value : share;
  if (written?.kind !== 'literal' || !bounds.probability.holds(Number(written.value))) return null;
  const { numerator, denominator } = toFraction(Number(written.value));
  return `(div (+ (* ${numerator} ${size}) ${denominator - 1n}) ${denominator})`;
}
