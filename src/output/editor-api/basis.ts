// What a result was computed from. Only the language server compares it with the files (`language-server/state/versions.ts`).

export interface FileVersion {
  readonly file: string;
  /** It depends only on the content, so it outlasts a save, an undone edit and a restart of the server. */
  readonly version: string;
}

export interface Basis {
  /** The result's own file, and then all that it imports or names, whether or not they exist. The library is left out. */
  readonly files: readonly [FileVersion, ...FileVersion[]];
  /** The version of what `dsys.json` says about it. */
  readonly settings: string;
  /** The programs of external protocols, by their paths. */
  readonly programs: readonly FileVersion[];
}

/** A result of the language server. One that was read from a file has no basis, and never gets old. */
export interface Based {
  readonly basis?: Basis | undefined;
}

/** A file or a folder has a new URI. */
export interface Move {
  readonly from: string;
  readonly to: string;
}

/** The URI after a move of that file, or of one of its folders. */
export function followMove(uri: string, { from, to }: Move): string {
  return uri === from || uri.startsWith(`${from}/`) ? to + uri.slice(from.length) : uri;
}
