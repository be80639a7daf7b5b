// What the picture of a spread tells, read from the explanation and the run. Times are in ms of the run.

import { nodeLabel } from '../../../../base/node-label.ts';
import type { Arrivals } from '../../../../findings/explanation/arrivals.ts';
import { findFact } from '../../../../findings/explanation/explanation.ts';
import { type Hop, type HopPart, hopParts, sumHops } from '../../../../findings/explanation/hops.ts';
import type { Limit } from '../../../../findings/explanation/run-facts.ts';
import type { TopologyView } from '../../../../output/editor-api/view-model.ts';
import type { Footage } from '../figure/footage.ts';
import type { Wave } from '../wave.ts';
import { findDrawnWave, rankSpread } from './rank.ts';

export interface Member {
  readonly node: number;
  readonly name: string;
  /** Infinity if it never hears. */
  readonly timeMs: number;
  /** At the end of the run, or while the others heard. */
  readonly fault: 'is down' | 'is Byzantine' | 'was down' | undefined;
}

export interface Band {
  readonly name: string;
  /** Set if it is a zone. */
  readonly zone?: number | undefined;
  /** In the order of arrival. */
  readonly members: readonly Member[];
  readonly uplink?: number | undefined;
}

export interface Way {
  /** From the origin to the last node. */
  readonly stops: readonly Pick<Member, 'name' | 'timeMs'>[];
  readonly stretches: readonly { readonly part: HopPart; readonly fromMs: number; readonly toMs: number }[];
  /** In ns, the longest first. */
  readonly sums: ReturnType<typeof sumHops>;
}

/** Ascending times, each of which adds one of `audience` nodes. */
export type Curve = Pick<Wave, 'timesMs' | 'audience'>;

export interface Plot extends Curve, Pick<Arrivals, 'limit' | 'isMet' | 'estimate' | 'values'> {
  /** In the order of arrival. The first is the origin. */
  readonly members: readonly Member[];
  /** The largest first. */
  readonly bands: readonly Band[];
  readonly startMs: number;
  /** The time that the axis calls 0. Like the headline, it counts the time of one item from the origin, and all else as the run does. */
  readonly zeroMs: number;
  /** The share whose time is measured. */
  readonly share: number | null;
  /** When that is complete. Infinity if it never is, or if there is none. */
  readonly reachedMs: number;
  /** The time that the limit names. */
  readonly goalMs: number | null;
  /** Nodes that hear after this time miss the goal. */
  readonly lateMs: number;
  /** The name of the last node, if a fact has it. */
  readonly last: string | undefined;
  readonly way: Way | null;
  /** The run before the last edit, moved to the same start. */
  readonly previous: Curve | null;
  /** The numbers of the facts. */
  readonly facts: Readonly<Record<'last' | 'way' | 'never' | 'margin' | 'reached' | 'uplink', readonly number[]>>;
}

const maxBands = 8;

export function readPlot(film: Footage): Plot | null {
  const wave = findDrawnWave(film);
  if (!wave) return null;
  const { account, topology, previous } = film;
  const { timesMs, audience, arrivals } = wave;
  const { share = null, limit, isMet, estimate, values = 1, uplinks = [] } = arrivals ?? {};
  const members = listMembers(film, wave);
  const startMs = (members[0] as Member).timeMs;
  const { outcome } = account.explanation ?? {};
  const isTimed = share !== null || (outcome?.kind === 'reaches' && outcome.from !== undefined);
  const zeroMs = isTimed && !estimate ? startMs : 0;
  const goalMs = share !== null && limit ? zeroMs + limit.value / 1e6 : null;
  const measuredMs = share === null ? undefined : timesMs[Math.max(1, Math.ceil(share * audience - 1e-9)) - 1];
  const { last } = findFact(account.explanation?.facts ?? [], 'last-reached') ?? {};
  return {
    ...{ members, timesMs, audience, startMs, zeroMs, share, goalMs, limit, isMet, estimate, values },
    bands: listBands(members, topology, new Map(uplinks)),
    reachedMs: estimate ? estimate.time / 1e6 : (measuredMs ?? Infinity),
    lateMs: goalMs !== null && isUpperLimit(limit) ? goalMs : Infinity,
    last: last && nodeLabel(last.name),
    way: last?.hops.length ? followHops(last.hops, startMs) : null,
    previous: previous?.wave ? moveCurve(previous.wave, startMs) : null,
    facts: {
      last: account.numbersOf('last-reached'),
      way: account.numbersOf('held-up', 'way-time', 'uplink-time'),
      // The facts of a broken property or a split say why some never hear.
      never: last || estimate || rankSpread(film) !== 'leads' ? [] : account.facts.map(({ number }) => number),
      margin: account.numbersOf('spread-margin'),
      reached: account.numbersOf('spread-time'),
      uplink: account.numbersOf('spread-uplink'),
    },
  };
}

