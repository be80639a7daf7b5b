import {
  addReasons,
  describeLegend,
  describeReason,
  listPromiseRows,
  listWeakPoints,
} from '../../analysis/views/overview/promise-words.ts';
import type { FirstScreen, ReasonedPromises } from '../../analysis/views/overview/system-overview.ts';
import { printable } from '../../base/printable.ts';
import { counted } from '../../base/units.ts';
import type { Finding, Severity } from '../../findings/finding.ts';
import { insertedLines } from '../../findings/inserted-lines.ts';
import { isOpenPromise, type Mark } from '../../findings/mark.ts';
import type { ByKind, Statement } from '../../findings/statement.ts';
import { markdownCell, markdownCellCode, markdownCode, markdownFence, markdownHtml, markdownText } from './markdown.ts';
import {
  allFindings,
  countFindings,
  listShownScreens,
  type Report,
  type ReportedFinding,
  type ScenarioReport,
  scenarioName,
} from './report.ts';
import { listRunTables, listTableRows } from './run-table.ts';
import { countScenarios, markOfScenario, scenariosText } from './scenario-mark.ts';
import type { SourceLocator } from './sources.ts';
import { type StatementLine, statementLines } from './statement-lines.ts';
import { failureOf, statementsOf } from './statements.ts';
import { markSystem, writeHeadline } from './system-lines.ts';
import { describeCounts } from './text.ts';

/** The maximum number of rows in a table, because CI services truncate long summaries. */
const maxRows = 50;
const signs: Partial<Record<Severity, string>> = { error: '❌', warning: '⚠️' };
const markEmojis: Readonly<Record<Mark, string>> = { holds: '✅', breaks: '❌', 'not-checked': '❔' };

/** Renders a report as Markdown for a job summary or a comment: the problems by severity, then the summary and the scenarios. */
export function renderMarkdown(report: Report, places: SourceLocator): string {
  const findings = allFindings(report);
  const problems = (['error', 'warning'] as const).flatMap((severity) => findings.filter(({ finding }) => finding.severity === severity));
  const byResult = Map.groupBy(report.scenarios, markOfScenario);
  const scenarios = (['breaks', 'not-checked', 'holds', null] as const).flatMap((kind) => byResult.get(kind) ?? []);
  const statements = statementsOf(report);
  const screens = report.files.flatMap(({ uri }) => listShownScreens(report, uri).map((screen) => [uri, screen] as const));
  const blocks = [
    `## dsys: ${titleOf(report)}`,
    ...table(
      ['', 'finding', 'place'],
      problems.map((reported) => findingCells(reported, places)),
    ),
    ...problems.slice(0, maxRows).flatMap(({ finding }) => manifestLines(finding, places)),
    ...summaryBlocks(screens, statements, report.files.length > 1 ? places.sources.pathOf : null, report.strict),
    ...listRunTables(report.scenarios).flatMap((each) => {
      const [head = [], ...rows] = listTableRows(each).map((row) => row.map((cell) => markdownCell(cell)));
      return table(head, rows);
    }),
    ...table(['', 'scenario', 'result'], scenarios.map(scenarioCells)),
    ...(byResult.get('breaks') ?? []).flatMap(smallestRuns),
    ...(report.stopped === 'no' ? [] : [`**Stopped${report.stopped === 'limit' ? ' by a limit' : ''}: this report is incomplete.**`]),
    `<sub>dsys ${report.version}, ${counted(report.files.length, 'file')} checked</sub>`,
  ];
  return `${blocks.join('\n\n')}\n`;
}

/** Who can halt or fork a system, its table, and the reasons of its open cells. */
export function promiseBlocks(promises: ReasonedPromises): string[] {
  const [[, ...head] = [], ...rows] = listPromiseRows(promises, false).map((row) => row.map((cell) => markdownCell(cell)));
  const weakPoints = listWeakPoints(promises).map((sentence) => `- ${markdownText(sentence)}`);
  const reasons = promises.reasons.map(
    (reason, at) => `${at + 1}. ${markdownText([describeReason(reason), reason.help ?? []].flat().join(' '))}`,
  );
  return [
    weakPoints.join('\n'),
    ...table([markdownCell(promises.table.system), ...head], rows),
    ...describeLegend(promises.table),
    reasons.join('\n'),
  ].filter(Boolean);
}

/** The first screens of some systems, and the rest of the summary. */
export function summaryBlocks(
  screens: readonly (readonly [uri: string, screen: FirstScreen])[],
  statements: readonly Statement[],
  pathOf: ((uri: string) => string) | null,
  strict: boolean,
): string[] {
  const told = new Set<Statement>();
  const blocks = screens.flatMap(([uri, screen]) => {
    const own = statements.filter(({ subject, span }) => subject === screen.table.system && span.uri === uri);
    const promises = addReasons(screen, own);
    const mark = markSystem(own);
    for (const each of own) if (each.isInTable || each.kind === 'breaks' || isOpenPromise(each)) told.add(each);
    const headline = `${pathOf ? `${pathOf(uri)}: ` : ''}${writeHeadline(promises, own)}.`;
    return [`${markEmojis[mark]} **${markdownText(headline)}**`, ...promiseBlocks(promises)];
  });
  const rest = statements.filter((each) => !told.has(each));
  return [...blocks, ...statementList(statementLines(rest, pathOf), strict)];
}

