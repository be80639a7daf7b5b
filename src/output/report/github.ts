import { printable } from '../../base/printable.ts';
import type { Span } from '../../base/source.ts';
import type { Severity } from '../../findings/finding.ts';
import { isOpenPromise } from '../../findings/mark.ts';
import type { ByKind, Statement } from '../../findings/statement.ts';
import { writeWhy } from '../../findings/words/findings.ts';
import { allFindings, type Report, reducedRunOf, scenarioName } from './report.ts';
import type { SourceLocator } from './sources.ts';
import { adviseInSentences, statementLines } from './statement-lines.ts';
import { statementsOf } from './statements.ts';
import { describeWitness } from './witness.ts';

const commands: Readonly<Record<Severity, string>> = { error: 'error', warning: 'warning', information: 'notice', hint: 'notice' };

/**
 * Renders a report as workflow commands, which GitHub Actions shows as annotations. It shows only ten per level, so the
 * worst come first.
 */
export function renderGithub(report: Report, places: SourceLocator): string {
  const order: readonly Severity[] = ['error', 'warning', 'information'];
  const found = allFindings(report).filter(({ finding }) => finding.severity !== 'hint');
  const sorted = [...found].sort((a, b) => order.indexOf(a.finding.severity) - order.indexOf(b.finding.severity));
  const annotations = sorted.map(({ finding, scenario, home }) => {
    const reduced = reducedRunOf(report, finding);
    const message = [
      finding.message,
      writeWhy(finding),
      finding.witness && `Witness: ${describeWitness(finding.witness)}`,
      finding.help && `Help: ${finding.help}`,
      ...report.scenarios.filter(({ result }) => result === scenario).map(({ repeat }) => `Repeat: ${repeat}`),
      reduced && `Smallest failing run:\n${reduced.scenario}`,
      reduced?.command && `Paste it into the system and run ${reduced.command}`,
    ].filter((line) => typeof line === 'string' && line !== '');
    const title = scenario ? `${finding.code} ${scenarioName(scenario)}` : finding.code;
    return annotation(commands[finding.severity], home, title, message.join('\n'), places);
  });
  const warnings = sorted.filter(({ finding }) => finding.severity !== 'information').length;
  return [...annotations.slice(0, warnings), ...statementAnnotations(report, places), ...annotations.slice(warnings)].join('');
}

/** Whether a statement has an annotation of its own. The others share one for each system, because GitHub shows so few. */
const standsAlone: ByKind<boolean> = { holds: false, breaks: false, risk: true, accepted: false, assumed: false, 'not-checked': true };

function statementAnnotations(report: Report, places: SourceLocator): string[] {
  const statements = statementsOf(report);
  const shared = Map.groupBy(
    statements.filter(({ kind }) => !standsAlone[kind]),
    ({ span, subject }) => `${span.uri} ${subject}`,
  );
  return [
    ...statements
      .filter(({ kind }) => standsAlone[kind])
      .map((each) =>
        annotation(chooseCommand(each, report), each.span, each.kind === 'risk' ? 'Risk' : 'Not checked', adviseInSentences(each), places),
      ),
    ...[...shared.values()].flatMap((group) => {
      const lines = statementLines(group, null).map(({ text }) => text);
      return group.slice(0, 1).map(({ span }) => annotation('notice', span, 'Summary', lines.join('\n'), places));
    }),
  ];
}

function chooseCommand(statement: Statement, { strict, allowsOpen }: Report): string {
  if (strict) return 'error';
  return isOpenPromise(statement) && !allowsOpen ? 'warning' : 'notice';
}

function annotation(command: string, span: Span, title: string, message: string, places: SourceLocator): string {
  const place = places.of(span);
  // GitHub accepts columns only for single-line annotations, and its end column is inclusive.
  const columns = place.line === place.endLine ? [`col=${place.column}`, `endColumn=${Math.max(place.column, place.endColumn - 1)}`] : [];
  const properties = [
    `file=${property(places.sources.repositoryPathOf(span.uri) ?? place.path)}`,
    `line=${place.line}`,
    `endLine=${place.endLine}`,
    ...columns,
    `title=${property(title)}`,
  ];
  return `::${command} ${properties.join(',')}::${data(message)}\n`;
}

function data(text: string): string {
  return printable(text).replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function property(text: string): string {
  return data(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
