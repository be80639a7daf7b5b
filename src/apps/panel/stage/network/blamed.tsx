// The messages that have broken a property or led to an error, as arrows with their contents.

import type { VNode } from 'preact';
import type { BlamedMessage } from '../../../../output/editor-api/view-model.ts';
import { anchorX } from '../captions.ts';
import { Arrow, Line } from '../figure/figure.tsx';
import type { Film } from '../film.ts';
import { icons, Key } from '../icons.tsx';
import type { NetworkLabels } from './labels.ts';
import type { NetworkLayout } from './layout.ts';

/** They were sent earlier, so they only stand in for the other messages at the moment of the breach. */
export function listBlamed({ run: { breach } }: Film, timeMs: number): readonly BlamedMessage[] {
  return breach && Math.abs(timeMs - breach.timeMs) < 1e-6 ? breach.messages.filter(({ from, to }) => from !== to) : [];
}

export function drawBlamed(messages: readonly BlamedMessage[], layout: NetworkLayout, { ofBlamed }: NetworkLabels): VNode[] {
  return messages.map((message) => {
    const { text, caption } = ofBlamed.get(message) ?? {};
    return (
      <g class="blamed" data-from={message.from} data-to={message.to}>
        <Arrow curve={layout.curveOf(message.from, message.to)} ink="bad" gaps={[layout.radius + 2, layout.radius + 4]} width={2.2} />
        {text && caption && <Line text={text} x={anchorX(caption)} y={caption.y + caption.height / 2} anchor={caption.anchor} ink="bad" />}
      </g>
    );
  });
}

export function drawBlamedKey(messages: readonly BlamedMessage[], { run: { breach } }: Film): VNode | false {
  const names = [...new Set(messages.map(({ name }) => name))].join(', ');
  return messages.length > 0 && <Key path={icons.arrow} look="bad" text={`${names} ${breach?.error ? 'led to the error' : 'broke it'}`} />;
}
