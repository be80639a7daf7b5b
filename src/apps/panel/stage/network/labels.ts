// Places the texts of a network: first the nodes that the words name, then tallies and the numbers of facts, then the rest.

import { nodeLabel } from '../../../../base/node-label.ts';
import type { BlamedMessage, LinkView, TopologyView } from '../../../../output/editor-api/view-model.ts';
import type { NumberedFact } from '../account.ts';
import { type Caption, type CaptionRequest, CaptionRoom, type Disc } from '../captions.ts';
import { markSize } from '../fact-mark.tsx';
import type { Faults } from '../faults.ts';
import type { Film } from '../film.ts';
import { along, centroid, distance, type Point, type Size } from '../geometry.ts';
import { measure } from '../page.ts';
import type { Label } from '../shown.ts';
import type { Standing } from '../standings.ts';
import { measureTally } from '../tally.tsx';
import { angleOf, isDense, type NetworkLayout, nameFont } from './layout.ts';

export const lineHeight = 16;
/** Unless it is on a map, a smaller node has a caption only if the words name it. */
const minCaptionedRadius = 9;
/** The square pixels of the picture that each node needs for its name, and for one, two and three labels below it. */
const captionAreas: readonly number[] = [6_000, 13_000, 19_000, 34_000];
const maxLinkLabels = 60;
/** On a map, the length of a link already suggests its latency. */
const maxMapLabels = 12;
const maxShunnedLinks = 80;
const maxNamedFaulty = 5;
const maxContentLength = 28;
/** Fewer nodes show their own values. */
const minSharing = 3;

export interface PlacedText {
  readonly text: string;
  readonly caption: Caption;
}

export interface NodeCaption extends Caption {
  /** The first line, or '' if the node itself has its name. */
  readonly title: string;
  /** How many of the node's labels follow. */
  readonly labels: number;
}

/** A tally, below the numbers of its facts and above the values that its nodes share. */
export interface Plate {
  readonly standing: Standing;
  readonly caption: Caption;
  readonly title: string;
  readonly facts: readonly number[];
  readonly shared: readonly string[];
}

export class NetworkLabels {
  readonly named: ReadonlySet<number>;
  readonly ofNodes: Map<number, NodeCaption> = new Map();
  readonly ofZones: readonly (PlacedText & { readonly zone: number })[];
  /** The label that most links have, and those of the others. */
  readonly usualLabel: string;
  readonly ofLinks: readonly PlacedText[];
  readonly ofBlamed: ReadonlyMap<BlamedMessage, PlacedText>;
  readonly plates: readonly Plate[];
  readonly marks: readonly (Point & { readonly numbers: readonly number[] })[];
  private readonly nodesOfFacts: ReadonlyMap<number, ReadonlySet<number>>;
  private readonly room: CaptionRoom;
  /** How many lines a caption may have, including the name. */
  private readonly lines: number;

  constructor(
    private readonly film: Film,
    private readonly layout: NetworkLayout,
    faults: Faults,
    standings: readonly Standing[],
    links: readonly LinkView[],
  ) {
    const { topology, shape, room } = layout.input;
    const nodes = [...topology.nodes.keys()];
    const faulty = nodes.filter((node) => faults.conditionOf(node));
    const cut = links.filter(({ from, to, copy }) => faults.stateOfLink(from, to, copy) === 'cut').slice(0, maxNamedFaulty);
    const crosses = cut.map(({ from, to }) => ({ ...along(layout.curveOf(from, to), 0.47), radius: 9 }));
    this.room = new CaptionRoom([...nodes.map((node) => this.discOf(node, 3)), ...crosses], room);
    this.lines = captionAreas.filter((area) => area * nodes.length <= room.width * room.height).length;
    const { messages: blamed = [], error } = film.run.breach ?? {};
    const ofError = error && error.node >= 0 ? [error.node, ...blamed.map(({ from }) => from)] : [];
    this.named = new Set([...film.account.named, ...ofError, ...(faulty.length <= maxNamedFaulty ? faulty : [])]);
    for (const node of this.named) this.placeNode(node, faults);
    this.ofBlamed = new Map(blamed.flatMap((message) => this.placeBlamed(message).map((text) => [message, text])));
    this.ofZones = layout.arcs.flatMap(({ zone, nodes: members }) => this.placeZone(zone, members));

    const counting = new Map(standings.flatMap(({ facts, part }) => facts.map((number) => [number, part])));
    const others = film.account.facts.filter(({ number }) => !counting.has(number));
    const located = others.map((fact) => [fact.number, findNodes(film, fact)] as const).filter(([, own]) => own.length > 0);
    this.nodesOfFacts = new Map([...counting, ...located].map(([number, own]) => [number, new Set(own)]));
    this.marks = [...Map.groupBy(located, ([, own]) => own[0] ?? 0)].flatMap(([node, facts]) =>
      this.placeMarks(
        node,
        facts.map(([number]) => number),
      ),
    );
    const shunned = this.listShunned(links, faults);
    const major = standings.flatMap((standing) => (standing.isMinor ? [] : this.placePlate(standing, shunned)));

    const isCaptioned = (layout.radius >= minCaptionedRadius || shape.isMap) && this.lines > 0;
    for (const node of isCaptioned ? nodes : []) if (!this.named.has(node)) this.placeNode(node, faults);
    this.plates = [...major, ...standings.flatMap((standing) => (standing.isMinor ? this.placeCount(standing, shunned) : []))];
    const { usual, others: unusual } = chooseLinkLabels(topology);
    const isCrowded = shape.isMap && unusual.length > maxMapLabels;
    this.usualLabel = isCrowded ? '' : usual;
    this.ofLinks = isCaptioned && !isCrowded ? unusual.flatMap((link) => this.placeLink(link)) : [];
  }

