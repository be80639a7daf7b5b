/** What one subject promises. A goal for load is named by its metric, and one that only runs judge by its text. */
export interface Promised {
  readonly subject: string;
  readonly kind: 'safe' | 'runs' | 'served' | 'properties' | 'downtime' | 'availability' | 'cut-off' | 'load' | 'measured';
  readonly detail?: string;
}

/** What the calculation says about a promise. */
export interface ScoredCell extends Promised {
  /** Null without faults. Absent if it is about all fault models together. */
  readonly faultModel?: string | null;
  readonly verdict: 'holds' | 'open' | 'breaks';
}

/** A promise is `withdrawn` by an `accept`, a `survives` line or `dsys.json`. */
export type PromiseCell =
  | { readonly mark: 'breaks' | 'withdrawn' }
  | { readonly mark: 'holds'; readonly isByRuns: boolean }
  /** The reasons are items that were not checked, as `identifyGap` names them. */
  | { readonly mark: 'open'; readonly reasons: readonly string[] };

export interface PromiseRow extends Promised {
  /** One for each fault model, or a single one for all together. Null where nothing is promised. */
  readonly cells: readonly (PromiseCell | null)[];
}

/** The promises of a system by its fault models. */
export interface PromiseTable {
  readonly system: string;
  readonly faultModels: readonly string[];
  readonly rows: readonly PromiseRow[];
}
