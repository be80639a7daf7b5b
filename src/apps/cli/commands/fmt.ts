import { fileURLToPath } from 'node:url';
import { printableLine } from '../../../base/printable.ts';
import { counted } from '../../../base/units.ts';
import type { Finding } from '../../../findings/finding.ts';
import { formatText } from '../../../language/frontend/format/format.ts';
import { renderFinding } from '../../../output/report/finding-text.ts';
import { SourceLocator } from '../../../output/report/sources.ts';
import { plain } from '../../../output/report/style.ts';
import { ExitCode } from '../../api/exit-code.ts';
import { collectFiles, displayPath, isInput, readNamed, repositoryPath } from '../../api/files.ts';
import type { FmtOptions } from '../options.ts';
import { rewrite } from '../rewrite.ts';
import type { Terminal } from '../terminal.ts';

/** `dsys fmt PATH…` prints the names of the files that it changes. For standard input, it prints the formatted text. */
export async function fmt(terminal: Terminal, paths: readonly string[], { check, upgrade, stdinFilename }: FmtOptions): Promise<void> {
  const texts = new Map(collectFiles(paths, stdinFilename).map((uri) => [uri, readNamed(uri)]));
  const upgraded = upgrade ? (await import('../upgrade.ts')).upgradeFiles(texts) : undefined;
  const textOf = (uri: string): string | undefined => upgraded?.get(uri)?.text ?? texts.get(uri);
  const places = new SourceLocator({ textOf, pathOf: displayPath, repositoryPathOf: repositoryPath });
  let changed = 0;
  let broken = 0;
  for (const [uri, text] of texts) {
    const source = textOf(uri) ?? text;
    const formatted = formatText(uri, source);
    const notes = upgraded?.get(uri)?.notes;
    if (notes && 'text' in formatted) terminal.complain(notes);
    if ('findings' in formatted) {
      for (const finding of await tryFixes(uri, source, formatted.findings)) terminal.complain(renderFinding(finding, places, plain));
      broken++;
    } else if (isInput(uri) && !check) terminal.print(formatted.text);
    else if (formatted.text !== text) {
      const isStopped = !check && (await save(terminal, uri, text, formatted.text));
      terminal.print(`${printableLine(displayPath(uri))}\n`);
      changed++;
      if (isStopped) {
        process.exitCode = ExitCode.stopped;
        return;
      }
    }
  }
  const isFilter = !check && paths.every((path) => path === '-');
  if (!isFilter) terminal.complain(`dsys: ${describeCounts(texts.size, changed, broken, check)}\n`);
  if (broken > 0 || (check && changed > 0)) process.exitCode = ExitCode.specification;
}

function describeCounts(files: number, changed: number, broken: number, check: FmtOptions['check']): string {
  const counts = [
    [changed, check ? 'not formatted' : 'formatted'],
    [files - changed - broken, 'already formatted'],
    [broken, 'with syntax errors, left unchanged'],
  ] as const;
  const told = counts.filter(([count]) => count > 0).map(([count, what]) => `${count} ${what}`);
  return `${counted(files, 'file')}: ${told.join(', ')}`;
}

/** Returns whether a signal has asked to stop. One that arrives during the write would be lost, unless it has been requested. */
function save(terminal: Terminal, uri: string, before: string, text: string): Promise<boolean> {
  void terminal.signal;
  rewrite(fileURLToPath(uri), before, text);
  return terminal.isInterrupted();
}

/** Trying a fix takes the type checker, which formatting doesn't load. */
async function tryFixes(uri: string, text: string, errors: readonly Finding[]): Promise<Finding[]> {
  const { Checker, disk } = await import('../../api/checker.ts');
  const workspace = new Checker([uri], { ...disk, readNamed: () => text }).getWorkspace();
  return workspace.tryFixes(workspace.check(uri), errors);
}
