// The picture of hundreds or thousands of nodes: dots on a canvas, and the few lines and words in SVG around it.

import type { VNode } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { formatCount } from '../../../../base/units.ts';
import { lossType } from '../../../../output/editor-api/scene.ts';
import { sizeCanvas } from '../../shared/dom.ts';
import { anchorX, type Caption, type CaptionRequest, CaptionRoom } from '../captions.ts';
import type { Faults } from '../faults.ts';
import type { Film } from '../film.ts';
import { type Flight, maxDrawn } from '../flights.ts';
import { along, between, type Curve, distance, type Point, pathOf, type Size, straight, translate } from '../geometry.ts';
import { icons, Key, lookOfCamp, lookOfKind } from '../icons.tsx';
import { Legend } from '../legend.tsx';
import { drawCross } from '../network/links.tsx';
import { classes, measure, prefersStillness } from '../page.ts';
import { asButton, type PictureProps } from '../picture.ts';
import { drawCallouts } from './callouts.tsx';
import { findClusters, layOutSwarm, orderByLinks, type SwarmLayout } from './discs.ts';
import { paintDots, showsStranded } from './dots.ts';

type PlacedDisc = SwarmLayout['discs'][number];

interface PlacedBridge {
  readonly ends: readonly [PlacedDisc, PlacedDisc];
  readonly curve: Curve;
  readonly label: string;
}

export function Swarm(props: PictureProps): VNode {
  const { film, timeMs, moment, size, view, selected, choose } = props;
  const canvas = useRef<HTMLCanvasElement>(null);
  const clusters = useMemo(() => {
    const links = (film.topology.bridges ?? []).map(({ zones }) => zones);
    return orderByLinks(findClusters(film.topology, film.wave?.heardMs), links);
  }, [film]);
  const { layout, bridges, captions, callouts } = useMemo(() => {
    const room = { width: size.width * view.k, height: size.height * view.k };
    return arrange(film, layOutSwarm(clusters, room), room);
  }, [clusters, size, view.k]);
  useLayoutEffect(() => {
    if (canvas.current) paintDots(sizeCanvas(canvas.current, size.width, size.height), layout, props);
  });
  const { discs, discOf, points, spacing } = layout;
  const cutOff = useMemo(() => discs.map((disc) => isCutOff(disc, moment.faults)), [layout, moment.faults]);
  // A wave shows what happens inside the discs better than its messages would.
  const flying = film.flights.at(timeMs).filter(({ from, to, type }) => (!film.wave || discOf[from] !== discOf[to]) && type !== lossType);
  const onClick = (event: MouseEvent): void => {
    const point = { x: event.offsetX - view.x, y: event.offsetY - view.y };
    const node = points.findIndex((each) => distance(each, point) <= spacing);
    if (node < 0) return;
    event.stopPropagation();
    choose({ kind: 'node', node }, { x: event.clientX, y: event.clientY });
  };
  return (
    <>
      <svg class="picture" {...size} aria-hidden="true">
        <g transform={translate(view)}>
          {bridges.map((bridge) => drawBridge(bridge, moment.faults))}
          {discs.map(({ name, x, y, radius }, at) => (
            <circle key={name} class={classes('region', cutOff[at] && 'cut')} cx={x} cy={y} r={radius} />
          ))}
        </g>
      </svg>
      <canvas class="picture" ref={canvas} onClick={onClick} />
      <svg class="picture above" {...size} role="group" aria-label={`The ${formatCount(points.length)} nodes of ${film.topology.system}`}>
        <g transform={translate(view)}>
          {drawMessages(flying, film, layout)}
          {selected >= 0 && <circle class="chosen-dot" transform={translate(points[selected] as Point)} r={Math.max(5, spacing)} />}
          {callouts}
          {discs.map((disc, at) => drawName(disc, captions[at], props))}
          {bridges.map(({ label }, at) => drawText('link-label', label, captions[discs.length + at]))}
        </g>
      </svg>
      <Legend
        {...props}
        flying={flying}
        keys={[showsStranded(props) && <Key path={icons.dot} look={`fill ${lookOfCamp(1).hue} small`} text="cut off" />]}
      />
    </>
  );
}

