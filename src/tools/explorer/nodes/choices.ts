import { CannotExplore } from '../environment/cannot-explore.ts';

/** The limit on the combinations of random choices in one step. */
const maxOutcomes = 20_000;

/** The random choices of a step, as one index among `ways` combinations. The `decide` action of scenarios uses the same numbering. */
export interface Draws {
  readonly outcome: number;
  readonly ways: number;
}

/** Enumerates the combinations of a step's random choices like an odometer. The handler is run again for each combination. */
export class Choices {
  private readonly digits: number[] = [];
  private readonly sizes: number[] = [];
  /** How many values `decide` tells apart in each choice of this run. */
  private readonly scripted: number[] = [];
  private at = 0;
  /** The number of choices that were made before the handler ran. They are not among its `draws`. */
  private skipped = 0;
  private tried = 0;
  /** Describes an unsupported draw, or is null. It isn't thrown at once, because it would then look like an error in the handler. */
  unsupported: string | null = null;

  /** Goes back to the first combination. */
  reset(): void {
    this.digits.length = 0;
    this.sizes.length = 0;
    this.tried = 0;
  }

  /** Starts a run of the handler with the current combination. */
  begin(): void {
    this.at = 0;
    this.skipped = 0;
  }

  /** A choice that the environment makes before the handler runs. */
  pickFirst<Item>(items: readonly Item[]): Item {
    this.skipped += 1;
    return items[this.pick(items.length)] as Item;
  }

  /**
   * A number from 0 to `size` - 1.
   * @param scripted how many of them a scenario can choose from, spread evenly from the first to the last.
   */
  pick(size: number, scripted: number = size): number {
    const at = this.at++;
    this.scripted[at] = scripted;
    if (at === this.digits.length) {
      this.digits.push(0);
      this.sizes.push(size);
    }
    return this.digits[at] as number;
  }

  /** The choices that this run has made, or null if a scenario can script none. */
  get draws(): Draws | null {
    let outcome = 0;
    let ways = 1;
    for (let i = this.at - 1; i >= this.skipped; i--) {
      const [digit, size, scripted] = [this.digits[i], this.sizes[i], this.scripted[i]] as [number, number, number];
      outcome = outcome * scripted + (digit && Math.floor((digit * (scripted - 1)) / (size - 1)));
      ways *= scripted;
    }
    return ways > 1 ? { outcome, ways } : null;
  }

  /** Advances to the next combination. Returns false if there is none. */
  next(): boolean {
    const { digits, sizes } = this;
    for (let last = digits.length - 1; last >= 0; last--) {
      const digit = (digits[last] as number) + 1;
      if (digit < (sizes[last] as number)) {
        digits[last] = digit;
        this.tried += 1;
        if (this.tried > maxOutcomes) throw new CannotExplore('the random choices of one step have too many outcomes to try them all');
        return true;
      }
      digits.pop();
      sizes.pop();
    }
    return false;
  }
}
