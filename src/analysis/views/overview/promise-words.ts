/* The words of the first screen of a system with a table of promises. The terminal, Markdown and the panel only lay them out. */

import { alignColumns } from '../../../base/columns.ts';
import { familyOf, foldNames } from '../../../base/copy-names.ts';
import { counted, enumerated, formatPause, formatSpacedTime, integerRanges, listed } from '../../../base/units.ts';
import { fateOf } from '../../../findings/gap-fates.ts';
import { identifyGap } from '../../../findings/gap-names.ts';
import { isOpenPromise, markSigns } from '../../../findings/mark.ts';
import {
  doubtedByRun,
  type PromiseCell,
  type Promised,
  type PromiseRow,
  type PromiseTable,
  type RowFigures,
} from '../../../findings/promise-table.ts';
import type { Statement } from '../../../findings/statement.ts';
import { sumUpCoalitions } from './coalition-words.ts';
import type { FirstScreen, OpenReason, ReasonedPromises } from './system-overview.ts';

/** A row as it is shown. It can stand for several subjects. */
export interface ShownRow {
  readonly subjects: readonly string[];
  readonly kind: Promised['kind'];
  /** "key0 to key3", or empty if the row above has the same subjects. */
  readonly name: string;
  /** "are safe" */
  readonly phrase: string;
  /** One for each fault model, or a single one for all together. */
  readonly cells: readonly (ShownCell | null)[];
  /** "pauses 44 s", or empty. */
  readonly figures: string;
}

export interface ShownCell {
  readonly mark: PromiseCell['mark'];
  /** "✓", "?2" */
  readonly sign: string;
  /** The indices of its reasons. */
  readonly reasons: readonly number[];
}

/** What is needed to word a table, with or without the places of its reasons. */
type Reasoned = Pick<FirstScreen, 'table'> & { readonly reasons: readonly Pick<OpenReason, 'ids'>[] };

/** Numbers the open promises of a system in the order of its table. */
export function addReasons(screen: FirstScreen, statements: readonly Statement[]): ReasonedPromises {
  const { system, rows } = screen.table;
  const own = statements.filter(({ subject }) => subject === system);
  const open = own.filter((each) => isOpenPromise(each) && !each.isTwin);
  const failure = own.find(({ failedModels }) => failedModels !== undefined);
  const hasErrors = failure !== undefined;
  const unplayed = hasErrors ? open.filter(({ gap }) => fateOf(gap!) === 'runs' && !gap!.obstacle) : [];
  const reasons = [...open.filter((each) => !unplayed.includes(each)).map(toReason), ...mergeUnplayed(unplayed.map(toReason))];
  if (failure) reasons.push({ ids: [doubtedByRun], text: 'whether the failing run stops this too', help: null, span: failure.span });
  const order = rows.flatMap(({ cells }) => cells.flatMap((cell) => (cell?.mark === 'open' ? cell.reasons : [])));
  const placeOf = ({ ids }: OpenReason): number => order.findIndex((id) => ids.includes(id));
  // Beside errors, a reason may have no cell, since it can be about a broken promise.
  const shown = reasons.filter((reason) => !hasErrors || placeOf(reason) >= 0);
  return { ...screen, reasons: shown.toSorted((a, b) => placeOf(a) - placeOf(b)) };
}

function toReason({ gap, text, help, span, forTwins }: Statement): OpenReason {
  return {
    ids: [{ gap }, ...(forTwins?.others ?? [])].map((each) => identifyGap(each.gap!)),
    text: forTwins?.text ?? text,
    help: help ?? null,
    span,
  };
}

/** A file with errors gets no generated runs. */
function mergeUnplayed(reasons: readonly OpenReason[]): OpenReason[] {
  const [first] = reasons;
  const text = 'what only a simulation can decide. Fix the errors first, and dsys simulates it';
  return first ? [{ ...first, ids: reasons.flatMap(({ ids }) => ids), text, help: null }] : [];
}

