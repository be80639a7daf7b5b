import type { Span } from '../../../base/source.ts';

/** An entry of `library/signers.json`. */
export interface SignerEntry {
  readonly name: string;
  /** A pattern for the end of the image's path, without its tag. */
  readonly image: string;
  /** A pattern for the words of a command that start it in any image. */
  readonly program: string;
  /** Patterns for the command and the names of the variables, if the image also runs programs that don't sign. */
  readonly when?: string;
  readonly unless?: string;
  /** The flags or variables with the path of the keys. The first that is set counts, up to a `:`. */
  readonly keys: readonly string[];
  /** The flags or variables that leave the signing to another server, which may refuse conflicting requests. */
  readonly remote?: readonly string[];
  readonly source?: string;
}

/** A container as every platform can describe it. */
export interface SignerContainer {
  readonly image: string;
  readonly command: string;
  /** The value is undefined if the input doesn't show it. */
  readonly variables: ReadonlyMap<string, string | undefined>;
  readonly mounts: readonly Mount[];
  /** Whether a script or another container may give each copy other files or settings. */
  readonly isPrepared: boolean;
}

export interface Mount {
  readonly path: string;
  /** The same text wherever the same files are mounted. Null if each copy may have other files there. */
  readonly files: string | null;
}

export interface SigningKeys {
  readonly entry: SignerEntry;
  /** The setting that says where the keys are. */
  readonly setting: string | undefined;
  /** Whether all copies of the container are certain to have the same keys. */
  readonly areShared: boolean;
  /** The same text for all containers that read their keys from the same files. */
  readonly files: string | undefined;
}

/** A workload or Compose service that signs. */
export interface Signer extends SigningKeys {
  readonly name: string;
  readonly at: Span;
  /** The most copies that it is scaled to. */
  readonly copies: number;
  /** Set if an update starts a new copy before it stops the old one. */
  readonly overlapAt?: Span | undefined;
}
