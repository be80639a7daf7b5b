// The parts of a split network, their tallies, and the links that a fix or an edit adds.

import type { VNode } from 'preact';
import type { LinkView, TopologyView } from '../../../../output/editor-api/view-model.ts';
import { FactMarks, markSize, ofFacts } from '../fact-mark.tsx';
import type { Faults } from '../faults.ts';
import type { Film, Moment } from '../film.ts';
import { along, coordinates, type Point, pathOf, translate } from '../geometry.ts';
import { classes } from '../page.ts';
import type { Label } from '../shown.ts';
import { measureTally, Tally } from '../tally.tsx';
import { lineHeight, type NetworkLabels, type Plate } from './labels.ts';
import type { NetworkLayout } from './layout.ts';

/** The hull of a larger part would cover the others. */
const maxHullLinks = 150;
const maxHulls = 12;
const maxNewLinks = 200;

/** A part's hull is its links, drawn thick. The main part has one only if its votes are counted. */
export function drawHulls(links: readonly LinkView[], layout: NetworkLayout, labels: NetworkLabels, faults: Faults): VNode[] {
  if (faults.parts.length < 2) return [];
  const width = 2 * layout.radius + Math.min(22, 2 * layout.radius);
  return faults.parts.slice(0, maxHulls).flatMap((part) => {
    const inside = new Set(part);
    const own = links.filter((link) => inside.has(link.from) && inside.has(link.to) && faults.carries(link));
    const isApart = faults.stranded.has(part[0] as number);
    if (own.length > maxHullLinks || (!isApart && labels.plates.length === 0)) return [];
    const dots = part.map((node) => `M${coordinates(layout.points[node] as Point)}h0`);
    const path = [...dots, ...own.map(({ from, to }) => pathOf(layout.curveOf(from, to)))].join('');
    return (
      <g class={classes('hull', isApart && 'apart')} {...ofFacts(labels.factsOf(part))}>
        <path class="edge" d={path} stroke-width={width + 2} />
        <path d={path} stroke-width={width} />
      </g>
    );
  });
}

/** Those of the headline's fix, or those that the previous run lacked. */
export function listNewLinks({ system, previous, topology }: Film): LinkView[] {
  const proposed = (system?.overview.headline.fix?.links ?? []).filter((ends) => ends.every((node) => node < topology.nodes.length));
  const links = previous
    ? listAdded(previous.topology, topology)
    : proposed.map(([from, to]) => ({ from, to, directed: false, label: '' }));
  return links.slice(0, maxNewLinks);
}

function listAdded(before: TopologyView, now: TopologyView): LinkView[] {
  const name = ({ nodes }: TopologyView, { from, to }: LinkView): string => `${[nodes[from]?.name, nodes[to]?.name].sort()}`;
  const known = new Set(before.links.map((link) => name(before, link)));
  return before.complete ? [] : now.links.filter((link) => !known.has(name(now, link)));
}

/** More would hide the failure. */
const maxBoldLinks = 10;

/** A proposed link is bold if it joins two parts. */
export function drawNewLinks({ isPredicted, topology }: Film, links: readonly LinkView[], layout: NetworkLayout, faults: Faults): VNode[] {
  const partOf = (node: number): number => faults.parts.findIndex((part) => part.includes(node));
  return links.map((link) => {
    const [one, other] = [partOf(link.from), partOf(link.to)];
    const curve = layout.curveOf(link.from, link.to);
    const isParallel =
      isPredicted && topology.links.some(({ from, to }) => [from, to].every((end) => end === link.from || end === link.to));
    const isBold = isPredicted ? one >= 0 && other >= 0 && (one !== other || faults.parts.length === 1) : faults.carries(link);
    return (
      <path
        class={classes('new-link', isPredicted && 'proposed', isBold && links.length <= maxBoldLinks && 'bold')}
        d={pathOf(isParallel ? { ...curve, control: along(curve, 0.5, -48) } : curve)}
      />
    );
  });
}

/** The values that more than half of a plate's nodes have. */
export function listSharedLabels({ standing: { nodes }, shared }: Plate, { shown }: Moment): (Label & { readonly isOfAll: boolean })[] {
  const labels = shared.length === 0 ? [] : nodes.flatMap((node) => shown.labelsOf(node)).filter(({ name }) => shared.includes(name));
  return [...Map.groupBy(labels, ({ name, text }) => `${name} ${text}`).values()]
    .filter(({ length }) => length > nodes.length / 2)
    .map((same) => ({ ...(same[0] as Label), isOfAll: same.length === nodes.length }))
    .sort((a, b) => shared.indexOf(a.name) - shared.indexOf(b.name));
}

export function drawPlate(plate: Plate, moment: Moment): VNode {
  const { standing, caption, title, facts } = plate;
  const top = markSize + measureTally(standing.count).height;
  return (
    <g class="plate" transform={translate(caption)} {...ofFacts(facts)}>
      {!standing.isMinor && <rect class="ground" x="-3" width={caption.width + 6} height={caption.height} rx="5" />}
      <FactMarks numbers={facts} x={markSize / 2 - 1} y={lineHeight / 2 + 1} />
      {!standing.isMinor && <Tally count={standing.count} isNeutral={!standing.isUp} x={0} y={markSize} />}
      <g class="caption">
        <text class="title" x={facts.length * markSize + Math.min(facts.length, 1) * 2} y={lineHeight / 2 + 1}>
          {title}
        </text>
        {listSharedLabels(plate, moment).map(({ name, text, isOfAll }, at) => (
          <text y={top + (at + 0.5) * lineHeight}>
            {`${isOfAll ? 'all' : 'most'}: ${name} `}
            <tspan>{text}</tspan>
          </text>
        ))}
      </g>
    </g>
  );
}