/** "Not checked: …." */
export function describeReason({ text }: Pick<OpenReason, 'text'>): string {
  return `Not checked: ${text}.`;
}

/** The headline of a system in which nothing breaks, without its mark and full stop. */
export function sumUpPromises({ table, reasons }: Reasoned): string {
  const lead = `\`${table.system}\``;
  if (reasons.length > 0) return `${lead}: nothing breaks, but ${counted(reasons.length, 'promise is', 'promises are')} open`;
  const marks = new Set(table.rows.flatMap(({ cells }) => cells.map((cell) => cell?.mark)));
  if (marks.has('at-risk')) return `${lead} keeps its promises, apart from known risks`;
  return `${lead} keeps its promises${marks.has('withdrawn') ? ', apart from those that the file gives up' : ''}`;
}

/** Who can halt or fork the system, as sentences. */
export function listWeakPoints({ coalitions, singlePoints }: Pick<FirstScreen, 'coalitions' | 'singlePoints'>): string[] {
  const alone = singlePoints.map(({ node, stopped }) => `\`${node}\` alone stops ${listed(stopped, 3)}, and no fault model lets it fail`);
  return [...sumUpCoalitions(coalitions), ...alone].map((sentence) => `${sentence}.`);
}

/** With more rows than this, subjects that keep all their promises share rows whatever their names. */
const maxRows = 30;

export function listShownRows({ table, reasons }: Reasoned): ShownRow[] {
  const bySubject = [...Map.groupBy(table.rows, ({ subject }) => subject).values()];
  const keyOf = (rows: readonly PromiseRow[]): string => {
    const isSound = rows.every(({ cells }) => cells.every((cell) => cell === null || cell.mark === 'holds'));
    const family = isSound && table.rows.length > maxRows ? '' : familyOf(table.copies, rows[0]!.subject).replace(/\d+/g, '0');
    const looks = rows.map((row) => [row.kind, row.detail, describeFigures(row), row.cells.map((cell) => cell && signOf(cell))]);
    return JSON.stringify([family, looks]);
  };
  return [...Map.groupBy(bySubject, keyOf).values()].flatMap((same) => mergeRows(same, reasons, table));
}

/** @param same the rows of subjects that differ only in their names and reasons. */
function mergeRows(same: readonly (readonly PromiseRow[])[], reasons: Reasoned['reasons'], { copies }: PromiseTable): ShownRow[] {
  const subjects = same.map((rows) => rows[0]!.subject);
  const names = foldNames(copies, subjects);
  return same[0]!.map((row, at) => ({
    subjects,
    kind: row.kind,
    name: at === 0 ? nameSubjects(names) : '',
    phrase: phrase(row, names.length > 1),
    cells: row.cells.map((cell, column) => {
      const ids = same.map((rows) => rows[at]!.cells[column]).flatMap((each) => (each?.mark === 'open' ? each.reasons : []));
      const own = reasons.flatMap((reason, index) => (reason.ids.some((id) => ids.includes(id)) ? index : []));
      const numbers = integerRanges(
        own.map((index) => index + 1),
        '-',
      );
      return cell && { mark: cell.mark, sign: `${signOf(cell)}${numbers.join(',')}`, reasons: own };
    }),
    figures: describeFigures(row),
  }));
}

/** It stays the same after an edit. */
export function identifyRow({ subjects, phrase }: ShownRow): string {
  return `${subjects[0]} ${phrase}`;
}

const meanings: Readonly<Record<ShownCell['mark'], string>> = {
  holds: 'holds',
  breaks: 'is broken',
  open: 'is open',
  'at-risk': 'has a known risk',
  withdrawn: 'is accepted, or left to other goals',
};