  /** The numbers of the facts that are about all of these nodes. */
  factsOf(nodes: readonly number[]): number[] {
    return [...this.nodesOfFacts].flatMap(([number, own]) => (nodes.every((node) => own.has(node)) ? number : []));
  }

  listUnplacedFacts(): number[] {
    const placed = [...this.marks.flatMap(({ numbers }) => numbers), ...this.plates.flatMap(({ facts }) => facts)];
    return this.film.account.facts.map(({ number }) => number).filter((number) => !placed.includes(number));
  }

  private placeNode(node: number, faults: Faults): void {
    const { layout, room } = this;
    const title = this.titleOf(node);
    const labels = faults.conditionOf(node) === 'crash' ? [] : this.film.listLabels(node).slice(0, Math.max(0, this.lines - 1));
    const widths = [...(title ? [measure(title, nameFont)] : []), ...labels.map(measureLabel)];
    const sizes = widths.map((_, at) => ({ width: Math.max(...widths.slice(0, at + 1)) + 2, height: (at + 1) * lineHeight })).reverse();
    const request: CaptionRequest = { beside: this.discOf(node, 3), direction: layout.freeDirection(node), sizes };
    const caption = title && this.named.has(node) ? this.placeSurely(request) : room.place(request);
    if (caption) this.ofNodes.set(node, { ...caption, title, labels: Math.round(caption.height / lineHeight) - (title ? 1 : 0) });
  }

  /** It may cover dots, but no node that has a text. */
  private placeSurely(request: CaptionRequest): Caption | null {
    const { room, layout } = this;
    const beside = layout.innerTexts.some(Boolean) ? room.place(request, this.listNeighbors(request.beside)) : room.insist(request);
    return beside ?? room.placeNear(request.beside, request.sizes.at(-1) as Size);
  }

  /** The places above and below the other nodes, where a text would seem to be theirs. */
  private listNeighbors(own: Point): Disc[] {
    const { points, radius } = this.layout;
    const others = points.filter((point) => distance(point, own) > 0);
    return others.flatMap(({ x, y }) => [-radius, radius].map((drop) => ({ x, y: y + drop, radius })));
  }

  /** Without arcs, a node's zone is part of its caption, unless a map shows where it is. */
  private titleOf(node: number): string {
    const { input, arcs, innerTexts, indexedGroup } = this.layout;
    const { name = '', group, zone = -1 } = input.topology.nodes[node] ?? {};
    const place = arcs.length > 0 || input.shape.isMap || input.shape.mixesZones ? undefined : input.topology.zones[zone];
    const isKnown = innerTexts[node] === nodeLabel(name) || (group === indexedGroup && !this.named.has(node));
    return [!isKnown && nodeLabel(name), place && `in ${place.name}`].filter(Boolean).join(' ');
  }

  private placeZone(zone: number, members: readonly number[]): NetworkLabels['ofZones'] {
    const { input, points, radius, center } = this.layout;
    const middle = centroid(
      [members[(members.length - 1) >> 1], members[members.length >> 1]].map((node) => points[node as number] as Point),
    );
    const text = nameZone(input.topology, zone);
    const sizes = [{ width: measure(text, nameFont) + 16, height: 22 }];
    const caption = this.room.place({ beside: { ...middle, radius: radius + 9 }, direction: angleOf(middle, center), sizes });
    return caption ? [{ zone, text, caption }] : [];
  }

  private placeMarks(node: number, numbers: readonly number[]): NetworkLabels['marks'] {
    const sizes = [{ width: numbers.length * markSize, height: markSize }];
    const box = this.placeSurely({ beside: this.discOf(node, 1), direction: this.layout.freeDirection(node), sizes });
    return box ? [{ numbers, x: box.x + markSize / 2, y: box.y + markSize / 2 }] : [];
  }

