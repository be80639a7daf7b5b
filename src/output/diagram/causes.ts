// Follows the harms of a story back along the arrows, to the boxes in which they begin. It judges nothing itself.

import { groupBy } from '../../base/group-by.ts';
import { type Tone, tones } from '../../base/tone.ts';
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

/** Of a story with more changes, a sample is searched. */
const maxTimes = 60;

/** Each cause of the story at its worst, the worst for the subject first. The cold start of a run is none. */
export function listCauses(diagram: Diagram, story: Story, subject: string): TimedCause[] {
  const first = story.steps[0]?.time ?? story.end;
  const changes = Object.values(story.tracks).flatMap((track) => track.map(({ time }) => Math.max(first, time)));
  const times = [...new Set(changes)].sort((a, b) => a - b);
  const stride = Math.ceil(times.length / maxTimes);
  const worst = new Map<Box, TimedCause>();
  for (const time of times.filter((_, at) => at % stride === 0)) {
    const frame = markOverloads(diagram, frameAt(story, time));
    for (const cause of findCauses(diagram, frame, findHarmfulArrows(diagram, frame))) {
      const known = worst.get(cause.box);
      if (!known || compareHarm(cause, known) < 0) worst.set(cause.box, { ...cause, time });
    }
  }
  const copied = new Set(diagram.boxes.map(({ replaces }) => replaces));
  const keysOf = ({ box, status, stopped, victims }: Cause): number[] => {
    const track = story.tracks[box.id] ?? [];
    const returns = track[track.findLastIndex(isOut) + 1]?.time ?? (copied.has(box.id) ? story.end : Number.MAX_VALUE);
    const isBlamed = stopped.includes(subject) || (box.id === subject && !box.isService && rankOfTone(status.tone) <= rankOfTone('unsafe'));
    const concerns = box.id === subject || victims.includes(subject);
    return [
      Number(isBlamed),
      Number(victims.length > 0 || box.isService),
      -rankOfTone(status.tone),
      Number(concerns),
      Number(stopped.length > 0),
      returns,
      victims.length,
    ];
  };
  const keyed = [...worst.values()].map((cause) => ({ cause, keys: keysOf(cause) }));
  keyed.sort((a, b) => b.keys.map((key, at) => key - (a.keys[at] as number)).find(Boolean) ?? 0);
  return keyed.map(({ cause }) => cause);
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
    if (statusOf(arrow.to).tone === 'degraded' && tone !== 'degraded') return false;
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
  const covered = reachBack(explaining, roots);
  // What is left waits in a cycle, or for one. Members of a cycle have the most victims.
  const rest = hurt.filter(({ id }) => !covered.has(id)).map((box) => ({ box, reached: reachBack(explaining, [box]) }));
  for (const { box, reached } of rest.sort((a, b) => b.reached.size - a.reached.size)) {
    if (!covered.has(box.id)) roots.push(box);
    for (const id of reached) covered.add(id);
  }
  const stopping = explaining.filter(({ from }) => frame.statusOf(from).tone === 'stops');
  const causes = roots.map((box): Cause => {
    const stopped = reachBack(stopping, [box]);
    return {
      box,
      status: frame.statusOf(box.id),
      victims: [...reachBack(harmful, [box])].slice(1),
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

function reachBack(arrows: readonly Arrow[], starts: readonly Box[]): Set<string> {
  const incoming = groupBy(arrows, ({ to }) => to);
  const reached = new Set(starts.map(({ id }) => id));
  for (const id of reached) for (const { from } of incoming.get(id) ?? []) reached.add(from);
  return reached;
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
