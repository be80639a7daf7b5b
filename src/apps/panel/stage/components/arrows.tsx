// The arrows between cards, and the legend of both.

import type { VNode } from 'preact';
import { tones } from '../../../../findings/tone.ts';
import type { Arrow, Diagram } from '../../../../output/diagram/diagram.ts';
import { type Point, translate } from '../geometry.ts';
import { icons, Key } from '../icons.tsx';
import { classes } from '../page.ts';
import { toneLooks } from './card.tsx';
import type { Situation } from './playback.ts';

export interface Route {
  readonly path: string;
  readonly tip: Point;
  /** Where the tip points: 0 is to the right, and 90 down. */
  readonly degrees: number;
}

const kindLooks: Readonly<Record<Arrow['kind'], string>> = { needs: '', prefers: 'dashed', 'starts after': 'dotted', copy: 'chained' };

/** An arrow has the color of its target if it passes a harm on. */
export function lookOfArrow(arrow: Arrow, { harmfulArrows, statusOf }: Situation): string {
  return harmfulArrows.has(arrow) ? `harmful ${toneLooks[statusOf(arrow.to).tone].look}` : 'plain';
}

export function drawArrow({ from, to, kind }: Arrow, { path, tip, degrees }: Route, look: string): VNode {
  return (
    <g key={`${from} ${to}`} class={classes('stage-arrow', look)}>
      <path class={classes('line', kindLooks[kind])} d={path} />
      <path d="M0 0L-8 -3.5V3.5Z" transform={`${translate(tip)} rotate(${degrees})`} />
    </g>
  );
}

export function listArrowKeys({ arrows }: Diagram): VNode[] {
  const kinds = [...new Set(arrows.map(({ kind }) => kind))];
  return kinds.map((kind) => <Key key={kind} path={kind === 'needs' ? icons.arrow : icons.line} look={kindLooks[kind]} text={kind} />);
}

export function listToneKeys({ boxes }: Diagram, { statusOf }: Situation): VNode[] {
  const shown = tones.filter((tone) => boxes.some(({ id }) => statusOf(id).tone === tone)).map((tone) => toneLooks[tone]);
  return shown.map(({ icon, look, word }) => <Key key={word} path={icon} look={look} text={word} />);
}
