import type { Span } from '../../base/source.ts';

/** What sets off a harm. Without faults, it happens somehow under `model`, or, if that is null too, always. */
export interface Trigger {
  readonly faults: readonly Fault[];
  readonly model: string | null;
  /** Set if the faults do the harm only in this order. */
  readonly isOrdered?: boolean;
  /**
   * Set if the faults have happened in a run. With `isLastDecisive`, the last one has tipped the balance. With `needsNames`, the facts
   * don't tell which faults do the harm.
   */
  readonly run?: {
    readonly scenario: string | null;
    readonly isHarmless?: boolean;
    readonly isLastDecisive?: boolean;
    readonly needsNames?: boolean;
  };
  /** Set for a migration: the number of a step, or the name of the whole change. */
  readonly phase?: { readonly step: number | string; readonly isDone: boolean };
  /** The lines that allow the faults. */
  readonly lines?: readonly FaultLine[];
}

export const noTrigger: Trigger = { faults: [], model: null };

export type FaultKind =
  | 'crash'
  | 'outage'
  | 'corruption'
  | 'omission'
  | 'byzantine'
  | 'slow'
  | 'pause'
  | 'isolation'
  | 'partition'
  | 'cut'
  | 'disk-loss'
  | 'write-loss'
  | 'leave'
  | 'drift'
  | 'due-crash'
  /** Its names say what links do to messages, such as `lose`. */
  | 'messages'
  | 'restart'
  | 'repair';

export interface Fault {
  readonly kind: FaultKind;
  /** Nodes, stores, or whatever `noun` says. A link is `a -- b`, and a partition has no names. */
  readonly names: readonly string[];
  /** `link`, `zone`, or the user's word for another failure domain. */
  readonly noun?: string | undefined;
  /** Set if they are too many to list, and have the most neighbors in their groups. */
  readonly areHubs?: true;
  /** Set on a crash or outage that only a `rolling` budget allows. */
  readonly isRestart?: true;
  /** How many times slower. */
  readonly factor?: number | undefined;
  /** In ns. They are set only if they matter. */
  readonly at?: number | undefined;
  readonly lasts?: number | undefined;
}

export interface FaultLine {
  readonly span: Span;
  /** Null for the name of the fault model. */
  readonly kind: FaultKind | null;
  readonly count: number | null;
}
