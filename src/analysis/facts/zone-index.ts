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
): Zone[] {
  const kept = [...emptyZones(zones)];
  for (const at of listZonesAround(zones, nodes)) kept[at] = { ...(zones[at] as Zone), nodes: renumber((zones[at] as Zone).nodes) };
  return kept;
}