  private placePlate(standing: Standing, shunned: readonly Disc[]): Plate[] {
    const { film, layout, room } = this;
    const { nodes, count, facts } = standing;
    const middle = centroid(nodes.map((node) => layout.points[node] as Point));
    const title = standing.name;
    const shared = nodes.length >= minSharing && film.quorums.length === 1 ? film.shown.widestLabelsOf(nodes[0] as number).slice(0, 2) : [];
    const tally = measureTally(count);
    const width = Math.max(
      tally.width,
      facts.length * markSize + measure(title, nameFont) + 4,
      ...shared.map((label) => measure('most: ') + measureLabel(label)),
    );
    const caption = room.placeNear(middle, { width, height: markSize + tally.height + shared.length * lineHeight }, shunned);
    return caption ? [{ standing, caption, title, facts, shared: shared.map(({ name }) => name) }] : [];
  }

  private placeCount(standing: Standing, shunned: readonly Disc[]): Plate[] {
    const title = standing.count.has;
    const middle = centroid(standing.nodes.map((node) => this.layout.points[node] as Point));
    const caption = this.room.placeNear(middle, { width: measure(title, nameFont) + 8, height: markSize }, shunned);
    return caption ? [{ standing, caption, title, facts: [], shared: [] }] : [];
  }

  /** Zones, the hulls of parts, and links. */
  private listShunned(links: readonly LinkView[], faults: Faults): Disc[] {
    const { layout } = this;
    const ofZones = layout.arcs.flatMap(({ nodes }) => nodes.slice(1).map((to, at) => ({ from: nodes[at] as number, to })));
    return [...ofZones, ...links].slice(0, maxShunnedLinks).flatMap((link, at) => {
      const curve = layout.curveOf(link.from, link.to);
      const steps = Math.min(20, Math.ceil(distance(curve.from, curve.to) / 25));
      const isThick = at < ofZones.length || (faults.parts.length > 1 && faults.carries(link));
      const radius = isThick ? layout.radius + 14 : 6;
      return Array.from({ length: steps + 1 }, (_, step) => ({ ...along(curve, step / steps), radius }));
    });
  }

  private placeBlamed({ from, to, name, content }: BlamedMessage): PlacedText[] {
    if (from === to) return [];
    const { center } = this.layout;
    const curve = this.layout.curveOf(from, to);
    const texts = content && content.length <= maxContentLength ? [`${name}(${content})`, name] : [name];
    const sizes = texts.map((text) => ({ width: measure(text) + 2, height: lineHeight }));
    const middle = along(curve, 0.5);
    const [outward] = [along(curve, 0.5, 1), along(curve, 0.5, -1)].sort((a, b) => distance(b, center) - distance(a, center));
    const caption = this.room.place({ beside: { ...middle, radius: 1 }, direction: angleOf(middle, outward as Point), sizes });
    return caption ? [{ text: texts[caption.version] as string, caption }] : [];
  }

  private placeLink({ from, to, label }: LinkView): PlacedText[] {
    const curve = this.layout.curveOf(from, to);
    // Crosses and resting messages are in the middle.
    const share = 0.5 + Math.min(0.15, 24 / distance(curve.from, curve.to));
    const middle = along(curve, share);
    const sizes = [{ width: measure(label) + 2, height: lineHeight }];
    const caption = this.room.place({ beside: { ...middle, radius: 1 }, direction: angleOf(middle, along(curve, share, -1)), sizes });
    return caption ? [{ text: label, caption }] : [];
  }

  private discOf(node: number, more: number): Disc {
    return { ...(this.layout.points[node] as Point), radius: this.layout.radius + more };
  }
}

/** Its own nodes, or else those of the groups and zones that it names. */
function findNodes({ topology: { nodes, zones } }: Film, { nodes: own, names }: NumberedFact): readonly number[] {
  if (own.length > 0) return own;
  return nodes.flatMap(({ group, zone }, node) => (names.includes(group) || names.includes(zones[zone]?.name ?? '') ? node : []));
}

function measureLabel({ name, text }: Label): number {
  return measure(`${name} `) + measure(text, nameFont);
}

/** Where links cross a lot, their labels would too, so each link only has its tooltip. */
function chooseLinkLabels(topology: TopologyView): { readonly usual: string; readonly others: readonly LinkView[] } {
  const { links } = topology;
  const usual = [...Map.groupBy(links, ({ label }) => label)].sort((a, b) => b[1].length - a[1].length)[0]?.[0] ?? '';
  const others = links.filter(({ label }) => label !== usual);
  return others.length > (isDense(topology) ? 0 : maxLinkLabels) ? { usual: '', others: [] } : { usual, others };
}

/** A single letter would look like the label of a link. */
function nameZone({ zones }: TopologyView, zone: number): string {
  const name = zones[zone]?.name ?? '';
  return name.length === 1 ? `zone ${name}` : name;
}
