// The card of a service, deployment or backup: its name, its status, and its load or lag.

import type { VNode } from 'preact';
import type { Tone } from '../../../../findings/tone.ts';
import type { Box } from '../../../../output/diagram/diagram.ts';
import type { Reading } from '../../../../output/diagram/story.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import { type Point, type Size, translate } from '../geometry.ts';
import { icons } from '../icons.tsx';
import { classes, measure, wrap } from '../page.ts';
import { asButton, asOverlay, type PictureProps } from '../picture.ts';
import type { Playback, Situation } from './playback.ts';

const nameFont = '600 13px';
const lineHeight = 15;
const barHeight = 8;
const padding = 10;
const nameX = 25;
const headHeight = 25;

export const toneLooks: Readonly<Record<Tone, { readonly look: string; readonly icon: string; readonly word: string }>> = {
  stops: { look: 'bad', icon: icons.cross, word: 'down' },
  unsafe: { look: 'bad', icon: icons.triangle, word: 'unsafe' },
  risk: { look: 'warn', icon: icons.warning, word: 'at risk' },
  unknown: { look: 'plain', icon: icons.question, word: 'not checked' },
  degraded: { look: 'warn', icon: icons.half, word: 'degraded' },
  pause: { look: 'warn', icon: icons.pause, word: 'paused' },
  ok: { look: 'fine', icon: icons.tick, word: 'up' },
};

/** A card keeps room for the longest texts of its story, so that nothing moves while it plays. */
export interface Card extends Size {
  readonly box: Box;
  /** What its texts need of its height. */
  readonly textHeight: number;
  readonly title: readonly string[];
  /** The product, the place and the like: beside the name if there is room, or else below it. */
  readonly aside: string;
  readonly remarks: readonly string[];
  readonly statusY: number | null;
  readonly readingYs: readonly (number | null)[];
}

export interface CardOptions {
  readonly width: number;
  readonly hasStatus: boolean;
}

export function measureName({ name }: Box): number {
  return Math.ceil(nameX + measure(name, nameFont) + padding);
}

export function layOutCard(box: Box, { story, diagram, zeroMs }: Playback, { width, hasStatus }: CardOptions): Card {
  const inner = width - 2 * padding;
  const countLines = (texts: readonly { readonly text: string }[] = []): number =>
    Math.max(1, ...[...new Set(texts.map(({ text }) => text))].map((text) => wrap(text, inner).length));
  const title = wrap(box.name, width - nameX - padding, nameFont);
  const place = box.place >= 0 ? `in ${diagram.domainNames[box.place]}` : '';
  const remark = hasStatus ? [`${box.note} ${place}`.trim(), box.detail].filter(Boolean).join(', ') : '';
  const isAside = remark === '' || measureName(box) + measure(` ${remark}`) <= width;
  const remarks = isAside ? [] : wrap(remark, inner);
  let height = headHeight - 5 + (title.length - 1 + remarks.length) * lineHeight;
  const take = (room: number): number => {
    height += room;
    return height - room;
  };
  // In a prediction, the next click brings other texts.
  const leastLines = zeroMs > 0 && box.component >= 0 ? 2 : 1;
  const statusY = hasStatus ? take(lineHeight * Math.max(leastLines, countLines(story.tracks[box.id]))) : null;
  const readingYs = box.readings.map((kind) => {
    // A leader has its crown.
    if (kind === 'leader') return null;
    const own = story.readings?.[box.id]?.filter((reading) => reading.kind === kind);
    return take(lineHeight * countLines(own) + (own?.some(({ bar }) => bar) ? barHeight : 0));
  });
  return {
    box,
    width,
    height: height + 5,
    textHeight: height + 5,
    title,
    aside: isAside ? remark : '',
    remarks,
    statusY,
    readingYs,
  };
}

interface CardProps {
  readonly card: Card & Point;
  readonly situation: Situation;
  readonly isCause: boolean;
  /** The numbers of the facts about it. */
  readonly facts: readonly number[] | undefined;
  readonly look?: string;
  readonly choose: PictureProps['choose'];
  /** Gets the box under the pointer or with the focus, and then null. */
  readonly point?: (id: string | null) => void;
}

export function CardView({ card, situation, isCause, facts: numbers = [], look, choose, point }: CardProps): VNode {
  const { box, width, height, title, aside, remarks, statusY, readingYs } = card;
  const { tone, text } = situation.statusOf(box.id);
  const isGone = box.nodes.length > 0 && box.nodes.every((node) => situation.nodes.get(node) === 'down');
  const readings = box.readings.map((kind) => (isGone && kind !== 'lag' ? undefined : situation.readingOf(box.id, kind)));
  const facts = [`${box.name} ${box.note}`.trim(), box.detail, ...readings.map((reading) => reading?.text)];
  const label = `${facts.filter(Boolean).join(', ')}: ${text.replaceAll('`', '')}`;
  const inner = width - 2 * padding;
  const enter = (): void => point?.(box.id);
  const leave = (): void => point?.(null);
  return (
    <>
      {' '}
      <g class={classes('card', toneLooks[tone].look, isCause && 'origin', look)} transform={translate(card)} {...ofFacts(numbers)}>
        <rect
          class="body"
          width={width}
          height={height}
          rx={box.isService ? 6 : 13}
          {...asButton(label, { kind: 'box', box }, choose)}
          {...{ onPointerEnter: enter, onPointerLeave: leave, onFocus: enter, onBlur: leave }}
        >
          <title>{label}</title>
        </rect>
        <g {...asOverlay} transform={translate({ x: 0, y: (height - card.textHeight) / 2 })}>
          <path class="stroke" d={toneLooks[tone].icon} transform={translate({ x: 14, y: headHeight / 2 })} />
          {title.map((line, at) => (
            <text class="name" x={nameX} y={headHeight / 2 + at * lineHeight}>
              {line}
              {aside && <tspan>{` ${aside}`}</tspan>}
            </text>
          ))}
          {drawLines(remarks, (statusY ?? 0) - remarks.length * lineHeight, 'dim')}
          {statusY !== null && drawLines(wrap(text, inner), statusY, 'status')}
          {readings.map((reading, at) => reading && readingYs[at] !== null && drawReading(reading, readingYs[at] as number, inner))}
        </g>
      </g>
      <FactMarks numbers={numbers} x={card.x + width - 6 - (numbers.length - 1) * markSize} y={Math.max(markSize / 2, card.y - 2)} />
    </>
  );
}

function drawLines(lines: readonly string[], y: number, look: string): VNode[] {
  return lines.map((line, at) => (
    <text class={look} x={padding} y={y + (at + 0.5) * lineHeight}>
      {line}
    </text>
  ));
}

function drawReading({ tone, text, bar }: Reading, y: number, width: number): VNode {
  const lines = wrap(text, width);
  const [plain = 0, toned = 0] = (bar ?? []).map((share) => share * width);
  return (
    <g class={classes('reading', toneLooks[tone].look)}>
      {drawLines(lines, y, tone === 'ok' ? 'dim' : 'status')}
      {bar && (
        <g transform={translate({ x: padding, y: y + lines.length * lineHeight + 1 })}>
          <rect class="lacks" width={width} height="4" />
          <rect class="has" width={plain} height="4" />
          <rect class="excess" x={plain} width={toned} height="4" />
        </g>
      )}
    </g>
  );
}
