import type { Span } from '../../base/source.ts';

/** The limit of one query, in Z3's own steps. Using them up takes a few seconds. */
export const defaultSteps = 1_000_000;

/** The outcome of one `lemmas` block. Only `proved` is a pass. */
export interface ProofResult {
  readonly name: string;
  readonly protocol: string;
  readonly span: Span;
  /** `failed`: a step has a counterexample, or a run breaks a claim. `undecided`: the solver gave up. `refused`: the proof wasn't attempted. */
  readonly verdict: 'proved' | 'failed' | 'undecided' | 'refused';
  /** The invariants that have a `proof` line, and the lemmas. */
  readonly invariants: readonly string[];
  readonly lemmas: readonly string[];
  /** The texts of the protocol's safety requirements on which the proof rests, and of the block's `assumes` lines. */
  readonly requirements: readonly string[];
  readonly assumptions: readonly string[];
  /** Set if the premises limit the number of members, or if no deployment was found that meets them. */
  readonly sizeWarning?: string | undefined;
  readonly faults: CoveredFaults;
  readonly notCovered: readonly string[];
  readonly failures: readonly Failure[];
  readonly refusal: { readonly message: string; readonly span: Span } | null;
  readonly queries: number;
}

/** Every proof covers crashes, and messages that are lost, delayed or reordered. These faults depend on the protocol. */
export interface CoveredFaults {
  readonly byzantine: boolean;
  readonly lostDisks: boolean;
  readonly unsyncedWrites: boolean;
  /** Set if a premise says that no message arrives twice. */
  readonly excludesDuplicates?: true;
}

/** A step after which a claim couldn't be shown to hold. */
export interface Failure {
  readonly claim: string;
  readonly claimSpan: Span;
  /** Such as "on Vote" or "a crash". Null if the claim doesn't follow from those that it names after `from`. */
  readonly step: string | null;
  readonly span: Span;
  /** Null if no small one was found. */
  readonly counterexample: Counterexample | null;
  /** Set if the solver accepted the claim, but a real run breaks it. There is neither a `step` nor a `counterexample` then. */
  readonly run?: BreakingRun;
}

export interface BreakingRun {
  /** The size, the roles and the parameters that don't have their defaults, as in "n = 3". */
  readonly deployment: readonly string[];
  readonly steps: readonly string[];
  /** The values for which the claim is false. */
  readonly violation: string;
}

/** A state in which the premises of a step hold, and the step that then violates a claim. No run needs to reach this state. */
export interface Counterexample {
  /** Parameters, as in "f = 1". */
  readonly settings: readonly string[];
  readonly nodes: readonly { readonly name: string; readonly traits: readonly string[]; readonly state: readonly Binding[] }[];
  /** The messages that have been sent before the step. */
  readonly sent: readonly string[];
  /** Such as "n1 receives Vote(term: 1) from n2". Null if there is no step. */
  readonly action: string | null;
  readonly changes: readonly (Binding & { readonly before: string })[];
  readonly sends: readonly string[];
  /** The values of the claim's leading `forall` variables for which it is false. */
  readonly violatedFor: readonly Binding[];
  /** Code that the step depends on and that was replaced by arbitrary values, so that the real step may differ. */
  readonly approximated: readonly Span[];
}

export interface Binding {
  readonly name: string;
  readonly value: string;
}

/** The outcome of `dsys prove --suggest` for one block. */
export interface Suggestion {
  readonly name: string;
  /** Why nothing was tried, or null. */
  readonly refusal: string | null;
  readonly guesses: number;
  /** The lemmas to add, which are inductive together with the block's own. If `isComplete`, the new `proof` lines follow. */
  readonly lines: readonly string[];
  /** Whether the block is proved with these lines. */
  readonly isComplete: boolean;
}

/** The faults that a proof covers, for a sentence. */
export function faultWords({ byzantine, lostDisks, excludesDuplicates }: CoveredFaults): string[] {
  return [
    'any number of crashes and restarts',
    `partitions, and lost, ${excludesDuplicates ? '' : 'duplicated, '}delayed and reordered messages`,
    'any timing and clock error',
    ...(lostDisks ? ['lost disks'] : []),
    ...(byzantine ? ['as many Byzantine members as the premises allow'] : []),
  ];
}
