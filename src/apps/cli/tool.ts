import type { Command } from 'commander';
import type { InfrastructureDiff } from './diff/infrastructure-diff.ts';
import type { ImportOptions } from './options.ts';
import type { Terminal } from './terminal.ts';

/** By name, what registers a command's arguments, options and action. */
export type Commands = Readonly<Record<string, (command: Command, terminal: Terminal) => void>>;

/** What a tool adds to the command line. Every command loads this, so it must import its implementation on demand. */
export interface CliTool {
  /** `commandsByTask` gives each its place in the help. */
  readonly commands: Commands;
  /** Further formats of `dsys import`. Each returns the text of a .dsys file. */
  readonly importers?: Readonly<Record<string, (terminal: Terminal, files: readonly string[], options: ImportOptions) => Promise<string>>>;
  addImportOptions?(command: Command): void;
  /** Loads what `dsys diff` needs for other files than specifications. */
  loadDiff?(): Promise<InfrastructureDiff>;
}
