// Chooses and positions the labels for the arrows of a violation's diagram.

import type { CauseView, RunView } from '../../../output/editor-api/view-model.ts';
import { at } from '../space-time/messages-in-view.ts';

/** A group of arrows that share a label. */
export interface ArrowGroup {
  /** Rows of the message table. The label is preferably placed on the first. */
  readonly rows: readonly number[];
  /** `PrePrepare, Commit` */
  readonly text: string;
  /** The side's value if the messages carry it, and otherwise ''. */
  readonly value: string;
  readonly side: number;
}

/** Groups each side's messages: first those that one node sends to another in one step, then equal groups with the same receiver. */
export function arrowGroupsOf(run: RunView, { sides }: CauseView): readonly ArrowGroup[] {
  const { messages, messageTypes, texts } = run;
  return sides.flatMap(({ messages: rows, value }, side) => {
    const letters = [
      ...Map.groupBy(rows, (row) => `${at(messages.from, row)} ${at(messages.to, row)} ${at(messages.sentMs, row)}`).values(),
    ];
    const named = letters.map((letter) => ({
      rows: letter,
      text: [...new Set(letter.map((row) => messageTypes[at(messages.type, row)] ?? ''))].join(', '),
      value: value !== '' && letter.some((row) => texts[at(messages.text, row)]?.includes(value)) ? value : '',
    }));
    const byReceiver = [...Map.groupBy(named, ({ rows: [row = 0], text }) => `${text} ${at(messages.to, row)}`).values()];
    return byReceiver.map((same) => ({
      rows: same.flatMap((each) => each.rows),
      text: same[0]?.text ?? '',
      value: same.find((each) => each.value !== '')?.value ?? '',
      side,
    }));
  });
}

export interface Box {
  /** The center of the box. All values are in pixels. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/**
 * Greedily gives each label, in order, its first candidate position that is inside the plot and free. Null if there is none. A label
 * covers the boxes that it `avoids` only if it has no other free position.
 */
export function placed(
  labels: readonly {
    readonly width: number;
    readonly height: number;
    readonly places: readonly (readonly [number, number])[];
    readonly avoids?: readonly Box[];
  }[],
  width: number,
  height: number,
): readonly (Box | null)[] {
  const taken: Box[] = [];
  return labels.map((label) => {
    const boxes = label.places.map(([x, y]): Box => ({ x, y, width: label.width, height: label.height }));
    const open = boxes.filter((box) => isInside(box, width, height) && !taken.some((other) => overlap(box, other)));
    const free = open.find((box) => !label.avoids?.some((other) => overlap(box, other))) ?? open[0];
    if (free) taken.push(free);
    return free ?? null;
  });
}

function isInside({ x, y, width: w, height: h }: Box, width: number, height: number): boolean {
  return x - w / 2 >= 0 && x + w / 2 <= width && y - h / 2 >= 0 && y + h / 2 <= height;
}

function overlap(a: Box, b: Box): boolean {
  return 2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height;
}
