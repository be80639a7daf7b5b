import type { Pool } from '../../../base/traffic.ts';

/** A need remembers this many calls, or those of one second. At worst, it gets one request too many for each that it remembers. */
const leastMemory = 100;

/**
 * Tops up the calls of workloads to the rate that a need states: each call takes the place of one stated request. Calls and the
 * remaining requests are then the arrivals and the idle services of a queue, which together are a Poisson stream at the stated rate
 * (Burke 1956, by reversibility).
 */
export class StatedLoad {
  private readonly credits = new Map<Pool, number>();

  /** Retries and backlogs come on top. */
  countCall(pool: Pool, { isFresh }: { readonly isFresh: boolean }): void {
    if (pool.rate !== undefined && isFresh)
      this.credits.set(pool, Math.min(Math.max(leastMemory, pool.rate), (this.credits.get(pool) ?? 0) + 1));
  }

  /** Whether a call has taken the place of the next stated request. */
  takeCredit(pool: Pool): boolean {
    const credit = this.credits.get(pool) ?? 0;
    if (credit < 1) return false;
    this.credits.set(pool, credit - 1);
    return true;
  }
}
