import { coalitionLists } from '../../analysis/views/overview/coalition-words.ts';
import { loadTable } from '../../analysis/views/overview/load.ts';
import { cellText, type Headline, type OverviewCell, type SystemOverview } from '../../analysis/views/overview/system-overview.ts';
import { wordTopology } from '../../analysis/views/overview/topology-words.ts';
import { markdownCode, markdownText } from './markdown.ts';
import {
  causeRows,
  causeSentence,
  downtimeSentence,
  headlineSentence,
  type Limits,
  listDowntimes,
  otherCause,
  otherFix,
  otherProblems,
  premiseLists,
  tableOf,
} from './overview-parts.ts';
import { promiseBlocks } from './report-markdown.ts';
import { markdownTable } from './service-overview-text.ts';
import type { SourceLocator } from './sources.ts';

const verdictSigns: Readonly<Record<Headline['verdict'], string>> = {
  breaks: '❌',
  'at-risk': '⚠️',
  'not-checked': '❔',
  accepted: '⚠️',
  holds: '✅',
};

const cellSigns: Readonly<Record<OverviewCell['status'], string>> = {
  fine: '',
  degraded: '',
  pauses: '',
  'not-checked': '❔ ',
  stops: '❌ ',
  unsafe: '❌ ',
};

export function signedCell(cell: OverviewCell): string {
  return `${cell.isAccepted ? '' : cellSigns[cell.status]}${cellText(cell)}`;
}

export function loadMarkdown({ load = [] }: Pick<SystemOverview, 'load'>): string[] {
  return load.map(loadTable).map(([header, ...rows]) => markdownTable(header, rows));
}

export function topologyMarkdown(topology: SystemOverview['topology'] | null): string[] {
  if (!topology) return [];
  const { title, rows } = wordTopology(topology);
  return [`**${markdownText(title)}**`, rows.map((row) => `- ${markdownText(row.join(': '))}`).join('\n')].filter(Boolean);
}

/** The parts of an overview as blocks of Markdown. */
export function systemMarkdown(overview: SystemOverview, places: SourceLocator, limits: Limits): string[] {
  const { system, headline } = overview;
  const list = (items: readonly string[]): string[] => (items.length === 0 ? [] : [items.map((item) => `- ${item}`).join('\n')]);
  const { fix, help } = headline;
  const { path, line } = places.of(fix?.edits[0]?.span ?? overview.span);
  const advice = fix === null ? markdownText(help ?? '') : `**Fix:** ${markdownText(fix.title)} (${markdownCode(`${path}:${line}`)}).`;
  const explanation = [...causeSentence(headline).map(markdownText), advice].join(' ').trim();
  const problems = otherProblems(overview, limits);
  const { header, rows, notes } = tableOf(overview, limits);
  const cells = rows.map(({ label, row }) => [label, ...row.cells.map(signedCell)]);
  return [
    `## ${markdownText(system)}`,
    `${verdictSigns[headline.verdict]} **${markdownText(headlineSentence(overview, headline, false))}**`,
    ...(explanation === '' ? [] : [explanation]),
    ...list([
      ...problems.shown.map(
        (each) =>
          `${verdictSigns[each.verdict]} ${markdownText([headlineSentence(overview, each, false), ...otherCause(overview, each), ...otherFix(overview, each)].join(' '))}`,
      ),
      ...problems.notes.map(markdownText),
    ]),
    ...(overview.promises ? promiseBlocks(overview.promises) : []),
    ...(header.length === 0 ? [] : [markdownTable(['If this fails', ...header], cells), ...notes.map(markdownText)]),
    ...topologyMarkdown(overview.topology),
    ...loadMarkdown(overview),
    ...coalitionLists(overview).flatMap(({ title, items }) => [`**${markdownText(title)}**`, ...list(items.map(markdownText))]),
    ...listDowntimes(overview, limits).flatMap((yearly, at) => [
      markdownText([downtimeSentence(yearly), ...yearly.omissions.map((omission) => `This leaves out ${omission}.`)].join(' ')),
      ...list(at > 0 && Number.isFinite(limits.causes) ? [] : causeRows(yearly, limits).map((row) => markdownText(row.join(': ')))),
    ]),
    ...premiseLists(overview, limits).flatMap(({ label, items }) => [`**${label}**`, ...list(items.map(markdownText))]),
  ];
}
