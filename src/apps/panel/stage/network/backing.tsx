// The messages of Byzantine nodes that led to each side of a fork.

import type { VNode } from 'preact';
import { uniqueBy } from '../../../../base/unique-by.ts';
import { pathOf } from '../geometry.ts';
import { lookOfCamp } from '../icons.tsx';
import { classes } from '../page.ts';
import type { PictureProps } from '../picture.ts';
import type { NetworkLayout } from './layout.ts';
import { arrowHead } from './links.tsx';

export function drawBacking({ film, moment: { camps, faults } }: PictureProps, layout: NetworkLayout): VNode[] {
  const { cause, messages } = film.run;
  if (!cause || !messages) return [];
  return cause.sides.flatMap(({ node, messages: rows }) => {
    const camp = camps.get(node);
    if (camp === undefined) return [];
    const sent = rows.map((row) => ({ from: messages.from[row] as number, to: messages.to[row] as number }));
    const backing = sent.filter(({ from, to }) => faults.conditionOf(from) === 'byzantine' && camps.get(to) === camp);
    return uniqueBy(backing, ({ from, to }) => `${from} ${to}`).map((ends) => (
      <g class={classes('stage-arrow', 'harmful', lookOfCamp(camp).hue)}>
        <path class={classes('line', camp > 0 && 'dashed')} d={pathOf(layout.curveOf(ends.from, ends.to))} />
        <path d={arrowHead(ends, layout)} />
      </g>
    ));
  });
}
