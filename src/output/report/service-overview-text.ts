import stringWidth from 'fast-string-width';
import type { CutSetList, ServiceOverview } from '../../analysis/views/datasheet/service-overview.ts';
import { printable } from '../../base/printable.ts';
import { counted, listed } from '../../base/units.ts';
import { capitalised } from '../../findings/words/grammar.ts';
import type { AnalysisTextOptions } from './analysis-text.ts';
import { markdownCell, markdownText } from './markdown.ts';
import { causeRows, roughly } from './overview-parts.ts';
import { wrapped } from './wrap.ts';

/** A sentence, and the table that follows it. Text and Markdown show the same parts. */
interface Part {
  readonly title: string;
  readonly rows: readonly (readonly string[])[];
  /** Sentences below the table. */
  readonly notes: readonly string[];
}

/** How much of each list fits on one screen. */
const shortLimits = { cutSets: 8, causes: 5, fixes: 3, others: 10 };
type Limits = typeof shortLimits;
const noLimits = Object.fromEntries(Object.keys(shortLimits).map((name) => [name, Infinity])) as Limits;

function partsOf(overview: ServiceOverview, limits: Limits): Part[] {
  const { name, cutSets, downtime, startOrder, restartCycle } = overview;
  const more = (all: readonly unknown[], most: number, noun: string): string[] =>
    all.length > most ? [`\`--verbose\` shows ${counted(all.length - most, `more ${noun}`)}.`] : [];
  const cutSetRows = ({ groups }: CutSetList): string[][] => groups.slice(0, limits.cutSets).map(({ text }) => [text]);
  const cutSetNotes = ({ groups, omissions }: CutSetList): string[] => [
    ...more(groups, limits.cutSets, 'kind'),
    ...omissions.map((omission) => `There may be more: ${omission}.`),
  ];
  const larger = { ...cutSets, groups: cutSets.groups.filter(({ size }) => size !== 1) };
  const parts: Part[] = [{ title: cutSetTitle(name, cutSets), rows: cutSetRows(larger), notes: cutSetNotes(larger) }];
  if (restartCycle !== null) {
    const after = restartCycle.groups.length === 0 ? '' : ' It never comes back by itself after the failure of:';
    const title = `${name} can't start from nothing: ${restartCycle.text}.${after}`;
    parts.push({ title, rows: cutSetRows(restartCycle), notes: more(restartCycle.groups, limits.cutSets, 'kind') });
  }
  if (downtime !== null) {
    const { fixes, isComplete, omissions } = downtime;
    const notes = omissions.map((omission) => `This leaves out ${omission}.`);
    parts.push({ title: `${name} is ${downtime.text}.`, rows: causeRows(downtime, limits), notes });
    if (fixes.length > 0 || !isComplete) {
      parts.push({
        title: 'These changes remove the most downtime a year:',
        rows: fixes.slice(0, limits.fixes).map(({ time, title }) => [roughly(time), title]),
        notes: isComplete ? [] : ['Not every change was tried; raise `--effort`.'],
      });
    }
  }
  if (startOrder !== null && startOrder.length > 1) {
    const stages = startOrder.map((stage) => listed(stage, limits.others));
    const shown =
      stages.length > limits.others ? [...stages.slice(0, limits.others), `${stages.length - limits.others} more stages`] : stages;
    parts.push({ title: `Start order: ${shown.join(', then ')}.`, rows: [], notes: [] });
  }
  return parts;
}

function cutSetTitle(name: string, { size, groups, omissions }: CutSetList): string {
  if (size === 0) return `The cut sets of ${name} weren't computed.`;
  if (groups.some((group) => group.size === 0)) return `${name} is down with:`;
  const singles = groups.reduce((sum, group) => sum + (group.size === 1 ? group.count : 0), 0);
  const found =
    omissions.length > 0 && singles === 0
      ? 'no known single point of failure'
      : counted(singles, 'single point of failure', 'single points of failure');
  const texts = groups.flatMap((group) => (group.size === 1 ? [group.text] : []));
  const first = `${name} has ${found.replace(/^0 single points/, 'no single point')}${singles === 0 ? '' : `: ${texts.join('; ')}`}.`;
  if (size === 1) return first;
  if (texts.length === groups.length)
    return `${first} It has no ${singles === 0 ? '' : 'other '}minimal cut set of up to ${size} failures.`;
  return `${first}\nIt ${singles === 0 ? '' : 'also '}stops if these fail together (minimal cut sets of up to ${size} failures):`;
}

/** The details of the services of one system. */
export function overviewText(shown: readonly ServiceOverview[], { style, verbose, width }: AnalysisTextOptions): string {
  const limits = verbose ? noLimits : shortLimits;
  const lines = (text: string, indent: number): string[] =>
    wrapped(printable(text), width - indent).map((line) => `${' '.repeat(indent)}${line}`);
  const headOf = ({ headline, holds }: ServiceOverview): string[] =>
    lines(`${headline}.`, 0).map((line) => (holds === false ? style.red : holds === true ? style.green : style.yellow)(line));
  const blocks = shown.flatMap((overview) => [
    [...headOf(overview).map((line) => style.bold(line)), ...(overview.fix === null ? [] : lines(`Fix: ${overview.fix}.`, 0))],
    ...partsOf(overview, limits).map(({ title, rows, notes }) => [
      ...title.split('\n').flatMap((sentence) => lines(sentence, 0)),
      ...tableLines(rows, 2, width),
      ...notes.flatMap((note) => lines(note, 2)).map((line) => style.dim(line)),
    ]),
  ]);
  return blocks.map((block) => `${block.join('\n')}\n\n`).join('');
}

/** Aligns the columns, and wraps the last one. */
export function tableLines(rows: readonly (readonly string[])[], indent: number, width: number): string[] {
  const cells = rows.map((row) => row.map(printable));
  const widths = (cells[0] ?? []).map((_, column) => Math.max(...cells.map((row) => stringWidth(row[column] ?? ''))));
  return cells.flatMap((row) => {
    const start = row
      .slice(0, -1)
      .reduce((line, cell, at) => `${line}${cell}${' '.repeat((widths[at] ?? 0) - stringWidth(cell) + 2)}`, ' '.repeat(indent));
    const room = Math.max(24, width - stringWidth(start));
    return wrapped(row.at(-1) ?? '', room).map((line, at) => `${at === 0 ? start : ' '.repeat(stringWidth(start))}${line}`);
  });
}

/** The blocks of one service in Markdown. */
export function overviewMarkdown(overview: ServiceOverview): string[] {
  const { system, name, headline, fix } = overview;
  const blocks = partsOf(overview, noLimits).flatMap(({ title, rows, notes }) => [
    ...title.split('\n').map((sentence) => markdownText(sentence)),
    ...(rows.length === 0
      ? []
      : [rows[0]?.length === 1 ? rows.map(([text = '']) => `- ${markdownText(text)}`).join('\n') : markdownTable(undefined, rows)]),
    ...notes.map((note) => markdownText(capitalised(note))),
  ]);
  return [
    `## ${markdownText(`${system}: ${name}`)}`,
    `**${markdownText(headline)}.**${fix === null ? '' : ` ${markdownText(fix)}.`}`,
    ...blocks,
  ];
}

export function markdownTable(header: readonly string[] = ['', ''], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => `${'&nbsp;'.repeat(cell.length - cell.trimStart().length)}${markdownCell(cell.trimStart())}`).join(' | ')} |`;
  return [line(header), `|${header.map(() => '---|').join('')}`, ...rows.map(line)].join('\n');
}
