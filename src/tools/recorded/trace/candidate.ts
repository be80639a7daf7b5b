/** One state that a node can be in, given its log so far. Most logs leave only one candidate. */
export interface Candidate {
  readonly state: readonly unknown[];
  readonly timers: readonly number[];
  /** Messages that the last step sent and the log has yet to show. */
  readonly owed: readonly string[];
  readonly replies: readonly string[];
  /** The number of leading `replies` that are overdue, because the log already shows a later one. Replies may be logged slightly late. */
  readonly overtaken: number;
  /** The `sync` statements of the last step that the process didn't live to execute. */
  readonly missedSyncs: number;
  /** Descriptions of the inferred steps, which the log lacks. */
  readonly assumed: readonly string[];
  /** How many steps were inferred since the node's last line. */
  readonly gap: number;
  /** Whether the last step was inferred, in which case its `send` lines may be missing too. */
  readonly isInferred: boolean;
  /** Messages that were sent without a `send` line, and that other nodes can't receive until this candidate is chosen. */
  readonly unlogged: readonly string[];
  /** By state variable, the line that last changed it. */
  readonly changed: ReadonlyMap<number, number>;
}

/** The maximum number of candidate states per node. Beyond it, the log is too ambiguous to check. */
export const maxCandidates = 200;
