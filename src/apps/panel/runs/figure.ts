// The parts that the pictures of runs share.

import type { RunSummary } from '../../../execution/simulator/summary/summary.ts';
import { h, svg } from '../shared/dom.ts';

const marks = {
  holds: ['✓', 'passed'],
  breaks: ['✗', 'failed'],
  'not-checked': ['?', 'not checked'],
} as const;

export function resultMark(result: RunSummary['result']): HTMLElement {
  const [mark, label] = marks[result];
  return h('span', { class: `run-${result}`, role: 'img', 'aria-label': label }, mark);
}

/** A generous estimate of the width of a label, in pixels. It can't be measured before the picture is in the page. */
export function textWidth(text: string): number {
  return text.length * 6.6;
}

/** Shortens a text to fit a width in pixels. */
export function fitted(text: string, width: number): string {
  return textWidth(text) <= width + 0.5 ? text : `${text.slice(0, Math.max(1, Math.floor(width / textWidth(' ')) - 1))}…`;
}

export function label(x: number, y: number, text: string, className = '', anchor: 'start' | 'middle' | 'end' = 'start'): SVGElement {
  return svg('text', { x, y, class: className || undefined, 'text-anchor': anchor }, text);
}

export interface Drawn {
  readonly width: number;
  readonly height: number;
  readonly parts: readonly SVGElement[];
}

/** A picture that is redrawn for the available width, so that its text keeps its size. It scrolls if it needs more. */
export function responsiveFigure(description: string, draw: (width: number) => Drawn): HTMLElement {
  const holder = h('div', { class: 'run-figure' });
  let drawnFor = 0;
  const redraw = (available: number): void => {
    if (available <= 0 || available === drawnFor) return;
    drawnFor = available;
    const { width, height, parts } = draw(available);
    holder.replaceChildren(
      svg('svg', { width, height, viewBox: `0 0 ${width} ${height}`, role: 'img', 'aria-label': description }, ...parts),
    );
    // The end of a history has the call that matters most.
    holder.scrollLeft = width;
    if (width > available) holder.tabIndex = 0;
    else holder.removeAttribute('tabindex');
  };
  redraw(780);
  new ResizeObserver(([entry]) => redraw(Math.floor(entry?.contentRect.width ?? 0))).observe(holder);
  return holder;
}

/** Assigns each label, from left to right, to the first row in which it overlaps no other. -1 if all rows are taken. */
function stacked(labels: readonly { readonly left: number; readonly right: number }[], rows: number): number[] {
  const taken: (typeof labels)[number][][] = Array.from({ length: rows }, () => []);
  return labels.map((box) => {
    const row = taken.findIndex((others) => others.every(({ left, right }) => box.right + 6 <= left || right + 6 <= box.left));
    taken[row]?.push(box);
    return row;
  });
}

/** The labels of fault bands, in up to three rows at the top of a picture, and the height that they take. */
export function bandLabels(
  bands: readonly { readonly x: number; readonly label: string }[],
  width: number,
): { readonly parts: readonly SVGElement[]; readonly height: number } {
  const boxes = bands.map((band) => {
    const text = fitted(band.label, width - 8);
    const left = Math.max(0, Math.min(band.x + 5, width - textWidth(text)));
    return { text, left, right: left + textWidth(text) };
  });
  const rows = stacked(boxes, 3);
  return {
    parts: boxes.flatMap(({ text, left }, at) =>
      (rows[at] ?? -1) < 0 ? [] : [label(left, 15 + 15 * (rows[at] ?? 0), text, 'run-breaks')],
    ),
    height: 6 + 15 * (Math.max(-1, ...rows) + 1),
  };
}
