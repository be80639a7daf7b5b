import type { Based } from './basis.ts';
import type { SourcePlace } from './view-model.ts';

/** `dsys/prove` proves one `lemmas` block, and stops when the request is canceled. */
export interface ProveParams {
  readonly uri: string;
  readonly name: string;
  /** The absolute path of a folder in whose `node_modules` the editor installs Z3. */
  readonly solverFolder?: string;
}

/** The `data` of the error response if Z3 is missing or has another version. */
export interface NeededSolver {
  readonly z3Version: string;
}

export interface ProofRowView {
  readonly label: string;
  readonly lines: readonly string[];
}

/** The result of a proof, in the words of `dsys prove`. */
export interface ProofView extends Based {
  readonly name: string;
  readonly verdict: 'proved' | 'failed' | 'undecided' | 'refused';
  readonly headline: string;
  readonly rows: readonly ProofRowView[];
  /** The failed steps, or the reason for a refusal. */
  readonly problems: readonly { readonly headline: string; readonly place: SourcePlace; readonly rows: readonly ProofRowView[] }[];
}
