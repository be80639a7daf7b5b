/** Thrown when a search exceeds its work limit. The answer is then "undecided", never a guess. */
export class OutOfWork extends Error {
  constructor(readonly reason: string) {
    super(reason);
    this.name = 'OutOfWork';
  }
}

/** Thrown during evaluation when a name has no value. The message explains why. */
export class NoValue extends Error {}

/** Thrown when the caller no longer wants the answer. */
export class Cancelled extends Error {
  constructor() {
    super('cancelled');
    this.name = 'Cancelled';
  }
}

/**
 * A limit on the steps of one query, so that no input can hang the editor. A step is roughly a visit to one node or
 * edge, and the default of 20 million takes about 200 ms. Counting steps rather than time keeps verdicts the same on
 * every machine.
 */
export class Work {
  private left: number;
  private untilPoll = 0;
  private pollInterval = 0;

  /** @param shouldStop is told the steps since its last call. */
  constructor(
    readonly limit = 20_000_000,
    private readonly shouldStop?: (steps: number) => boolean,
  ) {
    this.left = limit;
  }

  /** A fresh limit that is `times` as large and is canceled together with this one. */
  again(times = 1): Work {
    return new Work(times * this.limit, this.shouldStop);
  }

  /**
   * Runs a subquery with its own limit of `most` steps, and returns undefined if it exceeds that. Throws OutOfWork if
   * the overall limit runs out first.
   */
  attempt<T>(most: number, question: (work: Work) => T): T | undefined {
    const own = new Work(Math.min(most, this.left), this.shouldStop);
    try {
      return question(own);
    } catch (error) {
      if (error instanceof OutOfWork && own.limit === most) return undefined;
      throw error;
    } finally {
      this.left -= own.spent;
    }
  }

  /** Steps so far. */
  get spent(): number {
    return this.limit - this.left;
  }

  /** Throws OutOfWork when the limit is passed and Cancelled when the caller asks to stop. */
  spend(steps: number): void {
    this.left -= steps;
    if (this.left < 0) throw new OutOfWork('the search hit its work limit');
    this.untilPoll -= steps;
    if (this.untilPoll < 0) {
      const sincePoll = this.pollInterval - this.untilPoll;
      this.untilPoll = this.pollInterval = 50_000;
      if (this.shouldStop?.(sincePoll)) throw new Cancelled();
    }
  }
}

/** The result, or the error if it exceeds its work limit. */
export function orOutOfWork<T>(compute: () => T): T | OutOfWork {
  try {
    return compute();
  } catch (error) {
    if (error instanceof OutOfWork) return error;
    throw error;
  }
}

/** The result, or null if it exceeds its work limit. */
export function ifDecided<T>(compute: () => T): T | null {
  const result = orOutOfWork(compute);
  return result instanceof OutOfWork ? null : result;
}
