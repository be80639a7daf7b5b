// Gives each text of a picture a place that is within it, and free.

import type { Box, Point, Size } from '../geometry.ts';
import { fonts, type Ruler } from './layout.ts';

export interface Wording {
  readonly text: string;
  readonly font?: keyof typeof fonts;
  /** A class that sets its color. */
  readonly look?: string | undefined;
  /** A longer text loses its middle. */
  readonly room?: number;
  /** The facts whose numbers appear before it. */
  readonly facts?: readonly number[];
  /** What a click on it chooses. */
  readonly node?: number;
  readonly zone?: number | undefined;
}

/** `y` is the middle of the line, and `x` its start unless the anchor says otherwise. */
export interface Spot extends Point {
  readonly anchor?: 'middle' | 'end';
}

/** Its box includes the numbers. */
export interface Label extends Wording, Box {
  readonly shown: string;
  readonly textX: number;
}

const lineHeight = 16;
const numberSize = 20;
/** The share of a text that lies to the left of its spot. */
const anchors = { middle: 0.5, end: 1 } as const;

export class Sheet {
  readonly labels: Label[] = [];
  private readonly taken: Box[] = [];

  constructor(
    private readonly size: Size,
    private readonly ruler: Ruler,
  ) {}

  reserve(box: Box): void {
    this.taken.push(box);
  }

  /**
   * Takes the first spot that is free, after moving it sideways into the picture.
   * @param obstacles what this text must not cover either.
   */
  place(wording: Wording, spots: readonly Spot[], obstacles: readonly Box[] = []): Label | undefined {
    const { text, font = 'plain', room = this.size.width, facts = [] } = wording;
    const indent = facts.length * numberSize + (facts.length > 0 && text ? 3 : 0);
    const shown = this.shorten(text, room - indent, fonts[font]);
    const width = indent + this.ruler(shown, fonts[font]);
    const height = facts.length > 0 ? numberSize - 1 : lineHeight;
    const boxes = spots.map(({ x, y, anchor }): Box => {
      const wanted = x - (anchor ? width * anchors[anchor] : 0);
      return { x: Math.max(0, Math.min(this.size.width - width, wanted)), y: y - height / 2, width, height };
    });
    const box = boxes.find((each) => this.isFree(each) && !obstacles.some((other) => overlaps(each, other, 1)));
    if (!box || width === 0) return undefined;
    const label = { ...wording, ...box, shown, textX: box.x + indent };
    this.labels.push(label);
    this.taken.push(box);
    return label;
  }

  private isFree(box: Box): boolean {
    return box.y >= 0 && box.y + box.height <= this.size.height && !this.taken.some((other) => overlaps(box, other, 5));
  }

  /** The end of a name has its index. */
  private shorten(text: string, room: number, font: string): string {
    let short = text;
    for (let kept = Math.min(80, text.length - 1); this.ruler(short, font) > room; kept--) {
      if (kept < 3) return '';
      short = `${text.slice(0, kept >> 1)}…${text.slice((kept >> 1) - kept)}`;
    }
    return short;
  }
}

/** @param gap the least distance between two that are side by side. */
export function overlaps(a: Box, b: Box, gap: number): boolean {
  return a.x < b.x + b.width + gap && b.x < a.x + a.width + gap && a.y < b.y + b.height - 0.01 && b.y < a.y + a.height - 0.01;
}
