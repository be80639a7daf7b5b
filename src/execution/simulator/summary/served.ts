/* How the callers of each zone were served over time. It is plain data of a bounded size, so a picture needs no trace. Times are in ns. */

import {
  addCounts,
  addSteps,
  countSteps,
  createSteps,
  findStep,
  type Served,
  type ServedRow,
  type Step,
} from '../../../findings/served-rows.ts';
import type { Statistic } from '../../../language/model/builtins/metrics.ts';
import { type Callers, callersText, isAmong } from '../../../language/model/callers.ts';
import type { System } from '../../../language/model/system.ts';
import type { CallRecord, CallSource } from '../clients/call-record.ts';
import { statistic } from '../verdicts/statistic.ts';

/** An operation or a service with its calls. */
export interface Called {
  readonly name: string;
  readonly record: CallRecord;
  /** The lines that count or time them, the most important first. */
  readonly lines: readonly CallLine[];
  /** The writes that were acknowledged, and are gone at the end. */
  readonly lostRows?: readonly number[] | undefined;
}

export interface CallLine {
  readonly callers: Callers | undefined;
  /** Set if it limits the latency. */
  readonly goal: { readonly statistic: Statistic; readonly limit: number } | undefined;
  readonly fails: boolean;
}

type Label = Pick<ServedRow, 'zone' | 'group' | 'others'>;

/** Some callers of one operation or service. */
interface Part {
  readonly called: Called;
  readonly label: Label;
  readonly sources: readonly CallSource[];
  readonly goal: CallLine['goal'];
  readonly steps: Step[];
  /** By the step in which they began. */
  readonly openSteps: number[];
  readonly lostSteps: number[];
  /** Whether an open call has waited longer than answers usually take. */
  isOverdue: boolean;
  /** The sum of the latencies. */
  waited: number;
}

/** A row takes about 1 KB. */
const maxRows: number = 16;
const maxCalled: number = 12;
const maxCallers: number = 24;
/** An open call is overdue after this many times the mean latency, or after the longest. */
const overdueFactor: number = 3;

/**
 * Counts the calls that the verdicts count. The rows keep the order of the file.
 * @param now in a run that goes on. Calls that end later are still open.
 */
export function countServed(system: System, all: readonly Called[], duration: number, now: number = Infinity): Served | undefined {
  const counted = all.map((called) => countParts(system, called, duration, now)).filter((parts) => parts.length > 0);
  if (counted.length === 0 || duration <= 0) return undefined;
  const ranked = counted.map((parts) => ({ parts, whole: join(parts, {}) })).sort((a, b) => compareHarm(a.whole, b.whole));
  const rest = ranked.length > maxCalled ? ranked.splice(maxCalled - 1) : [];
  const kept = counted.filter((parts) => ranked.some((each) => each.parts === parts));
  const apart = chooseApart(kept, maxRows - kept.length - Number(rest.length > 0));
  const rows = kept.flatMap((parts) => toRows(mergeOthers(parts, apart), now));
  const others = rest.map(({ whole }) => whole);
  if (others.length > 0) rows.push({ ...toRow(join(others, { others: others.length })), name: '' });
  return { duration, from: all[0]?.record.run.from ?? 0, rows };
}

function countParts(system: System, called: Called, duration: number, now: number): Part[] {
  const { record } = called;
  const parts = listParts(system, called);
  if (parts.length === 0) return [];
  const partOf = new Map(parts.flatMap((part) => part.sources.map((source) => [source, part] as const)));
  let [slowest, oldest] = [0, Infinity];
  for (let row = 0; row < record.length; row++) {
    if (!record.isMeasured(row) || record.startOf(row) > now) continue;
    const source = record.sourceOf(row);
    const part = partOf.get(source) as Part;
    const size = record.sizeOf(row);
    if (!record.hasEnded(row) || record.endOf(row) > now) {
      part.openSteps[findStep(record.startOf(row), duration)]! += size;
      oldest = Math.min(oldest, record.startOf(row));
      continue;
    }
    const step = part.steps[findStep(record.startOf(row), duration)] as Step;
    const wait = record.waitOf(row);
    if (record.isFailed(row)) {
      step[2] += size;
      continue;
    }
    step[wait > (part.goal?.limit ?? source.timeout ?? Infinity) ? 1 : 0] += size;
    part.waited += wait * size;
    slowest = Math.max(slowest, wait);
  }
  for (const row of called.lostRows ?? []) partOf.get(record.sourceOf(row))!.lostSteps[findStep(record.startOf(row), duration)]!++;
  const { steps, waited } = join(parts, {});
  const { good, late } = countSteps(steps);
  const usual = Math.min(slowest, (overdueFactor * waited) / Math.max(1, good + late));
  for (const part of parts) part.isOverdue = now === Infinity && duration - oldest > usual;
  return parts.filter((part) => countOpen(part) + countSteps(part.steps).total > 0);
}

function countOpen({ openSteps }: Part): number {
  return openSteps.reduce((sum, count) => sum + count, 0);
}

