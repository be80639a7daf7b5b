import { Cancelled } from '../../base/work.ts';

/** The steps for all fixes of a system, unless the user has asked for one. Most systems need less than a million. */
export const maxFixSteps = 150_000_000;

/**
 * The work that all searches for fixes share. Each search may take half of what is left, so that a hard one can't starve the others.
 * It cancels queries instead of lowering their limits, because an "undecided" would be cached.
 */
export class FixBudget {
  /** Whether it has cut a search short. */
  hasRunOut = false;
  /** What the running search has to leave. Null between searches. */
  private reserve: number | null = null;

  /** @param isCancelled polled during long searches. */
  constructor(
    private left: number,
    private readonly isCancelled?: () => boolean,
  ) {}

  /** The `shouldStop` of every query about a fix. It charges the steps since its last call. */
  readonly shouldStop = (steps: number = 0): boolean => {
    if (this.reserve !== null) this.left -= steps;
    return this.isOverdrawn || this.isCancelled?.() === true;
  };

  /** Undefined if the search needs more than its share. */
  attempt<T>(search: () => T): T | undefined {
    const outer = this.reserve;
    this.reserve ??= Number.isFinite(this.left) ? this.left / 2 : 0;
    try {
      return search();
    } catch (error) {
      if (!(error instanceof Cancelled && this.isOverdrawn)) throw error;
      this.hasRunOut = true;
      return undefined;
    } finally {
      this.reserve = outer;
    }
  }

  private get isOverdrawn(): boolean {
    return this.reserve !== null && this.left < this.reserve;
  }
}
