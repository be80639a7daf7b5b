import { getOrInsert } from '../../../base/get-or-insert.ts';
import { once } from '../../../base/once.ts';
import { greatCircleKm, latencyOfKm } from '../network/distance.ts';
import { PairTable } from '../network/edges.ts';
import { coordinatesAt, type MapCode } from '../network/map.ts';
import type { LinkAttributes, Network, NodeGroup } from '../system.ts';
import type { ExpandContext } from './context.ts';

/** What a map says about a link, unless it is written for it. Each is NaN otherwise. */
interface Figures {
  readonly latency: number;
  readonly metric: number;
  readonly bandwidth: number;
  readonly loss: number;
  readonly isUnmeasured: boolean;
  readonly links: number[];
}

/**
 * Gives the links inside a map their figures, and sets the `map` of the group. Each link class is split by them.
 * @param mapRow for the links that come from maps, their row there.
 * @param withLoss the classes whose `loss` is written. Their parts are added.
 */
export function withMapFigures(
  context: ExpandContext,
  network: Network,
  group: NodeGroup,
  map: MapCode,
  mapRow: readonly number[],
  withLoss: Set<number>,
): Network {
  const { path, span, latitudes, longitudes, merged, selfLoops } = map;
  const classes: LinkAttributes[] = [...network.classes];
  const linkClass = network.linkClass.slice();
  const unmeasuredClasses: number[] = [];
  let isEstimated = false;
  for (const [own, parts] of groupByFigures(network, group, map, mapRow, withLoss)) {
    // Links without a new latency keep the class. Then comes the slowest, because checks report the first class of a span.
    const rank = ({ latency }: Figures): number => (Number.isNaN(latency) ? Infinity : latency);
    const sorted = [...parts.values()].sort((a, b) => rank(b) - rank(a) || 0);
    for (const [place, { latency, metric, bandwidth, loss, isUnmeasured, links }] of sorted.entries()) {
      const at = place === 0 ? own : classes.length;
      classes[at] = {
        ...network.classes[own]!,
        ...(latency >= 0 && { latency: { kind: 'constant', value: latency }, span }),
        ...(metric > 0 && { metric }),
        ...(bandwidth > 0 && { bandwidth }),
        ...(loss > 0 && { loss }),
      };
      if (withLoss.has(own)) withLoss.add(at);
      for (const link of links) linkClass[link] = at;
      if (isUnmeasured) unmeasuredClasses.push(at);
      isEstimated ||= latency >= 0 && !map.hasAllLatencies;
    }
  }
  context.groups[group.index] = {
    ...group,
    map: { path, span, latitudes, longitudes, merged, selfLoops, isEstimated, unmeasuredClasses },
  };
  return { ...network, classes, linkClass };
}

/** For each class, its links by their figures. A written link takes those of the map's link between the same nodes. */
function groupByFigures(
  network: Network,
  { first, size }: NodeGroup,
  map: MapCode,
  mapRow: readonly number[],
  withLoss: ReadonlySet<number>,
): Map<number, Map<string, Figures>> {
  const findRow = once(() => indexRows(map));
  const groups = new Map<number, Map<string, Figures>>();
  network.linkClass.forEach((own, link) => {
    const written = network.classes[own]!;
    const from = network.from[link]! - first;
    const to = network.to[link]! - first;
    const isInside = Math.min(from, to) >= 0 && Math.max(from, to) < size;
    const row = isInside ? (mapRow[link] ?? findRow().get(from, to)) : -1;
    const isOpen = isInside && written.span === null;
    const latency = isOpen ? findLatency(map, row, from, to) : Number.NaN;
    const metric = (written.metric === undefined && map.metrics?.[row]) || Number.NaN;
    const bandwidth = (written.bandwidth === null && map.bandwidths?.[row]) || Number.NaN;
    const loss = (map.losses && !withLoss.has(own) && map.losses[row]) || Number.NaN;
    const parts = getOrInsert(groups, own, () => new Map<string, Figures>());
    const create = (): Figures => ({ latency, metric, bandwidth, loss, isUnmeasured: isOpen && Number.isNaN(latency), links: [] });
    getOrInsert(parts, `${isOpen} ${latency} ${metric} ${bandwidth} ${loss}`, create).links.push(link);
  });
  return groups;
}

/** The first row for each direction between two positions. */
function indexRows({ names, from, to, isOneWay }: MapCode): PairTable {
  const rows = new PairTable(names.length, 2 * from.length);
  for (let row = from.length - 1; row >= 0; row--) {
    rows.set(from[row]!, to[row]!, row);
    if (!isOneWay) rows.set(to[row]!, from[row]!, row);
  }
  return rows;
}

/** That of the map's link, or else the one for the distance of its ends, or else NaN. */
function findLatency(map: MapCode, row: number, from: number, to: number): number {
  const stated = map.latencies[row] ?? Number.NaN;
  return Number.isNaN(stated) ? latencyOfKm(greatCircleKm(coordinatesAt(map, from), coordinatesAt(map, to))) : stated;
}
