// Follows the harms of a story back along the arrows, to the boxes in which they begin. It judges nothing itself.

import { type Tone, tones } from '../../findings/tone.ts';
import type { Arrow, Box, Diagram } from './diagram.ts';
import { type Frame, frameAt, isOut, type Status, type Story } from './story.ts';

export interface Cause {
  readonly box: Box;
  readonly status: Status;
  /** The other boxes that it hurts, the nearest first. */
  readonly victims: readonly string[];
  /** The services among them that it stops. */
  readonly stopped: readonly string[];
}

export interface TimedCause extends Cause {
  /** When it does the most harm. */
  readonly time: number;
}

/** Of a story with more setbacks, a sample is searched. */
const maxTimes = 60;

/** Each cause of the story at its worst, the worst for the subject first. The cold start of a run is none. */
export function listCauses(diagram: Diagram, story: Story, subject: string): TimedCause[] {
  const first = story.steps[0]?.time ?? story.end;
  const isSetback = ({ tone }: Status, at: number, track: readonly Status[]): boolean =>
    tones.indexOf(tone) < tones.indexOf(track[at - 1]?.tone ?? 'ok');
  const tracks = [...Object.values(story.tracks), ...Object.values(story.readings ?? {})];
  const setbacks = tracks.flatMap((track) => track.filter(isSetback).map(({ time }) => Math.max(first, time)));
  const times = [...new Set([...setbacks, story.end])].sort((a, b) => a - b);
  const stride = Math.ceil(times.length / maxTimes);
  const worst = new Map<Box, TimedCause>();
  for (const time of times.filter((_, at) => at % stride === 0)) {
    const frame = markOverloads(diagram, frameAt(story, time));
    for (const cause of findCauses(diagram, frame, findHarmfulArrows(diagram, frame))) {
      const known = worst.get(cause.box);
      if (!known || compareHarm(cause, known) < 0) worst.set(cause.box, { ...cause, time });
    }
  }
  const keyed = [...worst.values()].map((cause) => ({ cause, keys: rate(cause, diagram, story, subject) }));
  keyed.sort((a, b) => b.keys.map((key, at) => key - (a.keys[at] as number)).find(Boolean) ?? 0);
  return keyed.map(({ cause }) => cause);
}

/** The figures by which causes are ordered, the most important first. More is worse. */
function rate({ box, status, stopped, victims }: Cause, { boxes }: Diagram, story: Story, subject: string): number[] {
  const track = story.tracks[box.id] ?? [];
  const hasCopy = boxes.some(({ replaces }) => replaces === box.id);
  const returns = track[track.findLastIndex(isOut) + 1]?.time ?? (hasCopy ? story.end : Number.MAX_VALUE);
  const isBroken = status.tone === 'stops' || status.tone === 'unsafe';
  const breaksSubject = stopped.includes(subject) || (box.id === subject && !box.isService && isBroken);
  const isNoticed = victims.length > 0 || box.isService;
  const hurtsSubject = box.id === subject || victims.includes(subject);
  return [breaksSubject, isNoticed, -rankOfTone(status.tone), hurtsSubject, stopped.length > 0, returns, victims.length].map(Number);
}

/** Nodes that run, but can't carry the load of a service that is down, aren't shown as up. */
export function markOverloads({ arrows }: Diagram, frame: Frame): Frame {
  const { statusOf, readingOf } = frame;
  const short = arrows.filter(({ from, to }) => readingOf(to, 'load')?.tone === 'stops' && statusOf(from).tone === 'stops');
  const overloaded = new Set(short.map(({ to }) => to).filter((id) => statusOf(id).tone === 'ok' || statusOf(id).tone === 'degraded'));
  return { ...frame, statusOf: (id) => (overloaded.has(id) ? { tone: 'stops', text: 'overloaded' } : statusOf(id)) };
}

