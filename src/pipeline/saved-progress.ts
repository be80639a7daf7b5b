import type { StoredSource } from '../stored/campaign/campaign-file.ts';

/** What a saved exploration belongs to. Documented in docs/reference/formats.md. */
export interface CheckpointOrigin {
  /** The version of dsys. */
  readonly tool: string;
  /** See `src/tools/explorer/search/step-semantics.ts`. */
  readonly semantics: number;
  /** The path of the specification among `sources`. */
  readonly file: string;
  readonly sources: readonly StoredSource[];
  readonly system: string;
  readonly exploration: string;
  /** Each `NAME=VALUE`. */
  readonly settings: readonly string[];
}

/** The verified content of an exploration's folder. */
export interface SavedProgress {
  readonly folder: string;
  /** Goes into the header of new files. */
  readonly origin: CheckpointOrigin;
  /** The number of the search that was saved; -1 for none. */
  readonly search: number;
  /** The offsets in its file at which the first part begins and the last complete part ends. */
  readonly start: number;
  readonly bytes: number;
  /** Goes into the checksum of each part, which ties the part to its header. Empty in version 1. */
  readonly salt: string;
}

export interface ResumeRefusal {
  /** Completes the sentence "can't resume the exploration: …". */
  readonly reason: string;
  /** How the user can keep the saved work, as a sentence without its full stop; null if it is lost. */
  readonly remedy: string | null;
}
