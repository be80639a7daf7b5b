// The movements of a trace's messages. A busy part of a run keeps a sample, chosen by a hash of the messages' ids.

import type { HopTable, WaitTable } from '../../execution/simulator/trace/annex.ts';
import { EventKind, type EventKindValue, type Trace } from '../../execution/simulator/trace/trace.ts';
import { type FlightTable, lossType, type Scene, type Tally } from './scene.ts';

const parts = 500;
const ranks = 4_096;

type Flight = Record<keyof FlightTable, number>;

interface Journey {
  readonly sent: Omit<Flight, 'endMs'>;
  readonly hops: Flight[];
  /** Set if it had to wait at its receiver. */
  arrivedMs?: number;
  hasEnded: boolean;
}

export function collectFlights(trace: Trace, durationMs: number, maxMessages: number): Pick<Scene, 'flights' | 'keptShares'> {
  const partOf = (row: number): number => Math.min(parts - 1, Math.floor((timeOf(trace, row) / durationMs) * parts));
  const keptShares = shareOutSample(trace, partOf, maxMessages);
  const journeys = new Map<number, Journey>();
  const { kind, link, node, peer, name } = trace;
  for (let row = 0; row < trace.length; row++) {
    if (kind[row] !== EventKind.send || node[row] === peer[row]) continue;
    const rank = rankOf(link[row] as number);
    if (rank >= ranks * (keptShares[partOf(row)] as number)) continue;
    const sent = { type: name[row] as number, from: node[row] as number, to: peer[row] as number, startMs: timeOf(trace, row), rank };
    journeys.set(link[row] as number, { sent, hops: [], hasEnded: false });
  }
  if (trace.annex) addHops(journeys, trace.annex.hops);
  if (trace.annex?.waits) addArrivals(journeys, trace.annex.waits);
  return { flights: tabulate(endJourneys(trace, journeys, durationMs)), keptShares };
}

/** Quiet parts keep all their messages, and the busy ones share what is left equally. */
function shareOutSample(trace: Trace, partOf: (row: number) => number, maxMessages: number): number[] {
  const counts = new Array<number>(parts).fill(0);
  const { kind } = trace;
  for (let row = 0; row < trace.length; row++) {
    if (kind[row] === EventKind.send) counts[partOf(row)]!++;
  }
  let left = maxMessages;
  let most = 0;
  for (const [done, count] of counts.toSorted((a, b) => a - b).entries()) {
    most = Math.min(count, left / (parts - done));
    left -= most;
  }
  return counts.map((count) => (count <= most ? 1 : most / count));
}

/** Fibonacci hashing (Knuth, TAOCP 6.4). */
function rankOf(message: number): number {
  return Math.imul(message, 0x9e37_79b1) >>> 20;
}

function addHops(journeys: ReadonlyMap<number, Journey>, { message, from, to, start, end }: HopTable): void {
  for (const [row, id] of message.entries()) {
    const journey = journeys.get(id);
    journey?.hops.push({
      ...journey.sent,
      from: from[row] as number,
      to: to[row] as number,
      startMs: (start[row] as number) / 1e6,
      endMs: (end[row] as number) / 1e6,
    });
  }
}

function addArrivals(journeys: ReadonlyMap<number, Journey>, { message, time }: WaitTable): void {
  for (const [row, id] of message.entries()) {
    const journey = journeys.get(id);
    if (journey) journey.arrivedMs ??= (time[row] as number) / 1e6;
  }
}

function endJourneys(trace: Trace, journeys: ReadonlyMap<number, Journey>, durationMs: number): Flight[] {
  const flights: Flight[] = [];
  const { kind, link } = trace;
  for (let row = 0; row < trace.length; row++) {
    if (kind[row] !== EventKind.deliver && kind[row] !== EventKind.lose) continue;
    const journey = journeys.get(link[row] as number);
    if (!journey) continue;
    const endMs = timeOf(trace, row);
    journey.hasEnded = true;
    if (journey.hops.length === 0 && endMs > journey.sent.startMs) flights.push({ ...journey.sent, endMs: journey.arrivedMs ?? endMs });
    if (kind[row] === EventKind.lose) flights.push(placeLoss(journey, endMs));
  }
  for (const { sent, hops, hasEnded, arrivedMs = durationMs } of journeys.values()) {
    flights.push(...hops);
    if (!hasEnded && hops.length === 0 && !trace.truncated) flights.push({ ...sent, endMs: arrivedMs });
  }
  return flights;
}

/** A message is lost where it sets out, or at the end of the last link that it has crossed. */
function placeLoss({ sent, hops }: Journey, timeMs: number): Flight {
  const last = hops.findLast(({ endMs }) => endMs <= timeMs) ?? sent;
  const loss = { ...sent, type: lossType, startMs: timeMs, endMs: timeMs };
  return timeMs === sent.startMs ? loss : { ...loss, from: last.to, to: last.from };
}

function tabulate(flights: Flight[]): FlightTable {
  flights.sort((a, b) => a.startMs - b.startMs);
  const column = (key: keyof Flight): number[] => flights.map((flight) => flight[key]);
  return {
    type: column('type'),
    from: column('from'),
    to: column('to'),
    startMs: column('startMs'),
    endMs: column('endMs'),
    rank: column('rank'),
  };
}

function timeOf({ time }: Trace, row: number): number {
  return (time[row] as number) / 1e6;
}

export function tally({ kind: kinds, time, length }: Trace, kind: EventKindValue, maxTallied: number): Tally {
  let total = 0;
  for (let row = 0; row < length; row++) if (kinds[row] === kind) total++;
  const weight = Math.max(1, Math.ceil(total / maxTallied));
  const timesMs: number[] = [];
  let seen = 0;
  for (let row = 0; row < length; row++) {
    if (kinds[row] === kind && ++seen % weight === 0) timesMs.push((time[row] as number) / 1e6);
  }
  return { timesMs, weight };
}