/** "Under `Region`, “Rpc runs” holds" */
export function describeCell({ subjects, phrase }: ShownRow, { mark }: ShownCell, model: string | undefined): string {
  return `${model === undefined ? '' : `Under \`${model}\`, `}“${nameSubjects(subjects)} ${phrase}” ${meanings[mark]}`;
}

function nameSubjects(subjects: readonly string[]): string {
  const first = subjects[0]!;
  const nameAt = (step: number): string =>
    first.replace(/\d+(?=\D*$)/, (digits) => `${Number(digits) + step}`.padStart(digits.length, '0'));
  const isSeries = subjects.length > 2 && subjects.every((name, at) => name === nameAt(at));
  return isSeries ? `${first} to ${subjects.at(-1)}` : enumerated(subjects, 3);
}

function phrase({ kind, detail = '' }: Promised, isPlural: boolean): string {
  const phrases: Record<Promised['kind'], string> = {
    safe: isPlural ? 'are safe' : 'is safe',
    runs: isPlural ? 'run' : 'runs',
    served: 'can call',
    properties: isPlural ? 'keep their properties' : 'keeps its properties',
    downtime: 'downtime',
    availability: 'availability',
    'cut-off': `${isPlural ? 'serve' : 'serves'} when cut off`,
    load: detail === 'failures' ? 'success' : detail,
    measured: detail.replace(/\s+/g, ' '),
    rest: 'otherwise',
  };
  return phrases[kind];
}

function signOf(cell: PromiseCell): string {
  if (cell.mark === 'holds') return `${markSigns.holds}${cell.isByRuns ? 'r' : ''}`;
  return { breaks: markSigns.breaks, open: markSigns['not-checked'], 'at-risk': '!', withdrawn: 'a' }[cell.mark];
}

function describeFigures({ pause, externals, yearlyDowntime }: RowFigures): string {
  const parts = [
    pause && describePause(pause),
    externals && `down with ${enumerated(externals, 2)}`,
    yearlyDowntime !== undefined && `down ${formatSpacedTime(yearlyDowntime)} a year`,
  ];
  return parts.filter(Boolean).join('; ');
}

function describePause({ least, isKnown }: NonNullable<RowFigures['pause']>): string {
  return least === 0 ? 'pause unknown' : `pauses ${formatPause(least)}${isKnown ? '' : ' or more'}`;
}

/**
 * The heading and the rows as plain cells. The last column has the figures, if any row does.
 * @param canIndent whether further rows of a subject can do without its name.
 */
export function listPromiseRows(promises: Reasoned, canIndent: boolean): string[][] {
  const { faultModels } = promises.table;
  const rows = listShownRows(promises);
  const body = rows.map(({ subjects, name, phrase, cells, figures }) => [
    `${name || (canIndent ? ' ' : nameSubjects(subjects))} ${phrase}`,
    ...faultModels.map((_, at) => cells[at]?.sign ?? ''),
    figures,
  ]);
  const all = [['', ...faultModels, ''], ...body];
  return rows.some(({ figures }) => figures) ? all : all.map((row) => row.slice(0, -1));
}

/** The table and its legend, for a terminal. */
export function drawPromiseTable(promises: Reasoned): string[] {
  const rows = alignColumns(listPromiseRows(promises, true)).map((cells) => cells.join('  ').trimEnd());
  return [...rows, ...describeLegend(promises.table)];
}

const legend = { '✓r': 'in generated runs', '!': 'a known risk', a: 'accepted, or left to other goals' } as const;

/** One line, or none if the table has only the three marks. */
export function describeLegend({ rows }: PromiseTable): string[] {
  const written = new Set(rows.flatMap(({ cells }) => cells.map((cell) => cell && signOf(cell))));
  const parts = Object.entries(legend).flatMap(([sign, meaning]) => (written.has(sign) ? `${sign}: ${meaning}.` : []));
  if (rows.some(({ kind, cells }) => kind === 'runs' && cells.includes(null))) parts.push('Blank: not promised.');
  return parts.length > 0 ? [parts.join(' ')] : [];
}
