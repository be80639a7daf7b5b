// The lanes of the timeline: whatever the facts or the failed expectations of a run count.

import { uniqueBy } from '../../../../base/unique-by.ts';
import { formatCount, formatTime } from '../../../../base/units.ts';
import { addCounts } from '../../../../findings/served-rows.ts';
import { isOut } from '../../../../output/diagram/story.ts';
import type { CallCounts, Strip } from '../../../../output/editor-api/call-counts.ts';
import { addOpenSteps, addSteps, countSteps, type ServedRow, type Step } from '../../../../output/editor-api/call-counts.ts';
import type { CountedEvent } from '../../../../output/editor-api/scene.ts';
import type { Playback } from '../components/playback.ts';
import { type Branch, listBranches } from '../decisions/branches.ts';
import { nameNode } from '../figure/members.tsx';
import type { Film } from '../film.ts';
import { listKeyLanes } from '../keys/words.ts';
import { countStale } from '../pointers.ts';
import type { SpanLane } from '../served/head.tsx';
import { minCalls } from '../served/rank.ts';
import type { Reign } from '../shown.ts';
import type { Wave } from '../wave.ts';
import { findPool, type Pool, sum } from '../workers/pool.ts';

export type Lane = { readonly name: string } & (
  | ({ readonly kind: 'calls'; readonly failures: number } & CallCounts & Pick<ServedRow, 'steps' | 'openSteps' | 'lostSteps'>)
  | ({ readonly kind: 'latency' } & Pick<Strip, 'slowest' | 'latencyLimit' | 'fails'>)
  | ({ readonly kind: 'count' } & CountedEvent)
  | { readonly kind: 'leaders'; readonly rows: readonly (readonly Reign[])[] }
  | { readonly kind: 'workers'; readonly pool: Pool }
  | { readonly kind: 'wave'; readonly wave: Wave }
  | { readonly kind: 'outages'; readonly playback: Playback }
  | { readonly kind: 'branch'; readonly branch: Branch }
  | { readonly kind: 'stale'; readonly counts: readonly number[] }
  | ({ readonly kind: 'keys' } & Pick<SpanLane, 'spans'>)
  | { readonly kind: 'messages' }
);

export type LaneOf<Kind extends Lane['kind']> = Extract<Lane, { readonly kind: Kind }>;

export interface FinalCount {
  readonly name: string;
  readonly count: number;
  /** `66`, or `55 of 124 fail`. */
  readonly text: string;
}

const maxLanes = 3;
/** Leaders that take turns are no event. */
const maxReigns = 10;

/** Causes are above their effects. A lane of the previous run stays, so that the two can be compared. */
export function listLanes(film: Film): Lane[] {
  const { playback, wave, previous } = film;
  if (playback && film.isPredicted) return [{ kind: 'outages', name: playback.hasServices ? 'services down' : 'down', playback }];
  if (film.pictures[0] === 'Decisions')
    return listBranches(film).map((branch) => ({ kind: 'branch', name: nameNode(film, branch.nodes[0] as number), branch }));
  if (wave) return [{ kind: 'wave', name: 'have heard', wave }];
  const all = listCandidates(film);
  const kept = previous ? listLanes(previous).flatMap((lane) => findSame(all, lane) ?? []) : [];
  const harms = all.filter((lane) => showsHarm(film, lane));
  const subject = film.account.explanation?.subject.name;
  const findCalls = (wanted: string | undefined): Lane[] => all.filter(({ kind, name }) => name === wanted && kind === 'calls');
  const named = [subject, ...film.account.facts.flatMap(({ names }) => names)].flatMap(findCalls);
  const lossy = all.filter((lane) => lane.kind === 'calls' && lane.lostSteps);
  const wanted = [...lossy, ...named, ...harms, ...kept];
  const usual = wanted.length > 0 ? [] : chooseUsual(all);
  const chosen = [...new Set([...wanted, ...usual, ...all.filter(({ kind }) => kind === 'leaders' || kind === 'stale')])].slice(
    0,
    maxLanes,
  );
  return all.filter((lane) => chosen.includes(lane));
}

