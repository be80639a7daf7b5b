import { fitsStake } from '../../../language/model/stake.ts';
import type { Failure } from './failures.ts';

/**
 * The sets of failures that a fault model allows, the smallest first. Its reader extends each set with the failures that hit what the
 * answer rests on. Every other set then has the answer of one of its subsets.
 */
export class FaultSets {
  private readonly sets = new Map<string, readonly Failure[]>([['', []]]);

  [Symbol.iterator](): Iterator<readonly Failure[]> {
    return this.sets.values();
  }

  /** Returns those of the failures that the budgets still allow. */
  extend(chosen: readonly Failure[], failures: Iterable<Failure>): Failure[] {
    const isAllowed = ({ key, allowance, nodes }: Failure): boolean => {
      const spent = chosen.filter((each) => each.allowance === allowance);
      if (spent.length >= allowance.count || spent.some((each) => each.key === key)) return false;
      return !allowance.stake || fitsStake(allowance, [...nodes, ...spent.flatMap((each) => each.nodes)]);
    };
    const allowed = [...failures].filter(isAllowed);
    for (const failure of allowed) {
      const larger = [...chosen, failure].sort((a, b) => a.id - b.id);
      this.sets.set(`${larger.map(({ id }) => id)}`, larger);
    }
    return allowed;
  }
}
