// Lays out the cards of a diagram in the direction that fits the panel better.

import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { Memo } from '../../../../base/memo.ts';
import type { Box, Diagram } from '../../../../output/diagram/diagram.ts';
import { type Card, layOutCard, measureName } from '../components/card.tsx';
import type { Playback } from '../components/playback.ts';
import type { Point, Size } from '../geometry.ts';
import { arrangeInLayers, type Flow, type Graph, type Layers } from './elk.ts';
import { type Spread, spreadLayers } from './spread.ts';

export interface ServicesLayout extends Spread {
  readonly cards: readonly (Card & Point)[];
}

/** With more boxes, a service has only the sign of its status. */
const maxDetailedBoxes = 9;
const minDetailedWidth = 148;
const maxUprightBoxes = 26;
const maxWidth = 230;
/** A graph with at most this many other boxes than the last one is taken for an edit of it. */
const maxEditedBoxes = 2;

const arranged = new Memo<Promise<readonly Layers[]>>(400_000);

/** Null until ELK has answered. */
export function useServicesLayout(diagram: Diagram, playback: Playback, room: Size): ServicesLayout | null {
  const { cards, graph, key } = useMemo(() => describeGraph(diagram, playback), [diagram, playback]);
  const [latest, setLatest] = useState<{ readonly key: string; readonly choices: readonly Layers[] } | null>(null);
  useLayoutEffect(() => {
    let isCurrent = true;
    const pending = arranged.get(key, () => arrange(graph, latest?.choices ?? []));
    void pending.then((choices) => isCurrent && setLatest({ key, choices }));
    return () => {
      isCurrent = false;
    };
  }, [key]);
  return useMemo(() => {
    if (latest?.key !== key) return null;
    const overflowOf = ({ width, height }: Size): number => Math.max(1, width / room.width) ** 2 * Math.max(1, height / room.height);
    const preferred = room.width > 1.6 * room.height ? latest.choices.toReversed() : latest.choices;
    const spreads = preferred.map((layers) => spreadLayers(layers, graph.arrows, room));
    const best = spreads.reduce((first, second) => (overflowOf(second) < overflowOf(first) ? second : first));
    return { ...best, cards: cards.map((card, at) => ({ ...card, ...(best.points[at] as Point) })) };
  }, [latest, cards, room.width, room.height]);
}

function describeGraph({ boxes, arrows }: Diagram, playback: Playback): { cards: Card[]; graph: Graph; key: string } {
  const cards = boxes.map((box) => sizeCard(box, playback, boxes.length <= maxDetailedBoxes));
  const indices = new Map(boxes.map(({ id }, at) => [id, at]));
  const graph: Graph = {
    boxes: cards.map(({ box, width, height }) => ({ name: box.name, width, height })),
    arrows: arrows.map(({ from, to }) => [indices.get(from) as number, indices.get(to) as number]),
  };
  return { cards, graph, key: JSON.stringify(graph) };
}

function sizeCard(box: Box, playback: Playback, isRoomy: boolean): Card {
  const hasStatus = isRoomy || !box.isService;
  const least = hasStatus || box.readings.length > 0 ? minDetailedWidth : 0;
  return layOutCard(box, playback, { width: Math.min(maxWidth, Math.max(least, measureName(box))), hasStatus });
}

function arrange(graph: Graph, earlier: readonly Layers[]): Promise<Layers[]> {
  const known = earlier[0]?.boxes ?? [];
  const names = new Set([...graph.boxes, ...known].map(({ name }) => name));
  const isEdit = names.size - Math.min(known.length, graph.boxes.length) <= maxEditedBoxes;
  const flows: Flow[] = graph.boxes.length <= maxUprightBoxes ? ['down', 'narrow', 'across'] : ['across'];
  return Promise.all(
    flows.map((flow, at) => arrangeInLayers(graph, flow, isEdit && earlier.length === flows.length ? earlier[at] : undefined)),
  );
}
