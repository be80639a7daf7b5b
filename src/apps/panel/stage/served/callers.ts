// Names and orders the callers of one run or several.

import { counted } from '../../../../base/units.ts';
import { addOpenSteps, addSteps, countSteps, type Served, type ServedRow } from '../../../../output/editor-api/call-counts.ts';

export interface ServedRun {
  /** The protocol, in a comparison. */
  readonly title?: string;
  /** Of its name, in CSS. */
  readonly color?: string;
  readonly served: Served;
}

export interface Caller {
  readonly key: string;
  readonly title: string;
  /** What it calls, if the title doesn't tell and the callers differ in that. */
  readonly note: string;
  /** One for each run, unless it has no such calls. */
  readonly rows: readonly (ServedRow | undefined)[];
}

export function identifyRow({ name, zone, group, others }: ServedRow): string {
  return JSON.stringify([name, zone, group, others !== undefined]);
}

/** In the order of the file. */
export function listCallers(runs: readonly ServedRun[]): Caller[] {
  const aligned = alignRows(runs.map(({ served }) => served.rows));
  const firsts = [...Map.groupBy(aligned.flat(), identifyRow)].map(([key, same]) => ({ key, row: same[0] as ServedRow }));
  const byName = Map.groupBy(firsts, ({ row }) => row.name);
  return firsts.map(({ key, row }): Caller => {
    const rows = aligned.map((own) => own.find((each) => identifyRow(each) === key));
    if (row.name === '') return { key, title: counted(row.others ?? 0, 'other'), note: '', rows };
    const siblings = byName.get(row.name)?.map((each) => each.row) ?? [];
    if (siblings.length === 1) return { key, title: row.name, note: '', rows };
    return { key, title: nameCallers(row, siblings), note: byName.size > 1 ? row.name : '', rows };
  });
}

function nameCallers({ zone, group, others }: ServedRow, siblings: readonly ServedRow[]): string {
  if (others !== undefined) return counted(others, 'other');
  const place = siblings.some((each) => each.zone !== zone) ? zone : undefined;
  return [place, group].filter(Boolean).join(', ') || 'others';
}

/** Each run has merged its own least harmed callers. Those that any run has merged are merged in all. */
function alignRows(all: readonly (readonly ServedRow[])[]): (readonly ServedRow[])[] {
  const hasMerged = (rows: readonly ServedRow[], { name }: ServedRow): boolean =>
    rows.some((each) => each.name === name && each.others !== undefined);
  const isApart = (row: ServedRow): boolean =>
    row.others === undefined && all.every((rows) => !hasMerged(rows, row) || rows.some((each) => identifyRow(each) === identifyRow(row)));
  return all.map((rows) => {
    const merged = Map.groupBy(
      rows.filter((row) => !isApart(row)),
      ({ name }) => name,
    );
    return [...rows.filter(isApart), ...[...merged.values()].map(mergeRows)];
  });
}

/** Percentiles can't be added. */
function mergeRows(rows: readonly ServedRow[]): ServedRow {
  const first = rows[0] as ServedRow;
  if (rows.length === 1 && first.others !== undefined) return first;
  const add = (read: (row: ServedRow) => number): number => rows.reduce((sum, row) => sum + read(row), 0);
  return {
    name: first.name,
    others: add(({ others }) => others ?? 1),
    callers: rows.flatMap(({ callers }) => callers),
    callerCount: add(({ callerCount }) => callerCount),
    steps: addSteps(rows.map(({ steps }) => steps)),
    open: add(({ open }) => open),
    ...addOpenSteps(rows),
    p99: null,
    ...(first.goal && { goal: { ...first.goal, measured: null } }),
  };
}

/** The statistic that the row's goal limits, or else its p99. */
export function readLatency({ goal, p99 }: ServedRow): { readonly statistic: string; readonly time: number | null } {
  return goal ? { statistic: goal.statistic, time: goal.measured } : { statistic: 'p99', time: p99 };
}

/** The callers of the subject come first, and those of one name stay together. A failed line's come before the others. */
export function sortByHarm(callers: readonly Caller[], subject: string | undefined): Caller[] {
  const rated = callers.map((caller) => {
    const rows = caller.rows.filter((row) => row !== undefined);
    const { late, failed, total } = countSteps(addSteps(rows.map(({ steps }) => steps)));
    const { name, others } = rows[0] as ServedRow;
    const slowest = Math.max(...rows.map((row) => readLatency(row).time ?? 0));
    const isMissed = rows.some((row) => row.isMissed);
    return {
      caller,
      name,
      isMissed,
      isMerged: others !== undefined,
      share: failed / Math.max(1, total),
      lateShare: late / Math.max(1, total),
      slowest,
    };
  });
  rated.sort(
    (a, b) =>
      Number(b.isMissed) - Number(a.isMissed) ||
      Number(a.isMerged) - Number(b.isMerged) ||
      b.share - a.share ||
      b.lateShare - a.lateShare ||
      b.slowest - a.slowest,
  );
  const byName = [...Map.groupBy(rated, ({ name }) => name)].sort(([a], [b]) => Number(b === subject) - Number(a === subject));
  return byName.flatMap(([, own]) => own.map(({ caller }) => caller));
}
