/** Some timers, as timeout actions, and how often they may fire in a run. A `count` of null means any number of times. */
export interface TimerBudget {
  readonly timers: readonly number[];
  readonly count: number | null;
}

/** A bit field. `one` is what a use subtracts, which is 0 for an unlimited budget. */
interface Field {
  readonly bits: number;
  readonly one: number;
}

/** The bits that a budget needs. */
export const widthOf = (count: number): number => 32 - Math.clz32(count);

/** Packs the remaining timeouts, crashes and duplicates of a run into the bit fields of one small integer, which is part of every state. */
export class Budgets {
  /** The full budgets. */
  readonly initial: number;
  private readonly sharedTimeouts: Field;
  /** By timeout action, the budget of a timer that has its own. */
  private readonly ownTimeouts: (Field | undefined)[] = [];
  private readonly crashBits: number;
  readonly oneCrash: number;
  readonly oneDuplicate: number;
  /** The highest field counts the faults before the start that the search has yet to count as steps. */
  readonly oneEarlyFault: number;

  /** `timeouts` may be infinite. It is shared by all timers without a budget of their own. */
  constructor(timeouts: number, crashes: number, duplicates: number, timerBudgets: readonly TimerBudget[] = []) {
    let lowest = 1;
    let initial = 0;
    const field = (count: number | null): Field => {
      const one = lowest;
      initial += (count ?? 1) * one;
      lowest <<= widthOf(count ?? 1);
      return { bits: lowest - one, one: count === null ? 0 : one };
    };
    this.sharedTimeouts = field(Number.isFinite(timeouts) ? timeouts : null);
    for (const { timers, count } of timerBudgets) {
      const own = field(count);
      for (const timer of timers) this.ownTimeouts[timer] = own;
    }
    ({ bits: this.crashBits, one: this.oneCrash } = field(crashes));
    this.oneDuplicate = field(duplicates).one;
    this.oneEarlyFault = lowest;
    this.initial = initial;
  }

  /** Whether some timer may fire. */
  hasTimeouts(left: number): boolean {
    return (left & (this.oneCrash - 1)) !== 0;
  }
  mayFire(left: number, timer: number): boolean {
    return (left & (this.ownTimeouts[timer] ?? this.sharedTimeouts).bits) !== 0;
  }
  afterTimeout(left: number, timer: number): number {
    return left - (this.ownTimeouts[timer] ?? this.sharedTimeouts).one;
  }
  mayCrash(left: number): boolean {
    return (left & this.crashBits) !== 0;
  }
  mayDuplicate(left: number): boolean {
    return left >= this.oneDuplicate;
  }
}
