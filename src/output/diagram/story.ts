import { formatInstant } from '../../base/units.ts';
import type { Tone } from '../../findings/tone.ts';
import type { ReadingKind } from './diagram.ts';

/* What happens on a diagram over time, as data that survives JSON. A prediction and a run tell it in the same form. Times are in ns. */

export interface Story {
  /** When it begins. It is negative in a prediction, whose faults begin at 0. */
  readonly start: number;
  /** In the order of time. */
  readonly steps: readonly Step[];
  /** The goals that are met or missed, the worst first. */
  readonly endings: readonly Ending[];
  /** For each box, its statuses in the order of time. The first one holds from the start. */
  readonly tracks: Readonly<Record<string, readonly Change[]>>;
  /** For each box, what it shows besides its status. Those of one kind are in the order of time. */
  readonly readings?: Readonly<Record<string, readonly Reading[]>>;
  readonly faults: readonly Fault[];
  readonly end: number;
}

export interface Status {
  readonly tone: Tone;
  /** With names in backticks. */
  readonly text: string;
  /** Whether it is out of service, if the tone doesn't tell: a risk hides a pause, and a missed goal outlasts its outage. */
  readonly isOut?: boolean | undefined;
}

export function isOut(status: Status): boolean {
  return status.isOut ?? (status.tone === 'stops' || status.tone === 'pause');
}

export interface Change extends Status {
  readonly time: number;
}

export interface Ending extends Status {
  /** Set if it compares a time with a limit, and both are finite. */
  readonly figure?: { readonly kind: 'downtime' | 'lost_data'; readonly value: number; readonly limit: number } | undefined;
}

export interface Reading extends Change {
  readonly kind: ReadingKind;
  /** The shares of its bar that are filled plainly, and after that in the color of its tone. */
  readonly bar?: readonly [plain: number, toned: number];
  /** The leaders, or the members on one side. */
  readonly nodes?: readonly number[];
}

/** A sentence without its full stop. */
export type Step = Change;

export interface Fault {
  /** An `impaired` node is slow or loses messages. */
  readonly kind: 'down' | 'byzantine' | 'impaired';
  readonly from: number;
  /** Null if it lasts. */
  readonly to: number | null;
  readonly nodes: readonly number[];
  readonly domains: readonly number[];
  readonly components: readonly number[];
}

/** One moment of a story. */
export interface Frame {
  readonly statusOf: (box: string) => Status;
  readonly readingOf: (box: string, kind: ReadingKind) => Reading | undefined;
  readonly nodes: ReadonlyMap<number, Fault['kind']>;
  readonly domains: ReadonlySet<number>;
  readonly components: ReadonlySet<number>;
}

export const up: Status = { tone: 'ok', text: 'up' };

const mildestFirst: readonly Fault['kind'][] = ['impaired', 'down', 'byzantine'];

export function frameAt({ tracks, readings, faults }: Pick<Story, 'tracks' | 'readings' | 'faults'>, time: number): Frame {
  const active = faults
    .filter(({ from, to }) => from <= time && (to === null || time < to))
    .sort((a, b) => mildestFirst.indexOf(a.kind) - mildestFirst.indexOf(b.kind));
  return {
    statusOf: (box) => tracks[box]?.findLast((change) => change.time <= time) ?? up,
    readingOf: (box, kind) => readings?.[box]?.findLast((reading) => reading.kind === kind && reading.time <= time),
    nodes: new Map(active.flatMap(({ kind, nodes }) => nodes.map((node) => [node, kind] as const))),
    domains: new Set(active.flatMap(({ domains }) => domains)),
    components: new Set(active.flatMap(({ components }) => components)),
  };
}

/** The times at which something changes, with the start and the end. */
export function momentsOf({ start, steps, tracks, readings = {}, faults, end }: Story): number[] {
  const changes = [...steps, ...Object.values(tracks).flat(), ...Object.values(readings).flat()].map(({ time }) => time);
  const times = [start, end, ...changes, ...faults.flatMap(({ from, to }) => [from, to ?? end])];
  return [...new Set(times)].filter((time) => time >= start && time <= end).sort((a, b) => a - b);
}

/** The first violation of safety, or else the first backlog that callers give up on, or else the first step. */
export function openingTimeOf({ steps, readings = {}, end }: Story): number {
  const first = steps[0]?.time ?? end;
  const jams = Object.values(readings)
    .flat()
    .filter(({ kind, tone, time }) => kind === 'backlog' && tone === 'stops' && time >= first)
    .sort((a, b) => a.time - b.time);
  return (steps.find(({ tone }) => tone === 'unsafe') ?? jams[0])?.time ?? first;
}

export function clockText(time: number): string {
  return time < 0 ? 'before' : formatInstant(time);
}
