import { getOrInsert } from '../../base/get-or-insert.ts';
import { WeakMemo } from '../../base/memo.ts';
import type { Zone } from '../../language/model/system.ts';

/* Every copy of a part is a domain, so a system can have thousands, of which a few nodes touch only some. */

interface ZoneIndex {
  readonly empty: readonly Zone[];
  readonly around: ReadonlyMap<number, readonly number[]>;
}

const indices = new WeakMemo<readonly Zone[], ZoneIndex>();

function indexZones(zones: readonly Zone[]): ZoneIndex {
  return indices.get(zones, () => {
    const around = new Map<number, number[]>();
    for (const [at, { nodes }] of zones.entries()) for (const node of nodes) getOrInsert(around, node, () => []).push(at);
    return { empty: zones.map((zone) => (zone.nodes.length === 0 ? zone : { ...zone, nodes: [] })), around };
  });
}

/** The zones without their nodes. They are the same objects in each call. */
export function emptyZones(zones: readonly Zone[]): readonly Zone[] {
  return indexZones(zones).empty;
}

/** The indices of the zones and domains that hold any of these nodes, ascending. */
export function listZonesAround(zones: readonly Zone[], nodes: Iterable<number>): number[] {
  const { around } = indexZones(zones);
  return [...new Set([...nodes].flatMap((node) => around.get(node) ?? []))].sort((a, b) => a - b);
}

/** The zones with only these nodes, as `renumber` lists them. */
export function keepInZones(
  zones: readonly Zone[],
  nodes: readonly number[],
  renumber: (all: readonly number[]) => readonly number[],
): readonly Zone[] {
  const kept = listZonesAround(zones, nodes).map((at) => zones[at] as Zone);
  return replaceZones(
    emptyZones(zones),
    kept.map((zone) => ({ ...zone, nodes: renumber(zone.nodes) })),
  );
}

/** How a list of zones was made from another. Only `replaceZones` fills it. */
const origins = new WeakMemo<readonly Zone[], { readonly base: readonly Zone[]; readonly changed: readonly Zone[] }>();

/** Puts each changed zone at its index. */
export function replaceZones(base: readonly Zone[], changed: readonly Zone[]): readonly Zone[] {
  if (changed.length === 0) return base;
  const zones = [...base];
  for (const zone of changed) zones[zone.index] = zone;
  origins.get(zones, () => ({ base, changed }));
  return zones;
}

/** Maps the zones. For the result of `replaceZones`, it converts only the changed ones, and takes the others from `known`. */
export function mapZones<Value>(
  zones: readonly Zone[],
  known: WeakMemo<readonly Zone[], readonly Value[]>,
  convert: (zone: Zone) => Value,
): readonly Value[] {
  const origin = origins.peek(zones);
  if (!origin) return known.get(zones, () => zones.map(convert));
  const values = [...mapZones(origin.base, known, convert)];
  for (const zone of origin.changed) values[zone.index] = convert(zone);
  return values;
}
