/** The exit codes of dsys. They are documented in docs/reference/cli.md, and scripts rely on them. */
export const ExitCode = {
  good: 0,
  /** The specification has an error, a violated property or a failed expectation. */
  specification: 1,
  /** The command line is wrong, or a file can't be read or written. */
  usage: 2,
  /** A promise is open, or a limit or the user stopped the command. The output is correct but incomplete. */
  stopped: 3,
  /** dsys itself failed (EX_SOFTWARE of sysexits.h). */
  bug: 70,
} as const;

/** An error in the command line or in an input file. The message is one sentence for the user. */
export class UsageError extends Error {}

/** The user interrupted the command before it had any result. */
export class Stopped extends Error {}
