import { printableLine } from '../../base/printable.ts';
import type { Finding } from '../../findings/finding.ts';
import { writeOneLine } from '../../findings/words/findings.ts';
import { briefFindings } from '../../output/report/brief-findings.ts';
import { SourceLocator } from '../../output/report/sources.ts';
import type { Checker } from '../api/checker.ts';
import type { Terminal } from './terminal.ts';

/** One line for each error, for a command whose own output has no place for findings. */
export function listErrors({ sources }: Checker, findings: readonly Finding[]): string[] {
  const places = new SourceLocator(sources);
  return briefFindings(findings.filter(({ severity }) => severity === 'error')).map((finding) => {
    const { span, code } = finding;
    const { path, line, column } = places.of(span);
    return printableLine(`${path}:${line}:${column}: error[${code}]: ${writeOneLine(finding)}`);
  });
}

/** Writes them to stderr. */
export function showErrors(terminal: Terminal, checker: Checker, findings: readonly Finding[]): void {
  for (const line of listErrors(checker, findings)) terminal.complain(`${line}\n`);
}
