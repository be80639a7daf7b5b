import type { TerraformFolders } from './terraform/source/folders.ts';

export interface InputFile {
  readonly uri: string;
  /** Decoded, with `\n` as the line ending. */
  readonly text: string;
  /** Whether the user named it, rather than its folder. */
  readonly isNamed?: boolean;
  /** Reads a file that this one refers to, such as `.env`. */
  readonly readOther?: (uri: string) => string | undefined;
  /** The namespace into which an overlay, Flux or Argo CD puts an object of this file. */
  readonly namespaceOf?: (written: string | null) => string | null;
  /** For rendered output: the URIs of the files that it was made from, with those that override others first. */
  readonly origins?: readonly string[];
  /** Set for Terraform's source, whose modules are whole folders. */
  readonly folders?: TerraformFolders;
}

/** Input that can't be read. `line` starts at 1. */
export class InputError extends Error {
  constructor(
    message: string,
    readonly uri: string,
    readonly line: number,
  ) {
    super(message);
  }
}

/** Two files define one object differently, so they belong to different environments. */
export class ConflictError extends InputError {}

/** The URI of a relative path that a file mentions. */
export function uriNear(uri: string, path: string): string {
  const escaped = `./${path.replace(/[%#?\\]/g, encodeURIComponent)}`;
  return URL.canParse(escaped, uri) ? new URL(escaped, uri).href : path;
}

export function fileNameOf(uri: string): string {
  return decodeURIComponent(uri.replace(/\/$/, '').split('/').at(-1) ?? '');
}
