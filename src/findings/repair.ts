/** The changes that make the systems of one file meet their goals. Texts have names in backticks. */
export interface Repair {
  /** The file with the changes of all systems that are `repaired` or `partial`. */
  readonly text: string;
  /** Empty if the file has errors in its syntax, names or types. */
  readonly systems: readonly SystemRepair[];
}

export interface SystemRepair {
  readonly system: string;
  /**
   * - `sound`: it needs no repair.
   * - `repaired`: the changes remove all errors.
   * - `proposed`: they would, but the user has to confirm their `proposals`, or the price of a change.
   * - `impossible`: none of the changes that dsys can make does.
   * - `unfinished`: the search ran out of steps.
   * - `partial`: the changes remove some errors, and `others` is about the rest.
   */
  readonly outcome: 'sound' | 'repaired' | 'proposed' | 'impossible' | 'unfinished' | 'partial';
  /** Set if it is `unfinished` because the user has stopped the search. */
  readonly isInterrupted?: true;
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
  /** What the check advises for the errors that remain. */
  readonly advice?: readonly string[];
  /** The facts that forbid a goal, unless they are among the `proposals`. */
  readonly obstacles?: readonly ForbiddingFigure[];
  /** The other systems of the file to which the repair would have added a problem. */
  readonly harmed?: readonly string[];
  /** What the original findings do to the changed system in a run. A harm rejects the changes. */
  readonly replays?: readonly RepairReplay[];
  /** The parts of the system whose repair has another outcome. */
  readonly others?: readonly SystemRepair[];
}

export interface RepairReplay {
  readonly goal: RepairGoal;
  /** The last four say why no run could tell. */
  readonly outcome: 'no-harm' | 'harm' | 'no-scenario' | 'rare-harm' | 'unfinished' | 'not-measured';
}

/** A declared figure that no repair changes, and that forbids a goal. Times are in ns. */
export interface ForbiddingFigure {
  readonly figure: 'lag' | 'promotion' | 'restore' | 'rebuild' | 'switch' | 'failover' | 'yearly-failovers' | 'availability';
  /** The standby, backup, group, deployment or service that has it. */
  readonly owner: string;
  readonly value: number;
  /** The worst value that the goal allows. */
  readonly allowed: number;
  /** The service with the goal. */
  readonly service: string;
  readonly faultModel: string | null;
}

export interface RepairChange {
  /** "Spread `api` over `a`, `b` and `c`" */
  readonly title: string;
  /** A shorter title, if there is one. */
  readonly action?: string | undefined;
  /** How many links it adds, if it does nothing else. */
  readonly links?: number | undefined;
  /** The goal that needs it. Null if another change does. */
  readonly goal: RepairGoal | null;
  /** Completes "at the cost of …". Null if dsys knows of no price. */
  readonly price: string | null;
  /** Set if a group grows for several reasons: what each size achieves, the smallest first. */
  readonly sizes?: readonly RepairSize[];
}

/** From this many nodes on, the findings with the code of `goal` are gone, or the share `spare` of the capacity stays unused. */
export type RepairSize = { readonly nodes: number } & ({ readonly goal: RepairGoal } | { readonly spare: number });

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
  | { readonly kind: 'rebuild'; readonly group: string; readonly place: string; readonly takes: number }
  /** A need names a whole group, of which one node may be enough. */
  | { readonly kind: 'any-node'; readonly group: string }
  | ({ readonly kind: 'figure' } & ForbiddingFigure)
  /** A store that the service only prefers, such as a cache, may not need a copy. */
  | { readonly kind: 'disposable'; readonly store: string }
  /** A store loses its latest writes in a failover, whatever its settings. */
  | { readonly kind: 'lost-writes'; readonly store: string }
  | { readonly kind: 'timeout'; readonly callee: string }
  /** A deployment does better without the single node of one of its roles. */
  | { readonly kind: 'retire'; readonly group: string; readonly store: string }
  /** A quick fix or a suggestion that changes something else than the decisions of a repair, such as the timing model. */
  | { readonly kind: 'fix'; readonly title: string }
);
