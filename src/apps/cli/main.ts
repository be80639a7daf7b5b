/*
 * The command line. Only what every command needs is loaded here: a command's own parts are imported when it runs, so
 * that `dsys --version` does not wait for the language.
 */
import { CommanderError } from 'commander';
import { ExitCode, Stopped, UsageError } from '../api/exit-code.ts';
import { toolVersion } from '../api/installation.ts';
import { endWithParent } from './agent/end-with-parent.ts';
import { commandLine } from './command-line.ts';
import { ProcessTerminal, type Terminal } from './terminal.ts';

/** Runs the command that the process was started with. */
export async function main(): Promise<void> {
  endWithParent();
  const terminal = new ProcessTerminal();
  try {
    process.exitCode = ExitCode.good;
    const [, , first] = process.argv;
    const program = commandLine(terminal, first);
    // Completion is loaded only if no other command was named.
    if (!program.commands.some((command) => command.name() === first)) (await import('./completion.ts')).addCompletion(program);
    await program.parseAsync(process.argv);
  } catch (error) {
    process.exitCode = await report(terminal, error);
  } finally {
    terminal.close();
  }
}

/** Prints an error and returns its exit code. */
async function report(terminal: Terminal, error: unknown): Promise<number> {
  // `--help` and `--version` also end this way. Commander has already printed its message.
  if (error instanceof CommanderError) return error.exitCode === 0 ? ExitCode.good : ExitCode.usage;
  if (error instanceof UsageError) {
    terminal.complain(`dsys: ${error.message}\n`);
    return ExitCode.usage;
  }
  if (error instanceof Stopped) {
    terminal.complain('dsys: stopped\n');
    return ExitCode.stopped;
  }
  const failure = error instanceof Error ? error : new Error(String(error));
  const { withSourcePositions } = await import('./source-stack.ts');
  const verbose = process.argv.includes('--verbose');
  terminal.complain(
    [
      `dsys: this is a bug in dsys ${toolVersion()}, not in your specification: ${failure.message.split('\n')[0]}`,
      'Please report it, with your command, your file, and what the command prints with --verbose.',
      ...(verbose ? [`node ${process.version}, ${process.platform} ${process.arch}`, withSourcePositions(failure.stack ?? '')] : []),
      '',
    ].join('\n'),
  );
  return ExitCode.bug;
}
