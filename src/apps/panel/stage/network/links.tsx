// What lies behind the nodes of a network: zones, links, and the cuts through them.

import type { VNode } from 'preact';
import type { LinkView, TopologyView } from '../../../../output/editor-api/view-model.ts';
import { anchorX } from '../captions.ts';
import type { Faults } from '../faults.ts';
import { along, boundsOf, centroid, coordinates, distance, type Point, pathOf, translate } from '../geometry.ts';
import { icons } from '../icons.tsx';
import { classes } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import type { NetworkLabels } from './labels.ts';
import { isDense, type NetworkLayout } from './layout.ts';
import { isGroupedByZone } from './shape.ts';

/** More links are too close to click on, and are drawn as a few paths. */
const maxSingleLinks = 300;
const maxTabStops = 30;
const maxCrosses = 24;

type Choose = PictureProps['choose'];

export function drawZones({ arcs, points, radius }: NetworkLayout, faults: Faults): VNode[] {
  return arcs.map(({ zone, nodes }) => (
    <path
      key={zone}
      class={classes('zone-arc', nodes.every((node) => faults.conditionOf(node) === 'crash') && 'down')}
      stroke-width={2 * radius + 14}
      d={`M${[...nodes, nodes.at(-1) as number].map((node) => coordinates(points[node] as Point)).join('L')}`}
    />
  ));
}

export function drawZoneNames({ ofZones }: NetworkLabels, choose: Choose): VNode[] {
  return ofZones.map(({ zone, text, caption }) => {
    const { x, y, width, height } = caption;
    return (
      <g key={zone} class="zone-name" {...asButton(`${text}, a zone`, { kind: 'zone', zone }, choose)}>
        <rect x={x} y={y} width={width} height={height} rx={height / 2} />
        <text x={x + width / 2} y={y + height / 2}>
          {text}
        </text>
      </g>
    );
  });
}

export function drawLinks(
  topology: TopologyView,
  links: readonly LinkView[],
  layout: NetworkLayout,
  faults: Faults,
  choose: Choose,
): VNode {
  const lookOf = (link: LinkView): string => {
    const usual = link.isSinglePoint ? 'single-point' : 'whole';
    return faults.stateOfLink(link.from, link.to, link.copy) ?? (faults.carries(link) ? usual : 'idle');
  };
  const byState = Map.groupBy(links, lookOf);
  const cut = byState.get('cut') ?? [];
  const isFaint = topology.complete || isDense(topology) || (links.length > maxSingleLinks && !layout.input.shape.isMap);
  const pathOfLink = (link: LinkView): string =>
    pathOf(layout.curveOf(link.from, link.to)) + (link.directed ? arrowHead(link, layout) : '');
  const single = (link: LinkView): VNode => {
    const { from, to } = link;
    const state = faults.stateOfLink(from, to, link.copy);
    const label = [`link ${topology.nodes[from]?.name} to ${topology.nodes[to]?.name}`, link.label, state].filter(Boolean).join(', ');
    return (
      <g
        class={classes('stage-link', lookOf(link))}
        {...asButton(label, { kind: 'link', from, to }, choose)}
        tabindex={links.length <= maxTabStops ? 0 : -1}
      >
        <title>{label}</title>
        <path class="grip" d={pathOfLink(link)} />
        <path d={pathOfLink(link)} />
      </g>
    );
  };
  const together = ([state, same]: readonly [string, readonly LinkView[]]): VNode => (
    <g class={classes('stage-link', state)}>
      <path d={same.map(pathOfLink).join('')} />
    </g>
  );
  // In a mesh, other links may cross in the middle.
  const crossShare = links.length >= 1.5 * topology.nodes.length ? 0.44 : 0.5;
  const isCrossed = cut.length <= (isGroupedByZone(topology) ? 3 : maxCrosses);
  return (
    <g class={classes(isFaint && 'faint', links.length > 5 * topology.nodes.length && 'crowded', layout.radius < 9 && 'thin')}>
      {links.length <= maxSingleLinks ? links.map(single) : [...byState].map(together)}
      {isCrossed &&
        cut.map(({ from, to }) => drawCross(along(layout.curveOf(from, to), crossShare), Math.min(1, layout.radius / 14 + 0.3)))}
    </g>
  );
}

export function drawCross(point: Point, size = 1): VNode {
  return (
    <g class="cut-mark" transform={`${translate(point)} scale(${size})`}>
      <circle r="10" />
      <path d={icons.cross} />
    </g>
  );
}

export function drawLinkLabels({ ofLinks }: NetworkLabels): VNode[] {
  return ofLinks.map(({ text, caption }) => (
    <text class="link-label" text-anchor={caption.anchor} x={anchorX(caption)} y={caption.y + caption.height / 2}>
      {text}
    </text>
  ));
}

export function arrowHead({ from, to }: Pick<LinkView, 'from' | 'to'>, layout: NetworkLayout): string {
  const curve = layout.curveOf(from, to);
  const tip = 1 - layout.trimOf(curve, 4);
  const base = tip - Math.min(8, layout.radius) / distance(curve.from, curve.to);
  const corners = [along(curve, base, 4), along(curve, tip), along(curve, base, -4)];
  return `M${corners.map(coordinates).join('L')}`;
}

/** The line between the two sides of a partition, if a straight one separates them. */
export function drawRift({ points, radius }: NetworkLayout, { sides }: Faults): VNode | null {
  if (sides.length !== 2) return null;
  const [first = [], second = []] = sides.map((side) => side.map((node) => points[node] as Point));
  const from = centroid(first);
  const to = centroid(second);
  const length = distance(from, to) || 1;
  const normal = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
  const depthOf = ({ x, y }: Point): number => x * normal.x + y * normal.y;
  const near = Math.max(...first.map(depthOf));
  const far = Math.min(...second.map(depthOf));
  if (far - near < 2 * radius) return null;
  const span = boundsOf(points.map(({ x, y }) => ({ x: 0, y: y * normal.x - x * normal.y })));
  const depth = (near + far) / 2;
  const end = (offset: number): string => coordinates({ x: normal.x * depth - normal.y * offset, y: normal.y * depth + normal.x * offset });
  return <path class="rift" d={`M${end(span.y - radius - 16)}L${end(span.y + span.height + radius + 16)}`} />;
}
