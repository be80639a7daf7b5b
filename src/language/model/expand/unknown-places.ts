/* If some zones name a region, a zone without one could be anywhere on Earth. */
import { formatDuration, listed } from '../../../base/units.ts';
import type { Network } from '../network/network.ts';
import type { SystemCode, ZoneLatency } from '../system-code.ts';
import type { ExpandContext } from './context.ts';

/** In ns: half of the round trip that `estimatedRoundTrip` gives for opposite sides of the Earth. */
export const farthestLatency = 171e6;

type ZoneCode = SystemCode['zones'][number];

/** The place of each zone: the zone around it that has a region, or else the outermost one that holds no region. Empty without regions. */
export function locateZones(zones: SystemCode['zones']): Map<string, ZoneCode> {
  const byName = new Map(zones.map((zone) => [zone.name, zone]));
  const listAround = (zone: ZoneCode | undefined): ZoneCode[] => (zone ? [...listAround(byName.get(zone.parent ?? '')), zone] : []);
  const holding = new Set(zones.filter(({ hasRegion }) => hasRegion).flatMap(listAround));
  if (holding.size === 0) return new Map();
  return new Map(zones.map((zone) => [zone.name, listAround(zone).find((each) => each.hasRegion || !holding.has(each)) ?? zone]));
}

export function assumeLatency(from: ZoneCode, to: ZoneCode): ZoneLatency | undefined {
  if (from === to || (from.hasRegion && to.hasRegion)) return undefined;
  const { span } = from.hasRegion ? to : from;
  return { from: from.name, to: to.name, latency: farthestLatency, text: 'assumed, because a zone has no region', span, isAssumed: true };
}

export function reportUnknownPlaces(context: ExpandContext, { classes }: Network): void {
  const ends = new Set(classes.flatMap(({ origin }) => (origin?.isAssumed ? [origin.from, origin.to] : [])));
  const unknown = context.code.zones.filter(({ name, hasRegion }) => ends.has(name) && !hasRegion);
  const [first] = unknown;
  if (!first) return;
  const names = listed(unknown.map(({ name }) => name));
  context.report(
    'DS2025',
    'warning',
    first.nameSpan,
    `Messages to and from ${names} are assumed to take ${formatDuration(farthestLatency)}.`,
    {
      why: 'Other zones name a region, so a zone without one could be on the opposite side of the Earth.',
      help: `Name the nearest region, as in \`zone ${first.name} = aws.eu_north_1\`, or give the latency in a \`channel\` or \`latencies\` line.`,
    },
  );
}
