// The names and figures of the load picture. What the headline is about gets its room first.

import type { VNode } from 'preact';
import { formatBandwidth } from '../../../../base/units.ts';
import { gaugeAt } from '../../../../theory/paths/gauges.ts';
import { listLeaving } from '../../../../theory/paths/link-loads.ts';
import { type CaptionRequest, CaptionRoom, type Disc } from '../captions.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import { along, type Box, distance, type Point } from '../geometry.ts';
import { measure } from '../page.ts';
import { arrowOffset, type LoadScene, listCrosses, listLoadFacts } from './lines.tsx';

interface Label extends Omit<CaptionRequest, 'sizes'> {
  readonly text: string;
  readonly look: string;
  readonly isPill?: boolean;
  readonly facts?: readonly number[];
  /** If it has a link's name, it leaves its place to keep clear of these. */
  readonly shunned?: readonly Disc[] | undefined;
}

const maxFigures = 5;
/** Among more links, no place is clear. */
const maxAvoided = 40;
const samples = 40;
/** In pixels. */
const clearance = 22;
/** The square pixels that each node needs if all are to have names. */
const areaPerName = 6_000;

export function drawLabels(scene: LoadScene): VNode[] {
  const { meter, reading, layout, account } = scene;
  const { points, room, radius } = layout;
  const figures = reading.busiest.slice(0, maxFigures).map((gauge) => labelGauge(gauge, scene));
  const ends = [...reading.busiest.slice(0, 1), ...reading.detour]
    .map((gauge) => gaugeAt(meter.arcs, gauge))
    .flatMap(({ from, to }) => [from, to]);
  const named = new Set([...(account?.named ?? []), ...ends, ...(reading.down.length <= maxFigures ? reading.down : [])]);
  const visible = [...points.keys()].filter((node) => layout.isInside(points[node]!));
  const others = visible.length * areaPerName <= room.width * room.height ? visible.filter((node) => !named.has(node)) : [];
  const alongDetour = reading.detour.flatMap((arc) =>
    [0.2, 0.35, 0.5, 0.65, 0.8].map((share) => ({ ...along(layout.curveOf(arc), share, arrowOffset), radius: 0 })),
  );
  const dots = points.map((point) => ({ ...point, radius }));
  const crosses = listCrosses(scene).map((point) => ({ ...point, radius: 8 }));
  const captions = new CaptionRoom([...dots, ...crosses, ...alongDetour], room);
  const needed = [
    ...figures.slice(0, 1),
    ...labelDetour(scene),
    ...labelCut(scene),
    ...[...named].map((node) => labelNode(node, 'strong', scene)),
  ];
  return [...needed, ...figures.slice(1), ...others.map((node) => labelNode(node, 'dim', scene))].flatMap((label) => {
    if (!layout.isInside(label.beside)) return [];
    const size = { width: measureLabel(label) + markSize * (label.facts?.length ?? 0), height: label.isPill ? 20 : 16 };
    const request = { ...label, sizes: [size] };
    const clear = label.shunned && captions.placeNear(label.beside, size, label.shunned);
    if (clear) return drawLabel(label, clear);
    const box = needed.includes(label) ? (captions.insist(request) ?? captions.placeNear(label.beside, size)) : captions.place(request);
    return box ? drawLabel(label, box) : [];
  });
}

function measureLabel({ text, look, isPill }: Label): number {
  return measure(text, look === 'dim' ? '12px' : '600 13px') + (isPill ? 14 : 4);
}

function drawLabel(label: Label, { x, y, height }: Box): VNode {
  const { text, look, isPill, facts = [] } = label;
  const width = measureLabel(label);
  return (
    <g class={`load-label ${look}`} {...ofFacts(facts)}>
      {isPill && <rect {...{ x, y, width, height }} rx={height / 2} />}
      <text x={x + width / 2} y={y + height / 2}>
        {text}
      </text>
      <FactMarks numbers={facts} x={x + width + markSize / 2 + 1} y={y + height / 2} />
    </g>
  );
}

