import { fileURLToPath } from 'node:url';
import { printable } from '../../../base/printable.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Repair } from '../../../findings/repair.ts';
import { renderFinding } from '../../../output/report/finding-text.ts';
import { lineDiff } from '../../../output/report/line-diff.ts';
import { repairLines } from '../../../output/report/repair-words.ts';
import { SourceLocator } from '../../../output/report/sources.ts';
import { renderStatements } from '../../../output/report/statement-text.ts';
import { failureOf } from '../../../output/report/statements.ts';
import type { TextOptions } from '../../../output/report/text.ts';
import { checkFiles } from '../../api/check.ts';
import { Checker } from '../../api/checker.ts';
import { ExitCode, Stopped, UsageError } from '../../api/exit-code.ts';
import { collectFiles, displayPath, isInput } from '../../api/files.ts';
import { Results } from '../../api/results.ts';
import { exitCodeOf } from '../exit-code-of.ts';
import type { CommonOptions, FixOptions } from '../options.ts';
import { rewrite } from '../rewrite.ts';
import type { Terminal } from '../terminal.ts';
import { check } from './check.ts';

/** `dsys check --fix PATH…` repairs the files, and then checks them as they are. With `--dry-run`, it only prints the repairs. */
export async function fix(terminal: Terminal, paths: readonly string[], options: CommonOptions & FixOptions): Promise<void> {
  const { dryRun = false, format, report } = options;
  if (!options.fix) throw new UsageError('--dry-run needs --fix');
  if (dryRun && (format !== 'text' || report.length > 0))
    throw new UsageError('--dry-run prints a diff, so it takes no --format or --report');
  const checker = new Checker(collectFiles(paths, options.stdinFilename));
  if (!dryRun && checker.uris.some(isInput)) throw new UsageError("can't change standard input; name a file, or add --dry-run");
  const tell = (text: string): void => (format === 'text' ? terminal.print(printable(text)) : terminal.complain(text));
  const printErrors = (findings: readonly Finding[]): void => {
    const places = new SourceLocator(checker.sources);
    for (const error of findings.filter(({ severity }) => severity === 'error'))
      terminal.print(renderFinding(error, places, terminal.style(options.color)));
  };
  const unwritten: string[] = [];
  let isSound = true;
  for (const [uri, text] of checker.stored) {
    if (uri !== checker.uris[0] && (await terminal.isInterrupted())) break;
    const repair = await checker.repair(uri, terminal);
    const errors = checker.languageErrorsOf(uri);
    isSound &&= errors === 0 && repair.systems.every(({ outcome }) => outcome === 'sound');
    try {
      // A signal that arrives during the write is lost, unless it has been requested.
      void terminal.signal;
      if (!dryRun && repair.text !== text) rewrite(fileURLToPath(uri), text, repair.text);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      unwritten.push(error.message);
      continue;
    }
    checker.replaceText(uri, repair.text);
    if (dryRun)
      printErrors([
        ...checker.languageFindingsOf(uri),
        ...checker.soundSystemsOf(uri).flatMap((code) => checker.expansionFindingsOf(code)),
      ]);
    if (errors > 0) tell(`${displayPath(uri)} is left alone, because it has errors in its syntax, names or types.\n\n`);
    tell(textOf(repair, !dryRun, checker.uris.length > 1 ? `${displayPath(uri)}: ` : ''));
    if (dryRun) terminal.print(lineDiff(displayPath(uri), text, repair.text));
  }
  if (unwritten.length > 0) throw new UsageError(unwritten.join('; '));
  if (await terminal.isInterrupted()) throw new Stopped();
  if (!dryRun) return check(terminal, paths, options);
  process.exitCode = ExitCode.specification;
  if (!isSound) return;
  const results = new Results('check');
  await checkFiles(terminal, checker, results);
  const checked = results.report();
  const failure = failureOf(checked);
  printErrors(checked.files.flatMap(({ findings }) => findings));
  tell(failure?.kind === 'problems' ? 'No change to a system removes these errors.\n' : 'Nothing needs a repair.\n');
  const text: TextOptions = { style: terminal.style(options.color), verbose: false, brief: false, quiet: true };
  terminal.print(renderStatements(checked, new SourceLocator(checker.sources), text));
  process.exitCode = exitCodeOf(failure);
}

function textOf({ systems }: Repair, isApplied: boolean, prefix: string): string {
  const paragraphs = systems.map((system) => repairLines(system, isApplied)).filter(({ length }) => length > 0);
  return paragraphs.map((lines) => `${prefix}${lines.join('\n')}\n\n`).join('');
}