/** By zone, or else by workload. The callers that a line chooses stay apart from the others, so that its figures can be found. */
function listParts({ nodes, zones }: System, called: Called): Part[] {
  const { sources } = called.record;
  const findZone = ({ caller }: CallSource): number => nodes[caller]?.zone ?? -1;
  const findGoal = (source: CallSource): CallLine['goal'] =>
    called.lines.find(({ goal, callers }) => goal && isAmong(source, callers))?.goal;
  const findChoice = (source: CallSource): string =>
    callersText(called.lines.find(({ callers }) => callers && isAmong(source, callers))?.callers);
  const byZone = [...Map.groupBy(sources, findZone)].sort(([a], [b]) => a - b);
  const isByWorkload = byZone.length === 1 && sources.some(({ workload }) => workload !== sources[0]?.workload);
  const findGroup = (source: CallSource): string => findChoice(source) || (isByWorkload ? (source.workload ?? '') : '');
  return byZone.flatMap(([index, own]) => {
    const groups = [...Map.groupBy(own, findGroup)];
    const zone = zones[index]?.name;
    return groups.map(([group, members]): Part => {
      const label = { ...(zone !== undefined && { zone }), ...(groups.length > 1 && group !== '' && { group }) };
      const counts = { steps: createSteps(), openSteps: addCounts([]), lostSteps: addCounts([]), isOverdue: false, waited: 0 };
      return { called, label, sources: members, goal: findShared(members.map(findGoal)), ...counts };
    });
  });
}

function findShared<Item>(items: readonly Item[]): Item | undefined {
  return items.every((item) => item === items[0]) ? items[0] : undefined;
}

function isMissed({ called, sources }: Part): boolean {
  return called.lines.some(({ fails, callers }) => fails && sources.some((source) => isAmong(source, callers)));
}

/** The worst first: what a failed line is about, and then by failures, late answers and latency. */
function compareHarm(first: Part, second: Part): number {
  const rate = (part: Part): number[] => {
    const { late, failed, total } = countSteps(part.steps);
    return [Number(isMissed(part)), ...[failed, late, part.waited].map((amount) => amount / Math.max(1, total))];
  };
  const [a, b] = [rate(first), rate(second)];
  return b.map((value, at) => value - (a[at] as number)).find(Boolean) ?? 0;
}

/** The parts that get a row of their own, if there is room for this many besides one for each operation or service. */
function chooseApart(all: readonly (readonly Part[])[], room: number): Set<Part> {
  const candidates = all.flatMap((parts) => parts.toSorted(compareHarm).slice(0, -1));
  return new Set(candidates.sort(compareHarm).slice(0, room));
}

function mergeOthers(parts: readonly Part[], apart: ReadonlySet<Part>): readonly Part[] {
  const others = parts.filter((part) => !apart.has(part));
  if (others.length === 1) return parts;
  return [...parts.filter((part) => apart.has(part)), join(others, others.length < parts.length ? { others: others.length } : {})];
}

function join(parts: readonly Part[], label: Label): Part {
  return {
    called: (parts[0] as Part).called,
    label,
    sources: parts.flatMap(({ sources }) => sources),
    goal: findShared(parts.map(({ goal }) => goal)),
    steps: addSteps(parts.map(({ steps }) => steps)),
    openSteps: addCounts(parts.map(({ openSteps }) => openSteps)),
    lostSteps: addCounts(parts.map(({ lostSteps }) => lostSteps)),
    isOverdue: parts.some(({ isOverdue }) => isOverdue),
    waited: parts.reduce((sum, { waited }) => sum + waited, 0),
  };
}

/** @param parts all those of one operation or service. */
function toRows(parts: readonly Part[], now: number): ServedRow[] {
  const whole = (parts[0] as Part).called.record;
  const partOf = new Map(parts.flatMap((part) => part.sources.map((source) => [source, part] as const)));
  const records = parts.length > 1 ? whole.splitBy((source) => partOf.get(source)) : undefined;
  return parts.map((part) => {
    const record = records?.get(part) ?? whole;
    const { latencies, weights } =
      now === Infinity ? record.sortServed() : record.sortLatencies((row) => record.isServed(row) && record.endOf(row) <= now);
    const goal = part.goal && { ...part.goal, measured: statistic(latencies, part.goal.statistic, weights) };
    return { ...toRow(part), p99: statistic(latencies, 'p99', weights), ...(goal && { goal }), ...(isMissed(part) && { isMissed: true }) };
  });
}

function toRow(part: Part): ServedRow {
  const { called, label, sources, steps, openSteps, lostSteps, isOverdue } = part;
  const lost = lostSteps.some(Boolean) && { lostSteps };
  const open = { open: countOpen(part), ...(isOverdue && countOpen(part) > 0 && { openSteps }) };
  const callers = [...new Set(sources.map(({ caller }) => caller))].filter((caller) => caller >= 0).sort((a, b) => a - b);
  return {
    name: called.name,
    ...label,
    callers: callers.slice(0, maxCallers),
    callerCount: callers.length,
    steps,
    ...open,
    ...lost,
    p99: null,
  };
}
