import type { Host, Payload, Program } from '../../compiler/program.ts';
import type { Kernel } from './kernel.ts';

/** The deployment of an `external protocol`, whose nodes run the user's own code (`src/tools/programs`). */
export interface ForeignProgram extends Program {
  /** Whether the user has named no program, so that stored runs can be judged but not repeated. */
  readonly isMissing: boolean;
  /** All messages have one index, so a trace names them by their content. */
  typeOf(payload: Payload): string;
  /** Replaces `kernel.run`, to stop a program that never waits, and to stop all programs at the end. False asks to repeat the run. */
  supervise(kernel: Kernel, mayRepeat: boolean): boolean;
  /** What the checker of the protocol's workload finds in a finished run. Null if the protocol names no workload. */
  anomaliesOf(host: Host): Anomalies | null;
}

export interface Anomalies {
  readonly count: number;
  /** Why there may be more. */
  readonly doubt: string | null;
  /** The one to show. */
  readonly first?: {
    readonly criterion: string;
    readonly sentence: string;
    readonly reasons: readonly string[];
    /** The calls that show it, by id, as the program saw them. */
    readonly calls: readonly { readonly id: number; readonly call: string; readonly result: string }[];
  };
}

export function isForeign(program: Program): program is ForeignProgram {
  return 'supervise' in program;
}

export type ProgramFault = 'throws' | 'loops' | 'floods' | 'memory' | 'protocol' | 'unsupported';

/** A user's program has ended the run. The message must be the same on every machine, because the digest covers it. */
export class ProgramFailure extends Error {
  constructor(
    readonly fault: ProgramFault,
    message: string,
  ) {
    super(message);
  }
}