function labelGauge(gauge: number, scene: LoadScene): Label {
  const { meter, reading } = scene;
  const { kind, from, to } = gaugeAt(meter.arcs, gauge);
  const share = reading.shares[gauge]!;
  const look = meter.judge(share);
  const label = { look, isPill: look !== 'hue-0', facts: gauge === reading.busiest[0] ? listLoadFacts(share, scene) : [] };
  if (kind !== 'link') return { ...labelNode(from, look, scene), ...label, text: `${kind} ${meter.format(share)}` };
  const isAgainstDetour = reading.detour.some((arc) => meter.arcs.from[arc] === to && meter.arcs.to[arc] === from);
  const told = scene.account?.facts.find(({ number }) => label.facts.includes(number))?.fact;
  const name = told?.kind === 'link-load' && told.names.length === 1 ? told.names.find((each) => !each.includes(' ')) : undefined;
  return {
    ...label,
    ...placeBesideArc(gauge, findClearShare(gauge, scene), isAgainstDetour ? -1 : 1, scene),
    text: [name, meter.format(share)].filter(Boolean).join(' '),
    shunned: name ? sampleLinks(meter.links, scene) : undefined,
  };
}

/** How far along an arc its figure can't be taken for that of a link which crosses it. */
function findClearShare(arc: number, scene: LoadScene): number {
  const { meter, layout } = scene;
  const usual = meter.arcs.copyOf(arc) % 2 === 0 ? 0.4 : 0.25;
  if (meter.links.length > maxAvoided) return usual;
  const others = meter.links.filter((link) => !link.includes(arc));
  const points = sampleLinks(others, scene);
  const isClear = (share: number): boolean => points.every((point) => distance(point, along(layout.curveOf(arc), share)) > clearance);
  return [usual, 0.3, 0.2, 0.5].find(isClear) ?? usual;
}

function sampleLinks(links: LoadScene['meter']['links'], { layout }: LoadScene): Disc[] {
  const curves = links.length > maxAvoided ? [] : links.map(([first = 0]) => layout.curveOf(first));
  return curves.flatMap((curve) => Array.from({ length: samples }, (_, at) => ({ ...along(curve, (at + 0.5) / samples), radius: 4 })));
}

/** The name that the headline has for the only cut link. */
function labelCut(scene: LoadScene): Label[] {
  const [name, ...others] = scene.account?.explanation?.trigger.faults.flatMap(({ kind, names }) => (kind === 'cut' ? names : [])) ?? [];
  const [cross, ...more] = listCrosses(scene);
  if (!name || !cross || name.includes(' ') || others.length + more.length > 0) return [];
  return [{ text: name, look: 'strong', beside: { ...cross, radius: 8 }, direction: -Math.PI / 2 }];
}

function labelDetour(scene: LoadScene): Label[] {
  const { meter, reading, account } = scene;
  const [arc = 0] = reading.busiest;
  if (reading.detour.length === 0) return [];
  const text = `+${formatBandwidth(reading.load[arc]! - meter.usual.load[arc]!)}`;
  return [{ ...placeBesideArc(arc, 0.5, arrowOffset, scene), text, look: 'strong', facts: account?.numbersOf('detour') }];
}

function placeBesideArc(arc: number, share: number, offset: number, { layout }: LoadScene): Omit<CaptionRequest, 'sizes'> {
  const curve = layout.curveOf(arc);
  const point = along(curve, share, offset);
  return { beside: { ...point, radius: 0 }, direction: measureAngle(along(curve, share), point) };
}

/** In the widest gap between its links. */
function labelNode(node: number, look: string, { meter, layout: { points, radius } }: LoadScene): Label {
  const point = points[node]!;
  const angles = listLeaving(meter.arcs, node)
    .map((arc) => measureAngle(point, points[meter.arcs.to[arc]!]!))
    .sort((a, b) => a - b);
  const gaps = angles.map((angle, at) => ({ angle, size: (angles[at + 1] ?? angles[0]! + 2 * Math.PI) - angle }));
  const [widest] = gaps.sort((a, b) => b.size - a.size);
  return { text: meter.nameNode(node), look, beside: { ...point, radius }, direction: widest ? widest.angle + widest.size / 2 : 0 };
}

function measureAngle(from: Point, to: Point): number {
  return Math.atan2(to.y - from.y, to.x - from.x);
}
