import { printableLine } from '../../../base/printable.ts';
import { uniqueBy } from '../../../base/unique-by.ts';
import type { Finding } from '../../../findings/finding.ts';
import type { Statement, StatementKind } from '../../../findings/statement.ts';
import { citation, citedLabel } from '../../../output/report/citation.ts';
import { renderFinding } from '../../../output/report/finding-text.ts';
import { allFindings, type Report } from '../../../output/report/report.ts';
import type { SourceLocator } from '../../../output/report/sources.ts';
import { statementSentence } from '../../../output/report/statement-lines.ts';
import { paintedLines, renderStatements } from '../../../output/report/statement-text.ts';
import { statementsOf } from '../../../output/report/statements.ts';
import type { Style } from '../../../output/report/style.ts';
import { isShown, renderSummary, type TextOptions } from '../../../output/report/text.ts';

/** The number of causes that are listed, for all applications together. */
const maxCauses = 12;

/** For a repository: the most lines of its report, the most gaps with a line each, and the most findings once each has only one line. */
const screen = { lines: 40, gaps: 3, findings: 15 };

export interface AuditParts {
  /** The text of all findings, if the input has applications. */
  readonly answers: string | undefined;
  readonly ledger: string;
  /** The statements about the files that were left out. */
  readonly skipped: readonly Statement[];
  readonly isRepository: boolean;
  /** How many workloads call the subject of a finding. */
  readonly countCallers: (finding: Finding) => number;
}

/** The report without `--verbose`. For a repository, it is the most detailed form that fits on a screen. */
export function renderAudit(
  report: Report,
  { answers, ledger, skipped, isRepository, countCallers }: AuditParts,
  places: SourceLocator,
  options: TextOptions,
): string {
  const { style } = options;
  const findings = allFindings(report)
    .flatMap(({ finding }) => (isShown(finding, options) ? finding : []))
    .sort((a, b) => byHarm(a, b) || countCallers(b) - countCallers(a));
  const inFull = answers ?? findings.map((finding) => renderFinding(finding, places, style)).join('');
  const summary = renderSummary(report, options);
  const whole = inFull + ledger + renderStatements(report, places, options) + summary;
  const statements = uniqueBy(
    statementsOf(report).filter(({ isDetail }) => !isDetail),
    ({ text }) => text,
  );
  const fits = (text: string): boolean => text.trimEnd().split('\n').length <= screen.lines;
  const hasFewGaps = statements.filter(({ kind }) => kind === 'not-checked').length <= screen.gaps;
  // `--strict` fails on each gap, so it lists them all.
  if (!isRepository || report.strict || (hasFewGaps && fits(whole))) return whole;
  const end =
    ledger +
    renderFolded(
      statements,
      skipped.filter(({ kind }) => kind === 'assumed'),
      style,
    ) +
    summary;
  if (fits(inFull + end)) return inFull + end;
  const worst = renderAnswers(findings.slice(0, 1), places, style);
  const detailed = worst + renderOneLiners(findings.slice(1), places, style, screen.findings) + end;
  return fits(detailed) ? detailed : renderOneLiners(findings, places, style, screen.findings) + end;
}

/** By severity, then lost data before outages, and then the applications with the most single points of failure. */
function byHarm(a: Finding, b: Finding): number {
  const severityOf = ({ severity }: Finding): number => ['information', 'warning', 'error'].indexOf(severity);
  const lasts = ({ outcome }: Finding): number => Number(outcome !== undefined && outcome !== 'stops');
  return severityOf(b) - severityOf(a) || lasts(b) - lasts(a) || (b.numbers?.singlePoints ?? 0) - (a.numbers?.singlePoints ?? 0);
}

/** One line for each kind of statement, and one for each of `kept`. */
function renderFolded(statements: readonly Statement[], kept: readonly Statement[], style: Style): string {
  const kinds: readonly StatementKind[] = ['breaks', 'risk', 'holds', 'accepted', 'assumed', 'not-checked'];
  const folded = kinds.flatMap((kind) => {
    const own = statements.filter((each) => each.kind === kind && !kept.some(({ text }) => text === each.text));
    // A gap without a topic is about whole files, charts or overlays.
    const first = own.find(({ topic }) => !topic) ?? own[0];
    const more = own.length > 1 ? ` (and ${own.length - 1} more, which --verbose shows)` : '';
    return first ? { ...first, text: first.text + more } : [];
  });
  return paintedLines(
    [...folded, ...kept].map((each) => ({ kind: each.kind, text: statementSentence(each) })),
    style,
    false,
  );
}

/** The answers about whole applications, with the line behind each cause. */
export function renderAnswers(answers: readonly Finding[], places: SourceLocator, style: Style): string {
  const most = Math.max(3, Math.floor(maxCauses / answers.length));
  return answers
    .map((finding) => {
      const { labels = [], notes = [] } = finding;
      const causes = labels.slice(0, most).map((label) => citedLabel(label, places));
      const more = labels.length > most ? [`and ${labels.length - most} more`] : [];
      return renderFinding({ ...finding, labels: [], notes: [[...causes, ...more].join('\n'), ...notes] }, places, style, {
        form: 'short',
      });
    })
    .join('');
}

/** One line for each finding, so that they don't bury the answers. */
export function renderOneLiners(findings: readonly Finding[], places: SourceLocator, style: Style, most: number = Infinity): string {
  if (findings.length === 0) return '';
  const lines = findings
    .slice(0, most)
    .map(
      ({ severity, code, message, span }) =>
        `${(severity === 'error' ? style.red : style.yellow)(`${severity}[${code}]`)}: ${printableLine(`${message} (${citation(span, places)})`)}\n`,
    );
  if (findings.length > most) lines.push(`… and ${findings.length - most} more.\n`);
  return `${lines.join('')}${style.dim('For their fixes, and for all dependencies, add --verbose.')}\n\n`;
}
