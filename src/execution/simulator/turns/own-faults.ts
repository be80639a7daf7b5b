/* The turns that a goal excuses: those of a member during its own fault, and while it catches up. */

import type { FaultAction } from '../../../language/model/scenario.ts';
import type { System } from '../../../language/model/system.ts';
import { faultPeriods } from '../summary/fault-periods.ts';
import type { Period } from '../summary/summary.ts';
import type { Turn } from './turn-log.ts';

/** A member that hasn't caught up after this many times the length of its fault, and after `leastPatience`, is taken never to. */
const patienceFactor = 3;
const leastPatience = 60e9;

/** A turn is reported after it has happened, so this many reports after a fault may be about the time before it. */
const reportsInFlight = 3;

/** How long a member may take to catch up after a fault of this length, in ns. */
export function findCatchUpPatience(length: number): number {
  return Math.max(leastPatience, patienceFactor * length);
}

/** By node, in order of time and without overlaps. One that outlasts the run ends at Infinity. */
export function listOwnFaults(system: System, applied: readonly FaultAction[]): Map<number, Period[]> {
  const ofNodes = faultPeriods(system, applied, Infinity).flatMap(({ from, to, nodes }) => nodes.map((node) => ({ node, from, to })));
  const all = [...ofNodes, ...listClockFaults(applied), ...listMinorities(system, applied)].sort((a, b) => a.from - b.from);
  return new Map([...Map.groupBy(all, ({ node }) => node)].map(([node, periods]) => [node, joinOverlaps(periods)]));
}

type NodePeriod = Period & { readonly node: number };

/** A clock is wrong until its jumps add up to nothing. One that is never set right is no excuse, as its member never catches up. */
function listClockFaults(applied: readonly FaultAction[]): NodePeriod[] {
  const drifts = applied.flatMap(({ at, action }) =>
    action.kind === 'drift' ? action.nodes.map((node) => ({ node, from: at, to: at + (action.for ?? Infinity) })) : [],
  );
  const jumps = applied.flatMap(({ at, action }) =>
    action.kind === 'skew' ? action.nodes.map((node) => ({ node, at, offset: action.offset })) : [],
  );
  const skews = [...Map.groupBy(jumps, ({ node }) => node)].flatMap(([node, own]) => {
    let error = 0;
    return own.flatMap(({ at, offset }, position) => {
      error += offset;
      return error === 0 ? [] : { node, from: at, to: own[position + 1]?.at ?? Infinity };
    });
  });
  return [...drifts, ...skews].filter(({ to }) => to !== Infinity);
}

/** A partition into several sides is a fault of all nodes outside the largest one. */
function listMinorities(system: System, applied: readonly FaultAction[]): NodePeriod[] {
  const heals = applied.filter(({ action }) => action.kind === 'heal');
  return applied.flatMap((line) => {
    if (line.action.kind !== 'partition' || line.action.sides.length < 2) return [];
    const { from, to } = faultPeriods(system, [line, ...heals.filter(({ at }) => at > line.at)], Infinity)[0]!;
    const smaller = line.action.sides.toSorted((a, b) => b.length - a.length).slice(1);
    return smaller.flat().map((node) => ({ node, from, to }));
  });
}

function joinOverlaps(periods: readonly Period[]): Period[] {
  const joined: Period[] = [];
  for (const { from, to } of periods) {
    const last = joined.at(-1);
    if (last && from <= last.to) joined[joined.length - 1] = { from: last.from, to: Math.max(last.to, to) };
    else joined.push({ from, to });
  }
  return joined;
}

export interface Excuse {
  /** Its turns in these periods don't count. */
  readonly periods: readonly Period[];
  /** Set if it has done no turn since a fault ended. With `isOverdue`, its turns since then count. */
  readonly behind?: { readonly since: number; readonly isOverdue: boolean };
}

/** A member has caught up once it does a turn again. */
export function excuseMember(node: number, faults: readonly Period[], turns: readonly Turn[], end: number): Excuse {
  const periods: Period[] = [];
  for (const [position, { from, to }] of faults.entries()) {
    const later = turns.filter(({ at }) => at > to).slice(reportsInFlight);
    const back = later.find(({ due, done }) => due.includes(node) && done.has(node));
    const next = faults[position + 1];
    if (back || next || to >= end) {
      periods.push({ from, to: back?.at ?? next?.from ?? Infinity });
      continue;
    }
    const away = faults.filter((fault) => fault.from >= (periods.findLast((each, at) => isCaughtUp(each, faults[at + 1]))?.to ?? 0));
    const patience = findCatchUpPatience(away.reduce((sum, fault) => sum + fault.to - fault.from, 0));
    const isOverdue = end - to >= patience && later.some(({ due }) => due.includes(node));
    return { periods: [...periods, { from, to: isOverdue ? to : Infinity }], behind: { since: to, isOverdue } };
  }
  return { periods };
}

function isCaughtUp(excused: Period, next: Period | undefined): boolean {
  return next !== undefined && excused.to < next.from;
}
