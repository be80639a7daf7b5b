// Links in the colors of their loads, the detour, and the nodes.

import type { VNode } from 'preact';
import { formatBandwidth } from '../../../../base/units.ts';
import type { LinkView } from '../../../../output/editor-api/view-model.ts';
import type { Account } from '../account.ts';
import { ofFacts } from '../fact-mark.tsx';
import { along, coordinates, distance, type Point, pathOf, straight, translate } from '../geometry.ts';
import { drawCross } from '../network/links.tsx';
import { classes } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import type { LoadLayout } from './layout.ts';
import type { Meter, Reading } from './readings.ts';

export interface LoadScene extends Pick<PictureProps, 'choose'> {
  readonly meter: Meter;
  readonly reading: Reading;
  readonly layout: LoadLayout;
  /** Null unless the reading is what its facts describe. */
  readonly account: Account | null;
  /** The links that the fix adds. */
  readonly proposed: readonly LinkView[];
}

const maxTabStops = 60;
const maxCrosses = 12;
const maxCrossings = 3;
/** How far the arrows of a detour are from their links. */
export const arrowOffset = -13;

/** The busiest links are on top. */
export function drawLines(scene: LoadScene): VNode[] {
  const { meter, reading } = scene;
  const shareOf = (link: readonly number[]): number => Math.max(...link.map((arc) => reading.shares[arc]!));
  const links = meter.links.toSorted((a, b) => shareOf(a) - shareOf(b));
  return [...links.map((link) => drawLine(link, shareOf(link), scene)), ...listCrosses(scene).map((point) => drawCross(point, 0.85))];
}

/** They bend, because most are parallel to an old link. */
export function drawProposed({ proposed, layout: { points } }: LoadScene): VNode[] {
  return proposed.map(({ from, to }) => {
    const line = straight(points[from]!, points[to]!);
    return <path class="new-link proposed bold" d={pathOf({ ...line, control: along(line, 0.5, 18) })} />;
  });
}

export function listCrosses({ meter, reading, layout }: LoadScene): Point[] {
  const cut = meter.links.filter(([arc = 0]) => isCut(arc, meter, reading));
  return cut.length > maxCrosses ? [] : cut.map(([arc = 0]) => along(layout.curveOf(arc), 0.5));
}

function isCut(arc: number, { arcs }: Meter, { faults }: Reading): boolean {
  return faults.stateOfLink(arcs.from[arc]!, arcs.to[arc]!, arcs.copyOf(arc)) === 'cut';
}

/** The facts about the highest load. */
export function listLoadFacts(share: number, { reading, account }: LoadScene): number[] {
  return account && share === reading.shares[reading.busiest[0] ?? -1] ? account.numbersOf('link-load', 'line-load') : [];
}

/** Each half has the color of what its node sends. */
function drawLine(link: readonly number[], share: number, scene: LoadScene): VNode {
  const { meter, reading, layout, choose } = scene;
  const [first = 0] = link;
  const from = meter.arcs.from[first]!;
  const to = meter.arcs.to[first]!;
  const whole = pathOf(layout.curveOf(first));
  const isDead = reading.down.includes(from) || reading.down.includes(to);
  const failure = isCut(first, meter, reading) ? 'cut' : isDead && 'unused';
  const drawHalf = (arc: number): VNode => {
    const own = reading.shares[arc]!;
    const strength = Math.min(1, 0.25 + (0.75 * own) / (meter.map.goal || 1));
    const path = link.length > 1 ? pathOf(layout.curveOf(arc), 0, 0.5) : whole;
    return (
      <path
        class={own > 0 ? meter.judge(own) : 'plain'}
        stroke-opacity={own > 0 ? strength : 0.5}
        stroke-width={layout.widthOf(meter.map.capacity[arc])}
        d={path}
      />
    );
  };
  // Finding the flows takes as long as the whole picture.
  const explain = ({ currentTarget }: Event): void =>
    (currentTarget as Element).querySelector('title')?.replaceChildren(link.flatMap((arc) => explainArc(arc, scene)).join('\n'));
  const label = [...link.map((arc) => describeArc(arc, scene)), failure].filter(Boolean).join(', ');
  return (
    <g
      key={first}
      class="load-link"
      {...ofFacts(listLoadFacts(share, scene))}
      {...asButton(label, { kind: 'link', from, to }, choose)}
      tabindex={meter.links.length <= maxTabStops || meter.judge(share) !== 'hue-0' ? 0 : -1}
      {...{ onMouseOver: explain, onFocusIn: explain }}
    >
      <title />
      <path class="grip" d={whole} />
      {failure && <path class={failure} d={whole} />}
      {link.filter((arc) => !failure || reading.load[arc]! > 0).map(drawHalf)}
    </g>
  );
}

function describeArc(arc: number, { meter, reading }: LoadScene): string {
  const capacity = meter.map.capacity[arc];
  if (meter.map.traffic.length === 0) return meter.nameGauge(arc);
  return `${meter.nameGauge(arc)}: ${capacity ? `${meter.format(reading.shares[arc]!)} of ${formatBandwidth(capacity)}` : 'unlimited'}`;
}

function explainArc(arc: number, scene: LoadScene): string[] {
  const { meter, reading } = scene;
  const peak = meter.map.worst?.peaks[arc];
  const crossings = reading.listCrossings?.(arc).slice(0, maxCrossings) ?? [];
  return [
    describeArc(arc, scene),
    ...crossings.map(({ from, to, rate }) => `  ${formatBandwidth(rate)} from ${meter.nameNode(from)} to ${meter.nameNode(to)}`),
    ...(peak ? [`  ${meter.format(peak.utilization)} if ${peak.damage.replaceAll('`', '')}`] : []),
  ];
}

export function drawDetour({ reading, layout, account }: LoadScene): VNode {
  const arrows = reading.detour.map((arc) => {
    const curve = layout.curveOf(arc);
    const length = Math.max(20, distance(curve.from, curve.to));
    const tip = 0.8;
    const head = [4, 0, -4].map((side) => along(curve, side === 0 ? tip : tip - 7 / length, arrowOffset + side));
    return `${pathOf(curve, 1 - tip, tip, arrowOffset)}M${head.map(coordinates).join('L')}`;
  });
  return <path class="detour" d={arrows.join('')} {...ofFacts(account?.numbersOf('detour') ?? [])} />;
}

/** A ring shows that a node's own line is too busy. */
export function drawDots({ meter, reading, layout, choose }: LoadScene): VNode[] {
  const { nodes } = meter.topology;
  return nodes.map(({ name, isHost }, node) => {
    const point = layout.points[node]!;
    const uplink = meter.arcs.to.length + node;
    const look = meter.judge(Math.max(reading.shares[uplink]!, reading.shares[uplink + nodes.length]!));
    const isDown = reading.down.includes(node);
    return (
      <g
        key={node}
        class={classes('stage-node load-node', isHost && 'host', isDown && 'crash')}
        transform={translate(point)}
        {...asButton(isDown ? `${name}, down` : name, { kind: 'node', node }, choose)}
        tabindex={layout.isInside(point) ? 0 : -1}
      >
        <title>{name}</title>
        <circle class={classes('ring', look)} r={layout.radius + 4} />
        {isDown ? drawCross({ x: 0, y: 0 }, (layout.radius + 3) / 10) : <circle class="dot" r={layout.radius} />}
      </g>
    );
  });
}