export function isUpperLimit(limit: Limit | undefined): boolean {
  return limit?.operator === '<=' || limit?.operator === '<';
}

function listMembers({ topology, run }: Footage, { members, heardMs, timesMs, missed, arrivals }: Wave): Member[] {
  const listHit = (kinds: readonly string[], from: number, to: number): number[] =>
    run.bands.flatMap(({ kind, nodes, fromMs, toMs }) => (kinds.includes(kind) && fromMs <= to && toMs >= from ? nodes : []));
  const down = new Set(arrivals?.down ?? listHit(['crash', 'outage'], run.durationMs, Infinity));
  const byzantine = new Set(arrivals?.byzantine ?? listHit(['byzantine'], run.durationMs, Infinity));
  const hit = new Set(arrivals ? arrivals.away : listHit(['crash', 'outage'], timesMs[0] as number, timesMs.at(-1) as number));
  const away = new Set(missed.filter((node) => hit.has(node)));
  const faults = [
    ['is down', down],
    ['is Byzantine', byzantine],
    ['was down', away],
  ] as const;
  // Nodes that hear in the same instant keep the order of their steps.
  const places = new Map(arrivals?.nodes.map((node, place) => [node, place]));
  const placeOf = ({ node }: Member): number => places.get(node) ?? node;
  const toMember = (node: number): Member => ({
    node,
    name: nodeLabel(topology.nodes[node]?.name ?? ''),
    timeMs: heardMs[node] ?? Infinity,
    fault: faults.find(([, nodes]) => nodes.has(node))?.[0],
  });
  return members.map(toMember).sort((a, b) => a.timeMs - b.timeMs || placeOf(a) - placeOf(b));
}

/** The groups if there are several, and otherwise the zones. */
function listBands(members: readonly Member[], { nodes, zones }: TopologyView, uplinks: ReadonlyMap<string, number>): Band[] {
  const groups = Map.groupBy(members, ({ node }) => nodes[node]?.group ?? '');
  const byZone = Map.groupBy(members, ({ node }) => nodes[node]?.zone ?? -1);
  const all: Band[] =
    groups.size > 1 || byZone.size === 1
      ? Array.from(groups, ([name, own]) => ({ name, members: own, uplink: uplinks.get(name) }))
      : Array.from(byZone, ([zone, own]) => ({ name: zones[zone]?.name ?? 'no zone', zone: zone < 0 ? undefined : zone, members: own }));
  all.sort((a, b) => b.members.length - a.members.length);
  if (all.length <= maxBands) return all;
  const rest = new Set(all.slice(maxBands - 1).flatMap((band) => band.members));
  return [...all.slice(0, maxBands - 1), { name: 'others', members: members.filter((member) => rest.has(member)) }];
}

function followHops(hops: readonly Hop[], startMs: number): Way {
  const stops = [{ name: nodeLabel(hops[0]?.from ?? ''), timeMs: startMs }];
  const stretches: Way['stretches'][number][] = [];
  let timeMs = startMs;
  for (const hop of hops) {
    for (const part of hopParts) {
      const lengthMs = (hop[part] ?? 0) / 1e6;
      if (lengthMs > 0) stretches.push({ part, fromMs: timeMs, toMs: timeMs + lengthMs });
      timeMs += lengthMs;
    }
    stops.push({ name: nodeLabel(hop.to), timeMs });
  }
  return { stops, stretches, sums: sumHops(hops) };
}

function moveCurve({ timesMs, audience, heardMs }: Wave, startMs: number): Curve {
  const firstMs = heardMs.reduce((first, timeMs) => Math.min(first, timeMs));
  return { timesMs: timesMs.map((timeMs) => timeMs - firstMs + startMs), audience };
}
