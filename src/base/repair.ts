/** The changes that make the systems of one file meet their goals. Texts have names in backticks. */
export interface Repair {
  /** The file with the changes of all systems that are `repaired`. */
  readonly text: string;
  /** Empty if the file has errors in its syntax, names or types. */
  readonly systems: readonly SystemRepair[];
}

export interface SystemRepair {
  readonly system: string;
  /**
   * - `sound`: it needs no repair.
   * - `repaired`: the changes remove all errors.
   * - `proposed`: they would, but the user has to confirm their `proposals`, or a price that puts data at risk.
   * - `impossible`: none of the changes that dsys can make does.
   * - `unfinished`: the search ran out of steps.
   */
  readonly outcome: 'sound' | 'repaired' | 'proposed' | 'impossible' | 'unfinished';
  readonly changes: readonly RepairChange[];
  readonly proposals: readonly Proposal[];
  readonly addedNodes: number;
  /** What the added nodes cost. Null unless each has a `cost`. */
  readonly addedCost: number | null;
  /** The messages of the warnings that remain with the changes or, without a repair, of the errors that it couldn't remove. */
  readonly unmet: readonly string[];
  /** Goals that can each be met, but that no version has met together. */
  readonly conflict: readonly RepairGoal[];
  /** The number of versions that were checked. */
  readonly trials: number;
}

export interface RepairChange {
  /** "Spread `api` over `a`, `b` and `c`" */
  readonly title: string;
  /** The goal that needs it. Null if another change does. */
  readonly goal: RepairGoal | null;
  /** Completes "at the cost of …". Null if dsys knows of no price. */
  readonly price: string | null;
}

export interface RepairGoal {
  /** A service or deployment, or else the system. */
  readonly subject: string;
  readonly faultModel: string | null;
  /** The code of the finding that reports a miss. */
  readonly code: string;
}

/** Something that the real system lacks, with the `lines` that declare it. Times are in ns, and are the most that the goals allow. */
export type Proposal = { readonly lines: readonly string[] } & (
  | { readonly kind: 'standby'; readonly store: string; readonly place: string; readonly lag: number; readonly failover: number }
  | { readonly kind: 'backup'; readonly store: string; readonly place: string; readonly every: number; readonly restore: number }
  | { readonly kind: 'zones'; readonly added: number; readonly beside: readonly string[]; readonly areRegions: boolean }
  /** A quick fix that changes something else than the decisions of a repair, such as links. */
  | { readonly kind: 'fix'; readonly title: string }
);
