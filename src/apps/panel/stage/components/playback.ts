// The services and deployments of a run or a prediction, indexed so that any moment can be drawn at once.

import { once } from '../../../../base/once.ts';
import {
  type Cause,
  findCauses,
  findHarmfulArrows,
  listCauses,
  markOverloads,
  type TimedCause,
} from '../../../../output/diagram/causes.ts';
import { type Arrow, type Box, boxIdOf, type Diagram } from '../../../../output/diagram/diagram.ts';
import { type Frame, frameAt, isOut, momentsOf, openingTimeOf, type Reading, type Story } from '../../../../output/diagram/story.ts';
import type { PlaybackView } from '../../../../output/editor-api/view-model.ts';
import { countUpTo } from '../sorted.ts';

/** It stays the same object until a status, a reading or a fault changes. */
export interface Situation extends Frame {
  readonly harmfulArrows: ReadonlySet<Arrow>;
  readonly causes: readonly Cause[];
}

export class Playback {
  readonly diagram: Diagram;
  readonly story: Story;
  /** The component that the headline is about. */
  readonly subject: number;
  readonly hasServices: boolean;
  /** Those of the whole story, with those that the words blame first, and then the worst. */
  readonly listCauses: () => readonly TimedCause[] = once(() =>
    listCauses(this.diagram, this.story, boxIdOf(this.subject)).sort((a, b) => this.weighBlame(b.box) - this.weighBlame(a.box)),
  );
  private readonly moments: readonly number[];
  private last: (Situation & { readonly moment: number }) | undefined;

  /** @param zeroMs the time of the stage at which the story's clock shows 0. */
  constructor(
    { diagram, story, subject }: PlaybackView,
    readonly zeroMs: number,
    private readonly weighBlame: (box: Box) => number,
  ) {
    // A run and a prediction list the same boxes in different orders.
    const rankOf = ({ component }: Box): number => (component < 0 ? Number.MAX_VALUE : component);
    const boxes = diagram.boxes.toSorted((a, b) => rankOf(a) - rankOf(b));
    const order = new Map(boxes.map(({ id }, at) => [id, at]));
    const arrows = diagram.arrows.toSorted((a, b) => (order.get(a.from) as number) - (order.get(b.from) as number));
    this.diagram = { ...diagram, boxes, arrows };
    this.story = story;
    this.subject = subject;
    this.hasServices = boxes.some(({ isService }) => isService);
    this.moments = momentsOf(story);
  }

  toMs(time: number): number {
    return time / 1e6 + this.zeroMs;
  }

  situationAt(timeMs: number): Situation {
    const moment = this.momentAt(timeMs);
    if (this.last?.moment === moment) return this.last;
    const frame = markOverloads(this.diagram, frameAt(this.story, moment));
    const arrows = findHarmfulArrows(this.diagram, frame);
    this.last = { ...frame, moment, harmfulArrows: new Set(arrows), causes: findCauses(this.diagram, frame, arrows) };
    return this.last;
  }

  /** Whether a box is out for only a small part of the story, and back at its end. */
  isBrieflyOut({ id }: Box): boolean {
    const { tracks, end } = this.story;
    const track = tracks[id] ?? [];
    const time = track.reduce((sum, change, at) => sum + (isOut(change) ? (track[at + 1]?.time ?? Infinity) - change.time : 0), 0);
    return time > 0 && time < end / 20;
  }

  /** When the first cause, and all others that the words blame, do the most harm, or null if nothing happens. */
  findOpeningTime(durationMs: number): number | null {
    if (this.story.steps.length === 0) return null;
    const told = this.listCauses().filter(({ box }, at) => at === 0 || this.weighBlame(box) > 0);
    const worst = Math.max(...told.map(({ time }) => time), openingTimeOf(this.story));
    return this.findTimeSoonAfter(this.findLastSetback(worst, worst + durationMs * 1e4), durationMs);
  }

  /** A run notices some outages only when a call gets no answer, a moment after their fault. The first recovery ends the search. */
  private findLastSetback(from: number, to: number): number {
    const changes = Object.values(this.story.tracks).flatMap((track) => track.filter(({ time }) => from < time && time < to));
    const recovery = Math.min(to, ...changes.filter((change) => !isOut(change)).map(({ time }) => time));
    return Math.max(from, ...changes.map(({ time }) => time).filter((time) => time < recovery));
  }

  /** The first time at which two members of a deployment take themselves for its leader, for more than a handover. */
  findRivalLeaders(): Reading | undefined {
    const { readings = {}, steps, end } = this.story;
    const first = steps[0]?.time ?? end;
    // Shards have a leader each.
    const hasOneLeader = (own: readonly Reading[]): boolean => own.every(({ time, nodes = [] }) => time > first || nodes.length < 2);
    const isRivalry = ({ time, nodes = [] }: Reading, at: number, all: readonly Reading[]): boolean =>
      nodes.length === 2 && (all[at + 1]?.time ?? end) - time > end / 50;
    const leaders = Object.values(readings).map((own) => own.filter(({ kind }) => kind === 'leader'));
    return leaders.filter(hasOneLeader).flatMap((own) => own.filter(isRivalry))[0];
  }

  /** A round time at which the same statuses still hold, so that messages have had time to get lost. */
  findTimeSoonAfter(time: number, durationMs: number): number {
    const fromMs = this.toMs(time);
    const changes = Object.values(this.story.tracks).flatMap((track) => track.find((change) => change.time > time) ?? []);
    const nextMs = Math.min(durationMs, ...changes.map((change) => this.toMs(change.time)));
    const roomMs = Math.min(durationMs / 10, (nextMs - fromMs) / 2);
    if (roomMs <= 0) return fromMs;
    const unit = 10 ** Math.min(4, Math.floor(Math.log10(roomMs)));
    return this.zeroMs + unit * Math.floor((time / 1e6 + roomMs) / unit);
  }

  private momentAt(timeMs: number): number {
    return this.moments[countUpTo(this.moments, Math.round((timeMs - this.zeroMs) * 1e6)) - 1] ?? this.story.start;
  }
}