/** The arrows between two boxes that are both hurt, unless the target has an alternative, or a store is down anyway. */
export function findHarmfulArrows({ boxes, arrows }: Diagram, frame: Frame): Arrow[] {
  const { statusOf } = frame;
  const byId = new Map(boxes.map((box) => [box.id, box]));
  const isUp = (id: string): boolean => statusOf(id).tone !== 'stops';
  const isMadeUpFor = ({ to, among }: Arrow): boolean =>
    among !== undefined && !isUp(to) && among.boxes.filter(isUp).length >= among.needed;
  return arrows.filter((arrow) => {
    const { tone } = statusOf(arrow.from);
    if (arrow.kind === 'copy' || tone === 'ok' || statusOf(arrow.to).tone === 'ok') return false;
    if (statusOf(arrow.to).tone === 'degraded' && !(tone === 'degraded' && byId.get(arrow.to)?.isService)) return false;
    const source = byId.get(arrow.from) as Box;
    if (!source.isService && lacksNodes(source, frame)) return false;
    return arrow.kind === 'prefers' ? tone !== 'stops' : !isMadeUpFor(arrow);
  });
}

/** A box is a cause if it lacks nodes of its own, or if nothing that it relies on is as badly hurt. */
export function findCauses({ boxes }: Diagram, frame: Frame, harmful: readonly Arrow[]): Cause[] {
  const rankOf = (id: string): number => rankOfTone(frame.statusOf(id).tone);
  const explaining = harmful.filter(({ from, to }) => rankOf(to) <= rankOf(from));
  const explained = new Set(explaining.map(({ from }) => from));
  const hurt = boxes.filter(({ id }) => frame.statusOf(id).tone !== 'ok');
  const roots = hurt.filter((box) => !explained.has(box.id) || lacksNodes(box, frame));
  const findExplained = searchBack(explaining);
  const covered = findExplained(roots);
  // What is left waits in a cycle, or for one. Members of a cycle have the most victims.
  const rest = hurt.filter(({ id }) => !covered.has(id)).map((box) => ({ box, reached: findExplained([box]) }));
  for (const { box, reached } of rest.sort((a, b) => b.reached.size - a.reached.size)) {
    if (!covered.has(box.id)) roots.push(box);
    for (const id of reached) covered.add(id);
  }
  const findStopped = searchBack(explaining.filter(({ from }) => frame.statusOf(from).tone === 'stops'));
  const findHurt = searchBack(harmful);
  const causes = roots.map((box): Cause => {
    const stopped = findStopped([box]);
    return {
      box,
      status: frame.statusOf(box.id),
      victims: [...findHurt([box])].slice(1),
      stopped: boxes.filter((other) => other.isService && other !== box && stopped.has(other.id)).map(({ id }) => id),
    };
  });
  const isTakingOver = ({ box, status }: Cause): boolean => box.replaces !== undefined && status.tone === 'pause';
  return causes.filter((cause) => cause.status.tone !== 'degraded' && cause.status.tone !== 'unknown' && !isTakingOver(cause));
}

export function countWorking({ nodes }: Box, frame: Frame): number {
  return nodes.filter((node) => frame.nodes.get(node) !== 'down').length;
}

function lacksNodes(box: Box, frame: Frame): boolean {
  const isOverloaded = frame.readingOf(box.id, 'load')?.tone === 'stops';
  const isShort = box.nodes.length > 0 && countWorking(box, frame) < (box.needed ?? 1);
  return frame.statusOf(box.id).tone === 'stops' && (isShort || isOverloaded);
}

/** A search for some boxes and all that lead to them, the nearest first. */
function searchBack(arrows: readonly Arrow[]): (starts: readonly Box[]) => Set<string> {
  const incoming = Map.groupBy(arrows, ({ to }) => to);
  return (starts) => {
    const reached = new Set(starts.map(({ id }) => id));
    for (const id of reached) for (const { from } of incoming.get(id) ?? []) reached.add(from);
    return reached;
  };
}

function compareHarm(a: Cause, b: Cause): number {
  return (
    rankOfTone(a.status.tone) - rankOfTone(b.status.tone) || b.stopped.length - a.stopped.length || b.victims.length - a.victims.length
  );
}

/** The worst is 0. Something that is only degraded makes nothing else pause. */
function rankOfTone(tone: Tone): number {
  return tone === 'degraded' ? tones.length : tones.indexOf(tone);
}
