import { checkFiles } from '../../api/check.ts';
import { Checker } from '../../api/checker.ts';
import { collectFiles } from '../../api/files.ts';
import type { CommonOptions, FixOptions } from '../options.ts';
import { Output } from '../output.ts';
import type { Terminal } from '../terminal.ts';

/** `dsys check PATH…` */
export async function check(terminal: Terminal, paths: readonly string[], options: CommonOptions & FixOptions): Promise<void> {
  const checker = new Checker(collectFiles(paths, options.stdinFilename));
  checker.override(options.set);
  checker.isFixRequested = options.fix === true;
  const output = new Output(terminal, 'check', checker.sources, options);
  await checkFiles(terminal, checker, output, options.strict);
  process.exitCode = await output.finish();
}
