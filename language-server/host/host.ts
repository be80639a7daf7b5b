import type { Connection, ConnectionOptions } from 'vscode-languageserver';
import type { UserProgram } from '../../src/execution/simulator/user-program.ts';
import type { Library } from '../../src/language/frontend/library.ts';
import type { Pages } from '../../src/language/frontend/pages.ts';

/**
 * The platform services that the server needs. `host-node.ts` and `host-web.ts` implement them for Node and for
 * browsers, and the build selects one through "imports" in package.json.
 */
export interface Host {
  connect(options: ConnectionOptions): Connection;
  readonly library: Library;
  /** The URI of the library's folder, if the library is on disk. */
  readonly libraryFolder: string | undefined;
  readonly pages: Pages;
  readonly version: string;
  /** The entry points of the simulation and analysis workers. */
  readonly simulation: string | URL;
  readonly analysis: string | URL;
  /** The entry point of the prover's thread. Null in a browser. */
  readonly prover: URL | null;
  /** Reads a file that is not open in the editor. Returns undefined if it doesn't exist, and an error if it can't be read. */
  readText(uri: string): string | undefined | { readonly error: string };
  /** Reads the program of an external protocol. Rejects with a sentence that says why it can't run. */
  readProgram(name: string, path: string): Promise<UserProgram>;
  /** A text that changes whenever the file of a program does. */
  versionOfProgram(path: string): string;
  /** The URIs of up to `atMost` specifications in a folder and its subfolders. Undefined if the host can't search it. */
  specificationsBelow(folder: string, atMost: number): readonly string[] | undefined;
  /** The URIs of the files directly in a folder, whose URI ends with a slash. */
  filesIn(folder: string): readonly string[];
  /** The canonical form of a file URI, which the server uses internally. */
  fileUri(spelled: string): string;
}