/** Renders the summary as a list. Each kind of statement has its own limit, so that passing items can't crowd out unchecked ones. */
export function statementList(lines: readonly StatementLine[], strict: boolean): string[] {
  const marks: ByKind<string> = {
    holds: '✅',
    breaks: '❌',
    risk: strict ? '❌' : '⚠️',
    accepted: '☑️',
    assumed: 'ℹ️',
    'not-checked': strict ? '❌' : '💡',
  };
  const signOf = ({ kind, mark }: StatementLine): string => (mark && !(strict && kind === 'not-checked') ? markEmojis[mark] : marks[kind]);
  const writeItem = (line: StatementLine): string => {
    const { text, list, help = [] } = line;
    const parts = list ? [list.title, ...list.items] : [text, ...help];
    return `- ${signOf(line)} ${parts.map(markdownText).join('\n  - ')}`;
  };
  const items = [...Map.groupBy(lines, (line) => `${line.kind} ${signOf(line)}`).values()].flatMap((same) => [
    ...same.slice(0, maxRows).map(writeItem),
    ...same.slice(maxRows, maxRows + 1).map((first) => `- ${signOf(first)} ${same.length - maxRows} more aren't shown.`),
  ]);
  return items.length === 0 ? [] : [items.join('\n')];
}

function titleOf(report: Report): string {
  const { error, warning } = countFindings(allFindings(report).map(({ finding }) => finding));
  const failure = failureOf(report);
  const isIncomplete = failure !== null || report.files.some(({ statements }) => statements.some(isOpenPromise));
  const isTold = failure?.kind === 'unread' || failure?.kind === 'strict' || failure?.kind === 'open';
  const reason = isTold ? failure.text.replace(/^F/, 'f') : '';
  const found = [describeCounts({ error, warning, information: 0, hint: 0 }), reason].filter(Boolean).join(', ');
  const problems = found || (isIncomplete ? 'no findings, but the check is incomplete' : 'no problems');
  if (report.scenarios.length === 0) return problems;
  const scenarios = scenariosText(report);
  const failed = countScenarios(report, 'breaks');
  if (failed > 0) return `${problems}, ${failed} of ${scenarios} failed`;
  const open = countScenarios(report, 'not-checked');
  if (open > 0) return `${found && `${found}, `}${open} of ${scenarios} open`;
  return `${problems}, ${scenarios} ${countScenarios(report, null) > 0 ? 'ran' : 'passed'}`;
}

function findingCells({ finding, home }: ReportedFinding, places: SourceLocator): string[] {
  const { path, line } = places.of(home);
  const [fix] = finding.fixes ?? [];
  const said = [finding.message, finding.help || (fix && `Fix: ${fix.title}.`)].filter((text) => text !== undefined && text !== '');
  return [
    signs[finding.severity] ?? '',
    `**${finding.code}** ${said.map((text) => markdownCell(text as string)).join('<br>')}`,
    markdownCellCode(`${path}:${line}`),
  ];
}

/** A manifest has no quick fix, so its reader needs the lines. */
function manifestLines({ code, fixes }: Finding, places: SourceLocator): string[] {
  return (fixes?.[0]?.edits ?? []).flatMap(({ span, text }) => {
    const lines = insertedLines(span.uri, text);
    if (lines === null) return [];
    const { path, line } = places.of(span);
    return [`To fix ${code}, put this at ${markdownCode(`${path}:${line}`)}:`, markdownFence(printable(lines), 'yaml')];
  });
}

function scenarioCells(scenario: ScenarioReport): string[] {
  const mark = markOfScenario(scenario);
  return [
    mark === null ? '' : markEmojis[mark],
    markdownCell(scenarioName(scenario.result)),
    describeScenario(scenario, mark).join('<br>'),
  ];
}

function describeScenario({ result, repeat }: ScenarioReport, mark: Mark | null): string[] {
  if (mark === 'not-checked') return ['open'];
  const seeds = counted(result.seeds.count, 'seed');
  if (mark === 'holds') return result.explored?.claims.map(markdownCell) ?? [`passed with ${seeds}`];
  const told = result.summary ? [markdownCell(result.summary.sentence)] : [];
  if (mark === null) return [...told, result.explored ? 'ran' : `ran with ${seeds}`];
  const broken = result.verdicts
    .filter(({ passed }) => !passed)
    .map(({ text, detail }) => `${markdownCellCode(text)}: ${markdownCell(detail)}`);
  return [...told, ...broken, `Repeat: ${markdownCellCode(repeat)}`];
}

function smallestRuns({ result, shrunk }: ScenarioReport): string[] {
  return (result.shrunk ?? []).map(({ failure, text }, index) => {
    const command = shrunk?.[index];
    return [
      `<details><summary>Smallest failing run of ${markdownHtml(scenarioName(result))} for ${markdownHtml(failure)}</summary>`,
      markdownFence(printable(text)),
      ...(command === undefined ? [] : [`Paste it into the system and run ${markdownCode(command)}.`]),
      '</details>',
    ].join('\n\n');
  });
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string[] {
  if (rows.length === 0) return [];
  const lines = rows.slice(0, maxRows).map((cells) => `| ${cells.join(' | ')} |`);
  const more = rows.length > maxRows ? [`${rows.length - maxRows} more aren't shown.`] : [];
  return [[`| ${head.join(' | ')} |`, `|${'---|'.repeat(head.length)}`, ...lines].join('\n'), ...more];
}
