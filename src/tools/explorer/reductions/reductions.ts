import type { TransitionSystem } from '../transitions/transition-system.ts';
import type { DeadMessages } from './dead-messages.ts';
import type { PersistentSets } from './persistent-sets.ts';
import { SleepSets } from './sleep-sets.ts';
import type { Symmetry } from './symmetry.ts';

/**
 * The reductions of one search; each is null if it is not used. Sleep sets are sound by construction. The others are speculative:
 * they hold for the steps in the cache, and a new step can refute them. `search/refinement.ts` then starts another search.
 */
export class Reductions {
  /** Skips deliveries whose result is reached in another order. */
  readonly sleepSets: SleepSets | null;

  constructor(
    model: TransitionSystem,
    /** Replaces each successor by the representative of its orbit. */
    readonly symmetry: Symmetry | null = null,
    /** Removes messages that their receiver will always ignore. */
    readonly deadMessages: DeadMessages | null = null,
    /** Postpones the steps of nodes that are independent of the chosen ones. */
    readonly persistentSets: PersistentSets | null = null,
  ) {
    // A sleep set relies on the other order being tried, which a persistent set may postpone.
    this.sleepSets = persistentSets ? null : SleepSets.of(model);
  }

  /** Whether the search may have missed runs that matter. */
  get isRefuted(): boolean {
    return this.deadMessages?.isRefuted === true || this.persistentSets?.isRefuted === true || this.symmetry?.refutedSwap != null;
  }

  /** Tests the speculative reductions against the steps that were cached since the last call. */
  validate(): void {
    this.symmetry?.validate();
    this.deadMessages?.validate();
    this.persistentSets?.validate();
  }

  /** Blames a reduction for a stored state that no real run reaches. */
  refute(): void {
    if (this.symmetry) this.symmetry.refute();
    else if (this.deadMessages) this.deadMessages.isRefuted = true;
    else throw new Error('an exploration found a state that no run reaches');
  }
}
