import type { Diagnostic, Location, Range, TextEdit } from 'vscode-languageserver';
import type { LineIndex, Span } from '../../src/base/source.ts';
import type { Finding, TextEdit as FixEdit, Label, Severity } from '../../src/findings/finding.ts';
import { headlineOf, listNotes, mentionTwins, writeWhy } from '../../src/findings/words/findings.ts';
import { toPlainText } from '../../src/findings/words/grammar.ts';
import { isLibraryUri } from '../../src/language/frontend/library.ts';
import type { Pages } from '../../src/language/frontend/pages.ts';

/** Looks up a file's line index. Returns undefined if the file is unavailable. */
export type LinesOf = (uri: string) => LineIndex | undefined;

const severities: Record<Severity, 1 | 2 | 3 | 4> = { error: 1, warning: 2, information: 3, hint: 4 };

export function toRange(span: Pick<Span, 'start' | 'end'>, lines: LineIndex): Range {
  const start = lines.position(span.start);
  const end = lines.position(span.end);
  return { start: { line: start.line, character: start.column }, end: { line: end.line, character: end.column } };
}

export function toLocation(span: Span, linesOf: LinesOf): Location | undefined {
  const lines = linesOf(span.uri);
  return lines && { uri: span.uri, range: toRange(span, lines) };
}

export function toTextEdit(edit: FixEdit, lines: LineIndex): TextEdit {
  return { range: toRange(edit.span, lines), newText: edit.text };
}

/** What an editor can show besides a diagnostic: the reasons of a harm in a `hover`, or all details in the `panel`. */
export type Details = 'none' | 'hover' | 'panel';

const maxRelated = 2;

/** Converts a finding to a diagnostic, which is only its headline if another place has the rest. */
export function toDiagnostic(finding: Finding, linesOf: LinesOf, pages: Pages, details: Details): Diagnostic | undefined {
  const lines = linesOf(finding.span.uri);
  if (!lines) return undefined;
  const isBrief = details === 'panel' || (details === 'hover' && finding.explanation !== undefined);
  const related = (isBrief ? listBriefLabels(finding) : (finding.labels ?? [])).flatMap(({ span, message }) => {
    const location = toLocation(span, linesOf);
    return location ? [{ location, message }] : [];
  });
  const link = pages.link(finding.code);
  return {
    range: toRange(finding.span, lines),
    // Editors leave hints out of their list of problems.
    severity: severities[finding.isAccepted ? 'hint' : finding.severity],
    code: finding.code,
    codeDescription: link === undefined ? undefined : { href: link },
    source: 'dsys',
    message: isBrief
      ? removeMarkup(`${finding.headline ?? headlineOf(finding)}${mentionTwins(finding)}`, finding)
      : writePlainMessage(finding),
    tags: finding.tags?.map((tag) => (tag === 'unnecessary' ? 1 : 2)),
    relatedInformation: related.length > 0 ? related : undefined,
  };
}

/** The panel explains only harms, so the help of another finding counts as one of its places. */
function listBriefLabels(finding: Finding): Label[] {
  const { explanation, span, help, isHelpInFixes, labels = [] } = finding;
  const advice = help && !explanation && !isHelpInFixes ? [{ span, message: help }] : [];
  return [...advice, ...labels.filter((label) => !isLibraryUri(label.span.uri))]
    .slice(0, maxRelated)
    .map((label) => ({ ...label, message: removeMarkup(label.message, finding) }));
}

/** Only hovers draw backticks. A harm has only names in them. Other findings also quote code such as `and`, which needs marks. */
export function removeMarkup(text: string, finding?: Pick<Finding, 'explanation'>): string {
  return finding && !finding.explanation ? text.replaceAll('`', "'") : toPlainText(text);
}

function writePlainMessage(finding: Finding): string {
  const { message, help, source } = finding;
  const why = writeWhy(finding);
  return [message, why && `Why: ${why}`, ...listNotes(finding), help && `Help: ${help}`, source && `Source: ${source}`]
    .filter(Boolean)
    .join('\n');
}

/** Whether a cursor is in a span or at one of its ends. */
export function touches({ start, end }: Span, offset: number): boolean {
  return start <= offset && offset <= end;
}
