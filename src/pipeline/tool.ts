import type { Program } from '../compiler/program.ts';
import type { ForeignProgram } from '../execution/simulator/foreign-program.ts';
import type { UserProgram } from '../execution/simulator/user-program.ts';
import type { Finding } from '../findings/finding.ts';
import type { System } from '../language/model/system.ts';

/** What a tool adds to the check of a system. It runs at every keystroke. */
export interface CheckTool {
  check(system: System): Finding[];
}

/** A tool that runs users' own code as the nodes of an `external protocol`. */
export interface RunTool {
  /** Loads the reader, which needs Node. It throws `UnusableProgram`, and the errors of the file system. */
  loadReader(): Promise<(name: string | null, path: string) => UserProgram>;
  /** Gives a compiled protocol, which has no handlers, those of the program. */
  implement(compiled: Program, program: UserProgram | undefined): ForeignProgram;
}
