// Arranges boxes in layers with the Eclipse Layout Kernel. It is larger than the whole panel, so it is loaded on first use.

import type { ELK, ElkNode } from 'elkjs';
import { once } from '../../../../base/once.ts';
import type { Box, Point, Size } from '../geometry.ts';
import { loadScript } from '../page.ts';

export interface Graph {
  readonly boxes: readonly (Size & { readonly name: string })[];
  /** Pairs of indices of boxes. */
  readonly arrows: readonly (readonly [number, number])[];
}

export interface Layers extends Size {
  /** Whether the layers follow each other from left to right, or else downward. */
  readonly isAcross: boolean;
  readonly boxes: readonly (Box & { readonly name: string })[];
  /** For each arrow, a line that avoids all boxes. */
  readonly lanes: readonly (readonly Point[])[];
}

/** Larger graphs get quicker heuristics. */
const maxThoroughBoxes = 60;

const startElk = once(async (): Promise<ELK> => {
  // A report has it in its page.
  if (!('ELK' in globalThis)) await loadScript('elk.js');
  return new (globalThis as unknown as { readonly ELK: new () => ELK }).ELK();
});

/** `narrow` goes down too, with only a few boxes in each layer. */
export type Flow = 'across' | 'down' | 'narrow';

const narrowOptions = {
  'elk.layered.layering.strategy': 'COFFMAN_GRAHAM',
  'elk.layered.layering.coffmanGraham.layerBound': '4',
};

/** @param earlier a layout of a similar graph, whose boxes keep their order. */
export async function arrangeInLayers({ boxes, arrows }: Graph, flow: Flow, earlier?: Layers): Promise<Layers> {
  const isAcross = flow === 'across';
  if (arrows.length === 0) return arrangeInGrid(boxes, flow);
  const isThorough = boxes.length <= maxThoroughBoxes;
  const positions = new Map(earlier?.boxes.map(({ name, x, y }) => [name, { 'elk.position': `(${x},${y})` }]));
  const graph: ElkNode = {
    id: 'root',
    children: boxes.map(({ name, width, height }, at) => ({ id: `${at}`, width, height, layoutOptions: positions.get(name) ?? {} })),
    edges: arrows.map(([from, to], at) => ({ id: `arrow ${at}`, sources: [`${from}`], targets: [`${to}`] })),
    layoutOptions: {
      'elk.algorithm': 'layered',
      'elk.direction': isAcross ? 'RIGHT' : 'DOWN',
      'elk.edgeRouting': 'POLYLINE',
      'elk.padding': '[top=12,left=4,bottom=4,right=4]',
      'elk.separateConnectedComponents': 'false',
      'elk.spacing.nodeNode': '8',
      'elk.spacing.edgeNode': '6',
      'elk.spacing.edgeEdge': '4',
      'elk.layered.nodePlacement.strategy': isThorough && isAcross ? 'NETWORK_SIMPLEX' : 'SIMPLE',
      'elk.layered.thoroughness': isThorough ? '20' : '1',
      'elk.layered.crossingMinimization.semiInteractive': `${earlier !== undefined}`,
      ...(flow === 'narrow' && narrowOptions),
    },
  };
  const { width = 0, height = 0, children = [], edges = [] } = await (await startElk()).layout(graph);
  return {
    width,
    height,
    isAcross,
    boxes: boxes.map((box, at) => ({ ...box, x: children[at]?.x ?? 0, y: children[at]?.y ?? 0 })),
    lanes: edges.map(({ sections = [] }) =>
      sections.flatMap(({ startPoint, bendPoints = [], endPoint }) => [startPoint, ...bendPoints, endPoint]),
    ),
  };
}

/** Without arrows, a report needs no ELK. */
function arrangeInGrid(boxes: Graph['boxes'], flow: Flow): Layers {
  const width = Math.max(0, ...boxes.map((box) => box.width)) + 8;
  const height = Math.max(0, ...boxes.map((box) => box.height)) + 8;
  const columns = Math.min(boxes.length, flow === 'across' ? 5 : 3) || 1;
  return {
    width: columns * width,
    height: Math.ceil(boxes.length / columns) * height,
    isAcross: false,
    boxes: boxes.map((box, at) => ({ ...box, x: 4 + (at % columns) * width, y: 4 + Math.floor(at / columns) * height })),
    lanes: [],
  };
}
