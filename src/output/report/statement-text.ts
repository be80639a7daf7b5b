import { printableLine } from '../../base/printable.ts';
import { isOpenPromise, markSigns } from '../../findings/mark.ts';
import { type ByKind, failsStrict, type Statement } from '../../findings/statement.ts';
import { briefStatements } from './brief-statements.ts';
import { recoveryTable } from './recovery-text.ts';
import { listShownScreens, type Report } from './report.ts';
import type { SourceLocator } from './sources.ts';
import { compactLines, type StatementLine, statementLines, subjectKey } from './statement-lines.ts';
import { failureOf, statementsOf } from './statements.ts';
import type { Style } from './style.ts';
import { screenLines, systemLines } from './system-lines.ts';
import type { TextOptions } from './text.ts';

/** The summary of several files is made compact if it has more lines than this. */
const maxSummaryLines = 20;

/** What holds, and what was accepted, assumed and not checked. With `--quiet`, only what makes the command fail. */
export function renderStatements(report: Report, places: SourceLocator, { style, quiet, verbose, isOneSystem }: TextOptions): string {
  const wanted = quiet ? listFailing(report) : statementsOf(report);
  const statements = verbose ? wanted : briefStatements(wanted, report.strict, report.strict || report.allowsOpen);
  const { pathOf } = places.sources;
  const hasSeveral = report.files.length > 1 && !isOneSystem;
  const nameFile = hasSeveral ? pathOf : null;
  const all = quiet || isOneSystem ? statementLines(statements, nameFile) : groupLines(report, statements, nameFile, verbose);
  const isLong = hasSeveral && !verbose && !quiet && all.length > maxSummaryLines;
  const text = paintedLines(isLong ? compactLines(statements, pathOf, report.strict) : all, style, report.strict);
  return isLong ? `${text}${style.dim('For the summary of each system, add --verbose.')}\n` : text;
}

function listFailing(report: Report): Statement[] {
  if (report.strict) return statementsOf(report).filter(failsStrict);
  return failureOf(report)?.kind === 'open' ? statementsOf(report).filter(isOpenPromise) : [];
}

/** Each checked system with its verdict, and then what concerns files and runs. */
function groupLines(
  report: Report,
  statements: readonly Statement[],
  pathOf: ((uri: string) => string) | null,
  verbose: boolean,
): StatementLine[] {
  const checked = report.files.flatMap((file) => file.statements).filter(({ subject }) => subject !== null);
  const systems = Map.groupBy(checked, subjectKey);
  const isSkipped = ({ kind, gap }: Statement): boolean => kind === 'not-checked' && gap?.name === 'skipped-runs';
  const bySystem = Map.groupBy(statements, (each) => (systems.has(subjectKey(each)) && !isSkipped(each) ? subjectKey(each) : null));
  const grouped = [...systems].flatMap(([key, own]) => {
    const { subject, span } = own[0] as Statement;
    const shown = bySystem.get(key) ?? [];
    if (shown.length === 0 && own.some(({ gap }) => gap?.name === 'errors')) return [];
    const place = { system: `${subject}`, path: pathOf?.(span.uri) ?? null, isAlone: systems.size === 1 };
    const screen = listShownScreens(report, span.uri).find(({ table }) => table.system === subject);
    if (!screen) return systemLines(shown, place);
    const whole = statementsOf(report).filter((each) => subjectKey(each) === key);
    const rest = shown.filter(({ isInTable }) => verbose || !isInTable);
    return screenLines(screen, whole, rest, place);
  });
  return [...grouped, ...statementLines(bySystem.get(null) ?? [], pathOf)];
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
  const paint = ({ kind, mark }: StatementLine): ((text: string) => string) => paints[mark ?? kind];
  return lines.flatMap((line) => listParts(line).map((part) => `${paint(line)(printableLine(part))}\n`)).join('');
}

function listParts({ text, list, recovery, help = [] }: StatementLine): string[] {
  if (list) return [list.title, ...list.items.map((item) => `  - ${item}`)];
  if (help.length > 0) return [`${markSigns['not-checked']} ${text}`, ...help.map((each) => `    ${each}`)];
  return [text, ...(recovery ? recoveryTable(recovery) : [])];
}
