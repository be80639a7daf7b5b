import { printable, printableLine } from '../../base/printable.ts';
import { counted } from '../../base/units.ts';
import type { Finding, Severity } from '../../findings/finding.ts';
import { fateOf } from '../../findings/gap-fates.ts';
import { isOpenPromise } from '../../findings/mark.ts';
import { briefFindings } from './brief-findings.ts';
import { briefRunFindings } from './brief-run.ts';
import { allFindings, type Counts, countFindings, type FileReport, type Report } from './report.ts';
import { countScenarios, scenariosText } from './scenario-mark.ts';
import { failureOf, statementsOf, strictFailure } from './statements.ts';
import type { Style } from './style.ts';

export interface TextOptions {
  readonly style: Style;
  /** Whether to show hints too. */
  readonly verbose: boolean;
  /** Errors and warnings only. */
  readonly brief: boolean;
  /** Errors only. */
  readonly quiet: boolean;
  /** Whether all files describe one system. Its summary names no files, and is never made compact. */
  readonly isOneSystem?: boolean;
  /** How many files count as checked, if not all of the report's. */
  readonly judgedFiles?: number | undefined;
}

const order: readonly Severity[] = ['error', 'warning', 'information'];

/** Whether a finding is shown under these options. */
export function isShown(finding: Finding, options: TextOptions): boolean {
  if (options.quiet) return finding.severity === 'error';
  if (options.verbose || finding.severity === 'error' || finding.severity === 'warning') return true;
  // The summary has a line for each finding that an `accept` line covers.
  return finding.severity === 'information' && !options.brief && !finding.isAccepted;
}

/** The last lines: what was found, and where to read more. */
export function renderSummary(report: Report, options: TextOptions): string {
  const scenarios = report.scenarios.map((each) => ({ ...each, result: { ...each.result, findings: briefRunFindings(each.result) } }));
  const all = allFindings(options.verbose ? report : { ...report, scenarios }).map(({ finding }) => finding);
  const findings = options.verbose ? all : [...Map.groupBy(all, ({ span }) => span.uri).values()].flatMap(briefFindings);
  const { style } = options;
  const accepted = findings.filter(({ isAccepted, severity }) => isAccepted && severity === 'information' && !options.verbose);
  const counts = countFindings(findings.filter((finding) => !accepted.includes(finding)));
  const lines: string[] = [];
  const worst = order.flatMap((severity) => findings.filter((finding) => finding.severity === severity && isShown(finding, options)))[0];
  if (worst) lines.push(style.dim(`To learn more, run: dsys explain ${worst.code}`));
  if (report.scenarios.length > 0) lines.push(tallyScenarios(report, style));
  const statements = statementsOf(report);
  const risks = statements.filter(({ kind, code }) => kind === 'risk' && code === undefined).length;
  const decisions = new Set(statements.flatMap(({ because, isDetail }) => (isDetail && because) || [])).size;
  if ((report.command !== 'run' && report.command !== 'explore') || report.files.length > 0) {
    const failure = failureOf(report);
    const isOpen = failure?.kind === 'open';
    const problems = [
      failure?.kind === 'unread' || isOpen ? failure.text : '',
      describeCounts(counts),
      risks > 0 ? counted(risks, 'risk') : '',
    ]
      .filter((part) => part !== '')
      .join(', ');
    const isIncomplete = failure !== null || statements.some(isOpenPromise);
    const hasAccepted =
      accepted.length + decisions > 0 || statements.some(({ kind, gap }) => kind === 'accepted' && gap && fateOf(gap) !== 'hint');
    const verdict = problems || (isIncomplete ? 'no findings, but the check is incomplete' : `no ${hasAccepted ? 'open ' : ''}problems`);
    const hidden = decisions > 0 && !options.verbose ? ` (${counted(decisions, 'accepted decision')}; see --verbose)` : '';
    const text = `${counted(options.judgedFiles ?? report.files.length, 'file')} checked: ${verdict}${hidden}`;
    lines.push(
      counts.error > 0 || failure?.kind === 'unread'
        ? style.red(text)
        : counts.warning + risks > 0 || isIncomplete
          ? style.yellow(text)
          : style.green(text),
    );
  }
  if (report.strict) lines.push(...strictFailure(statements).map((line) => style.red(printableLine(line))));
  const breaks = countScenarios(report, 'breaks');
  const incomplete = `the ${report.command === 'explore' && report.stopped === 'limit' ? 'search' : 'output'} is incomplete.${breaks > 0 ? ` It already shows ${counted(breaks, 'failure')}.` : ''}`;
  // An exploration that has tried every run can leave a property undecided, but its output is complete.
  const stopped = report.scenarios.filter(({ result }) => result.stopped === 'limit');
  const isOnlyUndecided = stopped.length > 0 && stopped.every(({ result }) => result.explored?.ending === 'all');
  if (report.stopped === 'limit' && !isOnlyUndecided) lines.push(style.yellow(`Stopped by a limit: ${incomplete}`));
  if (report.stopped === 'cancelled') lines.push(style.yellow(`Stopped: ${incomplete}`));
  return `${lines.join('\n')}\n`;
}

/** "2 scenarios passed, 0 failed, 1 open" */
function tallyScenarios(report: Report, style: Style): string {
  const failed = countScenarios(report, 'breaks');
  const open = countScenarios(report, 'not-checked');
  const ran = countScenarios(report, null);
  if (ran === report.scenarios.length) return `${scenariosText(report)} ran without a promise`;
  const rest = `${open > 0 ? `, ${open} open` : ''}${ran > 0 ? `, ${ran} without a promise` : ''}`;
  const text = `${scenariosText(report, 'holds')} passed, ${failed} failed${rest}`;
  if (failed > 0) return style.red(text);
  return open > 0 ? style.yellow(text) : style.green(text);
}

export function describeCounts(counts: Counts): string {
  return [
    counts.error > 0 ? counted(counts.error, 'error') : '',
    counts.warning > 0 ? counted(counts.warning, 'warning') : '',
    counts.information > 0 ? counted(counts.information, 'informational finding') : '',
  ]
    .filter((text) => text !== '')
    .join(', ');
}

/** What each deployment of a file survives. */
export function renderCards({ cards }: FileReport, style: Style): string {
  if (cards.length === 0) return '';
  const lines = cards.map(({ system, card }) => {
    const under = card.faultModel === null ? '' : ` under ${card.faultModel}`;
    const head = `${style.bold(printable(`${system}: ${card.protocol}${under}`))}: ${printable(card.summary)}`;
    const requirements = card.requirements.map((requirement) => {
      const sign =
        requirement.holds === true ? style.green('holds') : requirement.holds === false ? style.red('broken') : style.yellow('not checked');
      return `  ${sign}  ${requirement.kind} ${printable(requirement.text)}${requirement.detail === '' ? '' : `: ${printable(requirement.detail)}`}`;
    });
    return [head, ...requirements].join('\n');
  });
  return `${lines.join('\n')}\n\n`;
}
