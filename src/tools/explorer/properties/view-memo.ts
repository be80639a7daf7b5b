/** The memo is judged after this many misses. It is useful if there was a hit for every eight of them. */
export const missesPerTrial = 1 << 13;
const minHitsPerTrial = missesPerTrial / 8;
const lookupsPerPause = 16 * missesPerTrial;

/**
 * Memoizes a function of a state by the state's view. If conditions read nearly everything, almost every state has a view of its own, and
 * the memo would cost more time than it saves and more memory than the state set. It then pauses between short trials.
 */
export class ViewMemo<T> {
  private readonly results: (T | undefined)[] = [];
  private hits = 0;
  private misses = 0;
  private pause = 0;

  /** Both functions take a state, and the number of `always … after` properties that are due. */
  constructor(
    private readonly viewOf: (vector: ArrayLike<number>, due: number) => number,
    private readonly compute: (vector: ArrayLike<number>, due: number) => T,
  ) {}

  get(vector: ArrayLike<number>, due: number): T {
    if (this.pause > 0) {
      this.pause -= 1;
      return this.compute(vector, due);
    }
    const view = this.viewOf(vector, due);
    const known = this.results[view];
    if (known !== undefined) {
      this.hits += 1;
      return known;
    }
    const result = this.compute(vector, due);
    this.results[view] = result;
    if (++this.misses === missesPerTrial) this.endTrial();
    return result;
  }

  private endTrial(): void {
    if (this.hits < minHitsPerTrial) this.pause = lookupsPerPause;
    this.hits = 0;
    this.misses = 0;
  }
}