/** What the lanes of a film add up to. With `like`, they are the lanes that this other film shows. */
export function listFinalCounts(film: Film, like: Film = film): FinalCount[] {
  const all = [...listLanes(film), ...listCandidates(film)];
  const lanes = listLanes(like).flatMap((lane) => findSame(all, lane) ?? []);
  return lanes.flatMap((lane) => countLane(lane) ?? []);
}

export function findPrevious<Own extends Lane>({ previous }: Film, lane: Own): Own | undefined {
  return previous && findSame([...listLanes(previous), ...listCandidates(previous)], lane);
}

function findSame<Own extends Lane>(lanes: readonly Lane[], { kind, name }: Own): Own | undefined {
  return lanes.find((lane): lane is Own => lane.kind === kind && lane.name === name);
}

function countLane(lane: Lane): FinalCount | null {
  const { name } = lane;
  const outOf = (count: number, total: number, end = ''): FinalCount => ({
    name,
    count,
    text: `${formatCount(count)} of ${formatCount(total)}${end}`,
  });
  switch (lane.kind) {
    case 'count':
      return { name, count: lane.total, text: formatCount(lane.total) };
    case 'calls':
      return outOf(lane.failures, sum(lane.failed) + sum(lane.answered), ' fail');
    case 'workers':
      return outOf(Math.round(Math.max(...lane.pool.taken)), lane.pool.total, ' taken');
    case 'wave':
      return outOf(lane.wave.timesMs.length, lane.wave.audience);
    case 'latency': {
      const count = Math.max(...lane.slowest.map((time) => time ?? 0));
      return { name, count, text: `up to ${formatTime(count)}` };
    }
    default:
      return null;
  }
}

/** None if the summary describes another seed. */
export function listStrips({ run: { summary } }: Film): readonly Strip[] {
  return summary?.picture?.kind === 'timeline' && summary.seed === undefined ? summary.picture.strips : [];
}

function listCandidates(film: Film): Lane[] {
  const pool = findPool(film);
  const latencies = listStrips(film).filter(({ shows }) => shows === 'latency');
  return [
    ...listLeaders(film),
    ...listStale(film),
    ...listKeyLanes(film).map((lane): Lane => ({ ...lane, kind: 'keys' })),
    ...(pool ? [{ kind: 'workers', name: 'workers', pool } as const] : []),
    ...(film.run.scene.events ?? []).map((event): Lane => ({ kind: 'count', ...event })),
    ...listDecided(film),
    ...latencies.map((strip): Lane => ({ ...strip, kind: 'latency', name: `${strip.name} takes` })),
    ...listCalls(film),
    ...listOutages(film),
    ...(film.run.scene.flights.startMs.length > 0 ? [{ kind: 'messages', name: 'messages' } as const] : []),
  ];
}

function showsHarm(film: Film, lane: Lane): boolean {
  switch (lane.kind) {
    case 'calls':
      return lane.failures > 0 || listStrips(film).some(({ name, outages }) => name === lane.name && outages.length > 0);
    case 'latency':
    case 'count':
      return lane.fails;
    case 'workers':
    case 'keys':
      return true;
    case 'outages':
      return listCalls(film).every(({ failures }) => failures === 0) && !listDecided(film)[0]?.fails;
    default:
      return false;
  }
}

function chooseUsual(all: readonly Lane[]): Lane[] {
  const calls = all.filter(({ kind }) => kind === 'calls');
  return calls.length > 0 ? calls.slice(0, 2) : all.filter(({ kind }) => kind === 'count' || kind === 'messages').slice(0, 1);
}

