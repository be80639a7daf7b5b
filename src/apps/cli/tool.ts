import type { Command } from 'commander';
import type { Terminal } from './terminal.ts';

/** By name, what registers a command's arguments, options and action. */
export type Commands = Readonly<Record<string, (command: Command, terminal: Terminal) => void>>;

/** What a tool adds to the command line. Every command loads this, so it must import its implementation on demand. */
export interface CliTool {
  /** `commandsByTask` gives each its place in the help. */
  readonly commands: Commands;
}
