// What the stage gives to each kind of picture.

import type { Target } from './fault-lines.ts';
import type { Film, Moment } from './film.ts';
import type { Point, Size } from './geometry.ts';
import type { Player } from './timeline/player.ts';

export interface PictureProps {
  readonly film: Film;
  readonly timeMs: number;
  readonly moment: Moment;
  readonly size: Size;
  /** Zooming spreads nodes over `k` times the room, while texts keep their size. Cards grow as a whole. */
  readonly view: Point & { readonly k: number };
  /** A node, or -1. */
  readonly selected: number;
  readonly player: Player;
  readonly seek: (timeMs: number) => void;
  /** The user has clicked on something, or pressed Enter on it. `place` is in the coordinates of the window. */
  readonly choose: (target: Target, place: Point) => void;
}

/** The attributes that make a part of a picture a button. */
export function asButton(label: string, target: Target, choose: PictureProps['choose']): Record<string, unknown> {
  const open = (event: Event): void => {
    event.preventDefault();
    event.stopPropagation();
    const { right, top, height } = (event.currentTarget as Element).getBoundingClientRect();
    const isPointed = event instanceof MouseEvent && target.kind !== 'node' && event.clientX > 0;
    choose(target, isPointed ? { x: event.clientX, y: event.clientY } : { x: right, y: top + height / 2 });
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter') open(event);
  };
  return {
    role: 'button',
    tabindex: 0,
    'aria-label': label,
    'data-target': identify(target),
    onClick: open,
    onContextMenu: open,
    onKeyDown,
  };
}

/** The same in all pictures. */
export function identify(target: Target): string {
  if (target.kind === 'node') return `node ${target.node}`;
  if (target.kind === 'link') return `link ${target.from} ${target.to}`;
  if (target.kind === 'zone') return `zone ${target.zone}`;
  return target.kind === 'box' ? `box ${target.box.name}` : `domain ${target.name}`;
}

/** The numbers of the node or link at an element, or none. */
export function readEnds(element: EventTarget | null, kind: 'node' | 'link'): number[] {
  const key = (element as Element | null)?.closest(`[data-target^="${kind} "]`)?.getAttribute('data-target');
  return key?.split(' ').slice(1).map(Number) ?? [];
}

/** Texts that are wrapped or shortened lie above their button, whose label has them whole. */
export const asOverlay = { 'pointer-events': 'none', 'aria-hidden': true } as const;
