/** The user's implementation of an `external protocol`. It is plain data, so that it can be sent to workers. */
export interface UserProgram {
  /** The deployment or protocol that it implements, or null for all that have no program of their own. */
  readonly name: string | null;
  /** SHA-256 of the code, independent of where its folder is. */
  readonly hash: string;
  readonly code: JavaScriptCode | WasiCode;
}

export interface JavaScriptCode {
  readonly kind: 'javascript';
  /** The first is the main module. */
  readonly modules: readonly JavaScriptModule[];
}

export interface JavaScriptModule {
  /** Relative to the folder of the main module. */
  readonly path: string;
  readonly source: string;
  /** The JSON text of its source map. */
  readonly sourceMap?: string | undefined;
  /** The index of the module behind each argument of `require`. */
  readonly requires: Readonly<Record<string, number>>;
}

export interface WasiCode {
  readonly kind: 'wasi';
  readonly bytes: Uint8Array;
}

/** Why a file can't be simulated, as a clause that follows its name. */
export class UnusableProgram extends Error {}

/** The program for a deployment. One that names the deployment wins over one that names its protocol, and that over one without a name. */
export function programFor(programs: readonly UserProgram[], deployment: string, protocol: string): UserProgram | undefined {
  return [deployment, protocol, null].map((wanted) => programs.find(({ name }) => name === wanted)).find((found) => found !== undefined);
}

/** Identifies programs in campaigns, queues and caches, as `NAME=HASH` or `HASH`. */
export function programIds(programs: readonly UserProgram[] = []): string[] {
  return programs.map(({ name, hash }) => (name === null ? hash : `${name}=${hash}`)).sort();
}
