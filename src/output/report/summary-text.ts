import stringWidth from 'fast-string-width';
import { printableLine } from '../../base/printable.ts';
import { formatTime } from '../../base/units.ts';
import type { ScenarioResult } from '../../execution/simulator/result.ts';
import { barText, historyLayout } from '../../execution/simulator/summary/history-layout.ts';
import type { HistoryPicture, RunSummary } from '../../execution/simulator/summary/summary.ts';
import { writeTimeline } from '../../findings/words/run-summary.ts';
import { listZoneCells } from '../../findings/words/zone-calls.ts';
import type { Style } from './style.ts';

/** A wider picture would wrap in most terminals. */
const maxWidth = 118;

/** The sentence of a summary and its details, indented. */
export function summaryLines({ explanation, sentence, detail, besides = '', scope }: RunSummary, style: Style): string[] {
  const { moments, notes } = explanation ? writeTimeline(explanation) : { moments: [], notes: [detail] };
  const times = moments.map(({ at }) => (at === null ? '' : formatTime(at)));
  const width = Math.max(0, ...times.map(({ length }) => length));
  const rows = moments.map(({ text }, row) => `  ${style.dim((times[row] ?? '').padStart(width))}  ${printableLine(text)}`);
  const lines = [
    style.bold(printableLine(sentence)),
    ...rows,
    ...[...notes, besides].map(printableLine),
    scope && style.dim(printableLine(scope)),
  ];
  return lines.filter(Boolean).map((line) => `  ${line}`);
}

/** A table of the zones whose callers fare differently. */
export function zoneLines({ summary, shown }: ScenarioResult, style: Style): string[] {
  if (!summary?.zones) return [];
  const rows = summary.zones.map((zone) => listZoneCells(zone).map(printableLine));
  const widths = [0, 1].map((column) => Math.max(0, ...rows.map((cells) => stringWidth(cells[column] ?? ''))));
  const pad = (cell: string, column: number): string => cell + ' '.repeat(Math.max(0, (widths[column] ?? 0) - stringWidth(cell)));
  const heading = style.dim(`  by the caller's zone, in seed ${summary.seed ?? shown?.seed}:`);
  return [heading, ...rows.map((cells) => `    ${cells.map(pad).join('  ')}`)];
}

/** Conflicting calls as bars of text, in the order of events. There are no lines if the bars would be too wide. */
export function historyLines(history: HistoryPicture, style: Style): string[] {
  const { calls, culprit, correction } = history;
  const texts = calls.map((call) => printableLine(barText(call)));
  const { at, width, rows, rowOf } = historyLayout({ ...history, faults: [] }, (call) => stringWidth(texts[call] ?? '') + 4, 1);
  const clients = rows.map(printableLine);
  const left = Math.max(...clients.map((client) => stringWidth(client)));
  const note = correction && ` ${printableLine(correction)}`;
  if (calls.length < 2 || left + width + note.length + 5 > maxWidth) return [];
  return clients.map((client, row) => {
    let line = `    ${client}${' '.repeat(left - stringWidth(client))} `;
    let column = 0;
    for (const [call, { from, to }] of calls.entries()) {
      if (rowOf[call] !== row) continue;
      const end = to === null ? width : at(to);
      const text = texts[call] ?? '';
      const bar = `[ ${text}${' '.repeat(Math.max(0, end - at(from) - 4 - stringWidth(text)))} ${to === null ? '…' : ']'}`;
      line += ' '.repeat(at(from) - column) + (call === culprit ? style.red(bar) : bar);
      column = end;
    }
    return rowOf.lastIndexOf(row) === culprit ? line + style.red(note) : line;
  });
}