/** The summary has the calls that the verdicts count. Without it, as for another seed, the trace and the strips have to do. */
export function listCalls(film: Film): LaneOf<'calls'>[] {
  const { summary, scene } = film.run;
  const rows = summary?.seed === undefined ? (summary?.served?.rows ?? []) : [];
  const summed = [...Map.groupBy(rows, ({ name }) => name)].map(([name, own]) => ({
    name,
    steps: addSteps(own.map(({ steps }) => steps)),
    ...addOpenSteps(own),
    ...(own.some(({ lostSteps }) => lostSteps) && { lostSteps: addCounts(own.map(({ lostSteps }) => lostSteps)) }),
  }));
  const others = [...scene.requests, ...listStrips(film).filter(({ shows }) => shows === 'calls')].map(({ name, answered, failed }) => ({
    name,
    steps: answered.map((count, at): Step => [count, 0, failed[at] ?? 0]),
  }));
  return uniqueBy([...summed, ...others], ({ name }) => name).flatMap((calls): LaneOf<'calls'> | [] => {
    const { name, steps } = calls;
    const { failed: failures, total } = countSteps(steps);
    if (name === '' || (failures === 0 && total < minCalls && !('lostSteps' in calls))) return [];
    return {
      kind: 'calls',
      ...calls,
      answered: steps.map(([good, late]) => good + late),
      failed: steps.map((step) => step[2]),
      failures,
    };
  });
}

export function listStale({ run, pointers }: Film): LaneOf<'stale'>[] {
  const counts = pointers ? countStale(run, pointers) : [];
  return pointers && counts.some(Boolean) ? [{ kind: 'stale', name: pointers.name, counts }] : [];
}

function listOutages({ playback }: Film): Lane[] {
  const isDown = playback?.diagram.boxes.some(({ id, isService }) => isService && playback.story.tracks[id]?.some(isOut));
  return playback && isDown ? [{ kind: 'outages', name: 'services down', playback }] : [];
}

/** When the first member reaches each position, in the only deployment that decides. */
function listDecided({ shown, account, run }: Film): LaneOf<'count'>[] {
  const { lines, index, value, time, fullAt } = shown.table;
  if (fullAt !== undefined || lines.filter(({ kind }) => kind === 'decided').length !== 1) return [];
  const timesMs: number[] = [];
  for (const row of shown.listRows('decided'))
    if (index[row] === timesMs.length && value[row] !== -1) timesMs.push((time[row] as number) / 1e6);
  const fails = account.explanation?.outcome.kind === 'down-for' && run.scene.members.length === 1;
  return timesMs.length > 1 ? [{ kind: 'count', name: 'Decided', timesMs, weight: 1, total: timesMs.length, limit: null, fails }] : [];
}

/** A rival gets a second row. With more leaders at once, each has a shard. */
export function listLeaders({ shown, run }: Film, minReigns: number = 2): LaneOf<'leaders'>[] {
  const [line, ...others] = shown.table.lines.filter(({ kind }) => kind === 'leader');
  if (!line || others.length > 0) return [];
  const reigns = shown.listReigns(run);
  if (reigns.length < minReigns || reigns.length > maxReigns) return [];
  const rows: Reign[][] = [];
  for (const reign of reigns) {
    const free = rows.find((row) => (row.at(-1) as Reign).toMs <= reign.fromMs + run.durationMs / 500);
    if (free) free.push(reign);
    else rows.push([reign]);
  }
  return rows.length <= 2 ? [{ kind: 'leaders', name: nameLeaders(run, line.deployment), rows }] : [];
}

/** Among several boxes, it says whose they are, unless another deployment has the same members. */
function nameLeaders({ playback, scene }: Film['run'], deployment: number): string {
  const boxes = playback?.diagram.boxes ?? [];
  const members = new Set(scene.members[deployment]);
  const [own, ...others] = boxes.filter(({ isService, component, nodes }) => !isService && component >= 0 && members.has(nodes[0] ?? -1));
  return own && others.length === 0 && boxes.length > 1 ? `leader of ${own.name}` : 'leader';
}
