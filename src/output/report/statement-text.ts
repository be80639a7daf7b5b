import { printableLine } from '../../base/printable.ts';
import { type ByKind, failsStrict, type Statement } from '../../base/statement.ts';
import { recoveryTable } from './recovery-text.ts';
import type { Report } from './report.ts';
import type { SourceLocator } from './sources.ts';
import { compactLines, foldedStatements, type StatementLine, statementLines } from './statement-lines.ts';
import { statementsOf } from './statements.ts';
import type { Style } from './style.ts';
import type { TextOptions } from './text.ts';

/** The summary of several files is made compact if it has more lines than this. */
const maxSummaryLines = 15;

/** What holds, and what was accepted, assumed and not checked. With `--quiet`, only what makes the command fail. */
export function renderStatements(report: Report, places: SourceLocator, { style, quiet, verbose, isOneSystem }: TextOptions): string {
  const wanted = statementsOf(report).filter((each) => !quiet || (report.strict && failsStrict(each)));
  const statements = verbose ? wanted : foldedStatements(wanted.filter(({ isDetail }) => !isDetail).map(briefClaim));
  const { pathOf } = places.sources;
  const hasSeveral = report.files.length > 1 && !isOneSystem;
  const all = statementLines(statements, hasSeveral ? pathOf : null);
  const isLong = hasSeveral && !verbose && !quiet && all.length > maxSummaryLines;
  const text = paintedLines(isLong ? compactLines(statements, pathOf, report.strict) : all, style, report.strict);
  return isLong ? `${text}${style.dim('For the summary of each system, add --verbose.')}\n` : text;
}

function briefClaim(statement: Statement): Statement {
  return statement.kind === 'holds' ? { ...statement, text: statement.briefText ?? statement.text } : statement;
}

export function paintedLines(lines: readonly StatementLine[], style: Style, strict: boolean): string {
  const paints: ByKind<(text: string) => string> = {
    holds: style.green,
    breaks: style.red,
    risk: strict ? style.red : style.yellow,
    accepted: String,
    assumed: style.dim,
    'not-checked': strict ? style.red : style.yellow,
  };
  const partsOf = ({ text, list, recovery }: StatementLine): string[] =>
    list ? [list.title, ...list.items.map((item) => `  - ${item}`)] : [text, ...(recovery ? recoveryTable(recovery) : [])];
  return lines.flatMap((line) => partsOf(line).map((part) => `${paints[line.kind](printableLine(part))}\n`)).join('');
}