function arrange(
  film: Film,
  layout: SwarmLayout,
  room: Size,
): {
  readonly layout: SwarmLayout;
  readonly bridges: readonly PlacedBridge[];
  readonly captions: readonly (Caption | null)[];
  readonly callouts: VNode[];
} {
  const { discs } = layout;
  const bridges = (film.topology.bridges ?? []).flatMap(({ zones, label }): PlacedBridge | [] => {
    const [a, b] = zones.map((zone) => discs.find((disc) => disc.zone === zone));
    return a && b ? { ends: [a, b], curve: curveBetween(a, b), label } : [];
  });
  const ofDiscs = discs.map((disc): CaptionRequest => {
    const width = measure(`${disc.name} ${film.wave ? '100%' : formatCount(disc.nodes.length)}`, '600 12px') + 4;
    return { beside: disc, direction: disc.y > room.height / 2 + 1 ? Math.PI / 2 : -Math.PI / 2, sizes: [{ width, height: 16 }] };
  });
  const ofBridges = bridges.map(({ curve, label }): CaptionRequest => {
    const middle = along(curve, 0.5);
    const aside = along(curve, 0.5, 1);
    const direction = Math.atan2(aside.y - middle.y, aside.x - middle.x);
    return { beside: { ...middle, radius: 9 }, direction, sizes: label ? [{ width: measure(label) + 2, height: 16 }] : [] };
  });
  const free = new CaptionRoom(discs, room);
  const captions = [...ofDiscs, ...ofBridges].map((request) => free.place(request));
  return { layout, bridges, captions, callouts: drawCallouts(film, layout, free) };
}

function curveBetween(a: PlacedDisc, b: PlacedDisc): Curve {
  const length = distance(a, b);
  return straight(between(a, b, (a.radius + 2) / length), between(b, a, (b.radius + 2) / length));
}

/** Whether a partition leaves the disc on a side of its own. */
function isCutOff({ nodes }: PlacedDisc, { sides }: Faults): boolean {
  const members = new Set(nodes);
  return sides.some((side) => side.length === nodes.length && side.every((node) => members.has(node)));
}

function drawBridge({ ends: [a, b], curve }: PlacedBridge, faults: Faults): VNode {
  const sampleOf = ({ nodes }: PlacedDisc): number[] => [nodes[0], nodes[nodes.length >> 1], nodes.at(-1)] as number[];
  const isCut = sampleOf(a).every((from) => sampleOf(b).every((to) => faults.stateOfLink(from, to) === 'cut'));
  return (
    <g>
      <g class={classes('stage-link', isCut && 'cut')}>
        <path d={pathOf(curve)} />
      </g>
      {isCut && drawCross(along(curve, 0.5))}
    </g>
  );
}

function drawMessages(flying: readonly Flight[], film: Film, { discs, discOf, points }: SwarmLayout): VNode[] {
  const isStill = prefersStillness();
  return flying.slice(0, maxDrawn).map(({ from, to, type, progress, rank }) => {
    const [a, b] = [from, to].map((node) => discs[discOf[node] as number]) as [PlacedDisc, PlacedDisc];
    const curve = a === b ? straight(points[from] as Point, points[to] as Point) : curveBetween(a, b);
    const { shape, hue } = lookOfKind(film.flights.types.indexOf(type));
    const point = along(curve, isStill ? 0.5 : progress, 2 + (rank % 5));
    return (
      <g class={`message ${hue}`}>
        <path d={shape} transform={`${translate(point)} scale(.8)`} />
      </g>
    );
  });
}

function drawName(
  { name, zone, nodes }: PlacedDisc,
  caption: Caption | null | undefined,
  { film: { wave }, timeMs, choose }: PictureProps,
): VNode {
  const heard = nodes.filter((node) => (wave?.heardMs[node] ?? Infinity) <= timeMs).length;
  const text = `${name} ${wave ? `${Math.floor((100 * heard) / nodes.length)}%` : formatCount(nodes.length)}`;
  const target = zone >= 0 ? ({ kind: 'zone', zone } as const) : ({ kind: 'node', node: nodes[0] as number } as const);
  return <g {...(caption && asButton(text, target, choose))}>{drawText('disc-name', text, caption)}</g>;
}

function drawText(look: string, text: string, caption: Caption | null | undefined): VNode | null {
  if (!caption) return null;
  return (
    <text class={look} text-anchor={caption.anchor} x={anchorX(caption)} y={caption.y + caption.height / 2}>
      {text}
    </text>
  );
}
