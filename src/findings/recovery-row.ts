/** What the worst failures of one fault model do to a service. Times are in ns, and texts have names in backticks. */
export interface RecoveryRow {
  readonly faultModel: string;
  /** Null unless a `survives` line names the fault model. */
  readonly goal: { readonly rto: number | null; readonly rpo: number | null } | null;
  readonly downtime: RecoveryFigure;
  readonly loss: RecoveryFigure;
  /** The steps that decide the downtime: "`orders_us` takes over". */
  readonly how: string;
}

export interface RecoveryFigure {
  /** `unbounded`: down for good or until a repair without an `mttr`, or all data of a store is lost. */
  readonly value: number | 'unbounded' | 'unknown';
  /** "15 min", "the last 5 s" */
  readonly text: string;
  /** Null without a goal. */
  readonly meetsGoal: boolean | 'undecided' | null;
  readonly metIf?: Proviso;
  /** Set if `accept` lines cover all that keeps the goal from being met. */
  readonly isAccepted?: true;
  /** The stores whose losses `accept` lines cover. */
  readonly acceptedStores?: readonly string[];
}

/** A goal is met provided that the unknown failover time, or lag, of each of these deployments is at most `limit`. */
export interface Proviso {
  readonly names: readonly string[];
  readonly limit: number;
}
